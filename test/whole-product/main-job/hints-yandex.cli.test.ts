// Provokes a refusal, and does what its hint says. Two hints must lead to a plan that applies, and that deletes only
// what they named.
import { it } from 'vitest';
import type { FakeYcFaultTime } from '../../../src/emulator/yc/options.ts';
import { KEY } from '../../providers/yandex/support/steps.ts';
import { FOLDER, IMAGE, OTHER_FOLDER, openYcCloudInside, type YcCloud } from '../../support/cloud/yandex.ts';
import { expectExit } from '../../support/program/cli-process.ts';
import { follow, type Keys, Person, type Scene } from '../../support/scenes/following-hints.ts';
import {
  appliedThen,
  asBlog,
  edited,
  editing,
  onBothClouds,
  passing,
  pruning,
  replacing,
  written,
} from '../../support/scenes/provoking-refusals.ts';
import { EVERYTHING, SUBNET, stored } from '../../support/yandex-services/steps.ts';

const step = (kind: string, input: Keys) => ({ action: `yandex.${kind}.ensure`, input });
const stock = (name: string, input: Keys = {}) =>
  step(EVERYTHING[name]?.[0] ?? '', { ...EVERYTHING[name]?.[1], ...input });
const stocks = (...names: string[]) => Object.fromEntries(names.map((name) => [name, stock(name)]));
const network = { net: stock('net'), sub: stock('sub', { route_table_dependency: undefined }) };
const group = (name: string) =>
  step('vpc.security_group', {
    name,
    network_dependency: 'net',
    rules: [{ direction: 'ingress', protocol: 'any', cidr: '10.0.0.0/8' }],
  });
const nodes = {
  ...network,
  ...stocks('account', 'editor', 'k8s'),
  a: group('first'),
  b: group('second'),
  it: stock('nodes', { security_group_dependency: 'a' }),
};

/** A restore makes a second cluster, with the users and databases of the first. */
async function restore(person: Person<YcCloud>): Promise<void> {
  const { cloud } = person;
  await person.start({ ...network, ...stocks('pg', 'db'), owner: stock('owner', { password: undefined }) });
  const creates = cloud.fake.commands().filter(({ argv }) => argv[0] === 'managed-postgresql' && argv[2] === 'create');
  const idOf = (name: string) =>
    stored(cloud, 'managed-postgresql cluster').find(({ row }) => row['name'] === name)?.id ?? '';
  for (const { argv } of creates) {
    const line = argv
      .join(' ')
      .replace(/ --labels \S+| --async.*/g, '')
      .replace('--name pg', '--name restored');
    await cloud.yc(...line.replace(idOf('pg'), idOf('restored')).split(' '));
  }
  person.edit('pg', { name: 'restored' }, { resource_id: idOf('restored') });
}

const changing =
  (words: string, fields: Keys) =>
  ({ cloud }: Person<YcCloud>) =>
    cloud.fake.change(({ services }) => {
      for (const { row } of Object.values(services[words] ?? {})) Object.assign(row, fields);
    });
const CERTIFICATES = 'certificate-manager certificate';
const trigger = (name: string) =>
  step('serverless.trigger', {
    name,
    type: 'message_queue',
    queue_id: 'yrn:yc:ymq:ru-central1:b1g:jobs',
    queue_service_account_dependency: 'account',
    service_account_dependency: 'account',
    container_dependency: 'app',
  });
const app = {
  ...stocks('account'),
  app: stock('container', { environment: undefined, lockbox_variables: undefined }),
};
const disk = (name: string, input: Keys) =>
  step('compute.disk', { name, zone_id: SUBNET.zone_id, size_gib: 20, ...input });
const disks = {
  ...network,
  data: disk('data', { blank: true }),
  boot: disk('boot', { image_id: IMAGE }),
  spare: disk('spare', { image_id: IMAGE }),
};
const machine = (boot: string) =>
  step('compute.instance', {
    name: boot,
    zone_id: SUBNET.zone_id,
    cores: 2,
    memory_gib: 2,
    ssh_public_key: KEY,
    subnet_dependency: 'sub',
    boot_disk_dependency: boot,
    secondary_disks: [{ disk_dependency: 'data', device_name: 'data' }],
  });
const FAR = { zone_id: 'ru-central1-d' };
const grant = (role: string) =>
  step('iam.grant', { role, folder_id: FOLDER, subject: 'userAccount:ajeanna0000000000000' });

/** Applies, and `yc` dies at this command. */
const dying = (when: FakeYcFaultTime, match: string) => async (person: Person<YcCloud>) => {
  person.write(person.steps);
  person.cloud.fake.addFaults({ match, action: { kind: 'exit', when } });
  expectExit(await person.cloud.converge(...person.flags), 7);
  person.cloud.fake.clearFaults();
};
const deletes = ['it'];
const scenes: Record<string, Scene<YcCloud>> = {
  'a failed resource': {
    provoke: appliedThen({ it: stock('tls') }, changing(CERTIFICATES, { status: 'INVALID' })),
    says: '--replace it',
    hints: 1,
    deletes,
  },
  'an update of a failed resource': {
    provoke: edited({ it: stock('tls') }, { description: 'Shop' }, changing(CERTIFICATES, { status: 'INVALID' })),
    says: 'Then plan',
    hints: 1,
    deletes,
  },
  "a failed resource under the cloud's own protection": {
    provoke: appliedThen(
      { it: stock('tls', { deletion_protection: true }) },
      changing(CERTIFICATES, { status: 'INVALID' }),
    ),
    says: 'infra forget',
    hints: 1,
  },
  'an immutable field of a resource in use': {
    provoke: edited(
      { net: stock('net'), it: stock('zone'), web: stock('web', { dns_zone_dependency: 'it' }) },
      { zone: 'internal' },
    ),
    says: 'needed by web',
    hints: 2,
    deletes: ['web', 'it'],
  },
  'a name that the old folder still has': {
    provoke: appliedThen({ it: stock('account') }, editing({}, { settings: { folder_id: OTHER_FOLDER } })),
    says: '--prune --target',
    hints: 1,
    deletes,
  },
  'the replacement of a network with a subnet': {
    provoke: appliedThen(
      { it: stock('net'), sub: stock('sub', { route_table_dependency: undefined, network_dependency: 'it' }) },
      replacing,
    ),
    says: 'needed by sub',
    hints: 2,
    deletes: ['sub', 'it'],
  },
  "another stack's record": {
    provoke: appliedThen(stocks('net', 'zone', 'web'), asBlog, (person: Person<YcCloud>) => {
      const zone = { dns_zone_dependency: undefined, dns_zone_id: stored(person.cloud, 'dns zone')[0]?.id };
      person.steps = { it: stock('web', { ...zone, data: ['10.0.0.9'] }) };
      person.cloud.writeText('infra.yaml', 'exclusive: true');
    }),
    says: '--take-over shop',
    hints: 1,
  },
  'a queue that a removed step still has': {
    provoke: appliedThen({ ...app, it: trigger('first') }, written({ ...app, next: trigger('second') })),
    says: 'deletes it first',
    hints: 1,
    deletes,
  },
  'the prune of a resource that another owner has labelled': {
    provoke: appliedThen(
      { ...stocks('net'), it: stock('tls') },
      changing(CERTIFICATES, { labels: { 'infra-resource': 'theirs' } }),
      pruning,
    ),
    says: "no longer this stack's",
    hints: 1,
  },
  'a disk that a removed machine still has': {
    provoke: appliedThen({ ...disks, it: machine('boot') }, written({ ...disks, next: machine('spare') })),
    says: 'Save the data',
    hints: 1,
    deletes,
  },
  'a machine and its disks in another zone': {
    provoke: appliedThen(
      {
        ...disks,
        far: step('vpc.subnet', { name: 'far', network_dependency: 'net', ipv4_cidr: '10.9.0.0/24', ...FAR }),
        it: machine('boot'),
      },
      editing({ ...FAR, subnet_dependency: 'far' }),
      (person) => person.edit('boot', FAR),
      (person) => person.edit('data', FAR),
    ),
    says: 'with its data',
    hints: 1,
    deletes: ['it', 'boot', 'data'],
  },
  'a delete that nothing traces': {
    provoke: appliedThen(
      { ...network, ...stocks('pg'), it: stock('owner', { password: undefined }) },
      pruning,
      ({ cloud }: Person<YcCloud>) => cloud.fake.setKnobs({ services: { omitsPartOperations: true } }),
      dying('before', 'managed-postgresql user delete'),
    ),
    says: 'the next plan deletes it',
    hints: 1,
    deletes,
  },
  'the rollback of a role whose predecessor is revoked': {
    provoke: appliedThen(
      { old: grant('editor') },
      written({ it: grant('viewer') }),
      passing('--prune'),
      dying('after', 'resource-manager folder remove-access-binding'),
      (person) => person.meet('CONFLICT', 'recover --rollback'),
    ),
    says: 'declare the old grant',
    hints: 1,
    deletes,
  },
  ...onBothClouds(
    [{ it: stock('tls') }, { domains: ['blog.example.com'] }],
    [{ it: stock('registry') }, { registry_kind: 'npm' }],
    { logical_id: 'second' },
  ),
  "a grant's role": {
    provoke: edited({ account: stock('account'), it: stock('editor') }, { role: 'viewer' }),
    hints: 1,
    deletes: ['it'],
  },
  "a node group's security group": { provoke: edited(nodes, { security_group_dependency: 'b' }), hints: 0 },
  "a node group's type of scaling": {
    provoke: edited(nodes, { fixed_size: undefined, auto_scale: { min: 1, max: 2, initial: 1 } }),
    hints: 1,
    deletes: ['it'],
  },
  'a restored cluster': { provoke: restore, hints: 1 },
  'a restored cluster under --prune': {
    provoke: (person) => restore(person).then(() => person.flags.push('--prune')),
    hints: 1,
  },
  "a node group's first security group": {
    provoke: edited({ ...nodes, it: stock('nodes') }, { security_group_dependency: 'b' }),
    hints: 0,
  },
  'a restored cluster, once the old one is forgotten': {
    provoke: (person) => restore(person).then(() => person.paste('infra forget pg')),
    hints: 1,
  },
};

it.each(Object.entries(scenes))('%s', async (_, scene) => {
  const access = {
    auth: { type: 'yc_profile' },
    settings: { folder_id: FOLDER },
    identity: { project: 'acme', owner: 'platform' },
  };
  await follow(new Person(await openYcCloudInside(), { provider: 'yandex', ...access }), scene);
});
