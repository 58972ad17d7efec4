import { expect, it } from 'vitest';
import { withValue } from '../../../../src/core/value-paths.ts';
import type { Json, JsonObject } from '../../../../src/core/values/value.ts';
import { merging } from '../support/merging.ts';

const DAILY = 'maintenancePolicy.window.dailyMaintenanceWindow.startTime';
const RECURRENCE = 'maintenancePolicy.window.recurringWindow.recurrence';
const PODS = 'ipAllocationPolicy.clusterIpv4CidrBlock';
const AUTO_SCOPES = 'autoscaling.autoprovisioningNodePoolDefaults.oauthScopes';
const CONNECTION = 'externalDataConfiguration.connectionId';
const DATASET = 'destinationConfig.bigqueryDestinationConfig.singleTargetDataset.datasetId';
const scope = (name: string) => `https://www.googleapis.com/auth/${name}`;
const admitting = (...identities: string[]) => [{ ingressFrom: { identities } }];
const signedWith = (signatureAlgorithm: string) => [{ pkixPublicKey: { signatureAlgorithm } }];

/** `other` is an answer of another meaning. `beside` is the rest of the live resource. */
type Habit = [kind: string, path: string, declared: Json, answer: Json | undefined, other: Json, beside?: JsonObject];

it.each<Habit>([
  ['discoveryengine.dataStores.schemas', 'jsonSchema', '{"a": 1, "b": 2}', '{"b":2,"a":1}', '{"b":1,"a":2}'],
  ['container.clusters', DAILY, '3:00', '03:00', '13:00'],
  ['container.clusters', RECURRENCE, 'FREQ=DAILY', 'FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR,SA,SU', 'FREQ=WEEKLY;BYDAY=SA,SU'],
  ['container.clusters', PODS, '/14', '10.4.0.0/14', '10.4.0.0/16'],
  ['container.clusters', 'databaseEncryption.state', 'ENCRYPTED', 'ALL_OBJECTS_ENCRYPTION_ENABLED', 'DECRYPTED'],
  [
    'container.clusters',
    'databaseEncryption.state',
    'ALL_OBJECTS_ENCRYPTION_ENABLED',
    'ALL_OBJECTS_ENCRYPTION_ENABLED',
    'ENCRYPTED',
  ],
  ['container.clusters', AUTO_SCOPES, ['a'], ['a', scope('monitoring.write')], ['a', scope('cloud-platform')]],
  ['container.clusters', 'nodeConfig.taints', [], [{ key: 'nvidia.com/gpu' }], [{ key: 'team' }]],
  ['container.clusters.nodePools', 'config.minCpuPlatform', 'automatic', undefined, 'Intel Ice Lake'],
  ['container.clusters.nodePools', 'networkConfig.podIpv4CidrBlock', '/20', '10.8.0.0/20', '10.8.0.0/21'],
  ['composer.environments', 'config.nodeConfig.ipAllocationPolicy.servicesIpv4CidrBlock', '/22', '10.8.0.0/22', 'a/22'],
  [
    'accesscontextmanager.accessPolicies.servicePerimeters',
    'status.ingressPolicies',
    admitting('user:Ann@shop.example', 'principal://s/Bo'),
    admitting('principal://s/Bo', 'user:ann@shop.example'),
    admitting('principal://s/bo', 'user:ann@shop.example'),
  ],
  ['compute.instances', 'minCpuPlatform', 'Automatic', undefined, 'AMD Milan'],
  ['compute.addresses', 'ipVersion', 'IPV4', undefined, 'IPV6'],
  ['compute.addresses', 'addressType', 'EXTERNAL', undefined, 'INTERNAL'],
  ['compute.instanceGroupManagers', 'updatePolicy.replacementMethod', 'SUBSTITUTE', undefined, 'RECREATE'],
  ['compute.instanceGroupManagers', 'updatePolicy.instanceRedistributionType', 'PROACTIVE', undefined, 'NONE'],
  ['compute.forwardingRules', 'IPAddress', '2600:1901::', '2600:1901:0:0:0:0:0:0/96', '2600:1902::/96'],
  ['compute.backendServices', 'logConfig.sampleRate', 0.5, undefined, 1],
  ['compute.interconnects', 'interconnectType', 'DEDICATED', 'IT_PRIVATE', 'PARTNER'],
  ['compute.resourcePolicies', 'snapshotSchedulePolicy.schedule.dailySchedule.startTime', '4:00', '04:00', '04:30'],
  ['sqladmin.instances', 'masterInstanceName', 'main', 'p:main', 'q:main', { project: 'p' }],
  ['sqladmin.instances', 'replicationCluster.failoverDrReplicaName', 'dr', 'p:dr', 'p:dr2', { project: 'p' }],
  [
    'sqladmin.instances',
    'maintenanceVersion',
    'POSTGRES_15_9.R20240514.00_12',
    'POSTGRES_15_10.R20250302.00_04',
    'POSTGRES_15_9.R20240514.00_08',
  ],
  ['redis.instances', 'maintenanceVersion', '20240411_00_00', '20250701_00_01', '20230821_00_00'],
  [
    'dns.managedZones.rrsets',
    'rrdatas',
    ['10 Mail.Example.'],
    ['10 mail.example.'],
    ['20 mail.example.'],
    { type: 'MX' },
  ],
  ['dns.managedZones.rrsets', 'rrdatas', ['"Key"'], ['"Key"'], ['"key"'], { type: 'TXT' }],
  ['dns.managedZones.rrsets', 'rrdatas', ['2001:DB8:0::1'], ['2001:db8::1'], ['2001:db8::1:0'], { type: 'AAAA' }],
  ['bigquery.datasets.tables', CONNECTION, 'projects/p/locations/US/connections/Lake', 'p.us.Lake', 'p.us.lake'],
  ['bigqueryreservation.capacityCommitments', 'plan', 'ANNUAL_FLAT_RATE', 'ANNUAL', 'MONTHLY'],
  ['datastream.streams', DATASET, 'projects/p/datasets/d', 'p:d', 'q:d'],
  ['billingbudgets.budgets', 'budgetFilter.calendarPeriod', 'MONTH', undefined, 'YEAR'],
  ['notebooks.instances', 'gceSetup.tags', ['a'], ['a', 'deeplearning-vm', 'notebook-instance'], ['a', 'ssh']],
  ['tpu.nodes', 'serviceAccount.scope', ['a'], ['a', scope('pubsub')], ['a', scope('cloud-platform')]],
  [
    'binaryauthorization.attestors',
    'userOwnedGrafeasNote.publicKeys',
    signedWith('EC_SIGN_P256_SHA256'),
    signedWith('ECDSA_P256_SHA256'),
    signedWith('ECDSA_P384_SHA384'),
  ],
])('%s %s: %j is satisfied by %j, and not by %j', async (kind, path, declared, answer, other, beside = {}) => {
  const at = (value: Json | undefined) => (value === undefined ? beside : withValue(beside, path.split('.'), value));
  const differs = async (live: Json | undefined) =>
    (await merging(kind, withValue({}, path.split('.'), declared), at(live))).leaves.length > 0;
  expect([await differs(answer), await differs(other)]).toEqual([false, true]);
});
