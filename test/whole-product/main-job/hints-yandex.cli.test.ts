// Provokes a finding in prod, beside dev, and does what its advice says. `follow` has the conditions.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { FakeYcFaultTime } from '../../../src/emulator/yc/options.ts';
import { KEY } from '../../providers/yandex/support/steps.ts';
import { copying } from '../../support/cloud/shared-set-up.ts';
import { FOLDER, IMAGE, OTHER_FOLDER, openYcCloudInside, type YcCloud } from '../../support/cloud/yandex.ts';
import { expectExit } from '../../support/program/cli-process.ts';
import { follow, type Scene } from '../../support/scenes/following-hints.ts';
import { type Keys, Person } from '../../support/scenes/person-in-prod.ts';
import {
  appliedByBlog,
  appliedThen,
  applying,
  asProd,
  destroying,
  edited,
  editing,
  onBothClouds,
  passing,
  pruning,
  removing,
  replacing,
  running,
  withoutPrune,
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

const ofProd = (cloud: YcCloud, words: string) => stored(cloud, words).filter(({ folderId }) => folderId === FOLDER);

/** A restore makes a second cluster, with the users and databases of the first. */
async function restore(person: Person<YcCloud>, isPinned = true): Promise<void> {
  const { cloud } = person;
  await person.start({ ...network, ...stocks('pg', 'db'), owner: stock('owner', { password: undefined }) });
  const creates = cloud.fake
    .commands()
    .filter(({ argv }) => argv[0] === 'managed-postgresql' && argv[2] === 'create' && argv.includes(FOLDER));
  const idOf = (name: string) =>
    ofProd(cloud, 'managed-postgresql cluster').find(({ row }) => row['name'] === name)?.id ?? '';
  for (const { argv } of creates) {
    const line = argv
      .join(' ')
      .replace(/ --labels \S+| --async.*/g, '')
      .replace('--name pg', '--name restored');
    await cloud.yc(...line.replace(idOf('pg'), idOf('restored')).split(' '));
  }
  person.vary('pg', { name: 'restored' }, isPinned ? { resource_id: idOf('restored') } : {});
}

const changing =
  (words: string, fields: Keys) =>
  ({ cloud }: Person<YcCloud>) =>
    cloud.fake.change(({ services }) => {
      for (const { row, folderId } of Object.values(services[words] ?? {}))
        if (folderId === FOLDER) Object.assign(row, fields);
    });
const CERTIFICATES = 'certificate-manager certificate';
const trigger = (name: string) =>
  step('serverless.trigger', {
    name,
    type: 'message_queue',
    queue_id: `yrn:yc:ymq:ru-central1:${FOLDER}:jobs`,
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
  expectExit(await person.cloud.converge('--stack', 'prod', ...person.flags), 7);
  person.cloud.fake.clearFaults();
};
const shipped = { it: { use: 'infra/yandex-machine', with: { name: 'web', ssh_public_keys: [KEY], disk_gib: 20 } } };
const byHand =
  (line: string) =>
  ({ cloud }: Person<YcCloud>) =>
    cloud.yc(...line.split(' '));
const STRANGER = `--id ${FOLDER} --role editor --subject userAccount:ajeanna0000000000000 --async`;
const deletes = ['it'];
const scenes: Record<string, Scene<YcCloud>> = {
  'a failed resource': {
    provoke: appliedThen({ it: stock('tls') }, changing(CERTIFICATES, { status: 'INVALID' })),
    says: '--replace it',
    deletes,
  },
  'an update of a failed resource': {
    provoke: edited({ it: stock('tls') }, { description: 'Shop' }, changing(CERTIFICATES, { status: 'INVALID' })),
    says: 'Then plan',
    deletes,
  },
  "a failed resource under the cloud's own protection": {
    provoke: appliedThen(
      { it: stock('tls', { deletion_protection: true }) },
      changing(CERTIFICATES, { status: 'INVALID' }),
    ),
    says: 'infra forget',
  },
  'an immutable field of a resource in use': {
    provoke: edited(
      { net: stock('net'), it: stock('zone'), web: stock('web', { dns_zone_dependency: 'it' }) },
      { zone: 'internal' },
    ),
    says: 'needed by web',
    deletes: ['web', 'it'],
  },
  'a name that the old folder still has': {
    provoke: appliedThen(
      { it: { ...stock('account'), settings: { folder_id: FOLDER } } },
      withoutPrune,
      editing({}, { settings: { folder_id: OTHER_FOLDER } }),
    ),
    says: '--prune --target',
    deletes,
  },
  'the replacement of a network with a subnet': {
    provoke: appliedThen(
      { it: stock('net'), sub: stock('sub', { route_table_dependency: undefined, network_dependency: 'it' }) },
      replacing,
    ),
    says: 'needed by sub',
    deletes: ['sub', 'it'],
  },
  "another stack's record": {
    provoke: appliedByBlog(stocks('net', 'zone', 'web'), asProd, (person: Person<YcCloud>) => {
      const zone = { dns_zone_dependency: undefined, dns_zone_id: ofProd(person.cloud, 'dns zone')[0]?.id };
      const inProd = { enabled: "{{ infra.stack == 'prod' }}" };
      person.steps = { it: { ...stock('web', { ...zone, data: ['10.0.0.9'] }), ...inProd } };
    }),
    says: '--take-over blog',
  },
  'a queue that a removed step still has': {
    provoke: appliedThen({ ...app, it: trigger('first') }, withoutPrune, written({ ...app, next: trigger('second') })),
    says: 'deletes it first',
    deletes,
  },
  'the prune of a resource that another owner has labelled': {
    provoke: appliedThen(
      { ...stocks('net'), it: stock('tls') },
      changing(CERTIFICATES, { labels: { 'infra-resource': 'theirs' } }),
      pruning,
    ),
    says: "no longer this stack's",
  },
  'a disk that a removed machine still has': {
    provoke: appliedThen(
      { ...disks, it: machine('boot') },
      withoutPrune,
      written({ ...disks, next: machine('spare') }),
    ),
    says: 'Save the data',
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
      (person) => person.vary('boot', FAR),
      (person) => person.vary('data', FAR),
    ),
    says: 'with its data',
    announces: 'unless it is protected',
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
    deletes,
  },
  'the rollback of a role whose predecessor is revoked': {
    provoke: appliedThen(
      { it: grant('editor') },
      editing({ role: 'viewer' }, { logical_id: 'viewer' }),
      passing('--prune'),
      dying('after', 'resource-manager folder remove-access-binding'),
      (person) => person.meet('CONFLICT', ['recover', '--rollback', '--stack', 'prod']),
    ),
    says: 'declare the old grant',
    deletes,
  },
  ...onBothClouds(
    [{ it: stock('tls') }, { domains: ['blog.example.com'] }],
    [{ it: stock('registry') }, { registry_kind: 'npm' }],
    { logical_id: 'second' },
  ),
  "a grant's role": {
    provoke: edited({ account: stock('account'), it: stock('editor') }, { role: 'viewer' }),
    deletes: ['it'],
  },
  "a node group's security group": { provoke: edited(nodes, { security_group_dependency: 'b' }), says: null },
  "a node group's type of scaling": {
    provoke: edited(nodes, { fixed_size: undefined, auto_scale: { min: 1, max: 2, initial: 1 } }),
    deletes: ['it'],
  },
  'a restored cluster': { provoke: (person) => restore(person).then(() => withoutPrune(person)) },
  'a restored cluster by its name alone': {
    provoke: (person) => restore(person, false).then(() => person.flags.push('--prune')),
    says: 'Switch to a restored cluster',
  },
  "a restored cluster's name by mistake": {
    provoke: (person) => restore(person, false).then(() => person.vary('pg', { name: 'pg' })),
    mistake: (person) => person.vary('pg', { name: 'restored' }),
  },
  'a restored cluster under --prune': {
    provoke: (person) => restore(person).then(() => person.flags.push('--prune')),
  },
  "a node group's first security group": {
    provoke: edited({ ...nodes, it: stock('nodes') }, { security_group_dependency: 'b' }),
    says: null,
  },
  'a restored cluster, once the old one is forgotten': {
    provoke: (person) => restore(person).then(() => person.paste('infra forget pg --stack prod')),
  },
  "a typo in a bucket's name": {
    provoke: appliedThen({ it: step('storage.bucket', { name: `files-${FOLDER}` }) }),
    mistake: editing({ name: 'flies' }),
  },
  "a disk's reverted growth": {
    provoke: appliedThen({ it: disks.data }, editing({ size_gib: 50 }), applying),
    mistake: editing({ size_gib: 20 }),
  },
  "a cluster's reverted version": {
    provoke: appliedThen({ ...network, it: stock('pg') }, editing({ version: 17 }), applying),
    mistake: editing({ version: 16 }),
  },
  "a shipped module's reverted growth": {
    provoke: appliedThen(shipped, editing({ disk_gib: 50 }), applying),
    mistake: editing({ disk_gib: 20 }),
  },
  'the lost step of a shipped module': {
    provoke: appliedThen({ ...shipped, ...stocks('account') }),
    mistake: removing,
  },
  'the destroy of a shipped module': {
    provoke: appliedThen(shipped, destroying),
    says: 'protect_disk: false',
    deletes: ['it/disk', 'it/firewall', 'it/machine', 'it/network', 'it/subnet'],
  },
  'a hand-made account in the report of all stacks': {
    provoke: appliedThen(
      stocks('account'),
      byHand('iam service-account create --name partner'),
      running('orphans --all --unmanaged'),
    ),
    reports: /partner/,
    says: 'infra import',
  },
  'a hand-made grant': {
    provoke: appliedThen(
      stocks('account'),
      byHand(`resource-manager folder add-access-binding ${STRANGER}`),
      running('drift --stack prod --grants'),
    ),
    reports: /ajeanna/,
    says: 'remove-access-binding',
    byHand: byHand(`resource-manager folder remove-access-binding ${STRANGER}`),
  },
};

const PLACES = { variable: 'folder_id', dev: 'b1gexamplefolder0dev', prod: FOLDER };
const openRepository = copying(async () => {
  // An account's name is unique in its cloud.
  const folders = [{ id: FOLDER }, { id: OTHER_FOLDER }, { id: PLACES.dev, cloudId: 'b1gexamplecloud00dev' }];
  const cloud = await openYcCloudInside({ folders });
  rmSync(join(cloud.folder, 'playbook.yaml'));
  expectExit(await cloud.run(['init', '--provider', 'yandex', '--folder-id', PLACES.dev, '--yes']), 0);
  return cloud;
});

it("gives the lines for a boot disk's new image once, with those of its machine", async () => {
  const person = new Person(await openRepository(), PLACES);
  const boot = disk('boot', { image_family: 'ubuntu-2204-lts' });
  const web = step('compute.instance', { ...machine('it').input, secondary_disks: undefined });
  await edited({ ...network, it: boot, web }, { image_family: 'ubuntu-2404-lts' })(person);
  const { stdout } = await person.plan();
  expect(stdout.match(/it_name: boot2/g)).toHaveLength(1);
  expect(stdout).toMatch(/in the step web of playbook.yaml:\n +replace: true\n/);
});

it.each(Object.entries(scenes))('%s', async (_, scene) => follow(new Person(await openRepository(), PLACES), scene));
