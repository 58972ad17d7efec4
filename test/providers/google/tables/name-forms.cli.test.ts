import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../../../support/cloud/resources.ts';

const clusterIn = (word: string) => `${PROJECT}/${word}/europe-west1-b/clusters/apps`;
const poolIn = (word: string) => `${clusterIn(word)}/nodePools/workers`;
const cluster = (word: string, tool = {}, fields = {}) =>
  google('cluster', 'container.clusters.ensure', { name: clusterIn(word), initialNodeCount: 1, ...fields }, tool);
const pool = (word: string, tool = {}, fields = {}) =>
  google(`in_${word}`, 'container.clusters.nodePools.ensure', { name: poolIn(word), ...fields }, tool);
const backups = (link: string) =>
  google('backups', 'gkebackup.backupPlans.ensure', {
    name: `${PROJECT}/locations/europe-west1/backupPlans/daily`,
    cluster: link,
  });

const read = (cloud: Cloud, name: string) => cloud.outOfBand('GET', `/v1/${name}`, undefined, 'container');
const deletes = ({ emulator }: Cloud) => emulator.requests.filter(({ method }) => method === 'DELETE');

describe.each([
  ['locations', 'zones'],
  ['zones', 'locations'],
])('a cluster that the log has under %s/, named with %s/', (logged, other) => {
  it("has Google's link", async () => {
    const cloud = await openProject(2);
    await applySteps(cloud, [cluster(logged), pool(logged)]);
    expect(await read(cloud, clusterIn(other))).toMatchObject({
      selfLink: `https://container.googleapis.com/v1/${clusterIn('zones')}`,
      nodePools: [{ selfLink: `https://container.googleapis.com/v1/${poolIn('zones')}` }],
    });
  });

  it('is edited in place', async () => {
    const cloud = await openProject(2);
    await applySteps(cloud, [cluster(logged), pool(logged)]);
    const fields = { autoscaling: { enabled: true, maxNodeCount: 7 }, config: { diskSizeGb: 50 } };
    const resourceLabels = { team: 'web' };
    await applySteps(cloud, [cluster(other, {}, { resourceLabels }), pool(other, {}, fields)]);
    expect(await read(cloud, clusterIn(logged))).toMatchObject({ resourceLabels, nodePools: [fields] });
  });

  it('is not pruned, and keeps its protection', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [cluster(logged, { protect: false }), pool(logged, { protect: true })]);
    cloud.declare([cluster(other), pool(other)]);
    expect((await cloud.plan()).plan.undeclared).toEqual([]);
    await cloud.applied('--prune');
    expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
    await destroyAll(cloud);
    expect(deletes(cloud)).toEqual([]);
  });

  it("is not another stack's to delete", async () => {
    const cloud = await openProject();
    await applySteps(cloud, [cluster(logged), pool(logged, { protect: true })]);
    const removal = google('gone', 'container.clusters.nodePools.delete', { name: poolIn(other) });
    cloud.write({ steps: [removal], defaults: { stack: 'trial' } });
    expect(stepAt((await cloud.plan()).plan, 'gone').change).toBe('blocked');
  });

  it("stays for another stack's protected pool", async () => {
    const cloud = await openProject();
    await applySteps(cloud, [cluster(logged, { protect: false })]);
    await applySteps(cloud, [pool(other, { protect: true })], { stack: 'team' });
    cloud.declare([cluster(logged, { protect: false })]);
    await destroyAll(cloud);
    expect(deletes(cloud)).toEqual([]);
  });

  it('comes before its pool and its user, and stays for that user', async () => {
    const cloud = await openProject();
    const user = backups(`//container.googleapis.com/${clusterIn(other)}`);
    const { plan } = await applySteps(cloud, [user, pool(other), cluster(logged, { protect: false })]);
    for (const address of ['backups', `in_${other}`]) expect(stepAt(plan, address).depends_on).toEqual(['cluster']);
    cloud.declare([user]);
    await cloud.converge('--prune');
    expect(await read(cloud, clusterIn(logged))).toMatchObject({ name: 'apps' });
  });

  it('is the same value in a field', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [backups(clusterIn(logged))]);
    expect((await applySteps(cloud, [backups(clusterIn(other))])).writes).toEqual([]);
  });
});

it('refuses a step for each form', async () => {
  const cloud = await openProject();
  cloud.declare([cluster('zones'), pool('zones'), pool('locations')]);
  expect((await cloud.run(['plan', 'playbook.yaml'])).stderr).toContain('DUPLICATE_URN');
});

it('imports a zonal cluster and its pool once, under locations/', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [cluster('zones'), pool('zones')]);
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
  );
  const kinds = ['--kind', 'container.clusters', '--kind', 'container.clusters.nodePools'];
  const command = [
    'import',
    '--no-short',
    '--from',
    PROJECT,
    '--credential',
    'reader',
    '--endpoint',
    cloud.emulator.url,
  ];
  const namesIn = async (...flags: string[]) => {
    const imported = await cloud.run([...command, ...flags]);
    expectExit(imported, 0);
    return imported.stdout.match(/projects\/\S+\/clusters\/\S+/g);
  };
  expect(await namesIn(...kinds)).toEqual([clusterIn('locations'), poolIn('locations')]);
  expect(await namesIn('--unmanaged')).toBeNull();
});

it.each([
  ['dataproc.autoscalingPolicies', 'locations/us-east1/autoscalingPolicies', 'regions/us-east1/autoscalingPolicies'],
  ['cloudbuild.triggers', 'triggers', 'locations/global/triggers'],
])('does not prune %s when the step changes its form', async (kind, ...collections) => {
  const cloud = await openProject();
  for (const collection of [...collections, collections[0]]) {
    cloud.declare([google('one', `${kind}.ensure`, { name: `${PROJECT}/${collection}/nightly` })]);
    await cloud.applied('--prune');
    expect(Object.keys(cloud.state.resources)).toHaveLength(1);
  }
  expect(deletes(cloud)).toEqual([]);
});
