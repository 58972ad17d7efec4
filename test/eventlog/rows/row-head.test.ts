import { expect, test } from 'vitest';
import type { RowBody } from '../../../src/eventlog/event-log.ts';
import { headOf } from '../../../src/eventlog/rows/row-head.ts';
import { factRow, intentRow, outcomeRow } from '../support/facts.ts';
import { lineOf, PLACE, rowText } from '../support/rows.ts';

const headOfText = (text: string) => headOf(lineOf(text));

test("a head has the row's sequence, time and run", () => {
  expect(headOfText(rowText(factRow('a')))).toMatchObject({
    sequence: 3,
    recordedAt: PLACE.recordedAt,
    executionId: '7',
  });
});

test('only a fact and an intent have a resource, whose names are unescaped', () => {
  const resourceOf = (body: RowBody) => headOfText(rowText(body))?.resource();
  const odd = { urn: 'a "b" \\ é', stack: 'prod' };
  expect(resourceOf(factRow('a', { ...odd, desired: { stack: 'other' } }))).toEqual(odd);
  expect(resourceOf(intentRow('a'))).toEqual({ urn: 'google:cloudresourcemanager:project:a', stack: 'prod' });
  expect(resourceOf(outcomeRow(2, 'failed'))).toBeNull();
});

test("a torn row and another tool's row have no head", () => {
  const text = rowText(factRow('a'));
  expect([text.slice(0, -9), text.replace('{', '{ ')].map(headOfText)).toEqual([null, null]);
});
