import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../../../support/cloud/resources.ts';

const [HERE, THERE] = ['europe-west1', 'europe-west4'].map((region) => `${PROJECT}/locations/${region}`);
const ensure = (step: string, kind: string, name: string, fields = {}, tool = {}) =>
  google(step, `${kind}.ensure`, { name, ...fields }, { protect: false, ...tool });
const deleted = ({ writes }: Cloud) => writes.map((write) => /^DELETE .*\/(\w+)/.exec(write)?.[1] ?? write);

describe.each([
  ['redis.clusters', 'cluster', 'Cluster'],
  ['memorystore.instances', 'instance', 'Instance'],
])('%s in two regions', (kind, word, Word) => {
  const [main, copy] = [`${HERE}/${word}s/main`, `${THERE}/${word}s/copy`];
  const field = `cross${Word}ReplicationConfig`;
  const listing = { [field]: { [`${word}Role`]: 'PRIMARY', [`secondary${Word}s`]: [{ [word]: copy }] } };
  const primary = (fields = {}) => ensure('main', kind, main, fields);
  const secondary = ensure('copy', kind, copy, {
    [field]: { [`${word}Role`]: 'SECONDARY', [`primary${Word}`]: { [word]: main } },
  });

  it('blocks a new primary that lists its secondary', async () => {
    const cloud = await openProject();
    cloud.declare([primary(listing), secondary]);
    const { plan } = await cloud.plan();
    expect(plan.steps.map(({ change }) => change)).toEqual(['blocked', 'blocked']);
    expect(stepAt(plan, 'main').diagnostics[0]?.hint).toContain(`Leave ${field} out`);
  });

  it('imports the role and the primary of a secondary', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [primary(), secondary]);
    cloud.writeText(
      '.config/infra/config.yaml',
      'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
    );
    const flags = ['--credential', 'reader', '--endpoint', cloud.emulator.url];
    const { stdout } = await cloud.run(['import', '--from', PROJECT, '--kind', kind, ...flags]);
    expect(stdout).toContain(`${word}Role: SECONDARY`);
    expect(stdout).toContain(`${word}: ${main}`);
  });

  it('deletes the secondary first, although the primary lists it', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [primary(), secondary]);
    await applySteps(cloud, [primary(listing), secondary]);
    cloud.resetRequests();
    expectExit(await destroyAll(cloud), 0);
    expect(deleted(cloud)).toEqual(['copy', 'main']);
  });
});

describe('an AlloyDB secondary', () => {
  const [main, copy] = [`${HERE}/clusters/main`, `${THERE}/clusters/copy`];
  const instance = ensure('reader', 'alloydb.clusters.instances', `${copy}/instances/reader`, {
    instanceType: 'SECONDARY',
  });
  const others = [
    ensure(
      'copy',
      'alloydb.clusters',
      copy,
      { secondaryConfig: { primaryClusterName: main } },
      { options: { force: true } },
    ),
    ensure('main', 'alloydb.clusters', main),
    ensure('writer', 'alloydb.clusters.instances', `${main}/instances/writer`, { instanceType: 'PRIMARY' }),
  ];

  it("is created after the primary's instance, and deleted before it once its own instance is forgotten", async () => {
    const cloud = await openProject();
    const { plan } = await applySteps(cloud, [instance, ...others]);
    expect(stepAt(plan, 'copy').depends_on).toContain('writer');
    cloud.resetRequests();
    expect((await destroyAll(cloud)).stdout).toContain('only together with its cluster');
    expect(cloud.writes).toEqual([]);

    cloud.declare(others);
    const forget = ['forget', String(stepAt(plan, 'reader').urn), '--stack', 'prod', '--format', 'json'];
    expectExit(await cloud.run([...forget, '--confirm', JSON.parse((await cloud.run(forget)).stdout).digest]), 0);
    expectExit(await destroyAll(cloud), 0);
    expect([deleted(cloud), cloud.state.resources]).toEqual([['copy', 'writer', 'main'], {}]);
  });
});

it("names the step for a network's peerings", async () => {
  const cloud = await openProject();
  cloud.declare([ensure('net', 'compute.networks', `${PROJECT}/global/networks/hub`, { peerings: [{ name: 'a' }] })]);
  const { failure } = await cloud.fail(['plan', 'playbook.yaml']);
  expect(failure.diagnostics[0]?.hint).toContain('google.compute.networks.peerings.ensure');
});
