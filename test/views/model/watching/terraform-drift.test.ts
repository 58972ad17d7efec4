import { expect, test } from 'vitest';
import type { DriftEntry, DriftReport } from '../../../../src/core/documents/reports.ts';
import { statesWords, terraformRemarks, terraformSteps } from '../../../../src/views/model/watching/terraform-drift.ts';
import { driftEntry, driftReport, uncoveredGrant } from '../../support/reports.ts';

const changed = (address: string, state = 'tf.json') =>
  driftEntry({ drift: 'modified', terraform: { state, address } });
const closingOf = (resources: readonly DriftEntry[], parts: Partial<DriftReport> = {}) =>
  terraformSteps(driftReport(resources, { states: ['tf.json'], ...parts })).flatMap(({ label, lines = [] }) => [
    label,
    ...lines,
  ]);
const commandsOf = (...report: Parameters<typeof closingOf>) =>
  closingOf(...report).flatMap((line) => Object(line).command ?? []);

test('the undo starts with a plan, and on the emulator no command applies', () => {
  expect(commandsOf([changed('x.a')])).toEqual([
    'terraform plan -target=x.a',
    'terraform apply -target=x.a',
    'terraform apply -refresh-only -target=x.a',
  ]);
  expect(commandsOf([changed('x.a')], { target: 'emulator' })).toEqual([
    'terraform plan -target=x.a',
    'terraform plan -refresh-only -target=x.a',
  ]);
});

test('the commands have targets only for up to three addresses of one state', () => {
  const four = ['x.a', 'x.b', 'x.c', 'x.d'].map((address) => changed(address));
  expect(commandsOf(four.slice(0, 3))[0]).toBe('terraform plan -target=x.a -target=x.b -target=x.c');
  expect(commandsOf(four)[0]).toBe('terraform plan');
});

test.each([
  ['gs://acme/net/prod.tfstate', 'gs://acme/net/default.tfstate', 'TF_WORKSPACE=prod ', 'TF_WORKSPACE=default '],
  ['terraform.tfstate.d/a;b/terraform.tfstate', 'terraform.tfstate', "TF_WORKSPACE='a;b' ", 'TF_WORKSPACE=default '],
  ['s3/env:/prod/net.tfstate', 'stdin', 'TF_WORKSPACE=prod ', ''],
  ['gs://acme/net/default.tfstate', 'pulled/net.tfstate', '', ''],
])('%s and %s get an undo each, in their workspaces', (one, other, first, second) => {
  const commands = commandsOf([changed('x.a', one), changed('x.b', other)], { states: [one, other] });
  expect([commands[0], commands[2]]).toEqual([
    `${first}terraform plan -target=x.a`,
    `${second}terraform plan -target=x.b`,
  ]);
});

test('an ignored change gets no advice', () => {
  expect(closingOf([{ ...changed('x.a'), ignored: 'a trial' }])).toEqual([]);
});

test('Terraform undoes a grant only if a binding or policy covers it', () => {
  const grant = uncoveredGrant({ terraform: { state: 'tf.json', address: 'x.a' } });
  expect(closingOf([], { grants: [grant] }).join()).toMatch(/^To revoke a grant.*add an _iam_member/);
  expect(commandsOf([], { grants: [{ ...grant, isExtraMember: true }] })[0]).toBe('terraform plan -target=x.a');
});

test('a dangerous change gets the undo alone, unless that is blocked or loses data', () => {
  const open = { ...changed('x.a'), dangers: [{ kind: 'public-access', path: 'a', text: 'a is open' }] } as const;
  const accepts = (...resources: readonly DriftEntry[]) => commandsOf(resources).join().includes('-refresh-only');
  expect(accepts(open)).toBe(false);
  expect(accepts(open, changed('x.b'))).toBe(true);
  expect(accepts({ ...open, undoObstacle: 'blocked' })).toBe(true);
  expect(accepts({ ...open, undoObstacle: 'data-loss' })).toBe(true);
});

test('one state is named, and several are counted', () => {
  expect([['a'], ['a', 'b']].map(statesWords)).toEqual(["Terraform's state a", '2 Terraform states']);
});

test('a second address and a lock are remarked', () => {
  const place = { state: 'b', address: 'x.b' };
  expect(terraformRemarks({ state: 'a', address: 'x.a', also_in: [place], locked: true })).toEqual([
    'Terraform also has it as x.b in b.',
    expect.stringContaining('locked'),
  ]);
  expect(terraformRemarks(place)).toEqual([]);
});
