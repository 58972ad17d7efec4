import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import {
  earlyLinkOfCreate,
  earlyLinksOfUpdate,
} from '../../../../../src/providers/google/generic/read/mutual-references.ts';
import type { Reads } from '../../../../../src/providers/google/read-kit/cached-reads.ts';
import { targetOf } from '../../support/cloud.ts';
import { ok, present, refusal, scripted, topicDeclaration } from '../../support/scripted.ts';
import { resourceOfKind } from '../support/kinds.ts';

const REGION = 'projects/acme-logs/regions/us-east1';
const [name, TUNNEL] = [`${REGION}/routers/edge`, `${REGION}/vpnTunnels/office`];
const interfaces = [{ name: 'a', linkedVpnTunnel: TUNNEL }];
const router = resourceOfKind('compute.routers', { name, interfaces });

function errorsOfUpdate(reads: Reads, resource: JsonObject = {}, more = {}) {
  const change = { ...present().change, diff: { interfaces: { desired: interfaces, actual: null } } };
  return earlyLinksOfUpdate(router, present({ resource, change }), targetOf(topicDeclaration(), more), reads);
}

test('a create is refused if it links to a resource that can only follow it', () => {
  expect(earlyLinkOfCreate(router)).toMatchObject({ code: 'INVALID_VALUE', detail: expect.stringContaining(TUNNEL) });
  expect(earlyLinkOfCreate(resourceOfKind('compute.routers', { name }))).toBeNull();
});

test.each([
  ['is missing', 1, refusal(404)],
  ['exists', 0, ok({ name: 'office' })],
  ["can't be read", 0, refusal(403)],
])('an update that links to a resource which %s has %i errors', async (_, count, answer) => {
  expect(await errorsOfUpdate(scripted([answer]).reads)).toHaveLength(count);
});

test('a link is left alone if it is live, or if the step waits for its resource', async () => {
  const { reads } = scripted([refusal(404)]);
  expect(await errorsOfUpdate(reads, { interfaces })).toEqual([]);
  expect(await errorsOfUpdate(reads, {}, { dependencies: () => [{ desired: { name: TUNNEL } }] })).toEqual([]);
});
