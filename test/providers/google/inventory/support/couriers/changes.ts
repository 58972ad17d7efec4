import { DEFAULT_ACCOUNT, ID, LOCATION, NETWORK, PROJECT, type Project } from '../lived-in/project.ts';
import { FIREBASE_ADMIN, OWNERS } from './company.ts';

const GUEST = 'user:guest@partner.example';
const DAGS = '//storage/b/us-central1-nightly-5be1a7c2-bucket';
const FOREIGN_AGENT = 'serviceAccount:service-990011223344@dataflow-service-producer-prod.iam.gserviceaccount.com';

/** Twenty changes by people, each under a pattern of its finding. */
export const CHANGES: Readonly<Record<string, (project: Project) => void>> = {
  'firebase-adminsdk.*/keys/': (project) =>
    project.add('person', 'iam', `${PROJECT}/serviceAccounts/${FIREBASE_ADMIN}/keys/9d04b7e1`, {
      keyType: 'USER_MANAGED',
    }),
  'compute@developer.* user:guest': (project) =>
    project.grant(`//iam/${PROJECT}/serviceAccounts/${DEFAULT_ACCOUNT}`, 'roles/iam.serviceAccountTokenCreator', GUEST),
  'nightly-5be1a7c2-bucket user:guest': (project) => project.grant(DAGS, 'roles/storage.objectAdmin', GUEST),
  'firebasestorage.app allUsers': (project) =>
    project.grant(`//storage/b/${ID}.firebasestorage.app`, 'roles/storage.objectViewer', 'allUsers'),
  'expireOffers allUsers': (project) =>
    project.grant(`//cloudfunctions/${LOCATION}/functions/expireOffers`, 'roles/cloudfunctions.invoker', 'allUsers'),
  'service-990011223344': (project) => project.grant(PROJECT, 'roles/storage.admin', FOREIGN_AGENT),
  'environments/nightly': (project) =>
    project.set('environments/nightly', 'config.webServerNetworkAccessControl.allowedIpRanges', [
      { value: '0.0.0.0/0' },
    ]),
  'keys/7e20c9b4': (project) => project.set('1b93f0d4e852', 'restrictions', {}),
  'databases/.default.': (project) =>
    project.set('databases/(default)', 'deleteProtectionState', 'DELETE_PROTECTION_DISABLED'),
  'providers/actions': (project) => project.set('providers/actions', 'attributeCondition', 'true'),
  'roles/support': (project) =>
    project.set('roles/support', 'includedPermissions', ['datastore.entities.get', 'iam.serviceAccounts.actAs']),
  'services/dispatch modified': (project) => project.set('services/dispatch', 'invokerIamDisabled', true),
  'instances/offers .*authEnabled': (project) => project.set('instances/offers', 'authEnabled', false),
  'ledger/users/reports': (project) =>
    project.addShort('person', 'sqladmin', `${PROJECT}/instances/ledger/users/reports`, { host: '%' }),
  'analytics_301774902 ': (project) =>
    project.set('datasets/analytics_301774902', 'access', [OWNERS, { role: 'READER', domain: 'partner.example' }]),
  'jobs/invoices .*httpTarget': (project) => project.set('jobs/invoices', 'httpTarget.uri', 'https://partner.example/'),
  'firewalls/gke-debug-ssh': (project) => project.firewall('person', 'gke-debug-ssh', '0.0.0.0/0'),
  'subscriptions/gcf-copy': (project) =>
    project.add('person', 'pubsub', `${PROJECT}/subscriptions/gcf-copy`, {
      topic: `${PROJECT}/topics/positions`,
      pushConfig: { pushEndpoint: 'https://partner.example/positions' },
    }),
  'instances/gke-bastion modified': (project) =>
    project.addShort('person', 'compute', PROJECT, {
      commonInstanceMetadata: { items: [{ key: 'ssh-keys', value: 'guest:ssh-ed25519 AAAA guest' }] },
    }),
  'networks/default.*peerings': (project) =>
    project.set('global/networks/default', 'peerings', [
      { name: 'redis-peer-730418265590', state: 'ACTIVE' },
      { name: 'partner', state: 'ACTIVE', network: NETWORK.replace(ID, 'partner-net') },
    ]),
};
