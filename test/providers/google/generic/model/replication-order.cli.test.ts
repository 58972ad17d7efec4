import { describe, expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { deleted, ensure, HERE, THERE } from '../../support/secondaries.ts';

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
    const { stdout } = await cloud.run(['import', '--no-short', '--from', PROJECT, '--kind', kind, ...flags]);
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
