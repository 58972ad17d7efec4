import type { Spelling } from '../../../../core/log/facts.ts';
import { isJsonObject, type Json, objectOf } from '../../../../core/values/value.ts';
import { relativeName } from '../../tables/names.ts';
import { sameQuantity } from '../model/common-rules.ts';

// Tells another spelling of a text from another text. docs/reference/editing.md has the rules.

/** Google resolves these to a value of its choice. */
const ALIAS = /^(auto|default|latest|-)$|(^|\/)family\/[^/]+$|[/:-]latest$/i;
const NAME_BY_PROJECT = /^projects\/([^/]+)\/(.+)$/;
/** The parts of a filter or a list that an answer may neither add nor lose. */
const OPERATOR = /\b(not|or|and)\b|[!<>=&|*,~+]|(?<=^|\s)-(?=\w)/g;
const IPV4 = /^\d{1,3}(\.\d{1,3}){3}$/;
const CRON = /^[\d*][\d*/,-]*( +[\w*/,-]+){4}$/;
const HOST_OR_MAIL = /^([\w.+-]+@)?([\w-]+\.)+[a-z]{2,}\.?$/i;
const LATEST = /[/:]latest$/;
const CONNECTIVE = /\b(or|and)\b|&&|\|\|/;
const WEB_ADDRESS = /^[a-z][a-z\d+.-]*:\/\/\S+$/i;
/** Paths, quoted strings and compared values: `/Admin` is not `/admin`. */
const CASE_MATTERS = /"[^"]*"|'[^']*'|(?<!\S)[^\s/]*\/\S*|(?<==) *[^\s"']+/g;
/** Hosts, e-mail addresses and locations have no case, wherever they stand. */
const CASELESS = /(?<![\w+.-])([\w+.-]+:\/\/[^\s/?#"]*|[\w+.-]+@[\w.-]+|(locations|regions|zones)\/[\w-]+)/gi;
const SECONDS: Readonly<Record<string, number>> = { d: 86_400, h: 3600, m: 60, s: 1, ms: 0.001 };

/** `a b` came back as `"a" "b"`, which reads `ab`. Release 0.3.0 learned such pairs. */
export function isCutIntoStrings({ sent, answered }: Spelling): boolean {
  const cuts = (text: string) => (text.startsWith('"') ? text.split(/"\s*"/).length : 1);
  return cuts(answered) > cuts(sent);
}

/** Google may complete, resolve and reformat a text. It may not lose or change a part of it. */
export function keepsMeaning(spelling: Spelling): boolean {
  if (isCutIntoStrings(spelling)) return false;
  const { sent, answered } = spelling;
  const [ours, theirs] = [documentOf(sent), documentOf(answered)];
  if (ours !== null && theirs !== null) return isContained(ours, theirs);
  if (isIPv6(sent) && isIPv6(answered)) return addressOf(sent) === addressOf(answered);
  if ((IPV4.test(sent) || isIPv6(sent)) && answered.startsWith(`${sent}/`))
    return answered === `${sent}/${isIPv6(sent) ? 128 : 32}`;
  if (CRON.test(sent) && CRON.test(answered)) return fieldsOf(sent) === fieldsOf(answered);
  const [name, answeredName] = [relativeName(sent), relativeName(answered)];
  if (WEB_ADDRESS.test(name)) return plainUrl(name) === plainUrl(answered);
  if (name.startsWith('/') && !name.startsWith('//')) return name.replace(/\/$/, '') === answered.replace(/\/$/, '');
  if (LATEST.test(name) && name.includes('/')) return isSameName(name.replace(LATEST, ''), answeredName);
  if (/^\d+$/.test(sent) && /^\d+-\d+$/.test(answered)) return answered === `${sent}-${sent}`;
  if (HOST_OR_MAIL.test(sent)) return termsOf(answered, /[^\w.@+-]/).includes(sent.toLowerCase().replace(/\.$/, ''));
  if (ALIAS.test(sent) || sameQuantity(sent, answered, {}, {}) || secondsOf(sent) === secondsOf(answered)) return true;
  if (!/\s/.test(sent) && name.includes('/')) return isSameName(name, answeredName);
  if (!keepsCase(sent, answered)) return false;
  const [lower, answeredLower] = [sent.toLowerCase(), answered.toLowerCase()];
  return hasAllWords(lower, answeredLower) && keepsCondition(lower, answeredLower);
}

/** A filter gains no term, not even one without `AND`, and its terms stay in their brackets. */
function keepsCondition(sent: string, answered: string): boolean {
  if (!/[<>=]/.test(sent)) return true;
  const groupingOf = (text: string) => String(text.match(new RegExp(`[()]|${CONNECTIVE.source}`, 'g')));
  const isRegrouped = sent.includes('(') && CONNECTIVE.test(sent) && groupingOf(sent) !== groupingOf(answered);
  return !isRegrouped && wordsOf(sent).length === wordsOf(answered).length;
}

/** The whole ids, hosts and addresses in a text, in lower case and without a final dot. */
function termsOf(text: string, separator: RegExp): readonly string[] {
  const terms = text.toLowerCase().split(separator);
  return terms.map((term) => term.replace(/\.$/, '')).filter((term) => term !== '');
}

/** The value of a JSON object or list in a text. */
function documentOf(text: string): Json {
  try {
    return /^\s*[[{]/.test(text) ? JSON.parse(text) : null;
  } catch {
    return null;
  }
}

/** Google may add its defaults to a document, and leave out zeros. */
function isContained(sent: Json, answered: Json | undefined): boolean {
  if (Array.isArray(sent)) {
    const items = Array.isArray(answered) ? answered : [];
    return items.length === sent.length && sent.every((item, index) => isContained(item, items[index]));
  }
  if (isJsonObject(sent))
    return Object.entries(sent).every(([key, item]) => isContained(item, objectOf(answered)[key]));
  return answered == null ? !sent : String(sent) === String(answered);
}

function fieldsOf(schedule: string): string {
  return schedule.toLowerCase().split(/ +/).join(' ');
}

function isIPv6(text: string): boolean {
  return /^[\da-f.]*:[\da-f.:]+$/i.test(text) && URL.canParse(`http://[${text}]`);
}

function addressOf(address: string): string {
  return new URL(`http://[${address}]`).hostname;
}

/** A URL keeps its path and query. Only its host's case, its default port, its escapes and a last slash may differ. */
function plainUrl(text: string): string {
  if (!URL.canParse(text)) return text;
  const unescaped = (code: string) => {
    const character = String.fromCharCode(Number.parseInt(code.slice(1), 16));
    return /[\w.~-]/.test(character) ? character : code.toUpperCase();
  };
  return new URL(text).href.replace(/%[\da-f]{2}/gi, unescaped).replace(/\/$/, '');
}

function keepsCase(sent: string, answered: string): boolean {
  const folded = (text: string) => text.replace(CASELESS, (part) => part.toLowerCase());
  const answeredWords = new Set(wordsOf(folded(answered)));
  return (folded(sent).match(CASE_MATTERS) ?? []).flatMap(wordsOf).every((word) => answeredWords.has(word));
}

function wordsOf(text: string): readonly string[] {
  return text.match(/\p{L}+|\p{N}+/gu) ?? [];
}

/** `1h30m` in seconds. NaN for any other text. */
function secondsOf(text: string): number {
  if (!/^([\d.]+(ms|[dhms]))+$/.test(text)) return Number.NaN;
  const parts = [...text.matchAll(/([\d.]+)(\D+)/g)];
  return parts.reduce((sum, [, amount, unit = '']) => sum + Number(amount) * (SECONDS[unit] ?? 0), 0);
}

/** A name may come back as its end, or with its project's number. */
function isSameName(sent: string, answered: string): boolean {
  if (/^(projects|global|regions|zones)\//.test(sent) && sent.endsWith(`/${answered}`)) return true;
  const [, project = '', rest = sent] = NAME_BY_PROJECT.exec(sent) ?? [];
  const [, answeredProject = '', answeredRest = answered] = NAME_BY_PROJECT.exec(answered) ?? [];
  const areBoth = (form: RegExp) => form.test(project) && form.test(answeredProject);
  if (project !== answeredProject && (areBoth(/^[a-z]/) || areBoth(/^\d/))) return false;
  const [path = '', answeredPath = ''] = [rest, answeredRest].map((one) => one.replace(/^global\//, ''));
  const [ids = [], answeredIds = []] = [path, answeredPath].map((one) => termsOf(one, /[^\w.+-]/));
  const keepsIds = ids.every((id) => answeredIds.includes(id));
  return keepsIds && keepsCase(path, answeredPath) && hasAllWords(path.toLowerCase(), answeredPath.toLowerCase());
}

/** Each word is still there and in order, perhaps written out: `mins` as `minutes`. */
function hasAllWords(sent: string, answered: string): boolean {
  const [ours, theirs] = [wordsOf(sent), wordsOf(answered)];
  const operatorsOf = (text: string) => String(text.match(OPERATOR));
  if (operatorsOf(sent) !== operatorsOf(answered)) return false;
  const isWrittenOut = (word: string, other: string) =>
    word === other || (/\s/.test(sent) && /^\p{L}{3}/u.test(word) && other.startsWith(word.replace(/s$/, '')));
  let next = 0;
  return ours.every((word) => {
    next = theirs.findIndex((other, index) => index >= next && isWrittenOut(word, other)) + 1;
    return next > 0;
  });
}
