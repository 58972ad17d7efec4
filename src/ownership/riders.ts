// A new resource comes with grants and enabled APIs. A step that declares one of them finds it there, but it is no reason
// to keep the resource. Such a rider goes with its holder, and never by a request of its own.
import { isMade, type Owned } from '../core/log/fold.ts';
import type { ResourceKey } from './identity.ts';
import { type Deletion, type Reason, retainedFrom } from './retention.ts';

export interface Fates {
  readonly retained: ReadonlyMap<ResourceKey, Reason>;
  /** For each rider, the holder whose delete takes it along. */
  readonly riders: ReadonlyMap<ResourceKey, ResourceKey>;
}

/** The rules of retention. A found grant or API counts as found only if it, or its holder, stays for another reason. */
export function fatesOf(deletion: Deletion, riders = possibleRiders(deletion)): Fates {
  const retained = retainedFrom({ ...deletion, riders });
  const going = new Map([...riders].filter(([rider, holder]) => !retained.has(rider) && !retained.has(holder)));
  return going.size === riders.size ? { retained, riders } : fatesOf(deletion, going);
}

function possibleRiders({ ownership, containment, candidates, includeFound }: Deletion): Fates['riders'] {
  const riders = new Map<ResourceKey, ResourceKey>();
  if (includeFound) return riders;
  const created = candidates.filter(
    ({ owned, isForeign }) => !isForeign && isMade(owned) && owned.origin !== 'adopted',
  );
  const makers = new Map(created.map(({ owned }) => [ownership.keyOf(owned.urn), owned.stack]));
  const mayRide = (owned: Owned) =>
    ownership.hasTrait(owned, 'endsWithContainer') &&
    (ownership.hasTrait(owned, 'isGrant') || ownership.hasTrait(owned, 'isProjectWide'));
  for (const owned of [...ownership.model.owned.values()].filter((one) => !isMade(one) && mayRide(one))) {
    const key = ownership.keyOf(owned.urn);
    const holder = containment.parentsOf(key).find((parent) => makers.get(parent) === owned.stack);
    if (holder !== undefined) riders.set(key, holder);
  }
  return riders;
}
