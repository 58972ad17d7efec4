// A tree takes several times the memory of the values, and a plan reads few places of a large export. So `JSON.parse`
// makes the values, one pass over the text finds their lists and maps, and other nodes are made when someone asks.
import type { Decimal } from '../../core/values/decimal.ts';
import { isJsonObject, type Json } from '../../core/values/value.ts';
import type { Findings } from './diagnostic-collector.ts';
import { isRefusedKey, MAX_DEPTH, numberOrText, refuseKey, refuseRepeatedKey } from './reader-rules.ts';
import {
  type Entry,
  type ListNode,
  type MapNode,
  type Origin,
  type ScalarNode,
  scalarNode,
  type TreeNode,
} from './tree.ts';

/** Bounds the memory of `JSON.parse`. A file with more values also has too many tokens for the full reader. */
const MAX_VALUES = 5_000_000;
/** The white space and punctuation between keys and values. */
const GAP = /[ \t\r\n,:]*/y;
/** A number, `true`, `false` or `null`. */
const WORD = /[\w.+-]*/y;

/** A list or a map, as `JSON.parse` made it. */
type Collection = Record<string | number, Json | Decimal>;
/** Gets a member's key or index, and the offsets of its key and value. Returns where the value ends. */
type Visitor = (key: string | number, keyStart: number, start: number) => number;

/** Null: an error was reported. Undefined: the text is not JSON, or is past a limit, and must be read as YAML. */
export function readLargeJson(text: string, origin: Origin, findings: Findings): TreeNode | null | undefined {
  const start = text.search(/[^ \t\r\n]/);
  if (!opensCollection(text, start) || /\r(?!\n)/.test(text) || !isWithinLimits(text)) return undefined;
  let value: Json;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  const before = findings.reports;
  const file = new JsonFile(text, origin);
  file.index(value, start, findings);
  return findings.reports > before ? null : file.nodeOf(value);
}

export class JsonFile {
  readonly origin: Origin;
  readonly #text: string;
  /** For each collection its node, or until that is made, its offset. */
  readonly #nodes = new Map<unknown, TreeNode | number>();

  constructor(text: string, origin: Origin) {
    this.origin = origin;
    this.#text = text;
  }

  /** Undefined for anything but a list or map of this file. */
  nodeOf(value: unknown): TreeNode | undefined {
    const known = this.#nodes.get(value);
    if (typeof known !== 'number') return known;
    const node = new (Array.isArray(value) ? JsonList : JsonMap)(this, value as Collection, known);
    this.#nodes.set(value, node);
    return node;
  }

  /**
   * Checks the keys of a collection, and puts back the spelling of numbers that parsing altered. Returns where it ends.
   */
  index(value: Json | Decimal | undefined, start: number, findings: Findings): number {
    const text = this.#text;
    const keys = text[start] === '{' ? new Set<string>() : null;
    // Below a repeated key, the value is that of its last use. The tree is then dropped.
    const members = ((keys ? isJsonObject(value) : Array.isArray(value)) ? value : {}) as Collection;
    this.#nodes.set(members, start);
    return visitMembers(text, start, (key, keyStart, at) => {
      if (typeof key === 'string') {
        if (isRefusedKey(key)) {
          refuseKey(key, { origin: this.origin, offset: keyStart }, findings);
          return endOfValue(text, at);
        }
        if (keys?.has(key)) refuseRepeatedKey(key, { origin: this.origin, offset: keyStart }, findings);
        keys?.add(key);
      }
      if (opensCollection(text, at)) return this.index(members[key], at, findings);
      const scalarEnd = endOfValue(text, at);
      if (typeof members[key] === 'number') members[key] = numberOrText(text.slice(at, scalarEnd));
      return scalarEnd;
    });
  }

  /** Calls `take` for each member, in written order. */
  eachMember(
    { value, offset }: JsonNode,
    take: (node: TreeNode, key: string | number, keyStart: number) => void,
  ): void {
    visitMembers(this.#text, offset, (key, keyStart, start) => {
      const place = { origin: this.origin, offset: start };
      take(this.nodeOf(value[key]) ?? scalarNode(value[key] as ScalarNode['value'] | Decimal, place), key, keyStart);
      return endOfValue(this.#text, start);
    });
  }
}

export abstract class JsonNode {
  readonly file: JsonFile;
  readonly value: Collection;
  readonly offset: number;

  constructor(file: JsonFile, value: Collection, offset: number) {
    this.file = file;
    this.value = value;
    this.offset = offset;
  }

  get origin(): Origin {
    return this.file.origin;
  }

  /** Size and depth serve the limits on aliases, and no alias can name a data file's node. */
  get size(): number {
    return 1;
  }

  get depth(): number {
    return 1;
  }
}

class JsonList extends JsonNode implements ListNode {
  readonly kind = 'list';
  #items: TreeNode[] | undefined;

  get items(): ListNode['items'] {
    if (this.#items !== undefined) return this.#items;
    const items: TreeNode[] = [];
    this.file.eachMember(this, (item) => items.push(item));
    this.#items = items;
    return items;
  }
}

class JsonMap extends JsonNode implements MapNode {
  readonly kind = 'map';
  #entries: MapNode['entries'] | undefined;

  get entries(): MapNode['entries'] {
    if (this.#entries !== undefined) return this.#entries;
    const entries = new Map<string, Entry>();
    this.file.eachMember(this, (value, key, offset) =>
      entries.set(String(key), { key: String(key), origin: this.origin, offset, value }),
    );
    this.#entries = entries;
    return entries;
  }
}

function opensCollection(text: string, at: number): boolean {
  return text[at] === '{' || text[at] === '[';
}

/** Unlike the functions below, this one takes a string that may not be JSON. */
function isWithinLimits(text: string): boolean {
  let depth = 0;
  let values = 0;
  for (let at = 0; at < text.length && depth <= MAX_DEPTH && values <= MAX_VALUES; at += 1) {
    const char = text[at];
    if (char === '"') at = endOfString(text, at) - 1;
    else if (char === ',') values += 1;
    else if (char === '}' || char === ']') depth -= 1;
    else if (char === '{' || char === '[') {
      depth += 1;
      values += 1;
    }
  }
  return depth <= MAX_DEPTH && values <= MAX_VALUES;
}

/** Returns where the collection ends. */
function visitMembers(text: string, start: number, visit: Visitor): number {
  const isMap = text[start] === '{';
  let at = skip(GAP, text, start + 1);
  for (let index = 0; text[at] !== '}' && text[at] !== ']'; index += 1) {
    const keyEnd = isMap ? endOfString(text, at) : at;
    const key = isMap ? stringAt(text, at, keyEnd) : index;
    at = skip(GAP, text, visit(key, at, isMap ? skip(GAP, text, keyEnd) : at));
  }
  return at + 1;
}

function endOfValue(text: string, start: number): number {
  if (!opensCollection(text, start)) return text[start] === '"' ? endOfString(text, start) : skip(WORD, text, start);
  let at = start + 1;
  for (let depth = 1; depth > 0; at = text[at] === '"' ? endOfString(text, at) : at + 1) {
    if (opensCollection(text, at)) depth += 1;
    else if (text[at] === '}' || text[at] === ']') depth -= 1;
  }
  return at;
}

function endOfString(text: string, start: number): number {
  let at = start + 1;
  while (at < text.length && text[at] !== '"') at += text[at] === '\\' ? 2 : 1;
  return at + 1;
}

function stringAt(text: string, start: number, end: number): string {
  const inner = text.slice(start + 1, end - 1);
  return inner.includes('\\') ? JSON.parse(text.slice(start, end)) : inner;
}

function skip(pattern: RegExp, text: string, start: number): number {
  pattern.lastIndex = start;
  pattern.test(text);
  return pattern.lastIndex;
}
