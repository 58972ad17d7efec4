import {
  Composer,
  type CST,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Lexer,
  type Node,
  type Pair,
  Parser,
  type Scalar,
} from 'yaml';
import { isSecretPlace } from '../../core/secrets/secret-keys.ts';
import type { Decimal } from '../../core/values/decimal.ts';
import { onceWeakly } from '../../core/values/value.ts';
import type { Findings } from './diagnostic-collector.ts';
import { isRefusedKey, MAX_DEPTH, numberOrText, refuseKey, refuseRepeatedKey } from './reader-rules.ts';
import {
  type Entry,
  type Origin,
  positionWithoutText,
  type ScalarNode,
  type SourceLocation,
  scalarNode,
  type TreeNode,
} from './tree.ts';

/** Checked before the library's recursion can overflow. Its stack holds the document and two entries for each level. */
const MAX_STACK = 2 * MAX_DEPTH + 2;
const SHOWN_ERRORS = 20;
/** For one slice or unsliced text: about 10 MB of YAML. Each token takes some 200 bytes. */
const MAX_LEXEMES = 5_000_000;
/** The most nodes that aliases may repeat in one file. */
const MAX_ALIAS_NODES = 200_000;

const TOO_DEEP = `The text nests deeper than ${MAX_DEPTH} levels.`;
const TOO_MANY = `The text has more than ${MAX_LEXEMES} tokens in one piece. Write the workflow in block style, one step an entry.`;
const VALUE_AS_ANCHOR = 'This value is not quoted, so YAML reads its & as an anchor.';

/** A value such as a schedule or a wildcard, whose star no anchor's name follows. */
const STAR_VALUE = /\*(?<=(?:^|[:-] |[[,]) *\*)(?![\w-])/;
/** The minutes, hours and days of a cron line. */
const SCHEDULE = /^\d[\d/,-]* [\d*][\d*/,-]* [\d*?]/;
const MOST_COMMAS = 60;

const OPTIONS = { uniqueKeys: false, version: '1.2', merge: false, prettyErrors: false, logLevel: 'silent' } as const;
const TAG_PREFIX = 'tag:yaml.org,2002:';
const JSON_TAGS = ['str', 'int', 'float', 'bool', 'null', 'map', 'seq'].map((name) => TAG_PREFIX + name);

/** Counts before the parser keeps any token. A character makes at most three lexemes: itself and two markers. */
function hasTooManyLexemes(text: string): boolean {
  if (text.length * 3 <= MAX_LEXEMES) return false;
  const lexemes = new Lexer().lex(text);
  for (let count = 0; count <= MAX_LEXEMES; count += 1) if (lexemes.next().done) return false;
  return true;
}

/** Reads all of YAML, and words its errors. The slices of a file share one reader, and so their anchors. */
export class FullReader {
  readonly #origin: Origin;
  readonly #findings: Findings;
  readonly #anchors = new Map<string, TreeNode>();
  readonly #reportedLimits = new Set<string>();
  #aliasNodes = 0;
  #text = '';
  #base = 0;

  constructor(origin: Origin, findings: Findings) {
    this.#origin = origin;
    this.#findings = findings;
  }

  /** `base` is the text's offset in the file. Null: an error was reported. */
  read(text: string, base: number): TreeNode | null {
    const before = this.#findings.reports;
    this.#text = text;
    this.#base = base;
    const root = this.#compose(text);
    const tree = root && this.#convert(root);
    return this.#findings.reports > before ? null : tree;
  }

  #tokenize(text: string): readonly CST.Token[] | null {
    if (hasTooManyLexemes(text)) return this.#limit(TOO_MANY, this.#at(0));
    const parser = new Parser();
    const tokens: CST.Token[] = [];
    for (const lexeme of new Lexer().lex(text)) {
      for (const token of parser.next(lexeme)) tokens.push(token);
      if (parser.stack.length > MAX_STACK) return this.#limit(TOO_DEEP, this.#at(parser.offset));
    }
    return [...tokens, ...parser.end()];
  }

  #compose(text: string): Node | null {
    const tokens = this.#tokenize(text);
    const documents = tokens === null ? [] : [...new Composer(OPTIONS).compose(tokens, true, text.length)];
    const problems = documents.flatMap(({ errors, warnings }) => [...errors, ...warnings]);
    const fence = problems.length === 0 ? -1 : text.search(/^```/m);
    if (fence !== -1)
      return this.#invalid('This is a Markdown code fence, not YAML.', this.#at(fence), 'delete the lines with ```');

    const reported = new Set<number>();
    for (const { pos, code, message } of problems) {
      // Further errors at one position follow from the first.
      if (reported.has(pos[0]) || reported.size >= SHOWN_ERRORS) continue;
      reported.add(pos[0]);
      this.#syntaxError(text, pos[0], code, message);
    }
    const [first, second] = documents;
    if (first === undefined || reported.size > 0) return null;
    if (first.directives.yaml.version !== '1.2') {
      const detail = `%YAML ${first.directives.yaml.version} is not supported: under YAML 1.2, \`no\` is a string and 0123 is not an octal number.`;
      return this.#invalid(detail, this.#at(0));
    }
    if (second === undefined) return first.contents ?? this.#invalid('The file has no content.', this.#at(0));
    const detail = 'A second document starts here; a playbook is one document. Remove the `---` or split the file.';
    return this.#invalid(detail, this.#at(second.range[0]));
  }

  #syntaxError(text: string, offset: number, code: string, message: string): null {
    if (code === 'TAG_RESOLVE_FAILED') return this.#unquotedSign('!', 'This tag is not accepted.', this.#at(offset));
    // After a colon the library repeats the text, which may be a password that lacks its quotes.
    const [summary = ''] = message.split(/\n|(?<=\w): /, 1);
    const detail = /[.!?]$/.test(summary) ? summary : `${summary}.`;
    if (code === 'TAB_AS_INDENT') return this.#invalid(detail, this.#at(offset), 'indent with spaces');
    if (code === 'BAD_SCALAR_START' && text[offset] === '@')
      return this.#invalid(detail, this.#at(offset), 'put the value in quotes');
    const start = text.lastIndexOf('\n', offset - 1) + 1;
    const [line = ''] = text.slice(start).split('\n', 1);
    const unquoted = line.replace(/"[^"]*"?|'[^']*'?/g, (quoted) => ' '.repeat(quoted.length));
    const star = unquoted.search(STAR_VALUE);
    if (star !== -1)
      return this.#invalid(
        'This value is not quoted, so YAML reads its * as an alias.',
        this.#at(start + star),
        quoteHint('*'),
      );
    const column = unquoted.search(/\{\{ *\w/);
    const hint = /\w\[$/.test(text.slice(start, offset + 1)) ? 'put a value with brackets in quotes' : undefined;
    return column === -1
      ? this.#invalid(detail, this.#at(offset), hint)
      : this.#unquotedTemplate(this.#at(start + column));
  }

  #convert(node: unknown): TreeNode {
    if (!isNode(node)) return scalarNode(null, this.#at(0));
    const place = this.#at(node.range?.[0]);
    if (isAlias(node)) return this.#resolveAlias(node.source, place) ?? scalarNode(null, place);
    if (node.tag !== undefined && !JSON_TAGS.includes(node.tag))
      this.#invalid(`The tag ${node.tag.replace(TAG_PREFIX, '!!')} is not accepted.`, place);
    if (isScalar(node) && node.source === '' && node.type === 'PLAIN') this.#checkEmpty(node, place);
    let tree: TreeNode;
    if (isMap(node)) tree = this.#convertMap(node.items, place);
    else if (isSeq(node)) tree = this.#convertList(node.items, place);
    else tree = scalarNode(scalarValue(node.value, node.source), place);
    // Registered only now: an alias inside its own anchor finds nothing and is refused.
    if (node.anchor !== undefined) this.#anchors.set(node.anchor, tree);
    return tree;
  }

  /** An unquoted value such as `&abc` or `#abc` would silently be null. */
  #checkEmpty(node: Scalar, place: SourceLocation): void {
    if (this.#hasUnusedAnchor(node)) this.#unquotedSign('&', VALUE_AS_ANCHOR, place);
    else if (isValueAsComment(this.#text, place.offset - this.#base))
      this.#unquotedSign('#', 'This value is not quoted, so YAML reads it as a comment.', place);
  }

  #hasUnusedAnchor({ anchor }: Scalar): boolean {
    return anchor !== undefined && !this.#origin.mayHaveAlias(anchor);
  }

  #convertList(nodes: readonly unknown[], place: SourceLocation): TreeNode {
    const items = nodes.map((item) => this.#convert(item));
    const { size, depth } = this.#measure(items, place);
    return { kind: 'list', items, origin: place.origin, offset: place.offset, size, depth };
  }

  #convertMap(pairs: readonly Pair[], place: SourceLocation): TreeNode {
    const entries = new Map<string, Entry>();
    const values: TreeNode[] = [];
    for (const [index, pair] of pairs.entries()) {
      const before = pairs[index - 1];
      if (
        pair.value === null &&
        hasPlainValue(before) &&
        (hasSecret(before, pairs) || startsSchedule(before.value, pairs.slice(index, index + MOST_COMMAS)))
      ) {
        this.#splitValue(this.#at(before.value.range?.[0]));
        break;
      }
      const keyPlace = isScalar(pair.key) ? this.#at(pair.key.range?.[0]) : place;
      if (hasSecretInKey(pair, pairs)) {
        const detail = 'YAML reads this key and its value as one key, because no colon and space are between them.';
        this.#invalid(detail, keyPlace, 'write `key: value`, with a space after the colon');
        break;
      }
      // A passphrase such as `&abc def` would lose its first word.
      if (hasPlainValue(pair) && pair.value.source && this.#hasUnusedAnchor(pair.value) && hasSecret(pair, pairs))
        this.#unquotedSign('&', VALUE_AS_ANCHOR, keyPlace);
      const key = this.#keyOf(pair, keyPlace);
      if (key === null) continue;
      const value = pair.value === null ? scalarNode(null, keyPlace) : this.#convert(pair.value);
      if (entries.has(key)) refuseRepeatedKey(key, keyPlace, this.#findings);
      entries.set(key, { key, origin: place.origin, offset: keyPlace.offset, value });
      values.push(value);
    }
    const { size, depth } = this.#measure(values, place);
    return { kind: 'map', entries, origin: place.origin, offset: place.offset, size, depth };
  }

  #keyOf({ key, value }: Pair, place: SourceLocation): string | null {
    if (isMap(key) && value === null) return this.#unquotedTemplate(place);
    if (!isScalar(key) || typeof key.value === 'object')
      return this.#invalid('A key must be a plain string or number.', place);
    const text = typeof key.value === 'string' ? key.value : (key.source ?? String(key.value));
    return isRefusedKey(text) ? refuseKey(text, place, this.#findings) : text;
  }

  #resolveAlias(name: string, place: SourceLocation): TreeNode | null {
    const target = this.#anchors.get(name);
    if (!target) return this.#unquotedSign('*', 'This alias refers to no anchor that ends before it.', place);
    this.#aliasNodes += target.size;
    if (this.#aliasNodes <= MAX_ALIAS_NODES) return target;
    return this.#limit(`Aliases expand to more than ${MAX_ALIAS_NODES} nodes.`, place);
  }

  #measure(children: readonly TreeNode[], place: SourceLocation): Pick<TreeNode, 'size' | 'depth'> {
    const depth = children.reduce((deepest, item) => Math.max(deepest, item.depth), 0);
    if (depth > MAX_DEPTH) this.#limit(TOO_DEEP, place);
    return { size: children.reduce((sum, item) => sum + item.size, 1), depth: depth + 1 };
  }

  #at(offset = 0): SourceLocation {
    return { origin: this.#origin, offset: this.#base + offset };
  }

  #invalid(detail: string, place: SourceLocation, hint: string | null = null): null {
    return this.#findings.add('YAML_INVALID', detail, place, { hint });
  }

  /** The value may be a password, so its line is not quoted. */
  #unquotedSign(sign: string, detail: string, place: SourceLocation): null {
    const source = positionWithoutText(place);
    return this.#findings.add('YAML_INVALID', detail, null, { source, hint: quoteHint(sign) });
  }

  #unquotedTemplate(place: SourceLocation): null {
    const detail = 'This template is not quoted, so YAML reads its {{ as the start of a mapping.';
    return this.#invalid(detail, place, 'put the whole value in quotes: "{{ workload.name }}"');
  }

  /** The rest of the value would be a key, which later errors would quote. */
  #splitValue(place: SourceLocation): null {
    const detail = 'This value is not quoted, so YAML ends it at its first comma.';
    return this.#invalid(detail, place, 'put the whole value in quotes');
  }

  #limit(detail: string, place: SourceLocation): null {
    if (this.#reportedLimits.has(detail)) return null;
    this.#reportedLimits.add(detail);
    return this.#findings.add('YAML_LIMIT', detail, place);
  }
}

/** Where a value should start: one word that YAML takes for a comment, such as `#ff0000`. */
const VALUE_AS_COMMENT = /#[^\s#]\S*(?=[ \t]*(?:\r?\n|$)|[ \t]+#)/y;

function isValueAsComment(text: string, offset: number): boolean {
  VALUE_AS_COMMENT.lastIndex = offset;
  return VALUE_AS_COMMENT.test(text);
}

function hasPlainValue(pair: Pair | undefined): pair is Pair & { readonly value: Scalar } {
  return isScalar(pair?.value) && pair.value.type === 'PLAIN';
}

function hasSecret({ key }: Pair, siblings: readonly Pair[]): boolean {
  return isScalar(key) && takesSecret(String(key.value), siblings);
}

/** As in `{ schedule: 0 6,18 * * * }`. */
function startsSchedule(value: Scalar, later: readonly Pair[]): boolean {
  return SCHEDULE.test([value.source, ...later.map(({ key }) => (isScalar(key) ? key.source : ''))].join());
}

/** As in `{ password:hunter2 }`. Plans and errors quote keys. */
function hasSecretInKey({ key, value }: Pair, siblings: readonly Pair[]): boolean {
  if (value !== null || !isScalar(key) || key.type !== 'PLAIN') return false;
  const [, meant] = /^([\w.-]+)\s*[:= ]\S/.exec(String(key.value)) ?? [];
  return meant !== undefined && takesSecret(meant, siblings);
}

/** Whether the key's value is a secret, in a map with these pairs. `data` is the secret of a Secret Manager version. */
function takesSecret(key: string, pairs: readonly Pair[]): boolean {
  return key === 'data' || isSecretPlace(scalarsOf(pairs), [key]);
}

const scalarsOf = onceWeakly(
  (pairs: readonly Pair[]): Record<string, string> =>
    Object.fromEntries(
      pairs.flatMap(({ key, value }) =>
        isScalar(key) && isScalar(value) ? [[String(key.value), String(value.value)]] : [],
      ),
    ),
);

function quoteHint(sign: string): string {
  return `put a string that starts with ${sign} in quotes`;
}

function scalarValue(value: unknown, source = String(value)): ScalarNode['value'] | Decimal {
  if (value === null || typeof value === 'boolean' || typeof value === 'string') return value;
  return typeof value === 'number' ? numberOrText(source) : source;
}
