// Requests, names and stored plans are plain JSON, so they have a placeholder for each unknown value. A string there is
// unknown only if it has the placeholder of a value that carries the mark. Its looks alone say nothing.

import { expressionPlaceholder, knownAfterApply, unknownsIn, type Value } from './value.ts';

/** The placeholders that `display` writes for the unknown parts of a value. */
export function placeholdersOf(value: Value): readonly string[] {
  const all = unknownsIn(value).flatMap(({ unknown }) =>
    unknown.template === null
      ? unknown.refs.map(knownAfterApply)
      : expressionPlaceholder(unknown.template, unknown.refs),
  );
  return [...new Set(all)];
}

/** Returns a test for the strings that were made from `value`: whether one has an unknown part of it. */
export function unknownTest(value: Value): (text: string) => boolean {
  const placeholders = placeholdersOf(value);
  return (text) => placeholders.some((placeholder) => text.includes(placeholder));
}
