// Gives a stack a value of its own for a variable that other stacks read too.
import { isJsonObject, type Json } from '../../core/values/value.ts';
import type { Variables } from '../render/variables.ts';
import { isFromSet } from '../render/workload.ts';
import { isTemplate } from '../template/compiler.ts';
import { Missing } from '../template/path-lookup.ts';
import { holdsSecret } from '../template/secret-propagation.ts';
import { literalValue } from '../yaml/parse-with-schema.ts';
import { child, childrenOf, type TreeNode } from '../yaml/tree.ts';
import { edited, type InputEdit, type Keys } from './input-edits.ts';
import type { NodeEdit } from './splice-yaml.ts';
import type { Trace } from './trace-to-source.ts';

/** A new key in a map of the stack's workload file, or of a step's labels. Several overrides may need the same key. */
export interface Override {
  readonly kind: 'override';
  readonly node: TreeNode;
  readonly key: string;
  /** The key before which it goes. Default: it goes last. */
  readonly before?: string | undefined;
  /** The part of the workload that the key gets, before the edit. */
  readonly value: Json;
  /** Its keys start in the workload. */
  readonly edit: InputEdit;
  /** The number of the edit's keys that lead to `value`. */
  readonly depth: number;
}

/** `file` is the tree of the stack's workload file. Null if no variable on the value's way can be set there. */
export function overrideOf({ variables, workload }: Trace, edit: InputEdit, file: TreeNode): Override | null {
  if (workload === null) return null;
  const settable = variables.flatMap((keys) => settablePart({ ...edit, keys }, workload) ?? []);
  const part = settable.find(({ isDefined }) => isDefined) ?? settable[0];
  if (part === undefined) return null;
  const path = part.edit.keys.slice(0, part.length).map(String);
  let [node, depth] = [file, 0];
  for (const key of path) {
    depth += 1;
    const below = child(node, key);
    if (below === null) {
      const value = path.slice(depth).reduceRight<Json>((inner, name) => ({ [name]: inner }), part.value);
      return node.kind === 'map' ? { kind: 'override', node, key, value, edit: part.edit, depth } : null;
    }
    node = below;
  }
  return null;
}

/** A workload file is merged into maps and replaces lists. So an edit inside a list needs a copy of the whole list. */
function settablePart(edit: InputEdit, variables: Variables) {
  const { keys, kind } = edit;
  let [node, length]: [TreeNode | null, number] = [variables.trees.workload, 0];
  for (; node?.kind === 'map' && length < keys.length; length += 1) node = child(node, String(keys[length]));
  if (node === null || length === keys.length) {
    const isMapOfMaps = keys.every((key) => typeof key === 'string');
    return kind === 'replace' && isMapOfMaps
      ? { edit, length: keys.length, value: null, isDefined: node !== null }
      : null;
  }
  const list = variables.lookup('workload', keys.slice(0, length));
  const holder = keys
    .slice(length, kind === 'insert' ? -1 : undefined)
    .reduce<TreeNode | undefined>(
      (inner, key) => inner && childrenOf(inner).find(([own]) => String(own) === String(key))?.[1],
      node,
    );
  const canCopy = node.kind === 'list' && isLiteral(node) && !(list instanceof Missing) && !holdsSecret(list);
  return canCopy && holder !== undefined ? { edit, length, value: literalValue(node), isDefined: true } : null;
}

function isLiteral(node: TreeNode): boolean {
  if (node.kind === 'scalar') return !isTemplate(String(node.value)) && !isFromSet(node);
  return childrenOf(node).every(([, item]) => isLiteral(item));
}

/** One insertion for each new key. */
export function insertionsFor(overrides: readonly Override[]): readonly NodeEdit[] {
  return [...Map.groupBy(overrides, ({ node, key }) => `${node.offset} ${key}`).values()].flatMap((own) => {
    const [first] = own;
    if (first === undefined) return [];
    const edits = own.map(({ edit, depth }) => ({ ...edit, keys: edit.keys.slice(depth) as Keys }));
    const value = edited(own.map((one) => one.value).reduce(merged), edits);
    return { kind: 'insert', node: first.node, key: first.key, value, before: first.before };
  });
}

function merged(one: Json, other: Json): Json {
  if (!isJsonObject(one) || !isJsonObject(other)) return other;
  const members = Object.entries(other).map(([key, member]) => [key, merged(one[key] ?? null, member)]);
  return { ...one, ...Object.fromEntries(members) };
}
