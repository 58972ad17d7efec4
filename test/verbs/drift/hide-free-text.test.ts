import { expect, test } from 'vitest';
import { advice, infra } from '../../../src/core/command-hints.ts';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { reportFilter } from '../../../src/core/secrets/report-filter.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import { shownRemark, withoutFreeText } from '../../../src/verbs/drift/hide-free-text.ts';
import { driftEntry } from '../../views/support/reports.ts';

const TOKEN = 'Canary7Zq2';

test('a remark loses a hint that quotes a hidden text, and keeps any other', () => {
  const filter = reportFilter(undefined, null);
  filter.value({ script: TOKEN });
  const remarkWith = (word: string) =>
    diagnostic('NOT_READY', 'It is not ready.', { hint: advice`Run ${infra('show', word)}` });
  expect(shownRemark(remarkWith(TOKEN), filter)).toMatchObject({ hint: null, advice: undefined });
  expect(shownRemark(remarkWith('web'), filter)).toEqual(remarkWith('web'));
});

test("an undeclared field's earlier value is filtered like its live one", () => {
  const field = { path: 'script', danger: null, verdict: 'drift', wasSet: true, why: null } as const;
  const entry = driftEntry({ unmanaged_fields: [{ ...field, before: TOKEN, actual: 'none' }] });
  expect(withoutFreeText(entry, reportFilter(undefined, null)).unmanaged_fields).toMatchObject([
    { before: REDACTED, actual: 'none' },
  ]);
});
