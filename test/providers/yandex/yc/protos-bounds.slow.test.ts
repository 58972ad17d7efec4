// The protos judge one field at a time. So each bound in a kind's `check` is a difference from them, and is listed here.
import { expect, test } from 'vitest';
import type { ValueObject } from '../../../../src/core/values/value.ts';
import { ALL_KINDS, kindOf } from '../../../../src/providers/yandex/actions.ts';

/** The kind takes `within`, and refuses it with the values of `beyond` laid over it. */
type Edge = readonly [kind: string, within: ValueObject, beyond: ValueObject];

interface Bound {
  readonly reason: string;
  /** A path is that of a page in Yandex's manual, below https://yandex.cloud/en/docs/. */
  readonly source: string;
  readonly edges: readonly Edge[];
}

const items = (count: number) => Array.from({ length: count }, () => ({}));
const route = (prefix: string) => ({ destination_prefix: prefix, next_hop_address: '10.0.0.5' });
const ofPlatform = { platform_id: 'standard-v2', core_fraction: 20, cores: 2, memory_gib: 8 };

const BOUNDS: readonly Bound[] = [
  {
    reason: 'The cloud allocates the two fastest types of network disks in units of 93 GiB.',
    source: 'compute/concepts/disk',
    edges: ['network-ssd-nonreplicated', 'network-ssd-io-m3'].flatMap((type): Edge[] => [
      ['disk', { type, blank: true, size_gib: 186 }, { size_gib: 187 }],
      ['kubernetes_node_group', { disk_type_id: type, disk_size_gib: 93 }, { disk_size_gib: 94 }],
      ['postgresql_cluster', { disk_type_id: type, disk_size_gib: 93 }, { disk_size_gib: 94 }],
    ]),
  },
  {
    reason: 'A small machine has room for 8 disks, and one is its boot disk.',
    source: 'compute/concepts/limits',
    edges: [
      ['instance', { cores: 16, secondary_disks: items(7) }, { secondary_disks: items(8) }],
      ['instance', { platform_id: 'standard-v1', cores: 18, secondary_disks: items(8) }, { cores: 17 }],
      ['instance', { platform_id: 'standard-v2', cores: 20, secondary_disks: items(8) }, { cores: 19 }],
      ['instance', { platform_id: 'standard-v3', cores: 33, secondary_disks: items(8) }, { cores: 32 }],
    ],
  },
  {
    reason: 'A platform offers only some combinations of cores, their fraction and memory.',
    source: 'compute/concepts/performance-levels',
    edges: ['instance', 'kubernetes_node_group'].flatMap((kind): Edge[] => [
      [kind, ofPlatform, { memory_gib: 9 }],
      [kind, ofPlatform, { cores: 8 }],
      [kind, { ...ofPlatform, core_fraction: 5, memory_gib: 2 }, { platform_id: 'standard-v3' }],
    ]),
  },
  {
    reason: 'A container with several cores needs 2048 MiB for each.',
    source: 'serverless-containers/concepts/runtime',
    edges: [2, 3, 4].map((cores) => [
      'serverless_container',
      { cores, memory_mib: cores * 2048 },
      { memory_mib: cores * 2048 - 128 },
    ]),
  },
  {
    reason: 'A cluster whose disks have no replicas needs 3 hosts.',
    source: 'managed-postgresql/concepts/storage',
    edges: ['local-ssd', 'network-ssd-nonreplicated'].map((type) => [
      'postgresql_cluster',
      { disk_type_id: type, hosts: items(3) },
      { hosts: items(2) },
    ]),
  },
  {
    reason: 'A table has one route for a prefix, none to link-local addresses, and only the default one by a gateway.',
    source: 'vpc/concepts/routing',
    edges: [
      [route('10.1.0.0/16'), route('10.1.0.0/16')],
      [route('169.254.1.0/24')],
      [{ destination_prefix: '10.1.0.0/16', gateway_id: 'enpone' }],
    ].map((routes) => [
      'route_table',
      { static_routes: [route('10.1.0.0/16'), { destination_prefix: '0.0.0.0/0', gateway_id: 'enpone' }] },
      { static_routes: routes },
    ]),
  },
  {
    reason: 'A top-level domain can only be a private zone.',
    source: 'dns/concepts/limits',
    edges: [['dns_zone', { zone: 'internal.', visibility: 'private' }, { visibility: 'public' }]],
  },
  {
    reason: "A record's values have the form of its type, and an alias has one target.",
    source: 'RFC 1035, section 3.3, and RFC 2181, section 10.1',
    edges: [
      ['dns_record_set', { type: 'CNAME', data: ['a.example.'] }, { data: ['a.example.', 'b.example.'] }],
      ['dns_record_set', { type: 'A', data: ['192.0.2.1'] }, { type: 'AAAA' }],
      ['dns_record_set', { type: 'MX', data: ['65535 a.example.'] }, { data: ['65536 a.example.'] }],
    ],
  },
  {
    reason: 'Only the DNS check proves the right to a wildcard.',
    source: 'certificate-manager/concepts/challenges',
    edges: [['certificate', { domains: ['*.shop.example'], challenge: 'dns' }, { challenge: 'http' }]],
  },
  {
    reason: "An address is a pod's or a service's.",
    source: 'managed-kubernetes/concepts/network',
    edges: [
      [
        'kubernetes_cluster',
        { cluster_ipv4_range: '10.96.0.0/16', service_ipv4_range: '10.97.0.0/16' },
        { service_ipv4_range: '10.96.255.0/24' },
      ],
    ],
  },
  {
    reason: "Only a queue's trigger may fire without waiting for a batch.",
    source: 'cli/cli-ref/serverless/cli-ref/trigger/create/object-storage',
    edges: [
      [
        'serverless_trigger',
        { type: 'object_storage', bucket_id: 'shop', events: ['create-object'], batch_cutoff_seconds: 1 },
        { batch_cutoff_seconds: 0 },
      ],
    ],
  },
];

/** The checks that bound no value, by what they say instead. */
const WITHOUT_BOUNDS: Readonly<Record<string, readonly string[]>> = {
  'The step chooses one member of a oneof.': ['serverless_function', 'network_balancer'],
  'Two items have different names.': ['serverless_api_gateway', 'access_key', 'authorized_key'],
};

test.each(BOUNDS)('$reason ($source)', ({ edges }) => {
  for (const [kind, within, beyond] of edges) {
    const problems = (values: ValueObject) => kindOf(kind).input.check?.(values);
    expect(problems(within), `${kind} ${JSON.stringify(within)}`).toEqual([]);
    expect(problems({ ...within, ...beyond }), `${kind} ${JSON.stringify(beyond)}`).toHaveLength(1);
  }
});

test('each kind that has a check is listed', () => {
  const listed = [
    ...BOUNDS.flatMap(({ edges }) => edges.map(([kind]) => kind)),
    ...Object.values(WITHOUT_BOUNDS).flat(),
  ];
  expect(new Set(listed)).toEqual(new Set(ALL_KINDS.flatMap(({ kind, input }) => (input.check ? [kind] : []))));
});

test("a disk's least size is its image's min_disk_size, which only the cloud knows", () => {
  expect(kindOf('disk').input.check?.({ image_id: 'fd8one', size_gib: 3 })).toEqual([]);
});
