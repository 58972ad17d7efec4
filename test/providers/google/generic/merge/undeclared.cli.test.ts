import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { applySteps, openProject } from '../../../../support/cloud/resources.ts';
import { runPlan, topic } from '../../support/topic.ts';

const KEEP = { dropped_fields: 'keep' };

it('names a kept field in every plan and drift, until a prune clears it', async () => {
  const cloud = await openProject();
  await applySteps(cloud, topic({ messageRetentionDuration: '900s' }));
  await applySteps(cloud, topic(), KEEP);
  await applySteps(cloud, topic({ labels: { a: 'b' } }), KEEP);
  const dropped = [{ path: 'messageRetentionDuration', actual: '900s' }];
  expect(JSON.parse((await runPlan(cloud, '--format', 'json')).stdout).steps[0].dropped).toEqual(dropped);
  expect(JSON.parse((await cloud.drift('--format', 'json')).stdout).resources[0].dropped).toEqual(dropped);
  for (const ended of [await runPlan(cloud, '--detailed-exitcode'), await cloud.drift()]) {
    expectExit(ended, 0);
    expect(ended.stdout).toMatch(/messageRetentionDuration is\s+no\s+longer\s+declared[\s\S]*900s/);
  }
  const pruned = await cloud.converge('--prune');
  expectExit(pruned, 0);
  expect(stepAt(pruned.report, 'it').diff).toEqual({ messageRetentionDuration: { desired: null, actual: '900s' } });
  expect((await runPlan(cloud, '--prune', '--format', 'json')).stdout).not.toContain('900s');
});

it('tells a cleared field once, and names no --prune, under dropped_fields: clear', async () => {
  const cloud = await openProject();
  const [clear, storage] = [{ dropped_fields: 'clear' }, { allowedPersistenceRegions: ['europe-west1'] }];
  await applySteps(cloud, topic({ kmsKeyName: 'key', messageStoragePolicy: storage }));
  await applySteps(cloud, topic(), KEEP);
  cloud.write({ steps: topic(), defaults: { stack: 'prod', ...clear } });
  const [planned, drifted] = [(await runPlan(cloud)).stdout, (await cloud.drift()).stdout];
  expect(planned.match(/messageStoragePolicy/g)).toHaveLength(1);
  expect(planned).toMatch(/kmsKeyName is\s+no\s+longer\s+declared/);
  expect(drifted.replace(/\s+/g, ' ')).toContain('The next apply clears it.');
  expect(planned + drifted).not.toContain('--prune');
});
