// Reads a mapping of texts and lists of texts, as a policy is, with one pattern for each entry. A run may read hundreds
// of policies. It reports nothing: any other form is left to the other readers, whose trees this one must match.
import { type Entry, type Origin, type SourceLocation, scalarNode, type TreeNode } from './tree.ts';

/** Starts with a letter, so it is no number. It has no `#`, and no colon that would make it a key. */
const PLAIN = '[A-Za-z](?: *(?:[!"$-9;-~]|:(?=[!-~])))*';
/** A key, and then a plain text, a list, a wrapped plain text, or a literal block without blank lines. */
const ENTRY = new RegExp(
  String.raw`([A-Za-z]\w{0,99}):(?: (${PLAIN})|(\n( *)- ${PLAIN}(?:\n\4- ${PLAIN})*)|((?:\n +${PLAIN})+)| \|(-?)(\n( +)[!-~][ -~]*(?:\n\8 *[!-~][ -~]*)*))\n`,
  'y',
);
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
    const match = ENTRY.exec(text);
    const key = match?.[1] ?? '';
    const value = match && nodeOf(match, origin, base + at + key.length + ':'.length);
    if (value === null || entries.has(key) || NO_TEXT.test(key)) return null;
    entries.set(key, { key, origin, offset: base + at, value });
    size += value.size;
    depth = Math.max(depth, value.depth);
  }
  return entries.size === 0 ? null : { kind: 'map', entries, origin, offset: base + first, size, depth: depth + 1 };
}

/** `offset` is that of the character after the key's colon. */
function nodeOf(match: RegExpExecArray, origin: Origin, offset: number): TreeNode | null {
  const { 2: plain, 3: list, 4: listIndent = '', 5: wrapped, 6: chomping, 7: block = '', 8: indent = '' } = match;
  if (plain !== undefined) return plainNode(plain, origin, offset + 1);
  if (list !== undefined) return listNode(list, listIndent, origin, offset);
  if (wrapped !== undefined)
    return plainNode(wrapped.replace(/\n +/g, ' ').slice(1), origin, offset + wrapped.search(/\S/));
  const lines = block.replaceAll(`\n${indent}`, '\n').slice(1);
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
