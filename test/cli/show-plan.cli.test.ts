import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { runCli } from '../../src/cli/program.ts';
import { type FakeHostOptions, fakeHost, runInfra } from '../support/program/cli-host.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const PLAYBOOK = `apiVersion: infra/v1
metadata: { name: shop }
workload: { team: shop }
defaults: { stack: shop, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
  - step: orders
    action: google.pubsub.topics.ensure
    input: { name: projects/acme-shop/topics/orders, labels: { team: "{{ workload.team }}" } }
`;

let cwd = '';
const argvOf = (line: string) => [...line.split(' '), 'p.yaml', '--emulator'];
const type = (line: string, options: FakeHostOptions = {}) =>
  runInfra(argvOf(line), { cwd, tty: true, answers: ['yes'], ...options });
const relabel = (team: string) => type(`apply --eventlog colleague.jsonl --set team=${team}`);
const log = async () => (await runInfra(['log', 'show', '--emulator'], { cwd })).stdout;

beforeEach(async () => {
  cwd = temporaryFolder();
  writeFileSync(join(cwd, 'p.yaml'), PLAYBOOK);
  await type('apply');
  await relabel('data');
});

describe.each([
  ['destroy', '1 deleted'],
  ['adopt', '1 adopted'],
])('%s at a terminal', (verb, result) => {
  it('asks once, and not when nothing is left to do', async () => {
    const { code, stdout, host } = await type(verb);
    expect([code, host.questions.length, stdout]).toEqual([0, 1, expect.stringContaining(result)]);
    expect(stdout).not.toMatch(/[0-9a-f]{64}|Last log row|, run \d/);
    expect((await type(verb)).host.questions).toEqual([]);
  });

  it('changes nothing without a yes', async () => {
    const before = await log();
    for (const answers of [['y'], []]) expect((await type(verb, { answers })).code).toBe(8);
    expect(await log()).toBe(before);
  });

  it('only plans for a script', async () => {
    const before = await log();
    const runs = [
      await type(verb, { env: { CI: '1' } }),
      await type(verb, { tty: false }),
      await type(`${verb} --format json`),
      await type(`${verb} --out plan.json`),
    ];
    for (const { code, host } of runs) expect([code, host.questions]).toEqual([0, []]);
    const host = fakeHost({ cwd, tty: true, answers: ['yes'] });
    expect(await runCli(argvOf(verb), { ...host, stdout: { ...host.stdout, isTTY: false } })).toBe(0);
    expect(await log()).toBe(before);
  });

  it('refuses if the cloud changes while it asks', async () => {
    const host = fakeHost({ cwd, tty: true });
    await runCli(argvOf(verb), { ...host, ask: () => relabel('ops').then(() => 'yes') });
    expect(host.written.stderr).toContain('DIGEST_STALE');
  });
});

it('adopt --write asks for an edit that an earlier adoption has left', async () => {
  await type('adopt');
  expect((await type('adopt --write')).code).toBe(0);
  expect(readFileSync(join(cwd, 'p.yaml'), 'utf8')).toContain('{ team: data }');
});
