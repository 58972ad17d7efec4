import { expect, test } from 'vitest';
import type { PlanStep } from '../../../src/core/documents/plan.ts';
import type { JsonObject } from '../../../src/core/values/value.ts';
import { planView } from '../../../src/views/model/verbs/plan.ts';
import { PLAIN, planOf, planStep } from '../support/plans.ts';

function update(actual: JsonObject, changed: JsonObject): Partial<PlanStep> {
  const sides = Object.entries(changed).map(([field, value]) => [field, { desired: value, actual: actual[field] }]);
  const desired = { ...actual, ...changed };
  return { change: 'update', present: true, recorded: actual, actual, desired, diff: Object.fromEntries(sides) };
}

test.each<[JsonObject, JsonObject, string, string]>([
  [
    { settings: { activationPolicy: 'ALWAYS' } },
    { settings: { activationPolicy: 'NEVER' } },
    'activationPolicy',
    'sqladmin.instances',
  ],
  [
    { scaling: { manualInstanceCount: 2 } },
    { scaling: { manualInstanceCount: 0 } },
    'manualInstanceCount',
    'run.services',
  ],
  [{ targetSize: 3 }, { targetSize: 0 }, 'targetSize', 'compute.instanceGroupManagers'],
  [{ initialNodeCount: 3 }, { initialNodeCount: 0 }, 'initialNodeCount', 'container.clusters.nodePools'],
])('an edit from %j to %j stops a workload', (running, stopped, field, kind) => {
  const dangersOf = (step: Partial<PlanStep>) => planView(planOf([planStep({ ...step, kind })]), PLAIN).dangers;
  const danger = { kind: 'stopped-workload', text: expect.stringContaining(field) };
  expect(dangersOf(update(running, stopped))).toMatchObject([danger]);
  expect(dangersOf(update(stopped, running))).toEqual([]);
  expect(dangersOf(update({ ...stopped, note: 'a' }, { note: 'b' }))).toEqual([]);
  expect(dangersOf({ change: 'create', desired: stopped })).toEqual([]);
});
