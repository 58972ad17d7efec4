// Changes values of a YAML text in place. Every byte outside a changed value stays.
import {
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  parseDocument,
  type Scalar,
  stringify,
  visit,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';
import type { EditedPassage } from '../../core/documents/playbook-edit.ts';
import { decodeText, encodingOf } from '../../core/text/text-encoding.ts';
import { isJsonObject, type Json } from '../../core/values/value.ts';
import type { TreeNode } from '../yaml/tree.ts';

/** A map can also be named by the place of one of its keys. */
export type NodePlace = Pick<TreeNode, 'kind' | 'origin' | 'offset'>;

/** `node` is the value to replace, or the collection that loses or gains a member. */
export type NodeEdit = { readonly node: NodePlace } & (
  | { readonly kind: 'replace'; readonly value: Json }
  /** Changes a part of a string. The splice counts in the text as it is read. */
  | { readonly kind: 'splice'; readonly splice: Splice }
  | { readonly kind: 'remove'; readonly key: string | number }
  /** In a list, the value goes before the element at `key`. In a map, it goes last, or before the key `before`. */
  | {
      readonly kind: 'insert';
      readonly key: string | number;
      readonly value: Json;
      readonly before?: string | undefined;
    }
);

/** Puts `text` in place of the characters from `start` up to `end`. */
export interface Splice {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

type Collection = YAMLMap | YAMLSeq;
type Span = Pick<Splice, 'start' | 'end'>;

interface Reshaping {
  readonly members: readonly Span[];
  readonly removed: ReadonlySet<number>;
  /** `value`, or `key: value`. Only a block map's may have several lines. */
  readonly inserted: readonly { readonly before: number; readonly text: string }[];
}

export function spliced(text: string, splices: readonly Splice[]): string {
  let [result, copied] = ['', 0];
  for (const splice of splices.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    result += text.slice(copied, Math.max(copied, splice.start)) + splice.text;
    copied = Math.max(copied, splice.end);
  }
  return result + text.slice(copied);
}

/** The runs of whole lines that the splices change, in order. */
export function editedPassages(text: string, splices: readonly Splice[]): readonly EditedPassage[] {
  const runs: { start: number; end: number; readonly splices: Splice[] }[] = [];
  for (const splice of splices.toSorted((a, b) => a.start - b.start)) {
    const last = runs.at(-1);
    const isInLast = last !== undefined && splice.start <= last.end;
    const lineEnd = isInLast && splice.end <= last.end ? last.end : text.indexOf('\n', splice.end);
    const end = lineEnd === -1 ? text.length : lineEnd;
    if (isInLast) {
      last.end = end;
      last.splices.push(splice);
    } else runs.push({ start: splice.start && text.lastIndexOf('\n', splice.start - 1) + 1, end, splices: [splice] });
  }
  const linesOf = (part: string) => part.split('\n').map((one) => one.replace(/\r$/, ''));
  let [line, counted] = [1, 0];
  return runs.map(({ start, end, splices: own }) => {
    line += linesOf(text.slice(counted, start)).length - 1;
    counted = start;
    const shifted = own.map((splice) => ({ ...splice, start: splice.start - start, end: splice.end - start }));
    const before = text.slice(start, end);
    return { line, before: linesOf(before), after: linesOf(spliced(before, shifted)) };
  });
}

/** Keeps the file's encoding, byte order mark and line ends. Null if the bytes do not read as `text`. */
export function splicedBytes(bytes: Buffer, text: string, splices: readonly Splice[]): Buffer | null {
  if (decodeText(bytes) !== text) return null;
  const encoding = encodingOf(bytes);
  const raw = new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes);
  const markLength = raw.length - text.length;
  const joined = raw.slice(0, markLength) + spliced(raw.slice(markLength), splices);
  // Decoding has turned lone carriage returns into line feeds, so that is what new lines end in.
  const result = raw.includes('\r') && !raw.includes('\n') ? joined.replaceAll('\n', '\r') : joined;
  if (encoding === 'utf-8') return Buffer.from(result);
  return encoding === 'utf-16le' ? Buffer.from(result, 'utf16le') : Buffer.from(result, 'utf16le').swap16();
}

export class YamlText {
  readonly #text: string;
  readonly #lineEnd: string;
  /** Other tools may read the file as JSON, so it stays JSON. */
  readonly #isJson: boolean;
  /** By kind and offset, since a block mapping starts where its first key does. */
  readonly #nodes = new Map<string, Node>();
  readonly #pairOf = new Map<unknown, Pair>();

  constructor(text: string) {
    this.#text = text;
    this.#lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
    this.#isJson = isJson(text);
    if (!this.#isJson) this.#parse(text);
  }

  #parse(text: string): void {
    this.#nodes.clear();
    this.#pairOf.clear();
    // The text has been read already, and the check of a large map's keys takes quadratic time.
    visit(parseDocument(text, { uniqueKeys: false }), {
      Pair: (_, pair) => void this.#pairOf.set(pair.value, pair),
      Node: (role, node) => {
        const kind = isMap(node) ? 'map' : isSeq(node) ? 'list' : 'scalar';
        if (role !== 'key') this.#nodes.set(`${kind} ${spanOf(node).start}`, node);
        for (const pair of isMap(node) ? node.items : []) this.#nodes.set(`map ${spanOf(pair).start}`, node);
      },
    });
  }

  /** An edit that fits no node of the text gives no splice. The caller checks the result by reading it. */
  splicesFor(edits: readonly NodeEdit[]): readonly Splice[] {
    const offsets = edits.map(({ node }) => node.offset);
    if (this.#isJson) this.#parse(onlyAround(offsets, this.#text));
    return [...Map.groupBy(edits, ({ node }) => this.#nodes.get(`${node.kind} ${node.offset}`))].flatMap(
      ([node, own]) => {
        const replacement = own.find((edit) => edit.kind === 'replace');
        if (node !== undefined && replacement !== undefined) return this.#replace(node, replacement.value);
        const parts = own.flatMap((edit) => (edit.kind === 'splice' ? edit.splice : []));
        if (isScalar(node) && parts.length > 0) return this.#replace(node, spliced(String(node.value), parts));
        if (!isCollection(node)) return [];
        const reshaping = this.#reshapingOf(node, own);
        return node.flow
          ? reshapeFlow(spanOf(node), reshaping, this.#commaIn(node, reshaping))
          : this.#reshapeBlock(node, reshaping);
      },
    );
  }

  #flowText(value: Json): string {
    return flowText(value, this.#isJson);
  }

  /** In JSON, a new member gets a line of its own if the first one has. In YAML, a comment may end that line. */
  #commaIn(collection: Collection, { members: [first] }: Reshaping): string {
    const gap = this.#isJson && first !== undefined ? this.#text.slice(spanOf(collection).start + 1, first.start) : '';
    return gap.includes('\n') ? `,${gap}` : ', ';
  }

  #replace(node: Node, value: Json): readonly Splice[] {
    const span = this.#trimmed(spanOf(node));
    if (this.#isJson || !isScalar(node) || typeof value !== 'string') return [{ ...span, text: this.#flowText(value) }];
    const isBlock = node.type === 'BLOCK_LITERAL' || node.type === 'BLOCK_FOLDED';
    return [{ ...span, text: isBlock ? this.#blockText(span, value) : textLike(node, value) }];
  }

  /** Keeps the old block's indentation, and the comment behind its indicator. */
  #blockText({ start, end }: Span, value: string): string {
    const [header = '', ...body] = this.#text.slice(start, end).split(/\r?\n/);
    const comment = header.replace(/^\S+/, '');
    const indent = /^ +/.exec(body.find((line) => line.trim() !== '') ?? '')?.[0];
    const content = value.replace(/\n$/, '');
    const fitsBlock = indent !== undefined && /^\S[\P{Cc}\n\t]*$/u.test(content) && !content.endsWith('\n');
    if (!fitsBlock) return JSON.stringify(value) + comment;
    const lines = content.split('\n').map((line) => line && indent + line);
    return [(content === value ? '|-' : '|') + comment, ...lines].join(this.#lineEnd);
  }

  #reshapingOf(collection: Collection, edits: readonly NodeEdit[]): Reshaping {
    const items: readonly unknown[] = collection.items;
    const indexOf = (key: string | number) =>
      isSeq(collection) ? Number(key) : items.findIndex((item) => isPair(item) && String(item.key) === key);
    const inserted = edits.flatMap((edit) => {
      if (edit.kind !== 'insert') return [];
      if (isSeq(collection)) return { before: Number(edit.key), text: this.#flowText(edit.value) };
      const [key, { value }] = [String(edit.key), edit];
      const text = collection.flow ? `${this.#flowText(key)}: ${this.#flowText(value)}` : blockEntry(key, value);
      // The first key of a list's element shares its line with the element's dash.
      const next = edit.before === undefined ? -1 : indexOf(edit.before);
      return { before: next > 0 ? next : items.length, text };
    });
    return {
      members: items.map((item) => this.#trimmed(spanOf(item))),
      removed: new Set(edits.flatMap((edit) => (edit.kind === 'remove' ? indexOf(edit.key) : []))),
      inserted,
    };
  }

  #reshapeBlock(collection: Collection, { members, removed, inserted }: Reshaping): readonly Splice[] {
    const { start } = spanOf(collection);
    const lead = ' '.repeat(start - this.#lineStart(start)) + (isSeq(collection) ? '- ' : '');
    const [startsFile, firstKept] = [this.#lineStart(start) === 0, members.findIndex((_, at) => !removed.has(at))];
    const removals = members.flatMap((member, index) => {
      if (!removed.has(index)) return [];
      const lineStart = this.#lineStart(member.start);
      const next = members[index + 1];
      // The first key of a list's element shares its line with the element's dash.
      const followsDash = isMap(collection) && this.#text.slice(lineStart, member.start).trim() !== '';
      if (followsDash && next !== undefined) return { start: member.start, end: next.start, text: '' };
      // The first line of a file has no line end before it to go with it.
      if (startsFile && index < firstKept) return { start: lineStart, end: this.#nextLine(member.end), text: '' };
      return { start: this.#endOfLineBefore(lineStart), end: this.#endOfLine(member.end), text: '' };
    });
    const insertions = inserted.map(({ before, text }) => {
      const next = members[before];
      const lines = lead + text.replaceAll('\n', this.#lineEnd + lead);
      if (startsFile && before === 0) return { start: 0, end: 0, text: lines + this.#lineEnd };
      const at = next ? this.#endOfLineBefore(this.#lineStart(next.start)) : this.#endOfLine(members.at(-1)?.end ?? 0);
      return { start: at, end: at, text: this.#lineEnd + lines };
    });
    const isEmptied = removals.length === members.length && insertions.length === 0;
    return [...removals, ...insertions, ...(isEmptied ? this.#writeEmpty(collection) : [])];
  }

  /** A block collection without members would read as null. */
  #writeEmpty(collection: Collection): readonly Splice[] {
    const key = this.#pairOf.get(collection)?.key;
    if (key === undefined) return [];
    const at = this.#text.indexOf(':', spanOf(key).end) + 1;
    return [{ start: at, end: at, text: isSeq(collection) ? ' []' : ' {}' }];
  }

  /** The range of a block includes the line ends behind it. */
  #trimmed({ start, end }: Span): Span {
    return { start, end: start + this.#text.slice(start, end).trimEnd().length };
  }

  #lineStart(offset: number): number {
    return offset && this.#text.lastIndexOf('\n', offset - 1) + 1;
  }

  #nextLine(offset: number): number {
    return this.#text.indexOf('\n', offset) + 1;
  }

  #endOfLine(offset: number): number {
    const next = this.#text.indexOf('\n', offset);
    return next === -1 ? this.#text.length : this.#endOfLineBefore(next + 1);
  }

  #endOfLineBefore(lineStart: number): number {
    return Math.max(0, lineStart - (this.#text[lineStart - 2] === '\r' ? 2 : 1));
  }
}

function reshapeFlow(brackets: Span, { members, removed, inserted }: Reshaping, comma: string): readonly Splice[] {
  const lastKept = members.findLastIndex((_, index) => !removed.has(index));
  const removals = members
    .slice(0, Math.max(0, lastKept))
    .flatMap(({ start }, index) =>
      removed.has(index) ? { start, end: members[index + 1]?.start ?? 0, text: '' } : [],
    );
  const insertions = inserted.flatMap(({ before, text }) => {
    const start = before <= lastKept ? members[before]?.start : undefined;
    return start === undefined ? [] : { start, end: start, text: text + comma };
  });
  // The members behind the last kept one go together with the comma before them.
  const start = members[lastKept]?.end ?? members[0]?.start ?? brackets.start + 1;
  const appended = inserted.filter(({ before }) => before > lastKept).map(({ text }) => text);
  const text = (lastKept === -1 ? appended : ['', ...appended]).join(comma);
  return [...removals, ...insertions, { start, end: members.at(-1)?.end ?? start, text }];
}

const STRING_OR_BRACKET = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}]/g;

/** Blanks the insides of the lists and maps that hold none of the offsets. Parsing a large export takes gigabytes. */
function onlyAround(offsets: readonly number[], json: string): string {
  const [open, blanks]: [number[], Span[]] = [[], []];
  for (const { 0: token, index: end } of json.matchAll(STRING_OR_BRACKET)) {
    if (token === '[' || token === '{') open.push(end);
    const start = token === ']' || token === '}' ? open.pop() : undefined;
    if (start === undefined || offsets.some((offset) => start <= offset && offset < end)) continue;
    blanks.length = blanks.findLastIndex((earlier) => earlier.start <= start) + 1;
    blanks.push({ start: start + 1, end });
  }
  return spliced(
    json,
    blanks.map(({ start, end }) => ({ start, end, text: ' '.repeat(end - start) })),
  );
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function spanOf(item: unknown): Span {
  if (isPair(item)) return { start: spanOf(item.key).start, end: spanOf(item.value ?? item.key).end };
  const [start = 0, end = 0] = (isNode(item) && item.range) || [];
  return { start, end };
}

/** Keeps the old value's quotes where they can hold the new one. */
function textLike({ type, value: old }: Scalar, value: string): string {
  // Plain text can have braces only outside of a flow collection.
  const arePlainTemplates = type === 'PLAIN' && String(old).includes('{{') && value.includes('{{');
  if (arePlainTemplates && stringify(value, { lineWidth: 0 }) === `${value}\n`) return value;
  if (type === 'QUOTE_SINGLE' && !/\p{Cc}/u.test(value)) return `'${value.replaceAll("'", "''")}'`;
  return type === 'PLAIN' ? flowText(value, false) : JSON.stringify(value);
}

/** A map's members, and the maps of a list, each get a line. */
function blockEntry(key: string, value: Json): string {
  const members = isJsonObject(value) ? Object.entries(value).map(([name, member]) => blockEntry(name, member)) : [];
  const elements = Array.isArray(value) && value.some(isJsonObject) ? value : [];
  const lines = [...members, ...elements.map((element) => `- ${flowText(element, false)}`)].join('\n');
  return `${flowText(key, false)}:${lines === '' ? ` ${flowText(value, false)}` : `\n${lines}`.replaceAll('\n', '\n  ')}`;
}

/** One line that is valid in a block and in a flow collection. */
export function flowText(value: Json, asJson: boolean): string {
  const textOf = (part: Json) => flowText(part, asJson);
  if (Array.isArray(value)) return `[${value.map(textOf).join(', ')}]`;
  if (typeof value === 'string' && !asJson && needsNoQuotes(value)) return value;
  if (!isJsonObject(value)) return JSON.stringify(value);
  const members = Object.entries(value).map(([key, member]) => `${textOf(key)}: ${textOf(member)}`);
  return members.length === 0 ? '{}' : `{ ${members.join(', ')} }`;
}

/** `on` and `1:30` get quotes too, since tools that read YAML 1.1 take them for a boolean and a number. */
function needsNoQuotes(text: string): boolean {
  const isPlainIn = (version: '1.1' | '1.2') => stringify(text, { version, lineWidth: 0 }) === `${text}\n`;
  return !/[,[\]{}\n]/.test(text) && isPlainIn('1.1') && isPlainIn('1.2');
}
