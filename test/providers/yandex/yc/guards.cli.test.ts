import { describe, expect, test } from 'vitest';
import type { ServiceKnobs } from '../../../../src/emulator/yc/options.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER, OTHER_FOLDER, outcomes, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  changes,
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const NETWORK = only(EVERYTHING, 'net', 'gateway', 'routes', 'sub');
const RECORDS = only(EVERYTHING, 'net', 'zone', 'web');
const APP: Steps = {
  app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1', environment: { A: '1' } }],
};

async function destroyProblems(cloud: YcCloud): Promise<string> {
  return (await cloud.run(['destroy', 'playbook.yaml'])).stdout.replace(/\s+/g, ' ');
}

describe('an answer that no document confirms fails closed', () => {
  const guarded = edited(only(RECORDS, 'net', 'zone'), { zone: { deletion_protection: true } });
  const bucket: Steps = { files: ['storage.bucket', { name: 'files', labels: { a: 'b' } }] };
  test.each<[string, ServiceKnobs, Steps, Steps]>([
    ['web', { lastRecordWins: true }, guarded, { ...RECORDS, ...guarded }],
    ['app', { deployInherits: true }, APP, edited(APP, { app: { environment: undefined } })],
    ['zone', { ignoresFalse: true }, guarded, edited(guarded, { zone: { deletion_protection: false } })],
    ['files', { mergesLabels: true }, bucket, edited(bucket, { files: { labels: undefined } })],
    ['registry', { upperCaseRegistry: true }, APP, { ...APP, ...only(EVERYTHING, 'registry') }],
    ['k8s', { grantsAreLate: true }, NETWORK, { ...NETWORK, ...only(EVERYTHING, 'account', 'editor', 'k8s') }],
  ])('%s with %j', async (step, services, before, after) => {
    const cloud = await openServices(before, { services });
    declareServices(cloud, after);
    expect(outcomes(await cloud.converge())[step]).toBe('uncertain');
  });

  test('a refused read does not prove a deletion', async () => {
    const cloud = await openServices(only(EVERYTHING, 'account'), { services: { missing: 'denied' } });
    expectExit(await destroy(cloud), 7);
  });
});

describe('replacement', () => {
  test("a database's owner is refused in the plan", async () => {
    const owner = ['postgresql.user', { cluster_dependency: 'pg', name: 'app' }] as const;
    const cloud = await openServices({ ...NETWORK, ...only(EVERYTHING, 'pg', 'db'), owner }, { operationPolls: 0 });
    expect((await cloud.plan('--replace', 'owner')).stdout).toContain('It owns the database shop.');
    expect(await changes(cloud, '--replace', 'owner')).toMatchObject({ owner: 'blocked' });
  });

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
  test('kinds that hold data are protected by default', async () => {
    const names = ['secret', 'kms', 'bucket', 'registry', 'folder'];
    const unreleased = Object.entries(edited(only(EVERYTHING, ...names), { kms: { deletion_protection: false } }));
    const cloud = await openServices(
      Object.fromEntries(unreleased.map(([name, [kind, input]]) => [name, [kind, input]])),
    );
    await destroy(cloud);
    expect(writesOf(cloud)).toEqual([]);
  });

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

  test("a zone with somebody else's record stays", async () => {
    const cloud = await openServices(RECORDS);
    await cloud.yc(
      'dns',
      'zone',
      'add-records',
      '--id',
      theOne(cloud, 'dns zone').id,
      '--record',
      'mail 60 A 10.0.0.9',
    );
    expect(await destroyProblems(cloud)).toContain('It contains the record set mail.shop.internal./A');
  });

  test('a folder goes only when it is empty', async () => {
    const cloud = await openServices(only(EVERYTHING, 'folder'));
    const folderId = Object.values(cloud.fake.state().folders).find(({ name }) => name === 'staging')?.id ?? '';
    const row = { name: 'theirs', folder_id: folderId };
    cloud.fake.change(({ services }) =>
      Object.assign(services, { 'storage bucket': { theirs: { id: 'theirs', folderId, row, parts: {} } } }),
    );
    expect(await destroyProblems(cloud)).toContain('The folder is not empty: storage_bucket theirs');
    cloud.fake.change(({ services }) => {
      delete services['storage bucket'];
      services['ydb database'] = { etn1: { id: 'etn1', folderId, row: { id: 'etn1' }, parts: {} } };
    });
    expect(await destroyProblems(cloud)).toContain('The folder is not empty: ydb database etn1');
  });

  test('a folder stays while one of its services cannot be listed', async () => {
    const cloud = await openServices(only(EVERYTHING, 'folder'));
    cloud.fake.addFaults({ match: 'compute snapshot list', action: { kind: 'exit' } });
    expect((await destroy(cloud)).code).not.toBe(0);
    expect(writesOf(cloud)).toEqual([]);
  });
});

test.each<[string, Steps, string]>([
  ['a grant without a target', { it: ['iam.grant', { role: 'admin', subject: 'system:allUsers' }] }, 'MISSING_KEY'],
  ['a dependency and its id', edited(NETWORK, { routes: { network_id: 'enp123' } }), 'INPUT_CONFLICT'],
  ['two steps for one record set', { ...RECORDS, twice: EVERYTHING['web'] ?? ['', {}] }, 'INVALID_VALUE'],
  ["a label of infra's", edited(NETWORK, { net: { labels: { 'infra-stack': 'x' } } }), 'INVALID_VALUE'],
  ['a Windows line end in a variable', edited(APP, { app: { environment: { A: '1\r\n2' } } }), 'INVALID_VALUE'],
  ['a name that would be a flag', { it: ['postgresql.user', { cluster_id: 'c9q1', name: '--help' }] }, 'INVALID_VALUE'],
  [
    'a grant outside the guard',
    {
      it: [
        'iam.grant',
        { role: 'admin', subject: 'group:a', folder_id: OTHER_FOLDER },
        { guard: { require_folder: FOLDER } },
      ],
    },
    'GUARD',
  ],
])('%s is refused', async (_, steps, code) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, steps);
  const ended = await cloud.run(['plan', 'playbook.yaml', '--format', 'json']);
  expect([ended.code === 0, ended.stdout]).toEqual([false, expect.stringContaining(`"${code}"`)]);
  expect(cloud.commands).toEqual([]);
});

test('explain lists the kinds, and says how each input changes', async () => {
  const cloud = await openYcWithKnobs();
  expect((await cloud.run(['explain', 'yandex.postgresql'])).stdout).toContain('yandex.postgresql.user');
  expect((await cloud.run(['explain', 'yandex.postgresql.cluster'])).stdout).toMatch(
    /disk_size_gib +integer +required, can grow/,
  );
  expect((await cloud.run(['explain', 'yandex.postgresql.cluster.hosts'])).stdout).toContain('assign_public_ip');
  expect((await cloud.run(['explain', 'yandex.vpc.subnet.route_table_id'])).stdout).toContain('instead of');
  expect((await cloud.run(['explain', 'yandex.storage.bucket.lifecycle_rules.filter'])).stdout).toContain('prefix');
  expect((await cloud.run(['explain', 'yandex.postgresql.clustre'])).stderr).toContain('yandex.postgresql.cluster');
  for (const [kind] of Object.values(EVERYTHING)) expectExit(await cloud.run(['explain', `yandex.${kind}`]), 0);
});

test.each([
  ['ERROR: unknown command "lockbox" for "yc"', 'yc lockbox'],
  ["ERROR: Unknown command 'lockbox secret list'", 'yc lockbox secret list'],
])('a yc that says %s is called too old', async (stderr, command) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, { it: ['lockbox.secret', { name: 'app' }] });
  cloud.fake.addFaults({ match: 'lockbox', action: { kind: 'exit', stderr } });
  const detail = expect.stringContaining(`has no command "${command}"`);
  expect((await cloud.plan()).plan.steps[0]).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'UNSUPPORTED', detail, hint: 'yc components update' }],
  });
});

test('a plan names the role that a grant gives, and a grant to everybody', async () => {
  const cloud = await openYcWithKnobs();
  const grant = (subject: string) => ['iam.grant', { role: 'viewer', subject, folder_id: FOLDER }] as const;
  declareServices(cloud, { group: grant('group:aje2'), world: grant('system:allUsers') });
  expect((await cloud.plan()).plan.steps).toMatchObject([{ dangers: ['role-gained'] }, { dangers: ['public-access'] }]);
});
