// Says whose results a value was made from. The results are plain strings by then, so this travels beside the value.
import { isMap, referencesIn, type Value } from '../values/value.ts';

type Keys = readonly (string | number)[];

/** `steps` and `urns` hold for the whole value, and so for each of its members too. */
export interface Sources {
  /** The addresses of steps of this run. */
  readonly steps: readonly string[];
  /** The resources behind published outputs. */
  readonly urns: readonly string[];
  /** The further sources of single members, by key or position. */
  readonly members?: ReadonlyMap<string, Sources>;
}

export const NO_SOURCES: Sources = { steps: [], urns: [] };

export function fromSteps(steps: readonly string[]): Sources {
  return steps.length === 0 ? NO_SOURCES : { steps, urns: [] };
}

/** The steps that the value's unknown parts wait for, member by member. */
export function fromReferences(value: Value): Sources {
  if (!Array.isArray(value) && !isMap(value)) return fromSteps(referencesIn(value).map(({ address }) => address));
  return joinSources(Object.entries<Value>(value).map(([key, member]) => placedAt([key], fromReferences(member))));
}

/** The sources of a value that has a member with these `sources` at `keys`. */
export function placedAt(keys: Keys, sources: Sources): Sources {
  if (sources === NO_SOURCES) return sources;
  return keys.reduceRight<Sources>(
    (inner, key) => ({ ...NO_SOURCES, members: new Map([[String(key), inner]]) }),
    sources,
  );
}

export function joinSources(list: readonly Sources[]): Sources {
  const all = list.filter((one) => one !== NO_SOURCES);
  if (all.length <= 1) return all[0] ?? NO_SOURCES;
  const steps = [...new Set(all.flatMap((one) => one.steps))];
  const urns = [...new Set(all.flatMap((one) => one.urns))];
  const entries = all.flatMap(({ members = [] }) => [...members]);
  if (entries.length === 0) return { steps, urns };
  const members = new Map<string, Sources>();
  for (const [key, same] of Map.groupBy(entries, ([key]) => key))
    members.set(key, joinSources(same.map(([, one]) => one)));
  return { steps, urns, members };
}

/** The sources that all members share. */
export function commonSources({ steps, urns }: Sources): Sources {
  return steps.length + urns.length === 0 ? NO_SOURCES : { steps, urns };
}

/** For a value that was computed from this one: any part of it may come from any member. */
export function flattened(sources: Sources): Sources {
  if (sources.members === undefined) return sources;
  return joinSources([commonSources(sources), ...[...sources.members.values()].map(flattened)]);
}

/** The sources of the member at `keys`. */
export function sourcesAt(sources: Sources, keys: Keys): Sources {
  if (sources.members === undefined || keys.length === 0) return sources;
  const countsFromEnd = Number(keys[0]) < 0;
  if (countsFromEnd) return flattened(sources);
  const member = sources.members.get(String(keys[0])) ?? NO_SOURCES;
  return joinSources([commonSources(sources), sourcesAt(member, keys.slice(1))]);
}
