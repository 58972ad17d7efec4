// A service that no stack manages may need an enabled API, and no read lists an API's users. So an API is never disabled
// because its step has gone: the stack only gives up its claim, unless the API goes with its project.

import { isMade } from '../../core/log/fold.ts';
import type { Kind, ResourceKey } from '../identity/resource-index.ts';
import type { Candidate, Deletion, Related } from './deletion-candidates.ts';
import { waives } from './deletion-waivers.ts';
import type { Reason } from './retention-reason.ts';

export function staysEnabled(
  { way, ownership }: Pick<Deletion, 'way' | 'ownership'>,
  { owned, isOfNoetl }: Pick<Candidate, 'isOfNoetl'> & { readonly owned: Kind },
): boolean {
  return !waives(way, 'staysEnabled') && !isOfNoetl && ownership.hasTrait(owned, 'staysEnabled');
}

/**
 * Whether the stack keeps its claim on such an API. It does while a step may still mean the API, and while the deletion
 * keeps the API, or a project that the stack made, as protected. A mere user of the API is no reason.
 */
export function keepsClaim(
  { ownership, containment }: Related,
  { owned, whyUndeletable }: Candidate,
  retained: ReadonlyMap<ResourceKey, Reason>,
): boolean {
  // Another stack that declares the API finds it enabled.
  if (whyUndeletable !== undefined && whyUndeletable.key !== 'declared_by_stack') return true;
  const key = ownership.keyOf(owned.urn);
  const made = containment.ancestorsOf(key).filter((outer) => ownership.resources.get(outer)?.some(isMade));
  return [key, ...made].some((one) => retained.get(one)?.kind === 'protected');
}
