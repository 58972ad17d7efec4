import { expect, it } from 'vitest';
import { declareWorkflow, ensure, NET, openConverged } from '../../../support/scenes/yandex.ts';

const group = (rule: object) =>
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
  const cloud = await openConverged([NET, group(written)]);
  declareWorkflow(cloud, [NET, group(same)]);
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }, { change: 'none' }]);
});

it('refuses a port beside a range', async () => {
  const cloud = await openConverged([NET]);
  declareWorkflow(cloud, [NET, group({ protocol: 'tcp', port: 443, to_port: 444 })]);
  expect((await cloud.run(['plan', 'playbook.yaml'])).stderr).toContain('INPUT_CONFLICT');
});
