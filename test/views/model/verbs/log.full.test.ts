import { expect, test } from 'vitest';
import { renderHistory, VERBOSE } from '../../support/render.ts';

test('prints a history with more rows than a call can have arguments', () => {
  const row = { sequence: 1, recordedAt: null, actor: null, item: { kind: 'other', type: 'row' }, json: {} } as const;
  const rows = Array(130_000).fill(row);
  expect(() => Array.of(...rows)).toThrow(RangeError);
  expect(renderHistory(rows, VERBOSE).split('\n')).toHaveLength(rows.length + 1);
});
