import { describe, expect, test } from 'vitest';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { planned } from '../../../support/yandex-services/documented.ts';
import {
  CLOUD_ID,
  census,
  changes,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  settled,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { APP } from '../support/services.ts';

describe('replacement', () => {
  test('a grant with another role is not left behind', async () => {
    const steps = only(EVERYTHING, 'account', 'editor');
    const cloud = await openServices(steps);
    declareServices(cloud, edited(steps, { editor: { role: 'viewer' } }));
    expect(await changes(cloud)).toEqual({ editor: 'blocked' });
    await settled(cloud, '--replace', 'editor');
    expect(cloud.fake.state().grants[FOLDER]?.map(({ role }) => role)).toEqual(['viewer']);
  });

  test('a replaced container gets its grants again', async () => {
    const cloud = await openServices({
      ...APP,
      public: ['iam.grant', { role: 'viewer', subject: 'system:allUsers', container_dependency: 'app' }],
    });
    await settled(cloud, '--replace', 'app');
    expect(cloud.fake.state().grants[theOne(cloud, 'serverless container').id]).toHaveLength(1);
  });
});

describe('deletion', () => {
  test("other people's grants stay, and so does one that was there before", async () => {
    const cloud = await openYcWithKnobs();
    const theirs = [
      { role: 'admin', subject: 'userAccount:aje1' },
      { role: 'viewer', subject: 'group:aje2' },
    ];
    cloud.fake.change(({ grants }) => Object.assign(grants, { [FOLDER]: theirs }));
    const grant = (role: string) => ['iam.grant', { role, subject: 'group:aje2', folder_id: FOLDER }] as const;
    declareServices(cloud, { found: grant('viewer'), made: grant('editor') });
    await cloud.applied();
    await destroy(cloud);
    expect(cloud.fake.state().grants[FOLDER]).toEqual(theirs);
  });
});

test('a plan names the role that a grant gives, and a grant to everybody', async () => {
  const cloud = await openYcWithKnobs();
  const grant = (subject: string) => ['iam.grant', { role: 'viewer', subject, folder_id: FOLDER }] as const;
  declareServices(cloud, { group: grant('group:aje2'), world: grant('system:allUsers') });
  expect((await cloud.plan()).plan.steps).toMatchObject([{ dangers: ['role-gained'] }, { dangers: ['public-access'] }]);
});

test('a grant on a registry of another folder is planned from either folder', async () => {
  const other = 'b1gexamplefolder0002';
  const cloud = await openServices(only(EVERYTHING, 'registry'));
  const { id } = theOne(cloud, 'cloud-registry v0 registry');
  cloud.fake.change(({ folders, services }) => {
    const [first] = Object.values(folders);
    if (first !== undefined) folders[other] = { ...first, id: other, name: 'other' };
    const registry = services['cloud-registry v0 registry']?.[id];
    Object.assign(registry ?? {}, { folderId: other, row: { ...registry?.row, folder_id: other } });
  });
  const input = { role: 'viewer', subject: 'system:allUsers', registry_id: id };
  declareServices(cloud, { pull: ['iam.grant', input] });
  expect(await planned(cloud, 'pull')).toBe('create');
  declareServices(cloud, { pull: ['iam.grant', input, { settings: { folder_id: other } }] });
  expect(await planned(cloud, 'pull')).toBe('create');
});

const ON_CLOUD = only(EVERYTHING, 'account', 'auditor');
const bindingsOf = (cloud: YcCloud) => cloud.fake.state().grants[CLOUD_ID]?.map(({ role }) => role);

test("a grant on the cloud comes and goes beside other people's, and drift names who removed it", async () => {
  const cloud = await openServices(ON_CLOUD);
  const binding = (verb: string, role: string, subject: string) =>
    cloud.yc(
      'resource-manager',
      'cloud',
      `${verb}-access-binding`,
      '--id',
      CLOUD_ID,
      '--role',
      role,
      '--subject',
      subject,
      '--async',
    );
  await binding('add', 'admin', 'userAccount:aje1');
  await binding('remove', 'auditor', `serviceAccount:${theOne(cloud, 'iam service-account').id}`);
  const { code, stdout } = await cloud.run(['drift', 'playbook.yaml', '--who', '--grants', '--format', 'json']);
  expect(code).toBe(2);
  for (const text of ['cloud remove-access-binding', 'userAccount:aje1']) expect(stdout).toContain(text);
  await settled(cloud);
  expect(bindingsOf(cloud)).toEqual(['admin', 'auditor']);
  declareServices(cloud, only(EVERYTHING, 'account'));
  await cloud.applied('--prune');
  expect(census(cloud)).toMatchObject({ grants: 1 });
});

test("a grant on another cloud than the folder's is blocked", async () => {
  const cloud = await openServices(only(EVERYTHING, 'account'));
  declareServices(cloud, edited(ON_CLOUD, { auditor: { cloud_id: 'b1gothercloud0000001' } }));
  expect((await cloud.plan()).stdout).toContain('SCOPE_MISMATCH');
  expect(writesOf(cloud)).toEqual([]);
});

test('a guard that pins a folder refuses a grant on its cloud', async () => {
  const cloud = await openYcWithKnobs();
  const [kind = '', input = {}] = ON_CLOUD['auditor'] ?? [];
  declareServices(cloud, { ...ON_CLOUD, auditor: [kind, input, { guard: { require_folder: FOLDER } }] });
  expect((await cloud.run(['plan', 'playbook.yaml'])).stderr).toContain('grants on a whole cloud');
});

test('no delete is titled by its folder, and that of a grant has its role', async () => {
  const cloud = await openServices(EVERYTHING);
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml']);
  const titles = stdout.split('\n').filter((line) => line.startsWith('- '));
  expect(titles.filter((line) => line.includes(`of ${FOLDER}`) || line.includes('?'))).toEqual([]);
  expect(titles.join('\n')).toMatch(/editor: .*delete grant of editor/);
});
