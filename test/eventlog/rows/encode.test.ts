import { expect, test } from 'vitest';
import { sha256Hex } from '../../../src/core/values/value.ts';
import type { RowBody } from '../../../src/eventlog/event-log.ts';
import { encodeRow } from '../../../src/eventlog/rows/encode.ts';
import { context, DIGEST, factOf, factRow, intentRow, outcomeRow } from '../support/facts.ts';
import { PLACE, rowText } from '../support/rows.ts';

test('a row is one line, whose hash covers all the rest, with the hash of the row before', () => {
  const { line, row } = encodeRow(context(), factRow('a'), PLACE);
  const { hash, ...sealed } = JSON.parse(line);
  expect(line).toMatch(/^\{"global_sequence":3,.*\}\n$/);
  expect(hash).toBe(sha256Hex(JSON.stringify(sealed)));
  expect(row).toEqual({ global_sequence: 3, recorded_at: PLACE.recordedAt, prev: sealed.prev, hash });
  expect(sealed.prev).toBe(PLACE.prev);
});

test.each<RowBody>([
  factRow('a', { protect: false, origin: 'created', depends_on: ['b'], memory: { baseline: { size: 1 } } }),
  intentRow('a'),
  outcomeRow(2, 'failed', 'operations/1'),
  { type: 'log.note', note: 'a note', detail: { rows: 2 } },
  { type: 'log.lease', action: 'take', id: 'a', stacks: ['prod'], ttl_ms: 3000, digest: DIGEST },
])('a $type keeps its fields', (body) => {
  expect(JSON.parse(rowText(body))).toMatchObject({ ...context(), ...body });
});

test('a key that facts do not have is not written', () => {
  expect(rowText(factRow('a', Object({ token: 'canary' })))).not.toContain('canary');
});

test("an intent's fact is always planned, so that no other tool takes it for ownership", () => {
  const intent = intentRow('a', { provider_fact: factOf('a', { outcome: 'changed' }) });
  expect(JSON.parse(rowText(intent)).provider_fact.outcome).toBe('planned');
});

test('an execution id is written as a number with every digit, and must be an integer', () => {
  expect(rowText(factRow('a', { execution_id: '1152921504606846977' }))).toContain(
    '"execution_id":1152921504606846977',
  );
  expect(() => rowText(factRow('a', { execution_id: '1,"a":2' }))).toThrow('an execution id is an integer');
});

test("a log's first row states the format of its rows", () => {
  const formatOf = (sequence: number) =>
    JSON.parse(encodeRow(context(), factRow('a'), { ...PLACE, sequence }).line).infra_format;
  expect([1, 2].map(formatOf)).toEqual([1, undefined]);
});
