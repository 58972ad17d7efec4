import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { planStep, type StepFields } from '../../views/support/plans.ts';
import { DELETE, FIREWALL, GROUP, grant, OPEN, RANKED, update } from './support/ranked.ts';

const kindsOf = (step: StepFields) => planStep(step).dangers.map(({ kind }) => kind);

test.each(RANKED)('%s: %j', (kind, step) => {
  expect(kindsOf(step)).toEqual([kind]);
});

test.each<[string, StepFields]>([
  ['a held deletion', { ...DELETE, held: 'dry_run' }],
  ['a blocked grant', { ...grant('allUsers'), change: 'blocked' }],
  [
    'alarming words',
    { desired: { description: 'allUsers' }, diagnostics: [diagnostic('UNDECIDED', 'deletes its data')] },
  ],
  ['a rule that denies', { ...FIREWALL, desired: { ...OPEN, denied: [{}] } }],
  ['a way out', { ...GROUP, desired: { rules: [{ direction: 'egress', cidr: '0.0.0.0/0' }] } }],
  ['a rule that was as open before', { ...FIREWALL, ...update(OPEN, OPEN, { description: 'new' }) }],
  ['an edit of the playbook', update({ a: 'x' }, { a: 'x' }, { a: 'z' })],
  ['a value over the default that the resource was made with', update({}, { a: 'y' }, { a: 'x' })],
  [
    'a first write that only adds',
    { ...update({}, { a: ['x'], b: 0 }, { a: ['x', 'y'], b: 1, c: 1 }), recorded: null },
  ],
])('%s is no danger', (_, step) => {
  expect(kindsOf(step)).toEqual([]);
});
