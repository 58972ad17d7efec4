import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { RULE_BOOK } from '../../../../../src/providers/google/actions.ts';
import { creatable } from '../../../../../src/providers/google/inventory/creatable-fields.ts';
import { importedCluster, importedPool } from '../../../../../src/providers/google/services/container/import-rules.ts';

const name = 'projects/shop/locations/z/clusters/main';
const cluster = (fields: JsonObject, body = fields) =>
  importedCluster(creatable(fields, RULE_BOOK.ofKind('container.clusters')), { name, body, above: {} });
const OWN_POOLS = { '@options': { removeDefaultNodePool: true } };
const [LOGS, METRICS] = [
  { loggingConfig: { componentConfig: { enableComponents: ['WORKLOADS'] } } },
  { monitoringService: 'none' },
];

test.each<[string, JsonObject, JsonObject]>([
  [
    'the newer form',
    { clusterIpv4Cidr: '10.0.0.0/14', ipAllocationPolicy: { clusterIpv4CidrBlock: '10.0.0.0/14' } },
    { ipAllocationPolicy: { clusterIpv4CidrBlock: '10.0.0.0/14' } },
  ],
  ['an older form that stands alone', { clusterIpv4Cidr: '10.0.0.0/14' }, { clusterIpv4Cidr: '10.0.0.0/14' }],
  ['the logging config, not the service', { ...LOGS, loggingService: 'logging.googleapis.com/kubernetes' }, LOGS],
  ['the services, if only they turn something off', { ...LOGS, ...METRICS }, METRICS],
  [
    "the name of the subnet's range",
    { ipAllocationPolicy: { servicesSecondaryRangeName: 'mine', servicesIpv4CidrBlock: '10.4.0.0/20' } },
    { ipAllocationPolicy: { servicesSecondaryRangeName: 'mine' } },
  ],
  [
    "the addresses of GKE's own range",
    {
      ipAllocationPolicy: { clusterSecondaryRangeName: 'gke-main-pods-1a2b3c4d', clusterIpv4CidrBlock: '10.0.0.0/14' },
    },
    { ipAllocationPolicy: { clusterIpv4CidrBlock: '10.0.0.0/14' } },
  ],
  [
    'the meaning of an empty block',
    { shieldedNodes: {}, releaseChannel: {} },
    { shieldedNodes: { enabled: false }, releaseChannel: { channel: 'UNSPECIFIED' } },
  ],
])('an imported cluster has %s', (_, live, step) => {
  expect(cluster(live)).toEqual({ ...step, ...OWN_POOLS });
});

test('an Autopilot cluster loses what Autopilot decides, and keeps its pools', () => {
  const autopilot = { enabled: true };
  expect(cluster({ autopilot, initialNodeCount: 1, shieldedNodes: { enabled: true } })).toEqual({ autopilot });
});

test("a network is named in full only if it is another project's", () => {
  const of = (project: string) => ({
    network: `projects/${project}/global/networks/n`,
    subnetwork: `projects/${project}/regions/r/subnetworks/s`,
  });
  const short = { network: 'n', subnetwork: 's' };
  expect(cluster(short, { networkConfig: of('hub') })).toMatchObject(of('hub'));
  expect(cluster(short, { networkConfig: of('shop') })).toMatchObject(short);
});

test.each([
  ['own', { podRange: 'own' }],
  ['pods', {}],
  ['gke-main-pods-1a2b3c4d', {}],
])('a pool in the range %s names only %j', (podRange, kept) => {
  const above = { ipAllocationPolicy: { clusterSecondaryRangeName: 'pods' } };
  const fields = {
    networkConfig: { podRange, podIpv4CidrBlock: '10.0.0.0/14', enablePrivateNodes: true },
    management: {},
  };
  const pool = creatable(fields, RULE_BOOK.ofKind('container.clusters.nodePools'));
  expect(importedPool(pool, { name: `${name}/nodePools/p`, body: fields, above })).toEqual({
    networkConfig: { ...kept, enablePrivateNodes: true },
    management: { autoRepair: false, autoUpgrade: false },
  });
});
