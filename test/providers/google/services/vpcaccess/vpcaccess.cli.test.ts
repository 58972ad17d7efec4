import { expect, it } from 'vitest';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

it("changes a connector's two limits together", async () => {
  const { apply } = await openWorkload('vpcaccess.connectors', 'locations/l1/connectors/a', {
    minInstances: 2,
    maxInstances: 3,
  });
  expect(await apply({ maxInstances: 5 })).toMatchObject({
    bodies: [{ minInstances: 2, maxInstances: 5 }],
    queries: [{ updateMask: ['maxInstances,minInstances'] }],
  });
});
