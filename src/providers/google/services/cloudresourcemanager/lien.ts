import { refine } from '../../generic/model/kind-rules.ts';

const CHANGE = ['resourcemanager.projects.updateLiens'];

export const refinement = refine('cloudresourcemanager.liens', {
  example: {
    parent: 'projects/acme-logs',
    origin: 'infra',
    reason: 'Holds the audit logs',
    restrictions: ['resourcemanager.projects.delete'],
  },
  naming: { foundBy: ['parent', 'origin', 'reason'] },
  changes: { knownInDepth: true },
  lists: { sets: ['restrictions'] },
  // A project with a lien can't be deleted.
  traits: { endsWithContainer: false },
  import: { listedIn: ['projects/*'] },
  permissions: { create: CHANGE, update: [], delete: CHANGE, read: ['resourcemanager.projects.get'] },
});
