// Stacks of an infra.yaml as the releases left them: previews, baselines, Yandex's services, marks, keys, grants, needs.
import { expect } from 'vitest';
import { commandsOf, json, leftFolder, released } from './left-folder.ts';

export const ACCESS = ['0.5.0/access', '0.6.0/access', '0.7.0/access'];
export const STACKS = ['0.4.0/stacks', '0.5.0/stacks', '0.6.0/stacks', '0.7.0/stacks'];
export const JOINED = '0.6.0/joined';
export const STAGED = '0.7.0/staged';
export const PRICED = '0.12.0/priced';
export const ACCEPTED = '0.15.0/accepted';
export const RESULTS = '0.16.0/results';

/** For each fixture, the plans that were reviewed and not applied. */
export const PENDING = [
  ...STACKS.map((fixture) => ({ fixture, plans: ['preview', 'updates', 'prune', 'services'] })),
  ...ACCESS.map((fixture) => ({ fixture, plans: ['removals', 'rotation', 'rotation-yc'] })),
  ...[JOINED, '0.7.0/joined'].map((fixture) => ({
    fixture,
    plans: ['several', 'several-prune', 'members', 'rename-service', 'rename-queue', 'rename-account'],
  })),
  { fixture: STAGED, plans: ['environments', 'files', 'offered'] },
  { fixture: '0.8.0/edited', plans: ['cleared', 'replaced', 'adopted', 'adopted-edited'] },
  { fixture: '0.9.0/short', plans: ['creates', 'updates', 'prune'] },
  { fixture: '0.10.0/watched', plans: ['updates', 'disk'] },
  { fixture: '0.11.0/zoned', plans: ['updates'] },
  { fixture: PRICED, plans: ['clean-up', 'disk'] },
  { fixture: '0.13.0/embedded', plans: ['updates'] },
  { fixture: '0.13.0/freed', plans: ['unprotect', 'unprotect-yc', 'replacement', 'lapsed-create', 'lapsed-prune'] },
  { fixture: '0.14.0/newer', plans: ['updates', 'prune', 'services'] },
  { fixture: ACCEPTED, plans: ['grants'] },
];

type Run = (cwd: string, ...argv: readonly string[]) => ReturnType<typeof json>;

export function commandsNamed(fixture: string, pattern: string) {
  return commandsOf(fixture).filter(({ name }) => new RegExp(`^(${pattern})$`).test(name));
}

const outcomesOf = ({ steps = [] }: { steps?: { address: string; outcome: string }[] }) =>
  steps.map(({ address, outcome }) => `${address}: ${outcome}`);

export async function expectSameOutcomes(run: Run, fixture: string, command: string) {
  const [{ code, argv } = expect.unreachable()] = commandsNamed(fixture, command);
  const cwd = leftFolder(fixture);
  const now = await run(cwd, ...argv);
  expect([now.code, outcomesOf(now.document)]).toEqual([code, outcomesOf(released(fixture, command))]);
  expect((await json(cwd, 'log', 'verify', '--emulator')).code).toBe(0);
  return cwd;
}

export async function expectAppliedAndClean(run: Run, fixture: string, plan: string) {
  const cwd = await expectSameOutcomes(run, fixture, `confirmed-${plan}`);
  const argv = commandsNamed(fixture, `plan-${plan}`).flatMap((command) => command.argv);
  expect((await json(cwd, ...argv, '--detailed-exitcode')).code).toBe(0);
}
