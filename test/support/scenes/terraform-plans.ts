import type { Json, JsonObject } from '../../../src/core/values/value.ts';
import { documentOf, type Instance, type TerraformDocument } from '../../../src/providers/kit/terraform/document.ts';

/** One instance of the block `type.name`, as `terraform show` prints it. */
export function shown(block: string, index: Json = null, more: JsonObject = {}): JsonObject {
  const [type = '', name = ''] = block.split('.');
  return { address: index === null ? block : `${block}[${JSON.stringify(index)}]`, type, name, index, ...more };
}

export function inModule(address: string, resources: readonly JsonObject[]): JsonObject {
  return { address, resources: resources.map((one) => ({ ...one, address: `${address}.${one['address']}` })) };
}

export function planOf(root_module: JsonObject, more: JsonObject = {}): TerraformDocument {
  return documentOf({ planned_values: { root_module }, ...more }, 'plan.json', () => false);
}

export function instanceAt({ instances }: TerraformDocument, address: string): Instance {
  const found = instances.find((one) => one.address === address);
  if (found === undefined) throw new Error(`no instance ${address}`);
  return found;
}
