// Turns an expression into a function. The CEL library's own interpreter has no unknown values and no limit on work.
import { CelScalar, isCelMap, isCelUint } from '@bufbuild/cel';
import type { Budget } from './budget.ts';
import { lengthOf } from './costs.ts';
import type { BinaryOperation, Functions } from './functions.ts';
import { type Expression, type Loop, RESULT } from './syntax.ts';
import { Failure, Fields, failureAmong, type Value } from './values.ts';

/** Gives the value of `resource`, `oldResource` or `step`. */
export type Variables = (name: string) => Value | undefined;
/** Throws OverBudget. */
export type Evaluate = (variables: Variables) => Value;

/** A loop's variables, by name. A condition runs for one resource at a time, so each has one cell. */
type Scope = ReadonlyMap<string, { value: Value }>;

/** Each is a function, so that only a condition that names a type loads the library. */
export const TYPE_NAMES: ReadonlyMap<string, () => Value> = new Map<string, () => Value>([
  ['int', () => CelScalar.INT],
  ['double', () => CelScalar.DOUBLE],
  ['bool', () => CelScalar.BOOL],
  ['string', () => CelScalar.STRING],
]);

const NULL: Evaluate = () => null;
const NO_VARIABLES: Variables = () => undefined;
const STEPS_PER_ELEMENT = 6;
const NO_BOOLEAN = new Failure('a part of it must be true or false, and is not.');

export class Compiler {
  readonly #budget: Budget;
  readonly #functions: Functions;

  constructor(budget: Budget, functions: Functions) {
    this.#budget = budget;
    this.#functions = functions;
  }

  compile(node: Expression, scope: Scope = new Map()): Evaluate {
    switch (node.kind) {
      case 'literal':
        return () => node.value;
      case 'name':
        return variable(node.name, scope);
      case 'field':
        return this.#field(node, scope);
      case 'list':
        return this.#list(node.items, scope);
      case 'map':
        return strict(this.#all(node.entries.flat(), scope), (values) => this.#functions.mapOf(values));
      case 'loop':
        return this.#loop(node, scope);
      case 'call':
        return this.#call(node, scope);
    }
  }

  #field({ of: node, key, isTest }: Expression & { kind: 'field' }, scope: Scope): Evaluate {
    const [of, budget] = [this.compile(node, scope), this.#budget];
    return (variables) => {
      const value = of(variables);
      budget.spend(1);
      if (isTest) return hasMember(value, key);
      return value instanceof Fields ? value.get(key) : this.#member(value, key);
    };
  }

  #all(nodes: readonly Expression[], scope: Scope): (variables: Variables) => Value[] {
    const parts = nodes.map((node) => this.compile(node, scope));
    return (variables) => {
      this.#budget.spend(1 + parts.length);
      return parts.map((part) => part(variables));
    };
  }

  #list(nodes: readonly Expression[], scope: Scope): Evaluate {
    const literals = nodes.flatMap((node) => (node.kind === 'literal' ? [node.value] : []));
    if (literals.length === nodes.length) return () => literals;
    // An element that can't be told leaves the others of use.
    const items = this.#all(nodes, scope);
    return (variables) => {
      const values = items(variables);
      return values.find((value) => value instanceof Failure && value.doubt === null) ?? values;
    };
  }

  #call({ name, args, isMethod }: Expression & { kind: 'call' }, scope: Scope): Evaluate {
    const compiled = (nodes = args) => nodes.map((arg) => this.compile(arg, scope));
    if (isChain({ name })) return this.#logic(compiled(sidesOf(name, args)), name === '_||_');
    if (name === '_?_:_') return choice(compiled(), this.#budget);
    if (name === '!_') return this.#negation(compiled());
    if (name === '_[_]') return this.#binary(compiled(), (of, key) => this.#element(of, key));
    if (args.length === 2) return this.#binary(compiled(), this.#functions.binary(name, isMethod));
    return strict(this.#all(args, scope), this.#functions.named(name, isMethod));
  }

  #negation([operand = NULL]: readonly Evaluate[]): Evaluate {
    return (variables) => {
      this.#budget.spend(2);
      const value = operand(variables);
      if (typeof value === 'boolean') return !value;
      return value instanceof Failure ? value : NO_BOOLEAN;
    };
  }

  /** Most calls have two arguments, and need no list of them. */
  #binary([left = NULL, right = NULL]: readonly Evaluate[], operation: BinaryOperation): Evaluate {
    return (variables) => {
      this.#budget.spend(3);
      const a = left(variables);
      const b = right(variables);
      if (typeof a === 'object' && a instanceof Failure) return failureAmong([a, b]) ?? a;
      return typeof b === 'object' && b instanceof Failure ? b : operation(a, b);
    };
  }

  /** One side that has the deciding value is enough, whatever becomes of the others. */
  #logic(sides: readonly Evaluate[], deciding: boolean): Evaluate {
    return (variables) => {
      let result: Value = !deciding;
      let at = 0;
      while (at < sides.length && result !== deciding) {
        const side = sides[at++]?.(variables) ?? null;
        if (side !== !deciding) result = joined(result, side, deciding);
      }
      this.#budget.spend(2 * at);
      return result;
    };
  }

  #loop(loop: Loop, outer: Scope): Evaluate {
    const [item, soFar] = [{ value: null as Value }, { value: null as Value }];
    const scope = new Map([...outer, [loop.name, item], [RESULT, soFar]]);
    const [over, start] = [this.compile(loop.over, outer), this.compile(loop.start, outer)];
    // `exists` and `all` are a chain of `||` or `&&` over the elements.
    const [, test] = loop.step.kind === 'call' && isChain(loop.step) ? loop.step.args : [];
    if (test !== undefined) return this.#search(over, item, this.compile(test, scope), start(NO_VARIABLES) === false);
    const step = this.compile(loop.step, scope);
    const result = this.compile(loop.result, scope);
    return (variables) => {
      const items = itemsOf(over(variables));
      if (items instanceof Failure) return items;
      this.#budget.spend(1 + items.length);
      soFar.value = start(variables);
      for (const value of items) {
        item.value = value;
        soFar.value = step(variables);
      }
      return result(variables);
    };
  }

  #search(over: Evaluate, item: { value: Value }, test: Evaluate, deciding: boolean): Evaluate {
    return (variables) => {
      const items = itemsOf(over(variables));
      if (items instanceof Failure) return items;
      this.#budget.spend(1 + items.length);
      let result: Value = !deciding;
      for (let at = 0; at < items.length && result !== deciding; at += 1) {
        this.#budget.spend(STEPS_PER_ELEMENT);
        item.value = items[at] ?? null;
        result = joined(result, test(variables), deciding);
      }
      return result;
    };
  }

  #element(of: Value, key: Value): Value {
    // The library tries all keys of a map for a number that it lacks.
    this.#budget.spend(1 + (typeof key !== 'string' && isCelMap(of) ? of.size / 4 : 0));
    this.#budget.spendOnText(lengthOf(key));
    return this.#member(of, key);
  }

  #member(of: Value, key: Value): Value {
    if (of instanceof Failure) return of;
    if (of instanceof Fields && typeof key === 'string') return of.get(key);
    if (of === null) return new Failure('it reads a field of null.');
    if (Array.isArray(of)) {
      const position = isCelUint(key) ? key.value : key;
      const item = typeof position === 'bigint' || typeof position === 'number' ? of[Number(position)] : undefined;
      return item === undefined ? new Failure('it reads an element that the list lacks.') : item;
    }
    const found = isCelMap(of) ? of.get(key as string) : undefined;
    return found === undefined
      ? new Failure('it reads a field that is not there.')
      : this.#functions.fromLibrary(found);
  }
}

function variable(name: string, scope: Scope): Evaluate {
  const cell = scope.get(name);
  if (cell !== undefined) return () => cell.value;
  const otherwise = TYPE_NAMES.get(name)?.() ?? new Failure(`there is no variable ${name}.`);
  return (variables) => {
    const value = variables(name);
    return value === undefined ? otherwise : value;
  };
}

function strict(args: (variables: Variables) => Value[], operation: (values: Value[]) => Value): Evaluate {
  return (variables) => {
    const values = args(variables);
    return failureAmong(values) ?? operation(values);
  };
}

function isChain({ name }: { readonly name: string }): boolean {
  return name === '_&&_' || name === '_||_';
}

/** The parser nests a chain in pairs. */
function sidesOf(operator: string, args: readonly Expression[], sides: Expression[] = []): readonly Expression[] {
  for (const arg of args)
    if (arg.kind === 'call' && arg.name === operator) sidesOf(operator, arg.args, sides);
    else sides.push(arg);
  return sides;
}

/** One more side of `&&` or `||`. A deferred side may still decide, so it outweighs a failure. */
function joined(soFar: Value, side: Value, deciding: boolean): Value {
  if (side === deciding) return deciding;
  if (side === !deciding || isDeferred(soFar)) return soFar;
  return failureAmong([side instanceof Failure ? side : NO_BOOLEAN, soFar]) ?? NO_BOOLEAN;
}

function isDeferred(value: Value): boolean {
  return value instanceof Failure && value.doubt?.outcome === 'deferred';
}

function choice([test, then, otherwise]: readonly Evaluate[], budget: Budget): Evaluate {
  return (variables) => {
    budget.spend(1);
    const value = test?.(variables);
    if (typeof value !== 'boolean') return value instanceof Failure ? value : NO_BOOLEAN;
    return (value ? then : otherwise)?.(variables) ?? null;
  };
}

function hasMember(of: Value, key: string): Value {
  if (of === null || (of instanceof Failure && of.doubt?.isUnset)) return false;
  if (of instanceof Fields || isCelMap(of)) return of.has(key);
  return of instanceof Failure ? of : new Failure(`it tests for "${key}" in a value that has no fields.`);
}

function itemsOf(value: Value): readonly Value[] | Failure {
  if (value instanceof Failure || Array.isArray(value)) return value;
  if (value instanceof Fields || isCelMap(value)) return [...value.keys()];
  return new Failure('it loops over a value that is no list and no map.');
}
