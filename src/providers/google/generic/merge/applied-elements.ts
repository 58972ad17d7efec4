import { isJsonObject, type Json, lazily, listOf } from '../../../../core/values/value.ts';
import type { FieldNode } from './field-node.ts';
import {
  type Fits,
  idOf,
  keyOf,
  type Pairs,
  pairRest,
  pairSurely,
  pairUnguessed,
  unpaired,
} from './pair-list-elements.ts';

/** A list's declared elements, the live ones that the step manages, and their sure pairs. */
interface Paired {
  readonly declared: readonly Json[];
  readonly live: readonly Json[];
  readonly sure: Pairs;
}

/** Finds the elements of a list as the last apply had them. It pairs them only when asked, because lists can be long. */
export class AppliedElements {
  readonly #node: FieldNode;
  readonly #paired: Paired;
  readonly #applied: readonly Json[];
  /** The position of the applied element, by that of its live one. */
  readonly #ofLive: () => Pairs;
  /** The position of an applied element that may no longer be live, by that of the declared one which brings it back. */
  readonly #ofRestored: () => Pairs;
  readonly #keys: () => { readonly applied: string; readonly live: string };

  constructor(node: FieldNode, paired: Paired, fits: Fits) {
    const [{ field }, { declared, live, sure }, applied] = [node, paired, listOf(node.applied)];
    this.#node = node;
    this.#paired = paired;
    this.#applied = applied;
    const stillLive = lazily(() => pairSurely(field, applied, live, fits));
    this.#ofLive = lazily(
      () => new Map([...pairRest(field, applied, live, stillLive(), fits)].map(([then, their]) => [their, then])),
    );
    this.#ofRestored = lazily(() => {
      const [ours, gone] = [unpaired(sure, declared, live).ours, unpaired(stillLive(), applied, live).ours];
      const found = pairUnguessed(field, elementsAt(ours, declared), elementsAt(gone, applied), fits);
      return new Map([...found].map(([our, then]) => [ours[our] ?? 0, gone[then] ?? 0]));
    });
    this.#keys = lazily(() => ({ applied: keyOf(field, applied, applied), live: keyOf(field, [], listOf(node.live)) }));
  }

  /** The applied element of the live one at this position, if it is an object. */
  objectAt(their: number): Json | undefined {
    if (!isJsonObject(this.#paired.live[their])) return undefined;
    const element = this.#applied[this.#ofLive().get(their) ?? -1];
    return isJsonObject(element) ? element : undefined;
  }

  /** The name in `Leaf.appliedPath` of an element that is declared at `our`, is live at `their`, or both. */
  nameOf(our: number | undefined, their: number | undefined): string {
    const restored = our === undefined || this.#paired.sure.has(our) ? undefined : this.#ofRestored().get(our);
    const then = restored ?? this.#ofLive().get(their ?? -1);
    if (then !== undefined) return idOf(this.#applied[then], this.#keys().applied) ?? String(then);
    if (their === undefined) return `new ${our}`;
    const element = this.#paired.live[their] ?? null;
    // The position among all live elements, because each comparison may take other ones for the step's own.
    return idOf(element, this.#keys().live) ?? `+${listOf(this.#node.live).indexOf(element)}`;
  }
}

function elementsAt(positions: readonly number[], list: readonly Json[]): readonly Json[] {
  return positions.map((position) => list[position] ?? null);
}
