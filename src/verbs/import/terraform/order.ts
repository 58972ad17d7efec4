import type { Translation, TranslationStep } from '../../../core/documents/terraform-import.ts';
import { append, closureOf, type Edges, reversed } from '../../../core/graph.ts';
import type { Prepared } from '../../../plan/prepare/prepare.ts';
import { moduleCallOf } from './hand-over.ts';

/** The dependencies of the translated steps, by step key. */
export interface Order {
  /** Terraform's dependencies that infra does not find by itself, and that close no cycle. */
  readonly added: Edges;
  /** The steps, and the resources without a step, that each step needs. */
  readonly needs: Edges;
}

/**
 * The steps' dependencies, with those of Terraform's that a plan would not find by itself. `prepared` is the playbook
 * without loops, and `names` has its step names by key.
 */
export function orderOf(
  steps: readonly TranslationStep[],
  names: ReadonlyMap<string, string>,
  prepared: Prepared,
): Order {
  const keys = new Map([...names].map(([key, name]) => [name, key]));
  const keyOf = (address: string) => keys.get(prepared.steps.get(address)?.step.name ?? address) ?? address;
  const emptyEdges = () => new Map(steps.map(({ key }): [string, string[]] => [key, []]));
  const [waits, needs, added] = [emptyEdges(), emptyEdges(), emptyEdges()];
  for (const { step, dependsOn, after } of prepared.steps.values()) {
    waits.get(keyOf(step.address))?.push(...[...dependsOn, ...after].map(keyOf));
    needs.get(keyOf(step.address))?.push(...dependsOn.map(keyOf));
  }
  // A state lists indirect dependencies too. Taking the nearest first makes the others needless.
  const depths = new Map(steps.map(({ key, after }) => [key, after.length]));
  const depthOf = ([key = '']: readonly string[]) => depths.get(key) ?? 0;
  for (const { key, after } of steps.toSorted((a, b) => a.after.length - b.after.length))
    for (const group of after.toSorted((a, b) => depthOf(b) - depthOf(a))) {
      const earlier = closureOf([key], waits);
      // A state names the block, even where the resource uses only one of its instances.
      const used = group.filter((other) => earlier.has(other));
      needs.get(key)?.push(...(used.length > 0 ? used : group));
      if (used.length > 0) continue;
      const missing = group.filter((other) => names.has(other) && !closureOf([other], waits).has(key));
      waits.get(key)?.push(...missing);
      added.get(key)?.push(...missing);
    }
  return { added, needs };
}

/** Why each held step is held, by key. `isLive`: a dependency that is left out still exists, and holds nothing. */
export function holdsOf({ steps, resources }: Translation, needs: Edges, isLive: boolean): Edges {
  const holds = new Map(steps.filter(({ losses }) => losses.length > 0).map(({ key, losses }) => [key, [...losses]]));
  const origins = new Map(steps.map(({ key, origin }) => [key, origin]));
  const leftOut = new Map(resources.filter((one) => one.steps === null).map(({ address, block }) => [address, block]));
  const dependants = reversed(new Map([...[...leftOut.keys()].map((address) => [address, []] as const), ...needs]));
  const blocksOf = new Map<string, string[]>();
  for (const one of resources) for (const key of one.steps ?? [one.address]) append(blocksOf, key, one.block);
  // A module call leaves Terraform whole, so only a block of the root module can keep its instances there.
  const inRoot = resources.filter(({ block }) => moduleCallOf(block) === null);
  const unheld = new Map(Map.groupBy(inRoot, ({ block }) => block));
  const waiting = [...holds.keys(), ...leftOut.keys()];
  const hold = (key: string, reason: string) => {
    if (holds.has(key)) return;
    holds.set(key, [reason]);
    waiting.push(key);
  };
  for (const cause of waiting) {
    const origin = origins.get(cause);
    const standing = origin === undefined ? 'left out' : 'held';
    if (origin !== undefined || !isLive)
      for (const key of dependants.get(cause) ?? [])
        hold(key, `it depends on ${origin ?? leftOut.get(cause)}, which is ${standing}`);
    // A `removed` block takes no instance key, so Terraform goes on managing every instance of the block.
    for (const block of blocksOf.get(cause) ?? []) {
      for (const key of unheld.get(block)?.flatMap((one) => one.steps ?? []) ?? [])
        hold(key, `Terraform keeps its whole block, because ${origin ?? cause} is ${standing}`);
      unheld.delete(block);
    }
  }
  return holds;
}

/** The steps by module, each after those that it needs. A state is sorted by type instead. */
export function inReadingOrder(steps: readonly TranslationStep[], needs: Edges): readonly TranslationStep[] {
  const waiting = new Map(steps.map((step) => [step.key, step]));
  const place = (key: string): readonly TranslationStep[] => {
    const step = waiting.get(key);
    waiting.delete(key);
    return step === undefined ? [] : [...(needs.get(key) ?? []).flatMap(place), step];
  };
  return [
    ...Map.groupBy(
      steps.flatMap(({ key }) => place(key)),
      ({ section }) => section,
    ).values(),
  ].flat();
}
