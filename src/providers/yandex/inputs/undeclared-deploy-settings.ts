// The settings of a revision or a version that no input declares. A deployment starts from nothing, so it sends the
// live ones again.

import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { isJsonObject, type Json, type JsonObject, listAt, objectOf, omit } from '../../../core/values/value.ts';
import type { Words } from '../kind-types.ts';
import { properties, propertyRule, repeated } from '../yc/flag-values.ts';
import { GIB } from '../yc/response-schemas.ts';
import { objectsAt } from './fields.ts';
import { liveLogOptions, logFlags, logOptionsRow } from './log-options.ts';

interface Setting {
  /** Its value in a revision or a version of the folder. */
  readonly read: (row: JsonObject, folderId: string) => unknown;
  /** The flags that send the setting again. Missing if `yc` has none. */
  readonly flags?: (value: JsonObject, whole: Json) => Words;
  /** The setting's flag takes a whole string, which `yc` does not split. */
  readonly isText?: boolean;
}

const member = (row: JsonObject, key: string) => objectOf(row[key]);
const flagIf = (flag: string, value: unknown) => (value === undefined ? [] : [flag, String(value)]);
const lowerCase = (value: Json | undefined) => (typeof value === 'string' ? value.toLowerCase() : undefined);
const inUnits = (bytes: Json | undefined, size: number, unit: string) => bytes && `${Number(bytes) / size}${unit}`;

const SETTINGS: Readonly<Record<string, Setting>> = {
  mounts: {
    read: (row) => (listAt(row, 'mounts').length > 0 ? objectsAt(row, 'mounts').map(mountOf) : olderMounts(row)),
    flags: (_, mounts) => repeated('--mount', objectsAt({ mounts }, 'mounts'), properties),
  },
  task_mode: { read: (row) => 'task' in member(row, 'runtime'), flags: () => ['--runtime', 'task'] },
  scaling_policy: {
    read: (row) => row['scaling_policy'],
    flags: ({ zone_instances_limit: instances, zone_requests_limit: requests }) => [
      ...flagIf('--zone-instances-limit', instances),
      ...flagIf('--zone-requests-limit', requests),
    ],
  },
  // This setting has an input, which a step may leave out.
  log_options: {
    read: (row, folderId) => liveLogOptions(logOptionsRow.parse(row['log_options']), folderId),
    flags: (options) => logFlags({ log_options: options }),
  },
  metadata_options: {
    read: (row) => row['metadata_options'],
    flags: ({ aws_v1_http_endpoint: aws, gce_http_endpoint: gce }) => [
      '--metadata-options',
      properties({ 'aws-v1-http-endpoint': lowerCase(aws), 'gce-http-endpoint': lowerCase(gce) }),
    ],
  },
  async_invocation_config: {
    read: (row) => row['async_invocation_config'],
    flags: (config) => [
      ...flagIf('--async-service-account-id', config['service_account_id']),
      ...flagIf('--async-max-retries', config['retries_count']),
      ...['success', 'failure'].flatMap((outcome) => {
        const { queue_arn: queue, service_account_id: account } = member(
          member(config, `${outcome}_target`),
          'ymq_target',
        );
        return [...flagIf(`--async-${outcome}-ymq-arn`, queue), ...flagIf(`--async-${outcome}-sa-id`, account)];
      }),
    ],
  },
  named_service_accounts: {
    read: (row) => row['named_service_accounts'],
    flags: (accounts) =>
      repeated('--add-service-account', Object.entries(accounts), ([alias, id]) => properties({ alias, id })),
  },
  tmpfs_size: {
    read: (row) => row['tmpfs_size'],
    flags: (_, bytes) => flagIf('--tmpfs-size', inUnits(bytes, 2 ** 20, 'MB')),
  },
  revision_description: {
    read: (row) => ('image' in row ? row['description'] : undefined),
    flags: (_, text) => flagIf('--description', text),
    isText: true,
  },
  working_dir: { read: (row) => member(row, 'image')['working_dir'] },
};

/** With the properties of `--mount`. A function's mount has a name, and a container's a path. */
function mountOf({ name, mount_point_path: path = name, mode, object_storage, ephemeral_disk_spec }: JsonObject) {
  const { bucket_id: bucket, prefix } = objectOf(object_storage);
  const { size, block_size: block } = objectOf(ephemeral_disk_spec);
  if (bucket === undefined)
    return {
      type: 'ephemeral-disk',
      'mount-point': path,
      size: inUnits(size, GIB, 'GB'),
      'block-size': inUnits(block, 1024, 'KB'),
    };
  const access = { READ_ONLY: 'ro', READ_WRITE: 'rw' }[String(mode)];
  return { type: 'object-storage', 'mount-point': path, bucket, prefix, mode: access };
}

function olderMounts(row: JsonObject) {
  return objectsAt(row, 'storage_mounts').map(({ mount_point_name: name = null, read_only, ...mount }) =>
    mountOf({ ...mount, name, mode: read_only ? 'READ_ONLY' : 'READ_WRITE', object_storage: mount }),
  );
}

/** Without the members that have their defaults. Null if nothing is left. */
export function chosenPart(value: unknown): Json {
  if (Array.isArray(value)) return value.length === 0 ? null : value.map(chosenPart);
  if (typeof value !== 'object' || value === null) {
    const isScalar = typeof value === 'string' || typeof value === 'number' || value === true;
    return isScalar && !/^(0?|\w+_UNSPECIFIED)$/.test(String(value)) ? value : null;
  }
  const members = Object.entries(value).map(([key, inner]) => [key, chosenPart(inner)] as const);
  const chosen = members.filter(([, inner]) => inner !== null);
  return chosen.length === 0 ? null : Object.fromEntries(chosen);
}

export function otherSettingsOf(row: unknown, folderId: string): JsonObject {
  const values = Object.entries(SETTINGS).map(([key, { read }]) => [key, read(objectOf(row), folderId)]);
  return objectOf(chosenPart(Object.fromEntries(values)));
}

function isPassable(value: Json): boolean {
  if (Array.isArray(value) || isJsonObject(value)) return Object.values(value).every(isPassable);
  return propertyRule(String(value)) === null;
}

/** For each live setting, the flags that send it again, or null if none can. */
function resending(settings: JsonObject): readonly (readonly [key: string, flags: Words | null])[] {
  return Object.entries(SETTINGS).flatMap(([key, { flags, isText }]) => {
    const value = settings[key];
    if (value === undefined) return [];
    const canBeSent = isText ? !/\p{Cc}/u.test(String(value)) : isPassable(value);
    return [[key, flags && canBeSent ? flags(objectOf(value), value) : null] as const];
  });
}

export function otherSettingFlags(desired: JsonObject, settings: JsonObject = {}): Words {
  return resending(omit(settings, Object.keys(desired))).flatMap(([, flags]) => flags ?? []);
}

/** Warns of the live settings that a new deployment can't have. */
export function lostByDeployment(settings: JsonObject = {}): readonly Diagnostic[] {
  return settingsLost(resending(settings).flatMap(([key, flags]) => (flags === null ? [key] : [])));
}

export function settingsLost(keys: readonly string[]): readonly Diagnostic[] {
  const detail = `The update loses the live ${keys.join(', ')}, which no input declares and yc can't send.`;
  return keys.length === 0 ? [] : [diagnostic('SETTINGS_LOST', detail, { hint: 'Set that again by hand afterwards.' })];
}
