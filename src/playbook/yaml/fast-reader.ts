// Reads the YAML that most files are written in, with js-yaml's parser. It reports nothing: a file with an error, an
// anchor, a tag or a rare form is left to the full reader, whose trees this one must match to the last offset.

// The `browser` entry has the same parser, compiled without object spread. V8 may give each result of
// `{ ...defaults, key }` a hidden class of its own, which slows the main entry after a few slices.
import {
  COLLECTION_STYLE,
  EVENT_ID,
  type Event,
  getScalarValue,
  type MappingEvent,
  parseEvents,
  SCALAR_STYLE,
  type ScalarEvent,
  type SequenceEvent,
} from 'js-yaml/browser';
import type { Decimal } from '../../core/values/decimal.ts';
import { isRefusedKey, isValueAsComment, MAX_DEPTH, numberOrText } from './reader-rules.ts';
import { type Entry, type Origin, type ScalarNode, type SourceLocation, scalarNode, type TreeNode } from './tree.ts';

/** A longer text may exceed the full reader's limit on tokens. */
const MAX_LENGTH = 3_000_000;
/** YAML allows 1,024 characters, which js-yaml doesn't check. */
const MAX_KEY_LENGTH = 1000;
/** The two libraries differ on tabs, control characters, a lone carriage return and byte order marks. */
const RARE_CHARACTER = /[^\n\r -~\u00a0-\ufefe\uff00-\ufffd]|\r(?!\n)/;
/** They also differ on directives, document markers, and a line of comment before a comma or a closing bracket. */
const RARE_LINE = /(?:^|\n)(?:%|\.\.\.| +---)|\n *#[^\n]*\n\s*[,}\]]/;
const COLON = /: */y;
/** No indentation digit or `+`, text on the first line, and no line of spaces alone. */
const ORDINARY_BLOCK = /^[|>]-?\r?\n +[^ \r\n](?!.*\n +(?:\r?\n|$))/s;
/** From its key's colon: a string that a formatter has wrapped. It is plain and has no comment, or is a quoted line. */
const WRAPPED = /^:(?:\r?\n +[A-Za-z][^\r\n#:]*(?:\r?\n +[^\s#:][^\r\n#:]*)*|\r?\n +["'][^\r\n]*)$/;

const WORDS = new Map<string, boolean | null>([
  ...['~', 'null', 'Null', 'NULL'].map((word) => [word, null] as const),
  ...['true', 'True', 'TRUE'].map((word) => [word, true] as const),
  ...['false', 'False', 'FALSE'].map((word) => [word, false] as const),
]);

/** Null if the text is not ordinary. `start` is its place in the file. */
export function readOrdinary(text: string, start: SourceLocation): TreeNode | null {
  if (text.length > MAX_LENGTH || RARE_CHARACTER.test(text) || RARE_LINE.test(text)) return null;
  let events: readonly Event[];
  try {
    events = parseEvents(text, { maxDepth: MAX_DEPTH / 2 });
  } catch {
    return null;
  }
  return new EventReader(text, events, start).document();
}

/** Each method returns null for a form that is not ordinary. */
class EventReader {
  readonly #text: string;
  readonly #events: readonly Event[];
  readonly #origin: Origin;
  readonly #base: number;
  #next = 0;
  /** The latest scalar that is WRAPPED. It is ordinary only in a block mapping. */
  #wrapped: TreeNode | null = null;

  constructor(text: string, events: readonly Event[], { origin, offset }: SourceLocation) {
    this.#text = text;
    this.#events = events;
    this.#origin = origin;
    this.#base = offset;
  }

  document(): TreeNode | null {
    const start = this.#events[this.#next++];
    if (start?.type !== EVENT_ID.DOCUMENT) return null;
    const root = this.#node(null);
    return this.#ends() && this.#next === this.#events.length && root?.kind !== 'scalar' ? root : null;
  }

  /** `colon` is the offset of the colon before a mapping's value. */
  #node(colon: number | null): TreeNode | null {
    const event = this.#events[this.#next++];
    if (event === undefined || !isBare(event)) return null;
    if (event.type === EVENT_ID.MAPPING) return this.#map(event);
    if (event.type === EVENT_ID.SEQUENCE) return this.#list(event);
    return this.#scalar(event, colon);
  }

  #ends(): boolean {
    if (this.#events[this.#next]?.type !== EVENT_ID.POP) return false;
    this.#next += 1;
    return true;
  }

  #list({ start, style }: SequenceEvent): TreeNode | null {
    const items: TreeNode[] = [];
    let size = 1;
    let depth = 0;
    while (!this.#ends()) {
      const item = this.#node(null);
      if (item === null || (style === COLLECTION_STYLE.BLOCK && this.#standsAlone(item))) return null;
      items.push(item);
      size += item.size;
      depth = Math.max(depth, item.depth);
    }
    return { kind: 'list', items, origin: this.#origin, offset: this.#base + start, size, depth: depth + 1 };
  }

  #map({ start, style }: MappingEvent): TreeNode | null {
    const entries = new Map<string, Entry>();
    let size = 1;
    let depth = 0;
    while (!this.#ends()) {
      const entry = this.#entry();
      if (entry === null || entries.has(entry.key)) return null;
      if (style === COLLECTION_STYLE.BLOCK) {
        // js-yaml takes `- "a"b: c` for an item and the next key.
        const isMisplaced = entries.size > 0 && !this.#startsLine(entry);
        if (isMisplaced || (this.#standsAlone(entry.value) && entry.value !== this.#wrapped)) return null;
      } else if (entry.value === this.#wrapped) return null;
      entries.set(entry.key, entry);
      size += entry.value.size;
      depth = Math.max(depth, entry.value.depth);
    }
    return { kind: 'map', entries, origin: this.#origin, offset: this.#base + start, size, depth: depth + 1 };
  }

  /** After a comment, the libraries differ on where such a scalar ends. */
  #standsAlone(node: TreeNode): boolean {
    return node.kind === 'scalar' && this.#startsLine(node);
  }

  #startsLine({ offset }: SourceLocation): boolean {
    let before = offset - this.#base - 1;
    while (this.#text[before] === ' ') before -= 1;
    return this.#text[before] === '\n';
  }

  #entry(): Entry | null {
    const event = this.#events[this.#next++];
    if (event?.type !== EVENT_ID.SCALAR || !isBare(event) || !event.fast) return null;
    const key = getScalarValue(this.#text, event);
    const quote = quoteLength(event);
    const colon = event.valueEnd + quote;
    const isNull = quote === 0 && WORDS.get(key) === null;
    if (this.#text[colon] !== ':' || key.length > MAX_KEY_LENGTH || isNull || isRefusedKey(key)) return null;
    const value = this.#node(colon);
    return value && { key, origin: this.#origin, offset: this.#base + event.valueStart - quote, value };
  }

  #scalar(event: ScalarEvent, colon: number | null): TreeNode | null {
    const { style, valueStart, valueEnd, fast } = event;
    const text = getScalarValue(this.#text, event);
    const isBlock = style === SCALAR_STYLE.LITERAL_BLOCK || style === SCALAR_STYLE.FOLDED_BLOCK;
    if (valueStart !== -1 && !isBlock) {
      const isWrapped = colon !== null && this.#isWrapped(colon, valueEnd);
      const isFolded = !fast && this.#text.slice(valueStart, valueEnd).includes('\n');
      if (isFolded && !isWrapped) return null;
      const leaf = this.#leaf(style === SCALAR_STYLE.PLAIN ? plainValue(text) : text, valueStart - quoteLength(event));
      if (isWrapped) this.#wrapped = leaf;
      return leaf;
    }
    // The events don't say where a block or an empty value starts.
    if (colon === null) return null;
    COLON.lastIndex = colon;
    COLON.test(this.#text);
    const start = COLON.lastIndex;
    if (!isBlock) return isValueAsComment(this.#text, start) ? null : this.#leaf(null, start);
    return ORDINARY_BLOCK.test(this.#text.slice(start, valueEnd)) ? this.#leaf(text, start) : null;
  }

  #isWrapped(colon: number, end: number): boolean {
    return this.#text[colon + 1] !== ' ' && end > colon && WRAPPED.test(this.#text.slice(colon, end));
  }

  #leaf(value: ScalarNode['value'] | Decimal, start: number): ScalarNode {
    return scalarNode(value, { origin: this.#origin, offset: this.#base + start });
  }
}

/** A node without an anchor or a tag. */
function isBare(event: Event): event is Extract<Event, { tagStart: number }> {
  return 'tagStart' in event && event.tagStart === -1 && event.anchorStart === -1;
}

function quoteLength({ style }: ScalarEvent): number {
  return style === SCALAR_STYLE.PLAIN ? 0 : 1;
}

function plainValue(text: string): ScalarNode['value'] | Decimal {
  const word = WORDS.get(text);
  return word === undefined ? numberOrText(text) : word;
}
