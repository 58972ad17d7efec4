// A state of each kind that a step can declare is quiet, and a change of each input is found.

import { expect, test } from 'vitest';
import { eachLeaf, isAtOrBelow, memberAt, withValue } from '../../../../src/core/value-paths.ts';
import { type Json, type JsonObject, jsonEquals, listOf, objectOf } from '../../../../src/core/values/value.ts';
import { type Argument, parseArguments, sampleOf } from '../../../../src/providers/kit/terraform/arguments.ts';
import { readDocument } from '../../../../src/providers/kit/terraform/document.ts';
import { ALL_KINDS, kindOf } from '../../../../src/providers/yandex/actions.ts';
import { fieldKey } from '../../../../src/providers/yandex/define-kind.ts';
import { METADATA_ITEMS } from '../../../../src/providers/yandex/inputs/machine-settings.ts';
import ARGUMENTS from '../../../../src/providers/yandex/terraform/arguments.json' with { type: 'json' };
import { storedIn } from '../../../../src/providers/yandex/terraform/state.ts';
import { TYPES } from '../../../../src/providers/yandex/terraform/types.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  EVERYTHING,
  edited,
  MACHINE,
  only,
  openServices,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { type Resources, stateText, storedServices } from '../../../support/yandex-services/terraform.ts';
import { IMAGE, KEY, ZONE } from '../support/steps.ts';

/** A function that shows no variable may be hiding them. */
const WITH_VARIABLE = { environment: { MODE: 'live' } };

/** With the attributes that the provider's read adds, and with the kinds that `EVERYTHING` lacks. */
function resourcesOf(cloud: YcCloud): Record<string, JsonObject> {
  const services: Record<string, JsonObject> = JSON.parse(JSON.stringify(storedServices(cloud)));
  const { resources } = cloud.fake.state();
  const idOf = (all: Record<string, { id: string; name: string }>, name: string) =>
    Object.values(all).find((one) => one.name === name)?.id ?? '';
  const account = theOne(cloud, 'iam service-account');
  const [accessKey, signer] = ['keys', 'authorized_keys'].map((part) => account.parts[part]?.[0]?.['id']);
  const here = { folder_id: FOLDER, zone: ZONE, description: '', labels: {} };
  const disk = (name: string) => ({ ...here, id: idOf(resources.disk, name), name, snapshot_id: '', block_size: 4096 });
  const nic = { subnet_id: idOf(resources.subnet, 'sub'), ip_address: '10.0.0.5', nat: true, security_group_ids: [] };
  const rule = { protocol: 'ANY', port: 53, from_port: -1, to_port: -1, v4_cidr_blocks: ['10.0.0.0/8'] };
  const completed = (address: string, more: JsonObject) => ({ [address]: { ...services[address], ...more } });
  const secret = theOne(cloud, 'lockbox secret');
  const [listener] = listOf(objectOf(theOne(cloud, 'load-balancer network-load-balancer').row)['listeners']);
  const external_address_spec = [{ address: objectOf(listener)['address'] ?? null }];
  return JSON.parse(
    JSON.stringify({
      ...services,
      ...completed('yandex_function.this', WITH_VARIABLE),
      ...completed('yandex_lockbox_secret_version.this', { id: String(secret.parts['versions']?.at(-1)?.['id']) }),
      ...completed('yandex_lb_network_load_balancer.this', {
        listener: [{ name: 'http', port: 80, protocol: 'tcp', external_address_spec }],
      }),
      ...completed('yandex_cm_certificate.this', { type: 'MANAGED' }),
      'yandex_iam_service_account_key.this': { id: signer, service_account_id: account.id },
      'yandex_iam_service_account_static_access_key.this': { id: accessKey, service_account_id: account.id },
      'yandex_vpc_security_group.this': {
        ...{ ...here, id: idOf(resources.security_group, 'group'), name: 'group', ingress: [rule], egress: [] },
        network_id: idOf(resources.network, 'net'),
      },
      'yandex_vpc_address.this': {
        ...{ ...here, id: idOf(resources.address, 'spare'), name: 'spare', description: 'Spare' },
        external_ipv4_address: [{ zone_id: ZONE }],
      },
      'yandex_compute_disk.this': { ...disk('boot'), image_id: IMAGE, size: 20, type: 'network-hdd' },
      'yandex_compute_instance.this': {
        ...{ ...here, id: idOf(resources.instance, 'machine'), name: 'machine', fqdn: 'web.shop.internal' },
        ...{ service_account_id: account.id, scheduling_policy: [{ preemptible: true }], network_interface: [nic] },
        resources: [{ cores: 2, memory: 2, core_fraction: 100, gpus: 0 }],
        boot_disk: [{ disk_id: disk('boot').id, auto_delete: false }],
        secondary_disk: [{ disk_id: disk('data').id, device_name: 'data', auto_delete: false }],
        metadata: { 'ssh-keys': `ubuntu:${KEY}` },
      },
    }),
  );
}

async function driftBeside(cloud: YcCloud, resources: Resources) {
  cloud.writeText('terraform.tfstate', stateText(resources));
  const line = 'drift --from-terraform terraform.tfstate --credential yc_profile --format json';
  const { code, stdout } = await cloud.run(line.split(' '));
  const entries: {
    drift: string;
    fields: string[];
    unmanaged_fields: { path: string; verdict: string }[];
    terraform: { address: string };
  }[] = JSON.parse(stdout).resources;
  const differences = entries.map(({ terraform, drift, fields, unmanaged_fields }) => {
    const counted = unmanaged_fields.filter(({ verdict }) => verdict !== 'harmless').map(({ path }) => path);
    return [terraform.address, ['in_sync', 'modified'].includes(drift) ? [...fields, ...counted] : [drift]] as const;
  });
  return { code, stdout, differences: new Map(differences) };
}

function fieldsOf(address: string, values: JsonObject, zone: JsonObject) {
  const text = stateText({ [address]: values, 'yandex_dns_zone.other': zone });
  const { instances } = readDocument(text, 'state', () => false);
  const live = instances[0] && storedIn(instances[0], instances).at(-1)?.live;
  return live && objectOf({ ...live.fields, labels: live.labels });
}

const TEXTS: readonly (readonly [names: RegExp, text: string])[] = [
  [/address$/, '192.0.2.9'],
  [/^expires_at$/, '2030-01-01T00:00:00Z'],
  [/^spec$/, 'openapi: 3.0.1'],
  [/^(policy)$/, '{"Statement":[]}'],
  [/^(name|bucket|owner|grants|database_name)$/, 'other'],
  [/^(routing_rules|redirect_all_requests_to|date)$/, ''],
  [/^(network_policy_provider)$/, 'CALICO'],
  [/^min_level$/, 'WARN'],
];
const textFor = (name: string) => TEXTS.find(([names]) => names.test(name))?.[1] ?? '1234567890';

type Edit = (values: JsonObject) => JsonObject;
const inBlock =
  (block: string, members: JsonObject): Edit =>
  (values) => ({ [block]: [{ ...objectOf(listOf(values[block])[0]), ...members }] });
const BATCH = { batch_size: '2', batch_cutoff: '5' };
const LOGS = { group_id: 'e231', levels: ['error'], resource_types: ['a'], resource_ids: ['b'], stream_names: ['c'] };

/** By the inputs that they change: the edits that take several attributes, or one that is no argument. */
const EDITS: readonly (readonly [inputs: RegExp, edit: Edit])[] = [
  [/\.description$/, () => ({ description: 'Other' })],
  [/^federation\.(issuer|jwks_url)$/, () => ({ issuer: 'https://other.example', jwks_url: 'https://other.example' })],
  [/^federation\.audiences$/, () => ({ audiences: ['other'] })],
  [/^federation\.disabled$/, () => ({ disabled: true, enabled: false })],
  [/^(federation|target_group|logging_group)\.labels$/, () => ({ labels: { team: 'other' } })],
  [/^logging_group\.data_stream$/, () => ({ data_stream: '/other' })],
  [/^certificate\.serial$/, () => ({ type: 'IMPORTED', serial: 'ab' })],
  [
    /^postgresql_cluster\.maintenance_window$/,
    () => ({ maintenance_window: [{ type: 'WEEKLY', day: 'SAT', hour: 3 }] }),
  ],
  [/^storage_bucket\.acl$/, () => ({ acl: 'public-read', grant: [] })],
  [
    /^storage_bucket\.lifecycle_rules$/,
    () => ({ lifecycle_rule: [{ id: 'old', enabled: true, expiration: [{ days: 7 }] }] }),
  ],
  [/^kubernetes_cluster\.master_locations$/, inBlock('master', { zonal: [{ zone: ZONE, subnet_id: 'e9b1' }] })],
  [/^kubernetes_cluster\.maintenance_policy$/, inBlock('master', { maintenance_policy: [{ auto_upgrade: false }] })],
  [/^kubernetes_node_group\.version$/, () => ({ version_info: [{ current_version: '1.20' }] })],
  [
    /^instance\.(os_login|serial_port|docker_)/,
    () => ({ metadata: { 'enable-oslogin': 'true', 'serial-port-enable': '1', 'docker-compose': 'canary' } }),
  ],
  [/^kubernetes_node_group\.ssh_/, inBlock('instance_template', { metadata: { 'ssh-keys': `ubuntu:${KEY}` } })],
  [
    /^network_balancer\.target_groups$/,
    inBlock('attached_target_group', { healthcheck: [{ tcp_options: [{ port: 81 }] }] }),
  ],
  [
    /^serverless_trigger\.(function_tag|retry_settings)$/,
    inBlock('function', { tag: 'live', retry_attempts: '2', retry_interval: '30' }),
  ],
  [/^serverless_trigger\.container_/, () => ({ container: [{ id: 'bba1', path: '/in' }] })],
  [
    /^serverless_trigger\.(type|bucket_id|events|prefix|suffix|batch_\w+)$/,
    () => ({ timer: [], object_storage: [{ bucket_id: 'files', create: true, prefix: 'a', suffix: 'z', ...BATCH }] }),
  ],
  [
    /^serverless_trigger\.queue_/,
    () => ({ timer: [], message_queue: [{ queue_id: 'jobs', service_account_id: 'aje1', ...BATCH }] }),
  ],
  [
    /^serverless_trigger\.(levels|resource_\w+|stream_names|log_group_id)$/,
    () => ({ timer: [], logging: [{ ...LOGS, ...BATCH }] }),
  ],
];

/** The resource with one attribute changed: each argument at any depth, and each value that it has. */
function* variantsOf(type: string, values: JsonObject): Generator<JsonObject> {
  yield* withOtherArgument(parseArguments(String(memberAt(ARGUMENTS, [type]))), values);
  const changed: JsonObject[] = [];
  eachLeaf(values, (leaf, keys) => {
    const others: Json[] = typeof leaf === 'string' ? ['', `${leaf}x`] : [typeof leaf === 'number' ? leaf + 1 : !leaf];
    changed.push(...others.map((other) => withValue(values, keys, other)));
  });
  yield* changed;
}

function* withOtherArgument(all: readonly Argument[], block: JsonObject): Generator<JsonObject> {
  for (const argument of all) {
    const { name, type, members } = argument;
    if (type === 'block')
      for (const inner of withOtherArgument(members, objectOf(listOf(block[name])[0])))
        yield { ...block, [name]: [inner] };
    yield { ...block, ...sampleOf([argument], textFor) };
  }
}

/** No read shows a function's package. A machine's reserved address is compared as `public_address`. */
const NOT_COMPARED = /^serverless_function\.package_|^instance\.address_id$/;

/** For each input that a read shows, the resource with another value of it. A child's parent is part of its id. */
function editsOf(address: string, values: JsonObject, zone: JsonObject) {
  const type = address.replace(/\..*/, '');
  const { kind, fields, child } = kindOf(TYPES.get(type)?.kind ?? '');
  const before = fieldsOf(address, values, zone);
  const variants = [...variantsOf(type, values)]
    .filter((one) => one['id'] === values['id'] && one['folder_id'] === values['folder_id'])
    .map((one) => ({ values: one, fields: fieldsOf(address, one, zone) }));
  const inputs = fields
    .filter(
      ({ change, isListOf }) =>
        ![null, 'unreadable', 'create only', 'in files'].includes(change) && isListOf === undefined,
    )
    .map(fieldKey)
    .filter((input) => !child?.parents.includes(input) && !NOT_COMPARED.test(`${kind}.${input}`));
  return (before ? inputs : []).map((input) => {
    const name = `${kind}.${input}`;
    const edit = EDITS.find(([names]) => names.test(name))?.[1];
    const variant = variants.find((one) => one.fields && !jsonEquals(one.fields[input], before?.[input]));
    // A state has these inputs as items of the metadata.
    const path = input in METADATA_ITEMS ? `metadata.${METADATA_ITEMS[input]}` : input;
    return { address, input: path, name, values: edit ? { ...values, ...edit(values) } : (variant?.values ?? values) };
  });
}

test('a state of each kind is quiet, and a change of each input is found', { timeout: 120_000 }, async () => {
  const cloud = await openServices({
    ...edited(EVERYTHING, { function: WITH_VARIABLE }),
    ...only(MACHINE, 'group', 'address', 'boot', 'data', 'machine'),
  });
  const resources = resourcesOf(cloud);
  const kindAt = (address: string) => TYPES.get(address.replace(/\..*/, ''))?.kind;
  expect(new Set(Object.keys(resources).map(kindAt))).toEqual(new Set(ALL_KINDS.map(({ kind }) => kind)));
  const quiet = await driftBeside(cloud, resources);
  expect([...quiet.differences].filter(([, paths]) => paths.length > 0)).toEqual([]);
  expect([quiet.code, quiet.differences.size]).toEqual([0, Object.keys(resources).length]);
  expect(quiet.stdout).not.toContain('canary');

  const zone = resources['yandex_dns_zone.this'] ?? {};
  const missed: string[] = [];
  const edits = Object.entries(resources)
    .filter(([address]) => !/^yandex_(resourcemanager_cloud|serverless_container)_iam/.test(address))
    .map(([address, values]) => editsOf(address, values, zone));
  // It gives a record its domain, and the others their folder.
  const around = { 'yandex_dns_zone.this': zone };
  for (let round = 0; edits.some((own) => round < own.length); round += 1) {
    const made = edits.flatMap((own) => own[round] ?? []);
    const { differences } = await driftBeside(cloud, {
      ...around,
      ...Object.fromEntries(made.map(({ address, values }) => [address, values])),
    });
    const isFound = ({ address, input }: (typeof made)[number]) =>
      differences.get(address)?.some((path) => path === 'missing' || isAtOrBelow(path, input));
    missed.push(
      ...made.filter((edit) => !isFound(edit)).map(({ name, address }) => `${name} ${differences.get(address)}`),
    );
  }
  expect(missed).toEqual([]);
  expect(writesOf(cloud)).toEqual([]);
});
