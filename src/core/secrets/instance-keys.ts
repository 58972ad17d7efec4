// The keys of `for_each` in Terraform's addresses. A key may have a URL, a path or a query with a token.

import { countMarks, REDACTED } from '../values/redaction-marks.ts';
import { shownTerm } from './report-filter.ts';
import { mayBeCredential } from './secret-forms.ts';

/** A block's or a module's name with its key: `push["https://acme.example/in"]`. */
const KEYED = /(?<![\w-])([\w-]+)\["((?:[^"\\]|\\.)*)"\]/g;
const URL_IN_KEY = /([a-z][a-z\d]{0,30}:\/\/\S*)/i;
/** Begins a path, a query or a value, which may be percent-encoded. */
const PATH_START = /[/?=#%]/;
/** A project, folder or organisation, a role, and a service account. Their names may have long numbers or words. */
const KNOWN_NAME =
  /^(projects|folders|organizations)\/[a-z\d-]{1,30}(?=\/|$)|\broles\/[a-z]+\.[a-zA-Z.]+\b|\b[a-z\d-]{1,40}@[a-z\d.-]{1,80}\.gserviceaccount\.com/g;
/** `orders`, `west1`, `Web`, `objectViewer`, `HTTP` or `24`. */
const WORD = /^(?=.{0,24}$)([a-z]{0,16}([A-Z][a-z]{2,15}){0,3}|[A-Z]{1,8}|[a-z]{3,16}\d{1,2}|[a-z]?\d{1,3})$/;
/** A part of a path may have one other word of this length, such as `k8s` or `8080`. */
const SHORT = 4;

/** Filters the key of each address in the text. */
export function withShownKeys(text: string): string {
  if (!text.includes('["')) return text;
  return text.replace(KEYED, (_, name: string, key: string) => `${name}["${shownKey(key)}"]`);
}

/** The names and keys in the text that `withShownKeys` changes. */
export function keysToHide(text: string): readonly string[] {
  return text.match(KEYED)?.filter((keyed) => withShownKeys(keyed) !== keyed) ?? [];
}

/** The address up to its first hidden key, which is that of all instances of a block or a module. */
export function addressBeforeHiddenKey(shown: string): string {
  const hidden = [...shown.matchAll(KEYED)].find(([, , key = '']) => countMarks(key) > 0);
  return hidden === undefined ? shown : shown.slice(0, hidden.index) + hidden[1];
}

/** A key is often made of several values, so each of its URLs and paths is judged alone. */
function shownKey(key: string): string {
  if (!key.includes('://') && (key.startsWith('/') || mayBeCredential(key))) return shownTerm(key);
  return key
    .split(URL_IN_KEY)
    .map((part, at) => (at % 2 === 1 ? shownTerm(part) : part.replace(/\S+/g, withShownPath)))
    .join('');
}

/** Keeps what precedes a path or a query, as a URL keeps its host. A path of names stays whole. */
function withShownPath(text: string): string {
  const start = text.search(PATH_START);
  if (start < 0) return text;
  const [, ...parts] = text.replace(KNOWN_NAME, (name) => (name.includes('/') ? '/' : '')).split(PATH_START);
  return !text.includes('?') && parts.every(isName) ? text : text.slice(0, start + 1) + REDACTED;
}

function isName(part: string): boolean {
  const others = part.split(/[^a-zA-Z\d]+/).filter((word) => !WORD.test(word));
  return others.length <= 1 && others.every(({ length }) => length <= SHORT);
}
