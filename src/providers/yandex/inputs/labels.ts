import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { isUnknown, mapAt, mapMembers, type Value, type ValueObject } from '../../../core/values/value.ts';
import { type InputPath, problem, type Reading, scalar } from '../../kit/inputs.ts';
import type { InputRules } from '../kind-types.ts';
import type { Labels } from '../live-resource.ts';
import { pairRule } from '../yc/flag-values.ts';
import { quoted } from './formats.ts';

/** The cloud takes 64, and infra adds seven. */
const MOST_LABELS = 57;

/** Whether infra itself writes the label. */
export function isReservedLabel(key: string): boolean {
  return key === 'managed-by' || key.startsWith('infra-');
}

/** The characters that a kind's labels may have besides lower-case letters and digits. */
const ALPHABETS = {
  narrow: { label: /^[-_0-9a-z]{0,63}$/, signs: '"-" and "_"' },
  wide: { label: /^[-_./@0-9a-z]{0,63}$/, signs: '"-", "_", ".", "/" and "@"' },
};

/** Reads a step's own labels. */
export function labelsReader({ hasWideLabels }: InputRules = {}) {
  const { label, signs } = ALPHABETS[hasWideLabels ? 'wide' : 'narrow'];
  const flawOf = (key: string, value: Value) => {
    if (isReservedLabel(key)) return `The label ${quoted(key)} is reserved: infra marks its resources with it.`;
    if (/^[a-z]/.test(key) && label.test(key) && (isUnknown(value) || label.test(scalar(value) ?? '?'))) return null;
    return `The label ${quoted(key)} must start with a letter. It and its value have at most 63 lower-case letters, digits, ${signs}.`;
  };
  return (given: ValueObject, path: InputPath): Reading => {
    const problems = Object.entries(given).flatMap(([key, value]) => {
      const flaw = flawOf(key, value);
      return flaw === null ? [] : problem([...path, key], flaw);
    });
    if (Object.keys(given).length > MOST_LABELS)
      problems.push(problem(path, `A step has at most ${MOST_LABELS} labels.`));
    return { value: mapMembers(given, (value) => (isUnknown(value) ? value : scalar(value))), problems };
  };
}

/**
 * Refuses a change of labels that would damage other people's. Only a bucket's tags may have any text, and `yc` takes
 * them all in one argument.
 */
export function unsendableLabels(live: Labels, desired: ValueObject): readonly Diagnostic[] {
  const keys = Object.entries(live)
    .filter(
      ([key, value]) => !(key in mapAt(desired, 'labels')) && (key.includes('=') || pairRule(key + value) !== null),
    )
    .map(([key]) => quoted(key));
  const detail = `A change of labels sends all tags again, and yc has no quoting for the text of ${keys.join(', ')}.`;
  const hint = 'In the console, take commas and double quotes out of those tags, and "=" out of their keys.';
  return keys.length === 0 ? [] : [diagnostic('UNSUPPORTED', detail, { hint })];
}
