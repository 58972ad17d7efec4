import { expect, it } from 'vitest';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

const workerConfig = { numInstances: 2, machineTypeUri: 'n2-standard-2' };
const openCluster = () =>
  openWorkload('dataproc.clusters', 'regions/europe-west1/clusters/jobs', { config: { workerConfig } });

it("names each changed member of a cluster's config in the mask", async () => {
  const { apply } = await openCluster();
  const config = { workerConfig: { ...workerConfig, numInstances: 4 }, lifecycleConfig: { idleStopTtl: '1800s' } };
  expect((await apply({ config })).queries).toMatchObject([
    { updateMask: ['config.workerConfig.numInstances'] },
    { updateMask: ['config.lifecycleConfig.idleStopTtl'] },
  ]);
});

it('warns of an edit of the config that no update takes', async () => {
  const { plan } = await openCluster();
  const { diagnostics } = await plan({
    config: { workerConfig: { ...workerConfig, machineTypeUri: 'n2-standard-4' } },
  });
  expect(diagnostics).toMatchObject([{ code: 'FIELD_UNLISTED' }]);
});
