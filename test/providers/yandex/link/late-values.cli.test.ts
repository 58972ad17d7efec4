import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { changesOf } from '../../../support/scenes/late-values.ts';
import { declareWorkflow, ensure, NET, openConverged, SUBNET } from '../../../support/scenes/yandex.ts';
import { group } from '../support/basic-kinds.ts';
import { ZONE } from '../support/steps.ts';

const ID = 'steps.net.resource.id';
const subnet = (input: object) => ensure('sub', 'vpc.subnet', { ...SUBNET, ...input });
const LATE = [
  { description: `in {{ ${ID} | upper }}` },
  { description: `in {{ ${ID} }}` },
  { labels: { net: `{{ ${ID}[:8] }}`, whole: `{{ ${ID} }}`, team: 'web' } },
];

it.concurrent.each(LATE)('%j is shown offline, and converges in one apply', async (input) => {
  const cloud = await openYcCloudInside();
  declareWorkflow(cloud, [NET, subnet(input)]);
  const offline = await cloud.plan('--offline');
  expectExit(offline, 0);
  expect(JSON.stringify(stepAt(offline.plan, 'sub').desired)).toContain('known after apply: net.resource.id');
  await openConverged([NET, subnet(input)], cloud);
  expect(cloud.writes.join()).not.toContain('known after');
});

it.concurrent.each(LATE)('an apply that stopped before %j resumes under its digest', async (input) => {
  const cloud = await openYcCloudInside();
  declareWorkflow(cloud, [NET, subnet(input)]);
  const { digest } = (await cloud.plan('--no-rollback')).plan;
  cloud.fake.addFaults({ match: 'vpc subnet create', action: { kind: 'fail', failure: 'unknown_flag' } });
  expect(stepAt((await cloud.apply(digest, '--no-rollback')).report, 'sub').outcome).toBe('failed');
  cloud.fake.clearFaults();
  expectExit(await cloud.run(['apply', '--confirm', digest ?? '']), 0);
});

it.concurrent('a late label is checked before it is sent', async () => {
  const cloud = await openYcCloudInside();
  declareWorkflow(cloud, [NET, subnet({ labels: { net: `{{ ${ID} | upper }}` } })]);
  expect(stepAt((await cloud.converge()).report, 'sub').diagnostics).toMatchObject([{ code: 'INVALID_VALUE' }]);
});

it.concurrent("a grant's subject may be an expression, which the report has as the real member", async () => {
  const cloud = await openYcCloudInside();
  const input = {
    role: 'viewer',
    subject: 'serviceAccount:{{ steps.robot.resource.id | lower }}',
    target_service_account_dependency: 'robot',
  };
  const steps = [
    ensure('robot', 'iam.service_account', {}),
    { step: 'views', tool: { kind: 'provider', action: 'yandex.iam.grant.ensure', input } },
  ];
  declareWorkflow(cloud, steps);
  const ended = await cloud.converge();
  expectExit(ended, 0);
  expect(JSON.stringify(ended.report)).not.toContain('known after apply');
  expect(changesOf((await cloud.plan()).plan)).toEqual({ robot: 'none', views: 'none' });
});

it.concurrent("the plan of an address's update knows the address", async () => {
  const steps = (description: string) => [
    ensure('ip', 'vpc.address', { zone_id: SUBNET.zone_id, description }),
    ensure('net', 'vpc.network', { description: "{{ steps.ip.resource.public_addresses[0] | replace('.', '-') }}" }),
  ];
  const cloud = await openConverged(steps('one'));
  declareWorkflow(cloud, steps('two'));
  expect(changesOf((await cloud.plan()).plan)).toEqual({ ip: 'update', net: 'none' });
});

it('inputs that hold results of other steps are converged after one apply', async () => {
  const cloud = await openConverged([
    NET,
    ensure('sub', 'vpc.subnet', { ...SUBNET, description: 'in {{ steps.net.resource.id }}' }),
    ensure('ip', 'vpc.address', { zone_id: ZONE }),
    group('web', { cidr: '{{ steps.ip.resource.public_addresses[0] }}/32' }, { cidr: '223.0.0.0/8' }),
  ]);
  expect(cloud.writes).toHaveLength(4);
});
