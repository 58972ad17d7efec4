import { expect, test } from 'vitest';
import { objectOf, textAt } from '../../../../src/core/values/value.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER, IMAGE, openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';
import { resource, state, translate } from '../../../support/scenes/terraform.ts';

const zone = 'ru-central1-a';

/** Makes the six kinds, and gives their state. The disk is made by the machine's block, and one rule stands alone. */
async function madeByTerraform(cloud: YcCloud): Promise<string> {
  const make = async (command: string) => objectOf(await cloud.yc(...command.split(' ')));
  const idOf = async (command: string) => textAt(await make(command), 'id');
  const network = await idOf('vpc network create --name main');
  const subnet = await idOf(`vpc subnet create --name apps --zone ${zone} --network-id ${network} --range 10.0.0.0/24`);
  const rule = (port: number) => `--rule direction=ingress,port=${port},protocol=tcp,v4-cidrs=[0.0.0.0/0]`;
  const group = await idOf(`vpc security-group create --name web --network-id ${network} ${rule(22)} ${rule(443)}`);
  const address = await make(`vpc address create --name public --external-ipv4 zone=${zone}`);
  const ip = textAt(objectOf(address['external_ipv4_address']), 'address');
  const disk = await idOf(`compute disk create --zone ${zone} --size 20G --source-image-id ${IMAGE}`);
  const nic = `subnet-id=${subnet},nat-ip-version=ipv4,nat-address=${ip},security-group-ids=[${group}]`;
  const machine = await idOf(
    `compute instance create --name vm --zone ${zone} --cores 2 --memory 2G --use-boot-disk disk-id=${disk} --network-interface ${nic}`,
  );
  cloud.fake.clearCommands();
  const open = { protocol: 'TCP', from_port: -1, to_port: -1, v4_cidr_blocks: ['0.0.0.0/0'], security_group_id: '' };
  const resources = Object.entries({
    vpc_network: { id: network, name: 'main' },
    vpc_subnet: { id: subnet, name: 'apps', zone, network_id: network, v4_cidr_blocks: ['10.0.0.0/24'] },
    vpc_security_group: { id: group, name: 'web', network_id: network, ingress: [{ ...open, id: 'ssh', port: 22 }] },
    vpc_security_group_rule: { ...open, id: 'tls', port: 443, direction: 'ingress', security_group_binding: group },
    vpc_address: { id: address['id'], name: 'public', external_ipv4_address: [{ address: ip, zone_id: zone }] },
    compute_instance: {
      id: machine,
      name: 'vm',
      zone,
      resources: [{ cores: 2, memory: 2 }],
      allow_stopping_for_update: true,
      scheduling_policy: [{ preemptible: false }],
      metadata: { 'user-data': 'canary' },
      boot_disk: [{ disk_id: disk, initialize_params: [{ name: '', size: 20, image_id: IMAGE }] }],
      network_interface: [{ subnet_id: subnet, nat: true, nat_ip_address: ip, security_group_ids: [group] }],
    },
    ydb_database_dedicated: { id: 'ydb' },
  }).map(([type, values]) => ({
    mode: 'managed',
    type: `yandex_${type}`,
    name: 'this',
    instances: [{ attributes: { folder_id: FOLDER, labels: null, ...values } }],
  }));
  return JSON.stringify({ version: 4, resources });
}

test.each([[[]], [['--live']], [['--live', '--short']]])(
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
  expect(await urnsWith('--short')).toEqual(await urnsWith());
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
