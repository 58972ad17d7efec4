import { expect, test } from 'vitest';
import { openAny, P, refused } from '../support.ts';

test('a subscription that writes to BigQuery as an account needs those settings in each mask', async () => {
  const pubsub = (await openAny())('pubsub', `v1/${P}/subscriptions`);
  const subscription = { bigqueryConfig: { table: 'p.d.t', serviceAccountEmail: 'writer@p.iam.gserviceaccount.com' } };
  await pubsub('PUT orders', subscription);
  expect(await pubsub('PATCH orders', { subscription, updateMask: 'labels' })).toEqual(refused('service agent'));
  expect(await pubsub('PATCH orders', { subscription, updateMask: 'labels,bigquery_config' })).toMatchObject(
    subscription,
  );
});
