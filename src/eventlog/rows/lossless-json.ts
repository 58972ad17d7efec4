import { randomBytes } from 'node:crypto';
import { redactRow } from '../../core/secrets/redaction.ts';
import { REDACTED } from '../../core/values/redaction-marks.ts';
import type { Json } from '../../core/values/value.ts';
import { bytesOf, type Line } from './lines.ts';

/** JSON with integers beyond 2^53 as bigint. */
export type LosslessJson = null | boolean | number | bigint | string | readonly LosslessJson[] | LosslessObject;
export interface LosslessObject {
  readonly [key: string]: LosslessJson;
}

// A quick test for integers that may exceed 2^53. A false match only costs time, and our own ids never match.
const LONG_INTEGER = /(?:^|[:[,\s])-?(?:9\d{15}|\d{17})/;
const SHORTEST = 16;
const INTEGER = /^(-?\d+)(?:\.0+)?$/;
/** Numbers as JSON has them. */
const NUMBERS = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/g;
/** Prefixes an integer that is quoted for parsing. It is random, so that a log can't forge it. */
const MARK = `integer ${randomBytes(16).toString('hex')} `;
const BACKSLASH = 0x5c;

/** An escaped surrogate, which may be unpaired. */
const SURROGATE = /\\u[dD][89a-fA-F]/;

/** Parses JSON with integers beyond 2^53 as bigint. Unpaired surrogates, which break URLs, become U+FFFD. */
export function parseLossless(text: string): LosslessJson {
  const marked = LONG_INTEGER.test(text) ? markLongIntegers(text) : null;
  const value: LosslessJson = JSON.parse(marked ?? text, SURROGATE.test(text) ? wellFormed : undefined);
  return marked === null ? value : restore(value);
}

/** Undefined for a string that is not JSON. */
export function tryParse(text: string): LosslessJson | undefined {
  try {
    return parseLossless(text);
  } catch {
    return undefined;
  }
}

function wellFormed(_key: string, value: LosslessJson): LosslessJson {
  if (typeof value === 'string') return Buffer.from(value).toString();
  if (!isLosslessObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [Buffer.from(key).toString(), item]));
}

/** Quotes and marks every integer beyond 2^53, in linear time. Null if there is none. */
function markLongIntegers(text: string): string | null {
  let marked = '';
  let copied = 0;
  for (let start = 0; start < text.length;) {
    const quote = text.indexOf('"', start);
    const end = quote === -1 ? text.length : quote;
    const numbers = end - start < SHORTEST ? [] : text.slice(start, end).matchAll(NUMBERS);
    for (const { index, 0: token } of numbers) {
      if (!INTEGER.test(token) || Number.isSafeInteger(Number(token))) continue;
      marked += `${text.slice(copied, start + index)}"${MARK}${token}"`;
      copied = start + index + token.length;
    }
    start = quote === -1 ? end : endOfString(text, quote);
  }
  return copied === 0 ? null : marked + text.slice(copied);
}

/** The index after the closing quote, or the text's length. */
function endOfString(text: string, quote: number): number {
  for (let at = text.indexOf('"', quote + 1); at !== -1; at = text.indexOf('"', at + 1)) {
    let escapes = at;
    while (text.charCodeAt(escapes - 1) === BACKSLASH) escapes -= 1;
    if ((at - escapes) % 2 === 0) return at + 1;
  }
  return text.length;
}

/** Turns marked strings back into integers. Objects are changed in place. */
function restore(value: LosslessJson): LosslessJson {
  if (typeof value === 'string') return value.startsWith(MARK) ? integerOf(value.slice(MARK.length)) : value;
  if (Array.isArray(value)) return value.map(restore);
  if (!isLosslessObject(value)) return value;
  const members: Record<string, LosslessJson> = value;
  for (const key of Object.keys(members)) {
    if (key.startsWith(MARK)) throw new SyntaxError('an integer is no key');
    // Safe for `__proto__` too, because JSON.parse made it an own property.
    members[key] = restore(members[key] ?? null);
  }
  return members;
}

/** An integer as exports write it: a number, or digits in a string, with or without `.0`. Null for anything else. */
export function integerOf(value: LosslessJson | undefined): number | bigint | null {
  if (typeof value === 'bigint') return value;
  if (typeof value === 'number' && !Number.isInteger(value)) return null;
  const digits = typeof value === 'string' ? INTEGER.exec(value.trim())?.[1] : value;
  if (typeof digits !== 'string' && typeof digits !== 'number') return null;
  return Number.isSafeInteger(Number(digits)) ? Number(digits) : BigInt(digits);
}

export function sequenceOf(row: LosslessJson): number | null {
  const sequence = isLosslessObject(row) ? integerOf(row['global_sequence']) : null;
  return typeof sequence === 'number' ? sequence : null;
}

/** Null for a row without a sequence number; undefined for a line that is not a row. */
export function sequenceIn(line: Line): number | null | undefined {
  const value = tryParse(bytesOf(line).toString());
  return typeof value === 'object' && value !== null ? sequenceOf(value) : undefined;
}

export function isLosslessObject(value: LosslessJson | undefined): value is LosslessObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The value as JSON text, every integer digit by digit. */
export function losslessText(value: LosslessJson): string {
  if (typeof value === 'bigint') return value.toString();
  if (Array.isArray(value)) return `[${value.map((item: LosslessJson) => losslessText(item)).join(',')}]`;
  if (!isLosslessObject(value)) return JSON.stringify(value);
  const members = Object.entries(value).map(([key, item]) => `${JSON.stringify(key)}:${losslessText(item)}`);
  return `{${members.join(',')}}`;
}

/** Plain JSON. A number that a double can't hold becomes decimal text. */
export function toJson(value: LosslessJson): Json {
  if (typeof value === 'bigint') return String(Number(value)) === String(value) ? Number(value) : String(value);
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value);
  if (Array.isArray(value)) return value.map(toJson);
  if (!isLosslessObject(value)) return value as Json;
  const copy = { ...value };
  for (const key of Object.keys(copy)) copy[key] = toJson(copy[key] ?? null);
  return copy as Json;
}

/** Redacts secrets, also in JSON that is nested in a string. */
export function withoutRowSecrets(value: LosslessJson): LosslessJson {
  return redactRow(value, (text) => {
    if (!/^\s*[[{]/.test(text)) return text;
    try {
      const inner = parseLossless(text);
      const [before, after] = [losslessText(inner), losslessText(withoutRowSecrets(inner))];
      return before === after ? text : after;
    } catch (error) {
      return error instanceof SyntaxError ? text : REDACTED;
    }
  });
}
