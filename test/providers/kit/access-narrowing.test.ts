import { expect, test } from 'vitest';
import { implies } from '../../../src/providers/kit/access-narrowing.ts';

const UNTIL = (year: number) => `request.time < timestamp("${year}-01-01T00:00:00Z")`;

test.each([
  ["a == 'x' && b == 'y'", "a == 'x'"],
  ["a == 'x'", "a == 'x' || b == 'y'"],
  ["a == 'x'", "a in ['x', 'y']"],
  ["a in ['y', 'x']", "a == 'x' || a in ['x', 'y', 'z']"],
  ["(a == 'x' || b) && c", "b || a == 'x'"],
  ["a.startsWith('acme/app')", "a.startsWith('acme/')"],
  ["a == 'acme/app'", "a.startsWith('acme/')"],
  [UNTIL(2030), UNTIL(2031)],
  ['a', ''],
])('%s is narrower than %s', (narrow, wide) => {
  expect([implies(narrow, wide), implies(wide, narrow)]).toEqual([true, false]);
});

test('spaces, quotes, brackets and order change nothing', () => {
  expect(implies('(b)&&a=="x"', "a == 'x' && b")).toBe(true);
});

test.each([
  ['a && b || c', 'a'],
  ['a && b ? c : d', 'a'],
  ['!(a && b)', '!(a)'],
  ["x == 'a && b'", "x == 'a'"],
  ["a == 'x y'", "a == 'x  y'"],
  ["b == 'x'", "a == 'x'"],
  ['(a) || (b)', '(a)'],
  [`${'('.repeat(50_000)}b${')'.repeat(50_000)}`, 'a'],
])('case %# is not taken for narrower', (narrow, wide) => {
  expect(implies(narrow, wide)).toBe(false);
});
