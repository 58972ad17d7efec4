import { expect, test } from 'vitest';
import type { Author } from '../../../src/core/documents/authors-and-unmanaged.ts';
import { authorTexts, lastAuthorText } from '../../../src/views/model/authors.ts';
import { firstLine } from '../../../src/views/model/details.ts';

const NOW = Date.parse('2026-03-10T12:00:00Z');
const author = (who: string, minutesAgo: number, more: Partial<Author> = {}): Author => ({
  who,
  via: null,
  tool: null,
  method: 'patch',
  time: new Date(NOW - minutesAgo * 60_000).toISOString(),
  ...more,
});

test.each([
  [author('ann', 0.5), 'by ann, just now (patch)'],
  [author('ann', 150, { tool: 'console' }), 'by ann in the console, 2 hours ago (patch)'],
  [author('ann', 1440, { via: 'robot', tool: 'gcloud' }), 'by ann as robot with gcloud, 1 day ago (patch)'],
])('a change has its author, tool and age: %#', (one, text) => {
  expect(authorTexts({ changed_by: [one] }, NOW, 'fact')).toEqual([text]);
});

test('an unread audit log is not told as one without changes', () => {
  expect(authorTexts({}, NOW, 'month')).toEqual([]);
  expect(authorTexts({ changed_by: null }, NOW, 'month').map(firstLine)).toEqual([
    "by whom is unknown: the cloud's log can't be read",
  ]);
  expect(authorTexts({ changed_by: [] }, NOW, 'month')).toEqual([
    "the cloud's log has no change of it in the last 30 days",
  ]);
});

test('a danger names the newest author, and each other one once', () => {
  const changed_by = [author('ann', 5), author('bo', 6), author('ann', 7), author('bo', 8)];
  expect(lastAuthorText({ changed_by }, NOW)).toBe('; changed by ann, 5 minutes ago, and earlier by bo');
});
