import { expect, test } from 'vitest';
import { verifyDocument } from '../../../../src/views/json/reports.ts';
import { renderHistory, VERBOSE } from '../../support/render.ts';

test('a broken chain has all keys of the contract', () => {
  const firstBad = { line: 3, sequence: 3, why: 'its content does not match its hash' };
  const document = verifyDocument({
    ok: false,
    rows: 4,
    unsealed: 1,
    firstBad,
    head: null,
    headFound: null,
    diagnostics: [],
  });
  expect(document).toMatchObject({
    format_version: '1.0',
    command: 'log verify',
    ok: false,
    rows: 4,
    unsealed: 1,
    first_bad: firstBad,
  });
});

test('prints a history with more rows than a call can have arguments', () => {
  const row = { sequence: 1, recordedAt: null, actor: null, item: { kind: 'other', type: 'row' }, json: {} } as const;
  const rows = Array(130_000).fill(row);
  expect(() => Array.of(...rows)).toThrow(RangeError);
  expect(renderHistory(rows, VERBOSE).split('\n')).toHaveLength(rows.length + 1);
}, 60_000);
