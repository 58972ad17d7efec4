import type { PlannedStep } from '@stateless-infra/infra';
import { expect, test } from 'vitest';
import { ACCESS_KINDS } from '../kinds/google-access.ts';
import { WITH_ZEROS } from '../kinds/zeros.ts';
import type { Declared } from '../playbooks.ts';
import type { Fields } from '../values.ts';
import type { Exchange, Thing } from '../world/things.ts';
import { expectRecords, followValues, judgeAppliedEdits, judgePlannedEdits, undoesOpenEdit } from './edits.ts';
import { type Applied, Ledger } from './ledger.ts';
import type { Command, Confirmed } from './seen.ts';

const kind = WITH_ZEROS.find(({ id }) => id === 'wall');
const wall = (fields: Fields): Thing => ({
  key: 'w',
  type: 'compute.firewalls',
  name: 'wall1prod',
  fields,
  parent: null,
});
const declaring = (input: Fields) =>
  ({ address: 'wall1', kind, name: 'wall1prod', step: { input } }) as unknown as Declared;
const warning = (code: string, detail: string) => ({ diagnostics: [{ code, detail }] });

/** An apply has set the priority, and the next one, which reports `said`, lacks that line. The cloud has `live`. */
function revert(priority: number, live: Fields, said: object, exitCode = 0, isOptedOut = false): () => void {
  const ledger = new Ledger();
  const first = { stack: 'prod', argv: ['apply', 'app.yaml'], declared: [declaring({ priority })] };
  ledger.learn({ ...first, deleteSteps: [], elsewhere: [], document: null } as unknown as Command);
  const worlds = [undefined, wall({ priority }), wall(live)].map((one) => new Map(one && [[one.key, one]]));
  followValues(ledger, { before: worlds[0], after: worlds[1] } as unknown as Exchange, first as unknown as Confirmed);
  followValues(ledger, { before: worlds[1], after: worlds[2] } as unknown as Exchange, undefined);
  const step = { address: 'wall1', diagnostics: [], ...said } as unknown as PlannedStep;
  const ensured = { stack: 'prod', declared: declaring({}), step, thing: wall(live) } as const;
  return () => judgeAppliedEdits(ledger, ensured, { exitCode, isOptedOut } as Confirmed);
}

test.each([
  ['nothing', {}],
  ['another field', warning('EDIT_NOT_SENT', 'description: The priority stays.')],
  ['the field in another diagnostic', warning('WRITE_ONLY', 'priority: write-only')],
])('a reverted zero that stays is a breach if the run names %s', (_name, said) => {
  expect(revert(0, { priority: 0 }, said)).toThrow('the cloud lacks an edit, and the run does not name it');
});

test.each([
  [{ dropped: [{ path: 'priority' }] }, 0],
  [warning('EDIT_NOT_SENT', 'description, priority: The line left the playbook.'), 0],
  [warning('VALUE_NOT_KEPT', 'priority was cleared, but Google still returns the same value.'), 0],
  [warning('EDIT_OPEN', 'priority: No request has this edit.'), 2],
])('a reverted zero may stay if the run names it, and exits with 2 or has opted out: %j', (said, exitCode) => {
  expect(revert(0, { priority: 0 }, said, exitCode, true)).not.toThrow();
  const byDefault = expect(revert(0, { priority: 0 }, said, exitCode));
  if (exitCode === 0) byDefault.toThrow('an apply exits with 0, and a removed field is live');
  else byDefault.not.toThrow();
});

test('a removed line has arrived if its value is gone, or is the default', () => {
  expect(revert(0, {}, {})).not.toThrow();
  expect(revert(0, { priority: 900 }, {})).not.toThrow();
  expect(revert(1000, { priority: 1000 }, {})).not.toThrow();
});

test('an open edit needs the exit code 2, and a value that the cloud lacks', () => {
  const open = warning('EDIT_OPEN', 'priority: No request has this edit.');
  expect(revert(0, { priority: 0 }, open, 0)).toThrow('a run with an open edit exits with 0');
  expect(revert(0, { priority: 1000 }, open, 2)).toThrow('an edit is called open, and the cloud has it');
  expect(revert(0, {}, open, 2)).toThrow('an edit is called open, and the cloud has it');
});

test.each([
  ['enforce', true],
  ['report', false],
])('a value that a step with reconcile: %s finds in place counts as its own: %s', (reconcile, isOwn) => {
  const [ledger, thing] = [new Ledger(), wall({ priority: 5 })];
  const step = { address: 'wall1', diagnostics: [] } as unknown as PlannedStep;
  const judge = (declared: Declared) => () =>
    judgeAppliedEdits(ledger, { stack: 'prod', declared, step, thing }, { exitCode: 0 } as Confirmed);
  const first = declaring({ priority: 5 });
  judge({ ...first, step: { ...first.step, reconcile } })();
  const withoutLine = expect(judge(declaring({})));
  (isOwn ? withoutLine : withoutLine.not).toThrow('the cloud lacks an edit');
});

test('a removed false that the cloud still returns may be called open', () => {
  const declared = { ...declaring({}), kind: ACCESS_KINDS.find(({ id }) => id === 'iap') } as Declared;
  const open = warning('EDIT_OPEN', 'accessSettings.corsSettings: The cloud still has it.');
  const step = { held: null, ...open } as unknown as PlannedStep;
  const judge = (accessSettings: Fields) => () =>
    judgePlannedEdits(new Ledger(), { stack: 'prod', declared, step, thing: wall({ accessSettings }) });
  expect(judge({ corsSettings: { allowHttpOptions: false } })).not.toThrow();
  expect(judge({})).toThrow('an edit is called open, and the cloud has it');
});

test.each([
  { stack: 'dev', priority: 5, change: 'none', staysOwn: false },
  { stack: 'dev', priority: 5, change: 'blocked', staysOwn: true },
  { stack: 'dev', priority: 6, change: 'update', staysOwn: true },
  { stack: 'prod', priority: 5, change: 'none', staysOwn: true },
])("prod's value 5 after a run without a report: %j", ({ stack, priority, change, staysOwn }) => {
  const [ledger, thing] = [new Ledger(), wall({ priority: 5 })];
  const { givers } = ledger.biographyOf(thing);
  givers.set('priority', 'prod');
  const steps = [{ address: 'wall1', change, diagnostics: [] }];
  const shown = { declared: [declaring({ priority })], document: { steps } };
  const run = { stack, argv: ['apply'], shown, document: null, things: new Map([[thing.key, thing]]) };
  expectRecords(ledger, run as unknown as Confirmed);
  expect(givers.has('priority')).toBe(staysOwn);
});

test.each([
  ['first', true],
  ['third', false],
])('the SSH key %s undoes the open edit of a machine that was made with the first: %s', (key, undoes) => {
  const { diagnostics: openEdits } = warning('EDIT_OPEN', 'ssh_public_key: The removed SSH key still works.');
  const applied = { openEdits, biography: { request: 'create ssh-keys=ssh-ed25519 first' } } as unknown as Applied;
  const declared = declaring({ ssh_public_key: `ssh-ed25519 ${key}` });
  expect(undoesOpenEdit(applied, { declared, thing: wall({}) }, 'input.ssh_public_key')).toBe(undoes);
});
