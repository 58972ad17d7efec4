import { expect, it } from 'vitest';
import { RowWarnings } from '../../../src/eventlog/rows/read-log.ts';

it.each([
  [1, '1 broken line of a.jsonl was passed over.'],
  [2, '2 broken lines of a.jsonl were passed over.'],
])('counts broken lines (%i)', (count, detail) => {
  const warnings = new RowWarnings();
  warnings.skipped = count;
  expect(warnings.list('Line', 'a.jsonl')).toMatchObject([{ detail, severity: 'warning' }]);
});
