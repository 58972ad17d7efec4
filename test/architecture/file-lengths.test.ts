import { expect, test } from 'vitest';
import { sourceFiles } from './source-files.ts';

const LIMIT = 400;

test(`no source file is longer than ${LIMIT} lines`, () => {
  const long = sourceFiles().filter((file) => file.lines > LIMIT);
  expect(long.map((file) => `${file.path}: ${file.lines}`)).toEqual([]);
});
