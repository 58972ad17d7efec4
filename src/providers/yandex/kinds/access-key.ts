import * as z from 'zod/mini';
import { defineChild } from '../children/child.ts';
import { STATIC_KEY_ENTRIES } from '../children/identity.ts';
import { entryNameFields, storedKeyChild, storedKeyTraits } from '../children/stored-key.ts';
import { reference } from '../define-kind.ts';
import { REVISION } from '../inputs/fields.ts';
import { freeText, id, timestamp } from '../yc/response-schemas.ts';
import { lockboxSecret } from './lockbox-secret.ts';
import { lockboxVersion } from './lockbox-version.ts';
import { serviceAccount } from './service-account.ts';

const created = z.object({ access_key: z.object({ key_id: z.string() }), secret: z.string().check(z.minLength(1)) });

const KEY = {
  command: ['iam', 'access-key'],
  versions: lockboxVersion,
  entryNames: STATIC_KEY_ENTRIES,
  valuesIn: (answer: unknown) => {
    const { data } = created.safeParse(answer);
    return data ? { id_entry: data.access_key.key_id, value_entry: data.secret } : null;
  },
};

/** A static key of a service account, for the services that speak Amazon's protocols. */
export const accessKey = defineChild(
  {
    kind: 'access_key',
    service: 'iam',
    noun: 'static key',
    plural: 'static keys',
    data: 'none',
    roles: { read: 'auditor', prefixes: ['iam'] },
    subject: 'of {service_account_id}',
    fields: [
      reference('service_account', serviceAccount, 'replace', { required: true }),
      reference('lockbox', lockboxSecret, 'unreadable'),
      ...entryNameFields(KEY),
      REVISION,
    ],
    ...storedKeyTraits(KEY),
    results: {
      outputs: ['key_id', 'lockbox_id', 'version_id'],
      examples: (example) => ({ lockbox_id: example.id, version_id: example.id }),
    },
  },
  {
    ...storedKeyChild(KEY),
    listKey: 'access_keys',
    row: z.object({
      id,
      key_id: z._default(z.string().check(z.maxLength(100)), ''),
      created_at: timestamp,
      description: freeText,
    }),
    item: ({ id: key, key_id, created_at: createdAt, description }) => ({
      key,
      createdAt,
      description,
      fields: { description },
      outputs: { key_id },
    }),
  },
);
