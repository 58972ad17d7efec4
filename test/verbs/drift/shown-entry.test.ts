import { expect, test } from 'vitest';
import { advice, infra } from '../../../src/core/command-hints.ts';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { reportFilter } from '../../../src/core/secrets/report-filter.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import { shownRemark } from '../../../src/verbs/drift/resource-filter.ts';
import { entryWithoutCopies, shownEntry } from '../../../src/verbs/drift/shown-entry.ts';
import { secretHider } from '../../../src/verbs/watching/state-secrets.ts';
import { ndjsonLine } from '../../../src/views/json/events.ts';
import { driftEntry } from '../../views/support/reports.ts';

const TOKEN = 'Canary7Zq2';

test('a remark loses a hint that quotes a hidden text, and keeps any other', () => {
  const filter = reportFilter(undefined, null);
  filter.value({ script: TOKEN });
  const remarkWith = (word: string) =>
    diagnostic('NOT_READY', 'It is not ready.', { hint: advice`Run ${infra('forget', word)}` });
  expect(shownRemark(remarkWith(TOKEN), filter)).toMatchObject({ hint: null });
  expect(shownRemark(remarkWith('web'), filter)).toEqual(remarkWith('web'));
});

test("an undeclared field's earlier value is filtered like its live one", () => {
  const field = { path: 'script', danger: null, verdict: 'drift', wasSet: true, why: null } as const;
  const entry = driftEntry({ unmanaged_fields: [{ ...field, before: TOKEN, actual: 'none' }] });
  expect(shownEntry(entry, reportFilter(undefined, null), []).unmanaged_fields).toMatchObject([
    { before: REDACTED, actual: 'none' },
  ]);
});

test('a sensitive field covers an element with brackets in its name', () => {
  const path = 'conditions[CPU [MEAN]].conditionThreshold.thresholdValue';
  const entry = driftEntry({ leaves: [{ field: 'conditions', path, desired: 1, actual: 2, changeable: 'yes' }] });
  expect(shownEntry(entry, reportFilter(undefined, null), ['conditions']).leaves).toMatchObject([
    { path: 'conditions', desired: REDACTED, actual: REDACTED },
  ]);
});

test('a member without a row passes neither the door nor ndjson, at any depth', () => {
  const next = { ofNextYear: TOKEN };
  const leaf = { field: 'size', path: 'size', desired: 1, actual: 2, changeable: 'yes', ...next } as const;
  const entry = driftEntry({ leaves: [leaf], ...next });
  const outputs = [
    JSON.stringify(shownEntry(entry, reportFilter(undefined, null), [])),
    JSON.stringify(entryWithoutCopies(entry, secretHider(['another']))),
    ndjsonLine({ type: 'drift_result', resource: entry }, ''),
  ];
  expect(outputs.filter((text) => text.includes(TOKEN) || !text.includes('"actual":2'))).toEqual([]);
});

test("a secret's copy goes from an entry's names, keys and values, and infra's own words stay", () => {
  const entry = driftEntry({
    urn: 'topics/modified',
    drift: 'modified',
    actual: { state: 'modified', modified: 1 },
    terraform: { state: 'modified.tfstate', address: 'topic.modified' },
  });
  expect(entryWithoutCopies(entry, secretHider(['modified']))).toEqual({
    ...entry,
    urn: `topics/${REDACTED}`,
    actual: { state: REDACTED, [REDACTED]: 1 },
    terraform: { state: 'modified.tfstate', address: `topic.${REDACTED}` },
  });
});
