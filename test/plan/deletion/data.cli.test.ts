import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Cloud, expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { folder, google, project, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';

const SQL = `${PROJECT}/instances/main`;
const FREE = { protect: false };
const GUARDED = { settings: { deletionProtectionEnabled: true } };
const instance = (tool = {}, fields = {}) =>
  google('main', 'sqladmin.instances.ensure', { name: SQL, ...fields }, tool);
const database = (tool = {}) =>
  google('orders', 'sqladmin.instances.databases.ensure', { name: `${SQL}/databases/orders` }, tool);
const user = (tool = {}) => google('app', 'sqladmin.instances.users.ensure', { name: `${SQL}/users/app` }, tool);
const topic = (id: string, ...depends_on: string[]) =>
  google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` }, {}, { depends_on });
const grant = (resource: string, step = 'ann') =>
  google(step, 'iam.bindings.ensure', { resource, role: 'roles/viewer', member: `user:${step}@acme.example` });
const secret = (tool = {}, name = `${PROJECT}/secrets/db`) =>
  google('secret', 'secretmanager.secrets.ensure', { name, replication: { automatic: {} } }, tool);

async function given(...steps: Step[]): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, steps);
  return cloud;
}

const freeWithUser = rewinding(() => given(instance(FREE), user()));

/** Plans and confirms. `deleted` has the last word of each DELETE's path, in order. */
async function remove(cloud: Cloud, how: 'destroy' | 'prune', ...staying: Step[]) {
  if (how === 'prune') cloud.declare([topic('other'), ...staying]);
  const flags = ['playbook.yaml', ...(how === 'prune' ? ['--prune'] : []), '--format', 'json'];
  const { stdout } = await cloud.run([how === 'prune' ? 'plan' : how, ...flags]);
  cloud.resetRequests();
  const { code } = await cloud.run([how === 'prune' ? 'apply' : how, ...flags, '--confirm', JSON.parse(stdout).digest]);
  const deleted = cloud.writes.filter((one) => one.startsWith('DELETE')).map((one) => one.split('/').at(-1));
  return { code, deleted, stdout };
}

async function byHand({ emulator }: Cloud, method: string, name: string, body: object): Promise<void> {
  const headers = {
    authorization: 'Bearer other',
    'content-type': 'application/json',
    'x-forwarded-host': 'sqladmin.googleapis.com',
  };
  const { status } = await fetch(`${emulator.url}/v1/${name}`, { method, headers, body: JSON.stringify(body) });
  expect(status).toBe(200);
}

const BOTH = ['destroy', 'prune'] as const;

const allProtected = rewinding(() => given(instance(), database(), user()));

it.each(BOTH)('%s keeps a data store and its contents by default', async (how) => {
  expect(await remove(await allProtected(), how)).toMatchObject({ code: 2, deleted: [] });
});

const freeInstance = rewinding(() => given(instance(FREE), database(), user()));

it.each(BOTH)('%s keeps the parent of protected data, with its other contents', async (how) => {
  expect(await remove(await freeInstance(), how)).toMatchObject({ code: 2, deleted: [] });
});

const freeDatabase = rewinding(() => given(instance(), database(FREE), user()));

it.each(BOTH)('%s deletes released contents of a kept store', async (how) => {
  expect((await remove(await freeDatabase(), how)).deleted).toEqual(['orders']);
});

const allFree = rewinding(() => given(instance(FREE), user(), database(FREE)));

it.each(BOTH)('%s deletes databases before users, and names undeclared data', async (how) => {
  const cloud = await allFree();
  await byHand(cloud, 'POST', `${SQL}/databases`, { name: 'by-hand' });
  const { stdout, ...end } = await remove(cloud, how);
  expect(end).toEqual({ code: 0, deleted: ['orders', 'users', 'main'] });
  expect(stdout).toContain('databases/by-hand');
});

it.each(BOTH)('%s respects deletion protection that was turned on by hand', async (how) => {
  const cloud = await freeWithUser();
  await byHand(cloud, 'PATCH', SQL, GUARDED);
  const { stdout, ...end } = await remove(cloud, how);
  expect(end).toEqual({ code: 2, deleted: [] });
  expect(stdout).toContain('Turn settings.deletionProtectionEnabled off');
});

it('leaves a guarded store and its contents out of a clean-up', async () => {
  const cloud = await given(instance(FREE), user(), topic('old'));
  await byHand(cloud, 'PATCH', SQL, GUARDED);
  cloud.declare([topic('other')]);
  await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean.yaml']);
  expect((await cloud.planOf('clean.yaml')).plan.steps).toMatchObject([{ action: 'google.pubsub.topics.delete' }]);
});

it.each([
  ['default protection', null, [instance(), database()]],
  ["Google's protection", 'protected', [instance(FREE, GUARDED)]],
  ['protect: true on its data', 'protected', [instance(), database({ protect: true })]],
])('a delete step under %s is held as %s', async (_, held, steps) => {
  const cloud = await given(...steps);
  cloud.declare([google('main', 'sqladmin.instances.delete', { name: SQL })]);
  expect(stepAt((await cloud.plan()).plan, 'main')).toMatchObject({ change: 'delete', held });
});

describe("a project's delete and the deletion protection of an instance in it", () => {
  const shop = project('shop', { project_id: 'acme-shop', parent: ORG }, FREE);
  const name = 'projects/acme-shop/instances/main';
  const shopWithInstance = rewinding(() => given(shop, instance(FREE, { name })));

  it.each([
    ['on', 'protected', GUARDED],
    ['off', null, {}],
  ])('declared %s: the delete step is held as %s', async (_, held, fields) => {
    const cloud = await given(shop, instance(FREE, { name, ...fields }));
    cloud.declare([google('shop', 'cloudresourcemanager.projects.delete', { project_id: 'acme-shop' })]);
    expect(stepAt((await cloud.plan()).plan, 'shop')).toMatchObject({ change: 'delete', held });
  });

  it.each(BOTH)('turned on by hand: %s keeps the project', async (how) => {
    const cloud = await shopWithInstance();
    await byHand(cloud, 'PATCH', name, GUARDED);
    expect(await remove(cloud, how)).toMatchObject({ code: 2, deleted: [] });
  });

  it.each([
    ['on', `needed by google:sqladmin:instances:${name}, which is protected`, GUARDED],
    ['off', null, {}],
  ])('turned %s by hand in another stack: destroy holds the project as %s', async (_, held, fields) => {
    const cloud = await given(shop);
    await applySteps(cloud, [instance(FREE, { name })], { stack: 'data' });
    await byHand(cloud, 'PATCH', name, fields);
    cloud.declare([shop]);
    const { stdout } = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
    expect(JSON.parse(stdout).steps).toMatchObject([{ change: 'delete', held }]);
  });
});

it('keeps a user whose declared instance got deletion protection by hand', async () => {
  const cloud = await freeWithUser();
  await byHand(cloud, 'PATCH', SQL, GUARDED);
  expect(await remove(cloud, 'prune', instance(FREE))).toMatchObject({ code: 2, deleted: [] });
});

const DISK = `${PROJECT}/zones/z/disks/data`;
const MACHINE = `${PROJECT}/zones/z/instances/vm`;
const disk = (tool = {}) => google('disk', 'compute.disks.ensure', { name: DISK }, tool);
const machine = (fields: object, tool = {}) =>
  google('vm', 'compute.instances.ensure', { name: MACHINE, ...fields }, tool);
const attached = (autoDelete: boolean) => ({ disks: [{ source: DISK, autoDelete }] });

it.each([
  ['whose disk outlives it', ['vm'], [disk(), machine(attached(false))]],
  ['with an autoDelete disk', [], [disk(FREE), machine(attached(true))]],
  ['that would take a protected disk along', [], [disk(), machine(attached(true), FREE)]],
])('destroy of a machine %s deletes %j', async (_, deleted, steps) => {
  expect((await remove(await given(...steps), 'destroy')).deleted).toEqual(deleted);
});

it.each([
  [`//secretmanager.googleapis.com/${PROJECT}/secrets/db`, secret()],
  [`//compute.googleapis.com/${MACHINE}`, machine({ deletionProtection: true })],
])('prunes a grant on the declared %s', async (resource, parent) => {
  const cloud = await given(parent, grant(resource));
  expect((await remove(cloud, 'prune', parent)).code).toBe(0);
  expect(cloud.writes.join()).toContain('setIamPolicy');
});

it('keeps the project of protected data, and lists released data under its delete', async () => {
  const shop = project('shop', { project_id: 'acme-shop', parent: ORG }, FREE);
  const name = 'projects/acme-shop/secrets/db';
  const cloud = await given(shop, secret({}, name));
  expect((await remove(cloud, 'destroy')).deleted).toEqual([]);
  await applySteps(cloud, [shop, secret(FREE, name)]);
  const { code, stdout } = await remove(cloud, 'destroy');
  expect(code).toBe(0);
  expect(stdout).toContain(`also deletes the data in google:secretmanager:secrets:${name}`);
});

it('deletes a released store with its contents, in a project that other data keeps', async () => {
  const shop = project('shop', { project_id: 'acme-shop', parent: ORG }, FREE);
  const name = 'projects/acme-shop/instances/main';
  const app = google('app', 'sqladmin.instances.users.ensure', { name: `${name}/users/app` });
  const cloud = await given(shop, secret({}, 'projects/acme-shop/secrets/db'), instance(FREE, { name }), app);
  expect((await remove(cloud, 'destroy')).deleted).toEqual(['users', 'main']);
});

it("does not take another service's instance of the same name for the parent", async () => {
  const spanner = google('spanner', 'spanner.instances.ensure', { name: SQL });
  expect((await remove(await given(spanner, instance(FREE), user()), 'destroy')).deleted).toEqual(['users', 'main']);
});

const onPrivateNetwork = rewinding(() => {
  const network = `${PROJECT}/global/networks/net`;
  const range = {
    name: `${PROJECT}/global/addresses/sql`,
    purpose: 'VPC_PEERING',
    addressType: 'INTERNAL',
    prefixLength: 20,
    network,
  };
  return given(
    google('net', 'compute.networks.ensure', { name: network, autoCreateSubnetworks: false }),
    google('range', 'compute.addresses.ensure', range),
    google('link', 'servicenetworking.services.connections.ensure', { network, reservedPeeringRanges: ['sql'] }),
    instance({}, { settings: { ipConfiguration: { privateNetwork: network } } }),
  );
});

it.each(BOTH)('%s keeps the private network of a protected instance', async (how) => {
  const cloud = await onPrivateNetwork();
  expect((await remove(cloud, how)).code).toBe(2);
  expect(cloud.writes.filter((one) => !one.includes('topics'))).toEqual([]);
});

it('deletes a parent whose etag moved during the slow delete of its contents', async () => {
  const name = `${PROJECT}/datasets/sales`;
  const cloud = await given(
    google('sales', 'bigquery.datasets.ensure', { name }, FREE),
    google('orders', 'bigquery.datasets.tables.ensure', { name: `${name}/tables/orders` }, FREE),
  );
  const moved = { kind: 'respond', status: 200, body: { etag: 'moved' } } as const;
  cloud.emulator.addFault({ method: 'GET', path: 'datasets/sales(\\?|$)', nth: 3, action: moved });
  cloud.resetRequests();
  const start = Date.now();
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => start + 60_000 * cloud.writes.length);
  onTestFinished(() => clock.mockRestore());
  expect(await remove(cloud, 'destroy')).toMatchObject({ code: 0, deleted: ['orders', 'sales'] });
});

it('prunes and cleans up in the order of recorded dependencies', async () => {
  const cloud = await given(topic('bbb'), topic('aaa', 'bbb'), topic('ccc', 'aaa'));
  cloud.declare([topic('other')]);
  await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean.yaml']);
  expect((await cloud.planOf('clean.yaml')).plan.steps.map(({ urn }) => urn?.slice(-3))).toEqual(['ccc', 'aaa', 'bbb']);
  expect((await remove(cloud, 'prune')).deleted).toEqual(['ccc', 'aaa', 'bbb']);
});

it('records nothing for a new dependency alone', async () => {
  const cloud = await given(topic('aaa'), topic('bbb'));
  cloud.declare([topic('aaa'), topic('bbb', 'aaa')]);
  expect(stepAt((await cloud.plan()).plan, 'bbb').record).toBeNull();
});

it('revokes a grant after the resource that depended on it, while its policy gains another', async () => {
  const resource = `//pubsub.googleapis.com/${PROJECT}/topics/other`;
  const cloud = await given(topic('other'), grant(resource), topic('aaa', 'ann'));
  expect((await remove(cloud, 'prune', grant(resource, 'bob'))).code).toBe(0);
  expect(cloud.writes.map((one) => one.split(/[/:]/).at(-1))).toEqual(['setIamPolicy', 'aaa', 'setIamPolicy']);
});

it('destroys a folder whose declared children name it by id', async () => {
  const outer = folder('a_outer', { parent: ORG, display_name: 'outer' }, FREE);
  const cloud = await given(outer);
  const [parent] = /folders\/\d+/.exec(cloud.readText('.infra/eventlog.jsonl')) ?? [];
  const inner = folder('inner', { parent, display_name: 'inner' }, FREE);
  await applySteps(cloud, [outer, inner, project('shop', { project_id: 'acme-shop', parent }, FREE)]);
  const { code, deleted } = await remove(cloud, 'destroy');
  expect({ code, last: `folders/${deleted[2]}` }).toEqual({ code: 0, last: parent });
});

it.each([
  ['a skipped line', '{}\n{broken\n{}\n'],
  ['an invalid fact', '{"provider_fact":{"urn":"google:x","protect":true}}\n'],
])('deletes nothing while a log has %s', async (_, text) => {
  const cloud = await given(topic('aaa'));
  cloud.writeText('theirs.jsonl', text);
  cloud.declare([topic('other')]);
  const logs = ['--read-eventlog', 'theirs.jsonl', '--skip-invalid'];
  expectExit(await cloud.converge('--prune', ...logs), 5);
  expect(cloud.writes.filter((one) => one.startsWith('DELETE'))).toEqual([]);
  expect(cloud.writes.at(-1)).toContain('topics/other');
  expectExit(await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean.yaml', ...logs]), 5);
});
