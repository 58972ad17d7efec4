// range() and slices, as Python defines them.

import type { Budget } from './cost-budget.ts';
import { invalid } from './expression.ts';
import { integerArgument } from './filter-arguments.ts';
import { asWritten, type Known } from './known-values.ts';
import { type Apply, listOf } from './list-filters.ts';
import { toText, typeName } from './operators.ts';

/** The value is the list of the call's arguments. */
export const range: Apply = (value, _args, budget) => {
  const numbers = listOf(value, 'range').map((item) => integerArgument(item, null, 'range'));
  const [start, stop, step = 1] = numbers.length === 1 ? [0, ...numbers] : numbers;
  if (start === undefined || stop === undefined || numbers.length > 3)
    throw invalid('range takes one to three numbers.', 'range(stop) or range(start, stop, step)');
  return countFrom(start, stop, step, budget);
};

export const slice: Apply = (given, args, budget) => {
  const value = asWritten(given);
  if (typeof value !== 'string' && !Array.isArray(value))
    throw invalid(`A slice needs a string or a list, not ${typeName(value)}.`);
  const items: readonly Known[] = typeof value === 'string' ? [...toText(value, budget)] : value;
  const step = integerArgument(args.get('step') ?? undefined, 1, 'A slice');
  const [lowest, highest] = step < 0 ? [-1, items.length - 1] : [0, items.length];
  const bound = (name: string, otherwise: number) => {
    if (args.get(name) === null) return otherwise;
    const index = integerArgument(args.get(name), null, 'A slice');
    return Math.min(highest, Math.max(lowest, index < 0 ? index + items.length : index));
  };
  const [from, to] = step < 0 ? [highest, lowest] : [lowest, highest];
  const chosen = countFrom(bound('start', from), bound('stop', to), step, budget).map((index) => items[index] ?? null);
  return typeof value === 'string' ? chosen.join('') : chosen;
};

function countFrom(start: number, stop: number, step: number, budget: Budget): readonly number[] {
  if (step === 0) throw invalid("The step of a range or a slice can't be 0.");
  const length = Math.max(0, Math.ceil((stop - start) / step));
  budget.steps(length);
  return Array.from({ length }, (_, index) => start + index * step);
}
