import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { kindOf } from '../../../../src/providers/google/actions.ts';
import { readingAhead } from '../../../../src/providers/google/provider/read-ahead.ts';
import { Reads } from '../../../../src/providers/google/read-kit/cached-reads.ts';
import type { GoogleClient } from '../../../../src/providers/google/transport/client.ts';
import { targetOf } from '../support/cloud.ts';
import { ok, scripted, TOPIC, topicDeclaration } from '../support/scripted.ts';

const topic = (name: string) => targetOf(topicDeclaration({ name }));

test.each([
  ['the same request', TOPIC, false, 1],
  ['another request', `${TOPIC}-2`, false, 2],
  ['the same request after a drop', TOPIC, true, 2],
])('an early response serves only its own request: %s', async (_, name, isDropped, requests) => {
  const { client, calls } = scripted(({ path }) => ok({ name: path.replace('v1/', '') }));
  const { ahead, taking } = readingAhead(client, undefined);
  await ahead.read(topic(TOPIC));
  if (isDropped) ahead.drop();
  const target = topic(name);
  expect(await kindOf(target.declaration).observe(target, new Reads(taking))).toMatchObject({ id: name });
  expect(calls).toHaveLength(requests);
});

test("early reads get half of an API's slots", async () => {
  let sent = 0;
  const holding: GoogleClient = {
    ...scripted([]).client,
    shareOf: () => 4,
    call: async ({ early }) => {
      sent += 1;
      await early?.decided;
      return ok();
    },
  };
  const { ahead } = readingAhead(holding, undefined);
  const reading = ['one', 'two', 'three'].map((id) => ahead.read(topic(`${TOPIC}-${id}`)));
  await nextTurn();
  expect(sent).toBe(2);
  ahead.drop();
  await Promise.all(reading);
});
