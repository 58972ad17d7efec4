import type { JsonObject } from '../../../../core/values/value.ts';
import { blockOf, hasValue, inSeconds, named, optionalBlock, type TerraformKind } from '../attributes.ts';

const MIB = 2 ** 20;
export const RUNTIME_SETTINGS = ['async_invocation', 'mounts', 'storage_mounts'];

/** A function has these too. */
export const DEPLOYMENT: Omit<TerraformKind, 'type'> = {
  converted: { ...named('log_options', 'concurrency'), network_id: 'connectivity', lockbox_variables: 'secrets' },
  unconverted: {
    ...named('mounts', 'metadata_options', 'tmpfs_size'),
    async_invocation_config: 'async_invocation',
    task_mode: 'runtime.0.type',
    working_dir: 'image.0.work_dir',
  },
  unsure: (values) => [hasValue(values, 'storage_mounts') && 'mounts'],
  usual: { 'runtime.0.type': 'http' },
  unsupported: { mounts: /^(storage_)?mounts?$/, 'asynchronous calls': /^async_invocation/ },
};

export const terraform: TerraformKind = {
  ...DEPLOYMENT,
  type: 'yandex_serverless_container',
  details: (container) => {
    const { url = null, environment = null, command = null, args = null } = blockOf(container['image']);
    const image = { image_url: url, environment, command: { command }, args: { args } };
    return [{ ...deployment(container), image, provision_policy: blockOf(container['provision_policy']) }];
  },
  undeclarable: [...RUNTIME_SETTINGS, 'runtime.0.type', 'image.0.work_dir'],
  code: { attribute: 'image.0.digest', field: 'image_digest' },
};

/** Terraform has 0 for a number that is not set. */
export function deployment(values: JsonObject): JsonObject {
  const { memory, cores, core_fraction, concurrency } = values;
  return {
    ...values,
    status: 'ACTIVE',
    concurrency: concurrency || null,
    execution_timeout: inSeconds(values['execution_timeout']),
    connectivity: blockOf(values['connectivity']),
    log_options: optionalBlock(values['log_options']),
    resources: { memory: Number(memory) * MIB, cores: cores || null, core_fraction: core_fraction || null },
  };
}
