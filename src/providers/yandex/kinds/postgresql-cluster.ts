import * as z from 'zod/mini';
import { type JsonObject, objectOf } from '../../../core/values/value.ts';
import { externalAddress, keepsFor, protects, restricts } from '../../kit/dangers.ts';
import { accepted, booleanField, choiceField, listField, numberField, textField } from '../../kit/inputs.ts';
import {
  DELETION_PROTECTION,
  gibField,
  itemNaming,
  objectsAt,
  properties,
  repeated,
  sorted,
  switchField,
} from '../inputs/fields.ts';
import { wordRule, zoneRule } from '../inputs/formats.ts';
import { DESCRIPTION, defineKind, protectionObstacle, reference } from '../kind.ts';
import type { Words } from '../model.ts';
import { anyBase, bool, GIB, id, int, listOf, statusOf, word } from '../yc/answers.ts';
import { network } from './network.ts';
import { securityGroup } from './security-group.ts';
import { subnet } from './subnet.ts';

const STATUSES = ['CREATING', 'RUNNING', 'ERROR', 'UPDATING', 'STOPPING', 'STOPPED', 'STARTING'];
/** Of the connection pooler. */
const PORT = 6432;

const HOST = itemNaming('hosts', 'subnet', [
  textField('zone_id', { required: true, rule: zoneRule }),
  booleanField('assign_public_ip'),
]);
/** Two hosts may be alike, so this is no set. */
const HOSTS = listField(HOST, { required: true, min: 1, max: 7 }, (hosts) =>
  accepted(sorted(hosts.map((host) => ({ assign_public_ip: false, ...objectOf(host) })))),
);

const row = z.object({
  ...anyBase,
  status: z.optional(word),
  environment: word,
  network_id: id,
  security_group_ids: listOf(id),
  deletion_protection: bool,
  config: z.object({
    version: word,
    resources: z.object({ resource_preset_id: word, disk_size: int, disk_type_id: word }),
    backup_retain_period_days: z.optional(int),
    access: z.optional(z.object({ serverless: bool })),
  }),
});

const hostRows = z.array(z.object({ zone_id: word, subnet_id: z._default(id, ''), assign_public_ip: bool }));

export const postgresqlCluster = defineKind({
  kind: 'postgresql_cluster',
  service: 'postgresql',
  command: ['managed-postgresql', 'cluster'],
  noun: 'PostgreSQL cluster',
  dangers: {
    deletion_protection: protects(),
    'hosts.assign_public_ip': externalAddress,
    security_group_id: restricts(),
    backup_retain_period_days: keepsFor,
  },
  plural: 'PostgreSQL clusters',
  holdsData: true,
  isContainer: true,
  isSlow: true,
  outputs: ['host', 'port'],
  fields: [
    DESCRIPTION,
    { input: choiceField('environment', ['production', 'prestable']), change: 'replace', flag: '--environment' },
    reference('network', network, 'replace', { required: true, flag: '--network-id' }),
    { input: HOSTS, change: 'by hand', flag: (_, desired) => hostFlags(desired) },
    // Required, because the default of `yc` moves.
    {
      input: numberField('version', { required: true, min: 13, max: 99 }),
      change: 'grow',
      flag: '--postgresql-version',
    },
    {
      input: textField('resource_preset_id', { required: true, rule: wordRule }),
      change: 'in place',
      flag: '--resource-preset',
    },
    gibField('disk_size_gib', '--disk-size', 'grow', { required: true, min: 10, max: 16_384 }),
    { input: textField('disk_type_id', { rule: wordRule }), change: 'in place', flag: '--disk-type' },
    reference('security_group', securityGroup, 'in place', { flag: '--security-group-ids' }),
    {
      input: numberField('backup_retain_period_days', { min: 7, max: 60 }),
      change: 'in place',
      flag: '--backup-retain-period-days',
    },
    switchField('serverless_access', '--serverless-access'),
    DELETION_PROTECTION,
  ],
  peers: { list: 'hosts', input: 'subnet_dependency', field: 'subnet_id', kind: subnet },
  defaults: () => ({ environment: 'production' }),
  row,
  live: ({ config, ...found }) => ({
    status: statusOf(found.status, STATUSES),
    uses: [found.network_id, ...found.security_group_ids],
    deletionObstacle: protectionObstacle(found.deletion_protection),
    // This name always leads to the current master.
    outputs: { host: `c-${found.id}.rw.mdb.yandexcloud.net`, port: PORT },
    fields: {
      description: found.description,
      environment: found.environment.toLowerCase(),
      network_id: found.network_id,
      version: /^\d+$/.test(config.version) ? Number(config.version) : config.version,
      resource_preset_id: config.resources.resource_preset_id,
      disk_size_gib: config.resources.disk_size / GIB,
      disk_type_id: config.resources.disk_type_id,
      security_group_id: sorted(found.security_group_ids).join(','),
      backup_retain_period_days: config.backup_retain_period_days ?? '',
      serverless_access: config.access?.serverless ?? false,
      deletion_protection: found.deletion_protection,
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

function hostFlags(desired: JsonObject): Words {
  return repeated('--host', objectsAt(desired, 'hosts'), (host) =>
    properties({
      'zone-id': host['zone_id'],
      'subnet-id': host['subnet_id'],
      'assign-public-ip': host['assign_public_ip'],
    }),
  );
}
