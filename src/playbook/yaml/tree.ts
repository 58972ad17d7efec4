import type { SourcePosition } from '../../core/diagnostics.ts';
import { withText } from '../../core/text/source-text.ts';
import { Decimal } from '../../core/values/decimal.ts';
import type { Json } from '../../core/values/value.ts';

/** The file that nodes come from. Turns offsets into lines and columns (UTF-16 units), both from 1. */
export class Origin {
  readonly file: string;
  readonly #text: string;
  readonly #starts: number[] = [0];
  #aliases: ReadonlySet<string> | undefined;

  constructor(file: string, text: string) {
    this.file = file;
    this.#text = text;
    for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) this.#starts.push(at + 1);
  }

  /** Whether the text has `*name` anywhere, even in a string or a comment. */
  mayHaveAlias(name: string): boolean {
    this.#aliases ??= new Set(this.#text.match(/\*[^\s,[\]{}*]+/g));
    return this.#aliases.has(`*${name}`);
  }

  position(offset: number): SourcePosition {
    let low = 0;
    let high = this.#starts.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.#starts[middle] ?? 0) <= offset) low = middle;
      else high = middle - 1;
    }
    return withText({ file: this.file, line: low + 1, column: offset - (this.#starts[low] ?? 0) + 1 }, this.#text);
  }
}

export interface SourceLocation {
  readonly origin: Origin;
  readonly offset: number;
}

interface NodeBase extends SourceLocation {
  /** The number of nodes in this subtree, with aliases expanded. */
  readonly size: number;
  readonly depth: number;
  /** Default labels. If both nodes render to maps, this node's entries are added to those. */
  readonly beneath?: TreeNode;
}

/** A number that parsing would alter (0123, 1e3, 1.0, integers above 2^53) is kept as its source text. */
export interface ScalarNode extends NodeBase {
  readonly kind: 'scalar';
  readonly value: string | number | boolean | null;
  /** Set if `value` is the text of a number, such as 0.50, that templates compute with. */
  readonly decimal?: Decimal;
  /** The default that this node replaced. It counts again if the node renders to `omit`. */
  readonly overrides?: TreeNode;
}

/** A mapping's entry. Its place is that of the key. */
export interface Entry extends SourceLocation {
  readonly key: string;
  readonly value: TreeNode;
}

export interface MapNode extends NodeBase {
  readonly kind: 'map';
  readonly entries: ReadonlyMap<string, Entry>;
}

export interface ListNode extends NodeBase {
  readonly kind: 'list';
  readonly items: readonly TreeNode[];
}

/** Parsed YAML with positions. Keys are checked and aliases resolved. */
export type TreeNode = ScalarNode | MapNode | ListNode;

export function positionOf(place: SourceLocation): SourcePosition {
  return place.origin.position(place.offset);
}

/** An error at this position quotes no line of the file. */
export function positionWithoutText(place: SourceLocation): SourcePosition {
  const { file, line, column } = positionOf(place);
  return { file, line, column };
}

export function positionText(place: SourceLocation): string {
  const { file, line, column } = positionOf(place);
  return `${file}:${line}:${column}`;
}

export function scalarNode(value: ScalarNode['value'] | Decimal, { origin, offset }: SourceLocation): ScalarNode {
  if (value instanceof Decimal) return { ...scalarNode(String(value), { origin, offset }), decimal: value };
  return { kind: 'scalar', value, origin, offset, size: 1, depth: 1 };
}

export function mapNode(entries: readonly Entry[], { origin, offset }: SourceLocation): MapNode {
  const byKey = new Map(entries.map((entry) => [entry.key, entry]));
  return { kind: 'map', entries: byKey, origin, offset, size: 1, depth: 1 };
}

export function childrenOf(node: TreeNode): readonly (readonly [string | number, TreeNode])[] {
  if (node.kind === 'scalar') return [];
  return node.kind === 'list' ? [...node.items.entries()] : [...node.entries].map(([key, { value }]) => [key, value]);
}

/** The deepest node that exists along a path. */
export function nodeAt(node: TreeNode, [key, ...rest]: readonly (string | number)[]): TreeNode {
  if (key === undefined || node.kind === 'scalar') return node;
  const next = node.kind === 'map' ? child(node, String(key)) : node.items[Number(key)];
  return next ? nodeAt(next, rest) : node;
}

/** Null if the node is not a mapping, or lacks the key. */
export function child(node: TreeNode | null, key: string): TreeNode | null {
  return entryOf(node, key)?.value ?? null;
}

export function entryOf(node: TreeNode | null, key: string): Entry | undefined {
  return node?.kind === 'map' ? node.entries.get(key) : undefined;
}

/** The node at a path of keys. Unlike with `child`, an empty value counts as missing. */
export function filled(node: TreeNode | null, ...path: readonly string[]): TreeNode | null {
  const found = path.reduce(child, node);
  return scalarOf(found) === null ? null : found;
}

export function scalarOf(node: TreeNode | null): ScalarNode['value'] | undefined {
  return node?.kind === 'scalar' ? node.value : undefined;
}

/** Describes a node for messages: `a list`, `the text "x"`. */
export function describe(node: TreeNode): string {
  if (node.kind === 'scalar') return describeValue(node.value);
  return node.kind === 'map' ? 'a mapping' : 'a list';
}

export function describeValue(value: Json): string {
  if (value === null) return 'nothing';
  if (typeof value === 'object') return Array.isArray(value) ? 'a list' : 'a mapping';
  if (typeof value !== 'string') return String(value);
  // It may be the text of a file under `files`, such as a .env file or a token.
  if (/\n|\w ?=/.test(value)) return 'a string';
  return `the string ${JSON.stringify(value.length <= 60 ? value : `${value.slice(0, 60)}...`)}`;
}

export function mayOmit(node: TreeNode): boolean {
  const text = scalarOf(node);
  return typeof text === 'string' && text.includes('omit') && text.includes('{{');
}

/** `over` wins. Nested maps are merged, except under the top-level keys in `whole`. */
export function mergeMaps(under: MapNode, over: MapNode, whole: ReadonlySet<string> = new Set()): MapNode {
  const entries = new Map(under.entries);
  for (const [key, entry] of over.entries) {
    const below = entries.get(key)?.value;
    const merges = below?.kind === 'map' && entry.value.kind === 'map' && !whole.has(key);
    if (merges) entries.set(key, { ...entry, value: mergeMaps(below, entry.value) });
    else if (below && entry.value.kind === 'scalar' && mayOmit(entry.value))
      entries.set(key, { ...entry, value: { ...entry.value, overrides: below } });
    else entries.set(key, entry);
  }
  return { ...over, entries };
}
