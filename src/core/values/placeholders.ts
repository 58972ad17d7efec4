// Requests, names and stored plans are plain JSON, so they have a placeholder for each unknown value. A string there is
// unknown only if it has the placeholder of a value that carries the mark. Its looks alone say nothing.

import { expressionPlaceholder, knownAfterApply, unknownsIn, type Value } from './value.ts';

/** Whether a string has an unknown part. */
export type UnknownTest = (text: string) => boolean;

/** The placeholders that `display` writes for the unknown parts of a value. */
export function placeholdersOf(value: Value): readonly string[] {
  const all = unknownsIn(value).flatMap(({ unknown: { template, refs } }) =>
    template === null ? refs.map(knownAfterApply) : expressionPlaceholder(template, refs),
  );
  return [...new Set(all)];
}

/** The test for strings that were made from `value`. Such a string may be cut at a slash, or be in lower case. */
export function unknownTest(value: Value): UnknownTest {
  const heads = placeholdersOf(value).map((placeholder) => placeholder.replace(/\/.*/s, '').toLowerCase());
  return (text) => heads.some((head) => text.toLowerCase().includes(head));
}

/** The placeholder for a value that comes from the apply itself, and from no other step. */
export function knownLater(what: string): string {
  return knownAfterApply({ address: what, path: '' });
}
