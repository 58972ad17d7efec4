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
    `import --from projects/acme-dev --kind pubsub.topics --stack ${stack}`.split(' '),
  );
  expect(stdout, stderr).toContain(`  ${variable}: acme-dev`);
  cloud.writeText('data.yaml', stdout);
  expect((await cloud.planOf('data.yaml', '--stack', stack)).plan.steps).toMatchObject([{ change: 'none' }]);
});

test('an import is short unless it gets --no-short, and names its file with a command that adopts it', async () => {
  const stacks = await openStacks();
  const { cloud } = stacks;
  stacks.writeWorkflow([topic('other')]);
  await cloud.outOfBand('PUT', '/v1/projects/acme-dev/topics/orders', {}, 'pubsub');
  const imported = (words: string) =>
    cloud.run(`import --from projects/acme-dev --kind pubsub.topics --stack prod ${words}`.trim().split(' '));
  const plain = await imported('');
  expect(plain).toMatchObject({
    stdout: expect.stringContaining('apiVersion: infra/v1'),
    stderr: expect.stringMatching(/^1 step for projects\/acme-dev\.\n(?!.*short)/s),
  });
  expect(await imported('--short')).toMatchObject({ stdout: plain.stdout, stderr: plain.stderr });
  expect(await imported('--no-short')).toMatchObject({
    stdout: expect.stringContaining('apiVersion: noetl.io/v2'),
    stderr: plain.stderr,
  });
  const { stderr } = await imported('--out found.yaml');
  expect(stderr).toMatch(/^Wrote found.yaml: 1 step/);
  await cloud.confirm(/infra (adopt found.yaml.*)/.exec(stderr)?.[1] ?? '');
  expect((await cloud.json('show')).resources).toMatchObject([{ stack: 'prod', step: 'topic_orders' }]);
});
