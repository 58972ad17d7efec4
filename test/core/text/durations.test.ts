import { expect, it } from 'vitest';
import { millisecondsIn, secondsIn } from '../../../src/core/text/durations.ts';

it.each([
  ['90', 90],
  ['700ms', 0.7],
  ['1.1s', 1.1],
  [' 5 m ', 300],
  ['1m0.5s', 60.5],
  ['8760h0m0s', 31_536_000],
  ['1d12h', 129_600],
  ['250µs', 0.00025],
  ['1w', Number.NaN],
])('%j is %d seconds', (duration, seconds) => {
  expect(secondsIn(duration)).toBe(seconds);
});

it('milliseconds are whole', () => {
  expect(['1.005s', '0.4ms', '1.5h'].map(millisecondsIn)).toEqual([1005, 0, 5_400_000]);
});
