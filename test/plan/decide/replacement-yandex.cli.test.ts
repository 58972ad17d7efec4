import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../support/cloud/google.ts';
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

function machine(input: object = {}, tool: object = {}) {
  const vm = ensure('vm', 'compute.instance', { ...MACHINE, ...input });
  return [NET, SUB, ensure('boot', 'compute.disk', DISK), { ...vm, tool: { ...Object(vm['tool']), ...tool } }];
}

it('replaces a machine and keeps its disk, which is not replaced while in use', async () => {
  const cloud = await openConverged(machine());
  const idsOf = (kind: 'instance' | 'disk') => Object.keys(cloud.fake.state().resources[kind]);
  const [machines, disks] = [idsOf('instance'), idsOf('disk')];
  const { plan } = await cloud.plan('--replace', 'vm');
  expectExit(await cloud.apply(plan.digest, '--replace', 'vm'), 0);
  expect(idsOf('instance')).not.toEqual(machines);
  expect(idsOf('disk')).toEqual(disks);
  expect((await cloud.plan()).plan.summary).toMatchObject({ none: 4 });
  expect(stepAt((await cloud.plan('--replace', 'boot')).plan, 'boot').change).toBe('blocked');
});

it('advises a logical_id for the successor of a resource in use, because a new name alone would rename it', async () => {
  const cloud = await openConverged([NET, SUB]);
  const { diagnostics } = stepAt((await cloud.plan('--replace', 'net')).plan, 'net');
  expect(diagnostics[0]?.hint).toContain('give it another name and logical_id');
  const renamed = ensure('net', 'vpc.network', { name: 'second' });
  declareWorkflow(cloud, [{ ...renamed, tool: { ...Object(renamed['tool']), logical_id: 'second' } }]);
  expect(stepAt((await cloud.plan()).plan, 'net').change).toBe('create');
});

it('replaces no resource that its step names by resource_id', async () => {
  const cloud = await openConverged([NET]);
  const [id] = Object.keys(cloud.fake.state().resources.network);
  declareWorkflow(cloud, [{ ...NET, tool: { ...Object(NET['tool']), resource_id: id } }]);
  expect(stepAt((await cloud.plan('--replace', 'net')).plan, 'net')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'NOT_REPLACEABLE' }],
  });
});

it('offers --replace for a fixed field', async () => {
  const cloud = await openConverged([ensure('boot', 'compute.disk', { ...DISK, size_gib: 30 })]);
  const smaller = ensure('boot', 'compute.disk', DISK);
  declareWorkflow(cloud, [smaller]);
  expect(stepAt((await cloud.plan()).plan, 'boot').diagnostics[0]?.hint).not.toContain('--replace');
  declareWorkflow(cloud, [{ ...smaller, tool: { ...Object(smaller['tool']), protect: false } }]);
  expect(stepAt((await cloud.plan()).plan, 'boot').diagnostics[0]?.hint).toContain('--replace boot');
});

it('follows replace: true for an input of the create, but not for a change that needs only a stop', async () => {
  const cloud = await openConverged(machine({}, { replace: true }));
  declareWorkflow(cloud, machine({ cores: 4, memory_gib: 4 }, { replace: true }));
  expect(stepAt((await cloud.plan()).plan, 'vm')).toMatchObject({ change: 'blocked', diagnostics: [{ hint: null }] });
  const edited = machine({ ssh_public_key: MACHINE.ssh_public_key.replace(/eHh4$/, 'eXl5') }, { replace: true });
  declareWorkflow(cloud, edited);
  expect(stepAt((await cloud.plan()).plan, 'vm').change).toBe('replace');
  await openConverged(edited, cloud);
});

it('says in the apply and in drift that an input of the create waits for a new machine', async () => {
  const cloud = await openConverged(machine({}));
  const edited = machine({ ssh_public_key: MACHINE.ssh_public_key.replace(/eHh4$/, 'eXl5') });
  declareWorkflow(cloud, edited);
  const applied = await cloud.run(['apply', '--confirm', String((await cloud.plan()).plan.digest)]);
  expect(applied).toMatchObject({ code: 0, stdout: expect.stringContaining('Needs attention: vm') });
  expect(await cloud.drift()).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('created with another SSH key'),
  });
  expectExit(await cloud.apply((await cloud.plan('--replace', 'vm')).plan.digest, '--replace', 'vm'), 0);
  expect((await cloud.drift()).stdout).not.toContain('ACTION_NEEDED');
});

it('follows replace_on for an edit, also of an input of the create, and not for a change by hand', async () => {
  const tool = { replace_on: ['description', 'ssh_public_key', 'user_data_file', 'subnet_dependency'] };
  const cloud = await openConverged(machine({ description: 'one' }, tool));
  const changeOf = async (input: object) => {
    declareWorkflow(cloud, machine({ description: 'one', ...input }, tool));
    return stepAt((await cloud.plan()).plan, 'vm').change;
  };
  expect(await changeOf({ ssh_public_key: MACHINE.ssh_public_key.replace(/eHh4$/, 'eXl5') })).toBe('replace');
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toMatch(/REPLACE_ON.*\s+You have edited ssh_public_key/);
  const [id = ''] = Object.keys(cloud.fake.state().resources.instance);
  await cloud.yc('compute', 'instance', 'update', '--id', id, '--description', 'by hand');
  expect(await changeOf({})).toBe('update');
  const adoption = await cloud.run(['adopt', 'playbook.yaml', '--format', 'json']);
  expect((await cloud.run(['adopt', 'playbook.yaml', '--confirm', JSON.parse(adoption.stdout).digest])).code).toBe(0);
  expect(await changeOf({})).toBe('update');
  await openConverged(machine({ description: 'two' }, tool), cloud);
  expect(Object.keys(cloud.fake.state().resources.instance)).toEqual([expect.not.stringContaining(id)]);
  expect(await changeOf({ description: 'two' })).toBe('none');
});

it('keeps the new resource when recover rolls its run back', async () => {
  const cloud = await openConverged([NET]);
  const { plan } = await cloud.plan('--replace', 'net');
  cloud.fake.addFaults({ match: 'vpc network create', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.apply(plan.digest, '--replace', 'net'), 7);
  cloud.fake.clearFaults();
  await cloud.recover('--rollback');
  expect((await cloud.apply(plan.digest, '--replace', 'net')).report.steps).toMatchObject([{ outcome: 'noop' }]);
});

it("blocks a new range that overlaps a stranger's subnet, but not one that overlaps the old subnet", async () => {
  const subnet = (ipv4_cidr: string) => ensure('sub', 'vpc.subnet', { ...SUBNET, ipv4_cidr });
  const overlap = { code: 'CONFLICT', detail: expect.stringContaining('theirs') };
  const cloud = await openConverged([NET, SUB]);
  const [network = ''] = Object.keys(cloud.fake.state().resources.network);
  const place = ['--network-id', network, '--zone', SUBNET.zone_id];
  await cloud.yc('vpc', 'subnet', 'create', '--name', 'theirs', ...place, '--range', '10.2.0.0/24');
  declareWorkflow(cloud, [NET, subnet('10.2.0.0/24')]);
  const { plan } = await cloud.plan('--replace', 'sub');
  expect(stepAt(plan, 'sub')).toMatchObject({ change: 'blocked', would_call: [], diagnostics: [overlap] });
  declareWorkflow(cloud, [NET, subnet('10.0.0.0/23')]);
  expect(stepAt((await cloud.plan('--replace', 'sub')).plan, 'sub').change).toBe('replace');
});
