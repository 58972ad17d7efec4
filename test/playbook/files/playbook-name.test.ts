import { expect, test } from 'vitest';
import { outputNamesIn, playbookNameIn } from '../../../src/playbook/files/playbook-name.ts';

test.each([
  ['a block', 'apiVersion: infra/v1\nmetadata:\n# Ours.\n\n  name: shop\nworkflow: []\n', 'shop'],
  ['a block before broken YAML', 'metadata:\n  name: shop\nworkflow: [\n', 'shop'],
  ['JSON', '{ "metadata": { "name": "shop" } }', 'shop'],
  ["a step's metadata", 'workflow:\n  - metadata: { name: shop }\n', null],
  ['a number', 'metadata: { name: 7 }\n', null],
])('the name in %s', (_, text, name) => {
  expect(playbookNameIn(text)).toBe(name);
});

test('the names of outputs are read without rendering their values', () => {
  expect(outputNamesIn('metadata: { name: shop }\noutputs: { url: "{{ missing }}", id: 1 }\n')).toEqual({
    name: 'shop',
    outputs: [{ name: 'url' }, { name: 'id' }],
  });
});

test('outputs that one template gives have no known names', () => {
  expect(outputNamesIn('metadata: { name: shop }\noutputs: "{{ workload.all }}"\n')).toBeNull();
});
