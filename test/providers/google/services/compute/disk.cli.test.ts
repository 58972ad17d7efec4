import { expect, it } from 'vitest';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

it("says that a grown disk's file system keeps its size", async () => {
  const { plan } = await openWorkload('compute.disks', 'zones/europe-west1-b/disks/data', { sizeGb: 10 });
  expect((await plan({ sizeGb: 20 })).diagnostics).toMatchObject([{ code: 'NOT_IN_EFFECT' }]);
});

it('grows a disk before it raises its IOPS', async () => {
  const first = { type: 'zones/europe-west1-b/diskTypes/hyperdisk-balanced', sizeGb: 20, provisionedIops: 3000 };
  const { apply } = await openWorkload('compute.disks', 'zones/europe-west1-b/disks/data', first);
  expect((await apply({ sizeGb: 100, provisionedIops: 20_000 })).calls).toEqual(['resize', 'PATCH']);
});
