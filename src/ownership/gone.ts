import type { Owned } from '../core/log/fold.ts';
import { isOtherMark, markInside } from '../core/steps/creation-mark.ts';
import type { Observation } from '../core/steps/resource.ts';
import { hasOtherMark, namesakeOf, Ownership, type ResourceKey } from './identity.ts';
import { type Deleted, readOwned } from './live-guards.ts';
import type { Sessions } from './readers.ts';
import type { Deletion } from './retention.ts';
import { type Fates, fatesOf } from './riders.ts';

/** Reads an owned resource. Null if this run has no way to. */
export type ReadOwned = (owned: Owned) => Promise<Observation | null>;

/** `unsettled` has the URNs with an open intent. Those are not read here, but by their steps, which settle it. */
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

export interface Remaining extends Fates {
  /** Resources that the rules would keep, and that no longer exist. They keep nothing, and are recorded as gone. */
  readonly gone: ReadonlySet<ResourceKey>;
}

/** Applies the rules of retention to the resources that still exist. Only those that would be kept are read. */
export async function retainedUnlessGone(deletion: Deletion, read: ReadOwned): Promise<Remaining> {
  const { ownership, containment, candidates } = deletion;
  const keyOf = ({ urn }: Pick<Owned, 'urn'>) => ownership.keyOf(urn);
  const { retained, riders } = fatesOf(deletion);
  const ours = candidates.flatMap((one) => (one.isForeign || one.isLeft || one.whyUndeletable ? [] : one.owned));
  const reads = ours
    .filter((owned) => retained.has(keyOf(owned)))
    .map(async (owned) => ({ owned, seen: await read(owned) }));
  const missing = new Map((await Promise.all(reads)).filter(isGone).map((one) => [keyOf(one.owned), one]));
  if (missing.size === 0) return { retained, riders, gone: new Set() };

  // A cloud may refuse to answer for the contents of a resource that is gone.
  const wentAlong = (owned: Owned) =>
    ownership.hasTrait(owned, 'endsWithContainer') &&
    containment.ancestorsOf(keyOf(owned)).some((outer) => wentWith(missing.get(outer), owned));
  const gone = new Set([...missing.keys(), ...ours.filter(wentAlong).map(keyOf)]);
  const owned = new Map([...ownership.model.owned].filter(([, one]) => !gone.has(keyOf(one))));
  const rest = {
    ownership: new Ownership(ownership.catalogues, { ...ownership.model, owned }),
    candidates: candidates.filter((one) => !gone.has(keyOf(one.owned))),
  };
  return { ...fatesOf({ ...deletion, ...rest }), gone };
}

interface Read {
  readonly owned: Owned;
  readonly seen: Observation | null;
}

/** An apply may have made the contents again inside a namesake of the container. */
function wentWith(container: Read | undefined, contents: Owned): boolean {
  if (container?.seen?.kind !== 'present' || !hasOtherMark(container.owned, container.seen))
    return container !== undefined;
  return isOtherMark(contents.creationMark, markInside(container.seen.creationMark));
}

/** A resource that can't be created again, such as a disabled secret version, is still there in some form. */
function isGone({ owned, seen }: Read): boolean {
  if (seen?.kind === 'absent') return seen.uncreatable === undefined;
  return seen?.kind === 'present' && (seen.softDeleted === true || namesakeOf(owned, seen) !== null);
}
