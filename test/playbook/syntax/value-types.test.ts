import { expect, test } from 'vitest';
import type { Json } from '../../../src/core/values/value.ts';
import {
  choice,
  DRY_RUN,
  DURATION,
  FILESET,
  FLAG,
  ITERATOR,
  NAME,
  POLL,
  STEP_NAME,
  TEXT,
} from '../../../src/playbook/syntax/value-types.ts';
import { parseAs, type ValueType } from '../../../src/playbook/yaml/key-table.ts';

const TYPES = { DRY_RUN, DURATION, FILESET, FLAG, ITERATOR, NAME, POLL, STEP_NAME, TEXT };
const parsed = (type: keyof typeof TYPES, value: Json) => parseAs(TYPES[type] as ValueType, value);

test.each<[keyof typeof TYPES, Json, Json]>([
  ['FLAG', ' Yes ', true],
  ['FLAG', 1, true],
  ['FLAG', 'NO', false],
  ['FLAG', 0, false],
  ['DRY_RUN', false, false],
  ['DRY_RUN', '', true],
  ['DURATION', 30, 30_000],
  ['DURATION', '500ms', 500],
  ['DURATION', '1.5m', 90_000],
  ['DURATION', '24h', 86_400_000],
  ['TEXT', 12, '12'],
  ['STEP_NAME', 'x'.repeat(200), 'x'.repeat(200)],
  ['POLL', { max_attempts: 1, interval_ms: 0 }, { max_attempts: 1, interval_ms: 0 }],
  ['FILESET', { folder: '../site', include: ['**/*.js'] }, { folder: '../site', include: ['**/*.js'] }],
])('%s reads %j', (type, value, read) => {
  expect(parsed(type, value).data).toEqual(read);
});

test.each<[keyof typeof TYPES, Json[]]>([
  ['FLAG', ['', 'on', 2]],
  ['DRY_RUN', ['maybe']],
  ['DURATION', [0, '25h', '1d', '-1s']],
  ['TEXT', ['', []]],
  ['NAME', ['one\ntwo', 'x'.repeat(301)]],
  ['STEP_NAME', ['a[0]', ' a', 'a\u0007', 'x'.repeat(201)]],
  ['ITERATOR', ['index', '1st', 'a-b']],
  ['POLL', [{ max_attempts: 0 }, { interval_ms: -1 }, { max_wait_secs: 0 }, { attempts: 1 }]],
  ['FILESET', [{}, { folder: '{{ workload.site }}' }, { folder: 'a', missing_ignore_file: 'skip' }]],
  ['FILESET', ['/a', '../a', 'a/..', '!a', '*.{js,css}', 'a\\b'].map((one) => ({ folder: 'a', exclude: [one] }))],
])('%s refuses each of its wrong values: %#', (type, values) => {
  expect(values.filter((value) => parsed(type, value).success)).toEqual([]);
});

test('a choice names its values', () => {
  expect(choice('a', 'b', 'c').expected).toBe('a, b or c');
});
