/**
 * A number that would not print as it was written, such as `0.50`. Templates compute with the number, and print the
 * spelling. It exists only while templates are rendered: a step gets `toJSON()`.
 */
export class Decimal {
  // Private, so that no path of a template leads to them.
  readonly #spelling: string;
  readonly #json: string | number;
  readonly #number: number;

  /** In YAML, `1.10` may be a version, so a step gets its text. */
  constructor(spelling: string, json: string | number = spelling) {
    this.#spelling = spelling;
    this.#json = json;
    this.#number = Number(spelling) || 0;
  }

  get number(): number {
    return this.#number;
  }

  toJSON(): string | number {
    return this.#json;
  }

  toString(): string {
    return this.#spelling;
  }
}
