import { sha256Hex } from '../../../core/values/value.ts';
import { kindOf } from '../actions.ts';
import { type ChildKind, isChild } from '../children/child.ts';
import { childId, parentsOf } from '../children/identity.ts';
import { LABEL_LENGTH } from '../inputs/formats.ts';
import { liveOf } from '../kind.ts';
import type { Item, KindDefinition, Live, Parent } from '../model.ts';
import { listAll, type Reads } from '../yc/reads.ts';

const HASH_DIGITS = 8;

/** The resources of these kinds with all their fields, and the children of those resources and of the folder. */
export async function readForImport(reads: Reads, kinds: readonly KindDefinition[]): Promise<readonly Live[]> {
  const lives: Live[] = [];
  for (const live of await listAll(
    reads,
    kinds.filter((kind) => !isChild(kind)),
  ))
    lives.push(await reads.whole(kindOf(live.kind), live));
  const { folderId } = reads.yc.settings;
  const children: Live[] = [];
  // A version or a key can't be declared without making a new one.
  for (const definition of kinds.filter(isChild).filter(({ child }) => child.keyOf !== undefined))
    for (const place of parentsOf(definition)) {
      const owners =
        place.kind.scope === 'cloud' ? [{ id: folderId, name: 'here' }] : await listAll(reads, [place.kind]);
      for (const { id, name } of owners) {
        const parent = { ...place, id };
        for (const item of await reads.items(definition, parent))
          children.push(asLive(definition, item, { parent, name, folderId }));
      }
    }
  return [...lives, ...children];
}

/** Its name only suggests a logical id. */
function asLive({ kind }: ChildKind, item: Item, owner: { parent: Parent; name: string; folderId: string }): Live {
  const { parent, folderId } = owner;
  const id = childId(parent, item.key);
  const slug = `${owner.name}-${item.key}`
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^[^a-z]+|-$/g, '');
  const end = `-${sha256Hex(id).slice(0, HASH_DIGITS)}`;
  const name = slug.length > LABEL_LENGTH ? slug.slice(0, LABEL_LENGTH - end.length) + end : slug;
  const live = liveOf(kind, { id, folder_id: folderId, name, labels: {} }, { isBuiltIn: item.isBuiltIn === true });
  return { ...live, fields: { ...item.fields, [parent.field]: parent.id } };
}
