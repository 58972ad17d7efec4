import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { json, leftFolder, released } from './left-folder.ts';

const FIXTURE = '0.15.0/passwords';

function open() {
  const cwd = leftFolder(FIXTURE);
  const stateFile = join(cwd, '.infra/emulator/google.json');
  const state = () => JSON.parse(readFileSync(stateFile, 'utf8'));
  const run = (verb: string, ...flags: string[]) => json(cwd, verb, 'shop.yaml', '--emulator', ...flags);
  /** Returns the steps that have written. */
  const confirm = async (digest: string, ...flags: string[]) => {
    const { code, document } = await run('apply', '--confirm', digest, ...flags);
    expect(code).toBe(0);
    const steps: { address: string; outcome: string }[] = document.steps;
    return steps.flatMap(({ address, outcome }) => (outcome === 'changed' ? address : []));
  };
  const apply = async (...flags: string[]) => confirm((await run('plan', ...flags)).document.digest, ...flags);
  return { cwd, stateFile, state, run, confirm, apply };
}

test('facts without the times of their versions send no password again, and the next apply adds the times', async () => {
  const { cwd, run, confirm } = open();
  const plan = await run('plan', '--detailed-exitcode');
  expect(plan.code).toBe(0);
  expect(await confirm(plan.document.digest)).toEqual([]);
  expect(readFileSync(join(cwd, '.infra/emulator/eventlog.jsonl'), 'utf8').match(/"used_versions"/g)).toHaveLength(2);
  expect(await run('plan', '--detailed-exitcode')).toMatchObject({
    code: 0,
    document: { digest: plan.document.digest },
  });
});

test('the pending rotation keeps its digest', async () => {
  const { digest } = released(FIXTURE, 'plan-rotation');
  expect(await open().confirm(digest, '--set', 'rotation=2')).toEqual(['db/password', 'db/user', 'app/service']);
});

test('such facts still get the version of a recreated secret from a later run', async () => {
  const { stateFile, state, apply } = open();
  const kept = Object.entries(state().resources).filter(([name]) => !name.includes('/secrets/'));
  writeFileSync(stateFile, JSON.stringify({ ...state(), resources: Object.fromEntries(kept) }));
  expect(await apply('--target', 'db/password')).toEqual(['db/secret', 'db/password']);
  expect(await apply()).toEqual(expect.arrayContaining(['db/user', 'app/service']));
  expect(await apply()).toEqual([]);
});
