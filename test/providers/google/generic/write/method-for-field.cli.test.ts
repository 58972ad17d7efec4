import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

it("swaps one of a disk's policies", async () => {
  const named = (...ids: string[]) => ids.map((id) => `regions/r/resourcePolicies/${id}`);
  const policies = named('a', 'b', 'c').map((name, at) =>
    google(`p${at}`, 'compute.resourcePolicies.ensure', { name: `${PROJECT}/${name}` }),
  );
  const disk = await openWorkload(
    'compute.disks',
    'zones/r-b/disks/d',
    { resourcePolicies: named('a', 'b') },
    policies,
  );
  const { calls } = await disk.apply({ resourcePolicies: named('b', 'c') });
  expect(calls).toEqual(['removeResourcePolicies', 'addResourcePolicies']);
});

it('upgrades Redis by its own method, and warns of an idle allow_restart', async () => {
  const first = { tier: 'BASIC', memorySizeGb: 1, redisVersion: 'REDIS_6_X' };
  const redis = await openWorkload('redis.instances', 'locations/europe-west1/instances/cache', first);
  const { calls } = await redis.apply({ redisVersion: 'REDIS_7_0', memorySizeGb: 2 }, { allow_restart: true });
  expect(calls).toEqual(['PATCH', 'upgrade']);
  expect((await redis.cloud.plan()).plan.diagnostics.map(({ code }) => code)).toContain('RESTART_UNUSED');
});

it("repeats a transfer job's project beside the job", async () => {
  const cloud = await openProject();
  const job = { name: 'transferJobs/nightly', projectId: 'acme-logs' };
  cloud.emulator.addFault({ path: '/v1/transferJobs/nightly', action: { kind: 'respond', status: 200, body: job } });
  cloud.write({ steps: [google('job', 'storagetransfer.transferJobs.ensure', { ...job, description: 'new' })] });
  const body = {
    projectId: 'acme-logs',
    transferJob: { description: 'new' },
    updateTransferJobFieldMask: 'description',
  };
  expect((await cloud.plan()).plan.steps[0]?.would_call).toMatchObject([{ body }]);
});
