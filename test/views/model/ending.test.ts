import { expect, test } from 'vitest';
import { GAP_REASONS, type Gap, NO_LOG, plainGap } from '../../../src/core/documents/unchecked-reasons.ts';
import { ending, headlineVerdict, noDrift } from '../../../src/views/model/ending.ts';
import { gapText } from '../../../src/views/model/gap-words.ts';

const CLEAR = { verdict: 'No drift', counts: '29 in sync' };
const SECRET: Gap = { reason: 'secrets', count: 3, failed: false, names: ['key'], unset: [], linked: 2 };

const summaryOf = (gaps: readonly Gap[], verbose = false) => ending({ summary: CLEAR, gaps }, { verbose }).summary;

test('limits leave the all-clear, and have a few words each', () => {
  expect(summaryOf([])).toBe('No drift: 29 in sync.');
  expect(summaryOf([SECRET, plainGap('grants', 1)])).toBe(
    'No drift: 29 in sync. Not checked: IAM (--grants), 1 secret value.',
  );
});

test('-v has the whole words', () => {
  expect(summaryOf([SECRET, plainGap('grants', 1)], true)).toBe(
    'No drift: 29 in sync. Not checked: the secret of step key (a new value is sent only with a new revision); grants that others made (--grants reads them).',
  );
});

test('"Incomplete" replaces an all-clear, and follows other counts', () => {
  const gaps = [NO_LOG, plainGap('grants', 1)];
  expect(summaryOf(gaps)).toBe('Incomplete: 29 in sync. Not checked: IAM (--grants).');
  expect(headlineVerdict(CLEAR, gaps)).toBe('Incomplete');
  expect(ending({ summary: 'Drift: 1 modified.', gaps }, { verbose: false }).summary).toBe(
    'Drift: 1 modified. Incomplete. Not checked: IAM (--grants).',
  );
});

test('generated passwords are not told', () => {
  expect(summaryOf([{ reason: 'secrets', count: 3, failed: false, linked: 3 }])).toBe('No drift: 29 in sync.');
});

test.each([
  [[plainGap('grants', 1)], 'No drift: 1 in sync.'],
  [[plainGap('unselected_resources', 2)], '1 of 3 in sync.'],
  [[plainGap('unconverted_resources', 1), plainGap('other_providers', 2)], '1 of 4 in sync.'],
  [[plainGap('unlisted_stacks', 1)], '1 in sync.'],
  [[plainGap('unselected_resources', 2), NO_LOG], 'Incomplete: 1 of 3 in sync.'],
])('"No drift" is only for a run that left out no whole resource: %#', (gaps, start) => {
  const { summary } = ending({ summary: noDrift({ inSync: 1 }, gaps), gaps }, { verbose: false });
  expect(summary?.split(' Not checked:')[0]).toBe(start);
});

test('secrets that need a new revision are told apart from those that the run lacks', () => {
  expect(gapText({ reason: 'secrets', count: 3, failed: true, names: ['a'], unset: ['b', 'c'] })).toBe(
    'the secret of step a (a new value is sent only with a new revision), and the secrets of steps b, c (this run lacks the value to compare)',
  );
});

test('each gap has words of its own, and no name in them reaches the terminal unescaped', () => {
  const texts = GAP_REASONS.map((reason) =>
    gapText({ reason, count: 2, failed: false, names: ['a\u001b'], unset: ['b\u001b'] }),
  );
  expect(new Set(texts).size).toBe(GAP_REASONS.length);
  expect(texts.filter((text) => text.includes('\u001b'))).toEqual([]);
});
