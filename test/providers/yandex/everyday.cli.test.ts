import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { expectExit, stepAt } from '../../support/cloud/google.ts';
import { EMPTY, FOLDER, openYcCloudInside, type YcCloud } from '../../support/cloud/yandex.ts';
import {
  DISK,
  declareWorkflow,
  ensure,
  MACHINE,
  NET,
  openConverged,
  SUB,
  SUBNET,
} from '../../support/scenes/yandex.ts';
import { KEY, ZONE } from './support/steps.ts';

const KEYS = [KEY, KEY.replace(/eHh4$/, 'eXl5')];
const FAMILY = { image_id: null, image_family: 'ubuntu-2404-lts' };
const WEB = { direction: 'INGRESS', protocol: 'TCP', from_port: 443, to_port: 443 };

const machine = (input: object = {}, disk: object = {}) => [
  NET,
  SUB,
  ensure('boot', 'compute.disk', { ...DISK, ...disk }),
  ensure('vm', 'compute.instance', { ...MACHINE, ...input }),
];
const group = (name: string, ...ends: object[]) =>
  ensure(name, 'vpc.security_group', { network_dependency: 'net', rules: ends.map((end) => ({ ...WEB, ...end })) });
const machineOf = (cloud: YcCloud) => Object.values(cloud.fake.state().resources.instance)[0];

async function destroyAll(cloud: YcCloud): Promise<void> {
  const { digest } = await cloud.json('destroy', 'playbook.yaml');
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]), 0);
  expect(cloud.counts).toEqual(EMPTY);
}

/** Replaces the playbook by an import, which must change nothing. */
async function reimport(cloud: YcCloud, steps: number): Promise<string> {
  const { stdout } = await cloud.run(['import', '--provider', 'yandex', '--folder', FOLDER, '--credential', 'sandbox']);
  cloud.writeText('playbook.yaml', stdout);
  expect((await cloud.plan()).plan.steps.map(({ change }) => change)).toEqual(Array(steps).fill('none'));
  return stdout;
}

describe('a machine', () => {
  it('has no public address and no security group by default', async () => {
    const cloud = await openConverged(machine());
    expect(machineOf(cloud)?.networkInterfaces).toMatchObject([{ natAddress: '', securityGroupIds: [] }]);
    declareWorkflow(cloud, machine({ nat: true }));
    expect(stepAt((await cloud.plan()).plan, 'vm')).toMatchObject({
      change: 'blocked',
      diff: { nat: { actual: false } },
    });
    await reimport(cloud, 4);
  });

  it('takes an unreserved address, a hostname and an image family', async () => {
    const cloud = await openConverged(machine({ nat: true, hostname: 'web-1' }, FAMILY));
    expect(machineOf(cloud)).toMatchObject({ hostname: 'web-1', networkInterfaces: [{ natAddress: '203.0.113.1' }] });
    declareWorkflow(cloud, machine({ nat: true, hostname: 'web-1' }, { ...FAMILY, image_family: 'debian-12' }));
    expect(stepAt((await cloud.plan()).plan, 'boot').diagnostics[0]?.detail).toContain('another image family');
    expect(await reimport(cloud, 4)).toMatch(/hostname: web-1.*nat: true/s);
    await destroyAll(cloud);
  });

  it.each([
    [machine({ ssh_public_keys: KEYS }), 'INPUT_CONFLICT'],
    [machine({ ssh_public_key: null, ssh_public_keys: [KEY, 'nonsense'] }), 'INVALID_VALUE'],
    [machine({ nat: false, address_dependency: 'ip' }), 'INPUT_CONFLICT'],
    [machine({ hostname: '--help' }), 'INVALID_VALUE'],
    [machine({}, { image_family: 'debian-12' }), 'INPUT_CONFLICT'],
    [machine({}, { image_id: null }), 'MISSING_KEY'],
    [[NET, group('web', { cidr: '10.0.0.0/8', cidrs: ['10.0.0.0/8'] })], 'INPUT_CONFLICT'],
    [[NET, group('web', { security_group_dependency: 'wbe' })], 'UNKNOWN_STEP'],
  ])('bad input %# is refused', async (steps, code) => {
    const cloud = await openYcCloudInside();
    declareWorkflow(cloud, steps);
    expect((await cloud.fail(['plan', 'playbook.yaml'])).failure.diagnostics).toMatchObject([{ code }]);
  });
});

describe('user data', () => {
  async function created(text: string, input: object = {}) {
    const cloud = await openYcCloudInside();
    cloud.writeText('init', text);
    declareWorkflow(cloud, machine({ user_data_file: 'init', user_data_sha256: sha256Hex(text), ...input }));
    const { plan, stdout } = await cloud.plan();
    expectExit(await cloud.apply(plan.digest), 0);
    return { stdout, sent: machineOf(cloud)?.metadata['user-data'] ?? '' };
  }
  const withKeys = { ssh_public_key: null, ssh_public_keys: KEYS };

  it.each(['packages: [git]\n', '\uFEFF#cloud-config\r\npackages: [git]\r\n'])(
    '%j arrives with its header',
    async (text) => {
      expect((await created(text)).sent).toBe('#cloud-config\npackages: [git]\n');
    },
  );

  it('warns where ssh_public_key or ssh_username would not work', async () => {
    const { stdout } = await created('users: [{ name: ops }]', { ssh_username: 'ann' });
    expect(stdout).toContain('nobody can log in');
    expect(stdout).toContain('ssh_username does not create ann');
    expect((await created('users: [default, { name: ops }]')).stdout).not.toContain('SSH_LOGIN');
  });

  it('gains the user of ssh_public_keys, and keeps its own values as written', async () => {
    const own =
      'ssh_pwauth: no\npackages:\nwrite_files:\n  - permissions: 0644\n    content: |\n      a: b\nusers:\n  - name: ops\n';
    const { sent } = await created(own, { ...withKeys, ssh_username: 'ann' });
    expect(sent).toContain(own);
    expect(parse(sent).users).toMatchObject([{ name: 'ops' }, { name: 'ann', ssh_authorized_keys: KEYS }]);
  });

  it('is written for ssh_public_keys alone', async () => {
    const cloud = await openConverged(machine(withKeys));
    expect(parse(machineOf(cloud)?.metadata['user-data'] ?? '')).toEqual({
      users: ['default'],
      ssh_authorized_keys: KEYS,
    });
  });
});

it('rules take several ranges, other groups and their own', async () => {
  const web = group('web', { cidrs: ['192.0.2.0/24', '10.0.0.0/8'] }, { cidrs: ['172.16.0.0/12'] });
  const peers = (...names: string[]) => group('db', ...names.map((name) => ({ security_group_dependency: name })));
  const cloud = await openConverged([NET, peers('web', 'db'), web]);
  await openConverged(
    [NET, peers('web', 'db', 'lb'), web, group('lb', { predefined: 'loadbalancer_healthchecks' })],
    cloud,
  );
  expect(await reimport(cloud, 4)).toContain('security_group_dependency: web');
  await destroyAll(cloud);
});

it('inputs that hold results of other steps are converged after one apply', async () => {
  const cloud = await openConverged([
    NET,
    ensure('sub', 'vpc.subnet', { ...SUBNET, description: 'in {{ steps.net.resource.id }}' }),
    ensure('ip', 'vpc.address', { zone_id: ZONE }),
    group('web', { cidr: '{{ steps.ip.resource.public_addresses[0] }}/32' }, { cidr: '223.0.0.0/8' }),
  ]);
  expect(cloud.writes).toHaveLength(4);
});

it("looks resources up by name when a folder's lists are truncated", async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway((text) => text.replace('command_timeout: 60', 'inventory_limit: 1'));
  for (const [kind, flag, value] of [
    ['network', '--description', 'x'],
    ['address', '--external-ipv4', `zone=${ZONE}`],
  ] as const) {
    const other = await cloud.yc('vpc', kind, 'create', '--name', 'other', flag, value);
    cloud.fake.addFaults({
      match: `vpc ${kind} list`,
      action: { kind: 'exit', code: 0, stdout: JSON.stringify([other]) },
    });
  }
  cloud.fake.addFaults({ match: 'vpc network create', nth: 1, action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  declareLimit(cloud);
  expect((await cloud.recover()).document.resolved).toMatchObject([{ verdict: 'found' }]);
  await cloud.applied();
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
  expect(cloud.counts).toMatchObject({ network: 2, address: 2, instance: 1 });
});

function declareLimit(cloud: YcCloud): void {
  const file = '.config/infra/config.yaml';
  cloud.writeText(
    file,
    cloud.readText(file).replace('credential: sandbox', `$&, settings: { folder_id: ${FOLDER}, inventory_limit: 1 }`),
  );
}
