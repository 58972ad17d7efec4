import { expect, test } from 'vitest';
import { readRouting } from '../../../src/playbook/syntax/next-routes.ts';
import { Findings } from '../../../src/playbook/yaml/diagnostic-collector.ts';
import { readYaml } from '../../../src/playbook/yaml/read.ts';
import { type MapNode, scalarOf } from '../../../src/playbook/yaml/tree.ts';

function routingOf(step: string) {
  const findings = new Findings();
  const routing = readRouting(readYaml(step, 'p.yaml', findings) as MapNode, 'one', findings);
  return { ...routing, codes: findings.list().map(({ code }) => code) };
}

test.each(['a', '[a]', '{ step: a }', '[{ step: a, when: true }]', '{ arcs: [{ step: a, when: "{{ true }}" }] }'])(
  'next: %s is one arc without a condition',
  (next) => {
    expect(routingOf(`next: ${next}`)).toMatchObject({ routes: [{ to: 'a', when: null }], codes: [] });
  },
);

test.each([
  ['next: [a, b]', false],
  ['next: [{ step: a, when: x }, b]', true],
  ['next: { spec: { mode: exclusive }, arcs: [a, b] }', true],
  ['next: { spec: { mode: inclusive }, arcs: [{ step: a, when: x }, b] }', false],
  ['next: [a, b]\nspec: { next_mode: exclusive }', true],
])('%j takes only the first true arc: %s', (step, isExclusive) => {
  expect(routingOf(step)).toMatchObject({ isExclusive, codes: [] });
});

test.each([
  ['next: [[a]]', 'INVALID_VALUE'],
  ['next: [{ when: x }]', 'MISSING_KEY'],
  ['next: [{ step: a, wehn: x }]', 'UNKNOWN_KEY'],
  ['next: { spec: {} }', 'MISSING_KEY'],
  ['next: { arcs: a }', 'INVALID_VALUE'],
  ['next: { spec: { mode: all }, arcs: [a, b] }', 'INVALID_VALUE'],
  ['spec: { timeout: 1 }', 'KEY_IGNORED'],
  ['spec: { policy: { retry: 1 } }', 'KEY_IGNORED'],
])('%s gets %s', (step, code) => {
  expect(routingOf(step).codes).toEqual([code]);
});

test.each([
  ['{}', []],
  ['false', [false]],
  ['[{ allow: true }]', [true]],
  ['{ rules: [{ when: x, then: { allow: true } }, { else: { then: { allow: false } } }] }', [true, false]],
])('admit: %s allows %j', (admit, allowed) => {
  const { admission } = routingOf(`spec: { policy: { admit: ${admit} } }`);
  expect(admission.map(({ allow }) => scalarOf(allow))).toEqual(allowed);
});
