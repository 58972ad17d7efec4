import { expect, test } from 'vitest';
import { type Cloud, codesOf, expectExit } from '../../support/e2e/cloud.ts';
import { google } from '../../support/e2e/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/e2e/resources.ts';

const topic = (env: string) => [
  google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders`, labels: { env } }),
];
const json = async (cloud: Cloud, ...argv: string[]) =>
  JSON.parse((await cloud.run([...argv, '--format', 'json'])).stdout);
const drift = (cloud: Cloud, stack: string) => json(cloud, 'drift', 'playbook.yaml', '--stack', stack);

async function contested(): Promise<Cloud> {
  const cloud = await openProject();
  for (const stack of ['prod', 'dev']) await applySteps(cloud, topic(stack), { stack });
  return cloud;
}

test.each([
  ['prod', 'modified'],
  ['dev', 'in_sync'],
])('a resource of two stacks is compared with what %s applied', async (stack, verdict) => {
  const { resources, diagnostics } = await drift(await contested(), stack);
  expect(resources).toMatchObject([{ stack, drift: verdict, desired: { labels: { env: stack } } }]);
  expect(codesOf(diagnostics)).toEqual(['OTHER_STACK']);
});

test('the overtaken stack gives up its claim, and the other keeps the resource', async () => {
  const cloud = await contested();
  const forget = ['forget', (await drift(cloud, 'prod')).resources[0].urn, '--stack', 'prod'];
  expectExit(await cloud.run([...forget, '--confirm', (await json(cloud, ...forget)).digest]), 0);
  expect((await drift(cloud, 'prod')).resources).toEqual([]);
  expect(await drift(cloud, 'dev')).toMatchObject({ resources: [{ drift: 'in_sync' }], diagnostics: [] });
});

test('the drift of a stack is refused without any log', async () => {
  const ended = await (await openProject()).fail(['drift', '--stack', 'prod']);
  expect([ended.code, codesOf(ended.failure.diagnostics)]).toEqual([3, ['FILE_UNREADABLE']]);
});
