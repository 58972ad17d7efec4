import { expect, test } from 'vitest';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { flat } from '../../../support/cloud/responses.ts';
import { openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';
import { DISK, declareWorkflow, ensure, MACHINE, openConverged } from '../../../support/scenes/yandex.ts';
import { group, KEYS, machine, machineOf, reimport } from '../support/basic-kinds.ts';
import { DENIED } from '../support/reports.ts';

const byHand = (cloud: YcCloud, verb: string, ...flags: string[]) =>
  cloud.yc('compute', 'instance', verb, '--name', 'vm', ...flags);

async function planned(cloud: YcCloud, input: object, ...flags: string[]) {
  declareWorkflow(cloud, machine(input));
  const { stdout, stderr } = await cloud.run(['plan', 'playbook.yaml', ...flags]);
  return flat(stdout + stderr);
}

test('OS Login needs no key, the switches change in place, and an open serial port is a danger', async () => {
  const input = { ssh_public_key: null, os_login: true, serial_port: false };
  const cloud = await openConverged(machine(input));
  expect(await planned(cloud, { ...input, os_login: false })).toContain('MISSING_KEY');
  expect(await planned(cloud, { os_login: false })).toContain('Without OS Login');
  await byHand(cloud, 'add-metadata', '--metadata', 'serial-port-enable=1');
  const drift = await cloud.drift();
  expect(drift.code).toBe(2);
  expect(drift.stdout).toMatch(/public/i);
  await openConverged(machine(input), cloud);
  declareWorkflow(cloud, machine({ ...input, serial_port: true }));
  expect(JSON.stringify((await cloud.plan()).plan)).toContain('public-access');
  await openConverged(machine({ ...input, serial_port: true }), cloud);
  expect(machineOf(cloud)?.metadata).toEqual({ 'enable-oslogin': 'true', 'serial-port-enable': '1' });
});

test('the switches outlast their lines, and an open serial port keeps that edit open', async () => {
  const cloud = await openConverged(machine());
  await openConverged(machine({ os_login: true, serial_port: true }), cloud);
  await openConverged(machine({ serial_port: true }), cloud);
  expect(await planned(cloud, {})).toMatch(/EDIT_OPEN.*serial_port: The removed value stays/);
  expectExit(await cloud.converge(), 2);
  expect(Object.keys(machineOf(cloud)?.metadata ?? {})).toHaveLength(3);
});

test('drift names the input that closes a serial port which no step declares', async () => {
  const cloud = await openConverged(machine());
  await byHand(cloud, 'add-metadata', '--metadata', 'serial-port-enable=1');
  expect(flat((await cloud.run(['drift'])).stdout)).toContain('Declare serial_port');
  await openConverged(machine({ serial_port: false }), cloud);
  expect(machineOf(cloud)?.metadata['serial-port-enable']).toBe('0');
});

test('metadata that cannot be read is not as declared', async () => {
  const cloud = await openConverged(machine({ serial_port: false }));
  cloud.fake.addFaults({ match: 'compute instance get', action: DENIED });
  expect(await planned(cloud, { serial_port: false })).toMatch(/blocked.*compute\.viewer/);
  expect((await cloud.drift()).code).not.toBe(0);
});

test('a replay compares the switches', async () => {
  const cloud = await openConverged(machine({ os_login: true }));
  await cloud.plan('--record', 'reads.json');
  expect((await cloud.plan('--replay', 'reads.json')).plan.steps.at(-1)?.change).toBe('none');
});

test.each([false, true])(
  'an update keeps the undeclared metadata options (the cloud resets them: %s)',
  async (resetsMetadataOptions) => {
    const cloud = await openYcCloudInside({ knobs: { resetsMetadataOptions } });
    await openConverged(machine({ metadata_options: { aws_v2_http_token: false, gce_http_token: false } }), cloud);
    await openConverged(machine({ metadata_options: { aws_v1_http_endpoint: false } }), cloud);
    expect(machineOf(cloud)?.metadataOptions).toMatchObject({
      aws_v2_http_token: 'DISABLED',
      gce_http_token: 'DISABLED',
      aws_v1_http_endpoint: 'DISABLED',
    });
    const imported = await reimport(cloud, 4);
    expect(imported).toContain('gce_http_token: false');
    expect(imported).not.toContain('gce_http_endpoint');
  },
);

const T4 = { platform_id: 'standard-v3-t4', core_fraction: 100, gpus: 1, cores: 4, memory_gib: 16 };

test('GPUs come in fixed sizes, are imported, and change with a restart', async () => {
  const cloud = await openConverged(machine(T4));
  expect(await reimport(cloud, 4)).toContain('gpus: 1');
  expect(await planned(cloud, { ...T4, gpus: null })).toContain('1/4/16');
  expect(await planned(cloud, { gpus: 1 })).toContain('a platform that has GPUs');
  const plain = { ...T4, platform_id: 'standard-v3', gpus: 0 };
  expect(await planned(cloud, plain)).toContain('allow_restart');
  expect(await planned(cloud, { ...plain, gpus: null, allow_restart: true })).toContain('Add gpus: 0');
  await openConverged(machine({ ...plain, allow_restart: true, serial_port: true }), cloud);
  expect(machineOf(cloud)).toMatchObject({ gpus: 0, status: 'RUNNING' });
});

test('a machine is priced with its GPUs, or not at all', async () => {
  const cloud = await openYcCloudInside();
  const priceOf = async (input: object) => {
    declareWorkflow(cloud, machine(input));
    return (await cloud.json('plan playbook.yaml')).steps.at(-1).price;
  };
  expect((await priceOf(T4)).monthly).toBeGreaterThan(50_000);
  expect(await priceOf({ ...T4, platform_id: 'gpu-standard-v4', cores: 22, memory_gib: 220 })).toMatchObject({
    monthly: null,
  });
});

const withGroups = (input: object, ...names: string[]) => [
  ...names.map((name) => group(name, { cidr: '10.0.0.0/8' })),
  ...machine(input),
];
const groupsOf = (cloud: YcCloud) => machineOf(cloud)?.networkInterfaces[0]?.securityGroupIds;

test('security groups change in place, and one apply prunes the former one', async () => {
  const cloud = await openConverged(machine());
  await openConverged(withGroups({ security_group_dependency: 'web' }, 'web'), cloud);
  declareWorkflow(cloud, withGroups({ security_group_dependency: 'app' }, 'app'));
  await cloud.applied('--prune');
  const both = ['{{ steps.web.resource.id }}', '{{ steps.app.resource.id }}'];
  await openConverged(withGroups({ security_group_ids: both }, 'web', 'app'), cloud);
  expect(groupsOf(cloud)).toHaveLength(2);
  declareWorkflow(cloud, withGroups({ security_group_ids: [] }, 'web', 'app'));
  expect(JSON.stringify((await cloud.plan()).plan)).toContain('public-access');
  await cloud.applied();
  expect(groupsOf(cloud)).toEqual([]);
});

test('a cloud that only adds security groups fails the apply', async () => {
  const cloud = await openYcCloudInside({ knobs: { addsSecurityGroups: true } });
  await openConverged(withGroups({ security_group_dependency: 'web' }, 'web', 'app'), cloud);
  declareWorkflow(cloud, withGroups({ security_group_dependency: 'app' }, 'web', 'app'));
  const { stdout, stderr } = await cloud.converge();
  expect(flat(stdout + stderr)).toContain('does not show the requested change');
  expectExit(await cloud.drift(), 2);
});

test("a machine's internal address is a result, which an update keeps", async () => {
  const steps = (input: object) => [
    ...machine(input),
    group('peer', { cidr: '{{ steps.vm.resource.ipv4_address }}/32' }),
  ];
  const cloud = await openConverged(steps({}));
  declareWorkflow(cloud, steps({ description: 'Web' }));
  const cidr = `${machineOf(cloud)?.networkInterfaces[0]?.address}/32`;
  expect((await cloud.plan()).plan.steps.at(-1)).toMatchObject({ change: 'none', desired: { rules: [{ cidr }] } });
});

test('a replacement on the same boot disk loses no data, and revokes no key', async () => {
  const cloud = await openConverged(machine({ ssh_public_key: null, ssh_public_keys: KEYS }));
  const fewer = { ssh_public_key: null, ssh_public_keys: KEYS.slice(1) };
  const advice = await planned(cloud, fewer);
  expect(advice).toContain('inside the machine');
  expect(advice).not.toContain('--replace');
  const replacement = await planned(cloud, fewer, '--replace', 'vm');
  expect(replacement).toContain('the old users and SSH keys stay on it');
  expect(replacement).not.toContain('Data lost');
  cloud.fake.addFaults({ match: 'compute instance', action: { kind: 'patch', set: { local_disks: [{ size: '1' }] } } });
  expect(await planned(cloud, fewer, '--replace', 'vm')).toContain('Data lost');
});

const BASE = machine().slice(0, -1);
const FRESH = ensure('fresh', 'compute.disk', DISK);
const next = (disk: string) => ensure('next', 'compute.instance', { ...MACHINE, boot_disk_dependency: disk });

test('a removed key is advised no new machine without a new boot disk, also after an apply', async () => {
  const cloud = await openConverged(machine({ ssh_public_key: null, ssh_public_keys: KEYS }));
  const fewer = { ssh_public_key: null, ssh_public_keys: KEYS.slice(1) };
  expect(await planned(cloud, fewer)).not.toContain('another name');
  await cloud.applied();
  const advice = await planned(cloud, fewer);
  expect(advice).toContain('or replace the machine with a new boot disk');
  expect(advice).not.toMatch(/another name|--replace/);
  declareWorkflow(cloud, [...BASE, FRESH, next('fresh')]);
  await cloud.applied('--prune');
  expect(Object.values(cloud.fake.state().resources.instance)).toMatchObject([{ name: 'next' }]);
});

test('a machine of a new name is told of the old keys on a used boot disk, and not on a new one', async () => {
  const cloud = await openConverged([...machine(), FRESH]);
  const warningsOn = async (disk: string, ...others: readonly object[]) => {
    declareWorkflow(cloud, [...others, FRESH, next(disk)]);
    return stepAt((await cloud.plan()).plan, 'next').diagnostics;
  };
  expect(await warningsOn('fresh', ...machine())).toEqual([]);
  declareWorkflow(cloud, [...BASE, FRESH]);
  await cloud.applied('--prune');
  expect(await warningsOn('boot', ...BASE)).toMatchObject([
    { code: 'SSH_LOGIN', detail: expect.stringContaining('the old users and SSH keys stay on it') },
  ]);
  expect(await warningsOn('third', ...BASE, ensure('third', 'compute.disk', DISK))).toEqual([]);
});
