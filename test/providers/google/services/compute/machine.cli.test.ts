import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../../support/cloud/realistic.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

const ZONE = 'zones/europe-west1-b';
const URL = `/compute/v1/${PROJECT}/${ZONE}/instances/app`;
const boot = (image = 'app-1', diskSizeGb = 20) => ({
  boot: true,
  initializeParams: { sourceImage: `projects/debian-cloud/global/images/${image}`, diskSizeGb },
});
const disk = (id: string, more = {}) => ({ source: `${ZONE}/disks/${id}`, ...more });
const nics = (more = {}) => ({ networkInterfaces: [{ network: 'global/networks/shared', ...more }] });
const MACHINE = { machineType: `${ZONE}/machineTypes/e2-small`, disks: [boot()], ...nics() };
const LARGER = { machineType: `${ZONE}/machineTypes/e2-standard-4` };
const ALLOWED = { allow_restart: true };
const NETWORK = google('net', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/shared` });
const DISKS = ['a', 'b'].map((id) => google(id, 'compute.disks.ensure', { name: `${PROJECT}/${ZONE}/disks/${id}` }));

const open = (fields = {}) =>
  openWorkload('compute.instances', `${ZONE}/instances/app`, { ...MACHINE, ...fields }, [NETWORK, ...DISKS]);
const plain = rewinding(() => open());
const withAddress = rewinding(() => open(nics({ accessConfigs: [{}] })));
const read = (cloud: Cloud) => cloud.outOfBand('GET', URL);

function refuseOnce({ emulator }: Cloud, method: string): void {
  const body = { error: { code: 400, message: 'No capacity.' } };
  emulator.addFault({ path: `${URL}/${method}`, nth: 1, action: { kind: 'respond', status: 400, body } });
}

describe('a change that needs a stopped machine', () => {
  it.each([
    ['setMachineType', LARGER],
    ['setServiceAccount', { serviceAccounts: [{ email: 'app@acme.example', scopes: ['a'] }] }],
    ['updateShieldedInstanceConfig', { shieldedInstanceConfig: { enableSecureBoot: true } }],
    ['setScheduling', { scheduling: { minNodeCpus: 2 } }],
    ['PUT', { advancedMachineFeatures: { threadsPerCore: 1 } }],
  ])('goes by %s, and only with allow_restart', async (call, edit) => {
    const machine = await plain();
    const { change, diagnostics } = await machine.plan(edit);
    expect([change, diagnostics[0]?.hint]).toEqual(['blocked', expect.stringContaining('allow_restart: true')]);
    expect((await machine.apply(edit, ALLOWED)).calls).toEqual(['stop', call, 'start']);
  });

  it("needs a word on a local SSD's data", async () => {
    const machine = await open({ disks: [boot(), { type: 'SCRATCH' }] });
    const { change, diagnostics } = await machine.plan(LARGER, ALLOWED);
    expect([change, diagnostics[0]?.hint]).toEqual(['blocked', expect.stringContaining('discardLocalSsd')]);
    const { queries } = await machine.apply(LARGER, { ...ALLOWED, options: { discardLocalSsd: false } });
    expect(queries[0]).toMatchObject({ discardLocalSsd: ['false'] });
  });

  it('stops no machine that only the keys of its disks can start', async () => {
    const { cloud, plan } = await open({ disks: [boot(), disk('a')] });
    const live = (await read(cloud)) as { disks: object[] };
    const disks = live.disks.map((one) => ({ ...one, diskEncryptionKey: { sha256: 'aGFzaA==' } }));
    await cloud.outOfBand('PUT', URL, { ...live, disks });
    const { change, diagnostics } = await plan(LARGER, ALLOWED);
    expect([change, diagnostics[0]?.detail]).toEqual(['blocked', expect.stringContaining('customer-supplied key')]);
  });

  it('leaves a stopped machine stopped', async () => {
    const machine = await plain();
    await machine.cloud.outOfBand('POST', `${URL}/stop`);
    expect((await machine.plan(LARGER)).change).toBe('update');
    expect((await machine.apply(LARGER, ALLOWED)).calls).toEqual(['setMachineType']);
  });

  it('starts the machine although Google refuses the change', async () => {
    const { cloud, plan } = await plain();
    refuseOnce(cloud, 'setMachineType');
    const { digest, diagnostics } = await plan(LARGER, ALLOWED);
    expect(diagnostics.map(({ code }) => code)).toContain('RESTARTS');
    const applied = await cloud.apply(digest);
    expect(applied.report.summary.failed).toBe(1);
    expect(await read(cloud)).toMatchObject({ status: 'RUNNING', machineType: expect.stringMatching(/small$/) });
  });

  it.each<[string, (cloud: Cloud) => void]>([
    ['a refused start', (cloud) => refuseOnce(cloud, 'start')],
    [
      'an unanswered stop',
      ({ emulator }) => emulator.addFault({ path: `${URL}/stop`, nth: 1, action: { kind: 'resetAfter' } }),
    ],
  ])('reports %s, and the same digest finishes the restart', async (_, fail) => {
    const { cloud, plan } = await plain();
    const { digest } = await plan(LARGER, ALLOWED);
    fail(cloud);
    expect((await cloud.apply(digest)).stdout).toContain('may still be stopped');
    expect((await plan(LARGER, ALLOWED)).diagnostics.map(({ code }) => code)).toContain('MACHINE_STOPPED');
    expectExit(await cloud.apply(digest), 0);
    expect(await read(cloud)).toMatchObject({ status: 'RUNNING', machineType: expect.stringMatching(/standard-4$/) });
    await cloud.outOfBand('POST', `${URL}/stop`);
    expect((await plan(LARGER, ALLOWED)).change).toBe('none');
  });

  it('can go back to the old type if the new one does not start', async () => {
    const { cloud, plan, apply } = await plain();
    refuseOnce(cloud, 'start');
    await cloud.apply((await plan(LARGER, ALLOWED)).digest);
    expect((await apply({})).calls).toEqual(['setMachineType', 'start']);
  });
});

describe('a machine that somebody is stopping', () => {
  const RESIZED = { machineType: expect.stringMatching(/standard-4$/) };

  async function stopping() {
    const projects = [{ projectId: 'acme-logs', parent: ORG, services: ['compute.googleapis.com'] }];
    const cloud = await openRealisticCloud({ seed: { projects } });
    const convergeSteps = (edit: object, tool = {}) => {
      const input = { name: `${PROJECT}/${ZONE}/instances/app`, ...MACHINE, ...edit };
      cloud.write({ steps: [NETWORK, google('app', 'compute.instances.ensure', input, tool)] });
      return cloud.converge();
    };
    expectExit(await convergeSteps({}), 0);
    await cloud.outOfBand('POST', `${URL}/stop`);
    expect(await read(cloud)).toMatchObject({ status: 'STOPPING' });
    await expect(cloud.outOfBand('POST', `${URL}/setMachineType`, LARGER)).rejects.toThrow('not ready');
    return { cloud, convergeSteps };
  }

  it.each([ALLOWED, {}])('is changed once it has stopped, and stays stopped with %j', async (tool) => {
    const { cloud, convergeSteps } = await stopping();
    const metadata = { items: [{ key: 'startup-script', value: 'serve' }] };
    const applied = await convergeSteps({ ...LARGER, metadata }, tool);
    expectExit(applied, 0);
    expect(await read(cloud)).toMatchObject({ status: 'TERMINATED', ...RESIZED });
    expect(stepAt(applied.report, 'app').diagnostics.map(({ code }) => code)).not.toContain('NOT_IN_EFFECT');
  });

  it('makes a plan of its status stale, and the next plan starts it', async () => {
    const { cloud, convergeSteps } = await stopping();
    const edit = { ...LARGER, status: 'RUNNING' };
    expectExit(await convergeSteps(edit), 5);
    expectExit(await convergeSteps(edit), 0);
    expect(await read(cloud)).toMatchObject({ status: 'RUNNING', ...RESIZED });
  });
});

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
  [{ disks: [boot('app-1', 30)] }, 'no method'],
  [{ disks: [boot(), { initializeParams: { diskSizeGb: 5 } }] }, 'no method'],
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

it("warns of gcloud's short name of a scope, and says what Google takes", async () => {
  const cloud = await openCloudInside();
  const input = {
    name: `${PROJECT}/zones/europe-west1-b/instances/web`,
    machineType: 'e2-medium',
    networkInterfaces: [{ network: 'default' }, { network: 'shop', subnetwork: 'apps' }],
    serviceAccounts: [{ email: 'default', scopes: ['cloud-platform', 'https://www.googleapis.com/auth/drive'] }],
  };
  cloud.write({ steps: [google('web', 'compute.instances.ensure', input)] });
  const { code, stdout } = await cloud.run(['plan', 'playbook.yaml', '--offline']);
  expect(code).toBe(0);
  expect([...stdout.matchAll(/hint: Write (\S+)/g)].map(([, full]) => full).sort()).toEqual([
    'https://www.googleapis.com/auth/cloud-platform',
  ]);
});

it('keeps the block of an alias range when the machine gets a second one', async () => {
  const aliases = (...sizes: string[]) => ({
    networkInterfaces: [{ aliasIpRanges: sizes.map((ipCidrRange) => ({ ipCidrRange })) }],
  });
  const machine = await openWorkload('compute.instances', 'zones/europe-west1-b/instances/app', aliases('/24'));
  const { bodies } = await machine.apply(aliases('/24', '/28'));
  expect(bodies).toMatchObject([{ aliasIpRanges: [{ ipCidrRange: '10.4.0.0/24' }, { ipCidrRange: '/28' }] }]);
});
