import type { MapNode, TreeNode } from './tree.ts';

const STEPS_PER_SLICE = 50;
const HEADING = /(?<=^|\n)workflow:[ \t]*(?:#.*)?\r?\n/;
/** The indent of the next line that is neither blank nor a comment. */
const NEXT_INDENT = /(?<=\n) *(?![ #\n]|\r\n|\r?$)/g;
const UNINDENTED_LINE = /\n(?![ #\n]|\r\n|\r?$)/g;
const DOCUMENT_MARKER = /\n(?:---|\.\.\.)/g;
const LIST_ITEM = /-(?: |\r?\n|\r?$)/y;

interface Range {
  readonly start: number;
  readonly end: number;
}

/**
 * Reads a block-style `workflow:` list in slices, which takes a third of the memory. Null if the text has another
 * shape, or a slice is not valid on its own; the caller then reads it whole.
 */
export function readInSlices(text: string, read: (range: Range) => TreeNode | null): MapNode | null {
  const slices = cutWorkflow(text);
  const head = slices && read(slices.head);
  if (slices === null || head?.kind !== 'map') return null;
  const items: TreeNode[] = [];
  for (const range of slices.items) {
    const part = read(range);
    if (part?.kind !== 'list') return null;
    for (const item of part.items) items.push(item);
  }
  const workflow = head.entries.get('workflow');
  if (workflow?.value.kind !== 'scalar') return null;
  const list: TreeNode = { ...workflow.value, kind: 'list', items };
  const entries = new Map(head.entries).set('workflow', { ...workflow, value: list });
  if (slices.tail.start === text.length) return { ...head, entries };
  const tail = read(slices.tail);
  if (tail?.kind !== 'map' || [...tail.entries.keys()].some((key) => entries.has(key))) return null;
  return { ...head, entries: new Map([...entries, ...tail.entries]) };
}

/** Cuts between the workflow's entries. Null if there are too few, or the text may hold several documents. */
export function cutWorkflow(text: string): { head: Range; items: readonly Range[]; tail: Range } | null {
  const first = firstEntry(text);
  if (first === null || search(text, DOCUMENT_MARKER, first.start) !== null) return null;
  const end = endOfList(text, first);
  const starts = entryStarts(text, first, end);
  if (starts.length <= STEPS_PER_SLICE) return null;
  const cuts = starts.filter((_, index) => index % STEPS_PER_SLICE === 0);
  const items = cuts.map((start, index) => ({ start, end: cuts[index + 1] ?? end }));
  return { head: { start: 0, end: first.start }, items, tail: { start: end, end: text.length } };
}

/** The line of the workflow's first entry. Its other entries have the same indent. */
interface FirstEntry {
  readonly start: number;
  readonly indent: string;
}

/** Null unless a block-style list follows the `workflow:` line. */
function firstEntry(text: string): FirstEntry | null {
  const heading = HEADING.exec(text);
  const line = heading && search(text, NEXT_INDENT, heading.index + heading[0].length);
  if (line === null) return null;
  const [indent] = line;
  return isListItem(text, line.index + indent.length) ? { start: line.index, indent } : null;
}

/** The list ends before the first line that has no indent and is none of its entries. */
function endOfList(text: string, { start, indent }: FirstEntry): number {
  for (let from = start; ;) {
    const lineBreak = search(text, UNINDENTED_LINE, from);
    if (lineBreak === null) return text.length;
    from = lineBreak.index + 1;
    if (indent !== '' || !isListItem(text, from)) return from;
  }
}

function entryStarts(text: string, { start, indent }: FirstEntry, end: number): readonly number[] {
  const opening = `\n${indent}-`;
  const starts: number[] = [];
  for (let at = start - 1; at !== -1 && at + 1 < end; at = text.indexOf(opening, at + 1))
    if (isListItem(text, at + 1 + indent.length)) starts.push(at + 1);
  return starts;
}

function isListItem(text: string, offset: number): boolean {
  return search(text, LIST_ITEM, offset) !== null;
}

function search(text: string, pattern: RegExp, from: number): RegExpExecArray | null {
  pattern.lastIndex = from;
  return pattern.exec(text);
}
