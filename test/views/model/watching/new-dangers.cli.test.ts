import { expect, test } from 'vitest';
import { openNightsOf } from '../../../support/ci/nights.ts';
import type { AnyCloud } from '../../../support/cloud/any-cloud.ts';
import type { Cloud } from '../../../support/cloud/google.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { openCrowdedProject, PROJECT_BINDINGS, SEARCH, sshKeyLine } from '../../../support/scenes/crowded-project.ts';
import { account, grantOnHook, openSharedFolder } from '../../../support/scenes/shared-folder.ts';
import { byHand, openShop, SHOP } from '../../../support/scenes/watching.ts';

const MAX = 'user:max@acme.example';
const MOST_LINES = 15;

const project = rewinding(async () => {
  const cloud = await openCrowdedProject();
  await cloud.report(`${SEARCH} --out old.json`);
  return cloud;
});

function grantToMax(cloud: Cloud, ...roles: readonly string[]): Promise<void> {
  const bindings = [...PROJECT_BINDINGS, ...roles.map((role) => ({ role, members: [MAX] }))];
  return byHand(cloud, 'bob', `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy: { bindings } });
}

async function newsOf(cloud: AnyCloud, command = SEARCH): Promise<string> {
  const { code, stdout } = await cloud.run(`${command} --known old.json`.split(' '), { COLUMNS: '80' });
  expect(code).toBe(2);
  return stdout;
}

function expectShort(text: string): void {
  expect(text.trimEnd().split('\n').length, text).toBeLessThanOrEqual(MOST_LINES);
}

test.each(['roles/editor', 'roles/owner'])('one new %s among 270 grants is named in 15 lines', async (role) => {
  const cloud = await project();
  await grantToMax(cloud, role);
  const text = await newsOf(cloud, `${SEARCH} --who --out news.md --out news.html`);
  expectShort(text);
  expect(text.split('\n').filter(({ length }) => length > 80)).toEqual([]);
  expect(text.includes('can grant roles')).toBe(role === 'roles/owner');
  for (const shown of [text, cloud.readText('news.md'), cloud.readText('news.html')]) {
    expect(shown).toMatch(new RegExp(`new: user:max\\S+ gains ${role}.*41 known grants.*To revoke`, 's'));
    expect(shown).toContain(`1 new finding${role === 'roles/owner' ? ' (1 administrator)' : ''}, 79 known findings`);
    expect(shown).not.toMatch(/person-|mallory/);
  }
});

const DEPLOYER = 'serviceAccount:github-actions-deployer@northwind-build-trusted.iam.gserviceaccount.com';

test('a long member and role fit in 15 lines too', async () => {
  const cloud = await project();
  await cloud.applied();
  const bindings = [...PROJECT_BINDINGS, { role: 'roles/resourcemanager.projectIamAdmin', members: [DEPLOYER] }];
  await byHand(cloud, 'bob', `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy: { bindings } });
  const text = await newsOf(cloud, `${SEARCH} --who`);
  expectShort(text);
  expect(text).toContain(DEPLOYER);
  expect(text).toMatch(/project:acme-shop\n.*\nTo revoke[^\n]*\n$/s);
});

test('a long list of news shortens no new grant', async () => {
  const cloud = await project();
  const policy = { bindings: [{ role: 'roles/viewer', members: [DEPLOYER] }] };
  for (let number = 1; number <= 20; number++)
    await byHand(cloud, 'bob', `POST pubsub v1/${SHOP}/topics/feed-${number}:setIamPolicy`, { policy });
  await byHand(cloud, 'bob', 'PUT storage storage/v1/b/acme-staging-1/iam', policy);
  expect((await newsOf(cloud)).split(DEPLOYER)).toHaveLength(22);
});

test('with --grants, a new owner is told once, and in 15 lines', async () => {
  const cloud = await openShop();
  const search = 'orphans playbook.yaml --unmanaged --grants --who';
  await grantToMax(cloud);
  await cloud.report(`${search} --out old.json`);
  await grantToMax(cloud, 'roles/owner');
  const { stdout: text } = await cloud.run(`${search} --known old.json`.split(' '));
  expectShort(text);
  expect(text).toMatch(/roles\/owner to user:max\S+ \(can grant roles\).*To revoke.*ignore:/s);
});

test('the nightly comment is as short', async () => {
  const cloud = await project();
  const { night } = await openNightsOf('github', cloud, `playbook.yaml --from ${SHOP}`);
  await night('orphans');
  await grantToMax(cloud, 'roles/editor');
  const { told } = await night('orphans');
  expect(told).toEqual([expect.stringMatching(/79 known findings.*new: user:max@.*by bob@.*41 known grants/s)]);
  expectShort(told.join());
  expect(told.join()).not.toMatch(/person-|mallory/);
});

test('several pieces of news come worst first, and JSON keeps all dangers', async () => {
  const cloud = await project();
  const send = (call: string, body: object) => byHand(cloud, 'bob', call, body);
  const setReaders = (bucket: string, ...members: string[]) =>
    send(`PUT storage storage/v1/b/${bucket}/iam`, { bindings: [{ role: 'roles/storage.objectViewer', members }] });
  await grantToMax(cloud, 'roles/browser', 'roles/owner');
  await setReaders('acme-staging-1', 'allUsers');
  await setReaders('acme-releases-1', 'allUsers', MAX);
  await send('POST storage storage/v1/b?project=acme-shop', { name: 'acme-fresh' });
  await setReaders('acme-fresh', 'user:fay@acme.example');
  const items = [{ key: 'ssh-keys', value: [1, 2, 3, 4, 5].map(sshKeyLine).join('\n') }];
  await send(`POST compute compute/v1/${SHOP}/setCommonInstanceMetadata`, { items });
  const text = await newsOf(cloud, `${SEARCH} --out next.json --out news.html`);
  expect(cloud.readText('news.html')).toMatch(/releases-1<\/b><\/code> <span class="text">is public/);
  expect(text).toMatch(/staging-1 +is public.*Public access.*roles\/owner.*roles\/browser.*releases-1 +is public/s);
  expect(text).toMatch(/new: SSH key \S+\s+4 known SSH keys/);
  expect(text).toMatch(/fay@acme.example\s+gains/);
  expect(text).toContain('5 new findings (1 public, 1 administrator, 1 SSH key)');
  expect(text).toMatch(/Look first at b\/acme-staging-1 \(public\); user:max\S+\s+\(administrator\).\n$/);
  expect(cloud.readText('next.json')).toContain('mallory');
  expect(cloud.readText('next.json')).not.toMatch(/isNew|knownDangers/);
});

test('on Yandex Cloud, one new grant is named in 15 lines too', async () => {
  const cloud = await openSharedFolder();
  const search = 'orphans playbook.yaml --unmanaged';
  await cloud.report(`${search} --out old.json`);
  await grantOnHook(cloud, 'viewer', account(13));
  const text = await newsOf(cloud, `${search} --who`);
  expectShort(text);
  expect(text).toMatch(/new: \S+13 gains viewer\s+by aje.*12 known grants.*remove-access-binding/s);
});

test("a new grant has its own author, and not the known resource's creator", async () => {
  const cloud = await openShop();
  const search = 'orphans playbook.yaml --unmanaged --who';
  await byHand(cloud, 'ann', 'POST storage storage/v1/b?project=acme-shop', { name: 'acme-old' });
  await cloud.report(`${search} --out old.json`);
  const bindings = [{ role: 'roles/storage.admin', members: [MAX] }];
  await byHand(cloud, 'bob', 'PUT storage storage/v1/b/acme-old/iam', { bindings });
  expect(await newsOf(cloud, search)).toMatch(/new: user:max.*\s+by bob@.*\n\n/);
});

test.each(['drift playbook.yaml', 'orphans playbook.yaml --unmanaged'])(
  '%s --grants is as short, at the default width',
  async (verb) => {
    const cloud = await openShop();
    await grantToMax(cloud);
    await cloud.report(`${verb} --grants --out old.json`);
    await grantToMax(cloud, 'roles/editor');
    const { stdout: text } = await cloud.run(`${verb} --grants --known old.json`.split(' '));
    expectShort(text);
    expect(text).toMatch(/user:max.*41 known findings/s);
  },
);
