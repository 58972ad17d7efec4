import { expect, it } from 'vitest';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

it("says that a grown disk's file system keeps its size", async () => {
  const { plan } = await openWorkload('compute.disks', 'zones/europe-west1-b/disks/data', { sizeGb: 10 });
  expect((await plan({ sizeGb: 20 })).diagnostics).toMatchObject([{ code: 'NOT_IN_EFFECT' }]);
});
