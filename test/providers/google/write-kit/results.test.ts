import { expect, test } from 'vitest';
import { diagnostic } from '../../../../src/core/diagnostics.ts';
import type { Unfinished } from '../../../../src/providers/google/transport/operations.ts';
import { partlyDone, stale, unfinished } from '../../../../src/providers/google/write-kit/results.ts';
import { READ, refusal, topicWrite } from '../support/scripted.ts';

const why = diagnostic('INVALID_VALUE', 'No.');

test.each<[string, string, Unfinished, string]>([
  ['was lost', 'uncertain', { kind: 'lost', accepted: false, why }, 'OUTCOME_UNKNOWN'],
  ['was refused', 'failed', refusal(404), 'NOT_FOUND'],
  ['could not be sent', 'failed', { kind: 'unsent', why }, 'INVALID_VALUE'],
  ['was held back by a later read', 'stale', { kind: 'unsent', why: diagnostic('STALE', 'It is gone.') }, 'STALE'],
  ['is still running', 'pending', { kind: 'pending', operation: 'operations/7', why }, 'INVALID_VALUE'],
])('a step whose request %s is %s', (_, kind, sent, code) => {
  expect(unfinished(topicWrite('update'), sent)).toMatchObject({ kind, why: { code, address: 'it' } });
});

test('a step that turns stale after a request has failed, and its result names that request', () => {
  const stopped = stale(topicWrite('update'), 'it is gone');
  if (stopped.kind !== 'stale') throw new Error(`the step is ${stopped.kind}`);
  expect(partlyDone(stopped, [{ ...READ, method: 'PATCH' }], { a: 1 })).toMatchObject({
    kind: 'failed',
    reached: { a: 1 },
    partly: { code: 'PARTLY_DONE', address: 'it', detail: expect.stringContaining(`PATCH ${READ.path}`) },
  });
  expect(partlyDone(stopped, [READ], null)).not.toHaveProperty('reached');
});
