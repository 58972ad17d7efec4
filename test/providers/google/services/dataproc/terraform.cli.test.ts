import { expect, test } from 'vitest';
import { project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

test.each([
  ['0s', []],
  ['60s', ['x']],
])("a Dataproc cluster's graceful_decommission_timeout of %s holds %j", async (timeout, held) => {
  const values = { project, region: 'us-east1', name: 'x', graceful_decommission_timeout: timeout };
  expect(await translate(state(resource('dataproc_cluster.x', values)))).toMatchObject({ held, inputs: { x: {} } });
});

test('a Dataproc cluster gets none of the blocks that the provider stores without a value', async () => {
  const group = (num_instances: number) => [{ num_instances, disk_config: [{}], instance_flexibility_policy: [{}] }];
  const cluster_config = [{ master_config: group(1), worker_config: group(0), preemptible_worker_config: group(0) }];
  const values = { project, region: 'us-east1', name: 'x', cluster_config };
  const { inputs, held } = await translate(state(resource('dataproc_cluster.x', values)));
  expect([inputs['x']?.['config'], held]).toEqual([{ masterConfig: { numInstances: 1 } }, []]);
});
