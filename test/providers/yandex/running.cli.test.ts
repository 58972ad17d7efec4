// What runs may differ from what is stored, and from what a step declares.
import { expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import type { YcCloud } from '../../support/cloud/yandex.ts';
import { driftOfLog, inConsole, NETWORK, planned } from '../../support/yandex-services/documented.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  MACHINE,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
  writesOf,
} from '../../support/yandex-services/steps.ts';

const FAST = { operationPolls: 0 };
const DATABASE = { ...NETWORK, ...only(EVERYTHING, 'pg') };
const updateCluster = (cloud: YcCloud, ...flags: string[]) =>
  cloud.yc('managed-postgresql', 'cluster', 'update', '--name', 'pg', ...flags);

const EFFECTS: readonly (readonly [string, object, readonly string[]])[] = [
  ['pg', { version: 17 }, ['INTERRUPTS', 'IRREVERSIBLE']],
  ['pg', { postgresql_config: { max_connections: 200 } }, ['INTERRUPTS']],
  ['pg', { pooling_mode: 'transaction' }, ['INTERRUPTS']],
  ['pg', { postgresql_config: { pg_qualstats_max: 2000 } }, ['INTERRUPTS']],
  ['pg', { disk_size_gib: 20 }, ['INTERRUPTS']],
  ['pg', { postgresql_config: { log_checkpoints: true }, deletion_protection: true }, []],
  ['k8s', { version: '1.32' }, ['INTERRUPTS', 'IRREVERSIBLE']],
  ['nodes', { node_taints: ['a=b:NoSchedule'] }, ['INTERRUPTS']],
  ['nodes', { fixed_size: 3, node_labels: { a: 'b' }, node_name: 'web-{instance.index}' }, []],
  ['nodes', { disk_type_id: 'network-ssd' }, ['INTERRUPTS']],
  ['boot', { size_gib: 30 }, ['NOT_IN_EFFECT']],
  ['kms', { default_algorithm: 'aes-128' }, ['NOT_IN_EFFECT']],
  ['bucket', { default_storage_class: 'COLD' }, []],
  ['sub', { dhcp_options: { domain_name: 'shop.internal' } }, ['NOT_IN_EFFECT']],
];

test('the plan, the apply and explain say when an edit takes effect', async () => {
  const steps = {
    ...DATABASE,
    ...only(EVERYTHING, 'account', 'editor', 'k8s', 'nodes', 'kms', 'bucket'),
    ...only(MACHINE, 'boot'),
  };
  const cloud = await openServices(steps, FAST);
  declareServices(cloud, edited(steps, { k8s: { version: '1.20' } }));
  expect.soft((await planned(cloud, 'k8s')).match(/^\w+/gm)).toEqual(['blocked', 'UNSUPPORTED']);
  for (const [step, input, codes] of EFFECTS) {
    declareServices(cloud, edited(steps, { [step]: input }));
    expect.soft((await planned(cloud, step)).match(/^\w+/gm), JSON.stringify(input)).toEqual(['update', ...codes]);
  }
  const ended = await cloud.converge();
  expect([ended.code, ended.stdout]).toEqual([0, expect.stringContaining('NOT_IN_EFFECT')]);
  expect((await cloud.run(['explain', 'yandex.vpc.subnet'])).stdout).toMatch(/next\s+boot/);
});

test('three masters in one zone, and a group without nodes, have no downtime', async () => {
  const steps = edited(
    { ...NETWORK, ...only(EVERYTHING, 'account', 'editor', 'k8s', 'nodes') },
    { nodes: { fixed_size: 0 } },
  );
  const cloud = await openServices(steps, FAST);
  inConsole(cloud, 'managed-kubernetes cluster', ({ row }) =>
    Object.assign(Object(row).master, { etcd_cluster_size: '3' }),
  );
  declareServices(
    cloud,
    edited(steps, { k8s: { version: '1.32' }, nodes: { cores: 4, node_taints: ['a=b:NoSchedule'] } }),
  );
  expect.soft((await planned(cloud, 'k8s')).match(/^\w+/gm)).toEqual(['update', 'IRREVERSIBLE']);
  expect(await planned(cloud, 'nodes')).toBe('update');
});

test("a key's new algorithm waits until the key is rotated, and its revert waits for nothing", async () => {
  const steps = only(EVERYTHING, 'kms');
  const cloud = await openServices(steps, FAST);
  declareServices(cloud, edited(steps, { kms: { default_algorithm: 'aes-192' } }));
  await cloud.applied();
  expect(await planned(cloud, 'kms')).toMatch(/^none\sACTION_NEEDED: .* still uses aes-256\. Rotate/);
  expect(await driftOfLog(cloud, '--strict')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('ACTION_NEEDED'),
  });
  declareServices(cloud, steps);
  expect(await planned(cloud, 'kms')).toBe('update');
  await cloud.yc('kms', 'symmetric-key', 'rotate', '--name', 'main');
  expect((await driftOfLog(cloud)).stdout).not.toContain('ACTION_NEEDED');
});

test.each([
  [8760, '31536000s'],
  [undefined, '31536000s'],
  [24, '86400s'],
])('an update of a key with a rotation period of %s keeps the rotation on', async (hours, period) => {
  const steps = only(EVERYTHING, 'kms');
  const cloud = await openServices(steps, FAST);
  declareServices(
    cloud,
    edited(steps, { kms: { description: 'Main', labels: { a: 'b' }, rotation_period_hours: hours } }),
  );
  await settled(cloud);
  expect(theOne(cloud, 'kms symmetric-key').row['rotation_period']).toBe(period);
});

test('a machine gets another service account while it runs', async () => {
  const steps: Steps = { ...MACHINE, robot: ['iam.service_account', { name: 'robot' }] };
  const cloud = await openServices(steps, FAST);
  declareServices(cloud, edited(steps, { machine: { service_account_dependency: 'robot' } }));
  expect(await planned(cloud, 'machine')).toBe('update');
  await settled(cloud);
  expect(writesOf(cloud)).toEqual(['compute instance update']);
});

test('the plan warns of a disk that is detached while its machine runs', async () => {
  const cloud = await openServices(MACHINE, FAST);
  const outcome = (names: readonly string[], input = {}) => {
    const disks = names.map((name) => ({ disk_dependency: name, device_name: name }));
    declareServices(cloud, edited(MACHINE, { machine: { secondary_disks: disks, ...input } }));
    return planned(cloud, 'machine');
  };
  expect(await outcome(['logs'])).toMatch(/^update\sINTERRUPTS: The update detaches data /);
  expect(await outcome(['data', 'logs'])).toBe('update');
  expect(await outcome([], { memory_gib: 4 })).not.toContain('INTERRUPTS');
  await cloud.yc('compute', 'instance', 'stop', '--name', 'machine');
  expect(await outcome([])).not.toContain('INTERRUPTS');
});

test("only a bucket's first versioning can't be undone", async () => {
  const bucket = (input = {}): Steps => ({ bucket: ['storage.bucket', { name: 'acme-files', ...input }] });
  const cloud = await openServices(bucket(), FAST);
  declareServices(cloud, bucket({ versioning: 'enabled' }));
  expect(await planned(cloud, 'bucket')).toMatch(/^update\sIRREVERSIBLE/);
  await cloud.applied();
  declareServices(cloud, bucket({ versioning: 'suspended' }));
  expect(await planned(cloud, 'bucket')).not.toContain('IRREVERSIBLE');
});

test('a disk that autoscaling has grown blocks nothing, and can grow further', async () => {
  const cloud = await openServices(DATABASE, FAST);
  await updateCluster(cloud, '--disk-size', '30G');
  expect(await changes(cloud)).toEqual({ pg: 'blocked' });
  await updateCluster(cloud, '--disk-size-autoscaling', `disk-size-limit=${2 ** 37},emergency-usage-threshold=90`);
  expect(await planned(cloud, 'pg')).toMatch(/^none\sFIELD_MOVED: .* to 30/);
  for (const [input, size] of [
    [{ description: 'Shop' }, 30],
    [{ description: 'Shop', disk_size_gib: 40 }, 40],
  ] as const) {
    declareServices(cloud, edited(DATABASE, { pg: input }));
    await settled(cloud);
    expect(theOne(cloud, 'managed-postgresql cluster').row).toMatchObject({
      config: { resources: { disk_size: String(size * 2 ** 30) } },
    });
  }
});

test('a database that somebody has opened is drift, and --revert closes it', async () => {
  const cloud = await openServices(DATABASE, FAST);
  await updateCluster(cloud, '--websql-access');
  expectExit(await driftOfLog(cloud), 2);
  await cloud.applied('--revert');
  expectExit(await driftOfLog(cloud, '--strict'), 0);
});

test('drift tells if a variable without a version has a former one, or if it cannot know', async () => {
  const secret: Steps = {
    secret: ['lockbox.secret', { name: 'app' }],
    ...only(EVERYTHING, 'account', 'reader', 'password'),
  };
  const cloud = await openServices(secret, FAST);
  const variable = { environment_variable: 'A', key: 'password', id: theOne(cloud, 'lockbox secret').id };
  const steps = edited(
    { ...secret, ...only(EVERYTHING, 'container') },
    { container: { environment: {}, lockbox_variables: [variable] } },
  );
  const driftJson = async () => (await driftOfLog(cloud, '--format', 'json')).stdout;
  declareServices(cloud, steps);
  await cloud.applied();
  expect(await driftJson()).not.toMatch(/ACTION_NEEDED|unread_versions/);
  declareServices(cloud, edited(steps, { password: { revision: 2 } }));
  await cloud.applied();
  expect(await driftJson()).toContain('A still has the version');
  cloud.fake.change(({ services }) => Object.assign(services, { 'lockbox secret': {} }));
  expect(await driftJson()).toContain('unread_versions');
});

test("a health check's timeout must be shorter than its declared, live or default interval", async () => {
  const checking = (options: object) =>
    edited(
      { ...NETWORK, ...only(EVERYTHING, 'targets', 'balancer') },
      { balancer: { target_groups: [{ target_group_dependency: 'targets', health_check_port: 80, ...options }] } },
    );
  const cloud = await openYcWithKnobs(FAST);
  const outcome = (options: object) => {
    declareServices(cloud, checking(options));
    return planned(cloud, 'balancer');
  };
  expect(await outcome({ health_check_timeout_seconds: 2 })).toMatch(/^blocked.*an interval of 2s/s);
  expect(await outcome({ health_check_interval_seconds: 9 })).toBe('create');
  await cloud.applied();
  expect(await outcome({ health_check_timeout_seconds: 8 })).toMatch(/^update/);
  expect(await outcome({ health_check_timeout_seconds: 8, health_check_interval_seconds: 5 })).toMatch(/^blocked/);
});

test.each([
  [['a'], [], ['which this user owns']],
  [['b'], ['a'], ['whose owner bob waits', 'whose owner ann waits']],
])('permissions that form a circle are named: %j and %j', async (ofAnn, ofBob, details) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, {
    ...DATABASE,
    ann: ['postgresql.user', { cluster_dependency: 'pg', name: 'ann', permissions: ofAnn }],
    bob: ['postgresql.user', { cluster_dependency: 'pg', name: 'bob', permissions: ofBob }],
    a: ['postgresql.database', { cluster_dependency: 'pg', name: 'a', owner: 'ann' }],
    b: ['postgresql.database', { cluster_dependency: 'pg', name: 'b', owner: 'bob' }],
  });
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--format', 'json']);
  expect(JSON.parse(stdout).diagnostics).toMatchObject(
    details.map((text) => ({ detail: expect.stringContaining(text) })),
  );
});
