import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { KeyedMutex } from '../../../../src/providers/kit/keyed-mutex.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER, FOUR_FOLDERS, OTHER_FOLDER, openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';
import { ROOT } from '../../../support/program/cli-process.ts';
import { until } from '../../../support/time-limits.ts';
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
  type Steps,
  settled,
  stored,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { IMAGE, KEY, ZONE } from '../support/steps.ts';

const THERE = { settings: { folder_id: OTHER_FOLDER } };
const NETWORK: Steps = { net: ['vpc.network', { name: 'net' }] };
const SUBNET = { name: 'sub', zone_id: ZONE, ipv4_cidr: '10.0.0.0/24' };
const ACCOUNT: Steps = { account: ['iam.service_account', { name: 'app' }] };
const SECRET: Steps = { secret: ['lockbox.secret', { name: 'app' }, { ...THERE, protect: false }] };
const keyIn = (secret: object, keys: object = {}): Steps => ({
  ...ACCOUNT,
  key: ['iam.access_key', { service_account_dependency: 'account', ...secret }, keys],
});
const BY_RESULT = { lockbox_id: '{{ steps.secret.resource.id }}' };

function moved(steps: Steps, isMoved: (name: string, index: number) => boolean): Steps {
  return Object.fromEntries(
    Object.entries(steps).map(([name, [kind, input, keys]], index) => [
      name,
      [kind, input, { ...keys, ...(isMoved(name, index) && THERE) }],
    ]),
  );
}

function foldersOf(cloud: YcCloud, command: string): readonly unknown[] {
  const sent = cloud.fake.commands().filter(({ argv }) => argv.join(' ').startsWith(command));
  return [...new Set(sent.map(({ argv }) => argv[argv.indexOf('--folder-id') + 1]))];
}

/** A secret in the other folder, which no step declares any more. */
async function withStrangeSecret(cloud: YcCloud) {
  declareServices(cloud, SECRET);
  await cloud.applied();
  declareServices(cloud, ACCOUNT);
  const { digest } = await cloud.json('forget', 'secret');
  expectExit(await cloud.run(['forget', 'secret', '--confirm', digest]), 0);
  cloud.fake.clearCommands();
  return { lockbox_id: theOne(cloud, 'lockbox secret').id };
}

test('the fixture of four folders applies in one run, rotates its key, and is destroyed in one run', async () => {
  const cloud = await openYcCloudInside({ folders: FOUR_FOLDERS });
  const text = readFileSync(join(ROOT, 'fixtures/playbooks/yandex-folders/playbook.yaml'), 'utf8');
  const keys = () => stored(cloud, 'iam service-account').flatMap(({ parts }) => parts['keys'] ?? []);
  cloud.writeText('playbook.yaml', text);
  await settled(cloud);
  const kinds = ['iam service-account', 'lockbox secret', 'logging group', 'serverless function'];
  expect(kinds.map((words) => stored(cloud, words)[0]?.folderId)).toEqual(FOUR_FOLDERS.map(({ id }) => id));

  const [first] = keys();
  cloud.fake.clearCommands();
  cloud.writeText('playbook.yaml', text.replace('key_revision: 1', 'key_revision: 2'));
  await settled(cloud);
  expect(writesOf(cloud)).toEqual([
    'iam access-key create',
    'lockbox secret add-version',
    'serverless function version create',
    'iam access-key delete',
  ]);
  expect(keys().map((key) => key['id'] === first?.['id'])).toEqual([false]);

  expectExit(await destroy(cloud), 0);
  expect(census(cloud)).toEqual({});
});

describe('a key whose secret lies in another folder', () => {
  test.each([
    ['its step', { lockbox_dependency: 'secret' }],
    ['a result', BY_RESULT],
  ])('is stored if %s names the secret, which is read only there', async (_, secret) => {
    const cloud = await openYcWithKnobs();
    declareServices(cloud, { ...SECRET, ...keyIn(secret) });
    await cloud.applied();
    expect(await changes(cloud)).toEqual({});
    expect(foldersOf(cloud, 'lockbox secret list')).toEqual([OTHER_FOLDER]);
    expect(foldersOf(cloud, 'lockbox secret get')).toEqual([OTHER_FOLDER]);
  });

  test("is stored by a bare id, even if the profile may not list the secrets of the key's folder", async () => {
    const cloud = await openYcWithKnobs();
    declareServices(cloud, keyIn(await withStrangeSecret(cloud)));
    const failure = { code: 'PermissionDenied', message: 'Permission denied' };
    cloud.fake.addFaults({ argv: `^lockbox secret list .*${FOLDER}`, action: { kind: 'fail', failure } });
    await settled(cloud);
    expect(foldersOf(cloud, 'lockbox secret list-versions')).toEqual([OTHER_FOLDER]);
  });

  test("is blocked if the secret's answer names another folder than the secret's step", async () => {
    const cloud = await openServices({ ...SECRET, ...keyIn(BY_RESULT) });
    cloud.fake.addFaults({ match: 'lockbox secret get', action: { kind: 'patch', set: { folder_id: FOLDER } } });
    const key = (await cloud.plan()).plan.steps.find(({ address }) => address === 'key');
    expect(key).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'SCOPE_MISMATCH' }] });
  });

  const WAYS = ['step', 'result', 'id'] as const;
  const GUARDS = [{ require_folder: FOLDER }, { require_cloud_id: CLOUD_ID }];
  test.each(WAYS.flatMap((way) => GUARDS.map((guard) => [way, guard] as const)))(
    'is refused outside the guard, by %s under %j',
    async (way, guard) => {
      const cloud = await openYcCloudInside({
        folders: [{ id: FOLDER }, { id: OTHER_FOLDER, cloudId: 'b1gothercloud0000001' }],
      });
      if (way === 'id') declareServices(cloud, keyIn(await withStrangeSecret(cloud), { guard }));
      else
        declareServices(cloud, {
          ...SECRET,
          ...keyIn(way === 'step' ? { lockbox_dependency: 'secret' } : BY_RESULT, { guard }),
        });
      const { code, stderr } = await cloud.run(['plan', 'playbook.yaml']);
      expect([code, stderr]).toEqual([5, expect.stringContaining(OTHER_FOLDER)]);
    },
  );
});

describe('a secret whose id comes from a result', () => {
  const OTHER_CLOUD = { folders: [{ id: FOLDER }, { id: OTHER_FOLDER, cloudId: 'b1gothercloud0000001' }] };
  const entry = (key: string, secret: object, keys: object = {}) =>
    ['lockbox.version', { key, generate: {}, ...secret }, keys] as const;
  const passedBy = (step: string) => `{{ steps.${step}.resource.lockbox_id }}`;
  const WAYS: Record<string, (bare: object) => readonly [id: string, steps: Steps]> = {
    'a key': () => [passedBy('key'), { ...SECRET, ...keyIn({ lockbox_dependency: 'secret' }) }],
    'a key that has it from a result': () => [passedBy('key'), { ...SECRET, ...keyIn(BY_RESULT) }],
    'a key that has a bare id': (bare) => [passedBy('key'), keyIn(bare)],
    'an entry that has it from a key': (bare) => [
      passedBy('first'),
      { ...keyIn(bare), first: entry('first', { lockbox_id: passedBy('key') }) },
    ],
    'an expression': () => ['{{ steps.secret.resource.id | trim }}', SECRET],
    'a list': () => [
      '{{ steps.all.resource.resources[0].id }}',
      { ...SECRET, all: ['', {}, { ...THERE, action: 'yandex.lockbox.secret.list' }] },
    ],
  };

  async function declared(cloud: YcCloud, way: string, guard: object) {
    const isBare = /bare id|from a key/.test(way);
    const [lockbox_id, steps] = WAYS[way]?.(isBare ? await withStrangeSecret(cloud) : {}) ?? [];
    declareServices(cloud, { ...steps, user: entry('user', { lockbox_id }, { guard }) });
    return cloud;
  }

  test.each(Object.keys(WAYS))('of %s is refused by the plan outside the guard', async (way) => {
    for (const guard of [{ require_folder: FOLDER }, { require_cloud_id: CLOUD_ID }]) {
      const cloud = await declared(await openYcCloudInside(OTHER_CLOUD), way, guard);
      const { code, stderr } = await cloud.run(['plan', 'playbook.yaml']);
      expect([code, stderr]).toEqual([5, expect.stringContaining(OTHER_FOLDER)]);
    }
  });

  test.each(Object.keys(WAYS))('of %s is written inside the guard', async (way) => {
    const cloud = await declared(await openYcWithKnobs(), way, { require_cloud_id: CLOUD_ID });
    await cloud.applied();
    expect(await changes(cloud)).not.toHaveProperty('user');
  });
});

test.each([0, 1])(
  'every kind works with every second step in another folder (%i)',
  async (parity) => {
    const cloud = await openYcWithKnobs();
    const clusterKinds = ['kubernetes.cluster', 'kubernetes.node_group'];
    const steps = moved(edited(EVERYTHING, { kms: { deletion_protection: false } }), (name, index) => {
      return index % 2 === parity && !clusterKinds.includes(EVERYTHING[name]?.[0] ?? '');
    });
    declareServices(cloud, steps);
    await settled(cloud);
    expectExit(await destroy(cloud), 0);
    expect(census(cloud)).toEqual({});
  },
  120_000,
);

test("a machine takes another folder's subnet, disk and address", async () => {
  const machine = { name: 'vm', zone_id: ZONE, cores: 2, memory_gib: 2, ssh_public_key: KEY };
  const parts = { subnet_dependency: 'sub', boot_disk_dependency: 'disk', address_dependency: 'ip' };
  const steps: Steps = {
    ...NETWORK,
    sub: ['vpc.subnet', { ...SUBNET, network_dependency: 'net' }],
    disk: ['compute.disk', { name: 'boot', zone_id: ZONE, size_gib: 10, image_id: IMAGE }, { protect: false }],
    ip: ['vpc.address', { name: 'ip', zone_id: ZONE }],
    vm: ['compute.instance', { ...machine, ...parts }, THERE],
  };
  const cloud = await openYcWithKnobs();
  declareServices(cloud, steps);
  await settled(cloud);
  expectExit(await destroy(cloud), 0);
  expect(census(cloud)).toEqual({});
});

test("a node group outside its cluster's folder is refused", async () => {
  const cloud = await openYcWithKnobs();
  const isNodeGroup = (name: string) => EVERYTHING[name]?.[0] === 'kubernetes.node_group';
  declareServices(cloud, moved(EVERYTHING, isNodeGroup));
  const { code, stderr } = await cloud.run(['plan', 'playbook.yaml']);
  expect([code, stderr]).toEqual([3, expect.stringContaining(`settings: { folder_id: ${FOLDER} }`)]);
});

describe('a deletion', () => {
  async function withSubnetThere() {
    const cloud = await openServices(NETWORK);
    const [id] = Object.keys(cloud.fake.state().resources.network);
    const sub: Steps = { sub: ['vpc.subnet', { ...SUBNET, network_id: id }, THERE] };
    declareServices(cloud, { ...NETWORK, ...sub });
    await cloud.applied();
    cloud.fake.clearCommands();
    return cloud;
  }

  test("is blocked by a user in another of the stack's folders", async () => {
    const cloud = await withSubnetThere();
    const [network = ''] = Object.keys(cloud.fake.state().resources.network);
    const flags = ['--name', 'theirs', '--zone', ZONE, '--range', '10.1.0.0/24', '--network-id', network];
    const { id } = (await cloud.yc('vpc', 'subnet', 'create', ...flags)) as { id: string };
    cloud.fake.change(({ resources }) => Object.assign(resources.subnet[id] ?? {}, { folderId: OTHER_FOLDER }));
    cloud.fake.clearCommands();
    const { stdout } = await destroy(cloud);
    expect(stdout).toContain(`in the folder ${OTHER_FOLDER} uses it`);
    expect(writesOf(cloud)).not.toContain('vpc network delete');
  });

  test('follows that of a user in another folder that names it by its id', async () => {
    const cloud = await withSubnetThere();
    expectExit(await destroy(cloud), 0);
    expect(writesOf(cloud)).toEqual(['vpc subnet delete', 'vpc network delete']);
  });

  test('by --prune follows that of a user in another folder', async () => {
    const cloud = await withSubnetThere();
    declareServices(cloud, ACCOUNT);
    await cloud.applied('--prune');
    expect(writesOf(cloud).slice(1)).toEqual(['vpc subnet delete', 'vpc network delete']);
  });

  test('by --target leaves an unrelated resource of another folder alone', async () => {
    const sub: Steps = { sub: ['vpc.subnet', { ...SUBNET, network_dependency: 'net' }, THERE] };
    const cloud = await openServices({ ...NETWORK, ...sub, spare: ['vpc.network', { name: 'spare' }] });
    expectExit(await destroy(cloud, '--target', 'spare'), 0);
    expect(writesOf(cloud)).toEqual(['vpc network delete']);
  });

  test('of a log group warns of the writers in another folder', async () => {
    const log_options = { log_group_id: '{{ steps.logs.resource.id }}' };
    const app = (options: object): Steps => ({
      app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1', ...options }, THERE],
    });
    const cloud = await openServices({ ...only(EVERYTHING, 'logs'), ...app({ log_options }) });
    declareServices(cloud, app({}));
    expect((await cloud.plan('--prune')).stdout).toContain(`in the folder ${OTHER_FOLDER} sends its logs`);
  });
});

test('a grant stays on its secret when the step of the secret moves to another folder', async () => {
  const reader: Steps = { reader: ['iam.grant', { role: 'viewer', subject: 'group:a', lockbox_dependency: 'secret' }] };
  const cloud = await openServices({ ...SECRET, ...reader });
  declareServices(cloud, { secret: ['lockbox.secret', { name: 'app' }], ...reader });
  expect(await changes(cloud, '--no-prune')).toEqual({ secret: 'create', reader: 'blocked' });
});

test("--grants lists a stranger's grant once, although steps of two folders lead to its secret", async () => {
  const reader: Steps = { reader: ['iam.grant', { role: 'viewer', subject: 'group:a', lockbox_dependency: 'secret' }] };
  const cloud = await openServices({ ...SECRET, ...reader });
  const { id } = theOne(cloud, 'lockbox secret');
  cloud.fake.change(({ grants }) => {
    grants[id] = [...(grants[id] ?? []), { role: 'admin', subject: 'group:stranger' }];
  });
  const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--grants', '--format', 'json']);
  expect(stdout.match(/"member": ?"group:stranger"/g)).toHaveLength(1);
});

test('the fake counts a role on the cloud for a secret in any of its folders', async () => {
  const variable = { environment_variable: 'KEY', id: BY_RESULT.lockbox_id, key: 'password' };
  const lockbox_variables = [{ ...variable, version_id: '{{ steps.password.resource.version_id }}' }];
  const cloud = await openServices({
    ...ACCOUNT,
    ...SECRET,
    ...only(EVERYTHING, 'password'),
    reader: ['iam.grant', { role: 'lockbox.payloadViewer', service_account_dependency: 'account', cloud_id: CLOUD_ID }],
    app: [
      'serverless.container',
      { name: 'app', image: 'cr.yandex/x/app:1', service_account_dependency: 'account', lockbox_variables },
    ],
  });
  expect(await changes(cloud)).toEqual({});
});

/** Records the start and end of each write, and holds it at its start until `count` writes have asked for their turn. */
function recordTurns(count: number): readonly string[] {
  const events: string[] = [];
  const { runExclusive } = KeyedMutex.prototype;
  const asked = vi.spyOn(KeyedMutex.prototype, 'runExclusive');
  onTestFinished(() => asked.mockRestore());
  asked.mockImplementation(function (this: KeyedMutex, id, hooks, work) {
    return runExclusive.call(this, id, hooks, async () => {
      events.push('start');
      await until(() => asked.mock.calls.length >= count, 'each write asks for its turn');
      return await work().finally(() => events.push('end'));
    });
  });
  return events;
}

test('steps of two folders write into one secret in turn', async () => {
  const cloud = await openServices({ ...ACCOUNT, ...SECRET });
  const password = moved(only(EVERYTHING, 'password'), () => true);
  declareServices(cloud, { ...SECRET, ...keyIn({ lockbox_dependency: 'secret' }), ...password });
  const events = recordTurns(2);
  await cloud.applied();
  expect(events).toEqual(['start', 'end', 'start', 'end']);
  expect(writesOf(cloud).filter((words) => words === 'lockbox secret add-version')).toHaveLength(2);
});

describe('a name that is unique beyond its folder', () => {
  const PINNED = { guard: { require_cloud_id: CLOUD_ID } };

  test.each([
    ['storage.bucket', {}, 3],
    ['iam.service_account', PINNED, 3],
    ['iam.service_account', {}, 0],
  ])('is reported if two steps of %s declare it under %j', async (kind, keys, exitCode) => {
    const cloud = await openYcWithKnobs();
    declareServices(cloud, { one: [kind, { name: 'app' }, keys], two: [kind, { name: 'app' }, { ...keys, ...THERE }] });
    const { code, stderr } = await cloud.run(['plan', 'playbook.yaml']);
    expect([code, stderr]).toEqual([exitCode, expect.stringContaining('both name their')]);
  });

  test.each(['storage.bucket', 'iam.service_account'])(
    'blocks a step of %s that moves to another folder',
    async (kind) => {
      const cloud = await openServices({ app: [kind, { name: 'app' }, { protect: false }] });
      declareServices(cloud, { app: [kind, { name: 'app' }, THERE] });
      expect(await planned(cloud, 'app')).toMatch(new RegExp(`^blocked\nCONFLICT: .* in the folder ${FOLDER}`));
      await cloud.apply((await cloud.plan('--prune')).plan.digest, '--prune');
      expect(writesOf(cloud)).toEqual([]);
      const urn = /--target ([^\s`]+)/.exec(await planned(cloud, 'app'))?.[1] ?? '';
      await cloud.applied('--prune', '--target', urn);
      await settled(cloud);
    },
  );

  test("is free for an account in another cloud's folder", async () => {
    const folders = [{ id: FOLDER }, { id: OTHER_FOLDER, cloudId: 'b1gothercloud0000001' }];
    const cloud = await openYcCloudInside({ folders });
    declareServices(cloud, ACCOUNT);
    await cloud.applied();
    declareServices(cloud, { ...ACCOUNT, twin: ['iam.service_account', { name: 'app' }, THERE] });
    await settled(cloud);
  });
});
