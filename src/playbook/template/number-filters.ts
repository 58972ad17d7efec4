import type { Budget } from './cost-budget.ts';
import { invalid } from './expression.ts';
import { integerArgument, shown } from './filter-arguments.ts';
import { asNumber, type Known } from './known-values.ts';
import { type Apply, type Arguments, attributeOrItem, listOf } from './list-filters.ts';
import { exact, numberOf, operatorNamed, stripped } from './operators.ts';

const DIGITS = String.raw`\d(?:_?\d){0,400}`;
const NUMBER = new RegExp(String.raw`^[+-]?(?:${DIGITS}(?:\.(?:${DIGITS})?)?|\.${DIGITS})(?:e[+-]?${DIGITS})?$`, 'i');
/** Python reads these as numbers, so Jinja would not give the default. */
const isNumberInPython = (text: string) => /^[+-]?(?:inf|infinity|nan)$|(?![0-9])\p{Nd}/iu.test(text);

export const toInteger: Apply = (value, args, budget) => {
  const number = readNumber(value, budget);
  return number === null ? fallback(value, args, 'whole number') : exact(Math.trunc(number));
};

export const toFloat: Apply = (value, args, budget) => readNumber(value, budget) ?? fallback(value, args, 'number');

function readNumber(value: Known, budget: Budget): number | null {
  const plain = asNumber(value);
  if (typeof plain === 'number' || typeof plain === 'boolean') return Number(plain);
  if (typeof plain !== 'string') return null;
  budget.steps(plain.length / 16);
  const text = stripped(plain, isPadding);
  if (NUMBER.test(text)) return exact(Number(text.replaceAll('_', '')));
  if (isNumberInPython(text)) throw invalid(`${shown(value)} is not a finite number in the digits 0 to 9.`);
  return null;
}

function isPadding(character: string): boolean {
  return /\p{White_Space}/u.test(character);
}

function fallback(value: Known, args: Arguments, expected: string): Known {
  const given = args.get('default');
  if (given === undefined) throw invalid(`${shown(value)} is not a ${expected}.`, 'give a default, as in `| int(0)`');
  return given;
}

export const round: Apply = (value, args) => {
  const precision = integerArgument(args.get('precision'), 0, 'round');
  if (precision < 0 || precision > 15) throw invalid('round takes a precision from 0 to 15.');
  const [number, scale] = [numberOf(value, 'round'), 10 ** precision];
  const method = args.has('method') ? args.get('method') : 'common';
  if (method === 'common') return exact(Math.sign(number) * Number(fixedDigits(number, precision)));
  if (method === 'ceil') return exact(Math.ceil(number * scale) / scale);
  if (method === 'floor') return exact(Math.floor(number * scale) / scale);
  throw invalid('round takes common, ceil or floor.');
};

/** A number without its sign, rounded as Python does: by its exact binary value, and a tie to the even digit. */
export function fixedDigits(number: number, precision: number): string {
  const size = Math.abs(exact(number));
  const all = size.toFixed(100);
  const end = all.indexOf('.') + 1 + precision;
  const kept = all.slice(0, end).replace(/\.$/, '');
  const isTieAfterEven = /^50*$/.test(all.slice(end)) && /[02468]$/.test(kept);
  return isTieAfterEven ? kept : size.toFixed(precision);
}

/** `sum(start=[])` joins lists. */
export const sum: Apply = (value, args, budget) => {
  const items = listOf(value, 'sum').map((item) => attributeOrItem(item, args));
  const start = args.has('start') ? (args.get('start') ?? null) : 0;
  budget.steps(items.length);
  if (!Array.isArray(start)) {
    numberOf(start, 'The start of sum');
    return items.reduce((total, item) => operatorNamed('+')(total, numberOf(item, 'sum'), budget), start);
  }
  const lists = [start, ...items].map((item) => listOf(item, 'sum with a list as its start'));
  budget.steps(lists.reduce((total, list) => total + list.length, 0));
  return lists.flat();
};
