// A machine's inputs that become items of its metadata, the options of its metadata service, and its watched settings.

import { valueAt } from '../../../core/value-paths.ts';
import { type JsonObject, mapMembers, objectOf, type ValueObject } from '../../../core/values/value.ts';
import { booleanField, objectField } from '../../kit/inputs.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import type { WatchedSettings, Words } from '../kind-types.ts';
import { pairsArgument } from '../yc/flag-values.ts';
import { objectsAt } from './fields.ts';
import { settingAt } from './watched-settings.ts';

/** By input: the item, and its two values. */
export const SWITCHES = {
  os_login: { item: 'enable-oslogin', on: 'true', off: 'false' },
  serial_port: { item: 'serial-port-enable', on: '1', off: '0' },
} as const;

export const COMPOSE_ITEM = 'docker-compose';
export const COMPOSE_FLAG = ['--docker-compose-file', PLACEHOLDERS.composeFile] as const;

/** By field: the item that has its live value. */
export const METADATA_ITEMS: Readonly<Record<string, string>> = {
  os_login: SWITCHES.os_login.item,
  serial_port: SWITCHES.serial_port.item,
  docker_compose_sha256: COMPOSE_ITEM,
};

/** The items that a step or a fact declares. Only `get --full` shows them. */
export function declaredItems(desired: ValueObject): readonly string[] {
  return Object.entries(METADATA_ITEMS).flatMap(([key, item]) => (key in desired ? item : []));
}

export function switchItems(values: JsonObject): readonly (readonly [string, string])[] {
  return Object.entries(SWITCHES)
    .filter(([key]) => key in values)
    .map(([key, { item, on, off }]) => [item, values[key] === true ? on : off]);
}

export const USUAL_METADATA_OPTIONS: JsonObject = {
  gce_http_endpoint: 'ENABLED',
  gce_http_token: 'ENABLED',
  aws_v1_http_endpoint: 'ENABLED',
  aws_v1_http_token: 'DISABLED',
};
const OPTIONS = [...Object.keys(USUAL_METADATA_OPTIONS), 'aws_v2_http_endpoint', 'aws_v2_http_token'];

export const metadataOptionsField = objectField('metadata_options', OPTIONS.map(booleanField));

/** The options of `yc`'s JSON as booleans. */
export function liveOptions(options: Readonly<Record<string, unknown>>): JsonObject {
  const known = Object.entries(options).filter(
    ([key, word]) => OPTIONS.includes(key) && (word === 'ENABLED' || word === 'DISABLED'),
  );
  return Object.fromEntries(known.map(([key, word]) => [key, word === 'ENABLED']));
}

export function optionFlags(options: JsonObject): Words {
  const words = mapMembers(options, (isOn) => (isOn === true ? 'enabled' : 'disabled'));
  const pairs = OPTIONS.filter((key) => key in words).map((key) => [key.replaceAll('_', '-'), words[key]] as const);
  return pairs.length === 0 ? [] : ['--metadata-options', pairsArgument(pairs)];
}

/** An update may reset the options that it does not name. `watched` has the live ones that are not the usual ones. */
export function optionUpdateFlags(desired: JsonObject, watched: JsonObject = {}): Words {
  const live = liveOptions({ ...USUAL_METADATA_OPTIONS, ...objectOf(watched['metadata_options']) });
  return optionFlags({ ...live, ...objectOf(desired['metadata_options']) });
}

/** An imported input without the options that have their usual values. */
export function withoutUsualOptions({ metadata_options: options, ...input }: JsonObject): JsonObject {
  const usual = liveOptions(USUAL_METADATA_OPTIONS);
  const chosen = Object.entries(objectOf(options)).filter(([key, isOn]) => isOn !== usual[key]);
  return chosen.length === 0 ? input : { ...input, metadata_options: Object.fromEntries(chosen) };
}

export const WATCHED_SETTINGS: WatchedSettings = {
  metadata_options: (row) =>
    mapMembers(objectOf(row['metadata_options']), (value, key) =>
      value === USUAL_METADATA_OPTIONS[key] ? null : value,
    ),
  serial_port_authorization: settingAt('serial_port_settings.ssh_authorization', 'INSTANCE_METADATA'),
  gpus: settingAt('resources.gpus'),
  filesystems: settingAt('filesystems'),
  auto_deleted_disks: (row) =>
    [objectOf(row['boot_disk']), ...objectsAt(row, 'secondary_disks')]
      .filter((disk) => disk['auto_delete'] === true)
      .map((disk) => disk['disk_id']),
  further_interfaces: (row) => objectsAt(row, 'network_interfaces').slice(1).map(interfaceOf),
  dns_records: settingAt('network_interfaces.0.primary_v4_address.dns_records'),
  network_acceleration: settingAt('network_settings.type', 'STANDARD'),
  placement_policy: settingAt('placement_policy'),
  maintenance_policy: settingAt('maintenance_policy'),
};

/** Without its addresses: a dynamic one changes with each start. */
function interfaceOf(nic: JsonObject) {
  const nat = valueAt(nic, 'primary_v4_address.one_to_one_nat') !== undefined;
  return { subnet_id: nic['subnet_id'], security_group_ids: nic['security_group_ids'], nat };
}
