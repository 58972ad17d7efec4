import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infra, ROOT } from '../support/cli-process.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const RELEASED = join(ROOT, 'fixtures/released/0.1.0');

/** A folder as its user left it with 0.1.0. */
function leftFolder(): string {
  const cwd = temporaryFolder();
  cpSync(RELEASED, cwd, { recursive: true });
  cpSync(join(RELEASED, 'stored'), join(cwd, '.infra'), { recursive: true });
  return cwd;
}

async function json(cwd: string, ...argv: readonly string[]) {
  const ended = await infra([...argv, '--format', 'json'], { cwd });
  return { code: ended.code, document: JSON.parse(ended.stdout) };
}

const released = (name: string) => JSON.parse(readFileSync(join(RELEASED, `json/${name}.json`), 'utf8'));

test('the event log of 0.1.0 loads completely and gives the same ownership', async () => {
  const cwd = leftFolder();
  expect(await json(cwd, 'log', 'verify', '--emulator')).toMatchObject({ code: 0, document: { ok: true, rows: 156 } });
  const { document } = await json(cwd, 'log', 'owned', '--emulator');
  const before = released('log-owned').owned;
  expect(document.owned).toEqual(expect.arrayContaining(before.map((item: object) => expect.objectContaining(item))));
});

test('the emulator states of 0.1.0 open: nothing is left to do there', async () => {
  const cwd = leftFolder();
  for (const playbook of ['later.yaml', 'gateway.yaml']) {
    const { code, document } = await json(cwd, 'plan', playbook, '--emulator', '--detailed-exitcode');
    expect([playbook, code, document.summary.none]).toEqual([playbook, 0, document.steps.length]);
  }
});

test('a plan reviewed with 0.1.0 is applied by its digest alone', async () => {
  const cwd = leftFolder();
  const { digest, summary } = released('plan-reviewed');
  const { code, document } = await json(cwd, 'apply', '--emulator', '--confirm', digest);
  expect([code, document.summary.changed]).toEqual([0, summary.create + summary.update + summary.move]);
});

test('a killed run of 0.1.0 resumes under its digest', async () => {
  const cwd = leftFolder();
  const { digest } = released('plan-teams');
  const { code } = await json(cwd, 'apply', '--emulator', '--confirm', digest);
  expect(code).toBe(0);
  const { document } = await json(cwd, 'plan', 'teams.yaml', '--emulator');
  expect(document.summary).toMatchObject({ create: 0, none: 40 });
  expect((await json(cwd, 'recover', '--emulator')).code).toBe(0);
});
