import { expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openStrictProject, openWorkload } from '../../../../support/cloud/workloads.ts';
import { ensureNamed } from '../support/one-step.ts';

const HERE = 'locations/us-east1';
const REGION = `${PROJECT}/locations/europe-west1`;

it("warns of AlloyDB's connections for another machine, but not for a standby", async () => {
  const cluster = google('cluster', 'alloydb.clusters.ensure', { name: `${PROJECT}/${HERE}/clusters/main` });
  const first = { instanceType: 'PRIMARY', availabilityType: 'ZONAL', machineConfig: { cpuCount: 2 } };
  const { plan } = await openWorkload('alloydb.clusters.instances', `${HERE}/clusters/main/instances/one`, first, [
    cluster,
  ]);
  expect((await plan({ machineConfig: { cpuCount: 4 } })).dangers).toEqual(['stopped-workload']);
  expect(await plan({ availabilityType: 'REGIONAL' })).toMatchObject({ change: 'update', dangers: [] });
});

it('creates a secondary cluster of AlloyDB by its own method, and refuses to delete its instance alone', async () => {
  const cloud = await openProject();
  const name = `${REGION}/clusters/a`;
  const { writes } = await applySteps(cloud, [
    google('cluster', 'alloydb.clusters.ensure', { name, secondaryConfig: { primaryClusterName: 'p' } }),
    ...ensureNamed('alloydb.clusters.instances', `${name}/instances/a`, { instanceType: 'SECONDARY' }),
  ]);
  expect(writes.map(({ path }) => path.replace(/.*\//, ''))).toEqual([
    'clusters:createsecondary',
    'instances:createsecondary',
  ]);
  cloud.declare([google('it', 'alloydb.clusters.instances.delete', { name: `${name}/instances/a` })]);
  expect(stepAt((await cloud.plan()).plan, 'it').change).toBe('blocked');
});

it.each(['analytics', 'reports'])('creates the read pool %s after its primary, and deletes it first', async (pool) => {
  const name = `${REGION}/clusters/orders`;
  const instance = (id: string, instanceType: string) =>
    google(id, 'alloydb.clusters.instances.ensure', { name: `${name}/instances/${id}`, instanceType });
  const steps = [
    google('orders', 'alloydb.clusters.ensure', { name }),
    instance(pool, 'READ_POOL'),
    instance('primary', 'PRIMARY'),
  ];
  const cloud = await openStrictProject();
  const { writes } = await applySteps(cloud, steps, { protect: false });
  expect(writes.slice(1).map(({ body }) => body)).toMatchObject([
    { instanceType: 'PRIMARY' },
    { instanceType: 'READ_POOL' },
  ]);
  cloud.resetRequests();
  expect((await destroyAll(cloud)).code).toBe(0);
  expect(cloud.writes.map((write) => write.replace(/.*\//, ''))).toEqual([pool, 'primary', 'orders']);
});
