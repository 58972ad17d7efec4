import type { Resource } from '../model/resource.ts';

interface Lock {
  /** Kinds of one service that share the lock. */
  readonly kinds: readonly string[];
  /** One lock for each resource of this collection in the name, for each `parent`, or for the whole `run`. */
  readonly per: string;
}

/** The parents that take one operation at a time, by service. A test checks the names against the API tables. */
export const LOCKS: Readonly<Record<string, readonly Lock[]>> = {
  accesscontextmanager: [
    {
      per: 'run',
      kinds: [
        'accessPolicies',
        'accessPolicies.accessLevels',
        'accessPolicies.authorizedOrgsDescs',
        'accessPolicies.servicePerimeters',
      ],
    },
  ],
  alloydb: [
    { per: 'projects', kinds: ['clusters'] },
    { per: 'clusters', kinds: ['clusters.instances', 'clusters.users'] },
  ],
  apigee: [{ per: 'organizations', kinds: ['instances', 'instances.attachments'] }],
  appengine: [
    {
      per: 'apps',
      kinds: ['apps', 'apps.domainMappings', 'apps.firewall.ingressRules', 'apps.services', 'apps.services.versions'],
    },
  ],
  cloudresourcemanager: [{ per: 'parent', kinds: ['tagKeys', 'tagValues', 'tagBindings'] }],
  compute: [
    // A peering locks both of its networks, and a route can't change meanwhile.
    { per: 'run', kinds: ['networks.peerings', 'routes'] },
    { per: 'routers', kinds: ['routers', 'routers.nats'] },
  ],
  container: [{ per: 'clusters', kinds: ['clusters', 'clusters.nodePools'] }],
  containeranalysis: [{ per: 'projects', kinds: ['notes', 'occurrences'] }],
  file: [{ per: 'projects', kinds: ['backups', 'instances.snapshots'] }],
  logging: [
    { per: 'projects', kinds: ['metrics'] },
    { per: 'parent', kinds: ['exclusions'] },
  ],
  monitoring: [
    { per: 'projects', kinds: ['alertPolicies', 'groups', 'notificationChannels', 'uptimeCheckConfigs'] },
    { per: 'parent', kinds: ['services.serviceLevelObjectives'] },
  ],
  networksecurity: [{ per: 'parent', kinds: ['gatewaySecurityPolicies.rules'] }],
  orgpolicy: [{ per: 'parent', kinds: ['policies'] }],
  securitycenter: [
    { per: 'parent', kinds: ['eventThreatDetectionSettings.customModules'] },
    { per: 'parent', kinds: ['securityHealthAnalyticsSettings.customModules'] },
  ],
  sqladmin: [
    {
      per: 'instances',
      kinds: ['instances', 'instances.backupRuns', 'instances.databases', 'instances.sslCerts', 'instances.users'],
    },
  ],
  storage: [
    { per: 'b', kinds: ['buckets', 'buckets.acl', 'buckets.defaultObjectAcl', 'buckets.notificationConfigs'] },
    { per: 'parent', kinds: ['buckets.objects.acl'] },
  ],
};

/** Steps with the same lock are written one after the other. The parts of one resource always share a lock. */
export function lockOf(resource: Resource): string | null {
  const { service, kind } = resource.collection;
  const lock = LOCKS[service]?.find(({ kinds }) => kinds.includes(kind));
  if (lock === undefined) return resource.rules.naming.part === undefined ? null : `${service}:${resource.parent}`;
  const name = `${service}:${lock.kinds[0]?.split('.').at(-1)}`;
  return lock.per === 'run' ? name : `${name}:${scopeOf(resource, lock.per)}`;
}

function scopeOf({ name, collectionName, owner, parent }: Resource, per: string): string {
  if (per === 'parent') return owner || parent;
  // GKE has two spellings of a zone.
  const path = (name || collectionName).replace('/zones/', '/locations/');
  return new RegExp(`^(?:[^/]+/[^/]+/)*?${per}/[^/]+`).exec(path)?.[0] ?? parent;
}
