import { expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../support/cloud/google.ts';
import { google, type Step } from '../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../support/cloud/resources.ts';

const topic = (name: string) => google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${name}` });
const reader = google('reader', 'iam.bindings.ensure', {
  resource: '{{ steps.topic.resource }}',
  role: 'roles/pubsub.subscriber',
  member: 'group:team@example.com',
});
const network = (name: string) =>
  google('network', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/${name}` });
const router = (name: string) =>
  google('router', 'compute.routers.ensure', {
    name: `${PROJECT}/regions/us-west2/routers/${name}`,
    network: '{{ steps.network.resource.selfLink }}',
  });

async function renamed(before: readonly Step[], after: readonly Step[]): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, before);
  cloud.write({ steps: after, defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  return cloud;
}

function refuse(cloud: Cloud, method: string, code: number, status: string): void {
  const body = { error: { code, status, message: 'Refused.' } };
  cloud.emulator.addFault({ method, path: '/topics/new', action: { kind: 'respond', status: code, body } });
}

/** Runs the plan that a hint names, and the apply that this plan prints. */
async function follow(cloud: Cloud, hint: string | null | undefined): Promise<void> {
  const planned = await cloud.run((/infra (plan [^`]*)/.exec(hint ?? '')?.[1] ?? '').split(' '));
  expectExit(await cloud.run((/infra (apply .*)/.exec(planned.stdout)?.[1] ?? '').split(' ')), 0);
}

it.each([[['--prune']], [[]]])('after a refused create under %j, the hint deletes its predecessor', async (flags) => {
  const cloud = await renamed([topic('old'), reader], [topic('new'), reader]);
  refuse(cloud, 'PUT', 400, 'FAILED_PRECONDITION');
  const { report } = await cloud.converge(...flags);
  expect(report.diagnostics).toMatchObject([{ code: 'PREDECESSOR_STAYS', address: 'topic' }]);
  await follow(cloud, report.diagnostics[0]?.hint);
  expect(Object.keys(cloud.state.resources)).toEqual([]);
  cloud.emulator.clearFaults();
  await cloud.applied(...flags);
  expect((await cloud.plan()).plan.undeclared).toEqual([]);
});

it('suggests no deletion for a missing permission', async () => {
  const cloud = await renamed([topic('old')], [topic('new')]);
  refuse(cloud, 'PUT', 403, 'PERMISSION_DENIED');
  expect((await cloud.converge('--prune')).report.diagnostics).toEqual([]);
});

it('suggests no deletion if only a request after the create is refused', async () => {
  const cache = (name: string, fields = {}) =>
    google('cache', 'redis.instances.ensure', {
      name: `${PROJECT}/locations/europe-west1/instances/${name}`,
      tier: 'BASIC',
      memorySizeGb: 1,
      ...fields,
    });
  const cloud = await renamed([cache('old')], [cache('new', { maintenanceVersion: '20200101_00_00' })]);
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'Refused.' } };
  cloud.emulator.addFault({ method: 'PATCH', path: '/instances/new', action: { kind: 'respond', status: 400, body } });
  const { report } = await cloud.converge();
  expect(stepAt(report, 'cache').diagnostics.map(({ code }) => code)).toContain('PARTLY_DONE');
  expect(report.diagnostics.map(({ code }) => code)).not.toContain('PREDECESSOR_STAYS');
});

it('names the same plan where the successor is blocked', async () => {
  const cloud = await renamed([topic('old')], [topic('new')]);
  refuse(cloud, 'GET', 400, 'FAILED_PRECONDITION');
  const { plan } = await cloud.plan('--prune');
  await follow(cloud, stepAt(plan, `google:pubsub:topics:${PROJECT}/topics/old`).diagnostics[0]?.hint);
  expect(Object.keys(cloud.state.resources)).toEqual([]);
});

it('deletes a subnet first whose secondary range its successor takes', async () => {
  const subnet = (name: string, ipCidrRange: string) =>
    google('subnet', 'compute.subnetworks.ensure', {
      name: `${PROJECT}/regions/us-west2/subnetworks/${name}`,
      network: 'main',
      ipCidrRange,
      secondaryIpRanges: [{ rangeName: 'pods', ipCidrRange: '10.4.0.0/14' }],
    });
  const cloud = await renamed(
    [network('main'), subnet('old', '10.0.0.0/24')],
    [network('main'), subnet('new', '10.1.0.0/24')],
  );
  cloud.resetRequests();
  await cloud.applied('--prune');
  expect(cloud.writes.map((write) => write.split(' ')[0])).toEqual(['DELETE', 'POST']);
});

it('names the undeclared users of the predecessor too, also in a run that does not prune', async () => {
  const cloud = await renamed([network('old'), router('old')], [network('new'), router('new')]);
  const body = { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'Refused.' } };
  cloud.emulator.addFault({ method: 'POST', path: '/global/networks', action: { kind: 'respond', status: 400, body } });
  const { report } = await cloud.converge('--no-prune');
  await follow(cloud, report.diagnostics[0]?.hint);
  expect(Object.keys(cloud.state.resources)).toEqual([]);
});

it('blocks a user whose fixed field would have to follow the successor', async () => {
  const cloud = await renamed([network('old'), router('main')], [network('new'), router('main')]);
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'router')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'UNSUPPORTED', severity: 'error', detail: expect.stringContaining('network') }],
  });
  await cloud.applied('--replace', 'router');
});
