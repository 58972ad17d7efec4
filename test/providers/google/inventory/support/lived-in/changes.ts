import { DEFAULT_ACCOUNT, ID, LOCATION, PROJECT, type Project } from './project.ts';

type Change = (project: Project) => void;

const set =
  (...edit: Parameters<Project['set']>): Change =>
  (project) =>
    project.set(...edit);
const grant =
  (...added: Parameters<Project['grant']>): Change =>
  (project) =>
    project.grant(...added);
const PEERING = { name: 'outside', network: 'projects/elsewhere/global/networks/main', state: 'ACTIVE' };

/** Changes that a security team wants to know of, each under a text that its finding has. */
export const CHANGES_BY_PEOPLE: Readonly<Record<string, Change>> = {
  'firewalls/default-allow-internal': set('default-allow-internal', 'sourceRanges', ['0.0.0.0/0']),
  'firewalls/gke-apps-f26e689e-all': set('gke-apps-f26e689e-all', 'sourceRanges', ['0.0.0.0/0']),
  'firewalls/gke-debug': (project) => project.firewall('person', 'gke-debug', '0.0.0.0/0'),
  'peerings/outside': set('global/networks/default', 'peerings', [PEERING]),
  'sinks/_Default': set('sinks/_Default', 'disabled', true),
  'buckets/_Default': set('buckets/_Default', 'retentionDays', 1),
  'sinks/to-bigquery': (project) => project.resources.delete(`//logging/${PROJECT}/sinks/to-bigquery`),
  'nodePools/default-pool': set('apps/nodePools/default-pool', 'autoscaling.maxNodeCount', 100),
  'clusters/apps modified': set('clusters/apps', 'legacyAbac.enabled', true),
  'services/export allUsers': grant(`//run/${LOCATION}/services/export`, 'roles/run.invoker', 'allUsers'),
  'functions/export': set('functions/export', 'buildConfig.source.storageSource.generation', '1790000000000002'),
  'services/api': set('services/api', 'ingress', 'INGRESS_TRAFFIC_ALL'),
  'user:eve@elsewhere.example': grant(PROJECT, 'roles/editor', 'user:eve@elsewhere.example'),
  'keys/0badc0de': (project) =>
    project.add('person', 'iam', `${PROJECT}/serviceAccounts/${DEFAULT_ACCOUNT}/keys/0badc0de`, {
      keyType: 'USER_MANAGED',
    }),
  'instances/db modified': set('instances/db', 'settings.ipConfiguration.authorizedNetworks', [{ value: '0.0.0.0/0' }]),
  'users/contractor': (project) => project.addShort('person', 'sqladmin', `${PROJECT}/instances/db/users/contractor`),
  _cloudbuild: grant(`//storage/b/${ID}_cloudbuild`, 'roles/storage.objectViewer', 'allUsers'),
  'instances/bastion': set('instances/bastion', 'metadata.items', [
    { key: 'role', value: 'jump' },
    { key: 'ssh-keys', value: 'eve:ssh-ed25519 AAAA eve' },
  ]),
  'disks/data': set('disks/data', 'resourcePolicies', []),
  'api.acme.example./A': set('api.acme.example./A', 'rrdatas', ['198.51.100.66']),
};
