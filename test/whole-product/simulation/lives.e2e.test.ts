import { expect, test } from 'vitest';
import { casesOf } from '../../support/soak.ts';
import type { Subject } from './oracle/exceptions.ts';
import { simulate } from './simulate.ts';

/** The summary lists only those that had a verdict. */
const JUDGED: readonly Subject[] = [
  'requests before the judge',
  'removals of the second phase',
  'steps that must be in effect',
  'writes that needed another step',
  'fields that changed after an adoption',
  'values that an adoption must leave',
  'plans that undo an accepted value',
  'edits that the cloud lacks',
  'open edits that drift must name',
  'open edits that the team ended',
  'published outputs',
  'outputs that were held back',
  "values from another stack's output",
  'removals in a needed stack',
  'commands without the published values',
  'resources that left a playbook',
  'fields that left a step',
  'mix-ups that were refused',
  'applies of a mix-up',
  'refused removals that the team confirmed',
];

const ALL_LIVES = 40;
const LIVES = casesOf(ALL_LIVES);

test('the nine rules hold in simulated runs, of which 40 reach every write loop', { timeout: 1_800_000 }, async () => {
  const { exitCode, output } = await simulate('--lives', String(LIVES), '--seed', '590297');
  expect(output).toContain(`${LIVES} of ${LIVES} lives passed`);
  expect(exitCode).toBe(0);
  if (LIVES < ALL_LIVES) return;
  expect(output).not.toContain('(0)');
  for (const subject of JUDGED) expect(output).toContain(subject);
  expect(output).toMatch(/\d+ deletes\n +[\d.]+% \(\d+\): /);
});
