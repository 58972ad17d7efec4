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
const INTEGER = /^(-?\d+)(?:\.0+)?$/;

/** An escaped surrogate, which may be unpaired. */
const SURROGATE = /\\u[dD][89a-fA-F]/;

/** Parses JSON with integers beyond 2^53 as bigint. Unpaired surrogates, which break URLs, become U+FFFD. */
export function parseLossless(text: string): LosslessJson {
  // A reviver makes JSON.parse several times slower, and few rows need it.
  return JSON.parse(text, LONG_INTEGER.test(text) || SURROGATE.test(text) ? revive : undefined);
}

/** Undefined for a string that is not JSON. */
export function tryParse(text: string): LosslessJson | undefined {
  try {
    return parseLossless(text);
  } catch {
    return undefined;
  }
}

function revive(_key: string, value: LosslessJson, context?: { readonly source?: string }): LosslessJson {
  if (typeof value === 'number') return Number.isSafeInteger(value) ? value : (integerOf(context?.source) ?? value);
  if (typeof value === 'string') return value.toWellFormed();
  if (!isLosslessObject(value) || Object.keys(value).every((key) => key.isWellFormed())) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key.toWellFormed(), item]));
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
  return JSON.stringify(value, (_key, item) => (typeof item === 'bigint' ? JSON.rawJSON(String(item)) : item));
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
