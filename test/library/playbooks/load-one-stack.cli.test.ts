import { expect, test } from 'vitest';
import { openStacks, topic } from '../../support/cloud/stacks.ts';

test('a bare drift takes the playbooks of the default stack, and still checks every stack', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('jobs-{{ infra.stack }}')]);
  await stacks.confirmFlat('apply --all');
  stacks.cloud.writeText('infra.yaml', `stack: dev\n${stacks.cloud.readText('infra.yaml')}`);
  expect(await stacks.runFlat('drift')).toEqual({ code: 0, output: expect.stringContaining('2 in sync') });
});

test('why --grants searches a stack whose steps do not load here, and takes --allow-path', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('jobs-{{ workload.suffix }}')]);
  await stacks.confirmFlat('apply --stack dev --set suffix=a');
  const bindings = [{ role: 'roles/pubsub.admin', members: ['user:bo@acme.example'] }];
  await stacks.cloud.outOfBand('POST', '/v1/projects/acme-dev/topics/jobs-a:setIamPolicy', { policy: { bindings } });
  for (const flags of ['', ' --allow-path .'])
    expect((await stacks.runFlat(`why user:bo@acme.example --grants${flags}`)).output).toContain('roles/pubsub.admin');
});
