import { expect, it } from 'vitest';
import { ORG, stepAt } from '../../support/cloud/google.ts';
import { google, project } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { BOTH, database, FREE, GUARDED, grant, instance, remove, SQL, user } from '../../support/scenes/data-stores.ts';
import { service } from '../../support/scenes/users-of-topics.ts';

const secret = (tool = {}, name = `${PROJECT}/secrets/db`) =>
  google('secret', 'secretmanager.secrets.ensure', { name, replication: { automatic: {} } }, tool);

const allProtected = rewinding(() => openProjectWith([instance(), database(), user()]));

it.each(BOTH)('%s keeps a data store and its contents by default', async (how) => {
  expect(await remove(await allProtected(), how)).toMatchObject({ code: 2, deleted: [] });
});

const freeInstance = rewinding(() => openProjectWith([instance(FREE), database(), user()]));

it.each(BOTH)('%s keeps the parent of protected data, with its other contents', async (how) => {
  expect(await remove(await freeInstance(), how)).toMatchObject({ code: 2, deleted: [] });
});

const freeDatabase = rewinding(() => openProjectWith([instance(), database(FREE), user()]));

it.each(BOTH)('%s deletes released contents of a kept store', async (how) => {
  expect((await remove(await freeDatabase(), how)).deleted).toEqual(['orders']);
});

it('destroy keeps the contents of a store that the stack only found', async () => {
  const cloud = await openProject();
  await cloud.outOfBand('POST', `/v1/${PROJECT}/instances`, { name: 'main' }, 'sqladmin');
  await applySteps(cloud, [instance(FREE), user()]);
  expect(await remove(cloud, 'destroy')).toMatchObject({ code: 2, deleted: [] });
});

it('a prune keeps the grants of a released store that is still in use', async () => {
  const name = `${PROJECT}/secrets/db`;
  const reader = service('web', name);
  const cloud = await openProjectWith([secret(FREE), grant(`//secretmanager.googleapis.com/${name}`), reader]);
  expect(await remove(cloud, 'prune', reader)).toMatchObject({ code: 2, deleted: [] });
  expect(cloud.writes.join()).not.toContain('setIamPolicy');
});

it.each([
  ['default protection', null, [instance(), database()]],
  ["Google's protection", 'protected', [instance(FREE, GUARDED)]],
  ['protect: true on its data', 'protected', [instance(), database({ protect: true })]],
])('a delete step under %s is held as %s', async (_, held, steps) => {
  const cloud = await openProjectWith(steps);
  cloud.declare([google('main', 'sqladmin.instances.delete', { name: SQL })]);
  expect(stepAt((await cloud.plan()).plan, 'main')).toMatchObject({ change: 'delete', held });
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
  expect((await remove(await openProjectWith(steps), 'destroy')).deleted).toEqual(deleted);
});

it('destroy keeps a machine that would take along a protected disk whose step is gone', async () => {
  const cloud = await openProjectWith([disk(), machine(attached(true), FREE)]);
  cloud.declare([machine(attached(true), FREE)]);
  expect(await remove(cloud, 'destroy')).toMatchObject({ code: 2, deleted: [] });
});

it.each([
  [`//secretmanager.googleapis.com/${PROJECT}/secrets/db`, secret()],
  [`//compute.googleapis.com/${MACHINE}`, machine({ deletionProtection: true })],
])('prunes a grant on the declared %s', async (resource, parent) => {
  const cloud = await openProjectWith([parent, grant(resource)]);
  expect((await remove(cloud, 'prune', parent)).code).toBe(0);
  expect(cloud.writes.join()).toContain('setIamPolicy');
});

it('keeps the project of protected data, and lists released data under its delete', async () => {
  const shop = project('shop', { project_id: 'acme-shop', parent: ORG }, FREE);
  const name = 'projects/acme-shop/secrets/db';
  const cloud = await openProjectWith([shop, secret({}, name)]);
  expect((await remove(cloud, 'destroy')).deleted).toEqual([]);
  await applySteps(cloud, [shop, secret(FREE, name)]);
  const { code, stdout } = await remove(cloud, 'destroy');
  expect(code).toBe(0);
  expect(stdout).toContain(`also deletes the data in google:secretmanager:secrets:${name}`);
});

it('deletes a released store with its contents, in a project that other data keeps', async () => {
  const shop = project('shop', { project_id: 'acme-shop', parent: ORG }, FREE);
  const name = 'projects/acme-shop/instances/main';
  const app = google('app', 'sqladmin.instances.users.ensure', {
    name: `${name}/users/app`,
    password: "{{ 'correct-horse-9' | secret }}",
  });
  const cloud = await openProjectWith([
    shop,
    secret({}, 'projects/acme-shop/secrets/db'),
    instance(FREE, { name }),
    app,
  ]);
  expect((await remove(cloud, 'destroy')).deleted).toEqual(['main']);
  expect((await cloud.plan()).plan.steps.find(({ address }) => address === 'app')?.change).toBe('create');
});

it("does not take another service's instance of the same name for the parent", async () => {
  const spanner = google('spanner', 'spanner.instances.ensure', { name: SQL });
  const { deleted, stdout } = await remove(await openProjectWith([spanner, instance(FREE), user()]), 'destroy');
  expect(deleted).toEqual(['main']);
  expect(stdout).toMatch(/delete.*Cloud SQL user/);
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
  return openProjectWith([
    google('net', 'compute.networks.ensure', { name: network, autoCreateSubnetworks: false }),
    google('range', 'compute.addresses.ensure', range),
    google('link', 'servicenetworking.services.connections.ensure', { network, reservedPeeringRanges: ['sql'] }),
    instance({}, { settings: { ipConfiguration: { privateNetwork: network } } }),
  ]);
});

it.each(BOTH)('%s keeps the private network of a protected instance', async (how) => {
  const cloud = await onPrivateNetwork();
  expect((await remove(cloud, how)).code).toBe(2);
  expect(cloud.writes.filter((one) => !one.includes('topics'))).toEqual([]);
});
