// A step's own resource lies in the step's folder. The resources that it uses, and its users, may lie in others.

import { causeOf } from '../../../core/diagnostics.ts';
import type { Declaration } from '../../../core/steps/action-spec.ts';
import type { Unanswered } from '../../../core/steps/name-checks.ts';
import { mapAt, textAt, type ValueObject } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import type { KindDefinition } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { ownerOfUrn } from '../ownership-labels.ts';
import { YcError } from '../yc/errors.ts';
import { nullIfGone, type Reads } from '../yc/reads.ts';
import { NO_FOLDER } from '../yc/settings.ts';

/** The folders of the steps that a step names, by the field that gets the id. A list item has a key of its own. */
export function namedFolders({ options }: Declaration): ValueObject {
  return mapAt(options, 'folders');
}

/** The folder of the step that gives this field its id. Without such a step, the step's own folder. */
export function folderOfField(declaration: Declaration, field: string): string {
  return textAt(namedFolders(declaration), field) || textAt(declaration.options, 'folder_id');
}

/** The same reads, which expect each resource that the step uses in the folder of that resource's step. */
export function readsOfStep(reads: Reads, { declaration, desired }: Pick<Target, 'declaration' | 'desired'>): Reads {
  const named = Object.entries(namedFolders(declaration));
  return {
    ...reads,
    expectedFolders: new Map(named.map(([field, folderId]) => [textAt(desired, field), String(folderId)])),
  };
}

/** Reads a resource that a step uses, in the folder where it lies. Null if it is gone. */
export async function getUsed(kind: KindDefinition, id: string, reads: Reads): Promise<Live | null> {
  const own = reads.yc.settings.folderId;
  const getIn = async (folderId: string) => {
    const live = await reads.inFolder(folderId).get(kind, id).catch(nullIfGone);
    if (live !== null && folderId !== own) reads.foundFolders.set(id, folderId);
    return live;
  };
  const expected = reads.expectedFolders.get(id);
  if (expected !== undefined) return await getIn(expected);
  // No step says which folder a bare id is in, so the first response does.
  return await getIn(own).catch((error: unknown) => {
    const actual = error instanceof YcError ? error.failure.folderId : undefined;
    return actual === undefined ? Promise.reject(error) : getIn(actual);
  });
}

/** One read. `yc` finds an id in any folder, and a response from another one shows that the resource exists. */
export async function isMissing(kind: KindDefinition, id: string, reads: Reads): Promise<boolean | Unanswered> {
  if (id === reads.yc.settings.folderId) return false;
  try {
    return (await reads.get(kind, id).catch(nullIfGone)) === null;
  } catch (error) {
    const failure = causeOf(error);
    return failure.code === 'SCOPE_MISMATCH' ? false : { failure };
  }
}

/** Like `getUsed`, but shares the list of the step's own folder. In another folder the profile may not list. */
export async function readUsed(kind: KindDefinition, id: string, reads: Reads): Promise<Live | null> {
  const own = reads.yc.settings.folderId;
  const mayBeHere = own !== NO_FOLDER && (reads.expectedFolders.get(id) ?? own) === own;
  return (mayBeHere ? await listedHere(kind, id, reads) : undefined) ?? (await getUsed(kind, id, reads));
}

async function listedHere(kind: KindDefinition, id: string, reads: Reads): Promise<Live | undefined> {
  // Listing a cloud's folders takes more rights than a step in one of them has.
  if (kind.scope === 'cloud') return undefined;
  try {
    return (await reads.list(kind)).found.find((live) => live.id === id);
  } catch (error) {
    if (error instanceof YcError && error.failure.code === 'PERMISSION_DENIED') return undefined;
    throw error;
  }
}

/** The reads of each folder of the step's stack, its own folder first. */
export function readsOfStack(reads: Reads, { stackUrns }: Pick<Target, 'stackUrns'>): readonly Reads[] {
  const own = reads.yc.settings.folderId;
  const folders = new Set((stackUrns?.() ?? []).flatMap((urn) => ownerOfUrn(urn, {})?.folderId ?? []));
  const others = [...folders].filter((folderId) => folderId !== own).sort();
  return [reads, ...others.map(reads.inFolder)];
}

/** For checks that the cloud makes too, so another folder that can't be listed is left out. */
export async function listInStack(kind: KindDefinition, reads: Reads, target: Pick<Target, 'stackUrns'>) {
  const lists = readsOfStack(reads, target).map((one) =>
    one === reads ? one.list(kind) : one.list(kind).catch(() => ({ found: [] })),
  );
  return (await Promise.all(lists)).flatMap(({ found }): readonly Live[] => found);
}
