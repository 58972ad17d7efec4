// What a state has only as a copy of its last refresh, and what Google never returns.
import { expect, test } from 'vitest';
import type { WorldState } from '../../../../../src/emulator/google/world/state.ts';
import { fixture } from '../../../../support/scenes/terraform.ts';
import { beside, openBackOffice, reportBeside, stateOf } from '../../../../support/scenes/terraform-states.ts';
import { SHOP } from '../../../../support/scenes/watching.ts';

const POOLS = `//container/${SHOP}/locations/europe-west1-b/clusters/apps/nodePools`;

/** One resource of the fixture's state, and its attributes. */
function inFixture(type: string) {
  const { resources } = JSON.parse(String(fixture('back-office/terraform.tfstate')));
  const block = resources.find((one: { type: string }) => one.type === `google_${type}`);
  return { block, values: block.instances[0].attributes };
}

async function driftOf(states: readonly object[][], since: (resources: WorldState['resources']) => void) {
  const cloud = await openBackOffice(({ resources }) => since(resources));
  for (const [at, blocks] of states.entries()) cloud.writeText(`states/${at}.tfstate`, stateOf(blocks));
  const line = 'drift --from-terraform states --strict';
  const { stdout } = await beside(cloud, `${line} -v`);
  return { ...(await reportBeside(cloud, line)), unsure: stdout.replace(/.*Not checked/s, '') };
}

/** The cluster as a refresh leaves it: with a copy of the pool that has a resource of its own. */
function refreshed() {
  const [cluster, pool] = [inFixture('container_cluster'), inFixture('container_node_pool')];
  const { cluster: _cluster, id: _id, location: _location, project: _project, ...copy } = structuredClone(pool.values);
  cluster.values.node_pool.push(copy);
  return { cluster, pool };
}

test("Terraform's edit of a pool in another state is no finding, and an edit of the cluster's own pool is", async () => {
  const { cluster, pool } = refreshed();
  pool.values.management[0].auto_repair = false;
  pool.values.node_config[0].labels = { tier: 'batch' };
  const edit = (name: string) => (resources: WorldState['resources']) => {
    Object(resources[`${POOLS}/${name}`]).management.autoRepair = false;
    Object(resources[`${POOLS}/${name}`]).config.labels = { tier: 'batch' };
  };
  expect(await driftOf([[cluster.block], [pool.block]], edit('workers'))).toMatchObject({ code: 0 });
  expect(await driftOf([[cluster.block]], edit('system'))).toMatchObject({ code: 2 });
});

test.each([
  ['workers', { fields: [], unmanaged_fields: [{ path: 'nodePools[workers]', verdict: 'unsure' }] }],
  ['system', { fields: ['nodePools'], unmanaged_fields: [] }],
])("only the cluster's first pool is surely its own: %s is gone", async (name, entry) => {
  const { resources } = await driftOf([[refreshed().cluster.block]], (all) => delete all[`${POOLS}/${name}`]);
  expect(resources).toMatchObject([entry]);
});

test('the default pool is missed, also beside a pool that is a resource', async () => {
  const { cluster, pool } = refreshed();
  cluster.values.initial_node_count = 1;
  cluster.values.node_pool[0].name = 'default-pool';
  const { resources } = await driftOf([[cluster.block, pool.block]], (all) => delete all[`${POOLS}/system`]);
  expect(resources).toMatchObject([{ drift: 'in_sync' }, { fields: ['nodePools'] }]);
});

test("a group's size is no finding if a state has its autoscaler", async () => {
  const [group, autoscaler] = [inFixture('compute_instance_group_manager'), inFixture('compute_autoscaler')];
  const scale = (resources: WorldState['resources']) => {
    const live = Object(resources[`//compute/${SHOP}/zones/europe-west1-b/instanceGroupManagers/web`]);
    Object.assign(live, { targetSize: 5, status: { isStable: true } });
  };
  expect(await driftOf([[group.block], [autoscaler.block]], scale)).toMatchObject({ code: 0 });
  expect(await driftOf([[group.block]], scale)).toMatchObject({ code: 2, resources: [{ fields: ['targetSize'] }] });
});

test("a boot disk's size, which no read of its machine returns, is counted", async () => {
  const { unsure } = await driftOf([[inFixture('compute_instance').block]], () => {});
  expect(unsure).toContain('disks.initializeParams.diskSizeGb');
});

test("a paused job differs from the state's ENABLED", async () => {
  const { resources } = await driftOf([[inFixture('cloud_scheduler_job').block]], (all) => {
    Object(all[`//cloudscheduler/${SHOP}/locations/europe-west1/jobs/nightly`]).state = 'PAUSED';
  });
  expect(resources).toMatchObject([{ fields: ['state'], desired: { state: 'ENABLED' }, unmanaged_fields: [] }]);
});
