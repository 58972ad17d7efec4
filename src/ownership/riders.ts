// The cloud creates some grants and enabled APIs together with a new resource, such as a dataset's default grants. A
// step that declares such a grant records it as found, but that is no reason to keep the dataset. The grant is a rider,
// and the dataset is its holder: a rider is deleted with its holder, and never by a request of its own.
import { isMade, type Owned } from '../core/log/fold.ts';
import { phrase } from '../core/steps/phrases.ts';
import { holdersOfParts } from './built-in-parts.ts';
import type { Related } from './deletion.ts';
import type { ResourceKey } from './identity.ts';
import { type Reason, retainedFrom } from './retention.ts';
import { waives } from './waivers.ts';

export interface Fates {
  readonly retained: ReadonlyMap<ResourceKey, Reason>;
  /** Maps each rider (a found grant or API, or a built-in part) to its holder: the resource whose delete takes the rider along. */
  readonly riders: ReadonlyMap<ResourceKey, ResourceKey>;
}

/**
 * Decides which resources of `deletion` are kept, and which are riders. A rider is a grant or an enabled API that the
 * stack only found, on a holder that the stack created, such as a new dataset's default grant. A found resource is
 * usually kept, but a rider goes with its holder. If a rider or its holder is kept for another reason, the rider is
 * removed from `riders`, so that it stays as found, and the decision is made again. A built-in part is a rider too,
 * and is kept if none of its holders goes.
 */
export function fatesOf(deletion: Related): Fates {
  if (waives(deletion.way, 'riders')) return { retained: retainedFrom(deletion, new Map()), riders: new Map() };
  return fatesWith(deletion, possibleRiders(deletion), holdersOfParts(deletion));
}

function fatesWith(deletion: Related, found: Fates['riders'], parts: ReturnType<typeof holdersOfParts>): Fates {
  const riders = new Map(found);
  for (const [part, [holder]] of parts) if (holder !== undefined) riders.set(part, holder);
  const candidates = deletion.candidates.map((one) => {
    const isAlone = parts.get(deletion.ownership.keyOf(one.owned.urn))?.length === 0;
    return isAlone ? { ...one, whyUndeletable: one.whyUndeletable ?? phrase('built_in_part') } : one;
  });
  const retained = retainedFrom({ ...deletion, candidates }, riders);
  const goes = (rider: ResourceKey, holder: ResourceKey) => !retained.has(rider) && !retained.has(holder);
  if ([...riders].every(([rider, holder]) => goes(rider, holder))) return { retained, riders };
  return fatesWith(
    deletion,
    new Map([...found].filter(([rider, holder]) => goes(rider, holder))),
    new Map([...parts].map(([part, holders]) => [part, holders.filter((holder) => goes(part, holder))])),
  );
}

function possibleRiders({ ownership, containment, candidates, found }: Related): Fates['riders'] {
  const riders = new Map<ResourceKey, ResourceKey>();
  if (found === 'delete') return riders;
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
