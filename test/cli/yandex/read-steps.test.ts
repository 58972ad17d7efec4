import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../support/e2e/cloud.ts';
import { converged, declare, ensure, NET } from './support.ts';

const read = (action: string, input = {}) => ({
  step: 'seen',
  tool: { kind: 'provider', action: `yandex.${action}`, input },
});
const user = (value: string) =>
  ensure('user', 'iam.service_account', { description: `{{ steps.seen.resource.${value} }}` });

it('lists after the step that creates an element, wherever that is written', async () => {
  const cloud = await converged([ensure('first', 'iam.service_account', {})]);
  declare(cloud, [read('vpc.network.list'), user('resources[0].name'), NET]);
  expectExit(await cloud.converge(), 0);
  expect(stepAt((await cloud.plan()).plan, 'user')).toMatchObject({ change: 'none', desired: { description: 'net' } });
});

it('waits only for the update of the resource that it reads', async () => {
  const networks = (net: string, other: string) => [
    ensure('net', 'vpc.network', { labels: { tier: net } }),
    ensure('other', 'vpc.network', { labels: { tier: other } }),
  ];
  const cloud = await converged(networks('a', 'b'));
  const id = stepAt((await cloud.plan()).plan, 'net').resource_id;
  const description = async (net: string, other: string) => {
    declare(cloud, [...networks(net, other), read('vpc.network.get', { id }), user('labels.tier')]);
    return stepAt((await cloud.plan()).plan, 'user').desired;
  };
  expect(await description('a', 'new')).toMatchObject({ description: 'a' });
  expect(JSON.stringify(await description('new', 'b'))).not.toContain('"description":"a"');
  expectExit(await cloud.converge(), 0);
  expect(await description('new', 'b')).toMatchObject({ description: 'new' });
});
