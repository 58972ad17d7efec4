// Somebody changes each input that infra can't update or can't read. in-place.cli.test.ts has all other inputs.
import { expect, test } from 'vitest';
import { isAtOrBelow } from '../../../../src/core/value-paths.ts';
import { objectOf } from '../../../../src/core/values/value.ts';
import { ALL_KINDS } from '../../../../src/providers/yandex/actions.ts';
import { fieldKey } from '../../../../src/providers/yandex/define-kind.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import { inConsole, NETWORK } from '../../../support/yandex-services/documented.ts';
import { EVERYTHING, edited, MACHINE, only, openServices, type Steps } from '../../../support/yandex-services/steps.ts';
import { type Owned, edited as withEdit } from '../../../verbs/drift/support/edits.ts';
import { type Change, editOf } from '../../../verbs/drift/support/yandex.ts';
import { isUpdatable } from '../support/fields.ts';
import { IMAGE } from '../support/steps.ts';

const FAST = { operationPolls: 0 };
const ID = 'enpbyhand00000000001';
const ZONE = 'ru-central1-d';
const NIC = 'networkInterfaces.0';
const NODE_NIC = 'node_template.network_interface_specs.0';

const BY_HAND: Readonly<Record<string, Readonly<Record<string, Change>>>> = {
  instance: {
    zone_id: ['zoneId', ZONE],
    hostname: ['hostname', 'by-hand'],
    boot_disk_id: ['bootDisk.diskId', ID],
    subnet_id: [`${NIC}.subnetId`, ID],
    security_group_id: [`${NIC}.securityGroupIds`, [ID]],
    ipv4_address: [`${NIC}.address`, '10.0.0.99'],
    address_id: [`${NIC}.natAddress`, '198.51.100.7'],
  },
  disk: {
    zone_id: ['zoneId', ZONE],
    type: ['typeId', 'network-ssd-nonreplicated'],
    image_id: ['sourceImageId', ID],
    snapshot_id: ['sourceSnapshotId', ID],
    block_size_kib: ['blockSize', 16_384],
  },
  subnet: { zone_id: ['zoneId', ZONE], network_id: ['networkId', ID], ipv4_cidr: ['v4CidrBlocks', ['10.9.0.0/24']] },
  address: { zone_id: ['zoneId', ZONE] },
  security_group: { network_id: ['networkId', ID] },
  route_table: { network_id: ['network_id', ID] },
  certificate: { domains: ['domains', ['by-hand.example.com']] },
  registry: { registry_kind: ['kind', 'NPM'], registry_type: ['type', 'REMOTE'] },
  dns_zone: { zone: ['zone', 'internal.'], visibility: ['public_visibility', {}] },
  dns_record_set: { name: ['name', 'by-hand.shop.internal.'], type: ['type', 'PTR'], ttl: ['ttl', '99'] },
  grant: { role: ['role', 'by-hand'] },
  service_account: { expires_at: ['expires_at', '2099-01-01T00:00:00Z'] },
  lockbox_secret: { kms_key_id: ['kms_key_id', ID] },
  kubernetes_cluster: {
    network_id: ['network_id', ID],
    master_locations: ['master.locations.0.zone_id', ZONE],
    release_channel: ['release_channel', 'RAPID'],
    kms_key_id: ['kms_provider.key_id', ID],
    cluster_ipv4_range: ['ip_allocation_policy.cluster_ipv4_cidr_block', '10.9.0.0/16'],
    service_ipv4_range: ['ip_allocation_policy.service_ipv4_cidr_block', '10.9.0.0/16'],
    node_ipv4_cidr_mask_size: ['ip_allocation_policy.node_ipv4_cidr_mask_size', '27'],
    network_policy_provider: ['cilium.routing_mode', 'TUNNEL'],
    public_ip: ['master.endpoints.external_v4_endpoint', 'https://198.51.100.7'],
  },
  kubernetes_node_group: {
    cluster_id: ['cluster_id', ID],
    zone_id: ['allocation_policy.locations.0.zone_id', ZONE],
    subnet_id: [`${NODE_NIC}.subnet_ids`, [ID]],
    security_group_id: [`${NODE_NIC}.security_group_ids`, [ID]],
    nat: [`${NODE_NIC}.primary_v4_address_spec.one_to_one_nat_spec`, {}],
    allowed_unsafe_sysctls: ['allowed_unsafe_sysctls', ['kernel.msg*']],
  },
  network_balancer: { type: ['type', 'INTERNAL'], listeners: ['listeners.0.port', '81'] },
  postgresql_cluster: {
    environment: ['environment', 'PRESTABLE'],
    network_id: ['network_id', ID],
    hosts: ['hosts.0.assign_public_ip', true],
  },
  postgresql_database: {
    name: ['name', 'by_hand'],
    lc_collate: ['lc_collate', 'ru_RU.UTF-8'],
    lc_ctype: ['lc_ctype', 'ru_RU.UTF-8'],
    template_db: ['template_db', 'by_hand'],
  },
  postgresql_user: { name: ['name', 'by_hand'] },
};

/** These say which resource it is, or how it was made. So does a child's parent. */
const NOBODY_CHANGES = [
  'disk.blank',
  'disk.image_family',
  'disk.image_folder_id',
  'certificate.challenge',
  'federated_credential.external_subject_id',
  'federated_credential.federation_id',
  'federation.issuer',
  'grant.service_account_id',
  'grant.subject',
  'serverless_trigger.type',
  'storage_bucket.name',
];

const IN_METADATA = ['ssh_username', 'ssh_public_key', 'ssh_public_keys', 'user_data_sha256', 'file_variables'];

/** Of the inputs above, these steps have only those that they need. */
const BARE = edited(
  {
    ...only(MACHINE, 'net', 'gateway', 'routes', 'sub', 'account', 'group', 'address', 'boot', 'machine'),
    ...only(EVERYTHING, 'editor', 'kms', 'secret', 'zone', 'web', 'pg', 'owner', 'db', 'registry', 'tls'),
    ...only(EVERYTHING, 'k8s', 'nodes', 'targets', 'balancer'),
  },
  {
    boot: { image_id: undefined, image_family: 'ubuntu-2204-lts' },
    machine: { hostname: undefined, ipv4_address: undefined, secondary_disks: undefined },
    secret: { kms_key_dependency: undefined },
    owner: { password: undefined },
    db: { lc_ctype: undefined },
    k8s: { public_ip: undefined },
    nodes: { nat: undefined },
  },
);

const FULL = edited(BARE, {
  boot: { image_id: IMAGE, image_family: undefined, type: 'network-ssd', block_size_kib: 8 },
  machine: {
    hostname: 'web',
    ipv4_address: '10.0.0.5',
    security_group_dependency: 'group',
    address_dependency: 'address',
    nat: undefined,
  },
  account: { expires_at: '2100-01-01T00:00:00Z' },
  secret: { kms_key_dependency: 'kms' },
  web: { ttl: 60 },
  db: { lc_collate: 'C', lc_ctype: 'C', template_db: 'infra_initial' },
  k8s: {
    public_ip: false,
    release_channel: 'stable',
    kms_key_dependency: 'kms',
    cluster_ipv4_range: '10.1.0.0/16',
    service_ipv4_range: '10.2.0.0/16',
    node_ipv4_cidr_mask_size: 25,
    network_policy_provider: 'calico',
  },
  nodes: { nat: false, security_group_dependency: 'group', allowed_unsafe_sysctls: ['net.core.somaxconn'] },
});

interface Report {
  readonly resources: readonly {
    readonly urn: string;
    readonly drift: string;
    readonly diff?: object;
    readonly unmanaged_fields?: readonly { readonly path: string }[];
  }[];
  readonly not_checked: readonly { readonly reason: string; readonly count: number }[];
}

async function driftOf(cloud: YcCloud): Promise<Report> {
  return await cloud.json('drift', 'playbook.yaml', '--strict');
}

function isFound({ resources }: Report, urn: string, key: string): boolean {
  const { drift, diff, unmanaged_fields: undeclared = [] } = resources.find((one) => one.urn === urn) ?? {};
  // A basic resource in another zone is a conflict, which the report names.
  if (drift === 'unchecked') return key === 'zone_id';
  const paths = [...Object.keys(diff ?? {}), ...undeclared.map(({ path }) => path)];
  return drift === 'missing' || (drift === 'modified' && paths.some((path) => isAtOrBelow(path, key)));
}

/** Each round changes one input of every resource. */
async function unfoundInputs(steps: Steps): Promise<readonly string[]> {
  const cloud = await openServices(steps, FAST);
  const owned: readonly Owned[] = (await cloud.json('log', 'owned')).owned;
  expect(owned.map((one) => one.resource_type)).toEqual(expect.arrayContaining(Object.keys(BY_HAND)));
  expect((await driftOf(cloud)).resources.filter(({ drift }) => drift !== 'in_sync')).toEqual([]);
  const state = structuredClone(cloud.fake.state());
  const cases = owned.flatMap((one) =>
    Object.entries(BY_HAND[one.resource_type] ?? {}).map(([key, change], round) => ({ one, key, change, round })),
  );
  const unfound: string[] = [];
  for (const current of new Set(cases.map(({ round }) => round))) {
    const ofRound = cases.filter(({ round }) => round === current);
    const edits = ofRound.map(({ one, change }) => editOf(one, change, state));
    cloud.fake.change((now) => Object.assign(now, edits.reduce(withEdit, objectOf(state))));
    const report = await driftOf(cloud);
    for (const { one, key } of ofRound) if (!isFound(report, one.urn, key)) unfound.push(`${one.resource_type}.${key}`);
  }
  return unfound;
}

async function gapsOf(cloud: YcCloud): Promise<Readonly<Record<string, number>>> {
  return Object.fromEntries((await driftOf(cloud)).not_checked.map(({ reason, count }) => [reason, count]));
}

test('each input that infra does not update has a change by hand', () => {
  const lacking = ALL_KINDS.flatMap(({ kind, fields, child }) =>
    fields
      .filter((field) => field.change !== null && !isUpdatable(field))
      .map((field) => field.isListOf ?? fieldKey(field))
      .filter((key) => BY_HAND[kind]?.[key] === undefined && !child?.parents.includes(key))
      .map((key) => `${kind}.${key}`),
  );
  expect(lacking.sort()).toEqual([...NOBODY_CHANGES, ...IN_METADATA.map((key) => `instance.${key}`)].sort());
});

test('drift finds a change of each one that is declared', async () => {
  expect(await unfoundInputs(FULL)).toEqual([]);
});

test("drift finds a change of each one that is not declared, except a machine's dynamic address", async () => {
  expect(await unfoundInputs(BARE)).toEqual(['instance.address_id']);
});

test('"Not checked" has the values in the metadata, and the addresses and passwords that the cloud chose', async () => {
  const steps = { ...NETWORK, ...only(BARE, 'account', 'boot', 'machine', 'pg', 'owner', 'targets', 'balancer') };
  const cloud = await openServices(steps, FAST);
  cloud.fake.change(({ resources }) => {
    for (const machine of Object.values(resources.instance))
      machine.metadata = { 'ssh-keys': 'ann:ssh-ed25519 AAAA', 'user-data': 'by hand' };
  });
  expect(await gapsOf(cloud)).toMatchObject({ undeclared_values: 1, assigned_values: 3 });
});

test('"Not checked" has a declared password, and each entry of a key or version that somebody overwrites', async () => {
  const names = ['account', 'kms', 'secret', 'password', 'key', 'signer', 'pg', 'owner'];
  const cloud = await openServices({ ...NETWORK, ...only(EVERYTHING, ...names) }, FAST);
  inConsole(cloud, 'lockbox secret', ({ parts: { versions = [] } }) =>
    versions.push({ ...versions.at(-1), id: ID, description: '', created_at: '2099-01-01T00:00:00Z' }),
  );
  const gaps = await gapsOf(cloud);
  expect(gaps).toMatchObject({ secrets: 1, foreign_versions: 4 });
  expect(gaps).not.toHaveProperty('assigned_values');
});
