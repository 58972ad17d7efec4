/** Seeded choices. The same seed gives the same choices in the same order. */
export class Dice {
  #state: number;

  constructor(seed: number) {
    this.#state = Math.imul(seed ^ (seed >>> 15), 0x2c1b3c6d);
  }

  /** From 0 up to, but without, 1. This is the generator Mulberry32. */
  fraction(): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), this.#state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }

  below(limit: number): number {
    return Math.floor(this.fraction() * limit);
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  /** Undefined if there is nothing to choose from. */
  maybe<T>(choices: readonly T[]): T | undefined {
    return choices[this.below(choices.length)];
  }

  pick<T>(choices: readonly T[]): T {
    const choice = this.maybe(choices);
    if (choice === undefined) throw new RangeError('there is nothing to choose from');
    return choice;
  }

  weighted<Name extends string>(weights: Readonly<Record<Name, number>>): Name {
    const entries = Object.entries<number>(weights);
    return this.pick(entries.flatMap(([name, weight]) => Array<string>(weight).fill(name))) as Name;
  }

  seed(): number {
    return this.below(2 ** 31);
  }
}
