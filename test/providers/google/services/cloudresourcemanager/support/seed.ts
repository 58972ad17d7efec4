import { ORG } from '../../../../../support/cloud/google.ts';

export const FOLDERS = [
  { id: '1', displayName: 'one', parent: ORG },
  { id: '2', displayName: 'two', parent: ORG },
];
export const WEB = { projectId: 'acme-web', number: '555', displayName: 'Acme Web', parent: 'folders/1' };
