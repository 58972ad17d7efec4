import { describe, expect, it } from 'vitest';
import { detailText } from '../../../../src/core/diagnostics.ts';
import type { DraftedScope, DraftRequest } from '../../../../src/core/documents/inventory.ts';
import { CommandResult, type CommandRunner } from '../../../../src/providers/command-runner.ts';
import { yandexCatalogue } from '../../../../src/providers/yandex/catalogue.ts';
import { createYandexReader } from '../../../../src/providers/yandex/provider.ts';
import { runImport } from '../../../../src/verbs/import.ts';
import { loadPlaybook, loadRequest } from '../../../support/load-request.ts';
import { FOLDER, IMAGE, linked, said, ZONE } from '../support/steps.ts';

const SETTINGS = { folderId: FOLDER, commandTimeout: 45, mutationTimeout: 300, inventoryLimit: 10_000 };
const PLACE = { folder: null, allowed: [], uid: null, tempFolder: '/tmp' };
const REQUEST: DraftRequest = {
  stack: 'gateway',
  identity: { project: 'acme', owner: 'platform' },
  leaveOut: null,
  isElsewhere: false,
};
const GIB = 2 ** 30;
const OURS = {
  'managed-by': 'infra',
  'infra-project': 'acme',
  'infra-stack': 'gateway',
  'infra-owner': 'platform',
  'infra-resource': 'web',
};

type Row = Readonly<Record<string, unknown>>;

type World = Readonly<
  Record<'network' | 'subnet' | 'security-group' | 'address' | 'disk' | 'instance', readonly Row[]>
>;

const row = (id: string, name: string, more: Row = {}): Row => ({ id, folder_id: FOLDER, name, ...more });
const RULE = {
  id: 'rule1',
  direction: 'INGRESS',
  protocol_name: 'TCP',
  protocol_number: '6',
  ports: { from_port: '22', to_port: '22' },
  cidr_blocks: { v4_cidr_blocks: ['192.0.2.0/24'] },
};
const NETWORK = row('net1', 'web-net');
const SUBNET = row('sub1', 'web-subnet', { network_id: 'net1', zone_id: ZONE, v4_cidr_blocks: ['10.1.0.0/24'] });
const GROUP = row('sg1', 'web-sg', { network_id: 'net1', status: 'ACTIVE', rules: [RULE] });
const ADDRESS = row('adr1', 'web-ip', {
  external_ipv4_address: { address: '203.0.113.7', zone_id: ZONE },
  reserved: true,
});
const DISK = row('dsk1', 'web-disk', {
  zone_id: ZONE,
  type_id: 'network-ssd',
  size: String(20 * GIB),
  status: 'READY',
  source_image_id: IMAGE,
});
const NIC = {
  subnet_id: 'sub1',
  security_group_ids: ['sg1'],
  primary_v4_address: { one_to_one_nat: { address: '203.0.113.7' } },
};
const MACHINE = row('vm1', 'web', {
  zone_id: ZONE,
  platform_id: 'standard-v3',
  status: 'RUNNING',
  resources: { memory: String(4 * GIB), cores: '2', core_fraction: '100' },
  boot_disk: { disk_id: 'dsk1' },
  network_interfaces: [NIC],
});
const WORLD: World = {
  network: [NETWORK],
  subnet: [SUBNET],
  'security-group': [GROUP],
  address: [ADDRESS],
  disk: [DISK],
  instance: [MACHINE],
};

/** A reader that returns the given lists. */
function readerOf(world: Partial<World>, failing: string | null = null) {
  const runner: CommandRunner = {
    run: (command) => {
      const [, kind = ''] = command;
      const rows = { ...WORLD, ...world }[kind as keyof World] ?? [];
      const exitCode = kind === failing ? 1 : 0;
      const stderr = exitCode === 0 ? '' : 'ERROR: rpc error: code = PermissionDenied desc = Permission denied';
      const stdout = exitCode === 0 ? JSON.stringify(rows) : '';
      return Promise.resolve(new CommandResult({ end: 'exited', exitCode, stdout, stderr, elapsedMs: 1 }));
    },
  };
  return createYandexReader({ runner, settings: SETTINGS, profile: 'p', files: PLACE });
}

async function drafted(world: Partial<World>, request: Partial<DraftRequest> = {}): Promise<DraftedScope> {
  const result = await readerOf(world).draftSteps({ ...REQUEST, ...request });
  if (result.kind === 'failed') throw new Error(detailText(result.why));
  return result.found;
}

const inputsOf = ({ steps }: DraftedScope) => Object.fromEntries(steps.map(({ key, input }) => [key, input]));
const leftOf = ({ leftOut }: DraftedScope) => leftOut.flatMap(({ what }) => what).join('\n');

/** Returns the imported playbook after checking that it loads and links. */
async function imported(world: Partial<World>, request: Partial<DraftRequest> = {}): Promise<string> {
  const { text } = await runImport({ reader: readerOf(world), auth: null, ...REQUEST, ...request });
  const { playbook, diagnostics } = await loadPlaybook(
    loadRequest('imported.yaml', text, new Map([['yandex', yandexCatalogue]])),
  );
  expect(said(diagnostics)).toBe('');
  expect(said(linked(playbook?.steps ?? []).diagnostics)).toBe('');
  return text;
}

describe('an import', () => {
  it('writes steps of all six kinds with plain references, each with the id to adopt', async () => {
    const text = await imported({});
    expect(text).toContain(`  stack: gateway
  reconcile: enforce
  settings:
    folder_id: ${FOLDER}
  identity:
    project: acme
    owner: platform
`);
    expect(text).toContain(`  - step: web
    tool:
      kind: provider
      provider: yandex
      action: yandex.compute.instance.ensure
      logical_id: web
      resource_id: vm1
      input:
        name: web
        zone_id: ${ZONE}
        platform_id: standard-v3
        core_fraction: 100
        cores: 2
        memory_gib: 4
        boot_disk_dependency: web_disk
        subnet_dependency: web_subnet
        security_group_dependency: web_sg
        address_dependency: web_ip
`);
    expect(text).toContain(`      input:
        name: web-sg
        rules:
          - direction: ingress
            protocol: tcp
            from_port: 22
            to_port: 22
            cidr: 192.0.2.0/24
        network_dependency: web_net
`);
    expect(text).not.toContain('Left out');
    expect(text).not.toContain('ssh_public_key:');
  });

  it('notes the machine settings that yc hides or no input can declare', async () => {
    const second = { subnet_id: 'sub1', security_group_ids: ['sg1'] };
    const machine = {
      ...MACHINE,
      boot_disk: { disk_id: 'dsk1', auto_delete: true },
      secondary_disks: [{ disk_id: 'dsk2', device_name: 'data' }],
      network_interfaces: [NIC, second],
    };
    const found = await drafted({ instance: [machine] });
    expect(inputsOf(found)['instance/vm1']).toMatchObject({ secondary_disks: machine.secondary_disks });
    expect(found.steps.at(-1)?.notes.join('\n')).toMatch(/SSH key.*ssh_public_key.*auto_delete.*2 network interfaces/s);
  });

  it('includes descriptions and enabled flags, but not empty or disabled values', async () => {
    const inputs = inputsOf(
      await drafted({
        network: [{ ...NETWORK, description: '{{ not a template }} ## [x]' }],
        address: [{ ...ADDRESS, deletion_protection: true }],
      }),
    );
    expect(inputs['network/net1']).toEqual({ name: 'web-net', description: '{{ not a template }} ## [x]' });
    expect(inputs['address/adr1']).toEqual({ name: 'web-ip', zone_id: ZONE, deletion_protection: true });
    expect(inputsOf(await drafted({}))['address/adr1']).toEqual({ name: 'web-ip', zone_id: ZONE });
    await imported({ network: [{ ...NETWORK, description: '{{ not a template }} ## [x]' }] });
  });

  it('leaves a value unmanaged, and says so, when an optional input cannot express it', async () => {
    const found = await drafted({
      network: [{ ...NETWORK, description: 'two\nlines' }],
      disk: [{ ...DISK, type_id: 'network-ssd-nonreplicated' }],
      instance: [{ ...MACHINE, platform_id: 'gpu-standard-v3' }],
    });
    const notes = found.steps.flatMap((step) => step.notes.filter((note) => note.startsWith('Left as it is')));
    expect(notes).toHaveLength(3);
    expect(notes[1]).toContain('a multiple of 93 GiB');
    const inputs = inputsOf(found);
    expect(inputs['network/net1']).toEqual({ name: 'web-net' });
    expect(inputs['disk/dsk1']).not.toHaveProperty('type');
    expect(inputs['instance/vm1']).not.toHaveProperty('core_fraction');
    const odd = { ...MACHINE, resources: { memory: String(5 * GIB), cores: '2', core_fraction: '20' } };
    expect(inputsOf(await drafted({ instance: [odd] }))['instance/vm1']).toMatchObject({ cores: 2, memory_gib: 5 });
    await imported({ instance: [odd] });
  });
});

const RULES: Readonly<Record<string, readonly Row[]>> = {
  'has no rules': [],
  'has a rule for IPv6': [{ ...RULE, cidr_blocks: { v6_cidr_blocks: ['::/0'] } }],
  'has a rule for another protocol': [{ ...RULE, protocol_name: 'GRE', protocol_number: '47' }],
  'has a rule twice': [RULE, { ...RULE, id: 'rule2' }],
};

describe('an undeclarable resource is omitted with a reason', () => {
  it.each(Object.entries(RULES))('a security group that %s', async (_what, rules) => {
    const found = await drafted({ 'security-group': [{ ...GROUP, rules }] });
    expect(found.leftOut.map(({ why }) => why)).toEqual(['resources that a playbook cannot declare']);
    expect(inputsOf(found)['instance/vm1']).toMatchObject({ security_group_id: 'sg1' });
    await imported({ 'security-group': [{ ...GROUP, rules }] });
  });

  it('an internal address', async () => {
    const address = [row('adr1', 'ip', { internal_ipv4_address: { address: '10.1.0.9' } })];
    expect(leftOf(await drafted({ address }))).toContain('it has no zone_id.');
  });

  it.each([
    ['a disk that is too large', { disk: [{ ...DISK, size: String(9000 * GIB) }] }, '1 to 8192'],
    ['a resource being deleted', { disk: [{ ...DISK, status: 'DELETING' }] }, 'disk dsk1 web-disk'],
    [
      'a resource of another tool',
      { disk: [{ ...DISK, labels: { 'managed-by': 'terraform' } }] },
      '(managed-by: terraform)',
    ],
    [
      'a resource of another stack',
      { disk: [{ ...DISK, labels: { ...OURS, 'infra-stack': 'other' } }] },
      'infra-stack: other',
    ],
  ] as const)('%s, and the machine that boots from it', async (_what, world, reason) => {
    const found = await drafted(world);
    expect(leftOf(found)).toContain(reason);
    expect(leftOf(found)).toContain('its disk dsk1 is left out.');
    expect(inputsOf(found)).not.toHaveProperty('instance/vm1');
    await imported(world);
  });
});

describe('a machine comes over', () => {
  const withInterface = (more: Row) => ({ instance: [{ ...MACHINE, network_interfaces: [{ ...NIC, ...more }] }] });

  it.each([
    ['in a subnet of another folder', withInterface({ subnet_id: 'subx' }), { subnet_id: 'subx' }],
    ['in a subnet that no step can declare', { subnet: [{ ...SUBNET, v4_cidr_blocks: [] }] }, { subnet_id: 'sub1' }],
    ['with two groups', withInterface({ security_group_ids: ['sg2', 'sg1'] }), { security_group_ids: ['sg1', 'sg2'] }],
    [
      "with its network's default group",
      { 'security-group': [{ ...GROUP, default_for_network: true }] },
      { security_group_id: 'sg1' },
    ],
  ] as const)('%s', async (_what, world, input) => {
    expect(inputsOf(await drafted(world))['instance/vm1']).toMatchObject(input);
    await imported(world);
  });

  it('with a boot disk that has no name, and so gets one', async () => {
    const text = await imported({ disk: [{ ...DISK, name: undefined }] });
    expect(text).toMatch(/It has no name.*name: disk-dsk1.*boot_disk_dependency: disk_dsk1/s);
  });
});

describe('logical ids', () => {
  it('are the names, with the kind added when names collide', async () => {
    const found = await drafted({
      network: [row('net1', 'web'), row('net2', 'x'.repeat(63))],
      subnet: [{ ...SUBNET, name: 'x'.repeat(63) }],
    });
    const ids = found.steps.map(({ tool }) => String(tool['logical_id']));
    expect(ids).toEqual(expect.arrayContaining(['web-network', 'web-instance', 'web-sg']));
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids.every((id) => /^[a-z][-_a-z0-9]{0,62}$/.test(id))).toBe(true);
    await imported({ network: [row('net1', 'web'), row('net2', 'x'.repeat(63))] });
  });

  it('come from the labels if present, and are not reused', async () => {
    const world = { network: [{ ...NETWORK, labels: OURS }] };
    const found = await drafted(world);
    expect(found.steps.map(({ tool }) => [tool['logical_id'], tool['resource_id'] ?? null])).toEqual([
      ['web', null],
      ['web-subnet', 'sub1'],
      ['web-sg', 'sg1'],
      ['web-ip', 'adr1'],
      ['web-disk', 'dsk1'],
      ['web-instance', 'vm1'],
    ]);
    expect(found.unmarked).toBe(5);
    await imported(world);
  });

  it('that are duplicated or invalid leave their resources out', async () => {
    const labels = { ...OURS, 'infra-resource': '9' };
    const found = await drafted({ network: [{ ...NETWORK, labels: OURS }, row('net2', 'b', { labels: OURS })] });
    expect(found.leftOut[0]).toMatchObject({ why: expect.stringContaining('share their label infra-resource') });
    expect(leftOf(await drafted({ network: [{ ...NETWORK, labels }] }))).toContain('net1');
  });
});

describe('the identity', () => {
  const labelled = { network: [{ ...NETWORK, labels: OURS }] };

  it('comes from the caller, else from the labels, else is a marked placeholder', async () => {
    const nothing = { stack: null, identity: null };
    const owner = { settings: { folder_id: FOLDER }, identity: { project: 'acme', owner: 'platform' } };
    expect(await drafted({})).toMatchObject({ stack: 'gateway', defaults: owner });
    expect(await drafted(labelled, nothing)).toMatchObject({ stack: 'gateway', defaults: owner });
    const guessed = await drafted({}, nothing);
    expect(guessed).toMatchObject({ stack: 'imported', defaults: { identity: { project: FOLDER, owner: 'unknown' } } });
    expect(guessed.remarks.join('\n')).toContain('stack, project, owner had to be placeholders');
    expect((await drafted({})).remarks.join('\n')).not.toContain('placeholder');
    await imported({}, nothing);
  });

  it('is refused if it is not a valid label value', async () => {
    for (const request of [{ stack: 'Prod' }, { identity: { project: 'Acme Inc', owner: 'x' } }])
      expect(await readerOf({}).draftSteps({ ...REQUEST, ...request })).toMatchObject({
        kind: 'failed',
        why: { code: 'INVALID_VALUE' },
      });
  });
});

describe('an import is all or nothing', () => {
  it('explains when every resource was left out', async () => {
    const none = { network: [], subnet: [], 'security-group': [], address: [], instance: [] };
    const world = { ...none, disk: [{ ...DISK, labels: { 'managed-by': 'terraform' } }] };
    const failed = runImport({ reader: readerOf(world), auth: null, ...REQUEST });
    await expect(failed).rejects.toMatchObject({
      diagnostics: [{ code: 'NOT_FOUND', hint: 'Left out: resources whose labels name another owner (1).' }],
    });
  });

  it.each(Object.keys(WORLD))('fails when the %ss cannot be read', async (kind) => {
    expect(await readerOf({}, kind).draftSteps(REQUEST)).toMatchObject({
      kind: 'failed',
      why: { code: 'PERMISSION_DENIED' },
    });
  });

  it('treats 1,000 rows as possibly truncated, and 999 as complete', async () => {
    const many = (count: number) => Array.from({ length: count }, (_, index) => row(`net${index}`, `net-${index}`));
    expect(await readerOf({ network: many(1000) }).draftSteps(REQUEST)).toMatchObject({
      kind: 'failed',
      why: { code: 'INCOMPLETE_INVENTORY' },
    });
    expect((await drafted({ network: many(999) })).steps).toHaveLength(999 + 5);
  });
});
