import { expect, it } from 'vitest';
import { backoff } from '../../src/core/backoff.ts';

it('doubles up to its limit, with full jitter', () => {
  expect([0, 1, 2, 6, 5000].map((earlier) => backoff(earlier, () => 1))).toEqual([500, 1000, 2000, 30_000, 30_000]);
  expect(backoff(3, () => 0)).toBe(0);
});

it("keeps to a curve's growth, jitter and shortest pause", () => {
  const curve = { firstMs: 100, longestMs: 1000, growth: 3, jitter: [0.5, 1.5] } as const;
  expect([0, 1].map((random) => backoff(1, () => random, curve))).toEqual([150, 450]);
  expect(backoff(1, () => 0, { ...curve, shortestMs: 200 })).toBe(200);
});
