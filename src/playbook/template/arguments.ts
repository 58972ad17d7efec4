import { isJsonObject, type Json, type JsonObject } from '../../core/value.ts';
import { invalid } from './expression.ts';
import { typeName } from './operators.ts';

export function textArgument(value: Json | undefined, what: string): string {
  if (typeof value === 'string') return value;
  throw invalid(`${what} needs a text, not ${value === undefined ? 'nothing' : typeName(value)}.`);
}

/** Without a fallback, the argument is required. */
export function integerArgument(value: Json | undefined, fallback: number | null, what: string): number {
  if (value === undefined && fallback !== null) return fallback;
  if (typeof value !== 'number' || !Number.isInteger(value)) throw invalid(`${what} needs a whole number.`);
  return value;
}

export function mapOf(value: Json, filter: string): JsonObject {
  if (!isJsonObject(value)) throw invalid(`${filter} needs a map, not ${typeName(value)}.`);
  return value;
}

export function shown(value: Json): string {
  return typeof value === 'string' ? JSON.stringify(value.slice(0, 40)) : typeName(value);
}
