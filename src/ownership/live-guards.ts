import type { Owned } from '../core/log/fold.ts';
import type { Declaration } from '../core/steps/resource.ts';
import type { Json } from '../core/values/value.ts';
import { Containment } from './containment.ts';
import type { Ownership, ResourceKey } from './identity.ts';
import { declaredTarget, type OpenedReader, readTarget, type Sessions } from './readers.ts';

/** The cloud's JSON of the resources whose protection depends on their live fields. */
export type LiveResources = ReadonlyMap<ResourceKey, Json>;

/** A resource that would be deleted, and the credential that would delete it. */
export interface Deleted {
  readonly owned: Owned;
  open(declaration: Declaration): Promise<OpenedReader>;
}

/**
 * Somebody may have turned the cloud's deletion protection on by hand. This reads the resources that can have it,
 * among those to delete, their containers and their contents. One that can't be read is judged by its facts.
 */
export async function readLiveGuards(
  ownership: Ownership,
  deletions: readonly Deleted[],
  sessionOf: Sessions,
): Promise<LiveResources> {
  const guardable = [...ownership.model.owned.values()].filter((owned) => ownership.hasTrait(owned, 'canBeGuarded'));
  const live = new Map<ResourceKey, Json>();
  if (guardable.length === 0) return live;
  const containment = new Containment(ownership);
  const byKey = new Map(deletions.map((one) => [ownership.keyOf(one.owned.urn), one]));
  const byContainer = new Map(
    [...byKey].flatMap(([key, one]) => containment.parentsOf(key).map((outer) => [outer, one] as const)),
  );
  const reads = guardable.map(async (owned) => {
    const key = ownership.keyOf(owned.urn);
    const [nearest] = [key, ...containment.ancestorsOf(key)].flatMap((one) => byKey.get(one) ?? []);
    const deletion = nearest ?? byContainer.get(key);
    const seen = deletion && (await readOwned(ownership, { ...deletion, owned }, sessionOf));
    if (seen?.kind === 'present') live.set(key, seen.resource);
  });
  await Promise.all(reads);
  return live;
}

/** Reads a resource as its fact has it, `forDelete` with its obstacles. Null for a kind that this version does not know. */
export async function readOwned(
  ownership: Ownership,
  { owned, open }: Deleted,
  sessionOf: Sessions,
  forDelete = false,
) {
  const declaration = ownership.declarationOf(owned);
  if (declaration === null) return null;
  return await readTarget(
    await open(declaration),
    { ...declaredTarget(declaration, owned.resourceId), forDelete },
    sessionOf,
  );
}
