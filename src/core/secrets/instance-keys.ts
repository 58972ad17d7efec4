// The keys of `for_each` in Terraform's addresses. A key may be a URL with a token.

import { countMarks } from '../values/redaction-marks.ts';
import { shownInstanceKey } from './report-filter.ts';

/** A block's or a module's name with its key: `push["https://acme.example/in"]`. */
const KEYED = /(?<![\w-])([\w-]+)\["((?:[^"\\]|\\.)*)"\]/g;

/** Filters the key of each address in the text. */
export function withShownKeys(text: string): string {
  if (!text.includes('["')) return text;
  return text.replace(KEYED, (_, name: string, key: string) => `${name}["${shownInstanceKey(key)}"]`);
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
