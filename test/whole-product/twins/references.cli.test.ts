// A reference does what its value would: a playbook and its twin, which has references for literals, live the same life.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { shippedModules } from '../../../src/playbook/modules/describe.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { SLOW } from '../../support/scenes/realistic.ts';
import { casesOf } from '../../support/soak.ts';
import { compareTwin, type Outcome } from './support/compare.ts';
import { LIMITS } from './support/limits.ts';
import { ORIGINALS } from './support/originals.ts';
import { ROUTES } from './support/routes.ts';

const TWINS = ORIGINALS.flatMap((original) =>
  ROUTES.filter((route) => route !== 'link' || original.cloud === 'google').map((route) => ({ original, route })),
);
const size = casesOf(TWINS.length);
const [SHARE = []] = await fc.sample(fc.subarray(TWINS, { minLength: size, maxLength: size }), { numRuns: 1 });
const outcomes: Outcome[] = [];

for (const { original, route } of SHARE)
  test(`${original.name}: by ${route}`, SLOW, async () => {
    outcomes.push(await compareTwin(original, route));
  });

afterAll(() => {
  if (outcomes.length < TWINS.length) return;
  const references = outcomes.reduce((sum, one) => sum + one.references, 0);
  const exceptions = outcomes.flatMap((one) => one.exceptions);
  const counts = Object.keys(LIMITS).map((name) => [name, exceptions.filter((one) => one === name).length] as const);
  console.log(`${references} references in ${TWINS.length} twins agree. Exceptions:`, Object.fromEntries(counts));
  // A limit that excuses nothing is outdated, and one that excuses much hides a fault.
  expect(counts.filter(([, count]) => count === 0)).toEqual([]);
  expect(exceptions.length).toBeLessThan(references / 3);
});

test.each(Object.entries(LIMITS))('the manual states the limit of %s', (_, { page, sentence }) => {
  expect(readFileSync(join(ROOT, page), 'utf8')).toContain(sentence);
});

test('the originals use each shipped module', () => {
  const playbooks = ORIGINALS.flatMap((original) => Object.values(original.playbooks));
  const names = playbooks.map(({ metadata }) => `infra/${metadata.name}`);
  expect(names).toEqual(expect.arrayContaining([...shippedModules()]));
});
