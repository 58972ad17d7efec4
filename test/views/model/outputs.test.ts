import { expect, test } from 'vitest';
import type { OutputChange } from '../../../src/core/documents/plan.ts';
import { outputChangeSections, outputCounts, outputsSection } from '../../../src/views/model/outputs.ts';

const output = (more: Partial<OutputChange>): OutputChange => ({
  stack: 'net',
  name: 'range',
  change: 'update',
  before: 'old',
  after: 'new',
  unknown: false,
  secret: false,
  needed_by: ['app'],
  ...more,
});

test.each<[Partial<OutputChange>, string, string]>([
  [{ change: 'publish' }, 'publish new', '1 output to publish'],
  [{}, 'change old -> new', '1 output to change'],
  [{ change: 'withdraw' }, 'withdraw old', '1 output to withdraw'],
  [{ change: 'publish', secret: true }, 'a secret, so only its name is recorded', '1 output to publish'],
  [{ secret: true }, 'change old -> a secret, which is not published', '1 output to change'],
  [{ outcome: 'kept' }, 'not published, because its steps did not succeed', '1 output not published'],
])('a published output with %j reads "%s"', (more, text, counted) => {
  const plan = { output_changes: [output(more)] };
  expect(outputChangeSections(plan)).toMatchObject([
    { title: 'Published outputs of stack net, needed by app', entries: [{ name: 'range', text }] },
  ]);
  expect(outputCounts(plan)).toEqual([counted]);
});

test('an output whose published value changes is not listed again, and an unchanged one is a repeat', () => {
  const { entries } = outputsSection({
    outputs: { 'net:range': 'new', 'net:team': 'web', 'net:url': 'here' },
    output_changes: [output({})],
    unchanged_outputs: ['net:team'],
  });
  expect(entries.map(({ name, isRepeat }) => [name, isRepeat])).toEqual([
    ['net:team', true],
    ['net:url', false],
  ]);
});
