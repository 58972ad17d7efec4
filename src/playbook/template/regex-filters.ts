// Ansible's regex_search and regex_replace, on an engine that takes linear time.

import { type Matcher, MatcherInput, RE2JS, RE2JSException } from 're2js';
import { workToCompile } from '../../core/text/regex-cost.ts';
import { onceWeakly } from '../../core/values/value.ts';
import type { Budget } from './cost-budget.ts';
import { exceeded, invalid } from './expression.ts';
import { integerArgument, positionalArguments, shown, textArgument } from './filter-arguments.ts';
import { asNumber, type Known } from './known-values.ts';
import type { Apply, Arguments } from './list-filters.ts';
import { toText, truthy } from './operators.ts';
import { checkText, type Pattern, readPattern } from './regex-syntax.ts';
import { PER_VALUE } from './value-size.ts';

const MAX_PATTERN = 1000;
/** One step of the budget pays for so many characters, each tried with one instruction of a pattern. */
const READS_PER_STEP = 128;
const ESCAPES: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};

export const regexSearch: Apply = (value, args, budget) => {
  const [pattern, ...references] = positionalArguments(args, ['ignorecase', 'multiline'], 'regex_search');
  const search = new Search(
    subjectOf(value, 'regex_search', budget),
    textArgument(pattern, 'regex_search'),
    args,
    budget,
  );
  const groups = references.map((reference) => search.groupNamed(textArgument(reference, 'regex_search')));
  const match = search.next();
  if (match === null) return null;
  const found = groups.length === 0 ? match.group() : groups.map((group) => match.group(group));
  budget.charge(found);
  return found;
};

export const regexReplace: Apply = (value, args, budget) => {
  const text = subjectOf(value, 'regex_replace', budget);
  const search = new Search(text, textArgument(args.get('pattern'), 'regex_replace'), args, budget);
  const parts = replacementOf(
    args.has('replacement') ? textArgument(args.get('replacement'), 'regex_replace') : '',
    search,
  );
  const most = integerArgument(args.get('count'), 0, 'regex_replace') || Number.POSITIVE_INFINITY;
  let [result, end, count] = ['', 0, 0];
  for (; count < most; count += 1) {
    const match = search.next();
    if (match === null) break;
    budget.steps(parts.length / 8);
    result += text.slice(end, match.start());
    for (const part of parts) result += toText(typeof part === 'string' ? part : (match.group(part) ?? ''), budget);
    end = match.end();
  }
  const mandatory = integerArgument(args.get('mandatory_count'), 0, 'regex_replace');
  if (mandatory !== 0 && mandatory !== count) throw invalid(`The pattern must match ${mandatory} times, not ${count}.`);
  return result + text.slice(end);
};

function subjectOf(value: Known, filter: string, budget: Budget): string {
  return toText(typeof asNumber(value) === 'number' ? value : textArgument(value, filter), budget);
}

/** Strings, and the numbers of the groups between them. */
function replacementOf(written: string, search: Search): readonly (string | number)[] {
  return written.split(/(\\(?:g<\w*>|[0-7]{3}|\d\d?|.|$))/s).map((part, index) => {
    if (index % 2 === 0) return part;
    return ESCAPES[part.slice(1)] ?? (/^\\[^A-Za-z\d]$/.test(part) ? part : search.groupNamed(part));
  });
}

/** By flags and source. Each playbook has its own, so that its cost does not depend on an earlier one. */
const compiledFor = onceWeakly((_budget: Budget) => new Map<string, RE2JS>());
const MOST_KEPT = 20;
/** Reading this many characters takes as long as a unit of `workToCompile`. */
const READS_PER_UNIT = 200;

function compile(source: string, flags: number, budget: Budget): RE2JS {
  const kept = compiledFor(budget);
  const key = `${flags} ${source}`;
  const known = kept.get(key);
  if (known !== undefined) return known;
  budget.read(READS_PER_UNIT * workToCompile(source, (flags & RE2JS.CASE_INSENSITIVE) !== 0));
  const compiled = RE2JS.compile(source, flags);
  if (kept.size >= MOST_KEPT) kept.clear();
  kept.set(key, compiled);
  return compiled;
}

/** The matches of one pattern in one text. */
class Search {
  readonly #pattern: Pattern;
  readonly #text: string;
  readonly #flags: number;
  readonly #budget: Budget;
  readonly #matcher: Matcher;
  #longest: Matcher | undefined;
  /** Where the last match was, if it was empty. */
  #emptyAt: number | null = null;

  constructor(text: string, pattern: string, args: Arguments, budget: Budget) {
    if (pattern.length > MAX_PATTERN) throw exceeded(`A pattern is longer than ${MAX_PATTERN} characters.`);
    const isMultiline = truthy(args.get('multiline') ?? false) || /^\(\?[is]*m[is]*\)/.test(pattern);
    const ignoresCase = truthy(args.get('ignorecase') ?? false);
    // Each `[` that is not closed makes the reader look at the rest of the pattern.
    budget.read(pattern.length * (PER_VALUE + pattern.length / 8));
    this.#pattern = readPattern(pattern);
    this.#text = text;
    this.#flags = (isMultiline ? RE2JS.MULTILINE : 0) | (ignoresCase ? RE2JS.CASE_INSENSITIVE : 0);
    this.#budget = budget;
    this.#matcher = this.#compile(this.#flags);
    checkText(text, this.#pattern, isMultiline);
  }

  /** `reference` is `\1` or `\g<name>`. */
  groupNamed(reference: string): number {
    const [, digits, name = digits ?? ''] = /^\\(?:([1-9]\d?)|g<(\w+)>)$/.exec(reference) ?? [];
    const { namedGroups } = this.#matcher;
    const group = Object.hasOwn(namedGroups, name) ? namedGroups[name] : Number(name || Number.NaN);
    if (group !== undefined && group <= this.#matcher.groupCount()) return group;
    throw invalid(`${shown(reference)} names no group of the pattern.`, "write '\\\\1' or '\\\\g<name>'");
  }

  next(): Matcher | null {
    const matcher = this.#matcher;
    this.#budget.steps(1);
    if (this.#emptyAt !== null) this.#refuseLongerMatch(this.#emptyAt);
    if (!matcher.find()) return null;
    if (this.#pattern.repeatsEmpty)
      throw invalid('The pattern repeats a group that can be empty.', 'write (a+)* or a* for (a*)*');
    this.#emptyAt = matcher.start() === matcher.end() ? matcher.end() : null;
    return matcher;
  }

  /** After an empty match, Python tries the same place again for a longer one. RE2 can't. */
  #refuseLongerMatch(at: number): void {
    this.#longest ??= this.#compile(this.#flags | RE2JS.LONGEST_MATCH);
    if (this.#longest.find(at) && this.#longest.end() > at)
      throw invalid(
        'The pattern prefers an empty match to a longer one.',
        'write + for *?, or put the empty choice last',
      );
  }

  #compile(flags: number): Matcher {
    try {
      const compiled = compile(this.#pattern.source, flags, this.#budget);
      const size = compiled.programSize();
      this.#budget.steps(size);
      const text = new MeteredText(this.#text, (reads) => this.#budget.steps((reads * size) / READS_PER_STEP));
      return compiled.matcher(MatcherInput.utf16(text));
    } catch (error) {
      if (!(error instanceof RE2JSException)) throw error;
      throw invalid(
        `The pattern can't be read (${error.message.replace('error parsing regexp: ', '').slice(0, 100)}).`,
      );
    }
  }
}

/**
 * One search is linear, but each search of a replacement may read the rest of the text. So the reads are charged.
 * That keeps `re2js` at 2.12: later releases unwrap this object, and have no other way to count their work.
 */
class MeteredText extends String {
  readonly #text: string;
  readonly #charge: (reads: number) => void;

  constructor(text: string, charge: (reads: number) => void) {
    super(text);
    this.#text = text;
    this.#charge = charge;
  }

  override charCodeAt(index: number): number {
    this.#charge(1);
    return this.#text.charCodeAt(index);
  }

  override indexOf(wanted: string, from = 0): number {
    const found = this.#text.indexOf(wanted, from);
    this.#charge(((found === -1 ? this.length : found) - from) / 64);
    return found;
  }
}
