import { expect, test } from 'vitest';
import type { Explanation } from '../../../src/core/documents/reports.ts';
import { explanationText, fieldInWords, longEnum } from '../../../src/views/human/explanation.ts';
import { fitted } from '../../../src/views/human/wrap-lines.ts';

const textOf = (parts: Partial<Explanation>, yaml = '', hasWindow = false) =>
  fitted(
    explanationText(
      { name: 'google.a.disks', facts: {}, fields: [], example: null, example_steps: [], ...parts },
      yaml,
    ),
    { color: false, width: 40, hasWindow },
  );

const TIER = { name: 'tier', type: [...'ABCDEFG'].join(' | '), traits: [] };

test('a kind has its facts, inputs and results, then the rarer lists, and last an example', () => {
  const kind = {
    facts: { options: ['force'], default_version: ['v1'], names: [] },
    fields: [
      { name: 'name', type: 'text', traits: ['required', 'fixed'] },
      { name: 'id', type: 'text', traits: ['output only'] },
      { name: 'key', type: 'text', traits: ['set by Google', 'secret'] },
      { name: 'sizeGb', type: 'integer', traits: [] },
    ],
    example_steps: [{ step: 'disk', action: 'google.a.disks.ensure', input: {} }],
  };
  expect(textOf(kind, '- step: disk\n').split('\n\n')).toEqual([
    'google.a.disks',
    'Default version: v1',
    'Inputs:\n  name    string   required, immutable\n  sizeGb  integer',
    'Results, set by Google:\n  id, key (secret)',
    'Options: force',
    'Example, to paste under `workflow`:\n  - step: disk\n',
  ]);
});

test("people get the manual's words for those of the JSON", () => {
  expect(fieldInWords({ name: 'tags', type: 'list of text', traits: ['not answered'] })).toEqual({
    name: 'tags',
    type: 'list of string',
    traits: ['not returned'],
  });
});

test('an enum of more than six values is folded, and the field alone lists them all', () => {
  expect(longEnum([...'ABCDEF'].join(' | '))).toBeNull();
  expect(textOf({ fields: [TIER] })).toMatch(/A \| … \(7 values\)\n\n.*infra explain google\.a\.disks\.<field>/);
  expect(textOf({ name: 'google.a.disks.tier', fields: [TIER] })).toContain('Values:\n  A, B, C, D, E, F, G');
});

test('a fact that is too long for its line has a line for each value', () => {
  const names = ['a'.repeat(40), 'b'.repeat(40)];
  expect(textOf({ facts: { names } })).toContain(`Names:\n  ${names.join('\n  ')}`);
});

test('a narrow window does not wrap the example', () => {
  const yaml = 'description: The disk that has the orders of the last seven years';
  expect(
    textOf({ example_steps: [{ step: 'data', action: 'google.a.disks.ensure', input: {} }] }, yaml, true),
  ).toContain(`\n  ${yaml}\n`);
});
