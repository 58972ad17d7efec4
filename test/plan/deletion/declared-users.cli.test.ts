import { expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google, grant, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';

const SERVICE = `${PROJECT}/locations/europe-west1/services/app`;
const EMAIL = 'app-run@acme-logs.iam.gserviceaccount.com';
const FREE = { protect: false };

const account = (id = 'app-run') => google(id, 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: id });
const role = (name: string, member = `serviceAccount:${EMAIL}`) =>
  grant(name, { project_id: 'acme-logs', role: `roles/${name}`, member });
const secret = (id: string) =>
  google(
    id,
    'secretmanager.secrets.ensure',
    { name: `${PROJECT}/secrets/${id}`, replication: { automatic: {} } },
    FREE,
  );
const version = (id: string) =>
  google(`${id}_value`, 'secretmanager.secrets.versions.ensure', { secret: `${PROJECT}/secrets/${id}`, generate: {} });
const topic = google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/unrelated` });

/** It has no `depends_on`, so its fact has none either, like those of early releases. */
function service(reads: string, tool = {}, more = {}, fields = {}): Step {
  const env = [{ name: 'KEY', valueSource: { secretKeyRef: { secret: reads, version: 'latest' } } }];
  const template = { serviceAccount: EMAIL, containers: [{ name: 'app', image: 'shop/app', env }], ...more };
  return google('app', 'run.services.ensure', { name: SERVICE, template, ...fields }, tool);
}

const STAYING = [account(), secret('new'), version('new'), role('editor')];
const NEEDED = [secret('old'), version('old'), role('viewer')];
const UNRELATED = [topic, role('browser', 'user:ann@acme.example')];

const running = rewinding(() => openProjectWith([...STAYING, ...NEEDED, ...UNRELATED, service('old')]));
const viewing = rewinding(() => openProjectWith([...STAYING, role('viewer'), service('new')]));

function declareAfresh(cloud: Cloud, ...steps: Step[]): void {
  cloud.write({ steps, defaults: { stack: 'prod', poll: { interval_ms: 1, max_attempts: 20 } } });
  cloud.resetRequests();
}

function refuseOnce(cloud: Cloud, method: string, path: string): void {
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
  cloud.emulator.addFault({ method, path, nth: 1, action: { kind: 'respond', status: 400, body } });
}

const liveNames = (cloud: Cloud) => Object.keys(cloud.state.resources).join(' ');

function expectOnlyLeaverGone(cloud: Cloud): void {
  expectNeedsKept(cloud);
  expect(liveNames(cloud)).toContain('topics/unrelated');
}

function expectNeedsKept(cloud: Cloud): void {
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toEqual([`serviceAccount:${EMAIL}`]);
  expect(cloud.writes.filter((request) => request.includes('/secrets/old'))).toEqual([]);
  expect(cloud.membersOf(PROJECT, 'roles/browser')).toEqual([]);
}

function expectOnlyUnrelatedGone(cloud: Cloud): void {
  expectNeedsKept(cloud);
  expect(liveNames(cloud)).not.toContain('topics/unrelated');
}

it('keeps what a service needed when its update fails, and prunes it when the same digest is applied again', async () => {
  const cloud = await running();
  declareAfresh(cloud, ...STAYING, service('new'));
  refuseOnce(cloud, 'PATCH', '/services/app');
  const failed = await cloud.converge('--prune');
  expectExit(failed, 7);
  expectOnlyLeaverGone(cloud);
  expect(failed.stdout).toContain('it stays, because app still needs it: that update did not succeed.');

  cloud.resetRequests();
  expectExit(await cloud.apply(failed.report.digest, '--prune'), 0);
  expect(cloud.writes[0]).toMatch(/^PATCH .*services\/app/);
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toEqual([]);
  expect(liveNames(cloud)).not.toContain('secrets/old');
});

it.each([
  ['held', [service('new', { dry_run: true })], [], 'is held (dry_run)'],
  ['only reported', [service('new', { reconcile: 'report' })], [], 'is held (reconcile is report)'],
  ['not selected', [service('new')], ['--exclude', 'app'], 'this run leaves out'],
])('holds what a service needs while its update is %s', async (_, steps, flags, why) => {
  const cloud = await running();
  declareAfresh(cloud, ...STAYING, ...steps);
  const applied = await cloud.converge('--prune', ...flags);
  expectExit(applied, 2);
  expectOnlyUnrelatedGone(cloud);
  expect(applied.stdout).toContain(`needed by app until its update, which ${why}`);
  expect(applied.stdout).toContain('Apply that update first');
});

it('holds what a service needs while its update is blocked', async () => {
  const cloud = await running();
  declareAfresh(cloud, ...STAYING, service('new'));
  cloud.deny('/services/app');
  await cloud.converge('--prune');
  expectOnlyLeaverGone(cloud);
});

it.each([[[]], [['--exclude', 'app']]])('revokes a grant of a service that is as declared (%s)', async (flags) => {
  const cloud = await viewing();
  declareAfresh(cloud, ...STAYING, service('new'));
  await cloud.applied('--prune', ...flags);
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toEqual([]);
});

it.each(['CONDITION_FAILED', 'CONDITION_RECONCILING'])(
  'keeps what the serving revision may need in %s',
  async (state) => {
    const cloud = await running();
    // As an earlier release left it: the fact and the live service both name the new secret.
    declareAfresh(cloud, ...STAYING, service('new'));
    await cloud.converge();
    const [, live] = Object.entries(cloud.state.resources).find(([name]) => name.endsWith(SERVICE)) ?? [];
    const body = { ...live, terminalCondition: { type: 'Ready', state } };
    cloud.emulator.addFault({ method: 'GET', path: '/services/app$', action: { kind: 'respond', status: 200, body } });
    refuseOnce(cloud, 'PATCH', '/services/app');
    cloud.resetRequests();
    expect((await cloud.converge('--prune')).code).not.toBe(0);
    expectOnlyLeaverGone(cloud);
  },
);

it('holds what a pinned revision may use, until all traffic goes to the latest one', async () => {
  const LATEST = { type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: 100 };
  const pin = (revision: string, percent = 100) => ({
    type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION',
    revision,
    percent,
  });
  const serving = (reads: string, ...traffic: object[]) =>
    service(reads, {}, { revision: `app-${reads}` }, { traffic });
  const cloud = await openProjectWith([...STAYING, ...NEEDED, ...UNRELATED, serving('old', LATEST)]);
  declareAfresh(cloud, ...STAYING, serving('new', pin('app-old', 90), { ...LATEST, percent: 10 }));
  for (const flags of [[], [], ['--exclude', 'app']]) {
    const said = (await cloud.converge('--prune', ...flags)).stdout.replace(/\s+/g, ' ');
    expect(said).toContain('needed by app, whose pinned revision may use it');
    expect(said).toContain('Send all traffic to the latest revision');
    expect(cloud.writes.filter((request) => request.includes('/secrets/old'))).toEqual([]);
    expect(cloud.membersOf(PROJECT, 'roles/viewer')).toHaveLength(1);
  }
  expect(cloud.membersOf(PROJECT, 'roles/browser')).toEqual([]);

  declareAfresh(cloud, ...STAYING, serving('new', pin('app-new')));
  await cloud.converge('--prune');
  expect(liveNames(cloud)).toContain('secrets/old');
  await cloud.applied('--prune');
  expect(liveNames(cloud)).not.toContain('secrets/old');
});

const PINS_OLD = { traffic: [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION', revision: 'app-old', percent: 100 }] };

/** The last part of each URN that the plan would really delete. */
function deletedBy({ plan }: Awaited<ReturnType<Cloud['plan']>>): string[] {
  const deletions = plan.steps.filter(({ change, held }) => change === 'delete' && !held);
  return deletions.map(({ urn }) => urn?.split('/').at(-1) ?? '').sort();
}

async function pinnedToOld(tool = {}): Promise<Cloud> {
  const cloud = await openProjectWith([
    ...STAYING,
    ...NEEDED,
    role('browser', 'user:ann@acme.example'),
    service('old'),
  ]);
  declareAfresh(cloud, ...STAYING, service('new', tool, {}, PINS_OLD));
  await cloud.applied();
  return cloud;
}

it("holds the grants of a pinned service's accounts in other projects, and no others", async () => {
  const elsewhere = (step: string, email: string) =>
    grant(step, { project_id: 'their-project', role: 'roles/cloudsql.client', member: `serviceAccount:${email}` });
  const stranger = 'job-run@their-project.iam.gserviceaccount.com';
  const theirs = google('theirs', 'iam.serviceAccounts.ensure', { project: 'their-project', account_id: 'job-run' });
  const cloud = await openProjectWith([
    ...STAYING,
    theirs,
    elsewhere('ours', EMAIL),
    elsewhere('other', stranger),
    service('new'),
  ]);
  declareAfresh(cloud, ...STAYING, theirs, service('new', {}, {}, PINS_OLD));
  expect(deletedBy(await cloud.plan('--prune'))).toEqual([`serviceAccount:${stranger}`]);
});

it('holds what the pinned revision of a worker pool may use', async () => {
  const name = `${PROJECT}/locations/europe-west1/workerPools/worker`;
  const pool = (image: string, fields = {}) =>
    google('worker', 'run.workerPools.ensure', { name, template: { containers: [{ image }] }, ...fields });
  const cloud = await openProjectWith([secret('old'), pool('shop/worker:1')]);
  const split = { type: 'INSTANCE_SPLIT_ALLOCATION_TYPE_REVISION', revision: 'worker-old', percent: 100 };
  declareAfresh(cloud, pool('shop/worker:2', { instanceSplits: [split] }));
  expect(deletedBy(await cloud.plan('--prune'))).toEqual([]);
  declareAfresh(cloud, pool('shop/worker:2'));
  expect(deletedBy(await cloud.plan('--prune'))).toEqual(['old']);
});

it('leaves what a pinned revision may use out of a clean-up', async () => {
  const cloud = await pinnedToOld();
  const { stdout } = await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean.yaml']);
  expect(stdout.replace(/\s+/g, ' ')).toContain('needed by app, whose pinned revision may use it');
  expect(deletedBy(await cloud.planOf('clean.yaml'))).toEqual(['user:ann@acme.example']);
});

it('holds what the pinned revision of a protected service may use, when the service leaves the playbook', async () => {
  const cloud = await pinnedToOld({ protect: true });
  declareAfresh(cloud, ...STAYING);
  expect(deletedBy(await cloud.plan('--prune'))).toEqual(['user:ann@acme.example']);
});

it('keeps the grants of a pruned service that could not be deleted, or that is protected', async () => {
  const cloud = await viewing();
  declareAfresh(cloud, ...STAYING);
  refuseOnce(cloud, 'DELETE', '/services/app');
  expectExit(await cloud.converge('--prune'), 6);
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toHaveLength(1);

  await applySteps(cloud, [...STAYING, service('new', { protect: true })]);
  declareAfresh(cloud, ...STAYING);
  expectExit(await cloud.converge('--prune'), 2);
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toHaveLength(1);
});

it('makes a delete step wait too', async () => {
  const cloud = await openProjectWith([...STAYING, ...NEEDED, service('old')]);
  const input = { project_id: 'acme-logs', role: 'roles/viewer', member: `serviceAccount:${EMAIL}` };
  const revoke = google('revoke', 'cloudresourcemanager.projects.iam.remove_binding', input);
  declareAfresh(cloud, revoke, ...STAYING, service('new'));
  expect(stepAt((await cloud.plan('--target', 'revoke')).plan, 'revoke').change).toBe('blocked');
  refuseOnce(cloud, 'PATCH', '/services/app');
  expect(stepAt((await cloud.converge()).report, 'revoke').outcome).toBe('blocked');
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toHaveLength(1);
  expect(stepAt((await cloud.converge()).report, 'revoke').outcome).toBe('deleted');
});

it('leaves what an outdated service needs out of a clean-up', async () => {
  const cloud = await running();
  declareAfresh(cloud, ...STAYING, service('new'));
  await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean.yaml']);
  const { plan } = await cloud.planOf('clean.yaml');
  expect(plan.steps.map(({ urn }) => urn?.split('/').at(-1)).sort()).toEqual(['unrelated', 'user:ann@acme.example']);
});

it('keeps an address that a record names by its number when the update of the record fails', async () => {
  const address = google('ip', 'compute.addresses.ensure', {
    name: `${PROJECT}/global/addresses/old`,
    address: '203.0.113.7',
  });
  const zone = google('zone', 'dns.managedZones.ensure', {
    project: 'acme-logs',
    name: 'acme',
    dnsName: 'acme.example.',
  });
  const place = { project: 'acme-logs', zone: 'acme', name: 'acme.example.', type: 'A', ttl: 60 };
  const record = (ip: string) => google('record', 'dns.managedZones.rrsets.ensure', { ...place, rrdatas: [ip] });
  const cloud = await openProjectWith([address, zone, record('203.0.113.7')]);
  declareAfresh(cloud, zone, record('203.0.113.8'));
  refuseOnce(cloud, 'PATCH', '/rrsets/');
  expectExit(await cloud.converge('--prune'), 6);
  expect(liveNames(cloud)).toContain('addresses/old');
});

it('keeps a resource that a dropped field still names', async () => {
  const dead = google('dead', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/dead` });
  const subscription = (more = {}, tool = {}) =>
    google(
      'sub',
      'pubsub.subscriptions.ensure',
      { name: `${PROJECT}/subscriptions/sub`, topic: `${PROJECT}/topics/unrelated`, ...more },
      tool,
    );
  const cloud = await openProjectWith([
    topic,
    dead,
    subscription({ deadLetterPolicy: { deadLetterTopic: `${PROJECT}/topics/dead` } }),
  ]);
  declareAfresh(cloud, topic, subscription());
  await cloud.converge();
  refuseOnce(cloud, 'PATCH', '/subscriptions/sub');
  expect((await cloud.converge('--prune')).code).not.toBe(0);
  expect(liveNames(cloud)).toContain('topics/dead');
});
