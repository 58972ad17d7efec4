// What the disks of a machine or a template need in a request.

import { withValue } from '../../../../core/value-paths.ts';
import { type JsonObject, listOf, objectOf, omit } from '../../../../core/values/value.ts';
import type { Completion, Refusal } from '../../generic/model/kind-rules.ts';
import { locationIn } from '../../tables/names.ts';

const disksOf = (holder: JsonObject) => listOf(holder['disks']).map(objectOf);
const isLocalSsd = (disk: JsonObject) => disk['type'] === 'SCRATCH';

/** Google boots from the first disk, and takes a local SSD only with its type and with `autoDelete`. */
function completed(disks: readonly JsonObject[], ssdType: string): JsonObject[] {
  const namesBoot = disks.some((disk) => 'boot' in disk);
  return disks.map((disk, position) => {
    if (!isLocalSsd(disk)) return position === 0 && !namesBoot ? { boot: true, ...disk } : disk;
    return {
      autoDelete: true,
      ...disk,
      initializeParams: { diskType: ssdType, ...objectOf(disk['initializeParams']) },
    };
  });
}

export const withMachineDisks: Completion = (request) => {
  const body = objectOf(request.body);
  // A machine image has its own disks, which the declared ones only amend.
  const isOfImage = 'sourceMachineImage' in { ...body, ...request.query };
  if (isOfImage || disksOf(body).length === 0) return request;
  const zone = locationIn(request.path);
  return { ...request, body: { ...body, disks: completed(disksOf(body), `zones/${zone}/diskTypes/local-ssd`) } };
};

export const withTemplateDisks: Completion = (request) => {
  const body = objectOf(request.body);
  const disks = completed(disksOf(objectOf(body['properties'])), 'local-ssd');
  return disks.length === 0 ? request : { ...request, body: withValue(body, ['properties', 'disks'], disks) };
};

/** The update repeats the whole machine, and Google refuses `initializeParams` for a disk that exists. */
export const withoutInitializeParams: Completion = (request) => {
  const body = objectOf(request.body);
  const disks = disksOf(body).map((disk) => omit(disk, ['initializeParams']));
  return disks.length === 0 ? request : { ...request, body: { ...body, disks } };
};

export function whyNoRestart(machine: JsonObject, options: JsonObject): Refusal | null {
  // Google returns only the hash of a key that the customer supplies.
  if (disksOf(machine).some((disk) => 'sha256' in objectOf(disk['diskEncryptionKey'])))
    return {
      detail: 'A disk has a customer-supplied key, so infra could not start the machine again.',
      hint: 'Stop the machine yourself, apply, and start it with its keys.',
    };
  if (!disksOf(machine).some(isLocalSsd) || options['discardLocalSsd'] != null) return null;
  return {
    detail: "Google stops a machine with a local SSD only if it is told whether to discard the SSD's data.",
    hint: 'Write options: { discardLocalSsd: false } beside "input" to keep the data, or true to discard it.',
  };
}
