import { expect, test } from 'vitest';
import { diagnostic } from '../../../../src/core/diagnostics.ts';
import type { Observation } from '../../../../src/core/steps/action-spec.ts';
import { ABSENT } from '../../../../src/providers/google/read-kit/observations.ts';
import { CheckedWrite } from '../../../../src/providers/google/write-kit/checked-write.ts';
import { ok, present, READ, refusal, scriptedWriting, topicWrite } from '../support/scripted.ts';

const REQUEST = { service: READ.service, method: 'PUT', path: READ.path } as const;
const LOST = { kind: 'lost', accepted: false, why: diagnostic('OUTCOME_UNKNOWN', 'No response.') } as const;
const BUSY = refusal(409, 'Another operation is in progress.');
const seeing = (seen: Observation) => async () => seen;

test('a request is marked so that the client never resends it blindly', async () => {
  const { writing, calls } = scriptedWriting([ok()]);
  await new CheckedWrite(topicWrite('create'), writing).send(REQUEST, { observe: seeing(ABSENT) });
  expect(calls).toMatchObject([{ method: 'PUT', repeatability: 'once' }]);
});

test("an earlier run's operation is polled in place of a new request", async () => {
  const { writing, calls } = scriptedWriting([ok({ done: true })]);
  const write = new CheckedWrite(topicWrite('create', { pendingOperation: 'v1/operations/7' }), writing);
  const sent = await write.send(REQUEST, { observe: seeing(ABSENT), operations: { prefix: 'v1/' } });
  expect([sent.kind, calls]).toMatchObject(['ok', [{ method: 'GET', path: 'v1/operations/7' }]]);
});

test('after a wait, the request is built from a new read', async () => {
  const { writing, calls } = scriptedWriting([BUSY, ok()]);
  await new CheckedWrite(topicWrite('update'), writing).send(REQUEST, {
    observe: seeing(present({ etag: 'new' })),
    rebuild: ({ etag }) => ({ ...REQUEST, body: { etag } }),
  });
  expect(calls.map(({ body }) => body)).toEqual([undefined, { etag: 'new' }]);
});

test('after a wait, a create is not sent again if somebody else has made the resource', async () => {
  const { writing, calls } = scriptedWriting([BUSY, ok()]);
  const sent = await new CheckedWrite(topicWrite('create'), writing).send(REQUEST, { observe: seeing(present()) });
  expect([sent, calls.length]).toMatchObject([{ kind: 'unsent', why: { code: 'STALE' } }, 1]);
});

test.each([
  ['create', 'succeeded', 'there', 'done'],
  ['create', 'succeeded', 'missing', 'uncertain'],
  ['create', 'was lost', 'there', 'done'],
  ['create', 'was lost', 'missing', 'uncertain'],
  ['create', 'was refused', 'there', 'failed'],
  ['delete', 'was lost', 'missing', 'done'],
  ['delete', 'succeeded', 'there', 'uncertain'],
] as const)('a %s that %s, with its resource %s, is %s', async (change, ending, seen, kind) => {
  const sent = { succeeded: ok(), 'was lost': LOST, 'was refused': refusal(400) }[ending];
  const write = new CheckedWrite(topicWrite(change), scriptedWriting([]).writing);
  expect((await write.conclude(sent, seeing(seen === 'there' ? present() : ABSENT))).kind).toBe(kind);
});

test('the stack owns a resource that a failed operation has left behind', async () => {
  const sent = { kind: 'refused', failure: { ...refusal(400).failure, isOfOperation: true } } as const;
  const write = new CheckedWrite(topicWrite('create'), scriptedWriting([]).writing);
  expect(await write.conclude(sent, seeing(present()))).toMatchObject({ kind: 'failed', reached: expect.anything() });
  expect(await write.conclude(sent, seeing(ABSENT))).not.toHaveProperty('reached');
});
