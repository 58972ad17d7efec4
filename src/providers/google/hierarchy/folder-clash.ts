import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../core/resource.ts';
import { type JsonObject, textAt } from '../../../core/value.ts';
import type { Target, WriteOperation, WriteResult } from '../../lifecycle-provider.ts';
import type { ApiRequest, Refusal } from '../define-resource.ts';
import { isActive, knownPlace, looksWithin } from '../observing.ts';
import type { Reads } from '../reads.ts';

/** Waits before each read for a resource that an earlier attempt may have created. */
export const CLASH_LOOKS_MS = [0, 1_000, 3_000, 8_000];

/**
 * Finds the sibling that has the name. After a lost answer that sibling is our own folder, and if none is visible yet,
 * the create is still running. Otherwise the error names the sibling.
 */
export async function onFolderRefused({
  operation,
  request,
  failure,
  reads,
  sleep,
}: Refusal): Promise<WriteResult | null> {
  if (failure.diagnostic.code === 'PROJECT_QUOTA') return overQuota(operation, failure.message);
  const isRepeat = operation.change === 'create' && operation.repeat;
  const mayClash =
    failure.diagnostic.code === 'FOLDER_NAME_TAKEN' ||
    (failure.canonical === 'FAILED_PRECONDITION' && operation.change !== 'delete') ||
    failure.status === 409 ||
    (isRepeat && failure.status === 403);
  if (!mayClash || operation.change === 'delete') return null;
  const { parent, displayName } = placeOf(operation, request);
  const isOther = (item: JsonObject) => textAt(item, 'name') !== operation.observation?.id;
  let sibling: JsonObject | undefined;
  for (const delay of looksWithin(isRepeat ? CLASH_LOOKS_MS : [0], operation.poll)) {
    await sleep(delay);
    const listed = await reads().foldersIn(parent);
    const named =
      listed.kind === 'ok' ? listed.value.filter((item) => textAt(item, 'displayName') === displayName) : [];
    sibling = named.find((item) => isActive(item) && isOther(item));
    if (sibling !== undefined) break;
  }
  if (sibling === undefined) return isRepeat ? underWay(operation, displayName, parent) : null;
  const name = textAt(sibling, 'name');
  if (isRepeat) return { kind: 'done', id: name, resource: sibling, warnings: [] };
  const { address, urn } = operation.declaration;
  const hint =
    operation.change === 'create'
      ? 'Plan again to take it as it is, or adopt it: infra adopt <playbook> --target <step>.'
      : OTHER_NAME;
  return { kind: 'failed', why: { ...folderNameTaken(name, parent, displayName), address, urn, hint } };
}

const OTHER_NAME = 'Choose another name, or rename that folder first. If the step means that folder, remove `was`.';

export function folderNameTaken(holder: string, parent: string, displayName: string): Diagnostic {
  const detail = `Names are unique under a parent, and ${holder} in ${parent} has the display name "${displayName}".`;
  return diagnostic('FOLDER_NAME_TAKEN', detail, { hint: OTHER_NAME });
}

/** The folder's parent and name after this request. A rename with a move takes two requests. */
function placeOf({ desired, observation }: WriteOperation, request: ApiRequest | null) {
  const [parent, displayName] = [textAt(desired, 'parent'), textAt(desired, 'display_name')];
  if (request === null || observation === null) return { parent, displayName };
  const movesFirst = observation.first === 'parent';
  if (request.method === 'PATCH')
    return { parent: movesFirst ? parent : textAt(observation.actual, 'parent'), displayName };
  return { parent, displayName: movesFirst ? textAt(observation.actual, 'display_name') : displayName };
}

/**
 * Orders a rename with a move. The rename goes first, unless the new name is taken in the old parent. If the old name
 * is also taken in the new parent, the step is blocked.
 */
export async function wayBetweenNames(
  resource: JsonObject,
  target: Target,
  reads: Reads,
): Promise<Pick<PresentObservation, 'blockers' | 'first'> | undefined> {
  const [oldParent, oldName] = [textAt(resource, 'parent'), textAt(resource, 'displayName')];
  const [parent, name] = [knownPlace(target, 'parent'), textAt(target.desired, 'display_name')];
  if (parent === null || parent === oldParent || name === oldName) return undefined;
  const own = textAt(resource, 'name');
  const atStart = await namesake({ parent: oldParent, name, own }, reads);
  if (atStart === null) return undefined;
  const atEnd = await namesake({ parent, name: oldName, own }, reads);
  if (atEnd === null) return { blockers: [], first: 'parent' };
  const detail = `The folder can't be renamed first: ${atStart} in ${oldParent} is named "${name}". It can't be moved first either: ${atEnd} in ${parent} is named "${oldName}".`;
  const { address, urn } = target.declaration;
  const hint = 'Rename one of the two first, or choose another name.';
  return { blockers: [diagnostic('FOLDER_NAME_TAKEN', detail, { address, urn, hint })] };
}

/** Another active folder with that name. Null also if the parent can't be listed. */
async function namesake(
  { parent, name, own }: { readonly parent: string; readonly name: string; readonly own: string },
  reads: Reads,
): Promise<string | null> {
  const listed = await reads.foldersIn(parent);
  const match =
    listed.kind === 'ok'
      ? listed.value.find(
          (item) => isActive(item) && textAt(item, 'displayName') === name && textAt(item, 'name') !== own,
        )
      : undefined;
  return match === undefined ? null : textAt(match, 'name');
}

function underWay({ declaration, pendingOperation }: WriteOperation, displayName: string, parent: string): WriteResult {
  const { address, urn } = declaration;
  const detail = `An earlier attempt to create the folder "${displayName}" in ${parent} is under way, and the folder can't be seen yet.`;
  return {
    kind: 'pending',
    operation: pendingOperation ?? '',
    why: diagnostic('OPERATION_PENDING', detail, { address, urn }),
  };
}

/** An operation's quota error does not name the kind, and the transport assumes a project. */
function overQuota({ declaration }: WriteOperation, message: string): WriteResult {
  const { address, urn } = declaration;
  const detail = `A quota for folders is used up: ${message}`;
  return { kind: 'failed', why: diagnostic('REQUEST_REFUSED', detail, { address, urn }) };
}
