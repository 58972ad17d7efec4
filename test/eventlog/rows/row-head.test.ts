import { expect, test } from 'vitest';
import type { RowBody } from '../../../src/eventlog/event-log.ts';
import { encodeRow } from '../../../src/eventlog/rows/encode.ts';
import { headOf } from '../../../src/eventlog/rows/row-head.ts';
import { context, factRow, intentRow, outcomeRow } from '../support/facts.ts';

const PLACE = { sequence: 3, prev: 'e'.repeat(64), recordedAt: '2026-01-01T00:00:00.000Z' };
const textOf = (body: RowBody) => encodeRow(context(), body, PLACE).line.trimEnd();

function headOfText(text: string) {
  const buffer = Buffer.from(`\n${text}\n`);
  return headOf({ buffer, start: 1, end: buffer.length - 1, number: 2, offset: 1, terminated: true });
}

test("a head has the row's sequence, time and run", () => {
  expect(headOfText(textOf(factRow('a')))).toMatchObject({
    sequence: 3,
    recordedAt: PLACE.recordedAt,
    executionId: '7',
  });
});

test('only a fact and an intent have a resource, whose names are unescaped', () => {
  const resourceOf = (body: RowBody) => headOfText(textOf(body))?.resource();
  const odd = { urn: 'a "b" \\ é', stack: 'prod' };
  expect(resourceOf(factRow('a', { ...odd, desired: { stack: 'other' } }))).toEqual(odd);
  expect(resourceOf(intentRow('a'))).toEqual({ urn: 'google:cloudresourcemanager:project:a', stack: 'prod' });
  expect(resourceOf(outcomeRow(2, 'failed'))).toBeNull();
});

test("a torn row and another tool's row have no head", () => {
  const text = textOf(factRow('a'));
  expect([text.slice(0, -9), text.replace('{', '{ ')].map(headOfText)).toEqual([null, null]);
});
