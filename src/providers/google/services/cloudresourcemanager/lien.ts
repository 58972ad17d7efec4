import { refine } from '../../generic/model/refine.ts';

const CHANGE = ['resourcemanager.projects.updateLiens'];

export const refinement = refine('cloudresourcemanager.liens', {
  knownInDepth: true,
  example: {
    parent: 'projects/acme-logs',
    origin: 'infra',
    reason: 'Holds the audit logs',
    restrictions: ['resourcemanager.projects.delete'],
  },
  key: ['parent', 'origin', 'reason'],
  sets: ['restrictions'],
  // A project with a lien can't be deleted.
  outlivesContainer: true,
  permissions: { create: CHANGE, update: [], delete: CHANGE, read: ['resourcemanager.projects.get'] },
  listedIn: ['projects/*'],
  isBuiltIn: ({ origin }) => String(origin).endsWith('.googleapis.com'),
});
