// Stacks of an infra.yaml, previews, baselines and Yandex's services, as 0.4.0 left them.
import { expect, test } from 'vitest';
import { infra } from '../support/cli-process.ts';
import { differences } from './compare.ts';
import { commandsOf, json, leftFolder, released } from './left-folder.ts';

const FIXTURE = '0.4.0/stacks';

const named = (pattern: RegExp) => commandsOf(FIXTURE).filter(({ name }) => pattern.test(name));

async function built(cwd: string, argv: readonly string[]) {
  const { code, stdout } = await infra([...argv, '--format', 'json'], { cwd });
  return { code, document: JSON.parse(stdout) };
}

const outcomesOf = ({ steps = [] }: { steps?: { address: string; outcome: string }[] }) =>
  steps.map(({ address, outcome }) => `${address}: ${outcome}`);

test.each(named(/^(settled-|drift-|plan-(preview|updates|prune|services|adopt|destroy)|output|log-owned)/))(
  '$name gives the same exit code, digest and JSON keys',
  async ({ name, code, argv }) => {
    const [before, now] = [released(FIXTURE, name), await json(leftFolder(FIXTURE), ...argv)];
    expect(differences(before, now.document)).toEqual([]);
    expect([now.code, now.document.digest]).toEqual([code, before.digest]);
  },
);

test.each(named(/^confirmed-/))('$name has the same outcomes in the built program', async ({ name, code, argv }) => {
  const cwd = leftFolder(FIXTURE);
  const now = await built(cwd, argv);
  expect([now.code, outcomesOf(now.document)]).toEqual([code, outcomesOf(released(FIXTURE, name))]);
  expect((await json(cwd, 'log', 'verify', '--emulator')).code).toBe(0);
});

test.each(['preview', 'updates', 'prune', 'services'])(
  'after the pending plan "%s", the next is clean',
  async (name) => {
    const cwd = leftFolder(FIXTURE);
    await json(cwd, 'apply', '--emulator', '--confirm', released(FIXTURE, `plan-${name}`).digest);
    const argv = named(new RegExp(`^plan-${name}$`)).flatMap((command) => command.argv);
    expect((await json(cwd, ...argv, '--detailed-exitcode')).code).toBe(0);
  },
);

test('the baselines still show the fields that somebody changed', async () => {
  const { code, document } = await built(leftFolder(FIXTURE), ['drift', '--stack', 'prod', '--emulator']);
  expect([code, document.summary.no_baseline]).toEqual([2, 0]);
  expect(document.resources.flatMap((entry: { unmanaged_fields: unknown[] }) => entry.unmanaged_fields)).toMatchObject([
    { path: 'priority', actual: 900 },
    { path: 'disabled', actual: true },
  ]);
});
