// What the disks of a machine or a template need in a request.

import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { withValue } from '../../../../core/value-paths.ts';
import { type JsonObject, listOf, objectOf, omit, textAt } from '../../../../core/values/value.ts';
import type { EditEffect } from '../../../kit/edit-effects.ts';
import { type CallsFor, elementAt, type FieldEdit, type MethodCall } from '../../generic/model/calls.ts';
import type { Completion, ForeseenRefusal, Same } from '../../generic/model/kind-rules.ts';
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

const bootSizeIn = (changes: FieldEdit['changes']) =>
  changes.find(({ node }) => node.keys.join('.') === 'disks.0.initializeParams.diskSizeGb');
const isZonal = (disk: JsonObject) => /(^|\/)zones\//.test(textAt(disk, 'source'));

/** Google does not return `initializeParams`. A disk that was grown by hand to the declared size needs no request. */
export const hasDeclaredSize: Same = (declared, _, machine, step) => {
  const isAsked = (disk: JsonObject) => String(objectOf(disk['initializeParams'])['diskSizeGb']) === String(declared);
  const sizes = disksOf(objectOf(step)).flatMap((disk, at) =>
    isAsked(disk) ? [disksOf(machine)[at]?.['diskSizeGb']] : [],
  );
  return sizes.length > 0 && sizes.every((size) => String(size) === String(declared));
};

/** Adds the growth of the boot disk, which has a method of its own, to the calls for the other changes of `disks`. */
export function withBootDiskGrowth(otherCalls: CallsFor): CallsFor {
  return (edit, collection) => {
    const size = bootSizeIn(edit.changes);
    if (size === undefined) return otherCalls(edit, collection);
    const growth = growthCalls(elementAt(edit.before, 'disks', 0), Number(size.after));
    const others = otherCalls({ ...edit, changes: edit.changes.filter((change) => change !== size) }, collection);
    return growth && others && [...growth, ...others];
  };
}

/** Null for a regional disk, and for a smaller size. Google refuses the size that the disk has already. */
function growthCalls(disk: JsonObject, wanted: number): MethodCall[] | null {
  const [source, size] = [textAt(disk, 'source'), Number(disk['diskSizeGb'])];
  if (wanted === size) return [];
  if (!(wanted > size) || !isZonal(disk)) return null;
  const path = `projects/*/zones/*/disks/${lastId(source)}/resize`;
  return [{ method: { verb: 'POST', path, operation: true }, content: () => ({ body: { sizeGb: String(wanted) } }) }];
}

/** The plan's diff starts from the last applied size, so only this hint shows that of a disk that was grown by hand. */
export function shrinkHint({ changes, before }: Pick<FieldEdit, 'changes' | 'before'>): string | null {
  const disk = elementAt(before, 'disks', 0);
  const size = Number(disk['diskSizeGb']);
  const shrinks = Number(bootSizeIn(changes)?.after ?? size) < size;
  if (!shrinks) return null;
  return `The boot disk already has ${size} GB: write diskSizeGb: ${size}${isZonal(disk) ? ' or more' : ''}. A smaller disk is a new one, without the data.`;
}

export const BOOT_DISK_GROWTH: EditEffect = {
  sort: 'boot',
  fields: ['disks.initializeParams.diskSizeGb'],
  consequence: 'grows the boot disk, but its file system may grow only at the next boot',
  hint: 'A public image grows it when the machine boots. With any other image, grow it inside the machine.',
  holdsFor: ({ desired }, { before }) => Number(desired) > Number(elementAt(before, 'disks', 0)['diskSizeGb']),
};

/** The warning for a stop or a suspension of this machine. */
export function discardedData(machine: JsonObject, options: JsonObject): Diagnostic[] {
  if (!disksOf(machine).some(isLocalSsd) || String(options['discardLocalSsd']) !== 'true') return [];
  const hint = 'To keep it, write options: { discardLocalSsd: false }.';
  return [diagnostic('DISCARDS_DATA', 'Stopping the machine discards the data on its local SSD.', { hint })];
}

export function whyNoRestart(machine: JsonObject, options: JsonObject): ForeseenRefusal | null {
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
