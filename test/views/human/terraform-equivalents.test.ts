import { expect, test } from 'vitest';
import type { TerraformWords } from '../../../src/core/documents/terraform-equivalents.ts';
import { terraformWordsText } from '../../../src/views/human/terraform-equivalents.ts';

const RULE = { name: 'rule', keys: ['input.rules', 'options.rule'], is_block: true };
const TYPE: TerraformWords = {
  name: 'google_x',
  actions: ['google.x.ensure', 'google.y.ensure'],
  input: { parent: '{project}' },
  arguments: [RULE, { name: 'force', keys: [], is_block: false }],
  notes: ['A note.'],
};

test("a type has its main action, the keys of its arguments, and the way to a block's arguments", () => {
  expect(terraformWordsText(TYPE)).toBe(`google_x

action: google.x.ensure
input:
  parent: {project}

A note.

Terraform's arguments, and their keys in the step:
  rule   input.rules, options.rule
  force  -

- means that infra knows no key for the argument.
For the arguments of a block: infra explain google_x.<block>
For all inputs: infra explain google.x.ensure
`);
});

test('a block does not lead to itself, and what it lacks is not explained', () => {
  const text = terraformWordsText({ ...TYPE, name: 'google_x.rule', input: {}, arguments: [RULE] });
  expect(text).not.toMatch(/<block>|knows no key|input:/);
});
