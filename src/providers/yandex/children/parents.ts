// Reads of a child's parent and its contents.
import { failure } from '../../../core/diagnostics.ts';
import { CLOUD_KIND } from '../cloud-kind.ts';
import { isId } from '../inputs/formats.ts';
import type { KindDefinition, Parent } from '../kind-types.ts';
import type { Item, Live } from '../live-resource.ts';
import { readUsed } from '../read/related-folders.ts';
import type { Reads } from '../yc/reads.ts';
import { NO_FOLDER } from '../yc/settings.ts';
import { isChild } from './child.ts';
import { parentsOf } from './identity.ts';

export interface Child {
  readonly parent: Parent;
  readonly item: Item;
  /** The earlier items that the server issued to the step, newest first. */
  readonly older: readonly Item[];
}

export type LiveParent = Pick<Live, 'labels' | 'fields' | 'folderId'>;

/** Null if it is gone. Call it before a read of the parent's items, because it finds the folder that has them. */
export async function readParent({ kind, id }: Parent, reads: Reads): Promise<LiveParent | null> {
  if (kind === CLOUD_KIND) return await readOwnCloud(id, reads);
  if (kind.scope === 'cloud' && id === reads.yc.settings.folderId) return { labels: {}, fields: {}, folderId: id };
  return await readUsed(kind, id, reads);
}

async function readOwnCloud(id: string, reads: Reads): Promise<LiveParent> {
  if (reads.yc.settings.folderId === NO_FOLDER) return { labels: {}, fields: {}, folderId: NO_FOLDER };
  const { id: folderId, cloud_id: cloudId } = await reads.folder();
  if (cloudId === id) return { labels: {}, fields: {}, folderId };
  const detail = `The step's folder ${folderId} is in the cloud ${cloudId}, not in ${id}.`;
  throw failure(
    'SCOPE_MISMATCH',
    detail,
    "Correct cloud_id, or set the step's settings.folder_id to a folder of that cloud.",
  );
}

export async function itemsIn(kind: KindDefinition, id: string, reads: Reads): Promise<readonly Item[]> {
  if (!isChild(kind) || !isId(id)) return [];
  const parents = parentsOf(kind).map((parent) => ({ ...parent, id }));
  const [parent] = parents;
  return parent === undefined || (await readParent(parent, reads)) === null ? [] : await reads.items(kind, parent);
}
