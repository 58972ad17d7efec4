// Each edit is applied on an emulator that refuses its plainest request, and the next plan is clean.
import { expect, it } from 'vitest';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

it('changes the shape of a group that declares its zones', async () => {
  const shaped = (targetShape: string) => ({
    distributionPolicy: { targetShape, zones: [{ zone: 'zones/europe-west1-b' }] },
  });
  const name = 'regions/europe-west1/instanceGroupManagers/web';
  const { apply } = await openWorkload('compute.instanceGroupManagers', name, { targetSize: 1, ...shaped('EVEN') });
  expect((await apply(shaped('BALANCED'))).calls).toEqual(['PATCH']);
});

it('edits a subscription that writes to BigQuery as a service account', async () => {
  const { apply } = await openWorkload('pubsub.subscriptions', 'subscriptions/orders', {
    topic: `${PROJECT}/topics/orders`,
    bigqueryConfig: {
      table: 'acme-logs.sales.orders',
      serviceAccountEmail: 'writer@acme-logs.iam.gserviceaccount.com',
    },
  });
  expect((await apply({ ackDeadlineSeconds: 30 })).calls).toEqual(['PATCH']);
});

it("switches an app profile's routing and isolation, and back", async () => {
  const { apply } = await openWorkload('bigtableadmin.instances.appProfiles', 'instances/events/appProfiles/web', {});
  const shared = { multiClusterRoutingUseAny: {}, standardIsolation: { priority: 'PRIORITY_LOW' } };
  const boosted = {
    singleClusterRouting: { clusterId: 'one' },
    dataBoostIsolationReadOnly: { computeBillingOwner: 'HOST_PAYS' },
  };
  for (const fields of [boosted, shared, boosted]) {
    const [query] = (await apply(fields)).queries;
    expect(String(query?.['updateMask']).split(',').sort()).toEqual(Object.keys(fields).sort());
  }
});
