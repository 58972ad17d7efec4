import { ORG } from '../cloud/google.ts';

export const SEED = {
  folders: [{ id: '10', displayName: '10-platform', parent: ORG }],
  projects: [{ projectId: 'acme-web', number: '555', displayName: 'Old Web', parent: ORG }],
};
export const RENAME = { project_id: 'acme-web', parent: ORG, display_name: 'Acme Web' };
