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

test.each(['app', 'db', 'url', 'data', 'yc-db'])(
  'the stack %s has a clean plan, and its apply sends and rotates nothing',
  async (stack) => {
    const cwd = leftFolder(RESULTS);
    const before = resourcesIn(cwd);
    const planArgs = ['plan', '--stack', stack, '--emulator', '--detailed-exitcode'];
    const plan = await built(cwd, ...planArgs);
    expect(plan.code).toBe(0);
    // No plan stores a playbook with a written-out password.
    const playbook = stack === 'url' ? ['--stack', stack] : [];
    const applied = await built(cwd, 'apply', ...playbook, '--emulator', '--confirm', plan.document.digest);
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

const USERS = { app: ['reader', 'copied', 'service'], 'yc-db': ['reader'] };
const SECRET_SOURCE = /"from":\s*\[\s*"canary|(comes from|secret in \S+:) +"?canary/;

test.each(Object.entries(USERS))(
  'no command prints the secret results that the stack %s logged',
  async (stack, users) => {
    const cwd = leftFolder(RESULTS);
    const logged = () => readFileSync(join(cwd, '.infra/emulator/eventlog.jsonl'), 'utf8');
    const before = logged();
    expect(before).toMatch(SECRET_SOURCE);
    const { document: plan } = await built(cwd, 'plan', '--stack', stack, '--emulator');
    const urns = plan.steps.flatMap(({ address, urn }: Record<string, string>) =>
      users.includes(address ?? '') ? urn : [],
    );
    expect(urns).toHaveLength(users.length);
    const lines = [
      ...['plan', 'destroy', 'drift', 'history'].map((verb) => [verb, '--stack', stack]),
      ['log', 'show'],
      ['log', 'owned'],
      ...urns.flatMap((urn: string) => ['why', 'forget'].map((verb) => [verb, urn])),
    ];
    for (const line of lines) {
      const printed = JSON.stringify((await json(cwd, ...line, '--emulator')).document);
      expect(printed, line.join(' ')).toMatch(/"urn"/);
      expect(printed, line.join(' ')).not.toMatch(SECRET_SOURCE);
    }
    await json(cwd, 'apply', '--emulator', '--confirm', plan.digest);
    const added = logged().slice(before.length);
    expect(added).not.toMatch(SECRET_SOURCE);
    expect(added.match(/"@result"/g)).toHaveLength(users.length);
  },
);

test.each([
  ['app', ['--set', 'seed=another'], ['topic', 'reader']],
  ['app', ['--set', 'image=shop:2'], ['service']],
])('the first apply of %s with %s sends a logged secret result only if it changes', async (stack, flags, changed) => {
  const cwd = leftFolder(RESULTS);
  const { digest } = (await json(cwd, 'plan', '--stack', stack, '--emulator', ...flags)).document;
  const { code, document } = await json(cwd, 'apply', '--emulator', '--confirm', digest);
  expect([code, changedIn(document)]).toEqual([0, changed]);
  expect((await json(cwd, 'plan', '--stack', stack, '--emulator', '--detailed-exitcode', ...flags)).code).toBe(0);
});
