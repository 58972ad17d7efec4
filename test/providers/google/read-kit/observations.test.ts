import { expect, test } from 'vitest';
import { diagnostic } from '../../../../src/core/diagnostics.ts';
import { DEFAULT_POLL } from '../../../../src/core/steps/step.ts';
import type { FailedRead } from '../../../../src/providers/google/read-kit/cached-reads.ts';
import {
  afterFailedRead,
  foundContainer,
  invisible,
  LOOKS_MS,
  looksWithin,
} from '../../../../src/providers/google/read-kit/observations.ts';
import { targetOf } from '../support/cloud.ts';
import { ok, refusal, scripted, TOPIC, topicDeclaration } from '../support/scripted.ts';

test.each([
  [{}, LOOKS_MS],
  [{ maxWaitSecs: 2 }, [0, 1_000]],
  [{ maxWaitSecs: 0 }, [0]],
  [{ maxAttempts: 3 }, [0, 1_000, 3_000]],
  [{ maxAttempts: 2, maxWaitSecs: 30 }, [0, 1_000]],
])("a step's reads stop at its limit of %j", (bound, looks) => {
  expect(looksWithin(LOOKS_MS, { ...DEFAULT_POLL, ...bound })).toEqual(looks);
});

test.each([
  [403, 'not_visible'],
  [404, 'not_visible'],
  [500, 'unreadable'],
  [null, 'unreadable'],
])('after a read that failed with %s, a resource is %s, and never absent', (status, kind) => {
  const answer = { kind: 'failed', status, why: diagnostic('NOT_FOUND', 'No.') } as const;
  expect(invisible(answer, targetOf(topicDeclaration()), TOPIC)).toMatchObject({ kind, why: { address: 'it' } });
});

test.each([
  ['enables it there', 'acme-quota', 'acme-quota', ['api'], 'absent'],
  ['enables it there, and Google names the number', 'acme-quota', '42', ['api'], 'absent'],
  ['enables it in another project', 'acme-other', 'acme-quota', ['api'], 'unreadable'],
  ['has only other steps left', 'acme-quota', 'acme-quota', ['other'], 'unreadable'],
])('an API is off in the quota project, and the plan %s', async (_, project_id, named, pending, kind) => {
  const service = 'pubsub.googleapis.com';
  const failure = { ...refusal(403).failure, metadata: { service, consumer: `projects/${named}` } };
  const answer: FailedRead = {
    kind: 'failed',
    status: null,
    refusal: failure,
    why: diagnostic('API_DISABLED', 'Off.'),
  };
  const peers = [{ ...topicDeclaration(), address: 'api', desired: { service, project_id } }];
  const { reads } = scripted([ok({ name: 'projects/42', projectId: 'acme-quota' })]);
  const target = targetOf(topicDeclaration(), { pending: new Set(pending), peers });
  expect((await afterFailedRead(answer, target, reads, 'acme-logs')).kind).toBe(kind);
});

test('a container without a state is active, and a deleted one is purged after 30 days', () => {
  const seen = (more = {}) => foundContainer(targetOf(topicDeclaration()), { name: 'folders/7', ...more }, {});
  expect(seen()).toMatchObject({ id: 'folders/7', state: 'ACTIVE', etag: null, softDeleted: undefined });
  expect(seen({ state: 'DELETE_REQUESTED', deleteTime: '2026-01-01T00:00:00Z' }).softDeleted).toEqual({
    purgeTime: '2026-01-31T00:00:00.000Z',
  });
});
