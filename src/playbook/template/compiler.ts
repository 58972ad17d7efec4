import type { Hint } from '../../core/command-hints.ts';
import type { SourceLocation } from '../yaml/tree.ts';
import type { Budget } from './cost-budget.ts';
import {
  type Expression,
  exceeded,
  invalid,
  type Mistake,
  type Parse,
  parsePath,
  TemplateError,
  unlessFailing,
} from './expression.ts';
import type { TemplateSite } from './hints/template-site.ts';

/** Longest expression, in UTF-16 units; the library's tokenizer is quadratic in white space. */
const MAX_EXPRESSION = 1024;
const TOO_LONG = `An expression is longer than ${MAX_EXPRESSION} characters`;

/** The errors of one load that get a search for their hint. */
const MOST_SEARCHES = 200;

const OPENING = /\{[{%#]/;
/** A script's `${#list[@]}` and `{%s}` are plain text. */
const OPENING_IN_FILE = /\{\{|\{%(?=[-+]?\s{0,8}(?:if|for|set|raw|include|macro|block|extends|import)\b)/;

import { STEPS_PER } from './value-size.ts';

export interface Template {
  readonly parts: readonly (string | Expression)[];
  /** One expression and nothing else: its value keeps its type. */
  readonly whole: boolean;
}

const TEMPLATE_OPENING = /\{[{%#]/;

export function isTemplate(text: string): boolean {
  return text.includes('{') && TEMPLATE_OPENING.test(text);
}

/** Thrown when an expression is more than a plain path and `loadParser` has not been called. */
export class ParserNeeded extends Error {}

/** The templates and the parser that the compilers of several loads share. */
export interface CompiledTemplates {
  readonly byText: Map<string, Template | TemplateError>;
  /** Null until `loadParser`. */
  parse: Parse | null;
}

function needParser(): never {
  throw new ParserNeeded();
}

/** Compiles each distinct text once. Most playbooks use only plain paths, so the parser is loaded on demand. */
export class TemplateCompiler {
  readonly #compiled: CompiledTemplates;
  readonly #speltOut = new Map<string, string>();

  #hintFor: ((mistake: Mistake, site: TemplateSite) => Hint | null) | undefined;
  readonly #hints = new Map<string, Hint | null>();
  /** An error has gone without its best hint, because `loadHints` has not been called. */
  lacksHints = false;

  constructor(compiled: CompiledTemplates = { byText: new Map(), parse: null }) {
    this.#compiled = compiled;
  }

  async loadHints(): Promise<void> {
    await this.loadParser();
    this.#hintFor = (await import('./hints/template-hints.ts')).hintFor;
  }

  /** A loop repeats its error in each pass, and gets the first pass's hint. */
  hintFor({ mistake, hint, message }: TemplateError, place: SourceLocation, site: () => TemplateSite): Hint | null {
    if (mistake === undefined) return hint;
    this.lacksHints = this.#hintFor === undefined;
    if (this.#hintFor === undefined) return hint;
    const key = JSON.stringify([place.origin.file, place.offset, message, mistake]);
    // The search reads variables, which may fail in the same way.
    if (!this.#hints.has(key) && this.#hints.size < MOST_SEARCHES)
      this.#hints.set(key, null).set(key, this.#hintFor(mistake, site()));
    return this.#hints.get(key) ?? hint;
  }

  async loadParser(): Promise<void> {
    this.#compiled.parse = (await import('./parser.ts')).parseExpression;
  }

  /** Like `withItemSpeltOut`, but throws as `compile` does, so that an error quotes the text as it is written. */
  spellOutItem(text: string): string {
    this.compile(text);
    return this.#speltOut.getOrInsertComputed(text, () => withItemSpeltOut(text));
  }

  /** Throws TemplateError or ParserNeeded. */
  compile(text: string): Template {
    const { byText, parse } = this.#compiled;
    const known = byText.get(text);
    if (known instanceof TemplateError) throw known;
    if (known !== undefined) return known;
    try {
      const template = compileValue(text, parse ?? needParser);
      byText.set(text, template);
      return template;
    } catch (error) {
      if (error instanceof TemplateError) byText.set(text, error);
      throw error;
    }
  }
}

/** Also matches strings, members and filters, so that an `item` in them is passed over. `item=` names an argument. */
const BARE_ITEM = /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|[.|]\s*\w+|\bitem\b(?!\s*=(?!=))/gs;

/** Writes `iter.item` for the variable `item`. Digests cover a template's text, and must be the same for both. */
export function withItemSpeltOut(text: string): string {
  let [done, rest] = ['', text];
  for (let start = rest.indexOf('{{'); start !== -1; start = rest.indexOf('{{')) {
    const end = unlessFailing(() => findClosing(rest, start + 2));
    if (end === undefined) break;
    const expression = rest.slice(start, end).replace(BARE_ITEM, (word) => (word === 'item' ? 'iter.item' : word));
    [done, rest] = [done + rest.slice(0, start) + expression, rest.slice(end)];
  }
  return done + rest;
}

function compileValue(text: string, parse: Parse): Template {
  const parts = split(text, OPENING, parse);
  // Ignores the line break that ends a YAML block scalar.
  if (parts.length === 2 && parts[1] === '\n') parts.pop();
  return { parts, whole: parts.length === 1 && typeof parts[0] === 'object' };
}

/** For the filter `render`, whose result is always a string. */
export function compileFile(text: string, parse: Parse, budget: Budget): Template {
  budget.steps(text.length / 8);
  const paidParse: Parse = (expression) => {
    for (const gap of expression.match(/\s{2,}/g) ?? []) budget.read(gap.length ** 2);
    budget.work(STEPS_PER.expression + expression.length * STEPS_PER.parsedCharacter);
    return parse(expression);
  };
  try {
    return { parts: split(text, OPENING_IN_FILE, paidParse), whole: false };
  } catch (error) {
    if (!(error instanceof TemplateError) || error.code !== 'TEMPLATE_INVALID') throw error;
    // Scripts hold other programs' templates, such as `docker ps --format {{.Names}}`.
    throw invalid(error.message, error.hint ?? "write {{ '{{' }} for the literal text");
  }
}

/** As in Jinja, `{{-` and `-}}` remove the white space beside them. */
function split(text: string, opening: RegExp, parse: Parse): (string | Expression)[] {
  const pieces: (string | Expression)[] = [];
  let rest = text;
  for (let start = findOpening(rest, opening); start !== -1; start = findOpening(rest, opening)) {
    const end = findClosing(rest, start + 2);
    const [before, inside, after] = [rest.slice(0, start), rest.slice(start + 2, end), rest.slice(end + 2)];
    const expression = inside.replace(/^-|-$/g, '');
    if (expression.length > MAX_EXPRESSION) throw exceeded(`${TOO_LONG}.`);
    if (expression.trim() === '') throw invalid('An expression is empty.');
    pieces.push(inside.startsWith('-') ? before.trimEnd() : before, parsePath(expression) ?? parse(expression));
    rest = inside.endsWith('-') ? after.trimStart() : after;
  }
  return [...pieces, rest].filter((part) => part !== '');
}

const FOR_STATEMENT: ReadonlyMap<string, string> = new Map([
  ['if', 'write {{ A if CONDITION else B }}'],
  ['for', "repeat a list's element with `$loop`, or build a string with `| map(...) | join(...)`"],
  ['set', 'name the value under `workload`'],
]);

function findOpening(source: string, opening: RegExp): number {
  const match = opening.exec(source);
  if (match === null) return -1;
  if (match[0] === '{{') return match.index;
  const hint = `write {{ '${match[0]}' }} for the literal text`;
  if (match[0] === '{#') throw invalid('Comments `{# #}` are not accepted in templates.', hint);
  const instead = FOR_STATEMENT.get(/^\{%[-+]?\s*(\w+)/.exec(source.slice(match.index))?.[1] ?? '');
  throw invalid(
    'Statements `{% %}` are not accepted, only expressions `{{ }}`.',
    instead ? `${instead}; or ${hint}` : hint,
  );
}

/** The `}}` that ends an expression: not inside a string and not inside a map literal. */
function findClosing(source: string, from: number): number {
  let depth = 0;
  const limit = Math.min(source.length, from + MAX_EXPRESSION + 2);
  for (let index = from; index < limit; index += 1) {
    const char = source[index];
    if (char === '"' || char === "'") index = closingQuote(source, index, limit);
    else if (char === '{') depth += 1;
    else if (char === '}' && depth > 0) depth -= 1;
    else if (char === '}' && source[index + 1] === '}') return index;
  }
  if (limit < source.length) throw exceeded(`${TOO_LONG} or not closed by \`}}\`.`);
  throw invalid('An expression is not closed by `}}`.');
}

/** The end of the string that opens at `start`. At least `limit` if it is not closed before that. */
function closingQuote(source: string, start: number, limit: number): number {
  let index = start + 1;
  while (index < limit && source[index] !== source[start]) index += source[index] === '\\' ? 2 : 1;
  return index;
}
