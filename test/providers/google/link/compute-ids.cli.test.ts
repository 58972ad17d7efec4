import { expect, it } from 'vitest';
import { ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { google, type Step } from '../../../support/cloud/playbooks.ts';

const GLOBAL = 'projects/acme-shop/global';
const ID = '{{ steps.net.resource.id }}';
const SOURCES = [
  google('net', 'compute.networks.ensure', { name: `${GLOBAL}/networks/main` }),
  google('old', 'compute.networks.describe', { name: `${GLOBAL}/networks/old` }),
  google('all', 'compute.healthChecks.list', { parent: GLOBAL }),
  google('data', 'bigquery.datasets.ensure', { project: 'acme-shop', name: 'logs', location: 'EU' }),
  google('files', 'storage.buckets.ensure', { project: 'acme-shop', name: 'acme-logs', location: 'EU' }),
  google('zone', 'dns.managedZones.describe', { project: 'acme-shop', name: 'shop' }),
];
const firewall = (input: object) =>
  google('user', 'compute.firewalls.ensure', { name: `${GLOBAL}/firewalls/ssh`, ...input });
const backend = (input: object) =>
  google('user', 'compute.backendServices.ensure', { name: `${GLOBAL}/backendServices/web`, ...input });
const service = (template: object) =>
  google('user', 'run.services.ensure', { name: 'projects/acme-shop/locations/europe-west1/services/web', template });
const sink = (destination: string) =>
  google('user', 'logging.sinks.ensure', { name: 'projects/acme-shop/sinks/all', destination });

async function warningsOf(user: Step) {
  const cloud = await openCloudInside();
  cloud.write({ steps: [...SOURCES, user] });
  const { plan } = await cloud.plan('--offline');
  return plan.diagnostics.filter(({ code }) => code === 'ID_AS_LINK');
}

it.each(
  Object.entries({
    'a field': firewall({ network: ID }),
    'the result of a read': firewall({ network: '{{ steps.old.resource.id }}' }),
    'a filter': firewall({ network: '{{ steps.old.resource.id | string }}' }),
    'a written number': firewall({ network: '4816385901234567890' }),
    'a list': backend({ healthChecks: ['{{ steps.all.resource.items[0].id }}'] }),
    'a mapped list': backend({ healthChecks: "{{ steps.all.resource.items | map(attribute='id') | list }}" }),
    'a list of objects': backend({ backends: [{ group: ID }] }),
    'a kind of another service': service({ vpcAccess: { networkInterfaces: [{ network: ID }] } }),
    'a written-out kind': google('user', 'servicenetworking.services.connections.ensure', {
      project: 'acme-shop',
      network: ID,
      reservedPeeringRanges: ['services'],
    }),
  }),
)('warns of an id in %s', async (_, user) => {
  expect(await warningsOf(user)).toMatchObject([
    { severity: 'warning', address: 'user', hint: expect.stringContaining('resource.selfLink') },
  ]);
});

it.each(
  Object.entries({
    'a link': firewall({ network: '{{ steps.net.resource.selfLink }}' }),
    "a bucket's id after its host": sink('storage.googleapis.com/{{ steps.files.resource.id }}'),
    "a dataset's id in a variable": service({
      containers: [{ image: 'web', env: [{ name: 'D', value: '{{ steps.data.resource.id }}' }] }],
    }),
    'a description': firewall({ description: ID }),
    'a longer text': firewall({ network: `${GLOBAL}/networks/${ID}` }),
    "another service's id": firewall({ network: '{{ steps.zone.resource.id }}' }),
    'a label': service({ labels: { network: ID } }),
    'a variable': service({ containers: [{ image: 'web', env: [{ name: 'NETWORK', value: ID }] }] }),
  }),
)('says nothing of %s', async (_, user) => {
  expect(await warningsOf(user)).toEqual([]);
});

it("warns of an id in a module's output, before and after it is known", async () => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-shop', parent: ORG }] } });
  cloud.writeText(
    'net.yaml',
    `apiVersion: infra/v1
metadata: { name: net }
workflow:
  - { step: net, action: google.compute.networks.ensure, input: { name: ${GLOBAL}/networks/main } }
outputs: { network: "${ID}" }
`,
  );
  cloud.write({
    steps: [{ step: 'base', use: './net.yaml' }, firewall({ network: '{{ steps.base.outputs.network }}' })],
  });
  const warning = { code: 'ID_AS_LINK', hint: expect.stringContaining(`name: ${GLOBAL}/networks/main`) };
  expect((await cloud.plan()).plan.diagnostics).toMatchObject([warning]);
  await cloud.applied('--target', 'base');
  expect((await cloud.plan()).plan.diagnostics).toMatchObject([warning]);
});

it.each([
  'bigquery.googleapis.com/{{ steps.data.resource.id }}',
  "{{ 'bigquery.googleapis.com/' ~ steps.data.resource.id }}",
  '{{ steps.data.resource.id }}',
])("warns of a dataset's id in the destination %s, and gives the path", async (destination) => {
  expect(await warningsOf(sink(destination))).toMatchObject([
    { severity: 'warning', address: 'user', hint: expect.stringContaining(': projects/acme-shop/datasets/logs') },
  ]);
});

it('names the step at the end of a long plan', async () => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-shop', parent: ORG }] } });
  const topics = [...'abcdef'].map((id) =>
    google(id, 'pubsub.topics.ensure', { project: 'acme-shop', name: `topic-${id}` }),
  );
  const rule = firewall({ network: ID, allowed: [{ IPProtocol: 'icmp' }], sourceRanges: ['10.0.0.0/8'] });
  cloud.declare([...SOURCES.slice(0, 1), rule, ...topics]);
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('May fail because of ID_AS_LINK: user');
});
