import * as z from 'zod/mini';
import { DESCRIPTION, defineKind } from '../define-kind.ts';
import { base, id, statusOf, word } from '../yc/response-schemas.ts';

/** Another folder in the cloud of `settings.folder_id`. */
export const folder = defineKind({
  kind: 'resourcemanager_folder',
  service: 'resourcemanager',
  command: ['resource-manager', 'folder'],
  noun: 'folder',
  plural: 'folders',
  data: 'protected',
  roles: { read: 'auditor', prefixes: ['resource-manager'] },
  scope: 'cloud',
  fields: [DESCRIPTION],
  results: { outputs: ['cloud_id'], examples: (example) => ({ cloud_id: example.id }) },
  requests: { replacesLabels: true },
  deletion: {
    // The operation lasts as long as the delay, during which the console can still cancel the deletion.
    flags: ['--delete-after', '24h', '--async'],
  },
  traits: { ignoresConsent: true, isProjectOrFolder: true, mustBeEmpty: true },
  row: z.object({ ...base, folder_id: z._default(id, ''), cloud_id: id, status: z.optional(word) }),
  live: ({ description, status, cloud_id }) => ({
    status: statusOf(status, ['ACTIVE', 'DELETING', 'PENDING_DELETION']),
    isDeleted: status === 'DELETING' || status === 'PENDING_DELETION',
    outputs: { cloud_id },
    fields: { description },
  }),
});
