import { type Json, type JsonObject, mapMembers, objectOf, textAt } from '../../../../core/values/value.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import { isChoice, normalised } from '../../inputs/postgresql-settings.ts';
import { blockOf, inBytes, inZone, named, optionalBlock, type TerraformKind } from '../attributes.ts';

const BLOCKS = ['access', 'backup_window_start', 'performance_diagnostics', 'pooler_config', 'disk_size_autoscaling'];
const withoutZeros = (block: JsonObject | null) => block && mapMembers(block, (value) => (value === 0 ? null : value));

export const terraform: TerraformKind = {
  type: 'yandex_mdb_postgresql_cluster',
  otherTypes: {
    yandex_mdb_postgresql_cluster_v2: { details: ({ hosts }) => objectsIn(Object.values(objectOf(hosts))).map(inZone) },
  },
  row: (cluster) => {
    const { postgresql_config: settings, ...config } = blockOf(cluster['config']);
    const resources = blockOf(config['resources']);
    return {
      maintenance_window: { weekly_maintenance_window: weeklyWindowRow(cluster) },
      config: {
        ...config,
        ...Object.fromEntries(BLOCKS.map((key) => [key, withoutZeros(optionalBlock(config[key]))])),
        resources: { ...resources, disk_size: inBytes(resources['disk_size']) },
        backup_retain_period_days: config['backup_retain_period_days'] || null,
        postgresql_config_any: { user_config: mapMembers(objectOf(settings), storedSetting) },
      },
    };
  },
  details: (cluster) => objectsIn(cluster['host']).map(inZone),
  undeclarable: [
    'user',
    'database',
    'disk_encryption_key_id',
    'host_group_ids',
    'config.0.disk_size_autoscaling.0.disk_size_limit',
  ],
  converted: {
    ...named('maintenance_window'),
    security_group_id: 'security_group_ids',
    backup_retain_period_days: 'config.0.backup_retain_period_days',
    backup_window_start: 'config.0.backup_window_start',
    performance_diagnostics: 'config.0.performance_diagnostics',
    postgresql_config: 'config.0.postgresql_config',
    autofailover_off: 'config.0.autofailover',
  },
  unconverted: { disk_size_autoscaling: 'config.0.disk_size_autoscaling' },
  // The provider stores `pool_discard` only if it is on, and some settings as numbers that the API has as names.
  unsure: (cluster, fields) => {
    const stored = objectOf(blockOf(cluster['config'])['postgresql_config']);
    const isLost = (name: string) =>
      !(name in objectOf(fields['postgresql_config'])) && !['', '0'].includes(String(stored[name]));
    const names = Object.keys(stored).filter(
      (name) => isLost(name) || (name === 'shared_preload_libraries' && stored[name]),
    );
    return [
      fields['pool_discard'] !== true && 'pool_discard',
      maintenanceSlots(cluster).length > 1 && 'maintenance_window',
      ...names.map((name) => `postgresql_config.${name}`),
    ];
  },
  unsupported: { 'disk autoscaling': /^disk_size_autoscaling$/ },
};

/** Null for a choice that Terraform has by its number, which is 0 if it is not set. */
function storedSetting(value: Json, name: string): Json {
  const text = String(value ?? '');
  return isChoice(name) && /^[\d,]*$/.test(text) ? null : normalised(text);
}

/** The slots of a cluster's `maintenance_windows`. A state that has any leaves `maintenance_window` empty. */
function maintenanceSlots(cluster: JsonObject): readonly JsonObject[] {
  return objectsIn(blockOf(cluster['maintenance_windows'])['slot']);
}

/** Null for any time, and for several slots, which one window can't express. A window counts its hour from 1. */
function weeklyWindowRow(cluster: JsonObject): JsonObject | null {
  const window = blockOf(cluster['maintenance_window']);
  if (window['type'] === 'WEEKLY') return window;
  const [slot, ...others] = maintenanceSlots(cluster);
  if (slot === undefined || others.length > 0) return null;
  return { day: textAt(slot, 'day'), hour: Number.parseInt(textAt(slot, 'start_time'), 10) + 1 };
}
