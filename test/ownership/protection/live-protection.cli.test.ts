import { describe, expect, it } from 'vitest';
import { ORG, stepAt } from '../../support/cloud/google.ts';
import { google, project } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { BOTH, byHand, FREE, GUARDED, instance, remove, SQL, topic, user } from '../../support/scenes/data-stores.ts';

const freeWithUser = rewinding(() => openProjectWith([instance(FREE), user()]));

it.each(BOTH)('%s respects deletion protection that was turned on by hand', async (how) => {
  const cloud = await freeWithUser();
  await byHand(cloud, 'PATCH', SQL, GUARDED);
  const { stdout, ...end } = await remove(cloud, how);
  expect(end).toEqual({ code: 2, deleted: [] });
  expect(stdout).toMatch(/turn settings.deletionProtectionEnabled off|Enabled off and protect: false, apply/);
});

it("keeps a machine whose disk's auto-delete was turned on by hand", async () => {
  const name = 'projects/acme-logs/zones/europe-west1-b/instances/app';
  const network = 'projects/acme-logs/global/networks/main';
  const initializeParams = { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' };
  const cloud = await openProjectWith([
    google('net', 'compute.networks.ensure', { name: network }),
    google('app', 'compute.instances.ensure', {
      name,
      machineType: 'zones/europe-west1-b/machineTypes/e2-small',
      disks: [{ boot: true, deviceName: 'os', autoDelete: false, initializeParams }],
      networkInterfaces: [{ network }],
    }),
  ]);
  await cloud.outOfBand('POST', `/compute/v1/${name}/setDiskAutoDelete?deviceName=os&autoDelete=true`, {}, 'compute');
  expect(await remove(cloud, 'prune')).toMatchObject({ code: 2, deleted: [] });
});

it('leaves a guarded store and its contents out of a clean-up', async () => {
  const cloud = await openProjectWith([instance(FREE), user(), topic('old')]);
  await byHand(cloud, 'PATCH', SQL, GUARDED);
  cloud.declare([topic('other')]);
  await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean.yaml']);
  expect((await cloud.planOf('clean.yaml')).plan.steps).toMatchObject([{ action: 'google.pubsub.topics.delete' }]);
});

describe("a project's delete and the deletion protection of an instance in it", () => {
  const shop = project('shop', { project_id: 'acme-shop', parent: ORG }, FREE);
  const name = 'projects/acme-shop/instances/main';
  const shopWithInstance = rewinding(() => openProjectWith([shop, instance(FREE, { name })]));

  it.each([
    ['on', 'protected', GUARDED],
    ['off', null, {}],
  ])('declared %s: the delete step is held as %s', async (_, held, fields) => {
    const cloud = await openProjectWith([shop, instance(FREE, { name, ...fields })]);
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
    const cloud = await openProjectWith([shop]);
    // Otherwise the other stack's claim blocks the delete, whatever the protection is.
    cloud.letStacksShare();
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
