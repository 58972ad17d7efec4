import type { Owned } from '../core/log/fold.ts';
import type { Observation } from '../core/steps/action-spec.ts';
import { isOtherMark, markInside } from '../core/steps/creation-mark.ts';
import type { Sessions } from './cloud-readers.ts';
import { hasOtherMark, namesakeOf, Ownership, type ResourceKey } from './identity/resource-index.ts';
import type { Related } from './protection/deletion-candidates.ts';
import { decideRetention, type RetentionResult } from './protection/implicit-grants.ts';
import { type Deleted, readOwned } from './protection/live-protection.ts';

/** Reads an owned resource from the cloud. Returns null if this run can't or must not read that resource. */
export type ReadOwned = (owned: Owned) => Promise<Observation | null>;

/**
 * Returns a function that reads a resource of `deletions` from the cloud, and returns null for any other resource. It
 * also returns null for a URN in `unsettled`, for which an earlier run sent a request and recorded no outcome: that
 * resource's own step reads it, to learn the outcome.
 */
export function ownedReader(
  ownership: Ownership,
  deletions: readonly Deleted[],
  sessionOf: Sessions,
  unsettled: ReadonlyMap<string, unknown> = new Map(),
): ReadOwned {
  const byUrn = new Map(deletions.map((one) => [one.owned.urn, one]));
  return async ({ urn }) => {
    const deletion = unsettled.has(urn) ? undefined : byUrn.get(urn);
    return deletion === undefined ? null : await readOwned(ownership, deletion, sessionOf);
  };
}

export interface Remaining extends RetentionResult {
  /**
   * Resources that the rules of retention would keep, but that a read showed to be gone. The run records them as gone,
   * and keeps no other resource for their sake.
   */
  readonly gone: ReadonlySet<ResourceKey>;
}

/**
 * Decides which of the deletion's candidates must not be deleted, and why. It reads each candidate that it keeps, and
 * decides again: the live values may use further candidates, and a resource that is `gone` keeps nothing. For example,
 * a protected bucket that somebody has deleted by hand does not keep its project. Another stack's resource is not read.
 */
export async function retainedUnlessGone(deletion: Related, read?: ReadOwned): Promise<Remaining> {
  const { ownership, graph, candidates } = deletion;
  const unread = new Set(
    candidates.filter(
      ({ isForeign, isLeft, whyUndeletable }) => !isForeign && !isLeft && whyUndeletable?.key !== 'no_access',
    ),
  );
  const reads: Read[] = [];
  for (;;) {
    const remaining = retainedWithout(deletion, reads.filter(isGone));
    const kept = [...unread].filter(({ owned }) => remaining.retained.has(ownership.keyOf(owned.urn)));
    if (read === undefined || kept.length === 0) return remaining;
    for (const [candidate, seen] of await Promise.all(kept.map(async (one) => [one, await read(one.owned)] as const))) {
      const { owned, whyUndeletable } = candidate;
      unread.delete(candidate);
      graph.addRead(owned, seen);
      if (whyUndeletable === undefined) reads.push({ owned, seen });
    }
  }
}

/** Decides which candidates stay, as if the `absent` resources and their contents were not in the log. */
function retainedWithout(deletion: Related, absent: readonly Read[]): Remaining {
  if (absent.length === 0) return { ...decideRetention(deletion), gone: new Set() };
  const { ownership, containment, candidates } = deletion;
  const keyOf = ({ urn }: Pick<Owned, 'urn'>) => ownership.keyOf(urn);
  const ours = candidates.flatMap((one) => (one.isForeign || one.isLeft || one.whyUndeletable ? [] : one.owned));
  const missing = new Map(absent.map((one) => [keyOf(one.owned), one]));
  // Contents count as gone with their container, because the cloud may refuse to read them once it is gone.
  const wentAlong = (owned: Owned) =>
    ownership.hasTrait(owned, 'endsWithContainer') &&
    containment.ancestorsOf(keyOf(owned)).some((outer) => wentWith(missing.get(outer), owned));
  const gone = new Set([...missing.keys(), ...ours.filter(wentAlong).map(keyOf)]);
  const owned = new Map([...ownership.model.owned].filter(([, one]) => !gone.has(keyOf(one))));
  const rest = {
    ownership: new Ownership(ownership.catalogues, { ...ownership.model, owned }),
    candidates: candidates.filter((one) => !gone.has(keyOf(one.owned))),
  };
  return { ...decideRetention({ ...deletion, ...rest }), gone };
}

interface Read {
  readonly owned: Owned;
  readonly seen: Observation | null;
}

/**
 * Whether `contents` were deleted together with their container. `container` is the read that showed the container to
 * be gone; if it is undefined, the container still exists and the result is false. If a new container has taken the old
 * name, an apply may have created `contents` again inside it. The result is then true only if the UID of `contents`
 * shows that they were made in another container than the live one.
 */
function wentWith(container: Read | undefined, contents: Owned): boolean {
  if (container?.seen?.kind !== 'present' || !hasOtherMark(container.owned, container.seen))
    return container !== undefined;
  return isOtherMark(contents.creationMark, markInside(container.seen.creationMark));
}

/**
 * Whether the read `seen` shows that `owned` is absent, soft-deleted, or replaced by a new resource of the same name.
 * False if the read failed or was not made. A remnant, such as a disabled secret version, is not gone.
 */
export function isGone({ owned, seen }: Read): boolean {
  if (seen?.kind === 'absent') return seen.remnant === undefined;
  return seen?.kind === 'present' && (seen.softDeleted !== undefined || namesakeOf(owned, seen) !== null);
}
