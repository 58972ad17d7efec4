import { expect, test } from 'vitest';
import { read, SOURCE_PATHS } from './source-files.ts';

const LIMIT = 400;

test(`no source file is longer than ${LIMIT} lines`, () => {
  const files = SOURCE_PATHS.map((path) => ({ path, lines: read(path).split('\n').length - 1 }));
  const long = files.filter((file) => file.lines > LIMIT);
  expect(long.map((file) => `${file.path}: ${file.lines}`)).toEqual([]);
});
