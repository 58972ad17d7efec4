// The flags of a deployment beyond its code, its size, its account and its network.
import type { JsonObject } from '../../json.ts';
import { message } from '../cli/output.ts';
import type { Call } from '../resources/command.ts';
import { parseBytes } from '../resources/disk.ts';
import type { Setting } from './define.ts';
import { bytes, each } from './flag-values.ts';

const text = (path: string): Setting => ({ type: 'string', path });

/** `key` is the member that has the mount point. */
function mounts(key: string): Setting {
  const value = (_: string, call: Call) =>
    each(call, 'mount', ['type', 'mount-point', 'bucket', 'prefix', 'mode', 'size', 'block-size']).map((one) => {
      const size = (name: string) => one.text(name) && String(parseBytes(one.text(name) ?? ''));
      const target: JsonObject =
        one.text('type') === 'ephemeral-disk'
          ? { ephemeral_disk_spec: message({ size: size('size'), block_size: size('block-size') }) }
          : { object_storage: message({ bucket_id: one.text('bucket'), prefix: one.text('prefix') }) };
      return {
        [key]: one.text('mount-point'),
        mode: one.text('mode') === 'ro' ? 'READ_ONLY' : 'READ_WRITE',
        ...target,
      };
    });
  return { type: 'repeat', path: 'mounts', value };
}

function metadataOptions(_: string, call: Call): JsonObject {
  const known = ['aws-v1-http-endpoint', 'gce-http-endpoint'];
  const [given] = each(call, 'metadata-options', known);
  return message(Object.fromEntries(known.map((key) => [key.replaceAll('-', '_'), given?.text(key)?.toUpperCase()])));
}

const SHARED: Readonly<Record<string, Setting>> = {
  'metadata-options': { type: 'string', path: 'metadata_options', value: metadataOptions },
  'async-service-account-id': text('async_invocation_config.service_account_id'),
};

export const REVISION_OPTIONS: Readonly<Record<string, Setting>> = {
  ...SHARED,
  mount: mounts('mount_point_path'),
  runtime: { type: 'string', path: 'runtime', value: (mode) => (mode === 'task' ? { task: {} } : { http: {} }) },
  'zone-instances-limit': { type: 'int', path: 'scaling_policy.zone_instances_limit' },
  'zone-requests-limit': { type: 'int', path: 'scaling_policy.zone_requests_limit' },
};

export const VERSION_OPTIONS: Readonly<Record<string, Setting>> = {
  ...SHARED,
  mount: mounts('name'),
  'tmpfs-size': bytes('tmpfs_size'),
  'add-service-account': {
    type: 'repeat',
    path: 'named_service_accounts',
    value: (_, call) =>
      Object.fromEntries(
        each(call, 'add-service-account', ['alias', 'id']).map((one) => [one.text('alias'), one.text('id')]),
      ),
  },
  'async-max-retries': { type: 'int', path: 'async_invocation_config.retries_count' },
  'async-success-ymq-arn': text('async_invocation_config.success_target.ymq_target.queue_arn'),
  'async-success-sa-id': text('async_invocation_config.success_target.ymq_target.service_account_id'),
  'async-failure-ymq-arn': text('async_invocation_config.failure_target.ymq_target.queue_arn'),
  'async-failure-sa-id': text('async_invocation_config.failure_target.ymq_target.service_account_id'),
};
