import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { built, leftFolder, released } from './left-folder.ts';
import { ACCEPTED } from './pending-plans.ts';

test.each([
  ['adopt-visible', 'visible', []],
  ['write', 'visible', ['--write']],
  ['adopt-granted', 'granted', []],
])('the pending adoption "%s" of 0.15.0 keeps its digest, and ends the drift', async (name, stack, flags) => {
  const cwd = leftFolder(ACCEPTED);
  const run = (...argv: readonly string[]) => built(cwd, ...argv, '--stack', stack, '--emulator');
  const { digest } = released(ACCEPTED, `plan-${name}`);
  expect(await run('adopt', ...flags, '--confirm', digest)).toMatchObject({
    code: 0,
    document: { digest, steps: [{ outcome: 'adopted' }] },
  });
  expect((await run('drift')).code).toBe(0);
});

test.each([
  ['app', 'google.json', 'spare.example', 'stranger.example'],
  ['yc', 'yc.json', 'PERMISSION_READ', 'PERMISSION_FULL_CONTROL'],
])('the placeholder that 0.15.0 adopted in the stack %s hides no later change', async (stack, file, from, to) => {
  const cwd = leftFolder(ACCEPTED);
  const run = (...argv: readonly string[]) => built(cwd, ...argv, '--emulator');
  const state = join(cwd, '.infra/emulator', file);
  writeFileSync(state, readFileSync(state, 'utf8').replaceAll(from, to));
  for (const selection of [['--stack', stack], ['--all'], []]) {
    const { resources } = (await run('drift', ...selection)).document;
    expect(resources, selection.join(' ')).toContainEqual(expect.objectContaining({ stack, drift: 'modified' }));
  }
  await run('apply', '--confirm', (await run('plan', '--stack', stack)).document.digest);
  expect((await run('drift', '--stack', stack)).code).toBe(0);
});
