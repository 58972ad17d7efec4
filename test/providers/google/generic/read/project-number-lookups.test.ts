import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { numberedName, withLookups } from '../../../../../src/providers/google/generic/read/project-number-lookups.ts';
import { ok, refusal, scripted, TOPIC } from '../../support/scripted.ts';
import { resourceOfKind } from '../support/kinds.ts';

const PROJECT = ok({ name: 'projects/42', projectId: 'acme-logs' });
const NUMBERED = 'projects/42/topics/audit';

test("a name gets its project's number, and never falls back to the id", async () => {
  expect(await numberedName(TOPIC, scripted([PROJECT]).reads)).toEqual({ kind: 'ok', value: NUMBERED });
  expect(await numberedName(NUMBERED, scripted([]).reads)).toEqual({ kind: 'ok', value: NUMBERED });
  expect((await numberedName(TOPIC, scripted([refusal(403)]).reads)).kind).toBe('failed');
});

test.each<[JsonObject, number]>([
  [{ name: TOPIC }, 1],
  [{ name: NUMBERED }, 0],
])("a merge gets its project's number, from the live name if that has it: %j", async (live, requests) => {
  const { reads, calls } = scripted([PROJECT]);
  const topic = resourceOfKind('pubsub.topics', { name: TOPIC });
  expect(await withLookups(topic, reads, (lookupsFor) => lookupsFor(live).numberOf?.('acme-logs'))).toBe('42');
  expect(calls).toHaveLength(requests);
});

test.each([
  ['has the live value', ok({ address: '203.0.113.1' }), true],
  ['has another value', ok({ address: '203.0.113.2' }), false],
  ['does not exist', refusal(404), false],
  ["can't be read", refusal(403), true],
])('whether a reference matches if its resource %s', async (_, answer, matches) => {
  const rule = resourceOfKind('compute.forwardingRules', { name: 'projects/acme-logs/global/forwardingRules/web' });
  const resolves = await withLookups(rule, scripted([answer]).reads, (lookupsFor) =>
    lookupsFor({}).resolvesTo?.('front', '203.0.113.1', rule.schema.at('IPAddress')),
  );
  expect(resolves).toBe(matches);
});
