import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { driftGaps, hasDrift, orphansGaps } from '../../../src/core/documents/reports.ts';
import { driftEntry, driftReport, orphansReport, uncoveredGrant, violation } from '../../views/support/reports.ts';

test('a resource has drifted unless it is in sync or ignored', () => {
  const entries = [driftEntry({ drift: 'modified' }), driftEntry(), driftEntry({ drift: 'missing', ignored: 'old' })];
  expect(entries.map((entry) => hasDrift(driftReport([entry])))).toEqual([true, false, false]);
});

test("a stranger's grant is drift, and so is a violation that a policy forbids", () => {
  expect(hasDrift(driftReport([], { grants: [uncoveredGrant()] }))).toBe(true);
  expect(hasDrift(driftReport([], { violations: [violation()] }))).toBe(true);
  expect(hasDrift(driftReport([], { violations: [violation({ severity: 'warning' })] }))).toBe(false);
});

test("drift's gaps count what could not be read, and the usual gap of grants comes last", () => {
  const report = driftReport([driftEntry({ drift: 'unchecked' })], {
    gaps: [{ reason: 'grants', count: 1, failed: false }],
    diagnostics: (['METADATA_UNCHECKED', 'GRANTS_UNCHECKED', 'GRANTS_UNCHECKED'] as const).map((code) =>
      diagnostic(code, ''),
    ),
  });
  expect(driftGaps(report).map(({ reason, count }) => `${count} ${reason}`)).toEqual([
    '1 unread',
    '1 unread_metadata',
    '2 unread_policies',
    '1 grants',
  ]);
});

test('a partial search is a gap of orphans', () => {
  expect(orphansGaps(orphansReport())).toEqual([]);
  expect(orphansGaps(orphansReport({ diagnostics: [diagnostic('PARTIAL_SEARCH', '')] }))).toEqual([
    { reason: 'unread_assets', count: 1, failed: true },
  ]);
});
