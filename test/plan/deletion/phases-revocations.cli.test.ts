// Which revocations wait for a broken deployment, and which go all the same.
import { expect, it } from 'vitest';
import { type Cloud, codesOf, stepAt } from '../../support/cloud/google.ts';
import * as keys from '../../support/cloud/keys.ts';
import { google, grant, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { declareOrNothing } from '../../support/scenes/removing.ts';

const UNREADY = { until: '{{ resource.labels.ready }}', timeout: '1s' };
const ANN = 'user:ann@acme.example';
const nameOf = (id: string) => `${PROJECT}/locations/europe-west1/services/${id}`;
const emailOf = (id: string) => `${id}-robot@acme-logs.iam.gserviceaccount.com`;
const memberOf = (id: string) => `serviceAccount:${emailOf(id)}`;
const account = (id: string) =>
  google(id, 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: `${id}-robot` });
const role = (name: string, member: string, input = {}) =>
  grant(name, { project_id: 'acme-logs', role: `roles/${name}`, member, ...input });

function service(id: string, args: readonly string[] = [], template = {}, tool = {}): Step {
  const containers = [{ image: 'shop/app', args: ['serve', ...args] }];
  return google(id, 'run.services.ensure', { name: nameOf(id), template: { containers, ...template } }, tool);
}

const runningAs = (id: string, tool = {}) => service('web', [], { serviceAccount: emailOf(id) }, tool);

function invoker(step: string, id: string, member: string): Step {
  const resource = `//run.googleapis.com/${nameOf(id)}`;
  return google(step, 'iam.bindings.ensure', { resource, role: 'roles/run.invoker', member });
}

const policyOf = async (cloud: Cloud, id: string) =>
  JSON.stringify(await cloud.outOfBand('GET', `/v2/${nameOf(id)}:getIamPolicy`, undefined, 'run'));

async function pruneWhileWebFails(cloud: Cloud, steps: readonly Step[]): Promise<void> {
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
  cloud.emulator.addFault({ method: 'PATCH', path: '/services/web', action: { kind: 'respond', status: 400, body } });
  declareOrNothing(cloud, steps);
  expect(stepAt((await cloud.converge('--prune')).report, 'web').outcome).toBe('failed');
}

it.each([
  ['goes if nothing reads its secret', [], 0],
  ['waits if the service reads its secret', [`${PROJECT}/secrets/partner/versions/1`], 1],
])('a stored key %s, when a deployment fails', async (_, args, left) => {
  const cloud = await openProjectWith([...keys.storedKey(1), service('web', args)]);
  await pruneWhileWebFails(cloud, [keys.account, keys.secret, service('web', ['v2'])]);
  expect(keys.liveKeys(cloud)).toHaveLength(left);
});

it('a leaver goes although a pruned resource depended on the grant', async () => {
  const topic = google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/old` });
  const cloud = await openProjectWith([role('viewer', ANN), { ...topic, depends_on: ['viewer'] }, service('web')]);
  await pruneWhileWebFails(cloud, [service('web', ['v2'])]);
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toEqual([]);
});

it('an old service stays public while it waits for phase one, but loses a leaver', async () => {
  const open = (id: string) => [service(id), invoker(`${id}_all`, id, 'allUsers')];
  const cloud = await openProjectWith([...open('old'), invoker('ann', 'old', ANN), ...open('closing'), service('web')]);
  await pruneWhileWebFails(cloud, [service('closing'), service('web', ['v2'])]);
  expect(await policyOf(cloud, 'old')).toContain('allUsers');
  expect(await policyOf(cloud, 'old')).not.toContain(ANN);
  expect(await policyOf(cloud, 'closing')).not.toContain('allUsers');
});

it("a service that is kept for another stack's caller stays public, as the plan says", async () => {
  const base = [service('api'), invoker('all', 'api', 'allUsers')];
  const cloud = await openProjectWith(base);
  await applySteps(cloud, [service('web', [nameOf('api')], {}, { protect: true })], { stack: 'app' });
  declareOrNothing(cloud, base);
  const { stdout } = await destroyAll(cloud);
  expect(await policyOf(cloud, 'api')).toContain('allUsers');
  expect(stdout).toContain('STAYS_PUBLIC');
  expect(stdout).toContain('infra plan <its playbook> --stack app');
});

it('in a retry, an unready service delays only the roles of the account that it has left', async () => {
  const accounts = [account('old'), account('new'), account('ci')];
  const cloud = await openProjectWith([
    ...accounts,
    role('viewer', memberOf('old')),
    role('editor', memberOf('ci')),
    runningAs('old'),
  ]);
  declareOrNothing(cloud, [...accounts, runningAs('new', UNREADY)]);
  await cloud.converge('--no-prune');
  declareOrNothing(cloud, [...accounts, service('web', ['v2'], { serviceAccount: emailOf('new') }, UNREADY)]);
  await cloud.converge('--no-prune');
  await cloud.converge('--prune');
  expect(cloud.membersOf(PROJECT, 'roles/editor')).toEqual([]);
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toEqual([memberOf('old')]);
});

it("an account's membership waits until its service has moved", async () => {
  const group = google('apps', 'cloudidentity.groups.ensure', {
    parent: 'customers/C01234567',
    groupKey: { id: 'apps@acme.example' },
    labels: { 'cloudidentity.googleapis.com/groups.discussion_forum': '' },
  });
  const steps = (id: string) => [
    account(id),
    group,
    google('member', 'cloudidentity.groups.memberships.ensure', {
      parent: '{{ steps.apps.resource.name }}',
      preferredMemberKey: { id: emailOf(id) },
    }),
    runningAs(id),
  ];
  const cloud = await openProjectWith(steps('old'));
  await pruneWhileWebFails(cloud, steps('new'));
  expect(cloud.writes.filter((one) => one.startsWith('DELETE'))).toEqual([]);
});

it("the default account's role waits until a service that names no account has moved", async () => {
  const cloud = await openProjectWith([service('web')]);
  const { name } = Object(await cloud.outOfBand('GET', `/v3/${PROJECT}`));
  const member = `serviceAccount:${name.replace('projects/', '')}-compute@developer.gserviceaccount.com`;
  await applySteps(cloud, [service('web'), role('viewer', member)]);
  await pruneWhileWebFails(cloud, [account('new'), runningAs('new')]);
  expect(cloud.membersOf(PROJECT, 'roles/viewer')).toEqual([member]);
});

it('advises no delete step for a role that a held service needs, since that would be blocked', async () => {
  const steps = (id: string, tool = {}) => [
    account('old'),
    account('new'),
    role('viewer', memberOf(id), { authoritative: 'roles' }),
    runningAs(id, tool),
  ];
  const cloud = await openProjectWith(steps('old'));
  declareOrNothing(cloud, steps('new', { reconcile: 'report' }));
  const { stdout } = await cloud.plan();
  expect(stdout).toContain('needed by web until its update');
  expect(stdout).not.toContain('delete step');
});

it('warns when it prunes the predecessor of an unready resource that only reports', async () => {
  const cloud = await openProjectWith([service('one')]);
  const renamed = (tool: object) => [{ ...service('two', [], {}, tool), step: 'one' }];
  declareOrNothing(cloud, renamed({}));
  await cloud.converge('--no-prune');
  const codes = async (tool: object) => {
    declareOrNothing(cloud, renamed(tool));
    const { plan } = await cloud.plan('--prune');
    return codesOf(stepAt(plan, `google:run:services:${nameOf('one')}`).diagnostics);
  };
  expect(await codes({ ...UNREADY, reconcile: 'report' })).toContain('SUCCESSOR_NOT_READY');
  expect(await codes(UNREADY)).not.toContain('SUCCESSOR_NOT_READY');
});

it('destroy leaves its roles to an account that stays for an excluded service', async () => {
  const web = service('web', [], { serviceAccount: '{{ steps.blue.resource.email }}' });
  const cloud = await openProjectWith([account('blue'), role('viewer', memberOf('blue')), web]);
  const destroy = async (...flags: readonly string[]) => await cloud.json('destroy', 'playbook.yaml', ...flags);
  expect(stepAt(await destroy('--exclude', 'web'), 'viewer')).toMatchObject({
    held: expect.stringContaining('needed by'),
  });
  expect(stepAt(await destroy('--target', 'viewer'), 'viewer')).toMatchObject({ change: 'delete', held: null });
});
