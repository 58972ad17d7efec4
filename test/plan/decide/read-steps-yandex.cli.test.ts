import { expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { declareWorkflow, ensure, NET, openConverged } from '../../support/scenes/yandex.ts';

const read = (action: string, input = {}) => ({
  step: 'seen',
  tool: { kind: 'provider', action: `yandex.${action}`, input },
});
const user = (value: string) =>
  ensure('user', 'iam.service_account', { description: `{{ steps.seen.resource.${value} }}` });

it('lists after the step that creates an element, wherever that is written', async () => {
  const cloud = await openConverged([ensure('first', 'iam.service_account', {})]);
  declareWorkflow(cloud, [read('vpc.network.list'), user('resources[0].name'), NET]);
  await cloud.applied();
  expect(stepAt((await cloud.plan()).plan, 'user')).toMatchObject({ change: 'none', desired: { description: 'net' } });
});

it('waits only for the update of the resource that it reads', async () => {
  const networks = (net: string, other: string) => [
    ensure('net', 'vpc.network', { labels: { tier: net } }),
    ensure('other', 'vpc.network', { labels: { tier: other } }),
  ];
  const cloud = await openConverged(networks('a', 'b'));
  const id = stepAt((await cloud.plan()).plan, 'net').resource_id;
  const description = async (net: string, other: string) => {
    declareWorkflow(cloud, [...networks(net, other), read('vpc.network.get', { id }), user('labels.tier')]);
    return stepAt((await cloud.plan()).plan, 'user').desired;
  };
  expect(await description('a', 'new')).toMatchObject({ description: 'a' });
  expect(JSON.stringify(await description('new', 'b'))).not.toContain('"description":"a"');
  await cloud.applied();
  expect(await description('new', 'b')).toMatchObject({ description: 'new' });
});
