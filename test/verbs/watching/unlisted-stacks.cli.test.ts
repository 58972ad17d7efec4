import { expect, it } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { openStacks, topic } from '../../support/cloud/stacks.ts';

it('names a lasting stack that owns something and has left infra.yaml', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('of-{{ infra.stack }}')]);
  await stacks.confirmFlat('apply --all');
  await stacks.confirmFlat('apply --stack pr-1');
  expect((await stacks.cloud.json('drift --all --grants')).not_checked).toEqual([]);

  stacks.cloud.writeText('infra.yaml', stacks.cloud.readText('infra.yaml').replace(/ {2}dev: .*\n/, ''));
  for (const line of ['plan --all --detailed-exitcode', 'drift --all --grants', 'orphans --all']) {
    const { code, output } = await stacks.runFlat(line);
    expect([code, output]).toEqual([0, expect.stringContaining('Not checked: stack dev (not in infra.yaml)')]);
  }
  expect((await stacks.runFlat('drift --all --strict')).code).toBe(2);
  expect((await stacks.cloud.json('drift --stacks prod --grants --strict')).not_checked).toEqual([]);
});

it("does not take the pipeline's bootstrap for a stack that has left infra.yaml", async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('of-{{ infra.stack }}')]);
  await stacks.confirmFlat('apply --all');
  const gapsWith = async (pool: string) => {
    const name = `projects/acme-dev/locations/global/workloadIdentityPools/${pool}`;
    const defaults = { ...stacks.cloud.defaults, stack: 'bootstrap' };
    stacks.writeWorkflow(
      [google(pool.replace('-', '_'), 'iam.workloadIdentityPools.ensure', { name })],
      { defaults },
      'own.yaml',
    );
    await stacks.confirmFlat('apply own.yaml');
    return (await stacks.cloud.json('orphans --all')).not_checked;
  };
  expect(await gapsWith('ours-42')).toMatchObject([{ reason: 'unlisted_stacks' }]);
  expect(await gapsWith('infra-42')).toEqual([]);
});
