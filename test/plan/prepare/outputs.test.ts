import { expect, test } from 'vitest';
import type { Value } from '../../../src/core/values/value.ts';
import { resolveOutput, showOutputs } from '../../../src/plan/prepare/outputs.ts';
import { playbookOf, ref } from '../../support/in-memory/playbooks.ts';

const SOURCE = { file: 'org.yaml', line: 3, column: 1 };
const DONE = { data: { resource: { id: 'folders/7' } }, complete: true };
const STEPS = new Map([
  ['done', { result: DONE }],
  ['pending', { result: { data: {}, complete: false } }],
]);

function shown(value: Value, verb: 'plan' | 'destroy' = 'plan') {
  return showOutputs(
    { playbook: { ...playbookOf([]), outputs: [{ name: 'id', value, source: SOURCE }] }, verb },
    STEPS,
  );
}

test("an output is known once its step's result is", () => {
  expect(shown(ref('done', 'resource.id'))).toMatchObject({ outputs: { id: 'folders/7' }, known: [{ name: 'id' }] });
  expect(shown(ref('pending', 'resource.id'))).toMatchObject({
    outputs: { id: expect.stringContaining('known after apply') },
    known: [],
  });
});

test('an output that fails is null, and only warns', () => {
  expect(shown(ref('done', 'resource.lacking'))).toMatchObject({
    outputs: { id: null },
    warnings: [{ code: 'TEMPLATE_UNDEFINED', severity: 'warning' }],
  });
});

test('an output of a step outside the run is left out, and a destroy has none', () => {
  expect(shown(ref('untargeted', 'resource.id')).outputs).toEqual({});
  expect(shown(ref('done', 'resource.id'), 'destroy').outputs).toEqual({});
});

test.each([
  ['folder', false],
  ['password', true],
])('an output named %s is secret: %s', (name, isSecret) => {
  expect(resolveOutput({ name, value: 'made-up-word', source: SOURCE }, () => DONE)).toMatchObject({ isSecret });
});
