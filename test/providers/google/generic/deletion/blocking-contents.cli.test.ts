import { expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, stepAt } from '../../../../support/cloud/google.ts';
import { confirmed, documentOf, verbPlanSchema } from '../../../../support/cloud/ownership.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../../../support/cloud/resources.ts';

const ensure = (step: string, kind: string, input: Record<string, unknown>, tool = {}) =>
  google(step, `${kind}.ensure`, input, { protect: false, ...tool });

const NETWORK = `${PROJECT}/global/networks/main`;
const SUBNET = `${PROJECT}/regions/europe-west1/subnetworks/main`;
const CLUSTER = `${PROJECT}/locations/europe-west1/clusters/main`;
const ZONE = { project: 'acme-logs', name: 'acme', dnsName: 'acme.example.' };
const RECORD = {
  project: 'acme-logs',
  zone: 'acme',
  name: 'www.acme.example.',
  type: 'A',
  ttl: 60,
  rrdatas: ['10.0.0.1'],
};

const bucket = (fields = {}) =>
  ensure('outer', 'storage.buckets', { project: 'acme-logs', name: 'acme-files', location: 'EU', ...fields });
const object = ensure('inner', 'storage.buckets.objects', { bucket: 'acme-files', name: 'a/b.txt', content: 'hello' });
const dataset = (tool = {}) => ensure('outer', 'bigquery.datasets', { name: `${PROJECT}/datasets/sales` }, tool);
const table = ensure('inner', 'bigquery.datasets.tables', { name: `${PROJECT}/datasets/sales/tables/orders` });
const network = (step = 'outer') => ensure(step, 'compute.networks', { name: NETWORK });
const subnet = (step: string) =>
  ensure(step, 'compute.subnetworks', { name: SUBNET, network: NETWORK, ipCidrRange: '10.0.0.0/24' });
const other = ensure('other', 'pubsub.topics', { name: `${PROJECT}/topics/other` });

const CASES: readonly (readonly [string, Step[], string])[] = [
  ['a bucket', [bucket(), object], 'contains the object a/b.txt'],
  ['a dataset', [dataset(), table], 'contains tables/orders'],
  [
    'a DNS zone',
    [ensure('outer', 'dns.managedZones', ZONE), ensure('inner', 'dns.managedZones.rrsets', RECORD)],
    'contains rrsets/www.acme.example./A.',
  ],
  ['a network', [network(), subnet('inner')], 'is used by regions/europe-west1/subnetworks/main'],
  [
    'a peered network',
    [
      network(),
      ensure('peer', 'compute.networks', { name: `${NETWORK}-2` }),
      ensure('inner', 'compute.networks.peerings', { name: `${NETWORK}/peerings/out`, network: `${NETWORK}-2` }),
    ],
    'is used by global/networks/main/peerings/out',
  ],
  [
    'a network with private services',
    [
      network(),
      ensure('range', 'compute.addresses', {
        name: `${PROJECT}/global/addresses/range`,
        purpose: 'VPC_PEERING',
        network: NETWORK,
      }),
      ensure('inner', 'servicenetworking.services.connections', { network: NETWORK, reservedPeeringRanges: ['range'] }),
    ],
    'global/networks/main/connections/servicenetworking.googleapis.com',
  ],
  [
    'the network of a classic VPN',
    [
      network(),
      ensure('inner', 'compute.targetVpnGateways', {
        name: SUBNET.replace('subnetworks', 'targetVpnGateways'),
        network: NETWORK,
      }),
    ],
    'is used by regions/europe-west1/targetVpnGateways/main',
  ],
  [
    'the certificate of an SSL proxy',
    [
      ensure('outer', 'compute.sslCertificates', { name: `${PROJECT}/global/sslCertificates/site`, type: 'MANAGED' }),
      ensure('inner', 'compute.targetSslProxies', {
        name: `${PROJECT}/global/targetSslProxies/site`,
        sslCertificates: [`${PROJECT}/global/sslCertificates/site`],
      }),
    ],
    'is used by global/targetSslProxies/site',
  ],
  [
    'a subnet',
    [
      network('network'),
      subnet('outer'),
      ensure('inner', 'compute.addresses', { name: SUBNET.replace('subnetworks', 'addresses'), subnetwork: SUBNET }),
    ],
    'is used by regions/europe-west1/addresses/main',
  ],
  [
    'an AlloyDB cluster',
    [
      ensure('outer', 'alloydb.clusters', { name: CLUSTER }),
      ensure('inner', 'alloydb.clusters.instances', { name: `${CLUSTER}/instances/one`, instanceType: 'PRIMARY' }),
    ],
    'contains instances/one',
  ],
  [
    'a tag key',
    [
      ensure('outer', 'cloudresourcemanager.tagKeys', { parent: ORG, shortName: 'tier' }),
      ensure('inner', 'cloudresourcemanager.tagValues', { parent: '{{ steps.outer.resource.name }}', shortName: 'a' }),
    ],
    'contains ',
  ],
];

async function destroyOf(cloud: Cloud) {
  const { document, code } = await documentOf(cloud, verbPlanSchema, 'destroy', 'playbook.yaml');
  return { code, digest: document.digest, outer: stepAt(document, 'outer') };
}

async function upload({ emulator }: Cloud): Promise<void> {
  const headers = { authorization: 'Bearer other', 'x-forwarded-host': 'storage.googleapis.com' };
  const url = `${emulator.url}/upload/storage/v1/b/acme-files/o?uploadType=media&name=late.txt`;
  expect((await fetch(url, { method: 'POST', headers, body: 'hello' })).ok).toBe(true);
}

it.each(CASES)('names what is in the way of %s, unless the same plan deletes it', async (_, steps, words) => {
  const cloud = await openProjectWith(steps);
  cloud.declare([...steps.slice(0, -1)]);
  const { outer } = await destroyOf(cloud);
  expect(outer.change).toBe('blocked');
  expect(outer.diagnostics).toMatchObject([{ detail: expect.stringContaining(words), hint: expect.any(String) }]);

  cloud.declare([other]);
  await cloud.applied('--prune');
  expect(Object.keys(cloud.state.resources)).toEqual([expect.stringContaining('topics/other')]);
});

it('counts noncurrent versions, also those that the plan would make', async () => {
  const cloud = await openProjectWith([bucket({ versioning: { enabled: true } }), object]);
  expect((await destroyOf(cloud)).outer.change).toBe('blocked');
  await confirmed(cloud, 'destroy', 'playbook.yaml');
  expect((await destroyOf(cloud)).outer.diagnostics).toMatchObject([
    { code: 'NOT_EMPTY', detail: expect.stringContaining('a noncurrent version of the object a/b.txt') },
  ]);
});

it("offers Google's option, and deletes with it", async () => {
  const cloud = await openProjectWith([dataset(), table]);
  cloud.declare([dataset()]);
  expect((await destroyOf(cloud)).outer.diagnostics[0]?.hint).toContain('options: { deleteContents: true }');
  await applySteps(cloud, [dataset({ options: { deleteContents: true } })]);
  expect(stepAt((await confirmed(cloud, 'destroy', 'playbook.yaml')).done.document, 'outer').outcome).toBe('deleted');
});

it('blocks a delete step, and waits for a user that the plan updates', async () => {
  const map = (service: string) =>
    ensure('map', 'compute.urlMaps', {
      name: `${PROJECT}/global/urlMaps/main`,
      defaultService: `${PROJECT}/global/backendServices/${service}`,
    });
  const backend = (id: string) =>
    ensure(id, 'compute.backendServices', { name: `${PROJECT}/global/backendServices/${id}` });
  const drop = google('drop', 'compute.backendServices.delete', { name: `${PROJECT}/global/backendServices/old` });
  const cloud = await openProjectWith([backend('old'), backend('new'), map('old')]);
  cloud.declare([drop, backend('new'), map('old')]);
  expect(stepAt((await cloud.plan()).plan, 'drop').diagnostics).toMatchObject([{ code: 'IN_USE' }]);
  cloud.declare([drop, backend('new'), map('new')]);
  await cloud.applied();
});

it("warns if the contents can't be listed, and explains Google's refusal", async () => {
  const cloud = await openProjectWith([bucket()]);
  await upload(cloud);
  cloud.deny('/b/acme-files/o');
  const { planned, done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expect(stepAt(planned.document, 'outer').diagnostics).toMatchObject([{ code: 'DELETE_UNCHECKED' }]);
  expect(stepAt(done.document, 'outer').diagnostics.at(-1)).toMatchObject({ code: 'NOT_EMPTY' });
});

it('explains a refusal at apply in the words of a plan', async () => {
  const cloud = await openProjectWith([bucket()]);
  await upload(cloud);
  // The object comes after the plans of `destroy` and of `destroy --confirm` have looked.
  const action = { kind: 'respond', status: 200, body: {} } as const;
  cloud.emulator.addFault({ method: 'GET', path: '/b/acme-files/o', times: 2, action });
  const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expectExit(done, 6);
  expect(stepAt(done.document, 'outer').diagnostics).toMatchObject([
    {
      code: 'NOT_EMPTY',
      detail: expect.stringMatching(/^It can't be deleted while it contains the object late\.txt\. Google says/),
      hint: expect.stringContaining('gcloud storage rm'),
    },
  ]);
});

it("names a Bigtable instance's protected tables, and deletes it once they are not", async () => {
  const name = `${PROJECT}/instances/events`;
  const instance = ensure('outer', 'bigtableadmin.instances', { name, displayName: 'Events' });
  const tableOf = (id: string, deletionProtection: boolean) =>
    ensure(id, 'bigtableadmin.instances.tables', { name: `${name}/tables/${id}`, deletionProtection });
  const drop = google('outer', 'bigtableadmin.instances.delete', { name });
  const cloud = await openProjectWith([instance, tableOf('kept', true), tableOf('free', false)]);
  const forget = ['forget', `google:bigtableadmin:instances.tables:${name}/tables/kept`, '--format', 'json'];
  await cloud.run([...forget, '--confirm', JSON.parse((await cloud.run(forget)).stdout).digest]);
  cloud.declare([drop]);
  const { diagnostics } = stepAt((await cloud.plan()).plan, 'outer');
  expect(diagnostics.filter(({ code }) => code === 'NOT_EMPTY')).toMatchObject([
    {
      detail: "It can't be deleted while it contains tables/kept.",
      hint: expect.stringContaining('deletionProtection'),
    },
  ]);
  await applySteps(cloud, [tableOf('kept', false)], { prune: false });
  await applySteps(cloud, [drop], { prune: false });
  expect(Object.keys(cloud.state.resources)).toEqual([]);
});
