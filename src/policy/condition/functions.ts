// Calls into CEL's standard functions and the providers' own, within the budget.
import {
  CelScalar,
  type CelValue,
  celEnv,
  celFunc,
  celList,
  celMap,
  isCelError,
  isCelList,
  isCelMap,
  isCelUint,
  parse,
  plan,
} from '@bufbuild/cel';
import { messageOf } from '../../core/diagnostics.ts';
import type { PolicyFunction } from '../../core/policies/catalogue.ts';
import { containsText } from '../../core/text/search.ts';
import { type Json, lazily } from '../../core/values/value.ts';
import { type Budget, OverBudget } from './budget.ts';
import { COSTS, lengthOf } from './costs.ts';
import { Patterns } from './patterns.ts';
import { stringFunctions } from './strings.ts';
import { Failure, Fields, failureAmong, UNKNOWN, type Value } from './values.ts';

/** No argument is a Failure, but one may be inside an argument. */
export type Operation = (args: readonly Value[]) => Value;

export type BinaryOperation = (a: Value, b: Value) => Value;

const LONGEST_TEXT = 1024 * 1024;
/** A provider's function may read its shorter arguments again for each element of the longest. */
const STEPS_OF_SHORT_ARGUMENTS = 16;

const standard = lazily(() => celEnv({ funcs: stringFunctions() }).funcs);

/** Durations and times need a registry, which the library has at hand only while it evaluates an expression. */
const inLibrary = lazily(() => {
  let work = (): void => undefined;
  const enter = celFunc('enter', [], CelScalar.BOOL, () => {
    work();
    return true;
  });
  const evaluate = plan(celEnv({ funcs: [enter] }), parse('enter()'));
  return <T>(call: () => T): T | undefined => {
    let result: T | undefined;
    work = () => {
      result = call();
    };
    evaluate();
    return result;
  };
});

export class Functions {
  readonly #budget: Budget;
  readonly #own: Readonly<Record<string, PolicyFunction>>;
  readonly #patterns: Patterns;
  readonly #binaries = new Map<string, BinaryOperation>();

  constructor(budget: Budget, own: Readonly<Record<string, PolicyFunction>>) {
    this.#budget = budget;
    this.#own = own;
    this.#patterns = new Patterns(budget);
  }

  named(name: string, isMethod: boolean): Operation {
    const own = Object.hasOwn(this.#own, name) ? this.#own[name] : undefined;
    if (own !== undefined) return (args) => this.#callOwn(name, own, args);
    return (args) => this.#callStandard(name, isMethod, args);
  }

  binary(name: string, isMethod: boolean): BinaryOperation {
    const key = isMethod ? `.${name}` : name;
    return this.#binaries.getOrInsertComputed(key, () => {
      const operation = this.named(name, isMethod);
      return this.#withShortcut(name, (a, b) => operation([a, b]));
    });
  }

  readonly convert = (type: 'duration' | 'timestamp', text: string): Value => this.#callStandard(type, false, [text]);

  /** A map literal. */
  mapOf(keysAndValues: readonly Value[]): Value {
    const converted = this.#allToLibrary(keysAndValues);
    if (converted instanceof Failure) return converted;
    const entries = converted.flatMap((key, at) =>
      at % 2 === 0 ? [[key as string, converted[at + 1] ?? null] as const] : [],
    );
    // `1` and `1u` are one key.
    const keys = new Set(entries.map(([key]: readonly CelValue[]) => (isCelUint(key) ? key.value : key)));
    return keys.size < entries.length ? new Failure('a map has the same key twice.') : celMap(new Map(entries));
  }

  /** The common cases, and those in which a part may be unknown, do without the library. */
  #withShortcut(name: string, usual: BinaryOperation): BinaryOperation {
    const budget = this.#budget;
    const ofTexts = (test: (a: string, b: string) => Value) => (a: Value, b: Value) => {
      if (typeof a !== 'string' || typeof b !== 'string') return usual(a, b);
      budget.spendOnText(a.length + b.length);
      return test(a, b);
    };
    const ofIntegers = (test: (a: bigint, b: bigint) => boolean) => (a: Value, b: Value) =>
      typeof a === 'bigint' && typeof b === 'bigint' ? test(a, b) : usual(a, b);
    switch (name) {
      case '_==_':
        return (a, b) => this.#quickEquals(a, b) ?? usual(a, b);
      case '_!=_':
        return (a, b) => {
          const isEqual = this.#quickEquals(a, b);
          return isEqual === undefined ? usual(a, b) : !isEqual;
        };
      case '@in':
        return (a, b) => this.#isIn(a, b) ?? usual(a, b);
      case '_+_':
        return (a, b) => {
          if (!Array.isArray(a) || !Array.isArray(b)) return usual(a, b);
          budget.spend((a.length + b.length) / 4);
          return a.concat(b);
        };
      case '_<_':
        return ofIntegers((a, b) => a < b);
      case '_<=_':
        return ofIntegers((a, b) => a <= b);
      case '_>_':
        return ofIntegers((a, b) => a > b);
      case '_>=_':
        return ofIntegers((a, b) => a >= b);
      case 'startsWith':
        return ofTexts((text, start) => text.startsWith(start));
      case 'endsWith':
        return ofTexts((text, end) => text.endsWith(end));
      case 'contains':
        return ofTexts(containsText);
      case 'matches':
        return ofTexts((text, pattern) => this.#patterns.matches(text, pattern));
      default:
        return usual;
    }
  }

  #quickEquals(a: Value, b: Value): boolean | undefined {
    if (typeof a === 'string') this.#budget.spendOnText(a.length);
    return a === null || b === null || (typeof a === typeof b && typeof a !== 'object') ? a === b : undefined;
  }

  #isIn(wanted: Value, within: Value): Value | undefined {
    if (within instanceof Fields) {
      this.#budget.spendOnText(lengthOf(wanted));
      return typeof wanted === 'string' ? within.has(wanted) : false;
    }
    if (!Array.isArray(within)) return undefined;
    this.#budget.spend(within.length);
    let found: Value = false;
    for (const item of within) {
      const isEqual =
        item instanceof Failure
          ? item
          : (this.#quickEquals(wanted, item) ?? this.#callStandard('_==_', false, [wanted, item]));
      if (isEqual === true) return true;
      if (isEqual !== false) found = failureAmong([isEqual, found]) ?? isEqual;
    }
    return found;
  }

  #callStandard(name: string, isMethod: boolean, args: readonly Value[]): Value {
    const size = name === 'size' && args.length === 1 ? sizeOf(args[0]) : undefined;
    if (size !== undefined) return BigInt(size);
    const [group, cost] = [standard().find(name), COSTS.get(name)];
    if (group === undefined || cost === undefined) return new Failure(`there is no function ${name}.`);
    const given = this.#allToLibrary(args);
    if (given instanceof Failure) return given;
    // A call takes far longer than a step, above all one that fails.
    this.#budget.spend(10 + cost.work(args));
    const length = cost.length(args);
    if (length > LONGEST_TEXT) throw new OverBudget('it makes a string of more than 1 MiB.');
    this.#budget.spendOnText(length);
    const call = () => (isMethod ? group.call(0, given[0], given.slice(1)) : group.call(0, undefined, given));
    const result = inLibrary()(call);
    if (result === undefined)
      return new Failure(`${name.replace(/^[_@]|_$/g, '')} does not take values of these types.`);
    if (isCelError(result)) {
      this.#budget.spend(200);
      // The library's message may quote a value, which may be a secret.
      return new Failure(`${name.replace(/^[_@]|_$/g, '')} failed on its values.`);
    }
    return this.fromLibrary(result);
  }

  fromLibrary(value: CelValue): Value {
    if (!isCelList(value)) return value;
    this.#budget.spend(value.size);
    return Array.from(value, (item) => this.fromLibrary(item));
  }

  #allToLibrary(values: readonly Value[]): CelValue[] | Failure {
    const converted = values.map((value) => this.#toLibrary(value));
    return failureAmong(converted) ?? (converted as CelValue[]);
  }

  #toLibrary(value: Value): CelValue | Failure {
    this.#budget.spend(this.#weightOf(value));
    if (value instanceof Fields) {
      if (!value.isKnown) return UNKNOWN;
      const map = this.mapOf(value.keys().flatMap((key) => [key, value.get(key)]));
      return map as CelValue | Failure;
    }
    if (!Array.isArray(value)) return value as CelValue | Failure;
    const items = this.#allToLibrary(value);
    return items instanceof Failure ? items : celList(items);
  }

  /** A map of the library is compared as a whole, so each use costs as much as all that is in it. */
  #weightOf(value: Value): number {
    if (!isCelMap(value)) return 5 + lengthOf(value) / 16;
    let weight = 5;
    for (const [key, inner] of value) {
      this.#toLibrary(this.fromLibrary(inner));
      // The library finds an unsigned key by trying all keys.
      weight += isCelUint(key) ? value.size : lengthOf(key) / 16;
    }
    return weight;
  }

  #callOwn(name: string, own: PolicyFunction, args: readonly Value[]): Value {
    const given: (Json | Failure)[] = [];
    let [all, longest] = [0, 0];
    for (const arg of args) {
      const before = this.#budget.spent;
      given.push(this.#toJson(arg));
      all += this.#budget.spent - before;
      longest = Math.max(longest, this.#budget.spent - before);
    }
    const failure = failureAmong(given);
    if (failure !== undefined) return failure;
    this.#budget.spend(1 + longest * Math.floor((all - longest) / STEPS_OF_SHORT_ARGUMENTS));
    try {
      return own(...(given as Json[]));
    } catch (error) {
      this.#budget.spend(200);
      return new Failure(`${name}: ${messageOf(error)}`);
    }
  }

  #toJson(value: Value): Json | Failure {
    this.#budget.spend(typeof value === 'string' ? 1 + value.length / 16 : 1);
    if (typeof value === 'string' || value instanceof Failure) return value;
    if (value instanceof Fields) {
      this.#budget.spendOnText(value.length);
      return value.doubt ?? value.json;
    }
    if (typeof value === 'bigint') return Number(value);
    if (!Array.isArray(value)) return typeof value === 'object' ? null : value;
    const items = value.map((item) => this.#toJson(item));
    return failureAmong(items) ?? (items as Json[]);
  }
}

/** The size of a list or map, which does not depend on its hidden members. */
function sizeOf(value: Value | undefined): number | undefined {
  if (Array.isArray(value)) return value.length;
  return value instanceof Fields && value.isKnown ? value.keys().length : undefined;
}
