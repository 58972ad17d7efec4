import { randomBytes } from 'node:crypto';
import { REDACTED, redactRow } from '../core/redaction.ts';
import type { ExactJson, Json } from '../core/value.ts';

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
const HALF = /\\u[dD][89a-fA-F]/;

/** Parses JSON with integers beyond 2^53 as bigint. Unpaired surrogates, which break URLs, become U+FFFD. */
export function parseLossless(text: string): LosslessJson {
  const marked = LONG_INTEGER.test(text) ? markLongIntegers(text) : null;
  const value: unknown = JSON.parse(marked ?? text, HALF.test(text) ? wellFormed : undefined);
  return marked === null ? (value as LosslessJson) : restore(value);
}

function wellFormed(_key: string, value: unknown): unknown {
  if (typeof value === 'string') return whole(value);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [whole(key), item]));
}

function whole(text: string): string {
  return Buffer.from(text, 'utf8').toString('utf8');
}

/** Quotes and marks every integer beyond 2^53, in linear time. Null if there is none. */
function markLongIntegers(text: string): string | null {
  let marked = '';
  let copied = 0;
  for (let start = 0; start < text.length; ) {
    const quote = text.indexOf('"', start);
    const end = quote === -1 ? text.length : quote;
    for (const { index, token } of longIntegers(text, start, end)) {
      marked += `${text.slice(copied, index)}"${MARK}${token}"`;
      copied = index + token.length;
    }
    start = quote === -1 ? end : endOfString(text, quote);
  }
  return copied === 0 ? null : marked + text.slice(copied);
}

/** The range must lie outside of JSON strings. */
function* longIntegers(text: string, start: number, end: number): Generator<{ index: number; token: string }> {
  if (end - start < SHORTEST) return;
  for (const { index, 0: token } of text.slice(start, end).matchAll(NUMBERS)) {
    const isLong = token.length >= SHORTEST && INTEGER.test(token) && !Number.isSafeInteger(Number(token));
    if (isLong) yield { index: start + index, token };
  }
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

/** Turns marked strings back into integers, in place. */
function restore(value: unknown): LosslessJson {
  if (typeof value === 'string') return value.startsWith(MARK) ? integerOf(value.slice(MARK.length)) : value;
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index += 1) value[index] = restore(value[index]);
  } else if (typeof value === 'object' && value !== null) {
    for (const key of Object.keys(value)) {
      const item = (value as Record<string, unknown>)[key];
      if (key.startsWith(MARK)) throw new SyntaxError('an integer is no key');
      const restored = restore(item);
      // A key may be `__proto__`: it is defined, not assigned.
      if (restored !== item) Object.defineProperty(value, key, { ...PLAIN, value: restored });
    }
  }
  return value as LosslessJson;
}

const PLAIN = { configurable: true, enumerable: true, writable: true };

/** An integer as exports write it: a number, or digits in a text, with or without `.0`. Null for anything else. */
export function integerOf(value: LosslessJson | undefined): number | bigint | null {
  if (typeof value === 'bigint') return value;
  if (typeof value === 'number' && !Number.isInteger(value)) return null;
  const digits = typeof value === 'string' ? INTEGER.exec(value.trim())?.[1] : value;
  if (typeof digits !== 'string' && typeof digits !== 'number') return null;
  return Number.isSafeInteger(Number(digits)) ? Number(digits) : BigInt(digits);
}

export function isLosslessObject(value: LosslessJson | undefined): value is LosslessObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The value as JSON text, every integer digit by digit. */
function losslessText(value: LosslessJson): string {
  if (typeof value === 'bigint') return value.toString();
  if (Array.isArray(value)) return `[${value.map((item: LosslessJson) => losslessText(item)).join(',')}]`;
  if (!isLosslessObject(value)) return JSON.stringify(value);
  return `{${Object.entries(value)
    .map(([key, item]) => `${JSON.stringify(key)}:${losslessText(item)}`)
    .join(',')}}`;
}

/** Plain JSON. A number that a double can't hold becomes decimal text. */
export function toJson(value: LosslessJson): Json {
  if (typeof value === 'bigint') return integerJson(value);
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value);
  if (Array.isArray(value)) return value.map((item: LosslessJson) => toJson(item));
  if (isLosslessObject(value) && Object.values(value).some((item) => typeof item !== 'string'))
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, toJson(item)]));
  return value as Json;
}

function integerJson(value: bigint): number | string {
  const double = Number(value);
  return String(double) === value.toString() ? double : value.toString();
}

/** Redacts secrets, also in JSON that is nested in a string. */
export function withoutSecrets(value: LosslessJson): ExactJson {
  return redactRow(value, (text) => {
    if (!/^\s*[[{]/.test(text)) return text;
    try {
      const inner = parseLossless(text);
      const [before, after] = [losslessText(inner), losslessText(withoutSecrets(inner) as LosslessJson)];
      return before === after ? text : after;
    } catch (error) {
      return error instanceof SyntaxError ? text : REDACTED;
    }
  });
}
