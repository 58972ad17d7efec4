import { completeKind } from './define-kind.ts';

/** The cloud of `settings.folder_id`. No step declares it, but grants can be on it. */
export const CLOUD_KIND = completeKind(
  {
    kind: 'cloud',
    service: 'resourcemanager',
    command: ['resource-manager', 'cloud'],
    noun: 'cloud',
    plural: 'clouds',
    data: 'none',
    roles: { read: 'auditor', prefixes: ['resource-manager'] },
    fields: [],
  },
  [],
);
