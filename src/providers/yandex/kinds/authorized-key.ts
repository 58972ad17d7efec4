import * as z from 'zod/mini';
import { type JsonObject, textAt } from '../../../core/values/value.ts';
import { choiceField } from '../../kit/inputs.ts';
import { defineChild } from '../children/child.ts';
import { entryNameFields, storedKeyChild, storedKeyTraits } from '../children/stored-key.ts';
import { reference } from '../define-kind.ts';
import { ANSWER_FILE, REVISION } from '../inputs/fields.ts';
import { freeText, id, timestamp, word } from '../yc/response-schemas.ts';
import { lockboxSecret } from './lockbox-secret.ts';
import { lockboxVersion } from './lockbox-version.ts';
import { serviceAccount } from './service-account.ts';

const keyFile = z.object({ id, private_key: z.string().check(z.minLength(1)) });

const KEY = {
  command: ['iam', 'key'],
  versions: lockboxVersion,
  entryNames: { json_entry: 'authorized_key', pem_entry: '' },
  createFlags: (desired: JsonObject) => [
    ...['--algorithm', textAt(desired, 'key_algorithm').toLowerCase().replace('_', '-')],
    ...ANSWER_FILE,
  ],
  valuesIn: (answer: unknown) => {
    const { data } = keyFile.safeParse(answer);
    return data ? { json_entry: JSON.stringify(answer), pem_entry: data.private_key } : null;
  },
};

const TRAITS = storedKeyTraits(KEY);

/** An RSA key of a service account. Lockbox gets the JSON file that `yc` and the SDKs sign in with. */
export const authorizedKey = defineChild(
  {
    kind: 'authorized_key',
    service: 'iam',
    noun: 'authorized key',
    plural: 'authorized keys',
    data: 'none',
    roles: { read: 'auditor', prefixes: ['iam'] },
    subject: 'of {service_account_id}',
    fields: [
      reference('service_account', serviceAccount, 'replace', { required: true }),
      reference('lockbox', lockboxSecret, 'unreadable'),
      { input: choiceField('key_algorithm', ['RSA_2048', 'RSA_4096'], { isStatic: true }), change: 'unreadable' },
      ...entryNameFields(KEY),
      REVISION,
    ],
    ...TRAITS,
    input: {
      ...TRAITS.input,
      defaults: (values) => ({ ...TRAITS.input.defaults?.(values), key_algorithm: 'RSA_2048' }),
    },
    results: {
      outputs: ['key_id', 'public_key', 'lockbox_id', 'version_id'],
      examples: (example) => ({
        key_id: example.id,
        public_key: `-----BEGIN PUBLIC KEY-----\n${example.id}\n-----END PUBLIC KEY-----\n`,
        lockbox_id: example.id,
        version_id: example.id,
      }),
    },
  },
  {
    ...storedKeyChild(KEY),
    listKey: 'keys',
    row: z.object({
      id,
      created_at: timestamp,
      description: freeText,
      key_algorithm: z._default(word, 'RSA_2048'),
      public_key: z._default(z.string(), ''),
    }),
    item: ({ id: key, created_at: createdAt, description, key_algorithm, public_key }) => ({
      key,
      createdAt,
      description,
      fields: { description, key_algorithm },
      outputs: { key_id: key, public_key },
    }),
  },
);
