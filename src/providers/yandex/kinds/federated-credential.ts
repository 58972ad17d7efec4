import * as z from 'zod/mini';
import { inlineValue } from '../../../core/text/inline-value.ts';
import { type JsonObject, jsonEquals, listAt, textAt } from '../../../core/values/value.ts';
import { isEmptySide, wideningOfWhole } from '../../kit/access-widening.ts';
import { textField } from '../../kit/inputs.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import { defineChild } from '../children/child.ts';
import { reference } from '../define-kind.ts';
import { lineRule } from '../inputs/formats.ts';
import type { Inspected, Inspection } from '../kind-types.ts';
import { id, timestamp } from '../yc/response-schemas.ts';
import { federation } from './federation.ts';
import { serviceAccount } from './service-account.ts';

const COMMAND = ['iam', 'workload-identity', 'federated-credential'];
const FIELDS = ['service_account_id', 'federation_id', 'external_subject_id'];

const admitsSubject = wideningOfWhole((had, has) =>
  isEmptySide(has) || FIELDS.every((field) => jsonEquals(had[field], has[field]))
    ? []
    : [`${inlineValue(has['external_subject_id'] ?? null)} may act as the service account`],
);

/** Lets a federation's tokens with one exact subject act as a service account. Its values identify it, as a grant's do. */
export const federatedCredential = defineChild(
  {
    kind: 'federated_credential',
    service: 'iam',
    noun: 'federated credential',
    plural: 'federated credentials',
    command: COMMAND,
    data: 'none',
    roles: { read: 'iam.serviceAccounts.federatedCredentialViewer', prefixes: ['iam'] },
    subject: 'for {external_subject_id}',
    dangers: { external_subject_id: admitsSubject },
    fields: [
      reference('service_account', serviceAccount, 'replace', { required: true }),
      reference('federation', federation, 'replace', { required: true }),
      {
        input: textField('external_subject_id', { required: true, rule: lineRule('A subject', 1000) }),
        change: 'replace',
      },
    ],
    results: { outputs: ['credential_id'], examples: (example) => ({ credential_id: example.id }) },
    uses: { only: ['service_account', 'federation'] },
    watching: { summary: 'for {external_subject_id}' },
  },
  {
    parents: ['service_account_id'],
    list: (parent) => [...COMMAND, 'list', '--service-account-id', parent.id],
    listKey: 'federated_credentials',
    row: z.object({ id, federation_id: id, external_subject_id: z.string(), created_at: z.optional(timestamp) }),
    item: ({ id: issuedId, created_at: createdAt, ...fields }, account) => ({
      key: keyOf(fields),
      issuedId,
      createdAt,
      fields: { ...fields, service_account_id: account.id },
      outputs: { credential_id: issuedId },
      uses: [account.id, fields.federation_id],
    }),
    keyOf,
    isSignIn: true,
    inspect: withDuplicates,
    create: ({ parent, desired }) => [
      [
        ...[...COMMAND, 'create', '--service-account-id', parent.id],
        ...['--federation-id', textAt(desired, 'federation_id')],
        ...['--external-subject-id', textAt(desired, 'external_subject_id')],
      ],
    ],
    update: () => [],
    remove: ({ resource }) => {
      const ids = [...listAt(resource, 'duplicate_ids'), resource['credential_id'] ?? PLACEHOLDERS.id];
      return ids.map((one) => [...COMMAND, 'delete', '--id', String(one)]);
    },
  },
);

function keyOf({ federation_id, external_subject_id }: JsonObject): string {
  return `${federation_id}/${external_subject_id}`;
}

/** The cloud may hold the same credential twice. The subject keeps its access until the last one is gone. */
async function withDuplicates({ item, itemsOf }: Inspection): Promise<Inspected> {
  const ids = (await itemsOf(federatedCredential, textAt(item.fields, 'service_account_id')))
    .filter(({ key, issuedId }) => key === item.key && issuedId !== item.issuedId)
    .flatMap(({ issuedId }) => issuedId ?? []);
  return ids.length === 0 ? item : { ...item, outputs: { ...item.outputs, duplicate_ids: ids.sort() } };
}
