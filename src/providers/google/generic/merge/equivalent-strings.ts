import { isCutIntoStrings } from '../../../../core/changes/cut-strings.ts';
import type { Spelling } from '../../../../core/log/facts.ts';
import { secondsIn } from '../../../../core/text/durations.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { parseAddress } from '../../../../core/values/cidr.ts';
import { isJsonObject, type Json, objectOf, orNull } from '../../../../core/values/value.ts';
import { relativeName } from '../../tables/names.ts';
import { sameQuantity } from '../model/common-rules.ts';
import type { MergeInput } from './field-node.ts';

// Tells whether a returned string is a normalised value of the sent one. docs/reference/editing.md has examples.

type Pair = Spelling & Pick<MergeInput, 'numberOf'>;

/** The ways in which Google normalises a string. A pair of strings that fits none of them is never learned. */
const FORMS = {
  layout: isSameButForLayout,
  name: isSameName,
  member: ({ sent, answered }) => sent.includes('@') && answered.replace(/^(user|group|serviceAccount):/, '') === sent,
  revision: isPinnedRevision,
  imageFamily: isImageOfFamily,
  version: isCompletedVersion,
  keyword: isResolvedKeyword,
  webAddress: alike(plainUrl, /^[a-z][a-z\d+.-]*:\/\/\S+$/i),
  ipAddress: ({ sent, answered }) => isSameAddress(sent, answered),
  port: alike((text) => text.replace(/^(\d+)-\1$/, '$1'), /^[\d-]+$/),
  quantity: ({ sent, answered }) => sameQuantity(sent, answered, {}, {}),
  duration: alike(secondsIn, /^([\d.]+(ms|[dhms]))+$/),
  time: alike(Date.parse, /^\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-][\d:]+)$/),
  timeZone: alike(() => 'UTC', /^(Etc\/)?(UTC|GMT)$/),
  schedule: alike((text) => text.replace(/\bmins?\b|\bminute\b/, 'minutes'), /^every /),
  document: isSameDocument,
  remark: ({ path, sent, answered }) => /(^|\.)description$/.test(path) && answered.startsWith(`${sent} `),
} satisfies Record<string, (pair: Pair) => boolean>;

/**
 * The form of normalisation that turns the sent string into the returned one. Null if they may mean different things.
 */
export function formOf(pair: Pair): string | null {
  if (isCutIntoStrings(pair)) return null;
  return Object.entries(FORMS).find(([, fits]) => fits(pair))?.[0] ?? null;
}

/** A form that fits if both strings match `shape`, and `plain` gives the same value for both. */
function alike(plain: (text: string) => string | number, shape: RegExp) {
  return ({ sent, answered }: Pair) => shape.test(sent) && shape.test(answered) && plain(sent) === plain(answered);
}

/** A quoted string, a word, an operator or any other sign. A function, because Unicode classes are slow to compile. */
const tokenPattern = () => /"[^"]*"|'[^']*'|[\p{L}\p{N}_.@/*-]+|[<>=!]=|&&|\|\||\S/gu;
const ENCLOSED = /^"([^"]*)"$|^\(([^()]*)\)$/;
/** Paths, quoted strings, compared values and amounts: `/Admin` is not `/admin`, and `1m` is not `1M`. */
const CASE_MATTERS = /"[^"]*"|'[^']*'|(?<!\S)[^\s/]*\/\S*|(?<==) *[^\s"']+|\b\d+[a-z]+\b/gi;
/** Hosts, e-mail addresses and locations have no case, wherever they stand. */
const CASELESS = /(?<![\w+.-])([\w+.-]+:\/\/[^\s/?#"]*|[\w+.-]+@[\w.-]+|(locations|regions|zones)\/[\w-]+)/gi;

/** The same words and signs in the same order. Blanks, case, needless quotes and a final dot or slash may differ. */
function isSameButForLayout({ sent, answered }: Pair): boolean {
  const plainToken = (token: string) => token.replace(/^"([\w.@/-]+)"$/, '$1').replace(/(?<=\w)[./]$/, '');
  const tokensOf = (text: string) => text.trim().replace(ENCLOSED, '$1$2').toLowerCase().match(tokenPattern()) ?? [];
  const plain = (text: string) => JSON.stringify(tokensOf(text).map(plainToken));
  return plain(sent) === plain(answered) && keepsCase(sent, answered);
}

function keepsCase(sent: string, answered: string): boolean {
  const splitIntoWords = (text: string) => text.match(/[\p{L}\p{N}]+/gu) ?? [];
  const answeredWords = new Set(splitIntoWords(withoutIdleCase(answered)));
  return (withoutIdleCase(sent).match(CASE_MATTERS) ?? [])
    .flatMap(splitIntoWords)
    .every((word) => answeredWords.has(word));
}

function withoutIdleCase(text: string): string {
  return text.replace(CASELESS, (part) => part.toLowerCase());
}

const RESOURCE_PATH = /^(projects|organizations|folders|billingAccounts|locations|zones)\/\S+$/;

/**
 * A link, a relative name and a short name may all name one resource. So may names with a project's id and with its
 * number.
 */
function isSameName({ sent, answered, numberOf }: Pair): boolean {
  const [short = [], long = []] = [sent, answered].map(segmentsOf).sort((a, b) => a.length - b.length);
  const offset = long.length - short.length;
  if (offset > 0 && !RESOURCE_PATH.test(long.join('/'))) return false;
  return short.every((segment, index) => {
    const [collection, other = ''] = [long[offset + index - 1], long[offset + index]];
    return segment === other || (collection === 'projects' && mayBeOneProject(segment, other, numberOf));
  });
}

function segmentsOf(name: string): readonly string[] {
  return withoutIdleCase(relativeName(name))
    .replace(/^(gs:\/\/|[\w-]+\.googleapis\.com\/(?=projects\/))/, '')
    .replace(/(^|^projects\/[^/]+\/)global\//, '$1')
    .replace(/(^|^projects\/[^/]+\/)regions\//, '$1locations/')
    .split('/');
}

/** If the caller may not read the project, the number that Google returns is taken on trust. */
function mayBeOneProject(one: string, other: string, numberOf: Pair['numberOf']): boolean {
  if (one === '-' || other === '-') return true;
  const [id, number] = /^\d+$/.test(one) ? [other, one] : [one, other];
  return /^\d+$/.test(number) && /^[a-z]/.test(id) && (numberOf(id) ?? number) === number;
}

const LATEST = /:latest$|\/versions\/latest$/;
const REVISION = /(:latest)?@(sha256:)?\w+$|:latest$|\/cryptoKeyVersions\/\d+$/;

/** The step leaves the revision of an image, key, secret or schema open, and Google names the one that it took. */
function isPinnedRevision(pair: Pair): boolean {
  const revision = pair.sent.endsWith('/versions/latest') ? /\/versions\/\d+$/ : REVISION;
  const plain = (text: string) => text.replace(/^docker\.io\/(library\/)?/, '');
  const [sent, answered] = [pair.sent.replace(LATEST, ''), pair.answered.replace(revision, '')];
  return answered !== pair.answered && isSameName({ ...pair, sent: plain(sent), answered: plain(answered) });
}

/** Google returns the family's newest image, which is in the same project. */
function isImageOfFamily(pair: Pair): boolean {
  const [, images] = /^(.*\/images)\/family\/[^/]+$/.exec(pair.sent) ?? [];
  const [, answered] = /^(.*\/images)\/[^/]+$/.exec(pair.answered) ?? [];
  return images !== undefined && answered !== undefined && isSameName({ ...pair, sent: images, answered });
}

const BUILD = /-(gke|build|debian|ubuntu|rocky)\.?\d+$/;
const VERSION_NUMBER = /\d+(?:[._]\d+)*|latest/g;

/** Whether Google has completed a version: `1.34` comes back as `1.34.8-gke.1`. */
function isCompletedVersion({ path, sent, answered }: Pair): boolean {
  if (!/version/i.test(path) && !BUILD.test(answered)) return false;
  const completed = BUILD.test(sent) ? answered : answered.replace(BUILD, '');
  const partsOf = (text: string) =>
    (text.match(VERSION_NUMBER) ?? []).map((number) => `${number.replaceAll('_', '.')}.`);
  const theirs = partsOf(completed);
  const hasSameWords = sent.replace(VERSION_NUMBER, '#') === completed.replace(VERSION_NUMBER, '#');
  return hasSameWords && partsOf(sent).every((ours, index) => ours === 'latest.' || theirs[index]?.startsWith(ours));
}

/** Whether the sent word leaves the choice to Google. `default-old` does not: it is a name that somebody chose. */
function isResolvedKeyword({ sent, answered }: Pair): boolean {
  const id = lastId(answered);
  return /^(auto|default|latest|-)$/i.test(sent) && !id.toLowerCase().startsWith(sent.toLowerCase());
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

const ADDRESS = /^[\da-f]*[.:][\da-f.:]+(\/\d+)?$/i;

export function isSameAddress(one: string, other: string): boolean {
  return ADDRESS.test(one) && ADDRESS.test(other) && plainBlock(one) === plainBlock(other);
}

/** Normalises a CIDR block. A single address counts as a block, and IPv6 has many ways to write zeros. */
function plainBlock(text: string): string {
  const [address = '', length] = text.split('/');
  // The address is read without its length, because its host bits count.
  const host = parseAddress(address);
  return host === null ? text : `${host.bits} ${host.first}/${length ?? host.bits}`;
}

function isSameDocument({ sent, answered }: Pair): boolean {
  const [ours, theirs] = [documentOf(sent), documentOf(answered)];
  return ours !== null && theirs !== null && isContained(ours, theirs);
}

/** Parses a string that holds a JSON object or list. */
export function documentOf(text: string): Json {
  return /^\s*[[{]/.test(text) ? orNull(() => JSON.parse(text)) : null;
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
