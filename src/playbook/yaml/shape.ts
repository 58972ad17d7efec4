import type { Code } from '../../core/diagnostics.ts';
import { didYouMean } from '../../core/nearest.ts';
import type { Json } from '../../core/value.ts';
import type { Findings } from './findings.ts';
import { describe, type MapNode, nodeAt, type Place, type TreeNode } from './tree.ts';

/** The fields of a zod issue that messages use. */
interface Issue {
  readonly code?: string;
  readonly message: string;
  readonly path: readonly PropertyKey[];
  readonly keys?: readonly string[];
  readonly expected?: string;
  readonly origin?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly values?: readonly unknown[];
}

export interface Schema<T> {
  safeParse(
    value: unknown,
    context: { error: () => string },
  ): { success: true; data: T } | { success: false; error: { readonly issues: readonly unknown[] } };
}

/** Marks an issue whose schema has no message of its own, whichever locale zod has loaded. */
const NO_MESSAGE = 'no message';

/** Reports each violation of the schema at its position. `keys` are suggested for a misspelt key. */
export function checkShape<T>(
  schema: Schema<T>,
  value: Json,
  node: TreeNode,
  keys: readonly string[],
  what: string,
  findings: Findings,
  code: Code = 'INVALID_VALUE',
): T | null {
  const result = schema.safeParse(value, { error: () => NO_MESSAGE });
  if (result.success) return result.data;
  for (const issue of result.error.issues as readonly Issue[]) addIssue(issue, node, keys, what, findings, code);
  return null;
}

function addIssue(
  issue: Issue,
  node: TreeNode,
  keys: readonly string[],
  what: string,
  findings: Findings,
  code: Code,
): void {
  const path = issue.path.map(String);
  const place = nodeAt(node, path);
  if (issue.code === 'unrecognized_keys') {
    for (const key of issue.keys ?? []) {
      const entry = place.kind === 'map' ? place.entries.get(key) : undefined;
      const hint = didYouMean(key, keys) ?? (path.length === 0 ? `keys: ${keys.join(', ')}` : null);
      findings.add(
        code === 'INVALID_VALUE' ? 'UNKNOWN_KEY' : code,
        `${[what, ...path].join('.')} has no key "${key}".`,
        entry ?? place,
        { hint },
      );
    }
    return;
  }
  const isMissing = path.length > 0 && place.kind === 'map' && place === nodeAt(node, path.slice(0, -1));
  const found = isMissing ? 'but it is missing' : `not ${describe(place)}`;
  const problem = issue.message === NO_MESSAGE ? expectation(issue, found) : lowerFirst(issue.message);
  findings.add(code, `${[what, ...path].join('.')}: ${problem}.`, place);
}

const TYPES: Readonly<Record<string, string>> = {
  string: 'a text',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list, such as [a, b]',
  object: 'a mapping',
  record: 'a mapping',
};

/** zod/mini has no messages of its own. */
function expectation({ expected, origin, minimum, maximum, values }: Issue, found: string): string {
  if (expected !== undefined) return `expected ${TYPES[expected] ?? expected}, ${found}`;
  if (values !== undefined) return `expected one of ${values.join(', ')}`;
  const unit = origin === 'string' ? ' character(s)' : origin === 'array' ? ' element(s)' : '';
  if (minimum !== undefined) return `expected at least ${minimum}${unit}`;
  return maximum === undefined ? `expected another form, ${found}` : `expected at most ${maximum}${unit}`;
}

function lowerFirst(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1).replace(/\.$/, '');
}

/** Reports each unknown key and suggests the nearest known one. */
export function checkKeys(
  map: MapNode,
  known: ReadonlySet<string>,
  what: string,
  findings: Findings,
  code: Code = 'UNKNOWN_KEY',
): void {
  for (const [key, entry] of map.entries) {
    if (known.has(key)) continue;
    const hint = didYouMean(key, known) ?? `keys: ${[...known].join(', ')}`;
    findings.add(code, `${what} has no key "${key}".`, entry, { hint });
  }
}

/** Null: an error was reported. */
export function asMap(node: TreeNode, what: string, findings: Findings, code: Code = 'INVALID_VALUE'): MapNode | null {
  if (node.kind === 'map') return node;
  findings.add(code, `${what} must be a mapping, not ${describe(node)}.`, node);
  return null;
}

/** Numbers and booleans become their text. Null: an error was reported. */
export function literalText(node: TreeNode, what: string, findings: Findings): string | null {
  if (node.kind === 'scalar' && node.value !== null && node.value !== '') return String(node.value);
  findings.add('INVALID_VALUE', `${what} must be a text, not ${describe(node)}.`, node);
  return null;
}

/** A node's value, with templates left as text. */
export function literalValue(node: TreeNode): Json {
  if (node.kind === 'scalar') return node.value;
  if (node.kind === 'list') return node.items.map(literalValue);
  return Object.fromEntries([...node.entries].map(([key, entry]) => [key, literalValue(entry.value)]));
}

export function missingKey(
  findings: Findings,
  what: string,
  key: string,
  place: Place,
  hint: string | null = null,
): void {
  findings.add('MISSING_KEY', `${what} lacks the key "${key}".`, place, { hint });
}

/** Builds a schema at its first use, which keeps that work out of the start-up. */
export function lazily<T>(build: () => Schema<T>): Schema<T> {
  let schema: Schema<T> | undefined;
  return {
    safeParse: (...all) => {
      schema ??= build();
      return schema.safeParse(...all);
    },
  };
}
