// The step key `unchecked`, which here takes only a platform or a disk's type.

import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { didYouMean } from '../../../core/text/did-you-mean.ts';
import { isUnknown, type ValueObject } from '../../../core/values/value.ts';
import { type InputReading, type LinkProblem, problem, readInput, textField } from '../../kit/inputs.ts';
import { isLikelyTypo, uncheckedHint, uncheckedMention, uncheckedRemarks } from '../../kit/unchecked.ts';
import type { YandexAction } from '../actions.ts';
import { TABLES_DATE } from '../inputs/platforms.ts';

/** It can't be taken for a flag, or for a further property of one. */
const ID = /^(?=.{1,50}$)[a-z][a-z\d]*(-[a-z\d]+)*$/;

/** Reads an input with the keys beside it. `remarks` are about the key `unchecked` itself. */
export function readWithUnchecked(
  { input, definition }: Pick<YandexAction, 'input' | 'definition'>,
  given: ValueObject,
  { unchecked, ...modifiers }: ValueObject = {},
): InputReading & { readonly remarks: readonly InputProblem[] } {
  const written = { ...given, ...modifiers };
  const knownIds = new Map(definition?.fields.flatMap((one) => (one.knownIds ? [[one.input.key, one.knownIds]] : [])));
  const isNewer = (key: string) => {
    const value = written[key];
    return typeof value === 'string' && ID.test(value) && knownIds.get(key)?.includes(value) === false;
  };
  const entries = [unchecked ?? []].flat().map(String);
  const used = entries.filter((key) => isNewer(key) || (knownIds.has(key) && isUnknown(written[key])));
  const reading = readInput(
    input.map((field) => (used.includes(field.key) ? textField(field.key) : field)),
    written,
  );
  const withHint = (found: LinkProblem): LinkProblem => {
    const [key = ''] = found.path;
    if (found.code !== 'INVALID_VALUE' || !isNewer(key)) return found;
    const [value, known] = [String(written[key]), knownIds.get(key) ?? []];
    const offer = isLikelyTypo(value, known)
      ? uncheckedMention(TABLES_DATE)
      : uncheckedHint(TABLES_DATE, [...entries.filter((one) => knownIds.has(one)), key]);
    return { ...found, hint: [didYouMean(value, known) ?? [], offer].flat().join(' ') };
  };
  const problems = reading.problems.map(withHint);
  if (Array.isArray(unchecked ?? []) && entries.every((key) => knownIds.has(key)))
    return { ...reading, problems, remarks: problems.length > 0 ? [] : uncheckedRemarks(entries, used) };
  const detail = `On Yandex Cloud, "unchecked" is a list that takes only a platform or a disk's type.`;
  const hint = `This kind has: ${[...knownIds.keys()].join(', ')}.`;
  return { ...reading, problems, remarks: [problem([], detail, 'INVALID_VALUE', hint)] };
}
