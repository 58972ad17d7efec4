import { listOf, objectOf } from '../../../../core/values/value.ts';
import {
  type Asset,
  type AuditNames,
  collectionOf,
  lastId,
  OF_GKE,
  type Surroundings,
} from '../../definition/audit-names.ts';
import { mainName } from '../../tables/name-forms.ts';

const withLocations = (name: string) => mainName('container', name);

export const auditNames: AuditNames = {
  namesIn: ({ name }) => [withLocations(name)],
  logsIds: true,
  nameOfAsset: ({ name }) => withLocations(name),
  hasMade: ({ labels, type }) =>
    'goog-gke-node' in labels || 'goog-gke-volume' in labels || type.includes('k8s.io/') ? OF_GKE : null,
  madeBy: (asset, around) => (collectionOf(asset.name) === 'nodePools' && isOfCluster(asset, around) ? OF_GKE : null),
};

/**
 * Whether the pool belongs to its cluster: the default pool, a pool of node auto-provisioning, or one that the
 * cluster's own step lists.
 */
function isOfCluster(pool: Asset, { ownedFields }: Surroundings): boolean {
  const id = lastId(pool.name);
  const cluster = ownedFields(pool, pool.name.replace(/\/nodePools\/[^/]+$/, '')) ?? {};
  if (/^default-pool$|^nap-/.test(id) || objectOf(cluster['autopilot'])['enabled'] === true) return true;
  return listOf(cluster['nodePools']).some((declared) => objectOf(declared)['name'] === id);
}
