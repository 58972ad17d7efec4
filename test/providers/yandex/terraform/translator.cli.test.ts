import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER, IMAGE, openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { resource, state, translate } from '../../../support/scenes/terraform.ts';
import { madeByTerraform } from '../../../support/yandex-services/terraform.ts';

const zone = 'ru-central1-a';

test.each([[[]], [['--live']], [['--live', '--no-short']]])(
  'the six kinds are ready for adopt, with the flags %j',
  async (flags) => {
    const cloud = await openYcCloudInside();
    cloud.writeText('terraform.tfstate', await madeByTerraform(cloud));
    const ended = await cloud.run([
      'import',
      '--from-terraform',
      'terraform.tfstate',
      '--stack',
      'gateway',
      '--format',
      'json',
      ...flags,
    ]);
    expectExit(ended, 0);
    expect(ended.stdout).not.toContain('canary');
    const { playbook, resources, plan } = JSON.parse(ended.stdout);
    expect(resources).toEqual({ whole: 6, held: 0, left_out: 1 });
    expect(playbook).not.toContain('--kind all');
    expect(playbook.match(/allow_restart: true/g)).toHaveLength(1);
    // The disk has no name yet.
    expect(plan?.as_declared).toBe(flags.length === 0 ? undefined : 5);
    cloud.writeText('playbook.yaml', playbook);
    const shown = await cloud.run(['adopt', 'playbook.yaml', '--format', 'json']);
    expectExit(await cloud.run(['adopt', 'playbook.yaml', '--confirm', JSON.parse(shown.stdout).digest]), 0);
    expect(cloud.writes).toEqual([]);
    const changed = (await cloud.plan()).plan.steps.flatMap(({ diff }) => Object.keys(diff));
    expect(changed.filter((field) => field !== 'labels')).toEqual(['name']);
  },
);

test('the short form of a folder has the same resources', async () => {
  const cloud = await openYcCloudInside();
  await madeByTerraform(cloud);
  const urnsWith = async (...flags: string[]) => {
    const scope = ['--provider', 'yandex', '--folder', FOLDER, '--stack', 'gateway'];
    const ended = await cloud.run(['import', ...scope, ...flags]);
    expectExit(ended, 0);
    cloud.writeText('playbook.yaml', ended.stdout);
    return (await cloud.plan()).plan.steps.map(({ urn, change }) => `${change} ${urn}`);
  };
  expect(await urnsWith('--no-short')).toEqual(await urnsWith());
});

const yandex = (type: string, name: string, values: object) =>
  resource(
    `${type}.${name}`,
    { id: name, name, folder_id: FOLDER, ...values },
    { type: `yandex_${type}`, address: `yandex_${type}.${name}` },
  );

test('beside Google, Yandex steps have their own auth', async () => {
  const subnet = { zone, network_id: 'main', v4_cidr_blocks: ['10.0.0.0/24'], dhcp_options: [{ domain_name: 'shop' }] };
  const { playbook, inputs } = await translate(
    state(yandex('vpc_network', 'main', {}), yandex('vpc_subnet', 'apps', subnet)),
  );
  expect(playbook.workflow[1]).toMatchObject({ auth: { type: 'yc_profile' }, settings: { folder_id: FOLDER } });
  expect(inputs).toMatchObject({ apps: { dhcp_options: { domain_name: 'shop' } } });
});

const DISK = { zone, type: 'network-ssd', size: 20, image_id: IMAGE };

test.each([
  ['compute_disk', { ...DISK, block_size: 8192 }, []],
  ['compute_disk', { ...DISK, kms_key_id: 'abjexample0000000001' }, ['data']],
  ['vpc_address', { external_ipv4_address: [{ zone_id: zone, outgoing_smtp_capability: 'direct' }] }, ['data']],
])('%s with %j holds the steps %j', async (type, values, expected) => {
  const { held, inputs } = await translate(state(yandex(type, 'data', values)));
  expect(inputs).toHaveProperty('data');
  expect(held).toEqual(expected);
});

test('a step says that it leaves the labels as they are', async () => {
  const { text, held } = await translate(state(yandex('vpc_network', 'main', { labels: { env: 'prod' } })));
  expect(text).toContain('# Left as it is: labels\n  - step: main');
  expect(held).toEqual([]);
});
