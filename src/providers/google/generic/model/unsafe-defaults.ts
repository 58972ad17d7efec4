import { displayObject, type JsonObject, type ValueObject } from '../../../../core/values/value.ts';
import { type LinkProblem, problem } from '../../../kit/inputs.ts';
import type { ForeseenRefusal } from './kind-rules.ts';

/** An input check that warns of a create's refusal, for the runs that can't tell whether the step would write. */
export function warningOf(refusalOf: (fields: JsonObject) => ForeseenRefusal | null) {
  return (desired: ValueObject): LinkProblem[] => {
    const refusal = refusalOf(displayObject(desired));
    if (refusal === null) return [];
    const detail = `${refusal.detail} A write with that default is refused.`;
    return [{ ...problem([], detail, 'UNSAFE_DEFAULT', refusal.hint), isFormat: true, isDoubt: true }];
  };
}
