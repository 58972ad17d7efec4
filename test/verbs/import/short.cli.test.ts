import { expect, test } from 'vitest';
import { openStacks, topic } from '../../support/cloud/stacks.ts';

test.each([
  ['prod', 'project__imported'],
  ['dev', 'project'],
])('an import into %s has the variable %s, and means the imported resources', async (stack, variable) => {
  const stacks = await openStacks();
  const { cloud } = stacks;
  stacks.writeWorkflow([topic('other')]);
  await cloud.outOfBand('PUT', '/v1/projects/acme-dev/topics/orders', {}, 'pubsub');
  const { stdout, stderr } = await cloud.run(
    `import --from projects/acme-dev --kind pubsub.topics --short --stack ${stack}`.split(' '),
  );
  expect(stdout, stderr).toContain(`  ${variable}: acme-dev`);
  cloud.writeText('data.yaml', stdout);
  expect((await cloud.planOf('data.yaml', '--stack', stack)).plan.steps).toMatchObject([{ change: 'none' }]);
});
