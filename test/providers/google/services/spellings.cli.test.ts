import { expect, it } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../support/cloud/resources.ts';
import { openWorkload } from '../../../support/cloud/workloads.ts';

const HERE = 'locations/us-east1';

it.each([
  [
    'container.clusters',
    'locations/europe-west1/clusters/prod',
    { initialNodeCount: 1, ipAllocationPolicy: { clusterIpv4CidrBlock: '/14' } },
    '10.32.0.0/14',
    [],
  ],
  ['compute.backendServices', 'global/backendServices/app', { logConfig: { sampleRate: 0.5 } }, '"logConfig":{}', []],
  [
    'dns.managedZones.rrsets',
    'managedZones/shop/rrsets/shop.example./MX',
    { rrdatas: ['10 Mail.Example.'] },
    '10 mail.example.',
    [google('zone', 'dns.managedZones.ensure', { name: `${PROJECT}/managedZones/shop`, dnsName: 'shop.example.' })],
  ],
  [
    'bigquery.datasets.tables',
    'datasets/lake/tables/files',
    { externalDataConfiguration: { connectionId: `${PROJECT}/locations/EU/connections/lake` } },
    'acme-logs.eu.lake',
    [google('lake', 'bigquery.datasets.ensure', { name: `${PROJECT}/datasets/lake` })],
  ],
])(
  'plans nothing after the create of %s, which Google answers in its own way',
  async (kind, name, fields, answer, others) => {
    const { change, actual } = await (await openWorkload(kind, name, fields, others)).plan({});
    expect([change, JSON.stringify(actual)]).toEqual(['none', expect.stringContaining(answer)]);
  },
);

const MACHINE = 'zones/europe-west1-b/instances/app';
const daily = { window: { recurringWindow: { recurrence: 'FREQ=DAILY' } } };
const signed = { publicKeys: [{ pkixPublicKey: { signatureAlgorithm: 'EC_SIGN_P256_SHA256' } }] };
const toDataset = { bigqueryDestinationConfig: { singleTargetDataset: { datasetId: `${PROJECT}/datasets/lake` } } };
const sharedWith = { shareType: 'SPECIFIC_PROJECTS', projectMap: { 'acme-logs': { projectId: 'acme-logs' } } };

it.each([
  ['binaryauthorization.attestors', 'attestors/ci', { userOwnedGrafeasNote: signed }, /ECDSA_P256/],
  ['compute.forwardingRules', 'global/forwardingRules/web', { IPAddress: '2600:1901::' }, /::\/96/],
  ['compute.instances', MACHINE, { minCpuPlatform: 'Automatic' }, /^(?!.*Automatic)/],
  ['compute.interconnects', 'global/interconnects/office', { interconnectType: 'DEDICATED' }, /IT_PRIVATE/],
  [
    'compute.reservations',
    'zones/europe-west1-b/reservations/gpus',
    { shareSettings: sharedWith },
    /"projectId":"\d+"/,
  ],
  ['container.clusters', `${HERE}/clusters/prod`, { maintenancePolicy: daily }, /FREQ=WEEKLY/],
  ['container.clusters', `${HERE}/clusters/prod`, { databaseEncryption: { state: 'ENCRYPTED' } }, /ALL_OBJECTS/],
  ['datastream.streams', `${HERE}/streams/orders`, { destinationConfig: toDataset }, /acme-logs:lake/],
  ['notebooks.instances', `${HERE}/instances/ann`, { gceSetup: { tags: ['lab'] } }, /deeplearning-vm/],
  ['tpu.nodes', `${HERE}/nodes/train`, { serviceAccount: { scope: ['a'] } }, /auth\/pubsub/],
])('is quiet about %s %s with %j, which the emulator respells', async (kind, name, fields, answer) => {
  const { cloud } = await openWorkload(kind, name, fields);
  const [, live] = Object.entries(cloud.state.resources).find(([key]) => key.endsWith(name)) ?? [];
  expect(JSON.stringify(live ?? 'Automatic')).toMatch(answer);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
});

const group = { baseInstanceName: 'web', targetSize: 1 };

it.each([
  ['compute.addresses', 'global/addresses/web', {}, { ipVersion: 'IPV4' }],
  [
    'compute.instanceGroupManagers',
    'regions/europe-west1/instanceGroupManagers/web',
    group,
    { updatePolicy: { replacementMethod: 'SUBSTITUTE', instanceRedistributionType: 'PROACTIVE' } },
  ],
])('plans nothing when %s spells out a default that was never sent or answered', async (kind, name, first, edit) => {
  expect((await (await openWorkload(kind, name, first)).plan(edit)).change).toBe('none');
});
