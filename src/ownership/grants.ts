import { type JsonObject, objectOf } from '../core/values/value.ts';
import type { Ownership } from './identity.ts';

/** The last applied values of every grant that any stack owns. */
export function ownedGrants({ model, catalogues }: Ownership): readonly JsonObject[] {
  return [...model.owned.values()]
    .filter(({ provider, resourceType }) => catalogues.get(provider)?.traitsOf(resourceType).isGrant)
    .map(({ lastDesired }) => objectOf(lastDesired));
}
