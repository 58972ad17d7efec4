import { type Advice, hintText } from '../../src/core/command-hints.ts';

/** A copy in which each `detail` and `hint` is text, as the JSON has it. */
export function withTexts(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withTexts);
  if (typeof value !== 'object' || value === null) return value;
  const shown = (key: string, item: unknown) =>
    ['detail', 'hint'].includes(key) && Array.isArray(item) ? hintText(item as Advice) : withTexts(item);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, shown(key, item)]));
}
