// A built-in part, such as the NS record of a zone's apex, comes and goes with its container. So it goes with a
// container that is deleted, however the stack came to own it. implicit-grants.ts says when it may go alone.

import type { ResourceKey } from '../identity/resource-index.ts';
import type { Related } from './deletion-candidates.ts';

/**
 * For each owned built-in part, the candidates whose delete would take it along. One that takes all its contents along
 * comes first, because the others then send no request.
 */
export function holdersOfParts({ ownership, containment, candidates }: Related): Map<ResourceKey, ResourceKey[]> {
  const byKey = new Map(candidates.map((one) => [ownership.keyOf(one.owned.urn), one]));
  const holders = new Map<ResourceKey, ResourceKey[]>();
  for (const part of ownership.model.owned.values()) {
    const key = ownership.keyOf(part.urn);
    const parents = containment.parentsOf(key);
    if (!byKey.has(key) && !parents.some((parent) => byKey.has(parent))) continue;
    const containers = parents.flatMap((parent) => ownership.resources.get(parent) ?? []);
    if (!containers.some((container) => ownership.catalogueOf(part.urn)?.deletion.isBuiltInPart(part, container)))
      continue;
    const around = containment
      .ancestorsOf(key)
      .flatMap((outer) => byKey.get(outer) ?? [])
      .flatMap(({ owned, isForeign }) => (!isForeign && owned.stack === part.stack ? [owned] : []));
    const ordered = [...around.filter((outer) => ownership.hasTrait(outer, 'takesContents')), ...around];
    holders.set(key, [...new Set(ordered.map(({ urn }) => ownership.keyOf(urn)))]);
  }
  return holders;
}
