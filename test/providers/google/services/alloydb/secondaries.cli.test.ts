import { describe, expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { applySteps, destroyAll, openProject } from '../../../../support/cloud/resources.ts';
import { deleted, ensure, HERE, THERE } from '../../support/secondaries.ts';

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
