import { expect, test } from 'vitest';
import { driftBetween } from '../../../src/core/changes/diff.ts';
import type { PlanStep } from '../../../src/core/documents/plan.ts';
import type { Json } from '../../../src/core/values/value.ts';
import { type OutsideContext, outsideChanges } from '../../../src/plan/dangers/outside-changes.ts';
import { planStep } from '../../views/support/plans.ts';

function textsOf(step: Partial<PlanStep>, context: Partial<OutsideContext> = {}) {
  const defaults = { change: null, changedUndeclared: () => [], followsReplacement: false };
  return outsideChanges(planStep(step), { ...defaults, ...context }).map((one) => ('text' in one ? one.text : one));
}

/** An update of the field `a`. Without `applied`, the log has no fact of the resource. */
function undone(applied: Json | undefined, actual: Json, desired: Json, context: Partial<OutsideContext> = {}) {
  const recorded = applied === undefined ? null : { a: applied };
  const since: NonNullable<OutsideContext['change']>['since'] = (values) => ({
    diff: driftBetween(values, { a: actual }),
  });
  return textsOf({ change: 'update', recorded, diff: { a: { desired, actual } } }, { change: { since }, ...context });
}

test.each<[Partial<PlanStep>, string[]]>([
  [{ change: 'create', recorded: {} }, ['it was removed outside, and comes back']],
  [{ change: 'create', recorded: {}, present: 'unknown' }, []],
  [{ change: 'undelete', recorded: {} }, ['it was deleted outside, and is restored']],
  [{ change: 'undelete', recorded: null }, []],
])('a resource comes back only if it was applied and is known to be gone: %j', (step, texts) => {
  expect(textsOf(step)).toEqual(texts);
});

test.each<[Json, string]>([
  ['large', 'a: large → small'],
  [null, 'a: (not set) → small'],
  ['one\ntwo\nthree\n', 'a: (3 lines) → small'],
])('the overwritten value %j is told as %s', (actual, text) => {
  expect(undone('small', actual, 'small')).toEqual([text]);
});

test("an edit of a list that keeps somebody's element undoes nothing", () => {
  expect(undone(['x'], ['x', 'theirs'], ['y', 'theirs'])).toEqual([]);
});

test('an element that a replacement has taken out of a list is no outside change', () => {
  expect(undone(['x', 'y'], ['x'], ['x', 'y'])).toHaveLength(1);
  expect(undone(['x', 'y'], ['x'], ['x', 'y'], { followsReplacement: true })).toEqual([]);
});

test('a first write overwrites a live value, unless the resource is only a setting of its parent', () => {
  expect(undone(undefined, 'large', 'small')).toEqual([
    'a: large → small; overwrites a value that this stack did not set',
  ]);
  expect(undone(undefined, 'large', 'small', { isSettingOfParent: true })).toEqual([]);
});
