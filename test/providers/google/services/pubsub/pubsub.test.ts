import { expect, test } from 'vitest';
import { kindsOf } from '../../support/dangers.ts';
import { declared, stepOf } from '../../support/steps.ts';
import { describeEdits, swapped } from '../support/verdicts.ts';

const TRANSFORMS = swapped(
  'messageTransforms',
  { javascriptUdf: { code: 'a' } },
  { javascriptUdf: { code: 'b' } },
  'update',
);

describeEdits('pubsub.topics', [TRANSFORMS]);

describeEdits('pubsub.subscriptions', [
  TRANSFORMS,
  ['pushConfig.attributes', null, { 'x-goog-version': 'v1' }, 'same'],
]);

test.each(['orders', 'projects/hub/topics/orders'])("a subscription's topic %s gets a full name", (topic) => {
  const { desired } = declared(
    stepOf('it', 'pubsub.subscriptions.ensure', { name: 'projects/shop/subscriptions/all', topic }),
  );
  expect(desired['topic']).toBe(topic.includes('/') ? topic : 'projects/shop/topics/orders');
});

test.each([
  ['864000s', ['data-expiry']],
  ['86400s', []],
])("a subscription that goes from a retention of %s to Google's seven days has the dangers %j", (duration, dangers) => {
  expect(kindsOf('pubsub.subscriptions', { messageRetentionDuration: duration }, {})).toEqual(dangers);
});
