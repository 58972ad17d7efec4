import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../support/cloud/google.ts';
import { FOLDER, OTHER_FOLDER } from '../../support/cloud/yandex.ts';
import { DISK, declareWorkflow, ensure, MACHINE, NET, openConverged, SUB } from '../../support/scenes/yandex.ts';

const disks = (elements: unknown, name = '{{ iter.it.disk }}') =>
  ensure('disk', 'compute.disk', { ...DISK, name }, elements);
const unkeyed = (...names: string[]) => names.map((disk) => ({ disk }));
const keyed = (...names: string[]) => names.map((disk) => ({ key: disk, disk }));

it('refuses to rename a resource whose loop index shifted, and says which key to add', async () => {
  const cloud = await openConverged([disks(unkeyed('postgres', 'logs'))]);
  declareWorkflow(cloud, [disks(unkeyed('cache', 'postgres', 'logs'))]);
  const { plan } = await cloud.plan();
  expect(plan.steps.map(({ change }) => change)).toEqual(['blocked', 'blocked', 'blocked']);
  expect(stepAt(plan, 'disk[0]').diagnostics[0]?.hint).toContain('key: postgres');
});

it('appends to a list without keys, and undoes a rename made by hand', async () => {
  const cloud = await openConverged([disks(unkeyed('postgres'))]);
  await cloud.yc('compute', 'disk', 'update', '--name', 'postgres', '--new-name', 'other');
  await openConverged([disks(unkeyed('postgres', 'logs'))], cloud);
  expect(cloud.counts['disk']).toBe(2);
});

it.each([
  ['keys', disks(keyed('cache', 'postgres', 'logs'))],
  ['a map', disks({ cache: 1, postgres: 1, logs: 1 }, '{{ iter.it.key }}')],
])('finds resources owned by loop index once the loop has %s', async (_how, step) => {
  const cloud = await openConverged([disks(unkeyed('postgres', 'logs'))]);
  const before = Object.values(cloud.fake.state().resources.disk);
  declareWorkflow(cloud, [step]);
  expect((await cloud.plan()).plan.undeclared).toEqual([]);
  await openConverged([step], cloud);
  for (const { id, name } of before)
    expect(cloud.fake.state().resources.disk[id]).toMatchObject({ name, labels: { 'infra-resource': `disk-${name}` } });
  expectExit(await cloud.run(['orphans', 'playbook.yaml']), 0);
});

it('renames an element whose own key is a number', async () => {
  const cloud = await openConverged([disks([{ key: 0, disk: 'old' }])]);
  await openConverged([disks([{ key: 0, disk: 'new' }])], cloud);
  expect(cloud.counts['disk']).toBe(1);
});

it('does not take a new key of its disk for a change of a machine', async () => {
  const machine = (disk: string) => ensure('vm', 'compute.instance', { ...MACHINE, boot_disk_dependency: disk });
  const cloud = await openConverged([NET, SUB, disks(unkeyed('web')), machine('disk[0]')]);
  await openConverged([NET, SUB, disks(keyed('web')), machine('disk[web]')], cloud);
  expect(cloud.counts).toMatchObject({ disk: 1, instance: 1 });
});

it('offers no deletion for a shifted loop index', async () => {
  const cloud = await openConverged([disks(unkeyed('postgres', 'logs'))]);
  declareWorkflow(cloud, [disks(unkeyed('logs'))]);
  const destroy = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  expect(JSON.parse(destroy.stdout).steps).toMatchObject([{ change: 'blocked' }]);
  const orphans = await cloud.run(['orphans', 'playbook.yaml']);
  expectExit(orphans, 5);
  expect(orphans.stderr).toContain('key: postgres');
});

it('takes only the removed element for an orphan once the loop has keys', async () => {
  const cloud = await openConverged([disks(unkeyed('postgres', 'logs'))]);
  declareWorkflow(cloud, [disks(keyed('logs'))]);
  const { stdout } = await cloud.run(['orphans', 'playbook.yaml', '--format', 'json']);
  expect(JSON.parse(stdout).orphans).toMatchObject([{ last_desired: { name: 'postgres' } }]);
});

const grants = (elements: unknown) =>
  ensure(
    'grant',
    'iam.grant',
    { name: undefined, role: 'editor', subject: 'userAccount:aje{{ iter.it.user }}0000000000000', folder_id: FOLDER },
    elements,
  );
const users = (...names: string[]) => names.map((user) => ({ user }));

it.each([
  ['an element is put in front', users('anna', 'bert', 'carl'), ['grant[0]', 'grant[1]']],
  ['the first element is removed', users('carl'), ['grant[0]']],
])('replaces no grant that only moved when %s', async (_, elements, addresses) => {
  const cloud = await openConverged([grants(users('bert', 'carl'))]);
  declareWorkflow(cloud, [grants(elements)]);
  const unasked = (await cloud.plan()).plan;
  for (const address of addresses) expect(stepAt(unasked, address).diagnostics[0]?.hint).toContain('a key');
  const { plan } = await cloud.plan('--prune', ...addresses.flatMap((address) => ['--replace', address]));
  for (const address of addresses)
    expect(stepAt(plan, address)).toMatchObject({
      change: 'blocked',
      diagnostics: [{ hint: expect.stringContaining('a key') }],
    });
  expect(plan.steps.filter(({ change, held }) => change === 'delete' && held === null)).toEqual([]);
});

it('replaces no element with one that any of the other positions owns, even if that is edited too', async () => {
  const zone = ensure('zone', 'dns.zone', { zone: 'shop.example', visibility: 'public' });
  const record = { name: 'shop.example', type: '{{ iter.it.type }}', data: ['{{ iter.it.data }}'] };
  const records = (...elements: object[]) =>
    ensure('record', 'dns.record_set', { ...record, dns_zone_dependency: 'zone' }, elements);
  const cloud = await openConverged([
    grants(users('bert', 'carl', 'dora')),
    zone,
    records({ type: 'A', data: '192.0.2.1' }, { type: 'TXT', data: 'old' }),
  ]);
  declareWorkflow(cloud, [
    grants(users('carl', 'dora')),
    zone,
    records({ type: 'AAAA', data: '2001:db8::1' }, { type: 'A', data: '192.0.2.2' }),
  ]);
  const { plan } = await cloud.plan('--replace', 'grant[0]', '--replace', 'record[0]');
  for (const address of ['grant[0]', 'record[0]'])
    expect(stepAt(plan, address).diagnostics).toMatchObject([
      { code: 'NOT_REPLACEABLE', hint: expect.stringContaining('a key') },
    ]);
});

it('replaces a grant whose element was edited in place, and names the role that is lost', async () => {
  const cloud = await openConverged([grants(users('bert', 'carl'))]);
  declareWorkflow(cloud, [grants(users('anna', 'carl'))]);
  const { plan } = await cloud.plan('--replace', 'grant[0]');
  expect(stepAt(plan, 'grant[0]')).toMatchObject({ change: 'replace', dangers: ['role-gained', 'role-lost'] });
});

it('replaces an unchanged element on demand, although it has a namesake in another folder', async () => {
  const net = ensure('net', 'vpc.network', {}, [{ folder: FOLDER }, { folder: OTHER_FOLDER }]);
  const settings = { folder_id: '{{ iter.it.folder }}' };
  const cloud = await openConverged([{ ...net, tool: { ...Object(net['tool']), settings } }]);
  expect(stepAt((await cloud.plan('--replace', 'net[0]')).plan, 'net[0]').change).toBe('replace');
});

it('keeps the resource of an element with a new key, by the template that the hint asks for', async () => {
  const cloud = await openConverged([disks(keyed('postgres', 'logs'))]);
  const rekeyed = disks([{ key: 'db', disk: 'postgres' }, ...keyed('logs')]);
  declareWorkflow(cloud, [rekeyed]);
  expect(stepAt((await cloud.plan()).plan, 'disk[db]').diagnostics[0]?.hint).toContain('write a template');
  await openConverged(
    [{ ...rekeyed, tool: { ...Object(rekeyed['tool']), logical_id: 'disk-{{ iter.it.disk }}' } }],
    cloud,
  );
  expect(cloud.counts['disk']).toBe(2);
});
