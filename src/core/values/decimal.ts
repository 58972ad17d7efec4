/**
 * A number that JavaScript would print differently from how it was written, such as `0.50`. Templates compute with its
 * value, and print its original spelling. It exists only while templates are rendered: a step's input gets the result
 * of `toJSON()`.
 */
export class Decimal {
  // The fields are private, so that a template can't reach them by a path such as `x.spelling`.
  readonly #spelling: string;
  readonly #json: string | number;
  readonly #number: number;

  /**
   * `json` is the value that a step's input gets. By default it is the spelling, because `1.10` in YAML may be a
   * version.
   */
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
