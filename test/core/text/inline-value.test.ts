import { expect, test } from 'vitest';
import { inlineValue, isLongText } from '../../../src/core/text/inline-value.ts';

test.each(['europe-west1', 'user:ann@acme.example', 'roles/viewer', '(known after apply)'])('%s is bare', (text) => {
  expect(inlineValue(text)).toBe(text);
});

test.each(['', 'two words', '7', 'true', 'null', 'no'])('the string "%s" is quoted', (text) => {
  expect(inlineValue(text)).toBe(`"${text}"`);
});

test('quotes and backslashes inside a string are escaped', () => {
  expect(inlineValue('a"b\\c')).toBe('"a\\"b\\\\c"');
});

test('lists and maps are on one line', () => {
  expect(inlineValue({ a: [7, '7', null], b: {}, c: [] })).toBe('{ a: [7, "7", null], b: {}, c: [] }');
});

test('a final line end does not make a text long', () => {
  expect(['a\nb', 'a\n', ['a\nb']].map(isLongText)).toEqual([true, false, false]);
});
