import * as fc from 'fast-check';
import { RE2JS } from 're2js';
import { expect, it } from 'vitest';
import { plainPattern } from '../../../src/policy/condition/patterns.ts';
import { casesOf } from '../../support/soak.ts';

const joined = (pieces: readonly string[], maxLength: number) =>
  fc.array(fc.constantFrom(...pieces), { maxLength }).map((all) => all.join(''));

it('matches a plain pattern as RE2 does', async () => {
  const usual = String.raw`a b 1 - : \. \d [a-z] [0-9a-] [_A-Z] (a|b) (?:a|ab|) () ^ $ .* a* [a-z]*`;
  const odd = String.raw`( ) | * + ? . [ ] [9-1] [^a] [[:alpha:]] \ (?i) (?: {2}`;
  const texts = fc.array(joined([...'abA1.-:\n', 'é', '😀'], 4), { minLength: 5 });
  const numRuns = casesOf(10_000);
  let taken = 0;
  await fc.assert(
    fc.property(joined(`${usual} ${usual} ${odd}`.split(' '), 4), texts, (source, samples) => {
      const plain = plainPattern(source);
      if (plain === null) return;
      taken += 1;
      const expected = RE2JS.compile(source);
      expect(samples.map(plain.test)).toEqual(samples.map((text) => expected.test(text)));
    }),
    { seed: 27, numRuns },
  );
  expect(taken).toBeGreaterThan(numRuns / 5);
});

it.each([
  'a*b',
  'a*$',
  'a*a*',
  '(a|aa)*',
  '(a*)',
  'a+',
  'a{9}',
  '((a|b)|c)',
  '(a|a)'.repeat(7),
  `[${'a-z'.repeat(300)}`,
])('leaves %s to RE2', (source) => expect(plainPattern(source)).toBeNull());
