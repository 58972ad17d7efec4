import { expect, it } from 'vitest';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import { share } from '../support/inputs.ts';

const HERE = 'locations/us-east1';

it('resizes a regional share both ways', async () => {
  const { plan, apply } = await openWorkload('file.instances', `${HERE}/instances/main`, {
    tier: 'REGIONAL',
    ...share(2048),
  });
  expect((await plan(share(4096))).dangers ?? []).toEqual([]);
  expect((await apply(share(1024))).calls).toEqual(['PATCH']);
});
