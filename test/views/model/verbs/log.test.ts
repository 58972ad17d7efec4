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
  expect(renderHistory(Array(200_000).fill(row), VERBOSE).split('\n')).toHaveLength(200_001);
}, 60_000);
