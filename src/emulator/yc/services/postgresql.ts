import { createHash } from 'node:crypto';
import { type JsonObject, objectAt, objectsAt } from '../../json.ts';
import {
  ClientFailure,
  FlagFailure,
  invalid,
  invalidField,
  notFound,
  precondition,
  RpcFailure,
} from '../cli/failures.ts';
import { type FlagTypes, parseProperties } from '../cli/flags.ts';
import { message } from '../cli/output.ts';
import type { Call, Command } from '../resources/command.ts';
import { checkDiskStep } from '../resources/disk.ts';
import { byId } from '../resources/lookup.ts';
import { newId } from '../world/ids.ts';
import { partOf } from '../world/services.ts';
import type { Row, Stored } from '../world/state.ts';
import {
  applySettings,
  edit,
  idle,
  partList,
  type Service,
  type Setting,
  serviceCommands,
  stored,
  targetIn,
} from './define.ts';
import { bytes, choice, each, idOf, idsOf, PROTECTION, within } from './flag-values.ts';
import { KEY } from './kms-lockbox-certificates.ts';
import { answer } from './operations.ts';

const CLUSTER: Service = {
  words: 'managed-postgresql cluster',
  noun: 'Cluster',
  idPrefix: 'c9q',
  statuses: ['RUNNING', 'CREATING', 'UPDATING'],
  hasAddLabels: true,
  hasGrants: true,
  required: ['network-id', 'host'],
  settings: {
    environment: choice('environment', ['production', 'prestable'], 'create'),
    'network-id': idOf('network', 'network_id', 'create'),
    host: { type: 'repeat', path: 'health', value: () => 'ALIVE', only: 'create' },
    user: { type: 'repeat', path: 'health', value: () => 'ALIVE', only: 'create' },
    database: { type: 'repeat', path: 'health', value: () => 'ALIVE', only: 'create' },
    'postgresql-version': { type: 'string', path: 'config.version' },
    'resource-preset': { type: 'string', path: 'config.resources.resource_preset_id' },
    'disk-size': bytes('config.resources.disk_size'),
    'disk-type': { type: 'string', path: 'config.resources.disk_type_id' },
    'disk-size-autoscaling': { type: 'string', path: 'config.disk_size_autoscaling', value: autoscaling },
    'backup-retain-period-days': { type: 'int', path: 'config.backup_retain_period_days' },
    'serverless-access': { type: 'bool', path: 'config.access.serverless' },
    'datalens-access': { type: 'bool', path: 'config.access.data_lens' },
    'datatransfer-access': { type: 'bool', path: 'config.access.data_transfer' },
    'websql-access': { type: 'bool', path: 'config.access.web_sql' },
    'yandexquery-access': { type: 'bool', path: 'config.access.yandex_query' },
    'backup-window-start': { type: 'string', path: 'config.backup_window_start', value: timeOfDay },
    'maintenance-window': { type: 'string', path: 'maintenance_window', value: maintenanceWindow },
    'performance-diagnostics': { type: 'string', path: 'config.performance_diagnostics', value: diagnostics },
    'connection-pooling-mode': choice(
      'config.pooler_config.pooling_mode',
      ['SESSION', 'TRANSACTION', 'STATEMENT'],
      'update',
    ),
    'connection-pool-discard': { type: 'bool', path: 'config.pooler_config.pool_discard', only: 'update' },
    'disk-encryption-key-id': idOf(KEY, 'disk_encryption_key_id', 'create'),
    'security-group-ids': idsOf('security_group', 'security_group_ids'),
    ...PROTECTION,
  },
  defaults: { 'config.resources.disk_type_id': 'network-ssd', 'config.backup_retain_period_days': '7' },
  // `pool_discard` is a wrapped boolean, so the API shows `false` too.
  afterSettings({ flags }, { row }, before) {
    const former = objectAt(objectAt(before, 'config') ?? {}, 'pooler_config')?.['pool_discard'];
    const pool_discard = flags.has('connection-pool-discard') ? flags.bool('connection-pool-discard') : former;
    if (pool_discard === undefined) return;
    const config = objectAt(row, 'config') ?? {};
    const pooler_config = { ...objectAt(config, 'pooler_config'), pool_discard };
    row['config'] = { ...config, pooler_config };
  },
  check(row, before, { flags }) {
    const [from, to] = [before, row].map((one) => Number(objectAt(one, 'config')?.['version']));
    const others = Object.keys(CLUSTER.settings ?? {}).filter(
      (flag) => flag !== 'postgresql-version' && flags.has(flag),
    );
    // Yandex's Terraform provider sends a version alone. The wording of the refusal is not known.
    if (from && to !== from && others.length > 0) throw invalid('A version update cannot be mixed with other changes');
    if (from && to && to !== from && to !== from + 1) throw invalid(`Upgrade from ${from} to ${to} is not allowed`);
    const { disk_type_id, disk_size } = objectAt(objectAt(row, 'config') ?? {}, 'resources') ?? {};
    checkDiskStep(String(disk_type_id), Number(disk_size ?? 0));
  },
  created(call, cluster) {
    for (const user of each(call, 'user', ['name', 'generate-password', 'conn-limit'])) {
      const limit = user.text('conn-limit') ?? '50';
      partOf(cluster, 'user').push({
        ...USER.defaults,
        name: user.text('name'),
        conn_limit: limit,
        password_sha256: 'generated',
      });
    }
    for (const one of each(call, 'database', ['name', 'owner']))
      partOf(cluster, 'database').push({ ...DATABASE.defaults, name: one.text('name'), owner: one.text('owner') });
    if (call.world.knobs.services?.clusterNeedsUser && cluster.parts['user'] === undefined)
      throw invalidField('user_specs', 'At least one user is required');
    placeHosts(call, cluster);
  },
};

function placeHosts(call: Call, cluster: Stored): void {
  if (/^(local-ssd|.*-nonreplicated)$/.test(call.flags.text('disk-type') ?? '') && call.flags.texts('host').length < 3)
    throw invalid('This disk type requires at least 3 hosts');
  cluster.parts['hosts'] = each(call, 'host', ['zone-id', 'subnet-id', 'assign-public-ip']).map((host, index) => {
    const subnet = byId(call, 'subnet', host.text('subnet-id'));
    if (subnet.zoneId !== host.text('zone-id') || subnet.networkId !== cluster.row['network_id'])
      throw invalid(`Subnet ${subnet.id} is not in the zone and network of the host`);
    const name = `rc1-${index}${cluster.id}.mdb.yandexcloud.net`;
    return { name, zone_id: subnet.zoneId, subnet_id: subnet.id, assign_public_ip: host.bool('assign-public-ip') };
  });
}

/** A copy of a cluster's row, users and databases. It outlives the cluster. */
const BACKUP: Service = { words: 'managed-postgresql backup', noun: 'Backup', idPrefix: 'mdb', view: sourceIdOf };

function sourceIdOf({ id }: Stored): JsonObject {
  return { source_cluster_id: id.split(':')[0] };
}

function backUp({ world }: Call, { id: clusterId, folderId, row, parts }: Stored): void {
  const id = `${clusterId}:${newId(BACKUP.idPrefix)}`;
  const { user = [], database = [] } = parts;
  const backup: Stored = {
    id,
    folderId,
    row: { id, folder_id: folderId, created_at: world.now() },
    parts: structuredClone({ source: [row], user, database }),
  };
  world.state.services[BACKUP.words] = { ...world.state.services[BACKUP.words], [id]: backup };
}

/** A restore is a create whose users and databases come from a backup. */
const RESTORED: Service = {
  ...CLUSTER,
  createVerb: 'restore',
  required: ['backup-id', 'network-id', 'host'],
  settings: { ...CLUSTER.settings, 'backup-id': { type: 'string', path: 'health', value: () => 'ALIVE' } },
  lacks: { restore: ['user', 'database', 'disk-size-autoscaling', 'maintenance-window', 'performance-diagnostics'] },
  created(call, cluster) {
    const { row, parts } = cluster;
    const backup = structuredClone(stored(BACKUP, call.world, call.flags.text('backup-id') ?? ''));
    const [source = {}] = partOf(backup, 'source');
    for (const part of ['user', 'database'])
      parts[part] = partOf(backup, part).map((one) => ({ ...one, cluster_id: cluster.id }));
    row['config'] = { version: objectAt(source, 'config')?.['version'], ...objectAt(row, 'config') };
    if (call.world.knobs.services?.restoreCopies)
      for (const key of ['labels', 'security_group_ids', 'deletion_protection']) row[key] ??= source[key];
    placeHosts(call, cluster);
  },
};

function commandOf(service: Service, verb: string): readonly Command[] {
  return serviceCommands(service).filter(({ words }) => words === `${service.words} ${verb}`);
}

function timeOfDay(text: string): JsonObject {
  const [, hours, minutes] = /^([01]\d|2[0-3]):([0-5]\d):[0-5]\d$/.exec(text) ?? [];
  if (hours === undefined) throw new ClientFailure('the time must be formatted as HH:MM:SS');
  return message({ hours: Number(hours), minutes: Number(minutes) });
}

function maintenanceWindow(text: string): JsonObject {
  const window = parseProperties('maintenance-window', text, ['type', 'day', 'hour']);
  if (window.text('type') === 'anytime') return { anytime: {} };
  const hour = String(within('hour', window.number('hour') ?? 0, 1, 24));
  return { weekly_maintenance_window: { day: window.text('day')?.toUpperCase(), hour } };
}

function autoscaling(text: string): JsonObject {
  const names = ['disk-size-limit', 'planned-usage-threshold', 'emergency-usage-threshold'];
  const given = parseProperties('disk-size-autoscaling', text, names);
  return message(Object.fromEntries(names.map((name) => [name.replaceAll('-', '_'), given.text(name)])));
}

function diagnostics(text: string): JsonObject {
  const intervals = ['sessions-sampling-interval', 'statements-sampling-interval'];
  const given = parseProperties('performance-diagnostics', text, ['enabled', ...intervals]);
  const [sessions = '60', statements = '600'] = intervals.map((name) => given.text(name));
  return message({
    enabled: given.bool('enabled'),
    sessions_sampling_interval: sessions,
    statements_sampling_interval: statements,
  });
}

/** As in the API, whole numbers are text, and fractions and booleans are not. */
function updateConfig({ flags }: Call, { row }: Stored): void {
  const config = objectAt(row, 'config') ?? {};
  const key = Object.keys(config).find((one) => one.startsWith('postgresql_config_'));
  const settings = flags.list('set').map((pair) => {
    const [, name, value = ''] = /^(\w+)=(.+)$/s.exec(pair) ?? [];
    if (name === undefined) throw new ClientFailure(`${pair} must be formatted as key=value`);
    return [name, /^(true|false|\d+\.\d+)$/.test(value) ? JSON.parse(value) : value];
  });
  const before = objectAt(objectAt(config, key ?? '') ?? {}, 'user_config');
  const user_config = { ...before, ...Object.fromEntries(settings) };
  row['config'] = { ...config, [key ?? `postgresql_config_${config['version']}`]: { user_config } };
}

const OF_CLUSTER: FlagTypes = { 'cluster-id': 'string', 'cluster-name': 'string' };

/** Users or databases. */
interface Part {
  readonly noun: 'user' | 'database';
  readonly settings: Readonly<Record<string, Setting>>;
  readonly defaults: JsonObject;
  readonly check: (cluster: Stored, row: Row) => void;
  readonly beforeDelete: (cluster: Stored, name: string) => void;
  readonly view: (cluster: Stored, row: Row) => JsonObject;
}

const has = (cluster: Stored, part: string, name: unknown) => partOf(cluster, part).some((one) => one['name'] === name);
const named = (key: string) => (text: string) =>
  text
    .split(',')
    .filter(Boolean)
    .map((name) => ({ [key]: name }));

function readPassword({ host, world }: Call): string {
  const [major = 0, minor = 0] = (world.knobs.version ?? '1.40.0').split('.').map(Number);
  if (major < 1 || (major === 1 && minor < 35)) throw new FlagFailure('unknown flag: --password-from-stdin');
  const text = host.readStdin?.() ?? '';
  const password = world.knobs.services?.trimsPassword ? text.replace(/\n$/, '') : text;
  if (password.length < 8) throw invalidField('password', 'Length must be from 8 to 128');
  return createHash('sha256').update(password).digest('hex');
}

const USER: Part = {
  noun: 'user',
  settings: {
    'password-from-stdin': { type: 'bool', path: 'password_sha256', value: (_, call) => readPassword(call) },
    'generate-password': { type: 'bool', path: 'password_sha256', value: () => 'generated' },
    'conn-limit': { type: 'int', path: 'conn_limit' },
    permissions: { type: 'list', path: 'permissions', value: named('database_name') },
    grants: { type: 'list', path: 'grants' },
    login: { type: 'bool', path: 'login' },
  },
  defaults: { conn_limit: '50', login: true },
  check(cluster, user) {
    if (user['password_sha256'] === undefined) throw new ClientFailure('password must be specified');
    if (Number(user['conn_limit']) < 10) throw invalidField('conn_limit', 'Value must be greater than or equal to 10');
    if (/^(admin|repl|monitor|postgres|mdb_admin|mdb_monitor|mdb_replication|pg_.*)$/.test(String(user['name'])))
      throw invalid(`User name '${user['name']}' is not allowed`);
    for (const { database_name: name } of objectsAt(user, 'permissions'))
      if (!has(cluster, 'database', name)) throw notFound(`Database ${name} not found`);
  },
  beforeDelete(cluster, name) {
    if (partOf(cluster, 'database').some(({ owner }) => owner === name))
      throw precondition(`User ${name} owns a database`);
  },
  // An owner has a permission on its databases without asking.
  view(cluster, { password_sha256: _, ...user }) {
    const owned = partOf(cluster, 'database').filter(({ owner }) => owner === user['name']);
    const names = new Set([
      ...objectsAt(user, 'permissions').map((one) => one['database_name']),
      ...owned.map(({ name }) => name),
    ]);
    return {
      ...message({ ...user, permissions: [...names].map((name) => ({ database_name: name })) }),
      login: user['login'],
      deletion_protection: user['deletion_protection'],
    };
  },
};

const DATABASE: Part = {
  noun: 'database',
  settings: {
    owner: { type: 'string', path: 'owner' },
    extensions: { type: 'list', path: 'extensions', value: named('name') },
    'lc-collate': { type: 'string', path: 'lc_collate', only: 'create' },
    'lc-type': { type: 'string', path: 'lc_ctype', only: 'create' },
    'template-db': { type: 'string', path: 'template_db', only: 'create' },
  },
  defaults: { lc_collate: 'C', lc_ctype: 'C' },
  check(cluster, { name, owner, lc_collate, lc_ctype }) {
    if (/^(postgres|template0|template1)$/.test(String(name))) throw invalid(`Database name '${name}' is not allowed`);
    if (![lc_collate, lc_ctype].every((locale) => /^([a-zA-Z_]+.UTF-8|C)$/.test(String(locale))))
      throw invalidField('lc_collate', 'Value must match the pattern');
    if (!has(cluster, 'user', owner)) throw notFound(`User ${owner} not found`);
  },
  beforeDelete(cluster, name) {
    for (const user of partOf(cluster, 'user'))
      user['permissions'] = objectsAt(user, 'permissions').filter((one) => one['database_name'] !== name);
  },
  view: (_cluster, database) => ({ ...message(database), deletion_protection: database['deletion_protection'] }),
};

/** The user or database that a command names. `live` is undefined if the cluster has none of that name. */
interface Named {
  readonly cluster: Stored;
  readonly name: string;
  readonly live: Row | undefined;
}

type Settings = readonly (readonly [flag: string, Setting])[];

function existingPart({ noun }: Part, { name, live }: Named): Row {
  if (live === undefined) throw notFound(`${noun} ${name} not found`);
  return live;
}

function createPart(part: Part, target: Named, call: Call, settings: Settings): JsonObject {
  const { cluster, name, live } = target;
  if (live !== undefined) throw new RpcFailure('AlreadyExists', `${part.noun} ${name} already exists`);
  const row: Row = { name, cluster_id: cluster.id, ...part.defaults };
  applySettings(call, row, settings);
  part.check(cluster, row);
  partOf(cluster, part.noun).push(row);
  return part.view(cluster, row);
}

function updatePart(part: Part, target: Named, call: Call, settings: Settings): JsonObject {
  const row = existingPart(part, target);
  applySettings(call, row, settings);
  part.check(target.cluster, row);
  return part.view(target.cluster, row);
}

function deletePart(part: Part, target: Named): undefined {
  const [{ cluster, name }, row] = [target, existingPart(part, target)];
  if ((row['deletion_protection'] ?? cluster.row['deletion_protection']) === true)
    throw precondition(`The ${part.noun} ${name} has deletion protection enabled`);
  part.beforeDelete(cluster, name);
  cluster.parts[part.noun] = partOf(cluster, part.noun).filter((one) => one !== row);
}

const PART_CHANGES = { create: createPart, update: updatePart, delete: deletePart };

function changeCommand(part: Part, verb: keyof typeof PART_CHANGES): Command {
  const words = `managed-postgresql ${part.noun} ${verb}`;
  const settings =
    verb === 'delete' ? [] : Object.entries(part.settings).filter(([, { only = verb }]) => only === verb);
  const change = (call: Call) => {
    const cluster = idle(call.world, targetIn(CLUSTER, call, 'cluster-'));
    const [name = ''] = call.operands;
    const live = partOf(cluster, part.noun).find((one) => one['name'] === name);
    return { stored: cluster, response: PART_CHANGES[verb](part, { cluster, name, live }, call, settings) };
  };
  return {
    words,
    flags: { ...OF_CLUSTER, ...Object.fromEntries(settings.map(([flag, { type }]) => [flag, type])), async: 'bool' },
    isChange: true,
    takesName: true,
    run: (call) => answer(call, words, () => change(call)),
  };
}

function listCommand(part: Part): Command {
  return {
    words: `managed-postgresql ${part.noun} list`,
    flags: { ...OF_CLUSTER, limit: 'int' },
    columns: ['name'],
    run(call) {
      const cluster = targetIn(CLUSTER, call, 'cluster-');
      const rows = partOf(cluster, part.noun).map((row) => part.view(cluster, row));
      return partList(call, `${part.noun}s`, rows.reverse());
    },
  };
}

function partCommands(part: Part): readonly Command[] {
  return [
    listCommand(part),
    changeCommand(part, 'create'),
    changeCommand(part, 'update'),
    changeCommand(part, 'delete'),
  ];
}

export const postgresqlCommands: readonly Command[] = [
  ...serviceCommands(CLUSTER),
  edit(CLUSTER, 'update-config', { set: 'list' }, updateConfig),
  edit(CLUSTER, 'backup', {}, backUp),
  ...commandOf(BACKUP, 'list'),
  ...commandOf(RESTORED, 'restore'),
  ...[USER, DATABASE].flatMap(partCommands),
  {
    words: 'managed-postgresql hosts list',
    flags: { ...OF_CLUSTER, limit: 'int' },
    columns: ['name', 'zone_id'],
    run: (call) => ({ output: partOf(targetIn(CLUSTER, call, 'cluster-'), 'hosts').map(message) }),
  },
];
