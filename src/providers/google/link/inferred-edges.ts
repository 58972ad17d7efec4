import type { Draft } from './folder-references.ts';

/**
 * A list of up to this length is checked for duplicates on each insert. A longer one is deduplicated when it is read,
 * which is cheaper.
 */
const SHORT = 8;

/** The inferred dependencies, by address. */
export class InferredEdges {
  readonly #needed = new Map<string, string[]>();
  readonly #written: ReadonlyMap<string, readonly string[]>;
  readonly #reached = new Map<Draft, ReadonlySet<string>>();
  /** A new edge from one of these steps makes `#reached` stale. */
  readonly #visited = new Set<string>();

  constructor(drafts: readonly Draft[]) {
    this.#written = new Map(drafts.map(({ address, step }) => [address, step.dependsOn]));
  }

  of(address: string): readonly string[] {
    const list = this.#needed.get(address) ?? [];
    return list.length <= SHORT ? list : [...new Set(list)];
  }

  add({ address }: Draft, needed: Draft): void {
    if (address === needed.address) return;
    if (this.#visited.has(address)) {
      this.#reached.clear();
      this.#visited.clear();
    }
    const list = this.#needed.get(address);
    if (list === undefined) this.#needed.set(address, [needed.address]);
    else if (list.length > SHORT || !list.includes(needed.address)) list.push(needed.address);
  }

  addUnlessCyclic(draft: Draft, needed: Draft): void {
    const reached = this.#reached.get(needed) ?? this.#walkFrom(needed);
    if (!reached.has(draft.address)) this.add(draft, needed);
  }

  #walkFrom(draft: Draft): ReadonlySet<string> {
    const reached = new Set([draft.address]);
    for (const address of reached) {
      this.#visited.add(address);
      for (const edges of [this.#written, this.#needed]) for (const next of edges.get(address) ?? []) reached.add(next);
    }
    this.#reached.set(draft, reached);
    return reached;
  }
}
