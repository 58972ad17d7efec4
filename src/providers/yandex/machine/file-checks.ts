// The checks that user data and a Compose file share. No message quotes a file, so they give line numbers.
import { type Document, parseDocument } from 'yaml';
import { type Code, shortList } from '../../../core/diagnostics.ts';
import { isJsonObject, type JsonObject, orNull } from '../../../core/values/value.ts';

/** `detail` continues a sentence that starts with the file's name. */
export interface Flaw {
  readonly detail: string;
  readonly hint: string;
  /** Default: INVALID_VALUE. */
  readonly code?: Code;
  /** It stops a new machine, and leaves alone one that exists. */
  readonly isOfCreate?: boolean;
}

export interface CheckedText {
  /** The text to send, unless a flaw is an error. */
  readonly content: string;
  readonly flaws: readonly Flaw[];
}

/** The map that a YAML text has, or else its flaw. */
export function parseMap(text: string): { readonly document: Document; readonly config: JsonObject } | Flaw {
  // Every scalar stays text, so that `0644` and `yes` reach the machine as they were written.
  const document = parseDocument(text, { schema: 'failsafe', logLevel: 'error' });
  // `toJS` throws on aliases that are missing, circular or too many.
  const config: unknown = orNull(() => JSON.parse(JSON.stringify(document.toJS())));
  if (document.errors.length === 0 && isJsonObject(config)) return { document, config };
  const line = document.errors[0]?.linePos?.[0].line;
  const hint = line === undefined ? 'Start each top-level line with a key and a colon.' : `See its line ${line}.`;
  return { detail: 'must be one YAML map or JSON object, with no key twice.', hint };
}

export function linesWith(text: string, pattern: RegExp): readonly number[] {
  return text.split('\n').flatMap((line, index) => (pattern.test(line) ? index + 1 : []));
}

/** For example ` in lines 3, 7`. Empty without a line. */
export function inLines(lines: readonly number[]): string {
  const distinct = [...new Set(lines)].map(String);
  return distinct.length === 0 ? '' : ` in ${distinct.length === 1 ? 'line' : 'lines'} ${shortList(distinct)}`;
}
