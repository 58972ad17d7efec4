// The filter `format`: Python's `%`, for strings, whole numbers and fixed decimals.

import type { Budget } from './cost-budget.ts';
import { invalid } from './expression.ts';
import { shown, textArgument } from './filter-arguments.ts';
import type { Known } from './known-values.ts';
import type { Apply } from './list-filters.ts';
import { fixedDigits } from './number-filters.ts';
import { exact, numberOf, toText } from './operators.ts';

const FIELD = /%(?:\((\w*)\))?([-+ 0]*)(\d*)(?:\.(\d*))?(.?)/gs;
const RADIX: Readonly<Record<string, number>> = { d: 10, i: 10, o: 8, x: 16, X: 16 };
const MAX_PRECISION = 40;

interface Field {
  readonly flags: string;
  readonly width: number;
  readonly precision: number | null;
  readonly conversion: string;
}

export const format: Apply = (value, args, budget) => {
  const isNamed = !args.has('0') && args.size > 0;
  let used = 0;
  const template = toText(textArgument(value, 'format'), budget);
  const text = template.replace(FIELD, (written, name: string | undefined, flags, width, digits, conversion) => {
    budget.steps(1);
    if (written === '%%') return '%';
    if (!/^[sdifoxX]$/.test(conversion))
      throw invalid(`format has no field ${shown(written)}.`, 'fields: %s, %d, %f, %x, %o, and %% for a %');
    const argument = (name !== undefined) === isNamed ? args.get(name ?? String(used)) : undefined;
    if (argument === undefined) throw invalid(`format has no value for ${shown(written)}.`);
    used += 1;
    const precision = digits === undefined ? null : Number(digits);
    return filled(argument, { flags, width: Number(width), precision, conversion }, budget);
  });
  if (!isNamed && used < args.size) throw invalid(`format has ${used} fields for ${args.size} values.`);
  return text;
};

function filled(value: Known, field: Field, budget: Budget): string {
  const { flags, width, precision, conversion } = field;
  budget.output(width);
  const padded = (text: string) => {
    const gap = ' '.repeat(Math.max(0, width - [...text].length));
    return flags.includes('-') ? text + gap : gap + text;
  };
  if (conversion === 's') return padded([...toText(value, budget)].slice(0, precision ?? undefined).join(''));
  const given = numberOf(value, `%${conversion} of format`);
  const number = RADIX[conversion] === 10 ? Math.trunc(given) : given;
  const sign = number < 0 ? '-' : (['+', ' '].find((flag) => flags.includes(flag)) ?? '');
  const digits = toText(digitsOf(number, field), budget);
  return padded(
    sign + (flags.includes('0') && !flags.includes('-') ? digits.padStart(width - sign.length, '0') : digits),
  );
}

function digitsOf(number: number, { precision, conversion }: Field): string {
  if ((precision ?? 0) > MAX_PRECISION) throw invalid(`format takes a precision of at most ${MAX_PRECISION}.`);
  if (conversion === 'f') return fixedDigits(number, precision ?? 6);
  if (!Number.isInteger(number)) throw invalid(`%${conversion} of format needs a whole number.`);
  const digits = Math.abs(exact(number))
    .toString(RADIX[conversion])
    .padStart(precision ?? 0, '0');
  return conversion === 'X' ? digits.toUpperCase() : digits;
}
