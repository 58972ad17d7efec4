import { expect, test } from 'vitest';
import { workToCompile } from '../../../src/core/text/regex-cost.ts';

/** In microseconds. */
const MILLISECOND = 1000;

test.each(['^[a-z][a-z0-9-]{0,62}$', 'x{1001}', '[x{1000}]', '\\Qx{1000}\\E', '[\\x{100}-\\x{ffff}]'])(
  '%s costs less than a millisecond',
  (source) => {
    expect(workToCompile(source, false)).toBeLessThan(MILLISECOND);
  },
);

test.each(['x{1000}', 'x{1,1000}', '(x{30}){30}', '(abcdefghij){100}', '\\pL\\PN', '(?i)[\\x{100}-\\x{ffff}]'])(
  '%s is as short, and costs more',
  (source) => {
    expect(workToCompile(source, false)).toBeGreaterThan(MILLISECOND);
  },
);

test('a wide range costs as much when it is the caller who ignores case', () => {
  expect(workToCompile('[\u0100-\uffff]', true)).toBeGreaterThan(MILLISECOND);
});
