import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Budget } from '../../../src/playbook/template/cost-budget.ts';
import { filterNamed } from '../../../src/playbook/template/filters.ts';
import { SLUGS } from './support/slugs.ts';

function slug(text: string, length: number): string {
  const budget = new Budget();
  return String(budget.template(() => filterNamed('slug').apply(text, new Map([['length', length]]), budget)));
}

test.each(SLUGS)('%s in %i characters', (text, length, expected) => {
  expect(slug(text, length)).toMatch(expected);
});

test('any text gives a valid name that fits, and that slug leaves as it is', async () => {
  const holds = (text: string, length: number) => {
    const name = slug(text, length);
    expect(name).toMatch(/^[a-z]([a-z0-9-]*[a-z0-9])?$/);
    expect(name.length).toBeLessThanOrEqual(length);
    expect(slug(name, length)).toBe(name);
  };
  await fc.assert(fc.property(fc.string({ unit: 'grapheme' }), fc.integer({ min: 2, max: 63 }), holds), { seed: 1 });
});

test('texts that differ only in what a name lacks keep different names', () => {
  expect(new Set(['fix-login', 'Fix/Login', 'fix/login', 'fix_login'].map((text) => slug(text, 20))).size).toBe(4);
});
