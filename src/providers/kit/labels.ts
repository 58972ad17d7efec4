import type { CommonKeys } from '../../core/steps/common-keys.ts';
import { isMap, isUnknown, type Value, type ValueObject } from '../../core/values/value.ts';
import { type InputPath, type LinkProblem, problem } from './inputs.ts';

/** Adds the labels of the key `labels` to the map at `path`. The input's own labels win, and so does its `null`. */
export function withCommonLabels(
  input: ValueObject,
  path: InputPath,
  { labels }: CommonKeys = {},
  problems: LinkProblem[],
): ValueObject {
  if (labels === undefined) return input;
  const add = (value: Value | undefined, depth: number): Value => {
    if (isUnknown(value)) {
      const detail = `"${path.slice(0, depth).join('.')}" waits for another step's result as a whole, so the key "labels" can't be added to it.`;
      problems.push(problem(path.slice(0, depth), detail, 'STATIC_REQUIRED', 'write it as a mapping, key by key'));
    }
    if (value !== undefined && !isMap(value)) return value;
    const key = path[depth];
    return key === undefined ? { ...labels, ...value } : { ...value, [key]: add(value?.[key], depth + 1) };
  };
  return add(input, 0) as ValueObject;
}
