import { expect, test } from 'vitest';
import { auditNames } from '../../../../../src/providers/google/services/pubsub/audit-names.ts';
import { namesInEntry, SHOP } from '../support/assets.ts';

const [TOPIC, SUBSCRIPTION] = [`${SHOP}/topics/t`, `${SHOP}/subscriptions/s`];

test.each([
  ['Subscriber.CreateSubscription', SUBSCRIPTION],
  ['Publisher.UpdateTopic', TOPIC],
])('%s, logged under a topic, changes %s', (method, changed) => {
  expect(namesInEntry(auditNames, method, TOPIC, { payload: { request: { name: SUBSCRIPTION } } })).toEqual([changed]);
});
