import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { openShop, SHOP } from '../../support/scenes/watching.ts';

test('lifting a stated or a default protection is a danger, once', async () => {
  const steps = (ofTopic: boolean, ofOthers: object) => [
    google('a', 'pubsub.topics.ensure', { name: `${SHOP}/topics/stated` }, { protect: ofTopic }),
    google('b', 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-shop' }, { ...ofOthers }),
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
