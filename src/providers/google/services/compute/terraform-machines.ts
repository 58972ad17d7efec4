import { type JsonObject, omit, textAt } from '../../../../core/values/value.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import { answered } from '../../definition/terraform-answers.ts';
import type { LiveRead } from '../../definition/terraform-rules.ts';
import { encodeName, relativeName } from '../../tables/names.ts';

/** The field of a disk that each of a machine's `initializeParams` sets. */
const INITIAL_PARAMS = {
  diskName: 'name',
  sourceImage: 'sourceImage',
  sourceSnapshot: 'sourceSnapshot',
  diskSizeGb: 'sizeGb',
  diskType: 'type',
  labels: 'labels',
  provisionedIops: 'provisionedIops',
  provisionedThroughput: 'provisionedThroughput',
  resourcePolicies: 'resourcePolicies',
};

export async function withDisksAsCreated(machine: JsonObject, read: LiveRead): Promise<JsonObject> {
  return { ...machine, disks: await Promise.all(objectsIn(machine['disks']).map((disk) => asCreated(disk, read))) };
}

/** A boot disk that is no resource of the state was made with its machine. */
async function asCreated(attached: JsonObject, { declared, reads }: LiveRead): Promise<JsonObject> {
  const name = relativeName(textAt(attached, 'source'));
  if (attached['boot'] !== true || name === '' || declared.has(name)) return attached;
  const disk = await reads.get({
    service: 'compute.googleapis.com',
    method: 'GET',
    path: `compute/v1/${encodeName(name)}`,
  });
  if (disk.kind === 'failed' && disk.status === 404) return attached;
  const live = answered(disk);
  if (!('sourceImage' in live || 'sourceSnapshot' in live)) return attached;
  const given = Object.entries(INITIAL_PARAMS).flatMap(([key, field]) => (live[field] ? [[key, live[field]]] : []));
  return { ...omit(attached, ['source']), initializeParams: Object.fromEntries(given) };
}
