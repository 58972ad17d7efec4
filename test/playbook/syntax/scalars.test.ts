import { expect, test } from 'vitest';
import { isOneLine, readTime } from '../../../src/playbook/syntax/scalars.ts';

test.each([
  ['2028-02-29', '2028-02-29T23:59:59.999Z'],
  ['2027-03-01T01:30+03:00', '2027-02-28T22:30:00.000Z'],
  ['2027-02-30', null],
  ['2027-03-01T10:00', null],
  ['tomorrow', null],
])('the time %s is %s', (text, time) => {
  expect(readTime(text)?.toISOString() ?? null).toBe(time);
});

test.each([
  ['abc', true],
  ['\u{1f5a5}\u{1f5a5}\u{1f5a5}', true],
  ['abcd', false],
  ['', false],
  ['a\nb', false],
  ['a\u202eb', false],
])('%j is one line of up to three visible characters: %s', (text, expected) => {
  expect(isOneLine(text, 3)).toBe(expected);
});
