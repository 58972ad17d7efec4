import { isJsonObject, type Json } from '../../core/values/value.ts';
import { isUnsafe } from '../text.ts';

const BEYOND_ASCII = /[^\n\x20-\x7e]/gu;
// A CI runner's commands; only inside strings can JSON text have a `#`.
const RUNNER = /##(?=\w*\[)/g;

function escapeUnits(text: string): string {
  return Array.from(
    { length: text.length },
    (_, index) => `\\u${text.charCodeAt(index).toString(16).padStart(4, '0')}`,
  ).join('');
}

/** Escapes the characters that JSON allows but a terminal may act on, such as C1 controls and bidi marks. */
function harmless(json: string): string {
  // These three tests are several times faster than the patterns, and a large plan has megabytes.
  if (Buffer.byteLength(json) === json.length && !json.includes('\x7f') && !json.includes('##')) return json;
  return json
    .replace(BEYOND_ASCII, (character) => (isUnsafe(character) ? escapeUnits(character) : character))
    .replace(RUNNER, '#\\u0023');
}

/** These fields hold integers beyond 2^53 as strings in memory, and are printed as numbers. */
const ID_KEYS: ReadonlySet<string> = new Set(['execution_id', 'last_execution_id']);
const INTEGER = /^-?[1-9]\d{15,19}$/;
const QUOTED_ID = /execution_id": ?"-?\d{16}/;

/** Like JSON.stringify with a line end, but keeps every digit of integers beyond 2^53. */
function exactJson(value: object | Json, indent: number): string {
  try {
    // V8 copies the whole text when it is first read, and would do so again for a line end that is added later.
    const text = `${JSON.stringify(value, null, indent)}\n`;
    if (!QUOTED_ID.test(text)) return text;
  } catch {
    // The value holds a bigint.
  }
  return `${JSON.stringify(value, withLongIntegers, indent)}\n`;
}

/** A replacer makes JSON.stringify three times slower. */
function withLongIntegers(this: unknown, key: string, item: unknown): unknown {
  return typeof item === 'bigint' || isLongId(this, key, item) ? JSON.rawJSON(String(item)) : item;
}

/** An object without a URN is another tool's row, so its strings stay strings. */
function isLongId(holder: unknown, key: string, item: unknown): boolean {
  if (!ID_KEYS.has(key) || typeof item !== 'string' || !INTEGER.test(item)) return false;
  return isJsonObject(holder) && typeof holder['urn'] === 'string' && !Number.isSafeInteger(Number(item));
}

/** Indented JSON that is safe to print on a terminal. The escapes do not change the parsed data. */
export function renderJson(document: object): string {
  return harmless(exactJson(document, 2));
}

export function jsonLine(value: object | Json): string {
  return harmless(exactJson(value, 0));
}
