import { expect, it } from 'vitest';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

const name = 'locations/europe-west1/functions/resize';
const sized = (serviceConfig: object) => ({ buildConfig: { runtime: 'nodejs22' }, serviceConfig });

it("keeps a function's processors that somebody has chosen", async () => {
  const { cloud, apply } = await openWorkload('cloudfunctions.functions', name, sized({ availableMemory: '256M' }));
  const chosen = { serviceConfig: { availableCpu: '1' } };
  await cloud.outOfBand('PATCH', `/v2/${PROJECT}/${name}?updateMask=serviceConfig.availableCpu`, chosen);
  expect((await apply(sized({ availableMemory: '512M' }))).bodies).toMatchObject([chosen]);
});

it.each([
  [{}, '0.3333'],
  [{ maxInstanceRequestConcurrency: 8 }, '1'],
])('with %j, a function that goes from 2Gi to 512M gets %s processors', async (more, availableCpu) => {
  const { apply } = await openWorkload('cloudfunctions.functions', name, sized({ availableMemory: '2Gi', ...more }));
  expect((await apply(sized({ availableMemory: '512M', ...more }))).bodies).toMatchObject([
    { serviceConfig: { availableCpu } },
  ]);
});
