// The table of uses. Each id in a response of `yc` is a use, also in a member that no input has, unless it is listed here.
import { isJsonObject } from '../../../core/values/value.ts';

type NoUse =
  /** It is the resource itself. */
  | 'own'
  /** The resource was made from it, and no longer needs it. */
  | 'history'
  /** It comes and goes with the resource. */
  | 'part'
  /** It uses the resource, or has a role on it. */
  | 'user';

interface Uses {
  /** By dotted path without list positions, the ids that are no use. */
  readonly noUse?: Readonly<Record<string, NoUse>>;
  /**
   * The kinds that it can use, although its inputs or its row in a list don't show that. The cloud may delete such a
   * resource from under its user.
   */
  readonly further?: readonly string[];
  /** All the kinds that it can use. If its list fails, the users of the other kinds are still known. */
  readonly only?: readonly string[];
  /** The kinds that hold the image in its field `image`. */
  readonly imageFrom?: readonly string[];
}

/** Of every kind: the resource itself, and where it lies. */
const OWN = ['id', 'folder_id', 'cloud_id'];
/** The entries of the cloud's catalogues, at any depth. A bucket may have the same name. */
const CATALOGUES = /^(zone|region|location|platform|(disk_|storage_)?type|(min_)?resource_preset|product)_ids?$/;
const DEPLOYED = ['service_account', 'network', 'subnet', 'lockbox_secret', 'lockbox_version', 'storage_bucket'];

/** A kind's paths are those of its own message, and of the rows of its `details`. */
export const USES: Readonly<Record<string, Uses>> = {
  instance: {
    noUse: { 'application.cloudbackup.backup_id': 'history' },
    further: ['kms_key', 'dns_zone', 'lockbox_secret', 'lockbox_version'],
  },
  disk: {
    noUse: { source_image_id: 'history', source_snapshot_id: 'history', instance_ids: 'user' },
    further: ['kms_key'],
  },
  network: { noUse: { default_security_group_id: 'part' } },
  address: { further: ['subnet', 'dns_zone'] },
  security_group: { noUse: { 'rules.id': 'part' } },
  federation: { only: [] },
  federated_credential: { only: ['service_account', 'federation'] },
  kms_key: { noUse: { 'primary_version.id': 'part', 'primary_version.key_id': 'own' } },
  kubernetes_node_group: { noUse: { instance_group_id: 'part' }, further: ['dns_zone'] },
  lockbox_secret: { noUse: { 'current_version.id': 'part', 'current_version.secret_id': 'own' } },
  network_balancer: { further: ['subnet'] },
  postgresql_cluster: { noUse: { cluster_id: 'own' }, further: ['subnet', 'kms_key'] },
  serverless_api_gateway: { noUse: { 'attached_domains.domain_id': 'part' }, further: ['subnet'] },
  serverless_container: {
    noUse: { container_id: 'own' },
    further: DEPLOYED,
    imageFrom: ['container_registry', 'registry'],
  },
  serverless_function: { noUse: { function_id: 'own' }, further: DEPLOYED },
  serverless_trigger: { further: ['service_account', 'serverless_api_gateway', 'storage_bucket'] },
  snapshot_schedule: { further: ['disk'], only: ['disk'] },
  storage_bucket: {
    noUse: { resource_id: 'own', 'cors.id': 'part', 'lifecycle_rules.id': 'part', 'acl.grants.grantee_id': 'user' },
    further: ['kms_key'],
  },
  // Only a dedicated database lies in a network.
  ydb_database: { further: ['network', 'subnet', 'security_group'] },
};

const clusters = (...engines: readonly string[]) => engines.map((engine) => `${engine}_cluster`);
const ANALYTICS = clusters('airflow', 'dataproc', 'greenplum', 'metastore', 'spark', 'trino', 'ytsaurus');

/**
 * By the used kind, the undeclarable kinds whose messages have a member for it. Each list costs a process, so the parts
 * of a network are left out: the cloud refuses to delete one that is in use.
 */
export const UNDECLARABLE_USERS: Readonly<Record<string, readonly string[]>> = {
  certificate: ['alb_load_balancer', 'cdn_resource'],
  dns_zone: ['instance_group'],
  kms_key: ['image', 'snapshot', ...clusters('clickhouse', 'kafka', 'mongodb', 'mysql', 'opensearch', 'redis')],
  logging_group: ['alb_load_balancer', 'audit_trails_trail', ...ANALYTICS],
  service_account: [
    'audit_trails_trail',
    'datatransfer_endpoint',
    'instance_group',
    ...clusters('clickhouse', 'opensearch'),
    ...ANALYTICS,
  ],
  storage_bucket: ['alb_backend_group', 'audit_trails_trail', ...clusters('airflow', 'dataproc', 'metastore')],
};

/** By an undeclarable user's kind: the kind that answers for the uses of those which it has made. */
export const ANSWERED_FOR_BY: Readonly<Record<string, string>> = { instance_group: 'kubernetes_node_group' };

/** The kinds that others can use, besides those that a kind has as a dependency. */
export const FURTHER_USED_KINDS: readonly string[] = [
  ...Object.values(USES).flatMap(({ further = [] }) => further),
  ...['address', 'certificate', 'filesystem', 'gateway', 'image', 'snapshot', 'target_group'],
];

/** The id in an address such as `cr.yandex/ID/app:1`. None if the image lies outside Yandex's registries. */
export function registryIdsIn(image: string): readonly string[] {
  return /^(?:cr\.yandex|(?:cr|registry)\.[\w.]*yandex\w*\.\w+)\/(\w+)\//.exec(image)?.slice(1) ?? [];
}

/** The id in a YDB database's path or endpoint, which has `/ru-central1/CLOUD/ID`. */
export function databaseIdsIn(text: string): readonly string[] {
  return /\/[a-z][\w-]+\/[a-z0-9]{20}\/([a-z0-9]{20})\b/.exec(text)?.slice(1) ?? [];
}

/** A function's `named_service_accounts` has ids under names that the user chooses. */
const ID_PATH = /(^|[._])ids?$|(^|\.)bucket$|^named_service_accounts\./;
/** A bucket's id is its name. */
const ID = /^[a-z0-9][a-z0-9.-]{2,62}$/;

function isUse(kind: string, path: string): boolean {
  const key = path.slice(path.lastIndexOf('.') + 1);
  return ID_PATH.test(path) && !OWN.includes(path) && !CATALOGUES.test(key) && !USES[kind]?.noUse?.[path];
}

/** The ids of the resources that one of `yc`'s objects uses. Nothing else of it is kept. */
export function usedIdsIn(kind: string, row: unknown): readonly string[] {
  return [...new Set(usedIdsAt(kind, '', row))];
}

function usedIdsAt(kind: string, path: string, value: unknown): readonly string[] {
  if (typeof value === 'string') return isUse(kind, path) && ID.test(value) ? [value] : [];
  if (Array.isArray(value)) return value.flatMap((item) => usedIdsAt(kind, path, item));
  if (!isJsonObject(value)) return [];
  return Object.keys(value)
    .filter((key) => !key.endsWith('labels'))
    .flatMap((key) => usedIdsAt(kind, path === '' ? key : `${path}.${key}`, value[key]));
}
