// Proofs that a new value lets in, or selects, no more than the old one. Whatever they can't prove may be wider.
import { contains, parseCidr } from '../../core/values/cidr.ts';
import { isJsonObject, type Json, jsonEquals, listOf, objectOf } from '../../core/values/value.ts';

/** The numeric value of a number, a duration in seconds, or a time. */
export function amountOf(limit: Json): number {
  const text = String(limit);
  if (/^[\d.]+s?$/.test(text)) return Number.parseFloat(text);
  return /^\d{4}-/.test(text) ? Date.parse(text) : Number.NaN;
}

export function containsRange(outer: Json, inner: Json | undefined): boolean {
  const [wide, narrow] = [parseCidr(String(outer)), parseCidr(String(inner))];
  return wide !== null && narrow !== null && contains(wide, narrow);
}

/** The protocol `all` includes every other protocol. */
export interface Ports {
  readonly protocol: string;
  readonly from: number;
  readonly to: number;
}

export const ALL_PORTS = { from: 0, to: 65_535 };

export function containsPorts(outer: readonly Ports[], inner: readonly Ports[]): boolean {
  return inner.every(({ protocol, from, to }) =>
    outer.some((one) => [protocol, 'all'].includes(one.protocol) && one.from <= from && to <= one.to),
  );
}

const NAMING_KEYS = ['id', 'name', 'title', 'description'];

/** By a criterion's key: whether the value `has` selects no more than `had`. */
const CRITERIA: readonly (readonly [RegExp, (had: Json, has: Json) => boolean])[] = [
  [/^(age|numNewerVersions|olderThan)$|days|greater_than|sizeAbove/, (had, has) => amountOf(has) >= amountOf(had)],
  [/Before$|^newerThan$|less_than|sizeBelow/, (had, has) => amountOf(has) <= amountOf(had)],
  [/prefix/i, (had, has) => String(has).startsWith(String(had))],
  [/suffix/i, (had, has) => String(has).endsWith(String(had))],
];

/**
 * Whether the selector `has` selects no more than `had`. An object's criteria must all hold, and so must any element of
 * a list. A selector without criteria selects everything.
 */
export function selectsNoMore(had: Json, has: Json, key = ''): boolean {
  if (had === null || had === '*' || had === 'ANY' || jsonEquals(had, has)) return true;
  if (isJsonObject(had))
    return Object.entries(had).every(
      ([name, value]) => NAMING_KEYS.includes(name) || selectsNoMore(value, objectOf(has)[name] ?? null, name),
    );
  if (Array.isArray(had)) {
    const isKnown = (item: Json) => had.some((known: Json) => selectsNoMore(known, item, key));
    return had.length === 0 || (listOf(has).length > 0 && listOf(has).every(isKnown));
  }
  const [, compare = containsRange] = CRITERIA.find(([keys]) => keys.test(key)) ?? [];
  return has !== null && compare(had, has);
}

/** Longer conditions, and deeper parts, are compared as strings. That bounds the work. */
const MAX_LENGTH = 4096;
const MAX_DEPTH = 6;
const TOKEN = /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|&&|\|\||[=!<>]=|[\w.]+|\S/g;

type Tokens = readonly string[];

/** Whether the CEL condition `narrow` is true only where `wide` is. An empty condition is always true. */
export function implies(narrow: string, wide: string): boolean {
  if (wide.trim() === '' || narrow === wide) return true;
  return Math.max(narrow.length, wide.length) <= MAX_LENGTH && follows(tokensOf(narrow), tokensOf(wide), 0);
}

function tokensOf(condition: string): Tokens {
  return (condition.match(TOKEN) ?? []).map((token) => token.replace(/^"([^'\\]*)"$/, "'$1'"));
}

function follows(given: Tokens, wanted: Tokens, depth: number): boolean {
  const [narrow, wide] = [unwrapped(given), unwrapped(wanted)];
  if (isNarrowerTest(narrow.join(' '), wide.join(' '))) return true;
  if (depth === MAX_DEPTH) return false;
  const asNarrow = (part: Tokens) => follows(part, wide, depth + 1);
  const asWide = (part: Tokens) => follows(narrow, part, depth + 1);
  const [from, to] = [operandsOf(narrow), operandsOf(wide)];
  if (from.operator === '||') return from.parts.every(asNarrow);
  if (to.operator === '&&') return to.parts.every(asWide);
  return from.parts.some(asNarrow) || to.parts.some(asWide);
}

/** The positions of the tokens that no bracket encloses, with the outermost brackets themselves. */
function outerPositions(tokens: Tokens): readonly number[] {
  let depth = 0;
  return [...tokens.keys()].filter((at) => {
    const token = tokens[at] ?? '';
    if (')]}'.includes(token)) depth -= 1;
    const isOuter = depth === 0;
    if ('([{'.includes(token)) depth += 1;
    return isOuter;
  });
}

function unwrapped(tokens: Tokens): Tokens {
  return tokens[0] === '(' && outerPositions(tokens).length === 2 ? unwrapped(tokens.slice(1, -1)) : tokens;
}

/** No parts unless the outermost operator is `||` or `&&`. */
function operandsOf(tokens: Tokens): { readonly operator: string | undefined; readonly parts: readonly Tokens[] } {
  const outer = outerPositions(tokens);
  const operator = ['?', '||', '&&'].find((one) => outer.some((at) => tokens[at] === one));
  if (operator === undefined || operator === '?') return { operator, parts: [] };
  const cuts = [-1, ...outer.filter((at) => tokens[at] === operator)];
  return { operator, parts: cuts.map((at, index) => tokens.slice(at + 1, cuts[index + 1])) };
}

const ONE_OF = /^([\w.]+) (?:== ('[^'\\]*')|in \[ ((?:'[^'\\]*'(?: , )?)+) \])$/;
const STARTS_WITH = /^([\w.]+)\.startsWith \( '([^'\\]*)' \)$/;
const UNTIL = /^request\.time <=? timestamp \( '([^']*)' \)$/;

/** For single tests: fewer values, a longer prefix, or an earlier end. */
function isNarrowerTest(narrow: string, wide: string): boolean {
  if (narrow === wide) return true;
  const [end = '', formerEnd = ''] = [narrow, wide].map((test) => UNTIL.exec(test)?.[1]);
  if (Date.parse(end) < Date.parse(formerEnd)) return true;
  const [few, many] = [acceptedBy(narrow), acceptedBy(wide)];
  if (few === null || many === null || few.subject !== many.subject) return false;
  const isAccepted = (text: string) =>
    many.texts.some((known) => (many.isPrefix ? text.startsWith(known) : !few.isPrefix && text === known));
  return few.texts.every(isAccepted);
}

function acceptedBy(test: string) {
  const [, start, prefix = ''] = STARTS_WITH.exec(test) ?? [];
  if (start !== undefined) return { subject: start, texts: [prefix], isPrefix: true };
  const [, subject, one, several = one] = ONE_OF.exec(test) ?? [];
  const texts = [...(several ?? '').matchAll(/'([^']*)'/g)].map(([, text = '']) => text);
  return subject === undefined ? null : { subject, texts, isPrefix: false };
}
