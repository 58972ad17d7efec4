// A table defines the keys of one mapping. Checks, types, the docs' tables and the JSON Schema all come from it.
import * as z from 'zod/mini';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { type Json, lazily, mapMembers } from '../../core/values/value.ts';
import type { Findings } from './diagnostic-collector.ts';
import { type Field, literalValue, parseShape } from './parse-with-schema.ts';
import { describeValue, type TreeNode } from './tree.ts';

export interface ValueType<T = unknown> {
  /** Completes "must be". */
  readonly expected: string;
  /** Built at its first use, so a run pays only for the keys that its files have. */
  readonly schema: () => z.ZodMiniType<T>;
}

export interface Key<T = unknown> extends ValueType<T> {
  readonly description: string;
  readonly isRequired: boolean;
}

/** Null marks a key of NoETL that is accepted with a note and has no effect. */
export type KeyTable = Readonly<Record<string, Key | null>>;

/** The type of each key's checked value. */
export type ValuesOf<Table> = { [Name in keyof Table]: Table[Name] extends ValueType<infer T> ? T : never };
export type TypesOf<Values> = { readonly [Name in keyof Values]: ValueType<Values[Name]> };

export function valueType<T>(expected: string, build: () => z.ZodMiniType<T>): ValueType<T> {
  return { expected, schema: lazily(build) };
}

export function optional<T>(type: ValueType<T>, description: string): Key<T> {
  return { ...type, description, isRequired: false };
}

export function required<T>(type: ValueType<T>, description: string): Key<T> {
  return { ...type, description: `Required: ${description}`, isRequired: true };
}

export function ignored(...keys: readonly string[]): KeyTable {
  return Object.fromEntries(keys.map((key) => [key, null]));
}

/** The schema of a whole mapping. */
export function mappingOf(table: KeyTable) {
  const schemaOf = (key: Key | null) => {
    if (key === null) return z.optional(z.unknown()).check(z.describe('Belongs to NoETL and has no effect.'));
    return (key.isRequired ? key.schema() : z.optional(key.schema())).check(z.describe(key.description));
  };
  return z.strictObject(mapMembers(table, schemaOf));
}

/** Reads a number or boolean as its string, as playbooks do. */
export function parseAs<T>({ schema }: ValueType<T>, value: Json) {
  return parseShape(schema(), typeof value === 'object' ? value : String(value));
}

/** Null: an error was reported, with the nearest value if the type is a choice. */
export function readValue<T>(type: ValueType<T>, { key, value, node, findings }: Field): T | null {
  const result = parseAs(type, value);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  const isMisspelt = issue?.code === 'invalid_value' && typeof value === 'string';
  const hint = isMisspelt ? didYouMean(value, issue.values.map(String)) : exampleHint(type, key);
  return findings.invalid(`${key} must be ${type.expected}, not ${describeValue(value)}.`, node, hint);
}

/** The mapping that a key's description has as its example. */
function exampleHint(type: ValueType | Key, key: string): string | null {
  const example = 'description' in type ? /`(\{ .*? \})`/.exec(type.description)?.[1] : undefined;
  return example === undefined ? null : `${key}: ${example}, for example`;
}

/** Reads a key that takes no template. */
export function readLiteral<T>(type: ValueType<T>, key: string, node: TreeNode, findings: Findings): T | null {
  return readValue(type, { key, value: literalValue(node), node, findings });
}
