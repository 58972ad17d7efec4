import { expect, it } from 'vitest';
import { readSettings } from '../../../src/providers/yandex/yc/settings.ts';
import { cloudOf, idOf, run } from '../../providers/yandex/support/cloud.ts';
import { FOLDER, gateway, instance, linked, network, stepOf, subnet } from '../../providers/yandex/support/steps.ts';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';

// The statements of README.md that no other suite shows.

const wordsOf = ({ argv }: { readonly argv: readonly string[] }) =>
  argv
    .slice(
      0,
      argv.findIndex((word) => word.startsWith('--')),
    )
    .join(' ');

it('the writing provider advertises its capabilities beside those of the reader', async () => {
  const { provider } = await cloudOf();
  expect(provider.capabilities).toEqual([
    'inventory',
    'resource_lookup',
    'create_resource',
    'update_resource',
    'delete_resource',
  ]);
});

it('discovery runs only a read of the folder and lists, each once, even if one is throttled', async () => {
  const { provider, fake } = await cloudOf();
  fake.addFaults({ match: 'vpc security-group list', action: { kind: 'fail', failure: 'throttled' } });
  await provider.checkAuthentication();
  expect(await provider.discoverInventory()).toMatchObject({ why: { code: 'THROTTLED', retryable: true } });
  expect(fake.commands().map(wordsOf)).toEqual([
    'resource-manager folder get',
    'compute instance list',
    'compute disk list',
    'vpc network list',
    'vpc subnet list',
    'vpc address list',
    'vpc security-group list',
  ]);
});

it('settings default to a limit of 10,000, and take no credential, profile or program', () => {
  expect(readSettings({ folder_id: FOLDER })).toMatchObject({ settings: { inventoryLimit: 10_000 }, problems: [] });
  for (const key of ['token', 'key_file', 'profile', 'executable'])
    expect(readSettings({ folder_id: FOLDER, [key]: 'x' }).problems).toMatchObject([{ code: 'UNKNOWN_KEY' }]);
});

it("a folder's name is refused as its id", () => {
  expect(readSettings({ folder_id: 'example-folder' }).problems).toMatchObject([{ code: 'INVALID_VALUE' }]);
});

it('an unknown kind is refused', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway((text) => text.replace('yandex.vpc.address.ensure', 'yandex.vpc.tunnel.ensure'));
  const { code, stderr } = await cloud.run(['exec', 'playbook.yaml']);
  expect([code, cloud.commands]).toEqual([3, []]);
  expect(stderr).toContain('UNKNOWN_ACTION');
});

it('a step passes no flags and no metadata of its own to yc', () => {
  expect(linked(gateway(instance({ metadata: { a: 'b' } }))).diagnostics).toMatchObject([{ code: 'UNKNOWN_KEY' }]);
  expect(linked([network({ args: ['--async'] })]).diagnostics).toMatchObject([{ code: 'UNKNOWN_KEY' }]);
});

it('a machine gets its labelled boot disk and its other dependencies by id, and the disk outlives it', async () => {
  const cloud = await cloudOf();
  const made = await run(cloud, gateway());
  const argv = cloud.fake.commands().find((one) => wordsOf(one) === 'compute instance create')?.argv ?? [];
  expect(argv[argv.indexOf('--use-boot-disk') + 1]).toBe(`disk-id=${idOf(made, 'boot_disk')},auto-delete=false`);
  expect(argv).not.toContain('--create-boot-disk');
  for (const step of ['subnet', 'firewall']) expect(argv.join(' ')).toContain(idOf(made, step));

  await run(cloud, [stepOf('drop', 'compute.instance.delete', {}, { logicalId: 'instance' })]);
  const { resources } = cloud.fake.state();
  expect(resources.instance).toEqual({});
  expect(Object.values(resources.disk)).toMatchObject([{ labels: { 'infra-resource': 'boot-disk' } }]);
});

it('a subnet may name an unlabelled network by its id', async () => {
  const cloud = await cloudOf();
  const id = idOf(await run(cloud, [network()]), 'network');
  cloud.fake.change((state) => {
    for (const item of Object.values(state.resources.network)) item.labels = {};
  });
  const [made] = await run(cloud, [subnet({ network_dependency: '', network_id: id })]);
  expect(made?.result).toMatchObject({ kind: 'done' });
});

it('a delete names its resource by id, between two reads of that id', async () => {
  const cloud = await cloudOf();
  const id = idOf(await run(cloud, [network()]), 'network');
  await run(cloud, [stepOf('drop', 'vpc.network.delete', {}, { logicalId: 'network' })]);
  const last = cloud.fake
    .commands()
    .map(({ argv }) => argv.slice(0, 5).join(' '))
    .slice(-3);
  expect(last).toEqual(['get', 'delete', 'get'].map((verb) => `vpc network ${verb} --id ${id}`));
});
