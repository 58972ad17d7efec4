// The names that a report puts beside the cloud's ids. They come from the log and from reads that were made anyway.
import type { Owned } from '../core/log/fold.ts';
import { objectOf, textAt } from '../core/values/value.ts';
import type { CloudProvider } from '../providers/lifecycle-provider.ts';

/** An id that says nothing to a person, such as `folders/1012` or `b1gq7vb3c1k9fe2m8d0a`. */
const OPAQUE = /^(?:\w+\/\d+|[a-z][a-z0-9]{19})$/;
const NAME_KEYS = ['project_id', 'display_name', 'shortName', 'name'];

/** A readable name for each opaque cloud id, by id. A live name wins over a recorded one. */
export function placeNames(
  resources: Iterable<Pick<Owned, 'resourceId' | 'lastDesired'>>,
  providers: Iterable<CloudProvider | null> = [],
): Readonly<Record<string, string>> {
  const names: Record<string, string> = {};
  for (const { resourceId, lastDesired } of resources) {
    if (resourceId === null || !OPAQUE.test(resourceId)) continue;
    const name = NAME_KEYS.map((key) => textAt(objectOf(lastDesired), key)).find(Boolean);
    if (name !== undefined && name !== resourceId) names[resourceId] = name;
  }
  for (const provider of new Set(providers)) for (const [id, name] of provider?.seenPlaces ?? []) names[id] = name;
  return names;
}
