// Finds where an input and the validation rules of its field disagree, by trying the same values on both.
import type { Value } from '../../../../../src/core/values/value.ts';
import type { InputField } from '../../../../../src/providers/kit/inputs.ts';
import TABLE from './rules.json' with { type: 'json' };

export type Rules = Readonly<
  Partial<Record<'pattern' | 'length' | 'value' | 'size' | 'key_pattern' | 'key_length', string>>
>;

/** scripts/tables/yandex-rules.mjs derives them, because the SDK lacks the options of the protos. */
export const RULES: Readonly<Record<string, Rules>> = TABLE.fields;

const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600 };
const UNITS: Readonly<Record<string, number>> = { gib: 2 ** 30, mib: 2 ** 20, hours: 3600 };

function numbersIn(rule = ''): readonly number[] {
  return [...rule.matchAll(/(\d+)([smh])?/g)].map(([, count, unit = 's']) => Number(count) * (SECONDS[unit] ?? 1));
}

/** A rule is `1-63`, `<=63`, `>=1`, `>0` or a list such as `0,5,20`. */
export function isWithin(rule: string | undefined, number: number): boolean {
  const [first = 0, second = 0] = numbersIn(rule);
  if (rule === undefined) return true;
  if (rule.startsWith('<=')) return number <= first;
  if (rule.startsWith('>')) return rule.startsWith('>=') ? number >= first : number > first;
  return rule.includes('-') ? number >= first && number <= second : numbersIn(rule).includes(number);
}

const around = (numbers: readonly number[]) => numbers.flatMap((number) => [number - 1, number, number + 1]);

/** Tries the values, and names each direction in which the two judges differ. */
function differences<T>(
  aspect: string,
  values: readonly T[],
  ours: (value: T) => boolean,
  theirs: (value: T) => boolean,
) {
  const more = values.find((value) => ours(value) && !theirs(value));
  const fewer = values.find((value) => !ours(value) && theirs(value));
  return [...(more === undefined ? [] : [`more-${aspect}`]), ...(fewer === undefined ? [] : [`fewer-${aspect}`])];
}

export function takes({ read }: InputField, value: Value): boolean {
  return read(value, []).problems.length === 0;
}

const CHARACTERS = [...'aA0-_./@:+ '];

/** Each aspect is tried only if the field has a rule for it. `sent` gives the string as infra would send it. */
export function ofStrings(sent: (text: string) => string | null, pattern?: string, length?: string): readonly string[] {
  const form = pattern === undefined ? null : new RegExp(`^(?:${pattern.replace('{,', '{0,')})$`);
  const fits = (text: string) => (form?.test(text) ?? true) && isWithin(length, text.length);
  const compare = (aspect: string, texts: readonly string[]) =>
    differences(
      aspect,
      texts,
      (text) => sent(text) !== null,
      (text) => fits(sent(text) ?? text),
    );
  const shapes = CHARACTERS.flatMap((one) => [`${one}bcd`, `ab${one}d`, `abc${one}`]);
  const lengths = around([
    2,
    ...numbersIn(length),
    ...numbersIn(pattern?.match(/\{\d*,\d+\}/)?.[0]).map((count) => count + 1),
    63,
  ]);
  const runs = lengths.filter((count) => count > 0).map((count) => 'a'.repeat(count));
  return [...(form ? compare('characters', shapes) : []), ...(form || length ? compare('lengths', runs) : [])];
}

export function ofNumbers(input: InputField, rule: string | undefined): readonly string[] {
  if (rule === undefined) return [];
  const unit = UNITS[input.key.split('_').at(-1) ?? ''] ?? 1;
  const bounds = numbersIn(rule).map((bound) => Math.round(bound / unit));
  const numbers = [...around([...bounds, 1]), 10 ** 9].filter((number) => number >= 0);
  return differences(
    'values',
    numbers,
    (number) => takes(input, number),
    (number) => isWithin(rule, number * unit),
  );
}

/** `holds` says whether the input takes so many elements. */
export function ofSizes(holds: (count: number) => boolean, rule: string | undefined): readonly string[] {
  const counts = around(numbersIn(rule)).filter((count) => count > 0);
  return differences('elements', counts, holds, (count) => isWithin(rule, count));
}

/** An input spells `OBJECT_STORAGE_EVENT_TYPE_CREATE_OBJECT` as `create-object`. */
export function ofChoices(choices: readonly string[], values: readonly string[]): readonly string[] {
  const means = (choice: string, value: string) =>
    `_${value}`.endsWith(`_${choice.toUpperCase().replaceAll('-', '_')}`);
  return [
    ...(choices.every((choice) => values.some((value) => means(choice, value))) ? [] : ['more-choices']),
    ...(values.every((value) => value.endsWith('UNSPECIFIED') || choices.some((one) => means(one, value)))
      ? []
      : ['fewer-choices']),
  ];
}
