import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { matchesName, matchesPattern } from '../../../src/core/text/pattern.ts';

const texts = fc.string({ unit: fc.constantFrom('a', 'b', '/', '😀', '*', '?'), maxLength: 6 });

test.each([
  ['in a pattern, ? is a plain character', matchesPattern, '\\?'],
  ['in a name, ? is any one character', matchesName, '.'],
])('%s, and * is any run of characters', async (_, matches, questionMark) => {
  const agrees = (pattern: string, text: string) => {
    const expression = new RegExp(`^${pattern.replaceAll('*', '.*').replaceAll('?', questionMark)}$`, 'u');
    return matches(pattern, text) === expression.test(text);
  };
  await fc.assert(fc.property(texts, texts, agrees), { numRuns: 3000 });
});

test('a pattern with many stars ends, where a regular expression would not', () => {
  expect(matchesName(`${'*a'.repeat(100)}b`, 'a'.repeat(250))).toBe(false);
});
