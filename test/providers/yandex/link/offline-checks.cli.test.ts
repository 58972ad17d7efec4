// The plan refuses what the declared values, or the form of a result, already rule out.
import { expect, test } from 'vitest';
import { planned } from '../../../support/yandex-services/documented.ts';
import {
  declareServices,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  SUBNET,
  settled,
  specFor,
  theOne,
} from '../../../support/yandex-services/steps.ts';

const result = (step: string, key = 'id') => `{{ steps.${step}.resource.${key} }}`;
const ZONE = SUBNET.zone_id;

const BASE: Steps = {
  net: ['vpc.network', { name: 'Prod_net' }],
  sub: ['vpc.subnet', SUBNET],
  other: ['vpc.network', { name: 'other' }],
  far: [
    'vpc.security_group',
    { name: 'far', network_dependency: 'other', rules: [{ direction: 'egress', protocol: 'any', cidr: '0.0.0.0/0' }] },
  ],
  ip: ['vpc.address', { name: 'ip', zone_id: ZONE }],
  zone: ['dns.zone', { name: 'shop', zone: 'shop.example', visibility: 'public' }],
  api: ['serverless.api_gateway', { name: 'api', spec: specFor('/', 'd4eexample') }],
};

const record = (input: object): Steps => ({
  it: [
    'dns.record_set',
    { dns_zone_dependency: 'zone', name: 'www.shop.example', type: 'A', data: ['192.0.2.1'], ...input },
  ],
});
const cluster = (input: object): Steps => ({
  it: [
    'postgresql.cluster',
    {
      name: 'pg',
      network_dependency: 'net',
      version: 17,
      resource_preset_id: 's3-c2-m8',
      disk_size_gib: 20,
      hosts: [{ zone_id: ZONE, subnet_dependency: 'sub' }],
      ...input,
    },
  ],
});
const machine = (name: string, input: object = {}): Steps => ({
  boot: ['compute.disk', { name: 'boot', zone_id: ZONE, size_gib: 10, image_family: 'ubuntu-2404-lts' }],
  [name]: [
    'compute.instance',
    { name, zone_id: ZONE, cores: 2, memory_gib: 2, boot_disk_dependency: 'boot', subnet_dependency: 'sub', ...input },
    { resource_id: `fhm${name}` },
  ],
});
const kubernetes = (input: object): Steps => ({
  k8s: [
    'kubernetes.cluster',
    {
      name: 'k8s',
      network_dependency: 'net',
      master_locations: [{ zone_id: ZONE, subnet_dependency: 'sub' }],
      service_account_id: 'ajeone',
      node_service_account_id: 'ajeone',
      ...input,
    },
  ],
});
const onQueue = (name: string, input: object = {}): Steps => ({
  [name]: [
    'serverless.trigger',
    {
      name,
      type: 'message_queue',
      queue_id: 'yrn:yc:ymq:ru-central1:b1g:jobs',
      queue_service_account_id: 'ajeone',
      service_account_id: 'ajeone',
      function_id: 'd4eone',
      ...input,
    },
  ],
});
const container = (input: object): Steps => ({
  it: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1', ...input }],
});

async function planOffline(steps: Steps) {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, { ...BASE, ...steps });
  const { code, stdout, stderr } = await cloud.run(['plan', 'playbook.yaml', '--offline']);
  return { code, said: (stdout + stderr).replace(/\s+/g, ' ') };
}

test.each<[says: string, steps: Steps]>([
  ['such as www.shop.example.', record({ name: 'www' })],
  ['is not in the zone', record({ name: 'www', dns_zone_dependency: undefined, dns_zone_id: result('zone') })],
  ['is not in the zone', record({ name: `${result('ip')}.elsewhere.example` })],
  ["the zone's own name", record({ name: result('zone', 'zone'), type: 'CNAME', data: ['a.example.'] })],
  ['api.resource.domain will be like', record({ type: 'CNAME', data: [result('api', 'domain')] })],
  ['is no host name', record({ type: 'CNAME', data: ['https://x.example/.'] })],
  ['is no host name', record({ type: 'CNAME', data: [`${result('api', 'url')}.`] })],
  ['is no host name', record({ type: 'MX', data: ['10 mail.example:25'] })],
  ['is no host name', record({ type: 'HTTPS', data: ['1 x.example/shop. alpn=h2'] })],
  ['is no address', record({ data: [result('api', 'domain')] })],
  ['is no address', record({ type: 'AAAA', data: result('ip', 'public_addresses') })],
  ['"ttl" must be', record({ ttl: result('ip') })],
  ['The label "api"', container({ labels: { api: result('api', 'url') } })],
  ['CRLF', container({ environment: { IDS: `${result('net')}\r\n${result('other')}` } })],
  ['needs the id of a network, but sub ensures a subnet', container({ network_id: result('sub') })],
  [
    'public_addresses will be empty',
    { ...machine('one'), ...record({ data: [result('one', 'public_addresses[0]')] }) },
  ],
  [
    'entry.resource.id will be like lockbox_secret/',
    {
      entry: ['lockbox.version', { lockbox_id: 'e6qone', key: 'key', generate: {} }],
      ...container({
        lockbox_variables: [{ environment_variable: 'A', id: 'e6qone', version_id: result('entry'), key: 'key' }],
      }),
    },
  ],
  ['is not an id', container({ network_id: result('net', 'name') })],
  ['at least 4096', container({ cores: 2, log_options: { disabled: `{{ steps.ip.resource.status == 'x' }}` } })],
  ['but sub is in', cluster({ hosts: [{ zone_id: 'ru-central1-d', subnet_dependency: 'sub' }] })],
  ['but sub is in net', cluster({ network_dependency: 'other' })],
  ['but far is in other', cluster({ security_group_ids: [result('far')] })],
  ['but moved is in', machine('one', { subnet_dependency: undefined, subnet_id: result('moved') })],
  ['is not in 10.0.0.0/24', machine('one', { ipv4_address: '10.1.0.5' })],
  ['both use the disk', { ...machine('one'), ...machine('two') }],
  [
    'overlaps 10.0.0.0/24',
    {
      it: [
        'vpc.subnet',
        { ...SUBNET, name: 'it', ipv4_cidr: '10.0.0.128/25', network_dependency: undefined, network_id: result('net') },
      ],
    },
  ],
  ['overlaps 10.0.0.0/16', kubernetes({ cluster_ipv4_range: '10.0.0.0/16' })],
  ['both use the queue', { ...onQueue('one'), ...onQueue('two') }],
  ['a whole number from 16', cluster({ postgresql_config: { max_connections: 'many' } })],
  ['a number from 0 up to 1', cluster({ postgresql_config: { geqo_seed: 1.5 } })],
  ['one of LOG_STATEMENT_NONE', cluster({ postgresql_config: { log_statement: 'ddl' } })],
])('an offline plan says "%s" (%#)', async (says, steps) => {
  const moved: Steps = {
    moved: ['vpc.subnet', { ...SUBNET, name: 'moved', zone_id: 'ru-central1-d', ipv4_cidr: '10.9.0.0/24' }],
  };
  const { code, said } = await planOffline({ ...moved, ...steps });
  expect(said).toContain(says);
  expect(code).toBe(3);
});

test('results of the right form are planned and applied', async () => {
  const cloud = await openYcWithKnobs({ operationPolls: 0 });
  const as = (name: string, { it }: Steps): Steps => (it ? { [name]: it } : {});
  declareServices(cloud, {
    ...BASE,
    ...as(
      'alias',
      record({ name: `api.${result('zone', 'zone')}`, type: 'CNAME', data: [`${result('api', 'domain')}.`] }),
    ),
    ...as('plain', record({ data: result('ip', 'public_addresses') })),
    ...as('app', container({ labels: { host: "{{ steps.api.resource.url | replace('https://', '') }}" } })),
    ...as(
      'pg',
      cluster({
        postgresql_config: { random_page_cost: '4.0', seq_page_cost: '1.50', jit: 'TRUE', work_mem: '4.096e6' },
      }),
    ),
  });
  await settled(cloud);
});

test("a bound on which Yandex's sources disagree is a warning", async () => {
  expect(await planOffline(onQueue('one', { batch_cutoff_seconds: 21 }))).toEqual({
    code: 0,
    said: expect.stringContaining('allows at most 20'),
  });
  expect(await planOffline(onQueue('one', { batch_cutoff_seconds: 20 }))).toEqual({
    code: 0,
    said: expect.not.stringContaining('at most 20'),
  });
});

test.each([
  [10, 0, expect.not.stringContaining('may refuse')],
  [11, 0, expect.stringContaining("manual allows at most 10, although yc's reference allows 1000")],
  [1000, 0, expect.stringContaining('may refuse')],
  [1001, 3, expect.stringContaining('1 to 1000')],
])("a bucket trigger's batch of %i gives the exit code %i", async (size, code, said) => {
  const onBucket = { type: 'object_storage', bucket_id: 'shop', events: ['create-object'], batch_size: size };
  const steps = onQueue('one', { ...onBucket, queue_id: undefined, queue_service_account_id: undefined });
  expect(await planOffline(steps)).toEqual({ code, said });
});

test.each<[string, Steps[string]]>([
  ['no such database.', ['postgresql.user', { cluster_dependency: 'it', name: 'app', permissions: ['shop'] }]],
  ['no such database user.', ['postgresql.database', { cluster_dependency: 'it', name: 'shop', owner: 'app' }]],
])('a cluster that is yet to be created has %s', async (says, part) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, { ...only(BASE, 'net', 'sub'), ...cluster({}), part });
  expect(await planned(cloud, 'part')).toContain(says);
});

test('a record is not deleted for a successor that its live zone would refuse', async () => {
  const cloud = await openServices(only(BASE, 'zone'));
  const inZone = { dns_zone_dependency: undefined, dns_zone_id: theOne(cloud, 'dns zone').id };
  declareServices(cloud, { ...only(BASE, 'zone'), ...record(inZone) });
  await cloud.applied();
  declareServices(cloud, { ...only(BASE, 'zone'), ...record({ ...inZone, name: 'www' }) });
  expect(await planned(cloud, 'it', '--replace', 'it')).toMatch(/^blocked.*is not in the zone/s);
});

test('an expression that fits for no example is a warning', async () => {
  const steps = record({ type: 'CNAME', data: ['{{ steps.api.resource.domain | lower }}'] });
  expect(await planOffline(steps)).toEqual({ code: 0, said: expect.stringContaining('ends with a dot') });
});

test.each([
  ['CNAME', '1.0/25.2.0.192.in-addr.arpa.'],
  ['HTTPS', '1 . dohpath=/query{?dns} ipv6hint=2001:db8::1'],
])('the %s value %s passes as a host name', async (type, value) => {
  expect(await planOffline(record({ type, data: [value] }))).toMatchObject({ code: 0 });
});
