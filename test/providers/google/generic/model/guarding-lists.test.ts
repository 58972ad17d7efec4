import { expect, test } from 'vitest';
import { unknownOf, type Value } from '../../../../../src/core/values/value.ts';
import { entriesInBaseline, isEntryOfStep } from '../../../../../src/providers/google/generic/model/guarding-lists.ts';

const rule = (project: string, priority = 100) => `projects/${project}/global/securityPolicies/edge/rules/${priority}`;
const inUnknownPolicy = (end: string) => unknownOf([{ address: 'policy', path: 'resource.name' }, end]);

test.each<[string, boolean, Value]>([
  ['the same name', true, rule('shop')],
  ['a project number', true, rule('42')],
  ['an unknown holder and the same key', true, inUnknownPolicy('/rules/100')],
  ['another project', false, rule('other')],
  ['another key', false, rule('42', 1100)],
  ['an unknown holder and another key', false, inUnknownPolicy('/rules/1100')],
])('a step with %s may declare the element: %s', (_, may, name) => {
  expect(isEntryOfStep(rule('shop'), [{ name }])).toBe(may);
});

test("a baseline's elements are those directly in the list", () => {
  const baseline = { 'rules[100]': { action: 'deny' }, 'rules[100].match': 'a', 'others[1]': {}, rules: 'b' };
  expect(entriesInBaseline(baseline, 'rules')).toEqual([['100', { action: 'deny' }]]);
});
