// The fields that an earlier release has kept on Google. The upgrade sends none of them, and holds each.
import { expect, test } from 'vitest';
import type { PlanDocument } from '../../support/cloud/contract.ts';
import { openIn } from '../../support/scenes/open-edits.ts';
import { openLeft } from './left-folder.ts';

type Edit = (text: string) => string;

const underDefaults =
  (keys: string): Edit =>
  (text) =>
    text.replace('defaults: { ', `defaults: { ${keys}, `);
const asNull: Edit = (text) => text.replaceAll(/"\{\{ .* else omit \}\}"/g, 'null');
const asValue: Edit = (text) => text.replaceAll('workload.before', 'true');
const letGo: Edit = (text) =>
  text
    .replace(/( +)action: google.storage.buckets.ensure\n/, '$&$1create_only: [versioning]\n')
    .replace(/( +)action: google.pubsub.subscriptions.ensure\n/, '$&$1create_only: [ackDeadlineSeconds]\n');

const OPEN = { app: ['ackDeadlineSeconds', 'versioning'], cleared: ['versioning'] };

/** The stack without its leftovers, which hold a run too. */
async function openStack(stack: keyof typeof OPEN) {
  const left = await openLeft('0.18.0/kept');
  const { undeclared }: PlanDocument = (await left.run(`plan --stack ${stack}`)).document;
  for (const { urn } of undeclared) {
    const line = `forget ${urn} --stack ${stack}`;
    expect((await left.carryOut(line)).code, line).toBe(0);
  }
  return left;
}

test.each([
  ['app', 'null', asNull, 2],
  ['app', 'the value', asValue, 0],
  ['app', 'create_only', letGo, 0],
  ['app', 'dropped_fields: keep', underDefaults('dropped_fields: keep'), 0],
  ['cleared', 'null', asNull, 1],
  ['cleared', 'create_only', letGo, 0],
] as const)('the stack %s holds its kept fields, until %s', async (stack, _, change, writes) => {
  const { run, carryOut, edit } = await openStack(stack);
  const line = `plan --stack ${stack}`;
  for (const apply of ['first', 'second']) {
    const { code, writes: sent, document } = await carryOut(line);
    expect([code, sent, openIn(document).toSorted()], apply).toEqual([2, [], OPEN[stack]]);
  }
  expect((await run(`drift --stack ${stack}`)).code).toBe(2);
  edit(`${stack}.yaml`, change);
  const ended = await carryOut(line);
  expect([ended.code, ended.writes.length]).toEqual([0, writes]);
  for (const next of [`${line} --detailed-exitcode`, `drift --stack ${stack}`])
    expect((await run(next)).code, next).toBe(0);
});

test('dropped_fields: clear clears what 0.18.0 would, and no safeguard', async () => {
  const { carryOut, edit } = await openStack('app');
  edit('app.yaml', underDefaults('dropped_fields: clear'));
  const { code, writes, document } = await carryOut('plan --stack app');
  expect([code, openIn(document)]).toEqual([2, ['versioning']]);
  expect(writes).toEqual([expect.stringContaining('ackDeadlineSeconds')]);
});

test('the first apply holds a field that had left its step before the upgrade, and the next one does too', async () => {
  const { carryOut, edit } = await openLeft('0.18.0/kept');
  edit('env.yaml', (text) => text.replace(/, env: \[.*?\] \}\]/, ' }]'));
  for (const apply of ['first', 'second']) {
    const { code, writes, document } = await carryOut('plan --stack env');
    expect([code, writes, openIn(document)], apply).toEqual([2, [], ['template.containers[0].env']]);
  }
});
