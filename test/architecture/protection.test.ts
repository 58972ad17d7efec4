import { expect, it } from 'vitest';
import { read, SOURCE_PATHS } from './source-files.ts';

/** The files that make the fold, or store and copy it whole. */
const FOLD = /^src\/(core\/log\/fold|eventlog\/fold\/|eventlog\/shared\/target-folds\.ts|library\/recording\/log\.ts)/;
const RAW_READ =
  /[mM]odel\.protection\b|\bprotection\.(get|has|keys|size)\b|\bprotection\b[^{}\n]*\}(: \w*Model| = [\w.#]*model)/;

it('reads the raw protection only in ownership/protection/protection.ts and in the fold', () => {
  const readers = SOURCE_PATHS.filter((path) => !FOLD.test(path) && RAW_READ.test(read(path)));
  expect(readers).toEqual(['src/ownership/protection/protection.ts']);
});
