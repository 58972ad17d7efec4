import { expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google, grant } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import {
  declareAfresh,
  deletedBy,
  EMAIL,
  liveNames,
  NEEDED,
  PINS_OLD,
  refuseOnce,
  role,
  SERVICE,
  STAYING,
  secret,
  service,
  topic,
  UNRELATED,
} from '../../support/scenes/running-service.ts';

const running = rewinding(() => openProjectWith([...STAYING, ...NEEDED, ...UNRELATED, service('old')]));
const viewing = rewinding(() => openProjectWith([...STAYING, role('viewer'), service('new')]));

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
  expect(applied.stdout).toContain(flags.length > 0 ? 'Apply that update first' : 'The update of app is held');
});

it('holds what a service needs while its update is blocked', async () => {
  const cloud = await running();
  declareAfresh(cloud, ...STAYING, service('new'));
  cloud.deny('/services/app');
  const { stdout } = await cloud.converge('--prune');
  expectOnlyLeaverGone(cloud);
  expect(stdout).toContain('needed by app until its update, which is blocked');
});

it('holds the former dependency of a resource whose update is not selected', async () => {
  const user = (team: string) =>
    google('app', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/app`, labels: { team } });
  const cloud = await openProjectWith([secret('old'), topic, { ...user('old'), depends_on: ['old'] }]);
  declareAfresh(cloud, user('new'));
  expect(deletedBy(await cloud.plan('--prune', '--exclude', 'app'))).toEqual(['unrelated']);
});

it('holds no grant for an unselected service that was never applied', async () => {
  const cloud = await openProjectWith([...STAYING, role('viewer')]);
  declareAfresh(cloud, ...STAYING, service('new'));
  cloud.deny('/services/app');
  expect(deletedBy(await cloud.plan('--prune', '--exclude', 'app'))).toEqual([`serviceAccount:${EMAIL}`]);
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
    await cloud.converge('--no-prune');
    const [, live] = Object.entries(cloud.state.resources).find(([name]) => name.endsWith(SERVICE)) ?? [];
    const body = { ...live, terminalCondition: { type: 'Ready', state } };
    cloud.emulator.addFault({ method: 'GET', path: '/services/app$', action: { kind: 'respond', status: 200, body } });
    refuseOnce(cloud, 'PATCH', '/services/app');
    cloud.resetRequests();
    expect((await cloud.converge('--prune')).code).toBe(7);
    expectOnlyLeaverGone(cloud);
  },
);

async function pinnedToOld(tool = {}): Promise<Cloud> {
  const cloud = await openProjectWith([
    ...STAYING,
    ...NEEDED,
    role('browser', 'user:ann@acme.example'),
    service('old'),
  ]);
  declareAfresh(cloud, ...STAYING, service('new', tool, {}, PINS_OLD));
  await cloud.applied('--no-prune');
  return cloud;
}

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

  await applySteps(cloud, [...STAYING, service('new', { protect: true })], { prune: false });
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
  await cloud.converge('--no-prune');
  refuseOnce(cloud, 'PATCH', '/subscriptions/sub');
  expect((await cloud.converge('--prune')).code).toBe(6);
  expect(liveNames(cloud)).toContain('topics/dead');
});

it("prunes a delete step's user last, if a create needs that delete first", async () => {
  const [name, sub] = [`${PROJECT}/topics/dead`, `${PROJECT}/subscriptions/sub`];
  const input = { name: sub, topic: `${PROJECT}/topics/unrelated`, deadLetterPolicy: { deadLetterTopic: name } };
  const dead = google('dead', 'pubsub.topics.ensure', { name });
  const cloud = await openProjectWith([topic, dead, google('sub', 'pubsub.subscriptions.ensure', input)]);
  const next = { ...google('next', 'pubsub.topics.ensure', { name: `${name}-2` }), depends_on: ['drop'] };
  declareAfresh(cloud, topic, google('drop', 'pubsub.topics.delete', { name }), next);
  await cloud.applied('--prune');
  expect(cloud.writes).toEqual([`DELETE /v1/${name}`, `PUT /v1/${name}-2`, `DELETE /v1/${sub}`]);
});

it('keeps a resource that the condition of a declared grant names', async () => {
  const condition = { title: 'one topic', expression: `resource.name == "${PROJECT}/topics/unrelated"` };
  const viewer = grant('ann', {
    project_id: 'acme-logs',
    role: 'roles/pubsub.viewer',
    member: 'user:ann@acme.example',
    condition,
  });
  const cloud = await openProjectWith([topic, secret('old'), viewer]);
  declareAfresh(cloud, viewer);
  expect(deletedBy(await cloud.plan('--prune'))).toEqual(['old']);
});

it('keeps a database whose IP address a service has until its held update', async () => {
  const name = `${PROJECT}/instances/main`;
  const main = google('main', 'sqladmin.instances.ensure', { name }, { protect: false });
  const app = (host: string, tool = {}) => {
    const containers = [{ image: 'shop/app', env: [{ name: 'DB_HOST', value: host }] }];
    return google('app', 'run.services.ensure', { name: SERVICE, template: { containers } }, tool);
  };
  const cloud = await openProjectWith([main]);
  const { ipAddresses } = Object(await cloud.outOfBand('GET', `/v1/${name}`, undefined, 'sqladmin'));
  await applySteps(cloud, [main, app(ipAddresses[0].ipAddress)]);
  declareAfresh(cloud, app('db.example', { dry_run: true }));
  expect(deletedBy(await cloud.plan('--prune'))).toEqual([]);
});
