// `NAME:` without a value is none in YAML. A template that fails on it may lie in a module, far from the file to edit.

import { isCollection } from '../../core/secrets/secret.ts';
import { memberAt } from '../../core/value-paths.ts';
import { onceWeakly } from '../../core/values/value.ts';
import { childrenOf, type Entry, scalarOf, type TreeNode } from '../yaml/tree.ts';
import type { Iterators } from './list-element-loops.ts';

/** The blank entry of a map at which a loop stands, if any. It has a place if the `trees` have only one such entry. */
export function blankEntry(iter: Iterators, trees: readonly TreeNode[]) {
  for (const element of Object.values(iter ?? {})) {
    const [key, value] = isCollection(element) ? [memberAt(element, ['key']), memberAt(element, ['value'])] : [];
    if (typeof key !== 'string' || value !== null) continue;
    const places = trees.flatMap((tree) => blanksIn(tree).get(key) ?? []);
    return { key, place: places.length === 1 ? places[0] : undefined };
  }
  return null;
}

/** A file may have thousands, so it is searched once. */
const blanksIn = onceWeakly((tree: TreeNode) => Map.groupBy(blankEntriesOf(tree), ({ key }) => key));

function blankEntriesOf(node: TreeNode): readonly Entry[] {
  const own = node.kind === 'map' ? [...node.entries.values()].filter(({ value }) => scalarOf(value) === null) : [];
  return [...own, ...childrenOf(node).flatMap(([, inner]) => blankEntriesOf(inner))];
}
