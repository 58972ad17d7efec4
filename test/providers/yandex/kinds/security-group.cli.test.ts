import { expect, it } from 'vitest';
import { declareWorkflow, ensure, NET, openConverged } from '../../../support/scenes/yandex.ts';
import { destroyAll, group, reimport } from '../support/basic-kinds.ts';

const withRule = (rule: object) =>
  ensure('group', 'vpc.security_group', {
    network_dependency: 'net',
    rules: [{ direction: 'INGRESS', cidr: '10.0.0.0/8', ...rule }],
  });

it.each([
  [{ protocol: 'ANY', from_port: 0, to_port: 65_535 }, { protocol: 'any' }],
  [
    { protocol: 'TCP', port: 443 },
    { protocol: 'tcp', from_port: 443, to_port: 443 },
  ],
])('%j is the same rule as %j', async (written, same) => {
  const cloud = await openConverged([NET, withRule(written)]);
  declareWorkflow(cloud, [NET, withRule(same)]);
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }, { change: 'none' }]);
});

it('refuses a port beside a range', async () => {
  const cloud = await openConverged([NET]);
  declareWorkflow(cloud, [NET, withRule({ protocol: 'tcp', port: 443, to_port: 444 })]);
  expect((await cloud.run(['plan', 'playbook.yaml'])).stderr).toContain('INPUT_CONFLICT');
});

it('rules take several ranges, other groups and their own', async () => {
  const web = group('web', { cidrs: ['192.0.2.0/24', '10.0.0.0/8'] }, { cidrs: ['172.16.0.0/12'] });
  const peers = (...names: string[]) => group('db', ...names.map((name) => ({ security_group_dependency: name })));
  const cloud = await openConverged([NET, peers('web', 'db'), web]);
  await openConverged(
    [NET, peers('web', 'db', 'lb'), web, group('lb', { predefined: 'loadbalancer_healthchecks' })],
    cloud,
  );
  expect(await reimport(cloud, 4)).toContain('security_group_dependency: web');
  await destroyAll(cloud);
});
