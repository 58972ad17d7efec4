import type * as z from 'zod/mini';
import type { Code } from '../../core/diagnostics.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import type { Json } from '../../core/values/value.ts';
import type { Findings } from './diagnostic-collector.ts';
import { describe, type Entry, entryOf, type MapNode, nodeAt, type TreeNode } from './tree.ts';

/** A value to check, with the key that messages call it by and the node that they point at. */
export interface Field {
  readonly key: string;
  readonly value: Json;
  readonly node: TreeNode;
  readonly findings: Findings;
}

/** Marks an issue whose schema has no message of its own, whichever locale zod has loaded. */
export const NO_MESSAGE = 'no message';

const lastParsed = new WeakMap<z.ZodMiniType, { readonly text: string; readonly result: unknown }>();

/** Keeps each schema's last result, because `defaults` and loops give one value to thousands of steps. */
export function parseShape<T>(schema: z.ZodMiniType<T>, value: Json): z.core.util.SafeParseResult<T> {
  const text = JSON.stringify(value);
  const last = lastParsed.get(schema);
  if (last?.text === text) return last.result as z.core.util.SafeParseResult<T>;
  // zod copies its options for every call, so only a failure gets them.
  const plain = schema.safeParse(value);
  const result = plain.success ? plain : schema.safeParse(value, { error: () => NO_MESSAGE });
  lastParsed.set(schema, { text, result });
  return result;
}

/** Reports each violation of the schema at its position, and suggests the nearest key for a misspelt one. */
export function checkShape<T>(schema: z.ZodMiniType<T>, field: Field, code?: Code): T | null {
  const { node, findings } = field;
  const result = parseShape(schema, field.value);
  if (result.success) return result.data;
  for (const issue of result.error.issues) {
    const path = issue.path.map(String);
    const what = [field.key, ...path].join('.');
    const place = nodeAt(node, path);
    if (issue.code === 'unrecognized_keys') {
      const known = keysAt(schema, path).filter((key) => !issue.keys.includes(key));
      for (const key of issue.keys)
        reportUnknown(entryOf(place, key) ?? { ...place, key }, known, what, findings, code);
      continue;
    }
    const isMissing = path.length > 0 && place.kind === 'map' && place === nodeAt(node, path.slice(0, -1));
    const found = isMissing ? ', but it is missing' : `, not ${describe(place)}`;
    const expected = `expected ${expectationOf(issue)}${issue.code === 'invalid_type' ? found : ''}`;
    const keys = issue.code === 'invalid_type' && issue.expected === 'object' ? keysAt(schema, path) : [];
    findings.add(
      code ?? 'INVALID_VALUE',
      `${what}: ${issue.message === NO_MESSAGE ? expected : issue.message}.`,
      place,
      { hint: keys.length === 0 ? null : `keys: ${keys.join(', ')}` },
    );
  }
  return null;
}

/** The keys of the mapping at a path. A union has those of all its options. */
function keysAt(schema: z.core.$ZodType | undefined, path: readonly string[]): readonly string[] {
  const definition = (schema as z.core.$ZodTypes | undefined)?._zod.def;
  const [first, ...rest] = path;
  switch (definition?.type) {
    case 'object':
      return first === undefined ? Object.keys(definition.shape) : keysAt(definition.shape[first], rest);
    case 'array':
      return keysAt(definition.element, rest);
    case 'record':
      return keysAt(definition.valueType, rest);
    case 'union':
      return [...new Set(definition.options.flatMap((option) => keysAt(option, path)))];
    case 'optional':
    case 'nullable':
      return keysAt(definition.innerType, path);
    case 'lazy':
      return keysAt(definition.getter(), path);
    default:
      return [];
  }
}

const TYPES: Readonly<Record<string, string>> = {
  string: 'a string',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list, such as [a, b]',
  object: 'a mapping',
  record: 'a mapping',
};
const UNITS: Readonly<Record<string, string>> = { string: ' character(s)', array: ' element(s)' };

/** zod/mini has no messages of its own. */
export function expectationOf(issue: z.core.$ZodIssue): string {
  if (issue.code === 'invalid_type') return TYPES[issue.expected] ?? issue.expected;
  if (issue.code === 'invalid_value') return issue.values.map((value) => JSON.stringify(value)).join(' or ');
  if (issue.code !== 'too_small' && issue.code !== 'too_big') return 'another kind of value';
  const bound = issue.code === 'too_small' ? `at least ${issue.minimum}` : `at most ${issue.maximum}`;
  return bound + (UNITS[issue.origin] ?? '');
}

/** Reports each unknown key and suggests the nearest known one. */
export function checkKeys(map: MapNode, known: readonly string[], what: string, findings: Findings, code?: Code): void {
  for (const [key, entry] of map.entries) if (!known.includes(key)) reportUnknown(entry, known, what, findings, code);
}

function reportUnknown(
  entry: Omit<Entry, 'value'>,
  known: readonly string[],
  what: string,
  findings: Findings,
  code?: Code,
) {
  const { key } = entry;
  const hint = didYouMean(key, known) ?? `keys: ${known.join(', ')}`;
  findings.add(code ?? 'UNKNOWN_KEY', `${what} has no key "${key}".`, entry, { hint });
}

/** Null if the node is missing, or an error was reported. */
export function asMap(node: TreeNode | null, what: string, findings: Findings, code?: Code): MapNode | null {
  if (node === null || node.kind === 'map') return node;
  return findings.add(code ?? 'INVALID_VALUE', `${what} must be a mapping, not ${describe(node)}.`, node);
}

/** Numbers and booleans become their text. Null: an error was reported. */
export function literalText(node: TreeNode, what: string, findings: Findings): string | null {
  if (node.kind === 'scalar' && node.value !== null && node.value !== '') return String(node.value);
  return findings.mustBe(what, 'a string', node);
}

/** A node's value, with templates left as text. */
export function literalValue(node: TreeNode): Json {
  if (node.kind === 'scalar') return node.value;
  if (node.kind === 'list') return node.items.map(literalValue);
  return Object.fromEntries([...node.entries].map(([key, entry]) => [key, literalValue(entry.value)]));
}
