import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { openShop, SHOP } from '../../support/scenes/watching.ts';

test('lifting a stated or a default protection is a danger, once', async () => {
  const steps = (ofTopic: boolean, ofOthers: object) => [
    google('a', 'pubsub.topics.ensure', { name: `${SHOP}/topics/stated` }, { protect: ofTopic }),
    google(
      'b',
      'storage.buckets.ensure',
      { name: 'acme-files', project: 'acme-shop', location: 'US' },
      { ...ofOthers },
    ),
    google('c', 'pubsub.topics.ensure', { name: `${SHOP}/topics/plain` }, { ...ofOthers }),
  ];
  const cloud = await openShop(steps(true, {}));
  const dangers = async () =>
    (await cloud.report('plan playbook.yaml')).steps.map((step: { dangers: [] }) => step.dangers);
  const lifted = steps(false, { protect: false });
  cloud.write({ steps: lifted, defaults: { stack: 'prod' } });
  expect(await dangers()).toEqual([['protection-off'], ['protection-off'], []]);
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('protect: false lets infra delete it');
  await applySteps(cloud, lifted);
  expect(await dangers()).toEqual([[], [], []]);
});

test.each(['plan', 'adopt', 'exec'])('only a policy on dangers judges the protection that %s lifts', async (verb) => {
  const topic = (protect: boolean, labels = {}) => [
    google('a', 'pubsub.topics.ensure', { name: `${SHOP}/topics/stated`, labels }, { protect, dry_run: false }),
  ];
  const cloud = await openShop(topic(true));
  const deny = (name: string, condition: string) =>
    cloud.writeText(`${name}.yaml`, JSON.stringify({ name, resourceTypes: ['*'], condition, actionType: 'DENY' }));
  deny('protected', "'protection-off' in step.dangers");
  deny('older', "step.stack == 'prod'");
  cloud.write({ steps: topic(false, verb === 'adopt' ? { team: 'web' } : {}), defaults: { stack: 'prod' } });
  const confirm = verb === 'exec' ? [] : ['--confirm', await cloud.digestOf(`${verb} playbook.yaml`)];
  const under = (policy: string) =>
    cloud.run([verb === 'plan' ? 'apply' : verb, 'playbook.yaml', '--policy', `${policy}.yaml`, ...confirm]);
  const isLifted = () => JSON.stringify(cloud.rows).includes('"protect":false');

  const { stdout, stderr } = await under('protected');
  expect([isLifted(), stdout + stderr]).toEqual([false, expect.stringContaining('POLICY_VIOLATED')]);
  expect([(await under('older')).code, isLifted()]).toEqual([0, true]);
});
