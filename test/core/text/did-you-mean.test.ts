import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { didYouMean, editDistance, nearest } from '../../../src/core/text/did-you-mean.ts';

test.each([
  ['', '', 0],
  ['abc', 'abc', 0],
  ['abc', '', 3],
  ['kitten', 'sitting', 3],
  ['parnet', 'parent', 1],
  ['ab', 'ba', 1],
])('%s and %s are %i apart', (a, b, distance) => {
  expect(editDistance(a, b)).toBe(distance);
});

test('distance is symmetric, and 0 only for equal names', async () => {
  const word = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 8 });
  await fc.assert(
    fc.property(word, word, (a, b) => {
      expect(editDistance(a, b)).toBe(editDistance(b, a));
      expect(editDistance(a, b) === 0).toBe(a === b);
      expect(editDistance(a, b)).toBeLessThanOrEqual(Math.max(a.length, b.length));
    }),
  );
});

test('finds the nearest name: the first on a tie, none if all are far', () => {
  expect(nearest('Project_ID', ['parent', 'project_id'])).toBe('project_id');
  expect(nearest('fat', ['cat', 'hat'])).toBe('cat');
  expect(nearest('x', ['parent'])).toBeNull();
  expect(nearest('a'.repeat(101), ['a'.repeat(101)])).toBeNull();
  expect(nearest('a', ['a'.repeat(101)])).toBeNull();
});

test('the hint suggests the nearest name', () => {
  expect(didYouMean('parnet', ['parent'])).toBe('did you mean "parent"?');
  expect(didYouMean('x', ['parent'])).toBeNull();
});

test.each([
  ['disable_backups', 'enable_backups'],
  ['maxInstanceCount', 'minInstanceCount'],
  ['INGRESS', 'EGRESS'],
  ['undelete', 'delete'],
  ['deniedValues', 'allowedValues'],
  ['--include-found', '--exclude-found'],
])('%s is no misspelling of its opposite, %s', (one, other) => {
  expect([nearest(one, [other]), nearest(other, [one]), nearest(`${one}s`, [other, one])]).toEqual([null, null, one]);
});
