import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { containsText, countCuts, splitAtMost } from '../../../src/core/text/search.ts';

const textOf = (minLength: number, maxLength: number) =>
  fc
    .array(fc.constantFrom('a', 'b', 'a'.repeat(130), 'ab'.repeat(70)), { minLength, maxLength })
    .map((parts) => parts.join(''));

it("finds short and long parts where JavaScript's own search does", async () => {
  await fc.assert(
    fc.property(textOf(1, 4), fc.array(textOf(0, 3), { maxLength: 5 }), (part, between) => {
      const text = between.join(part);
      expect(splitAtMost(text, part)).toEqual(text.split(part));
      expect(countCuts(text, part)).toBe(text.split(part).length - 1);
      expect(containsText(text, part)).toBe(text.includes(part));
    }),
  );
});

it('keeps the rest after the last cut', () => {
  expect(splitAtMost('a/b/c', '/', 1)).toEqual(['a', 'b/c']);
  expect(splitAtMost('a/b', '/', 0)).toEqual(['a/b']);
});
