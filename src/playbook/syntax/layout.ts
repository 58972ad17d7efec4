// The layout that `infra fmt` gives a playbook, and that `import` writes.

import { isMap, type YAMLMap, type YAMLSeq } from 'yaml';
import { ROOT_KEYS, SHORT_KEYS, STEP_KEYS, TOOL_KEYS } from './keys.ts';

/** `x-*` keys come early, because they often hold anchors. */
export const ROOT_ORDER = Object.keys(ROOT_KEYS).flatMap((key) => (key === 'metadata' ? [key, 'x-*'] : [key]));
export const STEP_ORDER = Object.keys(STEP_KEYS).flatMap((key) =>
  key === 'tool' ? [key, ...Object.keys(SHORT_KEYS)] : [key],
);
export const TOOL_ORDER = Object.keys(TOOL_KEYS).flatMap((key) => (key === 'reconcile' ? [key, 'prune'] : [key]));

/** The column at which a folded block is wrapped. */
export const BLOCK_WIDTH = 120;

/** On one line, a collection reads `{ a: 1 }` or `[a, b]`. */
export function padFlow(node: YAMLMap | YAMLSeq): void {
  // The library has one padding for both kinds.
  const flowCollectionPadding = isMap(node) ? ' ' : '';
  const write = node.toString.bind(node);
  node.toString = (context, ...callbacks) => write(context && { ...context, flowCollectionPadding }, ...callbacks);
}
