import { describe, expect, it } from 'vitest';
import { expectExit, openCloudInside } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import {
  ALLOWED,
  boot,
  disk,
  LARGER,
  MACHINE,
  NETWORK,
  nics,
  open,
  read,
  refuseOnce,
  URL,
  ZONE,
} from '../../support/machine.ts';

const plain = rewinding(() => open());
const withAddress = rewinding(() => open(nics({ accessConfigs: [{}] })));

describe('a declared status', () => {
  it('is reached from each other one', async () => {
    const { apply } = await plain();
    const way = [
      ['SUSPENDED', ['suspend']],
      ['RUNNING', ['resume']],
      ['TERMINATED', ['stop']],
      ['SUSPENDED', ['start', 'suspend']],
      ['TERMINATED', ['stop']],
      ['RUNNING', ['start']],
    ] as const;
    for (const [status, calls] of way) expect((await apply({ status })).calls).toEqual(calls);
  });

  it('stops before the other changes, and starts after them', async () => {
    const { apply } = await plain();
    expect((await apply({ ...LARGER, status: 'TERMINATED' })).calls).toEqual(['stop', 'setMachineType']);
    expect((await apply({ status: 'RUNNING', description: 'web' })).calls).toEqual(['PUT', 'setMachineType', 'start']);
  });

  it('allows a restart only with allow_restart, and none of a suspended machine', async () => {
    const { plan, apply } = await plain();
    const edit = { ...LARGER, status: 'RUNNING' };
    expect((await plan(edit)).change).toBe('blocked');
    expect((await plan({ ...LARGER, status: 'SUSPENDED' }, ALLOWED)).change).toBe('blocked');
    expect((await apply(edit, ALLOWED)).calls).toEqual(['stop', 'setMachineType', 'start']);
  });

  it('starts the machine after a refused start', async () => {
    const { cloud, plan, apply } = await plain();
    const edit = { ...LARGER, status: 'RUNNING' };
    refuseOnce(cloud, 'start');
    await cloud.apply((await plan(edit, ALLOWED)).digest);
    expect((await apply(edit, ALLOWED)).calls).toEqual(['start']);
  });

  it('follows the create, and stays when the step drops it', async () => {
    const { cloud, plan, apply } = await open({ status: 'TERMINATED' });
    expect(await read(cloud)).toMatchObject({ status: 'TERMINATED' });
    expect((await plan({})).diagnostics.map(({ code }) => code)).not.toContain('OUT_OF_SERVICE');
    expect((await apply({ status: undefined, ...LARGER })).calls).toEqual(['setMachineType']);
  });
});

it.each([
  [{ scheduling: { onHostMaintenance: 'TERMINATE' } }, ['setScheduling']],
  [{ disks: [boot(), disk('a')], description: 'web' }, ['attachDisk', 'PUT']],
  [nics({ aliasIpRanges: [{ ipCidrRange: '10.1.0.0/24' }] }), ['updateNetworkInterface']],
  [nics({ accessConfigs: [{}] }), ['addAccessConfig']],
])('adds to a running machine, case %#', async (edit, calls) => {
  expect((await (await plain()).apply(edit)).calls).toEqual(calls);
});

it.each([
  [{ deletionProtection: true }, { deletionProtection: null }, ['setDeletionProtection']],
  [{ disks: [boot(), disk('a')] }, { disks: [boot(), disk('b')] }, ['detachDisk', 'attachDisk']],
  [
    { disks: [boot(), disk('a'), disk('b')] },
    { disks: [boot(), disk('b', { autoDelete: true })] },
    ['detachDisk', 'setDiskAutoDelete'],
  ],
])('edits a running machine, case %#', async (first, edit, calls) => {
  expect((await (await open(first)).apply(edit)).calls).toEqual(calls);
});

it.each([
  [[], ['deleteAccessConfig']],
  [[{ setPublicPtr: true }], ['updateAccessConfig']],
  [[{ natIP: '198.51.100.7' }], ['deleteAccessConfig', 'addAccessConfig']],
])("changes a running machine's external address to %j", async (accessConfigs, calls) => {
  expect((await (await withAddress()).apply(nics({ accessConfigs }))).calls).toEqual(calls);
});

it.each([
  [
    ['/24', '10.1.0.0/28'],
    ['/24', '10.2.0.0/28'],
    [['10.4.0.0/24'], ['10.4.0.0/24', '10.2.0.0/28']],
  ],
  [['10.1.0.0/28', '10.2.0.0/28'], ['10.3.0.0/28'], [[], ['10.3.0.0/28']]],
  [['10.1.0.0/28'], ['10.2.0.0/28', '10.3.0.0/28'], [[], ['10.2.0.0/28', '10.3.0.0/28']]],
  [['10.1.0.0/28', '10.2.0.0/28'], ['10.2.0.0/28'], [['10.2.0.0/28']]],
])('removes the alias ranges of %j before it adds those of %j', async (first, next, sent) => {
  const ranges = (blocks: string[]) => ({ aliasIpRanges: blocks.map((ipCidrRange) => ({ ipCidrRange })) });
  const { bodies } = await (await open(nics(ranges(first)))).apply(nics(ranges(next)));
  expect(bodies).toMatchObject(sent.map(ranges));
});

it('detaches a disk before it prunes it, and deletes none that stays attached', async () => {
  const cloud = await openWorkload('compute.networks', 'global/networks/other', {}).then((opened) => opened.cloud);
  const data = google('a', 'compute.disks.ensure', { name: `${PROJECT}/${ZONE}/disks/a` }, { protect: false });
  const machine = (...disks: object[]) =>
    google('it', 'compute.instances.ensure', { name: `${PROJECT}/${ZONE}/instances/app`, ...MACHINE, disks });
  await applySteps(cloud, [NETWORK, data, machine(boot(), disk('a'))]);
  cloud.declare([NETWORK, machine(boot(), disk('a'))]);
  cloud.resetRequests();
  await cloud.converge('--prune');
  expect(cloud.writes.filter((write) => write.endsWith('/disks/a'))).toEqual([]);
  cloud.declare([NETWORK, machine(boot())]);
  cloud.resetRequests();
  await cloud.applied('--prune');
  expect(cloud.writes.map((write) => write.replace(/ .*\//, ' '))).toEqual(['POST detachDisk', 'DELETE a']);
});

it('keeps the metadata items of others', async () => {
  const { cloud, apply } = await plain();
  const theirs = { key: 'ssh-keys', value: 'ada' };
  const { metadata } = (await read(cloud)) as { metadata: object };
  await cloud.outOfBand('POST', `${URL}/setMetadata`, { ...metadata, items: [theirs] });
  const ours = { key: 'role', value: 'web' };
  expect((await apply({ metadata: { items: [ours] } })).bodies).toMatchObject([{ items: [ours, theirs] }]);
});

it.each([
  [{ hostname: 'a.example' }, "can't be changed in place"],
  [{ disks: [boot('app-2')] }, "can't be changed in place"],
  [nics({ nicType: 'GVNIC' }), "can't be changed in place"],
  [{ disks: [boot('app-1', 15)] }, "infra can't"],
  [{ disks: [boot(), { initializeParams: { diskSizeGb: 5 } }] }, "infra can't"],
])('blocks %j: %s', async (edit, why) => {
  const { change, diagnostics } = await (await plain()).plan(edit);
  expect([change, diagnostics[0]?.detail]).toEqual(['blocked', expect.stringContaining(why)]);
});

it('refuses a second service account or external address, at its place', async () => {
  const cloud = await openCloudInside();
  const serviceAccounts = [{ email: 'app@acme.example' }, { email: 'web@acme.example' }];
  const input = { name: `${PROJECT}/${ZONE}/instances/app`, serviceAccounts, ...nics({ accessConfigs: [{}, {}] }) };
  cloud.write({ steps: [google('app', 'compute.instances.ensure', input)] });
  const ended = await cloud.run(['plan', 'playbook.yaml', '--offline']);
  expectExit(ended, 3);
  expect(ended.stderr).toMatch(/web@acme\.example.*only one service account.*only one access config/s);
});

it("blocks a template's new image", async () => {
  const template = await openWorkload(
    'compute.instanceTemplates',
    'global/instanceTemplates/app',
    {
      properties: MACHINE,
    },
    [NETWORK],
  );
  expect((await template.plan({ properties: { ...MACHINE, disks: [boot('app-2')] } })).change).toBe('blocked');
});

it("sets a managed group's ports on its instance group, and leaves its size to an autoscaler", async () => {
  const ports = (port: number) => ({ namedPorts: [{ name: 'http', port }] });
  const name = `${ZONE}/instanceGroupManagers/app`;
  const group = await openWorkload('compute.instanceGroupManagers', name, { targetSize: 1, ...ports(80) });
  expect((await group.apply({ targetSize: 2, ...ports(81) })).calls).toEqual(['setNamedPorts', 'PATCH']);
  await group.cloud.outOfBand('PATCH', `/compute/v1/${PROJECT}/${name}`, {
    targetSize: 9,
    status: { autoscaler: 'a' },
  });
  expect((await group.plan({ targetSize: 2, ...ports(81) })).change).toBe('none');
});

it('keeps the block of an alias range when the machine gets a second one', async () => {
  const aliases = (...sizes: string[]) => ({
    networkInterfaces: [{ aliasIpRanges: sizes.map((ipCidrRange) => ({ ipCidrRange })) }],
  });
  const machine = await openWorkload('compute.instances', 'zones/europe-west1-b/instances/app', aliases('/24'));
  const { bodies } = await machine.apply(aliases('/24', '/28'));
  expect(bodies).toMatchObject([{ aliasIpRanges: [{ ipCidrRange: '10.4.0.0/24' }, { ipCidrRange: '/28' }] }]);
});
