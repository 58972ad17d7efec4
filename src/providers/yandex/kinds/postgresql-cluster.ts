import * as z from 'zod/mini';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { valueAt } from '../../../core/value-paths.ts';
import { type Json, type JsonObject, mapMembers, objectOf, type ValueObject } from '../../../core/values/value.ts';
import { allowsIfOn } from '../../kit/access-widening.ts';
import { externalAddress, keepsFor, protects, restricts } from '../../kit/dangers.ts';
import {
  accepted,
  booleanField,
  choiceField,
  listField,
  mapField,
  numberField,
  problem,
  textField,
} from '../../kit/inputs.ts';
import { DESCRIPTION, defineKind, liveReferences, protectionObstacle, reference, references } from '../define-kind.ts';
import type { Update } from '../inputs/change-modes.ts';
import { DELETION_PROTECTION, gibField, itemNaming, objectsAt, sorted, switchField } from '../inputs/fields.ts';
import { postgresNameRule, wordRule, zoneRule } from '../inputs/formats.ts';
import { staysOpen } from '../inputs/if-removed.ts';
import { checkDiskStep } from '../inputs/platforms.ts';
import { INITIAL, SEE_RESTORE } from '../inputs/postgresql.ts';
import { CLUSTER_EFFECTS } from '../inputs/postgresql-effects.ts';
import {
  ACCESS_KEYS,
  liveService,
  maintenanceWindowRow,
  SERVICE_FIELDS,
  serviceConfigRow,
} from '../inputs/postgresql-service.ts';
import { readSettings } from '../inputs/postgresql-settings.ts';
import { settingAt } from '../inputs/watched-settings.ts';
import type { Words } from '../kind-types.ts';
import { listArgument, properties, repeated } from '../yc/flag-values.ts';
import { base, bool, GIB, id, int, listOf, statusOf, word } from '../yc/response-schemas.ts';
import { network } from './network.ts';
import { securityGroup } from './security-group.ts';
import { subnet } from './subnet.ts';

const COMMAND = ['managed-postgresql', 'cluster'];
const STATUSES = ['CREATING', 'RUNNING', 'ERROR', 'UPDATING', 'STOPPING', 'STOPPED', 'STARTING'];
/** The port of the connection pooler. */
const PORT = 6432;

/** The cloud does not replicate these disks, so the hosts must. */
const UNREPLICATED = ['local-ssd', 'network-ssd-nonreplicated'];

const COMES_WITH = diagnostic(
  'BUILT_IN_PARTS',
  `The cluster comes with an empty database and its user, both named ${INITIAL}.`,
  { severity: 'note' },
);

/** Yandex's pages disagree on whom a default group admits, so this states neither. */
const WITHOUT_GROUP = diagnostic(
  'DEFAULT_SECURITY_GROUP',
  "The cluster has no security group, so the network's default group applies. That may admit everybody, or keep your clients out.",
  {
    hint: `Give it a security_group_id whose group admits the clients on port ${PORT}. Serverless containers and functions connect from 198.19.0.0/16.`,
  },
);

const HOST = itemNaming('hosts', 'subnet', [
  textField('zone_id', { required: true, rule: zoneRule }),
  booleanField('assign_public_ip'),
]);
/** Two hosts may be alike, so this is no set. */
const HOSTS = listField(HOST, { required: true, min: 1, max: 7 }, (hosts) =>
  accepted(sorted(hosts.map((host) => ({ assign_public_ip: false, ...objectOf(host) })))),
);

/** A threshold of 0 is off. */
const autoscalingRow = z.object({
  planned_usage_threshold: z.optional(int),
  emergency_usage_threshold: z.optional(int),
});

const row = z.object({
  ...base,
  status: z.optional(word),
  health: z._default(word, ''),
  environment: word,
  network_id: id,
  security_group_ids: listOf(id),
  deletion_protection: bool,
  config: z.looseObject({
    version: word,
    resources: z.object({ resource_preset_id: word, disk_size: int, disk_type_id: word }),
    backup_retain_period_days: z.optional(int),
    disk_size_autoscaling: z.optional(autoscalingRow),
    ...serviceConfigRow,
  }),
  maintenance_window: maintenanceWindowRow,
});

const hostRows = z.array(z.object({ zone_id: word, subnet_id: z._default(id, ''), assign_public_ip: bool }));

export const postgresqlCluster = defineKind({
  kind: 'postgresql_cluster',
  service: 'postgresql',
  command: COMMAND,
  noun: 'PostgreSQL cluster',
  dangers: {
    deletion_protection: protects(),
    'hosts.assign_public_ip': externalAddress,
    security_group_id: restricts(),
    security_group_ids: restricts(),
    ...Object.fromEntries(['serverless_access', ...ACCESS_KEYS].map((key) => [key, allowsIfOn()])),
    backup_retain_period_days: keepsFor,
  },
  plural: 'PostgreSQL clusters',
  data: 'protected',
  roles: { read: 'managed-postgresql.viewer', prefixes: ['managed-postgresql', 'mdb'] },
  fields: [
    DESCRIPTION,
    { input: choiceField('environment', ['production', 'prestable']), change: 'replace', flag: '--environment' },
    reference('network', network, 'replace', { required: true, flag: '--network-id' }),
    { input: HOSTS, change: 'by hand', flag: (_, desired) => hostFlags(desired) },
    // Required, because the default of `yc` changes over time.
    {
      input: numberField('version', { required: true, min: 13, max: 99 }),
      change: 'grow',
      flag: '--postgresql-version',
      updateFlag: () => [],
      refusal: upgradeRefusal,
    },
    {
      input: textField('resource_preset_id', { required: true, rule: wordRule }),
      change: 'in place',
      flag: '--resource-preset',
    },
    gibField('disk_size_gib', '--disk-size', 'grow', { required: true, min: 10, max: 16_384 }),
    {
      input: textField('disk_type_id', { rule: wordRule }),
      change: 'in place',
      flag: '--disk-type',
      ifRemoved: staysOpen('unknown', 'network-ssd'),
    },
    ...references('security_group', securityGroup, '--security-group-ids'),
    {
      input: numberField('backup_retain_period_days', { min: 7, max: 60 }),
      change: 'in place',
      flag: '--backup-retain-period-days',
      ifRemoved: staysOpen('data', 7),
    },
    switchField('serverless_access', '--serverless-access'),
    DELETION_PROTECTION,
    {
      input: mapField('postgresql_config', readSettings),
      change: 'in place',
      isSetAfterCreate: true,
      comparesDeclaredKeys: true,
      ifRemoved: staysOpen('unsendable'),
    },
    ...SERVICE_FIELDS,
  ],
  effects: CLUSTER_EFFECTS,
  peers: { list: 'hosts', input: 'subnet_dependency', field: 'subnet_id', kind: subnet },
  naming: { rule: postgresNameRule },
  input: { check: checkDisks, defaults: () => ({ environment: 'production' }) },
  results: { outputs: ['host', 'port'], examples: (example) => endpointOf(example.id) },
  links: { isInOneNetwork: true },
  uses: { noUse: { cluster_id: 'own' }, further: ['subnet', 'kms_key'] },
  requests: { isSlow: true },
  create: {
    // The API's description and the how-to both require a user and a database. The declared ones have steps of their own.
    flags: () => [
      ...['--user', `name=${INITIAL},generate-password=true,conn-limit=10`],
      ...['--database', `name=${INITIAL},owner=${INITIAL}`],
    ],
    notes: ({ resourceId, plan, desired }, replaces) => [
      ...(resourceId !== null && plan !== null && replaces === null ? [backupsOutlive(resourceId)] : []),
      COMES_WITH,
      ...(plan === null || hasGroup(desired) ? [] : [WITHOUT_GROUP]),
    ],
  },
  update: { commands: (change) => [...upgrade(change), ...change.update, ...settingCommands(change)] },
  traits: { isContainer: true },
  watching: {
    summary: 'version {version}, {resource_preset_id}, {disk_size_gib} GB {disk_type_id}',
    settings: {
      autofailover_off: (row) => valueAt(row, 'config.autofailover') === false,
      disk_size_autoscaling: settingAt('config.disk_size_autoscaling'),
    },
  },
  row,
  live: ({ config, ...found }) => ({
    status: statusOf(found.status, STATUSES),
    health: found.health,
    deletionObstacle: protectionObstacle(found.deletion_protection),
    outputs: endpointOf(found.id),
    // Under autoscaling, the declared size is a minimum.
    autoscaled: growsByItself(config.disk_size_autoscaling) ? ['disk_size_gib'] : [],
    fields: {
      description: found.description,
      environment: found.environment.toLowerCase(),
      network_id: found.network_id,
      version: /^\d+$/.test(config.version) ? Number(config.version) : config.version,
      resource_preset_id: config.resources.resource_preset_id,
      disk_size_gib: config.resources.disk_size / GIB,
      disk_type_id: config.resources.disk_type_id,
      ...liveReferences('security_group', found.security_group_ids),
      postgresql_config: liveSettings(config),
      backup_retain_period_days: config.backup_retain_period_days ?? '',
      serverless_access: config.access?.serverless ?? false,
      deletion_protection: found.deletion_protection,
      ...liveService(config, found.maintenance_window),
    },
  }),
  details: {
    words: (clusterId) => ['managed-postgresql', 'hosts', 'list', '--cluster-id', clusterId],
    read: (rows) => {
      const { data } = hostRows.safeParse(rows);
      return data === undefined ? null : { fields: { hosts: sorted(data) } };
    },
  },
});

function hasGroup(desired: ValueObject): boolean {
  return (desired['security_group_id'] ?? desired['security_group_ids'] ?? '') !== '';
}

function backupsOutlive(clusterId: string): Diagnostic {
  const detail = `The cluster ${clusterId} is gone. Yandex Cloud keeps its backups for seven days.`;
  return diagnostic('NOT_FOUND', detail, { severity: 'note', hint: SEE_RESTORE });
}

/** This name always leads to the current master. */
function endpointOf(clusterId: string): JsonObject {
  return { host: `c-${clusterId}.rw.mdb.yandexcloud.net`, port: PORT };
}

/** A new version goes alone and first, as Yandex's Terraform provider sends it. */
function upgrade({ id: clusterId, changed: { version } }: Update): readonly Words[] {
  return version === undefined
    ? []
    : [[...COMMAND, 'update', '--id', clusterId, '--postgresql-version', String(version)]];
}

function upgradeRefusal(desired: Json, actual: Json): string | null {
  if (typeof actual !== 'number') return `can't be changed from ${actual}, which is another edition`;
  const isJump = typeof desired === 'number' && desired > actual + 1;
  return isJump ? `rises by one major version at a time: apply ${actual + 1} first` : null;
}

function growsByItself(scaling: z.infer<typeof autoscalingRow> | undefined): boolean {
  return Boolean(scaling?.planned_usage_threshold || scaling?.emergency_usage_threshold);
}

function checkDisks({ disk_type_id: type, disk_size_gib: size, hosts }: ValueObject): readonly InputProblem[] {
  if (UNREPLICATED.includes(String(type)) && Array.isArray(hosts) && hosts.length < 3)
    return [problem(['hosts'], `A cluster with ${type} disks has at least 3 hosts.`)];
  return checkDiskStep('disk_type_id', type, size);
}

/** The settings that somebody has chosen. They stand under a key with the cluster's version. */
function liveSettings(config: Readonly<Record<string, unknown>>): JsonObject {
  const [, versioned] = Object.entries(config).find(([key]) => key.startsWith('postgresql_config_')) ?? [];
  return mapMembers(objectOf(objectOf(versioned)['user_config']), (value) => String(value));
}

function settingCommands({ id: clusterId, changed, actual }: Update): readonly Words[] {
  const live = objectOf(actual['postgresql_config']);
  const pairs = Object.entries(objectOf(changed['postgresql_config']))
    .filter(([name, value]) => live[name] !== value)
    .map(([name, value]) => `${name}=${value}`);
  const flags = repeated('--set', pairs.sort(), (pair) => listArgument([pair]));
  return pairs.length === 0 ? [] : [[...COMMAND, 'update-config', '--id', clusterId, ...flags]];
}

function hostFlags(desired: JsonObject): Words {
  return repeated('--host', objectsAt(desired, 'hosts'), (host) =>
    properties({
      'zone-id': host['zone_id'],
      'subnet-id': host['subnet_id'],
      'assign-public-ip': host['assign_public_ip'],
    }),
  );
}
