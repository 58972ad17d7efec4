import { expect, test } from 'vitest';
import { exampleOf, exampleStep, inOrderOfUse, inputAt, rowOf } from '../../../src/providers/kit/explain-kind.ts';
import {
  accepted,
  choiceField,
  listField,
  mapField,
  objectField,
  textField,
} from '../../../src/providers/kit/inputs.ts';

const PROTOCOL = choiceField('protocol', ['tcp', 'udp'], { required: true });
const RULES = listField(objectField('rules', [PROTOCOL]), { min: 1, max: 2 });

test('an example step is named after its kind, and follows the steps that it needs', () => {
  const [network, subnet] = [
    exampleStep('yandex.vpc.network.ensure', {}),
    exampleStep('yandex.vpc.subnet.ensure', { a: 1 }),
  ];
  expect(exampleOf(subnet, [network])).toMatchObject({
    example: { a: 1 },
    example_steps: [{ step: 'vpc_network' }, { step: 'vpc_subnet' }],
  });
});

test("required fields come first, then the example's in its order, then the rest", () => {
  const rows = [...['rest', 'second', 'first'].map((key) => rowOf(textField(key))), rowOf(PROTOCOL)];
  const ordered = inOrderOfUse(rows, { rules: [{ first: 1 }, { second: 2 }] }, ['rules']);
  expect(ordered.map(({ name }) => name)).toEqual(['protocol', 'first', 'second', 'rest']);
});

test('a row names the type', () => {
  const types = [textField('a'), PROTOCOL, RULES, mapField('a', accepted)].map((input) => rowOf(input).type);
  expect(types).toEqual(['string', 'tcp | udp', 'list of object', 'map']);
});

test('a path leads through a list to its members', () => {
  expect(inputAt('group', [RULES], ['rules', 'protocol'])).toBe(PROTOCOL);
  expect(() => inputAt('group', [RULES], ['rules', 'port'])).toThrow('group has no input rules.port.');
});
