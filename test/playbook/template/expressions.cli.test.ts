import { expect, test } from 'vitest';
import { evaluate, openPlaybook } from '../../support/scenes/language.ts';

test.each<[string, unknown]>([
  ['[1] + workload.none | default([2])', [1, 2]],
  ["(['a', 'B'] + ['A', 'b']) | unique", ['a', 'B']],
  ["['a', 'A'] | unique(case_sensitive=true)", ['a', 'A']],
  [
    "[{'e': 'prod', 'a': {'b': 1}}, {'e': 'dev'}] | selectattr('e', 'equalto', 'prod') | map(attribute='a.b') | list",
    [1],
  ],
  ["[{'a': none}] | map(attribute='a')", [null]],
  ["['' | default('x'), '' | default('x', true)]", ['', 'x']],
  ["[dict([['a', 1]]), dict(a=1), {'a': 1} | items | dict, dict({'a': 0}, a=1)]", Array(4).fill({ a: 1 })],
  ['[1, none, [2, [3, none]]] | flatten', [1, 2, 3]],
  ['[1, [2, none, [3]]] | flatten(levels=1)', [1, 2, [3]]],
  ["['b', 'a', 'b'] | union(['A', 'a'])", ['b', 'a', 'A']],
  ['{{ steps.shared.resource.name }}', '(known after apply: shared.resource.name)'],
])('%s', async (expression, expected) => {
  const cloud = await openPlaybook({});
  expect(await evaluate(cloud, expression)).toEqual(expected);
  expect(cloud.requests).toEqual([]);
});
