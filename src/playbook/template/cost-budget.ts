import { type Rendered, Secret } from '../../core/secrets/secret.ts';
import { Decimal } from '../../core/values/decimal.ts';
import { exceeded } from './expression.ts';
import { STEPS_PER, weightOf, wholeOf } from './value-size.ts';

/** For one template. A step is a node evaluated or a list element touched. */
const MAX_STEPS = 200_000;
const MAX_OUTPUT = 1 << 20;
const MAX_READ = 1 << 26;
/** For a whole playbook: a few seconds of work. */
const MAX_TOTAL_STEPS = 20_000_000;
const MAX_TOTAL_OUTPUT = 1 << 28;
const MAX_TOTAL_READ = 2 ** 32;
/** For one input or output. A module copies what it is given, and nested modules can multiply it. */
const MAX_PASSED = 1_000_000;
/** A pass of a `$loop` takes about as long as this many steps. */
const ELEMENT_COST = 20;
/** Templates that wait for each other, through workload values or references. */
const MAX_CHAIN = 200;

/** Limits what templates may cost, so that a playbook can be refused but can't hang. */
export class Budget {
  #totalSteps = 0;
  #totalOutput = 0;
  #totalRead = 0;
  #steps = 0;
  #output = 0;
  #read = 0;
  #chain = 0;
  readonly #sizes = new WeakMap<object, number>();

  /** Runs one template with a fresh allowance. Calls may nest. */
  template<T>(work: () => T): T {
    if (this.#chain >= MAX_CHAIN) throw exceeded(`More than ${MAX_CHAIN} values depend on each other in a chain.`);
    const [steps, output, read] = [this.#steps, this.#output, this.#read];
    [this.#steps, this.#output, this.#read] = [0, 0, 0];
    this.#chain += 1;
    try {
      return work();
    } catch (error) {
      // A chain of deeply nested expressions can exhaust the stack within every other limit.
      throw error instanceof RangeError ? exceeded('The template is too large or nests too deep.') : error;
    } finally {
      [this.#steps, this.#output, this.#read] = [steps, output, read];
      this.#chain -= 1;
    }
  }

  steps(count: number): void {
    this.#steps += count;
    // Refused work is not done, so it must not use up the allowance of the other templates.
    if (this.#steps > MAX_STEPS) {
      this.#totalSteps += Math.min(count, MAX_STEPS);
      throw exceeded(`An expression takes more than ${MAX_STEPS} steps.`);
    }
    this.work(count);
  }

  /** Charges slow work to the playbook alone. Call it after the limits of the expression have admitted the operands. */
  work(steps: number): void {
    this.#totalSteps += steps;
    if (this.#totalSteps > MAX_TOTAL_STEPS)
      throw exceeded(`The playbook's templates take more than ${MAX_TOTAL_STEPS} steps.`);
  }

  output(characters: number): void {
    this.#output += characters;
    this.#totalOutput += characters;
    if (this.#output > MAX_OUTPUT) throw exceeded(`An expression makes more than ${MAX_OUTPUT} characters.`);
    if (this.#totalOutput > MAX_TOTAL_OUTPUT)
      throw exceeded(`The playbook's templates make more than ${MAX_TOTAL_OUTPUT} characters.`);
  }

  /** Builds a string once its least length is paid for. */
  text(least: number, build: () => string): string {
    this.output(least);
    const text = build();
    this.output(text.length - least);
    return text;
  }

  /** Charges the work on an operand, before it is done. */
  read(characters: number): void {
    this.#read += characters;
    this.#totalRead += Math.min(characters, MAX_READ);
    if (this.#read > MAX_READ) throw exceeded(`An expression reads more than ${MAX_READ} characters.`);
    if (this.#totalRead > MAX_TOTAL_READ)
      throw exceeded(`The playbook's templates read more than ${MAX_TOTAL_READ} characters.`);
  }

  /** Charges visiting, copying or printing all of a value. */
  readWhole(value: Rendered | undefined): void {
    this.read(wholeOf(value));
    this.keys(weightOf(value).keys);
  }

  /** Charges building or taking apart maps with so many keys. */
  keys(count: number): void {
    this.work(count * STEPS_PER.key);
  }

  /** Charges a template's result at its full size. This reads all of it, and so evaluates the workload templates in it. */
  charge(value: Rendered): void {
    this.values(this.sizeOf(value));
  }

  checkPassed(value: Rendered): void {
    if (this.sizeOf(value) > MAX_PASSED) throw exceeded(`An input or output holds more than ${MAX_PASSED} values.`);
  }

  /** Charges the passes of a `$loop`. */
  elements(count: number): void {
    this.steps(count);
    this.values(count * ELEMENT_COST);
  }

  values(count: number): void {
    this.#totalSteps += count;
    if (this.#totalSteps > MAX_TOTAL_STEPS)
      throw exceeded(`The playbook's templates produce more than ${MAX_TOTAL_STEPS} values.`);
  }

  sizeOf(value: Rendered): number {
    if (typeof value === 'string') return 1 + (value.length >> 5);
    if (typeof value !== 'object' || value === null) return 1;
    if (value instanceof Secret || value instanceof Decimal) {
      const { values, characters } = weightOf(value);
      return values + Math.floor(characters / 32);
    }
    return this.#sizes.getOrInsertComputed(value, () => {
      const ofKeys = Array.isArray(value) ? 0 : Object.keys(value).reduce((sum, key) => sum + (key.length >> 5), 0);
      return Object.values(value).reduce<number>((sum, item) => sum + this.sizeOf(item as Rendered), 1 + ofKeys);
    });
  }
}
