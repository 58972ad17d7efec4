// The cloud creates some grants and enabled APIs together with a new resource, such as a dataset's default grants. A
// step that declares such a grant records it as found, but that is no reason to keep the dataset. The grant is
// implicit, and the dataset is its holder: it is deleted with its holder, and never by a request of its own.
import { isMade, type Owned, wasTakenOver } from '../../core/log/fold.ts';
import { phrase } from '../../core/steps/reason-phrases.ts';
import type { ResourceKey } from '../identity/resource-index.ts';
import { holdersOfParts } from './built-in-parts.ts';
import type { Related } from './deletion-candidates.ts';
import { waives } from './deletion-waivers.ts';
import { retainedFrom } from './retention.ts';
import type { Reason } from './retention-reason.ts';

export interface RetentionResult {
  readonly retained: ReadonlyMap<ResourceKey, Reason>;
  /** Maps each implicit grant (a found grant or API, or a built-in part) to the holder whose delete removes it. */
  readonly implicitGrants: ReadonlyMap<ResourceKey, ResourceKey>;
}

/**
 * Decides which resources of `deletion` are kept, and which are implicit grants: grants or enabled APIs that the stack
 * only found, on a holder that it created. A found resource is usually kept, but an implicit grant goes with its
 * holder. If the grant or its holder is kept for another reason, the grant counts as found again, and the decision is
 * repeated. A built-in part is treated the same way, and is kept if none of its holders goes.
 */
export function decideRetention(deletion: Related): RetentionResult {
  if (waives(deletion.way, 'implicitGrants'))
    return { retained: retainedFrom(deletion, new Map()), implicitGrants: new Map() };
  return decideWith(deletion, possibleImplicitGrants(deletion), holdersOfParts(deletion));
}

/**
 * Decides what stays, assuming that the `found` grants and built-in `parts` go with their holders. Where that turns out
 * wrong, it drops the assumption and decides again.
 */
function decideWith(
  deletion: Related,
  found: RetentionResult['implicitGrants'],
  parts: ReturnType<typeof holdersOfParts>,
): RetentionResult {
  const implicitGrants = new Map(found);
  for (const [part, [holder]] of parts) if (holder !== undefined) implicitGrants.set(part, holder);
  const candidates = deletion.candidates.map((one) => {
    const isAlone = parts.get(deletion.ownership.keyOf(one.owned.urn))?.length === 0;
    return isAlone && !mayGoAlone(deletion, one.owned)
      ? { ...one, whyUndeletable: one.whyUndeletable ?? phrase('built_in_part') }
      : one;
  });
  const retained = retainedFrom({ ...deletion, candidates }, implicitGrants);
  const goes = (grant: ResourceKey, holder: ResourceKey) => !retained.has(grant) && !retained.has(holder);
  if ([...implicitGrants].every(([grant, holder]) => goes(grant, holder))) return { retained, implicitGrants };
  return decideWith(
    deletion,
    new Map([...found].filter(([grant, holder]) => goes(grant, holder))),
    new Map([...parts].map(([part, holders]) => [part, holders.filter((holder) => goes(part, holder))])),
  );
}

/**
 * Whether a built-in part follows the usual rules for found and adopted resources. A step that has only set the
 * password of a default user must not take that user with it.
 */
function mayGoAlone({ ownership }: Related, part: Owned): boolean {
  return ownership.hasTrait(part, 'canDeleteBuiltIn') && wasTakenOver(part);
}

/** Each found grant or enabled API whose parent the same stack has created and may now delete, with that parent. */
function possibleImplicitGrants({
  ownership,
  containment,
  candidates,
  found,
}: Related): RetentionResult['implicitGrants'] {
  const implicitGrants = new Map<ResourceKey, ResourceKey>();
  if (found === 'delete') return implicitGrants;
  const created = candidates.filter(
    ({ owned, isForeign }) => !isForeign && isMade(owned) && owned.origin !== 'adopted',
  );
  const makers = new Map(created.map(({ owned }) => [ownership.keyOf(owned.urn), owned.stack]));
  const mayBeImplicit = (owned: Owned) =>
    ownership.hasTrait(owned, 'endsWithContainer') &&
    (ownership.hasTrait(owned, 'isGrant') || ownership.hasTrait(owned, 'isProjectWide'));
  for (const owned of [...ownership.model.owned.values()].filter((one) => !isMade(one) && mayBeImplicit(one))) {
    const key = ownership.keyOf(owned.urn);
    const holder = containment.parentsOf(key).find((parent) => makers.get(parent) === owned.stack);
    if (holder !== undefined) implicitGrants.set(key, holder);
  }
  return implicitGrants;
}
