import { didYouMean } from '../../core/text/did-you-mean.ts';
import { invalid } from './expression.ts';
import { asNumber, asWritten, isKnownMap, type Known, type KnownMap } from './known-values.ts';
import { typeName } from './operators.ts';

/** A filter's arguments by parameter name. Without `parameters`, the positional ones are named by their index. */
export function bindArguments<T>(
  parameters: readonly string[] | null,
  positional: readonly T[],
  named: Iterable<readonly [string, T]>,
): ReadonlyMap<string, T> {
  if (parameters !== null && positional.length > parameters.length)
    throw invalid(`The filter takes ${parameters.length} arguments, not ${positional.length}.`, listed(parameters));
  const bound = new Map(positional.map((argument, index) => [parameters?.[index] ?? String(index), argument]));
  for (const [key, argument] of named) {
    if (parameters !== null && !parameters.includes(key))
      throw invalid(`The filter has no argument "${key}".`, didYouMean(key, parameters) ?? listed(parameters));
    if (bound.has(key)) throw invalid(`The filter is given its argument "${key}" twice.`);
    bound.set(key, argument);
  }
  return bound;
}

function listed(parameters: readonly string[]): string | null {
  return parameters.length === 0 ? null : `its arguments: ${parameters.join(', ')}`;
}

/** For a filter that takes any number of them. Refuses named arguments other than `names`. */
export function positionalArguments(args: ReadonlyMap<string, Known>, names: readonly string[], filter: string) {
  const stray = [...args.keys()].find((key) => !isPosition(key) && !names.includes(key));
  if (stray !== undefined) throw invalid(`${filter} has no argument "${stray}".`);
  return [...args].filter(([key]) => isPosition(key)).map(([, argument]) => argument);
}

export function isPosition(key: string): boolean {
  return /^\d+$/.test(key);
}

export function textArgument(value: Known | undefined, what: string): string {
  const text = asWritten(value);
  if (typeof text === 'string') return text;
  throw invalid(`${what} needs a string, not ${value === undefined ? 'nothing' : typeName(value)}.`);
}

/** Without a fallback, the argument is required. */
export function integerArgument(value: Known | undefined, fallback: number | null, what: string): number {
  if (value === undefined && fallback !== null) return fallback;
  const number = asNumber(value);
  if (typeof number !== 'number' || !Number.isInteger(number)) throw invalid(`${what} needs a whole number.`);
  return number;
}

export function mapOf(value: Known, filter: string): KnownMap {
  if (!isKnownMap(value)) throw invalid(`${filter} needs a map, not ${typeName(value)}.`);
  return value;
}

export function shown(value: Known): string {
  return typeof value === 'string' ? JSON.stringify(value.slice(0, 40)) : typeName(value);
}
