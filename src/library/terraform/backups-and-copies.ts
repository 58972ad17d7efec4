// Tells the backups of a state from the states that began as a copy of it. Both have its lineage.
import { append } from '../../core/graph.ts';

export interface Version {
  readonly name: string;
  readonly lineage: string | null;
  readonly serial: number;
  /** Of the file's bytes. */
  readonly hash: string;
  readonly resources: ReadonlySet<string>;
}

/** Maps each state that does not count to the identical or newer one that stands for it. */
export function copiesAmong(states: readonly Version[]): ReadonlyMap<Version, Version> {
  const families = [...Map.groupBy(states, ({ lineage }) => lineage)];
  return new Map(families.flatMap(([lineage, family]) => (lineage === null ? [] : [...copiesIn(family)])));
}

function* copiesIn(family: readonly Version[]): Generator<readonly [Version, Version]> {
  const newestFirst = family.toSorted((a, b) => b.serial - a.serial);
  const empty = newestFirst.find(({ resources }) => resources.size === 0);
  const [byHash, newerHolders] = [new Map<string, Version>(), new Map<string, Version[]>()];
  for (const [serial, peers] of Map.groupBy(newestFirst, (state) => state.serial)) {
    for (const state of peers) {
      const newer = empty && empty.serial > serial ? empty : holderOfMost([...state.resources], newerHolders);
      const original = newer ?? byHash.get(state.hash);
      if (original === undefined) byHash.set(state.hash, state);
      else yield [state, original];
    }
    for (const state of peers) for (const resource of state.resources) append(newerHolders, resource, state);
  }
}

/** A state that has most of the resources has one of any half. So only the holders of the rarer half are tried. */
function holderOfMost(resources: readonly string[], holders: ReadonlyMap<string, readonly Version[]>) {
  const half = resources.length / 2;
  const rarestFirst = resources.map((one) => holders.get(one) ?? []).sort((a, b) => a.length - b.length);
  const tried = new Set<Version>();
  for (const states of rarestFirst.slice(0, Math.ceil(half)))
    for (const state of states) {
      if (!tried.has(state) && resources.filter((one) => state.resources.has(one)).length > half) return state;
      tried.add(state);
    }
  return undefined;
}
