import * as z from 'zod/mini';
import { listAt, textAt } from '../../../core/values/value.ts';
import { defineChild } from '../children/child.ts';
import { adding, laterFate, payloadOf } from '../children/lockbox-entries.ts';
import { REVISION } from '../inputs/fields.ts';
import { reference } from '../kind.ts';
import type { ChildChange, ChildCommands, Words } from '../model.ts';
import { freeText, id, timestamp } from '../yc/answers.ts';
import { lockboxSecret } from './lockbox-secret.ts';
import { lockboxVersion } from './lockbox-version.ts';
import { serviceAccount } from './service-account.ts';

const ID_ENTRY = 'access_key_id';
const SECRET_ENTRY = 'secret_access_key';

const created = z.object({ access_key: z.object({ key_id: z.string() }), secret: z.string().check(z.minLength(1)) });

/** A static key of a service account. The cloud shows its secret once, and infra passes it straight on to Lockbox. */
export const accessKey = defineChild(
  {
    kind: 'access_key',
    service: 'iam',
    noun: 'static key',
    plural: 'static keys',
    subject: 'of {service_account_id}',
    outputs: ['key_id', 'lockbox_id', 'version_id'],
    fields: [
      reference('service_account', serviceAccount, 'replace', { required: true }),
      reference('lockbox', lockboxSecret, 'unreadable', { required: true }),
      REVISION,
    ],
    // After an interrupted run, a key may lack its entry in Lockbox, or its predecessor may still work.
    defaults: () => ({ revision: '1', is_stored: true, older: [] }),
  },
  {
    parents: ['service_account_id'],
    list: ({ id: accountId }) => ['iam', 'access-key', 'list', '--service-account-id', accountId],
    listKey: 'access_keys',
    row: z.object({ id, key_id: z.string().check(z.maxLength(100)), created_at: timestamp, description: freeText }),
    item: ({ id: key, key_id, created_at: createdAt, description }) => ({
      key,
      createdAt,
      description,
      fields: {},
      outputs: { key_id },
    }),
    isMarked: true,
    inDeletedParent: 'warning',
    derived: ['is_stored', 'older'],
    inspect: async ({ item, applied, desired, itemsOf }) => {
      // Drift does not know the values of an interrupted rotation.
      const secretId = textAt(applied, 'lockbox_id') || textAt(desired, 'lockbox_id');
      const versions = await itemsOf(lockboxVersion, secretId);
      const version = versions.find(({ description }) => description === item.description);
      return {
        ...(version && laterFate(version.key, [ID_ENTRY, SECRET_ENTRY], versions)),
        fields: version === undefined ? { is_stored: false } : { is_stored: true, lockbox_id: secretId },
        outputs: { ...item.outputs, lockbox_id: secretId, version_id: version?.key ?? '' },
      };
    },
    create: issue,
    update: (change) => {
      const needsNew = Object.keys(change.changed).some((key) => key !== 'older');
      const outdated = [...listAt(change.actual, 'older'), ...(needsNew ? [change.key] : [])];
      return [...(needsNew ? issue(change) : []), ...outdated.map(deleting)];
    },
    remove: ({ key, actual }) => [...listAt(actual, 'older'), key].map(deleting),
  },
);

function issue({ parent, desired, marker }: ChildChange): ChildCommands {
  const secretId = textAt(desired, 'lockbox_id');
  return [
    ['iam', 'access-key', 'create', '--service-account-id', parent.id, '--description', marker],
    {
      words: adding(secretId, marker),
      stdin: async ({ answer, itemsOf }) => {
        const { data } = created.safeParse(answer);
        if (data === undefined) return null;
        const entries = { [ID_ENTRY]: data.access_key.key_id, [SECRET_ENTRY]: data.secret };
        // The answer has the only copy of the secret, so a failed read must not keep it from being stored.
        return payloadOf(entries, await itemsOf(lockboxVersion, secretId).catch(() => []));
      },
    },
  ];
}

function deleting(key: unknown): Words {
  return ['iam', 'access-key', 'delete', '--id', String(key)];
}
