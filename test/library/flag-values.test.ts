import { describe, expect, it } from 'vitest';
import { parseDuration } from '../../src/library/flag-values.ts';

describe('durations', () => {
  it.each([
    ['250ms', 250],
    ['30s', 30_000],
    ['5m', 300_000],
    ['1h', 3_600_000],
    ['1.5h', 5_400_000],
    ['7d', 604_800_000],
    ['45', 45_000],
    ['0s', 0],
  ])('%s', (text, expected) => {
    expect(parseDuration(text)).toBe(expected);
  });

  it.each(['', 's', '-1s', '1 s', '1w', '1h30m', '1e3s', '9999d', 'Infinity'])('%j is refused', (text) => {
    expect(() => parseDuration(text)).toThrow('Write a duration');
  });
});
