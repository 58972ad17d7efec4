import { expect, test } from 'vitest';
import { GENERIC_KINDS } from '../../../../src/providers/google/actions.ts';
import { projectUrn } from '../../../../src/providers/google/names.ts';
import { TOPIC } from '../support/scripted.ts';

const topics = GENERIC_KINDS.named('pubsub.topics');
const URN = `google:pubsub:topics:${TOPIC}`;
const RING = 'projects/acme-logs/locations/us/keyRings/main';

test('a kind is built once, and found by its name, an action or a fact', () => {
  expect(topics?.type).toBe('pubsub.topics');
  expect(GENERIC_KINDS.byAction('google.pubsub.topics.ensure')).toBe(topics);
  expect(GENERIC_KINDS.byFact('pubsub.topics')).toBe(topics);
  expect(['pubsub', 'pubsub.topcs'].map((name) => GENERIC_KINDS.named(name))).toEqual([null, null]);
  expect(GENERIC_KINDS.actionsNear('google.pubsup.topics.ensure')).toContain('google.pubsub.topics.ensure');
});

test("a service's kinds include the parts of its resources", () => {
  expect(GENERIC_KINDS.kindsOf('compute')).toEqual(expect.arrayContaining(['compute.routers', 'compute.routers.nats']));
});

test('a kind that holds data is protected by default', () => {
  expect(GENERIC_KINDS.named('storage.buckets')?.traits).toMatchObject({ holdsData: true, protectedByDefault: true });
  expect(GENERIC_KINDS.named('compute.routes')?.traits).toMatchObject({ holdsData: false, protectedByDefault: false });
});

test('a name that fits no collection has no URN', () => {
  expect([TOPIC, RING].map((name) => topics?.urn({ name }))).toEqual([URN, null]);
});

test('containers are listed from the nearest one to the project', () => {
  const containers = GENERIC_KINDS.named('cloudkms.keyRings.cryptoKeys')?.containers('', {
    name: `${RING}/cryptoKeys/a`,
  });
  expect([containers?.at(0), containers?.at(-1)]).toEqual([RING, projectUrn('acme-logs')]);
});

test("a guard sees the resource's name, and the organisations in its fields", () => {
  expect(topics?.places({ name: TOPIC, kmsKeyName: 'organizations/9/keys/a' })).toEqual({
    name: TOPIC,
    kmsKeyName: 'organizations/9/keys/a',
  });
});

test("another tool's fact takes its name from the URN", () => {
  expect(topics?.fromForeign?.(URN, {})).toEqual({ urn: URN, desired: { name: TOPIC } });
});

test("a removal repeats the step's input under the kind's delete action", () => {
  expect(topics?.removal?.({ name: TOPIC, '@sources': [] }, URN)).toEqual({
    action: 'google.pubsub.topics.delete',
    input: { name: TOPIC },
    tool: {},
  });
});
