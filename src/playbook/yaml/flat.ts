// Reads a mapping of texts and lists of texts, as a policy is, with one pattern for each entry. A run may read hundreds
// of policies. It reports nothing: any other form is left to the other readers, whose trees this one must match.
import { type Entry, type Origin, type SourceLocation, scalarNode, type TreeNode } from './tree.ts';

/** Starts with a letter, so it is no number. It has no `#`, and no colon that would make it a key. */
const PLAIN = '[A-Za-z](?: *(?:[!"$-9;-~]|:(?=[!-~])))*';
const KEY = String.raw`(?<key>[A-Za-z]\w{0,99})`;
const ON_SAME_LINE = ` (?<plain>${PLAIN})`;
const LIST = String.raw`(?<list>\n(?<listIndent> *)- ${PLAIN}(?:\n\k<listIndent>- ${PLAIN})*)`;
const WRAPPED = String.raw`(?<wrapped>(?:\n +${PLAIN})+)`;
/** Not blank. */
const BLOCK_LINE = '[!-~][ -~]*';
const BLOCK_LINES = String.raw`\n(?<blockIndent> +)${BLOCK_LINE}(?:\n\k<blockIndent> *${BLOCK_LINE})*`;
const LITERAL_BLOCK = String.raw` \|(?<chomping>-?)(?<block>${BLOCK_LINES})`;
const ENTRY = new RegExp(String.raw`${KEY}:(?:${ON_SAME_LINE}|${LIST}|${WRAPPED}|${LITERAL_BLOCK})\n`, 'y');
const LEADING_COMMENTS = /^(?:(?:#[ -~]*)?\n)*/;
const NO_TEXT = /^(?:null|true|false)$/i;
/** Keeps the pattern's backtracking within its stack. */
const MAX_LENGTH = 16 * 1024;

/** Null if the text is not flat. `start` is its place in the file. */
export function readFlat(text: string, { origin, offset: base }: SourceLocation): TreeNode | null {
  if (text.length > MAX_LENGTH) return null;
  const first = LEADING_COMMENTS.exec(text)?.[0].length ?? 0;
  const entries = new Map<string, Entry>();
  let [size, depth] = [1, 0];
  for (let at = first; at < text.length; at = ENTRY.lastIndex) {
    ENTRY.lastIndex = at;
    const parts = ENTRY.exec(text)?.groups ?? null;
    const key = parts?.['key'] ?? '';
    const value = parts && nodeOf(parts, origin, base + at + key.length + ':'.length);
    if (value === null || entries.has(key) || NO_TEXT.test(key)) return null;
    entries.set(key, { key, origin, offset: base + at, value });
    size += value.size;
    depth = Math.max(depth, value.depth);
  }
  return entries.size === 0 ? null : { kind: 'map', entries, origin, offset: base + first, size, depth: depth + 1 };
}

/** `offset` is that of the character after the key's colon. */
function nodeOf(parts: Partial<Record<string, string>>, origin: Origin, offset: number): TreeNode | null {
  const { plain, list, listIndent = '', wrapped, chomping, block = '', blockIndent = '' } = parts;
  if (plain !== undefined) return plainNode(plain, origin, offset + 1);
  if (list !== undefined) return listNode(list, listIndent, origin, offset);
  if (wrapped !== undefined)
    return plainNode(wrapped.replace(/\n +/g, ' ').slice(1), origin, offset + wrapped.search(/\S/));
  const lines = block.replaceAll(`\n${blockIndent}`, '\n').slice(1);
  return scalarNode(chomping === '-' ? lines : `${lines}\n`, { origin, offset: offset + 1 });
}

function plainNode(text: string, origin: Origin, offset: number): TreeNode | null {
  return NO_TEXT.test(text) ? null : scalarNode(text, { origin, offset });
}

function listNode(lines: string, indent: string, origin: Origin, offset: number): TreeNode | null {
  const marker = `\n${indent}- `;
  const items: TreeNode[] = [];
  let at = offset;
  for (const text of lines.split(marker).slice(1)) {
    const item = plainNode(text, origin, at + marker.length);
    if (item === null) return null;
    items.push(item);
    at += marker.length + text.length;
  }
  return { kind: 'list', items, origin, offset: offset + 1 + indent.length, size: 1 + items.length, depth: 2 };
}
