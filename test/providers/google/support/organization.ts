import type { Json } from '../../../../src/core/values/value.ts';
import { ACCOUNT, ORG } from './cloud.ts';
import { stepOf } from './steps.ts';

export const folders = [
  { id: '10', displayName: 'shared', parent: ORG },
  { id: '11', displayName: 'dev', parent: 'folders/10' },
  { id: '12', displayName: 'platform', parent: ORG },
];
const projects = [
  {
    projectId: 'acme-prod',
    parent: 'folders/10',
    displayName: 'Acme Prod',
    labels: { env: 'prod' },
    billingAccountName: ACCOUNT,
    services: ['run.googleapis.com'],
  },
  { projectId: 'acme-gone', parent: 'folders/10', state: 'DELETE_REQUESTED' as const },
];
export const seed = { folders, projects };

export const folder = (parent: string, display_name: string, more: Record<string, Json> = {}) =>
  stepOf('f', 'cloudresourcemanager.folders.ensure', { parent, display_name, ...more });
export const project = (project_id: string, parent = 'folders/10', more: Record<string, Json> = {}) =>
  stepOf('p', 'cloudresourcemanager.projects.ensure', { project_id, parent, ...more });
export const link = (project_id: string, billing_account = ACCOUNT) =>
  stepOf('l', 'cloudbilling.projects.link', { project_id, billing_account });
export const api = (project_id: string, service: string) =>
  stepOf(service, 'serviceusage.services.enable', { project_id, service });

export const BLIND = { blind: { name: 'user:blind@example.com', permissions: [] as string[] } };
