// The sweep of paths removes each input. These tests have the commands, the hints, the opt-outs and the mishaps.
import { describe, expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  MACHINE,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { openLeft } from '../../../whole-product/released/left-folder.ts';
import { FAST, WITH_CLUSTER } from '../support/services.ts';
import { KEY } from '../support/steps.ts';

const OTHER_KEY = `${KEY.slice(0, -4)}eXl5`;
const ROLE = { role: 'editor', service_account_dependency: 'account', folder_id: 'b1gexamplefolder0001' };

const database = (input: object): Steps => ({ it: ['ydb.database', { name: 'orders', ...input }] });
const account = (input: object, keys = {}): Steps => ({ it: ['iam.service_account', { name: 'app', ...input }, keys] });
const user = (input: object): Steps => ({
  ...WITH_CLUSTER,
  box: ['lockbox.secret', { name: 'db' }],
  word: ['lockbox.version', { lockbox_dependency: 'box', key: 'password', generate: {} }],
  it: ['postgresql.user', { cluster_dependency: 'pg', name: 'reader', ...input }],
});
const cluster = (input: object): Steps => ({
  ...only(WITH_CLUSTER, 'net', 'sub'),
  it: ['postgresql.cluster', { ...EVERYTHING['pg']?.[1], ...input }],
});
const machine = (input: object): Steps => ({
  ...only(MACHINE, 'net', 'gateway', 'routes', 'sub', 'boot'),
  it: [
    'compute.instance',
    {
      name: 'web',
      zone_id: 'ru-central1-a',
      cores: 2,
      memory_gib: 2,
      boot_disk_dependency: 'boot',
      subnet_dependency: 'sub',
      ssh_public_keys: [KEY],
      ...input,
    },
  ],
});

/** The flags of the updates, without those that name the resource or that every command has. */
function updates(cloud: YcCloud): readonly string[] {
  return cloud.fake
    .commands()
    .filter(({ argv }) => argv.includes('update'))
    .map(({ argv }) =>
      argv.slice(argv.findIndex((word) => /^--(cluster-)?id$/.test(word)) + 2, argv.indexOf('--profile')),
    )
    .map((flags) =>
      flags
        .filter((word) => word !== '--async')
        .map((word) => word || '""')
        .join(' '),
    );
}

/** A cloud that has `before`, and a playbook that says `after`. */
async function afterEdit(before: Steps, after: Steps, top = {}): Promise<YcCloud> {
  const cloud = await openServices(before, FAST);
  declareServices(cloud, after, top);
  return cloud;
}

async function warnings(cloud: YcCloud, ...flags: readonly string[]): Promise<readonly string[]> {
  const { plan } = await cloud.plan(...flags);
  return plan.steps.flatMap(({ diagnostics }) =>
    diagnostics.filter(({ code }) => code.startsWith('EDIT_')).map(({ code, detail }) => `${code} ${detail}`),
  );
}

test.each([
  [
    database,
    { throttling_rcu: 0 },
    expect.stringContaining('--sls-enable-throttling-rcu=false --sls-throttling-rcu 0'),
  ],
  [database, { throttling_rcu: 20 }, expect.stringContaining('rcu=false --sls-throttling-rcu 20')],
  [database, { storage_size_gib: 10 }, expect.stringContaining('--sls-storage-size 50GB')],
  [account, { description: 'Runs the shop' }, '--description ""'],
  [user, { grants: ['mdb_admin'] }, '--grants ""'],
  [user, { conn_limit: 20 }, '--conn-limit 50'],
  [cluster, { websql_access: true }, '--websql-access=false'],
])('a removed input is cleared, case %#', async (steps, input, flags) => {
  const cloud = await afterEdit(steps(input), steps({}));
  expect(await warnings(cloud)).toEqual([]);
  await settled(cloud);
  expect(updates(cloud)).toEqual([flags]);
});

test("a cleared input is nobody's afterwards, and its live value was in the digest", async () => {
  const cloud = await afterEdit(account({ description: 'Old' }), account({}));
  const describeByHand = (text: string) =>
    cloud.yc('iam', 'service-account', 'update', '--name', 'app', '--description', text);
  const { digest } = (await cloud.plan()).plan;
  await describeByHand('Newer');
  expect((await cloud.plan()).plan.digest).not.toBe(digest);
  await settled(cloud);
  await describeByHand('Ours');
  expect(await changes(cloud)).toEqual({});
});

test('drift says that the plan which undoes a change also has the removal', async () => {
  const cloud = await openServices(database({ description: 'Ours', throttling_rcu: 0 }), FAST);
  await cloud.yc('ydb', 'database', 'update', '--name', 'orders', '--description', 'Theirs');
  const adviceFor = async (input: object) => {
    declareServices(cloud, database({ description: 'Ours', ...input }));
    return (await cloud.drift()).stdout;
  };
  expect(await adviceFor({ throttling_rcu: 0 })).not.toMatch(/edit/);
  expect(await adviceFor({})).toBe(await adviceFor({ throttling_rcu: 5 }));
});

test.each([
  ['storage_size_gib', 'if removed, it becomes 50, unless that would lower a limit'],
  ['throttling_rcu', 'if removed, it goes back to its default'],
  ['deletion_protection', 'if removed, the edit stays open: that would lower a protection'],
])('explain says what becomes of %s', async (key, text) => {
  const { stdout } = await (await openYcWithKnobs()).run(['explain', `yandex.ydb.database.${key}`]);
  expect(stdout.replace(/\s+/g, ' ')).toContain(text);
});

test('a removed default is neither sent nor named', async () => {
  const cloud = await afterEdit(database({ storage_size_gib: 50, deletion_protection: false }), database({}));
  expect(await warnings(cloud)).toEqual([]);
  await settled(cloud);
  expect(updates(cloud)).toEqual([]);
});

describe.each([
  ['storage_size_gib', database, { storage_size_gib: 100 }, { storage_size_gib: 60 }],
  ['deletion_protection', database, { deletion_protection: true }, { deletion_protection: false }],
  ['login', user, { login: false }, { login: true }],
  ['password', user, { password: '{{ steps.word.value }}' }, { password: '{{ steps.word.value }}' }],
  ['postgresql_config.jit', cluster, { postgresql_config: { jit: false } }, { postgresql_config: { jit: true } }],
  ['preemptible', machine, { preemptible: true }, { preemptible: true }],
  ['ssh_public_keys', machine, { ssh_public_keys: [KEY, OTHER_KEY] }, { ssh_public_keys: [KEY, OTHER_KEY] }],
])('a removed %s stays open', (path, steps, input, value) => {
  async function opened(): Promise<YcCloud> {
    const cloud = await afterEdit(steps(input), steps({}));
    for (const _ of [1, 2]) {
      expect(await warnings(cloud)).toEqual([expect.stringContaining(`EDIT_OPEN ${path}: `)]);
      expectExit(await cloud.converge(), 2);
    }
    expect(updates(cloud)).toEqual([]);
    expect((await cloud.drift()).stdout).toContain(path);
    return cloud;
  }

  test('until it has a value', async () => {
    const cloud = await opened();
    declareServices(cloud, steps(value));
    await settled(cloud);
  });

  test('until the adoption of its hint', async () => {
    const cloud = await opened();
    const { diagnostics = [] } = (await cloud.plan()).plan.steps.find(({ address }) => address === 'it') ?? {};
    const hint = diagnostics.find(({ code }) => code === 'EDIT_OPEN')?.hint ?? '';
    await cloud.confirm(/infra (adopt .*)$/.exec(hint)?.[1] ?? hint);
    await settled(cloud);
    expect(updates(cloud)).toEqual([]);
  });
});

test('the live limit decides, and not the one that was applied', async () => {
  const cloud = await afterEdit(database({ storage_size_gib: 10 }), database({}));
  await cloud.yc('ydb', 'database', 'update', '--name', 'orders', '--sls-storage-size', '500GB');
  await cloud.converge();
  expect(theOne(cloud, 'ydb database').row).toHaveProperty(
    'serverless_database.storage_size_limit',
    `${500 * 2 ** 30}`,
  );
});

test('a key that never reached the machine goes without an open edit', async () => {
  const cloud = await afterEdit(machine({}), machine({ ssh_public_keys: [KEY, OTHER_KEY] }));
  await cloud.applied();
  declareServices(cloud, machine({}));
  await settled(cloud);
});

test("one apply takes a machine's account off, and deletes it with its role", async () => {
  const added: Steps = { account: ['iam.service_account', { name: 'admin' }], role: ['iam.grant', ROLE] };
  const cloud = await afterEdit({ ...added, ...machine({ service_account_dependency: 'account' }) }, machine({}));
  await settled(cloud, '--prune');
  expect(updates(cloud)).toEqual(['--service-account-id ""']);
  expect(cloud.fake.state().services['iam service-account']).toEqual({});
});

test("the empty value of a prune's hint takes off an account that the log has forgotten", async () => {
  const added: Steps = { account: ['iam.service_account', { name: 'admin' }] };
  const cloud = await afterEdit(
    { ...added, ...machine({ service_account_dependency: 'account' }) },
    { ...added, ...machine({}) },
  );
  await cloud.applied('--no-prune');
  declareServices(cloud, machine({}));
  expect((await cloud.plan('--prune')).stdout).toContain('declare it with an empty value');
  declareServices(cloud, machine({ service_account_id: '' }));
  await settled(cloud, '--prune');
  expect(cloud.fake.state().services['iam service-account']).toEqual({});
});

describe.each([
  ['--no-prune', ['--no-prune'], {}],
  ['dropped_fields: keep', [], { dropped_fields: 'keep' }],
])('under %s', (_, flags, keys) => {
  test('a removed input warns once, and no later apply sends it', async () => {
    const cloud = await afterEdit(account({ description: 'Old' }), account({}, keys));
    expect(await warnings(cloud, ...flags)).toEqual([expect.stringContaining('EDIT_NOT_SENT description: ')]);
    await cloud.applied(...flags);
    declareServices(cloud, account({}));
    await settled(cloud);
    expect(updates(cloud)).toEqual([]);
  });

  test('an empty description is sent', async () => {
    const cloud = await afterEdit(account({ description: 'Old' }), account({ description: '' }, keys));
    await settled(cloud, ...flags);
    expect(updates(cloud)).toEqual(['--description ""']);
  });
});

test('a zero that stays is named', async () => {
  const cloud = await afterEdit(database({ throttling_rcu: 0 }), database({}));
  expect(await warnings(cloud, '--no-prune')).toEqual([expect.stringContaining('throttling_rcu: ')]);
});

test.each([
  ['the next apply', false],
  ['recover', true],
])('%s does not take a clear that never arrived for done', async (_, recovers) => {
  const cloud = await afterEdit(account({ description: 'Old' }), account({}));
  cloud.fake.addFaults({
    match: 'iam service-account update',
    nth: 1,
    action: { kind: 'fail', failure: 'unavailable' },
  });
  expectExit(await cloud.converge(), 7);
  if (recovers) expectExit(await cloud.recover('--credential', 'sandbox'), 0);
  await settled(cloud);
  expect(theOne(cloud, 'iam service-account').row['description']).toBe('');
});

test('a yc that ignores the empty value ends the step as uncertain', async () => {
  const cloud = await afterEdit(account({ description: 'Old' }), account({}));
  cloud.fake.setKnobs({ services: { ignoresEmpty: true } });
  expectExit(await cloud.converge(), 7);
});

describe('on a released log', () => {
  test('the first apply sends nothing for a removal, and holds it until it has a value', async () => {
    const { carryOut, edit } = await openLeft('0.17.0/reverted');
    edit('yc.yaml', (text) => text.replace(/conn_limit: .*/, '# no limit'));
    for (const _ of [1, 2]) expect(await carryOut('plan --stack yc')).toMatchObject({ code: 2, writes: [] });
    edit('yc.yaml', (text) => text.replace('# no limit', 'conn_limit: 50'));
    const writes = [expect.stringContaining('--conn-limit 50')];
    expect(await carryOut('plan --stack yc')).toMatchObject({ code: 0, writes });
  });

  test('the inputs that its release dropped stay forgotten', async () => {
    const { carryOut } = await openLeft('0.18.0/kept');
    for (const _ of [1, 2]) {
      const { writes, document } = await carryOut('plan --stack yc --target account --target key');
      expect([writes, JSON.stringify(document).includes('EDIT_')]).toEqual([[], false]);
    }
  });
});

test('a number that is not set is not shown as an empty string', async () => {
  const cloud = await afterEdit(database({ throttling_rcu: 0 }), database({}));
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('throttling_rcu: 0 → (removed)');
  await settled(cloud);
  declareServices(cloud, database({ throttling_rcu: 5 }));
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('throttling_rcu: (not set) → 5');
});
