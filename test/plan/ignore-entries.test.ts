import { expect, test } from 'vitest';
import type { Verdict } from '../../src/core/documents/plan.ts';
import { ignoredOf } from '../../src/plan/ignore-entries.ts';
import type { DriftIgnore } from '../../src/playbook/config/project.ts';

const URN = 'google:cloudresourcemanager:project:acme-web';
const NOW = Date.parse('2026-06-15T12:00:00Z');

const ignore = (changes: Partial<DriftIgnore> = {}): DriftIgnore => ({
  urn: URN,
  field: null,
  reason: 'known',
  until: null,
  ...changes,
});

const reasonOf = (
  ignores: readonly DriftIgnore[],
  drift: Verdict = 'modified',
  fields: readonly string[] = ['labels'],
) => ignoredOf({ ignores, now: NOW }, URN, drift, fields).ignored;

test.each([
  [URN, true],
  ['google:cloudresourcemanager:project:acme-*', true],
  ['*', true],
  ['google:*:project:*-web', true],
  ['*acme*web*', true],
  ['*web*acme*', false],
  ['google:cloudresourcemanager:project:acme', false],
  ['google:cloudresourcemanager:project:acme-web-*', false],
  ['google:cloudresourcemanager:project:acme-web*web', false],
  ['', false],
])('the pattern %j covers the project: %s', (urn, covers) => {
  expect(reasonOf([ignore({ urn })])).toBe(covers ? 'known' : null);
});

test.each([
  ['2026-06-15', true],
  ['2026-06-14', false],
  ['2026-06-15T12:00:01Z', true],
  ['2026-06-15T11:59:59Z', false],
  ['no time', false],
])('an ignore until %j still applies: %s', (until, counts) => {
  expect(reasonOf([ignore({ until })])).toBe(counts ? 'known' : null);
});

test.each<[Verdict, boolean]>([
  ['modified', true],
  ['missing', true],
  ['untracked', true],
  ['not_managed', true],
  ['in_sync', false],
  ['unchecked', false],
])('%s can be ignored: %s', (drift, can) => {
  expect(reasonOf([ignore()], drift)).toBe(can ? 'known' : null);
});

test('fields are ignored one by one, and only when they differ', () => {
  const labels = ignore({ field: 'labels', reason: 'set by the export' });
  const parent = ignore({ field: 'parent', reason: 'moved by hand' });
  expect(reasonOf([labels])).toBe('set by the export');
  expect(reasonOf([labels], 'modified', ['labels', 'parent'])).toBe(null);
  expect(reasonOf([labels, parent], 'modified', ['labels', 'parent'])).toBe('set by the export; moved by hand');
  expect(reasonOf([labels, { ...parent, reason: labels.reason }], 'modified', ['labels', 'parent'])).toBe(
    labels.reason,
  );
  expect(reasonOf([labels], 'missing')).toBe(null);
  expect(reasonOf([labels], 'modified', [])).toBe(null);
});

test('an ignored field is listed even if another field is not ignored', () => {
  const labels = ignore({ field: 'labels', reason: 'set by the export' });
  const partly = ignoredOf({ ignores: [labels], now: NOW }, URN, 'modified', ['labels', 'parent']);
  expect(partly).toEqual({ ignored: null, ignored_fields: { labels: 'set by the export' } });
  const wholly = ignoredOf({ ignores: [ignore()], now: NOW }, URN, 'modified', ['labels']);
  expect(wholly).toEqual({ ignored: 'known', ignored_fields: {} });
});
