import { expect, test } from 'vitest';
import { sourceFiles } from './source-files.ts';

const LIMIT = 400;
/** The size of 0.1.0. Raise it for a feature that needs the room; never squeeze code to fit. */
const BUDGET = 54_400;

test(`no source file is longer than ${LIMIT} lines`, () => {
  const long = sourceFiles().filter((file) => file.lines > LIMIT);
  expect(long.map((file) => `${file.path}: ${file.lines}`)).toEqual([]);
});

test(`the source has fewer than ${BUDGET} lines`, () => {
  expect(sourceFiles().reduce((sum, file) => sum + file.lines, 0)).toBeLessThan(BUDGET);
});
