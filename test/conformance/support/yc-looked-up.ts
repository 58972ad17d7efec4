const CHANGE = ['id', 'name', 'async'];
const UPDATE = [...CHANGE, 'new-name', 'description', 'labels'];
const OF_CLUSTER = ['cluster-id', 'cluster-name'];

/** The page of each one's `list` has `--limit`, and no required flag or operand. */
const LISTED = [
  'application-load-balancer backend-group',
  'application-load-balancer http-router',
  'application-load-balancer load-balancer',
  'application-load-balancer target-group',
  'audit-trails trail',
  'cdn resource',
  'compute filesystem',
  'compute image',
  'compute instance-group',
  'compute snapshot',
  'container registry',
  'dataproc cluster',
  'datatransfer endpoint',
  'datatransfer transfer',
  'iot registry',
  'kms asymmetric-encryption-key',
  'kms asymmetric-signature-key',
  'logging group',
  'managed-airflow cluster',
  'managed-clickhouse cluster',
  'managed-gitlab instance',
  'managed-greenplum cluster',
  'managed-kafka cluster',
  'managed-metastore cluster',
  'managed-mongodb cluster',
  'managed-mysql cluster',
  'managed-opensearch cluster',
  'managed-redis cluster',
  'managed-sharded-postgresql cluster',
  'managed-spark cluster',
  'managed-trino cluster',
  'managed-ytsaurus cluster',
  'serverless api-gateway',
  'serverless trigger',
  'ydb database',
];

/** Flags of the commands that the transcript lacks, from en/cli/cli-ref of github.com/yandex-cloud/docs in 2026. */
export const LOOKED_UP: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(LISTED.map((group) => [`${group} list`, ['limit']])),
  'cloud-registry registry update': [...CHANGE, 'new-name', 'new-description', 'labels'],
  'compute image get': ['id', 'name'],
  'compute instance attach-disk': [...CHANGE, 'disk-id', 'device-name'],
  'compute instance detach-disk': [...CHANGE, 'disk-id'],
  'compute instance get': ['id', 'name', 'full'],
  'iam access-key delete': ['id'],
  'iam access-key list': ['service-account-id', 'service-account-name', 'limit'],
  'iam user-account get': ['id', 'login'],
  'iam whoami': [],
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
  'managed-postgresql cluster list-operations': ['id', 'name', 'limit'],
  'managed-postgresql database delete': [...OF_CLUSTER, 'async'],
  'managed-postgresql database list': [...OF_CLUSTER, 'limit'],
  'managed-postgresql hosts list': [...OF_CLUSTER, 'limit'],
  'managed-postgresql user delete': [...OF_CLUSTER, 'async'],
  'managed-postgresql user list': [...OF_CLUSTER, 'limit'],
  'operation wait': [],
  'resource-manager folder update': UPDATE,
  'serverless function update': UPDATE,
  'serverless function version list': ['function-id', 'function-name', 'limit'],
  'storage bucket delete': ['name', 'async'],
  'storage s3 rm': ['recursive', 'only-show-errors'],
};

const COMMON = ['list', 'get', 'delete', 'update', 'list-operations'];
const LABELS = ['add-labels', 'remove-labels'];
const GRANTS = ['add-access-binding', 'remove-access-binding', 'list-access-bindings'];

/** The verbs of the groups that the transcript has no index of, as far as they have the same flags everywhere. */
export const LOOKED_UP_VERBS: Readonly<Record<string, readonly string[]>> = {
  'certificate-manager certificate': [...COMMON, ...GRANTS],
  'compute disk': [...COMMON, ...LABELS, ...GRANTS],
  'compute instance': [...COMMON, ...LABELS, ...GRANTS, 'start', 'stop'],
  'load-balancer network-load-balancer': [...COMMON, 'start', 'stop'],
  'load-balancer target-group': COMMON,
  'managed-kubernetes cluster': [...COMMON, ...LABELS, ...GRANTS, 'start', 'stop'],
  'managed-kubernetes node-group': [...COMMON, ...LABELS],
  'resource-manager folder': [...COMMON, ...LABELS, ...GRANTS],
  'serverless function': [...COMMON, ...LABELS, ...GRANTS],
};
