import type { ValueObject } from '../values/value.ts';

/** The shape of a step's result: a scalar, anything, known keys, or a list. */
export type ResultShape =
  | 'value'
  | 'any'
  | { readonly keys: Readonly<Record<string, ResultShape>> }
  | { readonly items: ResultShape };

/** The point at which a path stops matching a shape. */
export interface Misfit {
  /** The keys that matched. */
  readonly before: readonly string[];
  readonly key: string;
  /** The shape that lacks `key`. */
  readonly within: Exclude<ResultShape, 'any'>;
}

/** Null if a result of this shape can have the path. */
export function misfit(shape: ResultShape, path: readonly string[]): Misfit | null {
  let current = shape;
  for (const [index, key] of path.entries()) {
    if (current === 'any') return null;
    const below = current === 'value' ? undefined : memberOf(current, key);
    if (below === undefined) return { before: path.slice(0, index), key, within: current };
    current = below;
  }
  return null;
}

function memberOf(shape: Exclude<ResultShape, string>, key: string): ResultShape | undefined {
  if ('items' in shape) return /^\d+$/.test(key) ? shape.items : undefined;
  return Object.hasOwn(shape.keys, key) ? shape.keys[key] : undefined;
}

/** The parts of a step's result that do not come from the cloud's answer as it stands. */
export interface ResultSources {
  readonly declaredResults?: readonly DeclaredResult[] | undefined;
  /** `path` is the last segment of the name at `tailOf`. */
  readonly derivedResults?: readonly { readonly path: string; readonly tailOf: string }[] | undefined;
}

/** A part of the result that the input already gives, so other steps can use it before anything runs. */
export interface DeclaredResult {
  readonly path: string;
  /** The input keys that `read` needs. */
  readonly inputs: readonly string[];
  read(input: ValueObject): string | undefined;
}

/** A result that repeats one input, given in any of its spellings, if that input matches `pattern`. */
export function sameAsInput(path: string, inputs: readonly string[], pattern = /./): DeclaredResult {
  const read = (input: ValueObject) => {
    const value = inputs.map((key) => input[key] ?? '').find((given) => given !== '') ?? null;
    return typeof value !== 'object' && pattern.test(String(value)) ? String(value) : undefined;
  };
  return { path, inputs, read };
}
