const CHANGE = ['id', 'name', 'async'];
const UPDATE = [...CHANGE, 'new-name', 'description', 'labels'];
const OF_CLUSTER = ['cluster-id', 'cluster-name'];

/** Flags of the commands that the transcript lacks, from en/cli/cli-ref of github.com/yandex-cloud/docs in 2026. */
export const LOOKED_UP: Readonly<Record<string, readonly string[]>> = {
  'cloud-registry registry update': [...CHANGE, 'new-name', 'new-description', 'labels'],
  'compute instance attach-disk': [...CHANGE, 'disk-id', 'device-name'],
  'compute instance detach-disk': [...CHANGE, 'disk-id'],
  'compute instance get': ['id', 'name', 'full'],
  'iam access-key delete': ['id'],
  'iam access-key list': ['service-account-id', 'service-account-name', 'limit'],
  'load-balancer network-load-balancer update': [...UPDATE, 'target-group', 'listener', 'deletion-protection'],
  'load-balancer target-group add-targets': [...CHANGE, 'target'],
  'load-balancer target-group remove-targets': [...CHANGE, 'target'],
  'load-balancer target-group update': [...UPDATE, 'target'],
  'lockbox payload get': ['id', 'name', 'version-id'],
  'lockbox secret list-versions': ['id', 'name', 'limit'],
  'lockbox secret schedule-version-destruction': [...CHANGE, 'version-id'],
  'managed-kubernetes cluster update': [
    ...UPDATE,
    'service-account-id',
    'node-service-account-id',
    'version',
    'security-group-ids',
  ],
  'managed-kubernetes node-group update': [
    ...[...UPDATE, 'platform', 'memory', 'cores', 'core-fraction', 'disk-type', 'disk-size', 'preemptible'],
    ...['fixed-size', 'auto-scale', 'location', 'version', 'network-interface'],
  ],
  'managed-postgresql cluster update-config': [...CHANGE, 'set'],
  'managed-postgresql database delete': [...OF_CLUSTER, 'async'],
  'managed-postgresql database list': [...OF_CLUSTER, 'limit'],
  'managed-postgresql hosts list': [...OF_CLUSTER, 'limit'],
  'managed-postgresql user delete': [...OF_CLUSTER, 'async'],
  'managed-postgresql user list': [...OF_CLUSTER, 'limit'],
  'operation wait': [],
  'serverless function version list': ['function-id', 'function-name', 'limit'],
  'storage bucket delete': ['name', 'async'],
};
