import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject } from '../../support/cloud/resources.ts';
import {
  census,
  declareServices,
  EVERYTHING,
  only,
  openServices,
  type Steps,
} from '../../support/yandex-services/steps.ts';

test('a prune holds two security groups that name each other, and its hint leads to their delete', async () => {
  const group = (name: string, end: object): Steps => ({
    [name]: [
      'vpc.security_group',
      { name, network_dependency: 'net', rules: [{ direction: 'ingress', protocol: 'tcp', port: 80, ...end }] },
    ],
  });
  const oneWay = {
    ...only(EVERYTHING, 'net'),
    ...group('web', { cidr: '10.0.0.0/8' }),
    ...group('db', { security_group_dependency: 'web' }),
  };
  const cloud = await openServices(oneWay);
  const { id } = (await cloud.yc('vpc', 'security-group', 'get', '--name', 'db')) as { id: string };
  declareServices(cloud, { ...oneWay, ...group('web', { security_group_id: id }) });
  await cloud.applied();
  const other = only(EVERYTHING, 'account');
  declareServices(cloud, other);
  const plan = await cloud.json('plan playbook.yaml --prune');
  expect(plan.summary).toMatchObject({ create: 1, held: 3, blocked: 0 });
  expect((await cloud.run(['plan', 'playbook.yaml', '--prune'])).stdout).toContain('They use each other');
  declareServices(cloud, oneWay);
  await cloud.applied();
  declareServices(cloud, other);
  await cloud.applied('--prune');
  expect(census(cloud)).toEqual({ 'iam service-account': 1 });
});

test('on Google, a prune deletes two buckets that log into each other', async () => {
  const cloud = await openProject();
  const bucket = (name: string, logBucket?: string) =>
    google(
      name,
      'storage.buckets.ensure',
      { name, project: 'acme-logs', location: 'US', ...(logBucket && { logging: { logBucket } }) },
      { protect: false },
    );
  await applySteps(cloud, [bucket('left'), bucket('right', 'left')]);
  await applySteps(cloud, [bucket('left', 'right'), bucket('right', 'left')]);
  cloud.declare([bucket('other')]);
  expect((await cloud.json('plan playbook.yaml --prune')).summary).toMatchObject({ create: 1, delete: 2, held: 0 });
});
