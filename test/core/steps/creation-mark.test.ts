import { expect, test } from 'vitest';
import { fitsAttempts, isOtherMark, markInside } from '../../../src/core/steps/creation-mark.ts';

test.each([
  ['uid=1', 'uid=2', true],
  ['uid=1', 'uid=1', false],
  ['uid=1', 'createTime=2', false],
  ['uid=1', undefined, false],
  [undefined, 'uid=2', false],
])('the known mark %s and the live mark %s prove another resource: %s', (known, live, isOther) => {
  expect(isOtherMark(known, live)).toBe(isOther);
});

test("a container's mark is compared only with a container's mark", () => {
  expect(isOtherMark(markInside('uid=1'), markInside('uid=2'))).toBe(true);
  expect(isOtherMark(markInside('uid=1'), 'uid=2')).toBe(false);
  expect(markInside(undefined)).toBeUndefined();
});

test('a create can have made a resource from a minute before its first request until five minutes after its last', () => {
  const attempts = { first: 1_000_000, last: 2_000_000 };
  const times = [939_999, 940_000, 2_300_000, 2_300_001, undefined];
  expect(times.map((createdAt) => fitsAttempts(createdAt, attempts))).toEqual([false, true, true, false, true]);
});
