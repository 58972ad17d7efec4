import { deepStrictEqual, equal } from 'node:assert/strict';
import {
  isLosslessObject,
  type LosslessJson,
  losslessText,
  tryParse,
} from '../../../src/eventlog/rows/lossless-json.ts';
import { damaged, failedOn } from './damage.ts';
import { type Draw, drawFrom, pick } from './expressions.ts';
import { compareReaders } from './yaml.ts';

const NUMBERS = [
  ...['0', '-0', '7', '1.0', '0.50', '1e3', '1E400', '1e-400', '9007199254740991', '9007199254740993'],
  ...['-9223372036854775808', '18446744073709551615.0', '12345678901234567890e2', '0.12345678901234567890'],
];
const TEXTS = [
  ...['"a"', '"\\u0061"', '"b"', '"1"', '""', '"length"', '"__proto__"', '"<<"', '"é😀"', '"\\/\\b\\f"', '"a: b #c"'],
  '"\\\\"',
  ...['"b\\\\"', '"\\""', '"\\ud83d"', '"\\ud83d\\ude00"', '"\\\\ud83d"', '" 9007199254740993"', '"[{,"', '"\u2028"'],
];
const GAPS = ['', '', '', ' ', '\n', '\r\n  ', '\n\t', '\t'];
export const JSON_SNIPPETS = [...NUMBERS, ...TEXTS, ...'{}[],:"\\ \n\r\t-+.e09\0\ufeff', 'null', 'true', '\\u'];

/** Throws unless the readers of data files and of log rows read the seed's text as the libraries do. */
export function tryJson(seed: number): void {
  const draw = drawFrom(seed);
  const text = damaged(draw, jsonFrom(draw, 4), JSON_SNIPPETS);
  try {
    compareReaders(text);
    compareLossless(text);
  } catch (cause) {
    throw failedOn(text, cause);
  }
}

function compareLossless(text: string): void {
  const value = tryParse(text);
  const expected = plainParse(text);
  equal(value === undefined, expected === undefined, 'It must accept exactly what JSON.parse accepts.');
  if (value === undefined || expected === undefined) return;
  deepStrictEqual(rounded(value), rounded(expected));
  for (const digits of losslessText(value).match(/(?<![\d.])\d{16,20}(?![\d.e])/g) ?? [])
    if (!/e|\d\.\d*[1-9]/i.test(text)) equal(text.includes(digits), true, `${digits} is not an integer of the text.`);
}

function plainParse(text: string): LosslessJson | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Without the two intended differences from `JSON.parse`: long integers and unpaired surrogates. */
function rounded(value: LosslessJson): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (typeof value === 'string') return Buffer.from(value).toString();
  if (Array.isArray(value)) return value.map(rounded);
  if (!isLosslessObject(value)) return value;
  return new Map(Object.entries(value).map(([key, item]) => [rounded(key), rounded(item)]));
}

export function jsonFrom(draw: Draw, depth: number): string {
  const padded = (text: string) => pick(draw, GAPS) + text + pick(draw, GAPS);
  if (draw(depth + 1) === 0) return padded(pick(draw, [pick(draw, NUMBERS), pick(draw, TEXTS), 'null', 'true']));
  const values = Array.from({ length: draw(4) }, () => jsonFrom(draw, depth - 1 - draw(depth)));
  if (draw(2) === 0) return padded(`[${values.join(',')}]`);
  return padded(`{${values.map((value) => `${padded(pick(draw, TEXTS))}:${value}`).join(',')}}`);
}
