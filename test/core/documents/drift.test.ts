import { expect, test } from 'vitest';
import { computeDrift, driftBetween } from '../../../src/core/changes/diff.ts';
import { foldFacts } from '../../../src/core/log/fold.ts';
import { fact } from '../support/facts.ts';

const desired = { project_id: 'a', parent: 'folders/1', labels: { env: 'prod' } };
const model = foldFacts([fact('a', { desired })]);
const recorded = (name: string) => model.owned.get(fact(name).urn)?.lastDesired;
const rules = { project_id: 'identity', parent: 'movable', labels: 'merged' } as const;

test("owned and live as desired is in sync; unmanaged fields don't count", () => {
  expect(computeDrift(recorded('a'), { ...desired, display_name: 'whatever' }, rules)).toEqual({
    kind: 'in_sync',
  });
  expect(computeDrift(recorded('a'), { ...desired, labels: { env: 'prod', other: 'x' } }, rules)).toEqual({
    kind: 'in_sync',
  });
});

test('differences are reported field by field', () => {
  expect(computeDrift(recorded('a'), { ...desired, parent: 'folders/2' }, rules)).toEqual({
    kind: 'modified',
    fields: { parent: { desired: 'folders/1', actual: 'folders/2' } },
  });
});

test('owned and gone is missing; live and unowned is untracked; neither is not managed', () => {
  expect(computeDrift(recorded('a'), null)).toEqual({ kind: 'missing' });
  expect(computeDrift(recorded('b'), desired)).toEqual({ kind: 'untracked' });
  expect(computeDrift(recorded('b'), null)).toEqual({ kind: 'not_managed' });
});

test('without rules every desired field counts, maps as a whole', () => {
  expect(Object.keys(driftBetween(desired, { project_id: 'b', labels: { env: 'prod', other: 'x' } }))).toEqual([
    'project_id',
    'parent',
    'labels',
  ]);
  expect(driftBetween(null, desired)).toEqual({});
});
