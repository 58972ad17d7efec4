import { didYouMean } from '../../core/nearest.ts';
import { type Rendered, Secret } from '../../core/secret.ts';
import { isJsonObject, type Json } from '../../core/value.ts';
import type { Place } from '../yaml/tree.ts';
import { typeName } from './operators.ts';
import { isPending, NeedsResult } from './pending.ts';
import { derive } from './secrecy.ts';

/** A key of a map or a position in a list. */
export type Segment = string | number;
export type Path = readonly Segment[];

/** An undefined value. Using it is an error, except with `default` and `is defined`. */
export class Missing {
  readonly what: string;
  readonly hint: () => string | null;
  /** The place in a data file that lacks the value. */
  readonly place: Place | null;

  constructor(what: string, hint: () => string | null = () => null, place: Place | null = null) {
    this.what = what;
    this.hint = hint;
    this.place = place;
  }
}

/** Follows a path from a variable, or from the value of an expression if `variable` is null. */
export function follow(base: Rendered, path: Path, variable: string | null, place: Place | null): Rendered | Missing {
  const upTo = (length: number) => formatPath([variable ?? 'value', ...path.slice(0, length)]);
  let current = base;
  for (const [index, key] of path.entries()) {
    if (isPending(current)) throw new NeedsResult();
    if (current instanceof Secret) return followSecret(current, path.slice(index));
    const next = childOf(current as Json, key);
    if (next === undefined) return missing(current as Json, key, upTo(index), place);
    current = next;
  }
  return current;
}

function followSecret(secret: Secret, path: Path): Rendered | Missing {
  const plain = secret.reveal();
  if (plain !== undefined && valueAt(plain, path) === undefined)
    return new Missing(`the secret from ${secret.sources.join(', ')} has no ${formatPath(path)}`);
  return derive('A key', [secret], (value) => valueAt(value, path) ?? null);
}

function missing(value: Json, key: Segment, where: string, place: Place | null): Missing {
  const name = JSON.stringify(key);
  const expose =
    where === 'env' ? 'set it and list it under expose_env in your config.yaml, or use `| default(...)`' : null;
  if (isJsonObject(value))
    return new Missing(`${where} has no ${name}`, () => didYouMean(String(key), Object.keys(value)) ?? expose, place);
  const problem = Array.isArray(value)
    ? `has ${value.length} items and no [${name}]`
    : `is ${typeName(value)} and has no ${name}`;
  return new Missing(`${where} ${problem}`, () => null, place);
}

/** Reads own keys and list positions only, so that a template can't reach JavaScript's prototypes. */
export function childOf(value: Json | undefined, key: Segment): Json | undefined {
  if (Array.isArray(value)) return Number.isInteger(Number(key)) ? value.at(Number(key)) : undefined;
  return isJsonObject(value) && Object.hasOwn(value, key) ? value[key] : undefined;
}

export function valueAt(value: Json, path: Path): Json | undefined {
  return path.reduce<Json | undefined>(childOf, value);
}

const PLAIN = /^[A-Za-z_][A-Za-z0-9_-]*$/;

/** Writes a path such as `resource.labels["a.b"][0]`. */
export function formatPath(segments: Path): string {
  return segments
    .map((segment, index) => {
      if (typeof segment === 'number') return `[${segment}]`;
      if (!PLAIN.test(segment)) return `[${JSON.stringify(segment)}]`;
      return index === 0 ? segment : `.${segment}`;
    })
    .join('');
}
