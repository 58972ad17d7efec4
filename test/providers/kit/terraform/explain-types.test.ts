import { expect, test } from 'vitest';
import { hintText } from '../../../../src/core/command-hints.ts';
import type { UnknownWord } from '../../../../src/core/documents/terraform-equivalents.ts';
import { parseArguments } from '../../../../src/providers/kit/terraform/arguments.ts';
import {
  type Counterpart,
  type Dictionary,
  explainType,
  hintFor,
} from '../../../../src/providers/kit/terraform/explain-types.ts';

const KEYS: Readonly<Record<string, string>> = {
  kms_key: 'input.kmsKey',
  locked: 'protect',
  max_age: 'input.lifecycle.age',
  project: 'input.name',
  billing: 'input.billing',
  rule: 'input.rules',
  'rule.with_state': 'input.rules.isLive',
  newer: 'input.newer',
};
const action = 'google.store.boxes.ensure';
const BOX: Counterpart = {
  actions: [action, 'google.billing.boxes.link'],
  input: { name: 'projects/{project}/boxes/{name}' },
  notes: [],
  arguments: parseArguments('kms_key locked? max_age# project billing force? rule(with_state)'),
  keysOf: (path) => [KEYS[path.join('.')] ?? []].flat(),
};
const DICTIONARY: Dictionary = {
  types: ['google_box', 'google_shelf'],
  listingOf: () => 'google.store',
  counterpartOf: (type) => (type === 'google_box' ? BOX : null),
  insteadOf: (type) => (type === 'google_lid' ? 'write lid: true' : undefined),
  typesWith: () => ['google_box'],
};

test('a type lists its arguments, and a block itself and its members', () => {
  expect(explainType(DICTIONARY, 'google_box').arguments).toHaveLength(7);
  expect(explainType(DICTIONARY, 'google_box.rule').arguments).toEqual([
    { name: 'rule', keys: ['input.rules'], is_block: true },
    { name: 'rule.with_state', keys: ['input.rules.isLive'], is_block: false },
  ]);
});

test("an argument of another version of the provider counts if the importer's rules place it", () => {
  expect(explainType(DICTIONARY, 'google_box.newer').arguments).toMatchObject([{ keys: ['input.newer'] }]);
});

test.each([
  ['google_box.lokced', 'has no argument "lokced"'],
  ['google_shelf', 'knows no action'],
  ['google_lid', 'knows no action'],
  ['google_boxx', 'knows no type'],
])('%s is refused: %s', (name, words) => {
  expect(() => explainType(DICTIONARY, name)).toThrow(words);
});

test.each<[UnknownWord, string]>([
  [{ type: 'google_box' }, `write action: ${action};`],
  [{ type: 'google_boxx' }, 'did you mean "google_box"?'],
  [{ type: 'google_shelf' }, 'keep it in Terraform'],
  [{ type: 'google_lid' }, 'write lid: true'],
  [{ action, path: ['kms_key'] }, 'did you mean "kmsKey"?'],
  [{ action, path: ['locked'] }, 'write "protect" beside "input"'],
  [{ action, path: ['max_age'] }, 'write lifecycle: { age: ... }'],
  [{ action, path: ['project'] }, 'write it as part of name: projects/'],
  [{ action, path: ['billing'] }, 'a step of its own, with action: google.billing.boxes.link'],
  [{ action, path: ['rules', '0', 'with_state'] }, 'did you mean "isLive"?'],
])('%j gets the hint %s', (word, words) => {
  expect(hintText(hintFor(DICTIONARY, word) ?? '')).toContain(words);
});

test.each<UnknownWord>([
  { action, path: ['force'] },
  { action, path: ['with_state'] },
  { action: 'google.store.shelves.ensure', path: ['kms_key'] },
])('%j gets no hint', (word) => {
  expect(hintFor(DICTIONARY, word)).toBeNull();
});
