import { expect, test } from 'vitest';
import { GAP_REASONS, type Gap } from '../../../src/core/documents/unchecked-reasons.ts';
import { gapText, verdictLine } from '../../../src/views/model/verdict-line.ts';

const VERDICT = { whole: 'No drift.', partial: 'No drift found.' };

test('only a run without gaps gets the all-clear', () => {
  const gaps: Gap[] = [
    { reason: 'unread', count: 1 },
    { reason: 'skipped_checks', count: 2 },
  ];
  expect(verdictLine(VERDICT)).toBe('No drift.');
  expect(verdictLine(VERDICT, gaps)).toBe(
    'No drift found. Not checked: 1 resource that could not be read, and 2 skipped checks.',
  );
});

test('a routine gap is not told', () => {
  expect(verdictLine(VERDICT, [{ reason: 'secrets', count: 3 }])).toBe('No drift.');
});

test('a gap that each run has is short, except under -v', () => {
  const gap: Gap = { reason: 'unconverted_fields', count: 1, names: ['timeouts'] };
  expect(verdictLine('Done.', [gap])).toBe('Done. Not checked: 1 unconverted attribute.');
  expect(verdictLine('Done.', [gap], { verbose: true })).toContain("that infra can't convert (timeouts)");
});

test('secrets that need a new revision are told apart from those that the run lacks', () => {
  expect(gapText({ reason: 'secrets', count: 3, names: ['a'], unset: ['b', 'c'] })).toBe(
    'the secret of step a (a new value is sent only with a new revision), and the secrets of steps b, c (this run lacks the value to compare)',
  );
});

test('each gap has words of its own, and no name in them reaches the terminal unescaped', () => {
  const texts = GAP_REASONS.map((reason) => gapText({ reason, count: 2, names: ['a\u001b'], unset: ['b\u001b'] }));
  expect(new Set(texts).size).toBe(GAP_REASONS.length);
  expect(texts.filter((text) => text.includes('\u001b'))).toEqual([]);
});
