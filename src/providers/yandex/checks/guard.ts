// Keeps a step inside the folder or cloud that its guard pins. A place is a folder's id, or `<kind>/<id>` for a
// resource whose folder only a read can tell.

import { sentence } from '../../../core/command-hints.ts';
import { causeOf, type Diagnostic, diagnostic, withLead } from '../../../core/diagnostics.ts';
import type { Declaration, InputProblem } from '../../../core/steps/action-spec.ts';
import type { GuardSpec } from '../../../core/steps/step.ts';
import { display, type Json, mapAt, objectOf, textAt, type ValueObject } from '../../../core/values/value.ts';
import { findKind, kindOf } from '../actions.ts';
import { writtenDependencies } from '../define-kind.ts';
import { isId } from '../inputs/formats.ts';
import { namedFolders, readUsed } from '../read/related-folders.ts';
import type { Reads } from '../yc/reads.ts';

const OWN_FOLDER_HINT = 'Correct settings.folder_id, or use the guard of that folder.';
const USED_FOLDER_HINT = 'Use a resource inside the guard, or a guard that covers both folders (require_cloud_id).';

export function checkGuardOffline(
  { requireFolder: pinned }: GuardSpec,
  declaration: Declaration,
  desired: ValueObject,
): readonly InputProblem[] {
  if (pinned === null) return [];
  const definition = findKind(declaration.action.resourceType);
  if ((definition?.child?.cloudField ?? '') in desired) {
    const detail = `The step grants on a whole cloud, but the guard pins the folder ${pinned}.`;
    return [{ path: [], code: 'GUARD', detail, hint: 'Grant on the folder, or use a guard that pins only the cloud.' }];
  }
  const own = [
    textAt(declaration.options, 'folder_id'),
    ...(definition?.isGrant && 'folder_id' in desired ? [String(display(desired['folder_id'] ?? ''))] : []),
    ...(definition?.scope === 'cloud' ? ['that it creates or deletes'] : []),
  ];
  const outside = [...own, ...Object.values(namedFolders(declaration)).map(String)].find((one) => one !== pinned);
  if (outside === undefined) return [];
  const detail = `The step uses the folder ${outside}, but the guard pins ${pinned}.`;
  return [{ path: [], code: 'GUARD', detail, hint: own.includes(outside) ? OWN_FOLDER_HINT : USED_FOLDER_HINT }];
}

/** The other folders that the step's references name, and the resources that it writes into by a bare id. */
export function placesOf(declaration: Declaration, desired: ValueObject, actual: Json): readonly string[] {
  const definition = findKind(declaration.action.resourceType);
  const named = namedFolders(declaration);
  const passedIds = mapAt(declaration.options, 'passed_ids');
  const folders = Object.values(named).filter((folderId) => folderId !== declaration.options['folder_id']);
  const resources = (definition === null ? [] : writtenDependencies(definition)).flatMap(({ kind, field }) => {
    // A read refuses a folder of another cloud, whatever the guard.
    if (kind.scope === 'cloud') return [];
    const declared = field in named ? '' : textAt(desired, field) || textAt(passedIds, field);
    // A delete or a replacement writes into the live parent, which no input may name.
    const live = definition?.child?.parents.includes(field) ? textAt(objectOf(actual), field) : '';
    return [declared, live].filter(isId).map((id) => `${kind.kind}/${id}`);
  });
  return [...new Set([...folders.map(String), ...resources])];
}

/** Checks the session's own folder, and then these places. */
export async function checkGuard(guard: GuardSpec, places: readonly string[], reads: Reads) {
  if (guard.requireFolder === null && guard.requireCloudId === null) return [];
  const own = await checkFolder(guard, reads, OWN_FOLDER_HINT).catch(unverified);
  if (own.length > 0) return own;
  return (await Promise.all(places.map((place) => checkPlace(guard, place, reads).catch(unverified)))).flat();
}

async function checkPlace(guard: GuardSpec, place: string, reads: Reads): Promise<readonly Diagnostic[]> {
  const [kind = '', id] = place.split('/');
  if (id === undefined) return await checkFolder(guard, reads.inFolder(place), USED_FOLDER_HINT);
  const live = await readUsed(kindOf(kind), id, reads);
  if (live === null) return [];
  const outside = await checkFolder(guard, reads.inFolder(live.folderId), USED_FOLDER_HINT);
  const subject = `The step writes into the ${kindOf(kind).noun} ${id}.`;
  return outside.map((found) => withLead(subject, found));
}

async function checkFolder({ requireFolder, requireCloudId }: GuardSpec, reads: Reads, hint: string) {
  const { folderId } = reads.yc.settings;
  if (requireFolder !== null && requireFolder !== folderId)
    return [diagnostic('GUARD', `The folder is ${folderId}, but the guard pins ${requireFolder}.`, { hint })];
  if (requireCloudId === null || (await reads.folder()).cloud_id === requireCloudId) return [];
  const detail = `The folder ${folderId} is not in the cloud ${requireCloudId} that the guard pins.`;
  return [diagnostic('GUARD', detail, { hint })];
}

function unverified(error: unknown): readonly Diagnostic[] {
  const why = causeOf(error);
  return [
    diagnostic('GUARD', sentence`The guard can't be verified. ${why.detail}`, { severity: 'warning', hint: why.hint }),
  ];
}
