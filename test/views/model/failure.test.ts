import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { failureView } from '../../../src/views/model/failure.ts';
import { headlineText } from '../../../src/views/model/view.ts';

test('a failure names its command, and has its diagnostics alone', () => {
  const diagnostics = [diagnostic('GUARD', 'No.')];
  expect(failureView('plan', diagnostics)).toMatchObject({ diagnostics, sections: [], closing: [] });
  expect(['plan', 'infra'].map((name) => headlineText(failureView(name, [])))).toEqual([
    'infra plan failed',
    'infra failed',
  ]);
});

test('a stale plan has a row for each difference, and asks for a new review', () => {
  const difference = JSON.parse('{ "address": "topic", "field": "change", "then": "create", "now": "update" }');
  expect(failureView('apply', [], [difference])).toMatchObject({
    sections: [{ entries: [{ name: 'topic', status: 'deviates', details: ['change', 'create', 'update'] }] }],
    closing: [expect.stringContaining('Review the new plan')],
  });
});
