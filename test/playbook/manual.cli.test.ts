import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { planSchema } from '../support/cloud/contract.ts';
import { runInfra } from '../support/program/cli-host.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const SECTIONS = readFileSync(new URL('../../docs/reference/playbook.md', import.meta.url), 'utf8').split(/^## /m);
/** This section has a playbook of its own. */
const SHORT_NAMES = SECTIONS.find((section) => section.startsWith('Short names')) ?? '';
const PAGE = SECTIONS.filter((section) => section !== SHORT_NAMES).join('');

/** A block that starts with a file name is that file. Steps continue org.yaml's workflow; other keys go to its root. */
function filesOfPage(): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const [, block = ''] of PAGE.matchAll(/```yaml\n(.*?)```/gs)) {
    const [name, playbook] = [/^# (\S+)\n/.exec(block)?.[1], files.get('org.yaml')];
    if (name !== undefined) files.set(name, block);
    else files.set('org.yaml', block.startsWith('- ') ? playbook + block.replace(/^(?=.)/gm, '  ') : block + playbook);
  }
  return files;
}

test('the examples of docs/reference/playbook.md plan with the addresses that they name, and apply', async () => {
  const cwd = temporaryFolder();
  for (const [name, text] of filesOfPage()) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text, { mode: 0o600 });
  }
  const run = async (...argv: string[]) => {
    const { code, stdout, stderr } = await runInfra(argv, {
      cwd,
      home: cwd,
      env: { STRIPE_KEY: 'madeup', LOG_LEVEL: 'debug', OTHER: 'x' },
    });
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  };
  const plan = planSchema.parse(JSON.parse(await run('plan', 'org.yaml', '--emulator', '--format', 'json')));
  const named = [...PAGE.matchAll(/- step: \w+ # (.*)/g)].flatMap(([, list = '']) => list.split(', '));
  expect(plan.steps.map(({ address }) => address)).toEqual(expect.arrayContaining(named));
  expect(plan.summary.create).toBe(35);
  expect(await run('console', 'org.yaml', 'env')).toBe('{"STRIPE_KEY":"***redacted***","LOG_LEVEL":"debug"}\n');
  await run('fmt', 'org.yaml');
  await run('apply', 'org.yaml', '--emulator', '--confirm', plan.digest ?? '');
  await run('plan', 'org.yaml', '--emulator', '--detailed-exitcode');
});

test('the example of short names plans the full names in its comments', async () => {
  const [, playbook = ''] = /```yaml\n(.*?)```/s.exec(SHORT_NAMES) ?? [];
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'shop.yaml'), playbook);
  const { code, stdout } = await runInfra(['plan', 'shop.yaml', '--emulator', '--format', 'json'], { cwd, home: cwd });
  expect(code, stdout).toBe(0);
  const planned = planSchema.parse(JSON.parse(stdout)).steps.map(({ address, urn }) => [address, urn?.split(':')[3]]);
  const named = [...SHORT_NAMES.matchAll(/- step: (\w+) # (.*)/g)].map(([, address, name]) => [address, name]);
  expect(named).not.toEqual([]);
  expect(planned).toEqual(expect.arrayContaining(named));
});
