import { expect, test } from 'vitest';
import { differencesOf } from '../../../src/core/changes/differences.ts';

test('a map gives one difference for each differing key, and any other field gives one as a whole', () => {
  const labels = { actual: { same: 'x', team: 'web', old: '1' }, desired: { same: 'x', team: 'ops' } };
  expect(differencesOf({ diff: { labels, zones: { actual: ['a'], desired: ['a', 'b'] } } })).toEqual([
    { path: 'labels.team', actual: 'web', desired: 'ops' },
    { path: 'labels.old', actual: '1', desired: null },
    { path: 'zones', actual: ['a'], desired: ['a', 'b'] },
  ]);
});

test('a difference is not lost where no key of the map differs', () => {
  expect(differencesOf({ diff: { automatic: { actual: null, desired: {} } } })).toEqual([
    { path: 'automatic', actual: null, desired: {} },
  ]);
});
