import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { type Json, type JsonObject, objectOf, textAt } from '../../../../src/core/values/value.ts';
import type { FakeYcState } from '../../../../src/emulator/yc/world/state.ts';
import { kindOf } from '../../../../src/providers/yandex/actions.ts';
import { fieldKey } from '../../../../src/providers/yandex/define-kind.ts';
import { FOUR_FOLDERS, openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { ROOT } from '../../../support/program/cli-process.ts';
import type { Edit, FixtureCloud, Owned } from './edits.ts';

export async function openYandexFixture(name: string): Promise<FixtureCloud> {
  const cloud = await openYcCloudInside(name === 'yandex-folders' ? { folders: FOUR_FOLDERS } : {});
  cpSync(join(ROOT, 'fixtures/playbooks', name), cloud.folder, { recursive: true });
  return {
    cloud,
    state: () => objectOf(cloud.fake.state()),
    setState: (state) => cloud.fake.change((now) => Object.assign(now, state)),
    editsOf: (owned, state) => editsOf(owned, state as unknown as FakeYcState),
  };
}

const GIB = 2 ** 30;
const ID = 'enpbyhand00000000001';
const OTHER_ID = 'enpbyhand00000000002';
const OF_REVISION = 'deployments.LAST';
const INVOKE = 'rule.timer.invoke_function_with_retry';
const NIC = 'networkInterfaces.0';

/** A place in the fake's record, and another value for it. A path that starts with the name of a part leads there. */
export type Change = readonly [path: string, value: Json];

const PROTECTION: Change = ['deletion_protection', 'TOGGLE'];

const RUNTIME: Readonly<Record<string, Change>> = {
  memory_mib: [`${OF_REVISION}.resources.memory`, String(4 * GIB)],
  execution_timeout_seconds: [`${OF_REVISION}.execution_timeout`, '99s'],
  concurrency: [`${OF_REVISION}.concurrency`, '9'],
  service_account_id: [`${OF_REVISION}.service_account_id`, ID],
  network_id: [`${OF_REVISION}.connectivity.network_id`, ID],
  lockbox_variables: [`${OF_REVISION}.secrets`, []],
  log_options: [`${OF_REVISION}.log_options`, { disabled: true }],
};

/** Only a version's description tells its package. */
const PACKAGE: Change = [`${OF_REVISION}.description`, `infra package=other/other.zip sha256=${'0'.repeat(64)}`];

/** How somebody changes each field that can change. The name, the description and the labels are alike in all kinds. */
const CHANGES: Readonly<Record<string, Readonly<Record<string, Change>>>> = {
  subnet: { route_table_id: ['routeTableId', ID], dhcp_options: ['dhcpOptions.domain_name', 'by-hand.internal'] },
  security_group: { rules: ['rules.0.v4Cidrs', ['198.51.100.0/24']] },
  address: { deletion_protection: ['deletionProtection', true] },
  disk: { size_gib: ['size', 99 * GIB] },
  instance: {
    platform_id: ['platformId', 'standard-v2'],
    core_fraction: ['coreFraction', 50],
    cores: ['cores', 8],
    memory_gib: ['memory', 8 * GIB],
    subnet_id: [`${NIC}.subnetId`, ID],
    security_group_id: [`${NIC}.securityGroupIds`, []],
    security_group_ids: [`${NIC}.securityGroupIds`, [ID, OTHER_ID]],
    address_id: [`${NIC}.natAddress`, '198.51.100.7'],
    nat: [`${NIC}.natAddress`, ''],
    ipv4_address: [`${NIC}.address`, '10.42.0.99'],
    service_account_id: ['serviceAccountId', ID],
    preemptible: ['preemptible', true],
    ssh_keys: ['metadata.ssh-keys', 'ann:ssh-ed25519 AAAA\nbob:ssh-ed25519 BBBB'],
    serial_port: ['metadata.serial-port-enable', '1'],
    os_login: ['metadata.enable-oslogin', 'true'],
    docker_compose_sha256: ['metadata.docker-compose', 'services: {}'],
    metadata_options: ['metadataOptions.gce_http_token', 'DISABLED'],
    gpus: ['gpus', 1],
    metadata: ['metadata.by-hand', 'yes'],
    secondary_disks: ['secondaryDisks', [{ diskId: ID, deviceName: 'more', autoDelete: false, mode: 'READ_WRITE' }]],
  },
  route_table: { static_routes: ['static_routes.0.destination_prefix', '10.9.0.0/16'] },
  lockbox_secret: { deletion_protection: PROTECTION },
  // Only an imported certificate has a serial number that somebody can set.
  certificate: { deletion_protection: PROTECTION, serial: ['type', 'IMPORTED'] },
  dns_zone: {
    network_id: ['private_visibility.network_ids', [ID]],
    network_ids: ['private_visibility.network_ids', [ID, OTHER_ID]],
    deletion_protection: PROTECTION,
  },
  storage_bucket: {
    default_storage_class: ['default_storage_class', 'COLD'],
    max_size_gib: ['max_size', String(GIB)],
    public_read: ['anonymous_access_flags.read', true],
    public_list: ['anonymous_access_flags.list', true],
    public_config_read: ['anonymous_access_flags.config_read', true],
    versioning: ['versioning', 'VERSIONING_SUSPENDED'],
    kms_key_id: ['encryption.rules', [{ kms_master_key_id: ID }]],
    acl: ['acl.grants', [{ grant_type: 'GRANT_TYPE_ALL_USERS', permission: 'PERMISSION_READ' }]],
    grants: ['acl.grants', [{ grant_type: 'GRANT_TYPE_ACCOUNT', grantee_id: ID, permission: 'PERMISSION_READ' }]],
    cors: ['cors', [{ allowed_origins: ['*'], allowed_methods: ['METHOD_GET'] }]],
    lifecycle_rules: ['lifecycle_rules', [{ enabled: true, expiration: { days: '1' } }]],
    website_settings: ['website_settings.index', 'index.html'],
    policy: ['policy.Statement', [{ Effect: 'Allow', Principal: '*', Action: 's3:GetObject' }]],
    labels: ['tags.99', { key: 'by-hand', value: 'yes' }],
  },
  postgresql_cluster: {
    hosts: ['hosts.0.assign_public_ip', true],
    version: ['config.version', '19'],
    resource_preset_id: ['config.resources.resource_preset_id', 's3-c8-m32'],
    disk_size_gib: ['config.resources.disk_size', String(99 * GIB)],
    disk_type_id: ['config.resources.disk_type_id', 'network-hdd'],
    security_group_id: ['security_group_ids', [ID]],
    security_group_ids: ['security_group_ids', [ID, OTHER_ID]],
    postgresql_config: ['config.postgresql_config_17.user_config.max_connections', '99'],
    backup_retain_period_days: ['config.backup_retain_period_days', '30'],
    datalens_access: ['config.access.data_lens', 'TOGGLE'],
    datatransfer_access: ['config.access.data_transfer', 'TOGGLE'],
    websql_access: ['config.access.web_sql', 'TOGGLE'],
    yandexquery_access: ['config.access.yandex_query', 'TOGGLE'],
    backup_window_start: ['config.backup_window_start', { hours: 9 }],
    maintenance_window: ['maintenance_window', { weekly_maintenance_window: { day: 'MON', hour: '9' } }],
    performance_diagnostics: ['config.performance_diagnostics.enabled', 'TOGGLE'],
    pooling_mode: ['config.pooler_config.pooling_mode', 'STATEMENT'],
    pool_discard: ['config.pooler_config.pool_discard', 'TOGGLE'],
    serverless_access: ['config.access.serverless', 'TOGGLE'],
    deletion_protection: PROTECTION,
  },
  serverless_container: {
    image: [`${OF_REVISION}.image.image_url`, 'cr.yandex/crpother/other:1'],
    cores: [`${OF_REVISION}.resources.cores`, '2'],
    core_fraction: [`${OF_REVISION}.resources.core_fraction`, '50'],
    min_instances: [`${OF_REVISION}.provision_policy.min_instances`, '9'],
    command: [`${OF_REVISION}.image.command.command`, ['sh']],
    args: [`${OF_REVISION}.image.args.args`, ['--debug']],
    environment: [`${OF_REVISION}.image.environment.BY_HAND`, 'yes'],
    ...RUNTIME,
  },
  serverless_function: {
    runtime: [`${OF_REVISION}.runtime`, 'python312'],
    entrypoint: [`${OF_REVISION}.entrypoint`, 'other.handler'],
    tags: [`${OF_REVISION}.tags`, ['$latest', 'by-hand']],
    package_bucket_name: PACKAGE,
    package_object_name: PACKAGE,
    package_sha256: PACKAGE,
    environment: [`${OF_REVISION}.environment.BY_HAND`, 'yes'],
    ...RUNTIME,
  },
  serverless_trigger: {
    cron_expression: ['rule.timer.cron_expression', '0 9 ? * * *'],
    payload: ['rule.timer.payload', 'by hand'],
    function_id: [`${INVOKE}.function_id`, ID],
    function_tag: [`${INVOKE}.function_tag`, 'by-hand'],
    service_account_id: [`${INVOKE}.service_account_id`, ID],
    retry_settings: [`${INVOKE}.retry_settings`, { retry_attempts: '2', interval: '20s' }],
    dead_letter_queue: [
      `${INVOKE}.dead_letter_queue`,
      { queue_id: 'yrn:yc:ymq:ru-central1:b1g:by-hand', service_account_id: ID },
    ],
  },
  logging_group: {
    retention_period_hours: ['retention_period', '3600s'],
    data_stream: ['data_stream', '/ru-central1/b1gbyhand/etnbyhand/logs'],
  },
  // A key can only be deleted.
  access_key: { id: ['keys', []] },
  postgresql_user: {
    conn_limit: ['conn_limit', '99'],
    permissions: ['permissions', [{ database_name: 'by_hand' }]],
    grants: ['grants', ['mdb_admin']],
    login: ['login', false],
  },
  postgresql_database: { owner: ['owner', 'by_hand'], extensions: ['extensions', [{ name: 'dblink' }]] },
  dns_record_set: { data: ['data', ['by-hand.example.']], ttl: ['ttl', '99'] },
  lockbox_version: { status: ['status', 'SCHEDULED_FOR_DESTRUCTION'] },
  grant: { role: ['role', 'by-hand'] },
};

const COMMON: Readonly<Record<string, Change>> = {
  name: ['name', 'by-hand'],
  description: ['description', 'By hand'],
  labels: ['labels.by-hand', 'yes'],
};

/** Another value takes another resource, or `yc` never shows it. */
const NEVER_CHANGED: readonly unknown[] = [null, 'replace', 'create only', 'unreadable', 'in files'];

/** The fixtures' only trigger is a timer that invokes a function. */
const OF_OTHER_TRIGGERS = `bucket_id events prefix suffix queue_id queue_service_account_id log_group_id levels
  resource_types resource_ids stream_names batch_size batch_cutoff_seconds container_id container_path`.split(/\s+/);

function editsOf(owned: Owned, state: FakeYcState): readonly Edit[] {
  const own = CHANGES[owned.resource_type] ?? {};
  const fields = kindOf(owned.resource_type).fields.filter(({ change }) => !NEVER_CHANGED.includes(change));
  const absent = owned.resource_type === 'serverless_trigger' ? OF_OTHER_TRIGGERS : [];
  const keys = [...new Set([...fields.map(fieldKey), ...Object.keys(own)])].filter((key) => !absent.includes(key));
  expect(
    keys.filter((key) => !(key in own || key in COMMON)),
    `CHANGES.${owned.resource_type} lacks`,
  ).toEqual([]);
  return keys.map((field) => ({ ...editOf(owned, own[field] ?? COMMON[field] ?? ['', null], state), field }));
}

export function editOf(owned: Owned, [path, value]: Change, state: FakeYcState): Edit {
  const place = placeOf(recordOf(owned, state), path, state);
  return { keys: place, value: value === 'TOGGLE' ? valueAt(state, place) !== true : value };
}

function placeOf(record: readonly string[], path: string, state: FakeYcState): readonly string[] {
  const [first = '', ...rest] = path.split('.');
  const part = [...record.slice(0, -1), 'parts', first];
  const rows = record.at(-1) === 'row' ? valueAt(state, part) : undefined;
  if (!Array.isArray(rows)) return [...record, first, ...rest];
  return [...part, ...rest.map((key) => (key === 'LAST' ? String(rows.length - 1) : key))];
}

const PARTS: Readonly<Record<string, string>> = {
  postgresql_user: 'user',
  postgresql_database: 'database',
  dns_record_set: 'records',
  lockbox_version: 'versions',
};

/** The way to the resource in the fake's state. A child's id is its parent's, and then its key. */
function recordOf({ resource_type: kind, resource_id: id, last_desired: desired }: Owned, state: FakeYcState) {
  if (kind in state.resources) return ['resources', kind, id];
  const ids = id.split(/[/:]/);
  if (kind === 'grant') {
    const parent = ids.find((one) => one in state.grants) ?? '';
    const at = state.grants[parent]?.findIndex(({ role }) => role === textAt(desired, 'role'));
    return ['grants', parent, String(at)];
  }
  const [stored = []] = Object.entries(state.services).flatMap(([words, table]) =>
    ids.filter((one) => one in table).map((one) => ['services', words, one]),
  );
  const part = PARTS[kind];
  if (part === undefined) return [...stored, 'row'];
  const rows = valueAt(state, [...stored, 'parts', part]) as readonly JsonObject[];
  const at = rows.findIndex((row) => ids.includes(String(row['id'] ?? row['name'])));
  return [...stored, 'parts', part, String(at)];
}

function valueAt(state: FakeYcState, keys: readonly string[]): unknown {
  return keys.reduce<unknown>((value, key) => Object(value)[key], state);
}
