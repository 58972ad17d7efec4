// Secrets and values that 0.16.0 took from other steps' results.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { built, json, leftFolder, released } from './left-folder.ts';
import { commandsNamed, RESULTS } from './pending-plans.ts';

const changedIn = ({ steps }: { steps: { address: string; outcome: string }[] }) =>
  steps.flatMap(({ address, outcome }) => (outcome === 'changed' ? address : []));

function resourcesIn(cwd: string) {
  const stateOf = (file: string) => JSON.parse(readFileSync(join(cwd, '.infra/emulator', file), 'utf8'));
  return [stateOf('google.json').resources, stateOf('yc.json').services];
}

test.each(['app', 'db', 'data', 'yc-db'])(
  'the stack %s has a clean plan, and its apply sends and rotates nothing',
  async (stack) => {
    const cwd = leftFolder(RESULTS);
    const before = resourcesIn(cwd);
    const planArgs = ['plan', '--stack', stack, '--emulator', '--detailed-exitcode'];
    const plan = await built(cwd, ...planArgs);
    expect(plan.code).toBe(0);
    const applied = await built(cwd, 'apply', '--emulator', '--confirm', plan.document.digest);
    expect([applied.code, changedIn(applied.document)]).toEqual([0, []]);
    expect(resourcesIn(cwd)).toEqual(before);
    expect((await json(cwd, ...planArgs)).code).toBe(0);
  },
);

test.each(['topic', 'column', 'label', 'rotation'])(
  'the pending plan "%s" applies by its digest, and the next is clean',
  async (name) => {
    const cwd = leftFolder(RESULTS);
    const { digest } = released(RESULTS, `plan-${name}`);
    const { code, document } = await built(cwd, 'apply', '--emulator', '--confirm', digest);
    expect([code, changedIn(document)]).toEqual([0, changedIn(released(RESULTS, `confirmed-${name}`))]);
    const planArgs = commandsNamed(RESULTS, `plan-${name}`).flatMap(({ argv }) => argv);
    expect((await json(cwd, ...planArgs, '--detailed-exitcode')).code).toBe(0);
  },
);

test('the pending plan that blocked a table applies by its digest, and changes only the dataset', async () => {
  const { digest } = released(RESULTS, 'plan-dataset');
  const { document } = await built(leftFolder(RESULTS), 'apply', '--emulator', '--confirm', digest);
  expect(changedIn(document)).toEqual(['dataset']);
});

test('the password that 0.16.0 logged beside a result is not sent again', async () => {
  const cwd = leftFolder(RESULTS);
  const before = resourcesIn(cwd);
  const { digest } = (await built(cwd, 'plan', '--stack', 'url', '--emulator')).document;
  const { code, document } = await built(cwd, 'apply', '--emulator', '--confirm', digest);
  expect([code, changedIn(document), resourcesIn(cwd)]).toEqual([0, [], before]);
});
