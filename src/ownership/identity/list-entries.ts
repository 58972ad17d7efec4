import { type JsonObject, objectOf } from '../../core/values/value.ts';
import type { Ownership } from './resource-index.ts';

/** Whether such a resource is an entry in a list of another resource: a grant, or an element such as a perimeter's rule. */
export function isEntry(ownership: Ownership, type: Parameters<Ownership['hasTrait']>[0]): boolean {
  return ownership.hasTrait(type, 'isGrant') || ownership.hasTrait(type, 'isElement');
}

/** The last applied values of every entry that any stack owns, with its cloud id as `@id`. */
export function ownedEntries(ownership: Ownership): readonly JsonObject[] {
  return [...ownership.model.owned.values()]
    .filter((owned) => isEntry(ownership, owned))
    .map(({ lastDesired, resourceId }) => ({ ...objectOf(lastDesired), '@id': resourceId }));
}

/** The last values of every entry that the log records as deleted or given up. */
export function formerEntries(ownership: Ownership): readonly JsonObject[] {
  return [...ownership.model.tombstones.values()]
    .filter(({ provider, resource_type: resourceType }) => isEntry(ownership, { provider, resourceType }))
    .map(({ desired }) => objectOf(desired));
}
