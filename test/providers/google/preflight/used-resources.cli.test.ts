import { expect, it } from 'vitest';
import { ACCOUNT, type Cloud, ORG, TOKEN } from '../../../support/cloud/google.ts';
import { google, type Step } from '../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { applyAsAdmin, ME, PROJECT, preflight as preflightWith, questionsOf, refuse } from './support/preflight.ts';

/** The caller has no role in the host project, and may list all in the library. */
const [HOST, LIBRARY] = ['projects/acme-host', 'projects/acme-library'];
const subnet = (id: string) => `${HOST}/regions/europe-west1/subnetworks/${id}`;
const image = (id: string, project = LIBRARY) => `${project}/global/images/${id}`;
const SNAPSHOT = `${LIBRARY}/global/snapshots/daily`;
const DISK = `${LIBRARY}/zones/europe-west1-b/disks/origin`;
const MACHINE = `${PROJECT}/zones/europe-west1-b/instances/web`;
const TOPIC = `${HOST}/topics/news`;
const NETWORK = `https://www.googleapis.com/compute/v1/${HOST}/global/networks/main`;
const backend = (id: string) => `${HOST}/global/backendServices/${id}`;
const repository = (id: string) => `${HOST}/locations/europe-west1/repositories/${id}`;
const OWN_CHECK = `${PROJECT}/global/healthChecks/alive`;
const DEBIAN = image('family/debian-12', 'projects/debian-cloud');

const openCloud = rewinding(async () => {
  const services = ['artifactregistry', 'compute', 'dns', 'file', 'pubsub', 'run'].map(
    (one) => `${one}.googleapis.com`,
  );
  const resources = { [HOST]: [], [LIBRARY]: ['compute.images.list', 'compute.snapshots.list'] };
  const cloud = await openRealisticCloud({
    holdsPolls: true,
    tokens: {
      [TOKEN]: { name: ME, permissions: '*', lacks: ['compute.healthChecks.useReadOnly'], resources },
      'someone-else': { name: 'user:admin@acme.example', permissions: '*' },
    },
    seed: {
      projects: ['acme-web', 'acme-host', 'acme-library'].map((projectId) => ({
        projectId,
        parent: ORG,
        billingAccountName: ACCOUNT,
        services,
      })),
    },
  });
  const grant = (role: string, name: string, service = 'compute') =>
    google(role, 'iam.bindings.ensure', {
      resource: `//${service}.googleapis.com/${name}`,
      role: `roles/${service}.${role}`,
      member: ME,
    });
  await applyAsAdmin(cloud, [
    google('network', 'compute.networks.ensure', { project: 'acme-host', name: 'main', autoCreateSubnetworks: false }),
    google('origin', 'compute.disks.ensure', { name: DISK, sizeGb: 10 }),
    google('daily', 'compute.snapshots.ensure', { name: SNAPSHOT, sourceDisk: DISK }),
    google('news', 'pubsub.topics.ensure', { name: TOPIC }),
    ...['ours', 'theirs'].flatMap((id, index) => [
      google(`subnet_${id}`, 'compute.subnetworks.ensure', {
        name: subnet(id),
        network: 'main',
        ipCidrRange: `10.${index}.0.0/24`,
      }),
      google(`image_${id}`, 'compute.images.ensure', { name: image(id), family: id, sourceDisk: DISK }),
      google(`backend_${id}`, 'compute.backendServices.ensure', { name: backend(id) }),
      google(`repository_${id}`, 'artifactregistry.repositories.ensure', { name: repository(id), format: 'DOCKER' }),
    ]),
    google('alive', 'compute.healthChecks.ensure', { name: OWN_CHECK, type: 'TCP', tcpHealthCheck: { port: 80 } }),
    grant('loadBalancerServiceUser', backend('ours')),
    grant('reader', repository('ours'), 'artifactregistry'),
    grant('networkUser', subnet('ours')),
    grant('imageUser', image('ours')),
  ]);
  await cloud.clock.timing.sleep(600_000);
  return cloud;
});

const properties = (subnetwork: string, sourceImage = DEBIAN) => ({
  machineType: 'e2-small',
  disks: [{ boot: true, initializeParams: { sourceImage } }],
  networkInterfaces: [{ subnetwork }],
});
const machine = (subnetwork: string, sourceImage?: string) =>
  google('it', 'compute.instances.ensure', { name: MACHINE, ...properties(subnetwork, sourceImage) });
const disk = (source: object) =>
  google('it', 'compute.disks.ensure', { name: `${PROJECT}/zones/europe-west1-b/disks/data`, ...source });
const urlMap = (defaultService: string) =>
  google('it', 'compute.urlMaps.ensure', { name: `${PROJECT}/global/urlMaps/web`, defaultService });
const service = (id: string, more = {}) =>
  google('it', 'run.services.ensure', {
    name: `${PROJECT}/locations/europe-west1/services/app`,
    template: { containers: [{ image: `europe-west1-docker.pkg.dev/acme-host/${id}/app:1`, ...more }] },
  });
const zone = (config: object) =>
  google('it', 'dns.managedZones.ensure', {
    name: `${PROJECT}/managedZones/inside`,
    dnsName: 'acme.internal.',
    description: 'Inside',
    visibility: 'private',
    ...config,
  });

/** The administrator's resources stay, although no step declares them any more. */
const preflight = (cloud: Cloud, steps: readonly Step[]) => preflightWith(cloud, steps, '--no-prune');

/** The preflight's answer, and then the response to the write itself. */
async function askAndSend(step: Step) {
  const { first, plan } = await preflight(await openCloud(), [step]);
  const [call] = plan.steps[0]?.would_call ?? [];
  const { method, url, body } = call as { method: string; url: string; body: object };
  const host = `${plan.steps[0]?.action.split('.')[1]}.googleapis.com`;
  const headers = { authorization: `Bearer ${TOKEN}`, 'x-forwarded-host': host };
  const sent = await fetch(url, { method, headers, body: JSON.stringify(body) });
  return { ...first, status: sent.status, text: await sent.text() };
}

it.each([
  ['compute.subnetworks.use', machine(`https://www.googleapis.com/compute/v1/${subnet('theirs')}`)],
  ['compute.images.useReadOnly', machine(subnet('ours'), image('theirs'))],
  ['compute.snapshots.useReadOnly', disk({ sourceSnapshot: SNAPSHOT })],
  [
    'pubsub.topics.attachSubscription',
    google('it', 'pubsub.subscriptions.ensure', { name: `${PROJECT}/subscriptions/news`, topic: TOPIC }),
  ],
  ['compute.backendServices.use', urlMap(backend('theirs'))],
  ['artifactregistry.repositories.downloadArtifacts', service('theirs')],
  ['dns.networks.bindPrivateDNSZone', zone({ privateVisibilityConfig: { networks: [{ networkUrl: NETWORK }] } })],
  ['dns.networks.targetWithPeeringZone', zone({ peeringConfig: { targetNetwork: { networkUrl: NETWORK } } })],
  [
    'compute.healthChecks.useReadOnly',
    google('it', 'compute.backendServices.ensure', {
      name: `${PROJECT}/global/backendServices/web`,
      healthChecks: ['global/healthChecks/alive'],
    }),
  ],
])('refuses a create that lacks %s on a resource that it uses', async (permission, step) => {
  expect(await askAndSend(step)).toMatchObject({
    answer: 'no',
    missing: [permission],
    status: 403,
    text: expect.stringContaining(permission),
  });
});

it.each([
  ['a subnet and an image with grants of their own', machine(subnet('ours'), image('ours')), 'yes'],
  ['a family whose image has the grant', disk({ sourceImage: image('family/ours') }), 'unknown'],
  ['a backend with a grant of its own', urlMap(backend('ours')), 'unknown'],
  ['a repository with a grant of its own', service('ours'), 'yes'],
])('does not refuse %s', async (_, step, answer) => {
  expect(await askAndSend(step)).toMatchObject({ answer, status: 200 });
});

const share = (network: string, more = {}) =>
  google('it', 'file.instances.ensure', {
    name: `${PROJECT}/locations/europe-west1-b/instances/files`,
    tier: 'BASIC_HDD',
    networks: [{ network }],
    fileShares: [{ name: 'files', capacityGb: 1024, ...more }],
  });

it.each([
  ['compute.networks.use is missing on projects/acme-host', share(`${HOST}/global/networks/main`)],
  ['backups/daily', share('main', { sourceBackup: `${HOST}/locations/europe-west1/backups/daily` })],
])("can't tell for any other link into another project: %s", async (words, step) => {
  const { first, reasons } = await preflight(await openCloud(), [step]);
  expect(first?.answer).toBe('unknown');
  expect(reasons).toEqual([expect.stringContaining(words)]);
});

it("asks nothing for a name that only Google's agent or the application uses", async () => {
  const cloud = await openCloud();
  const kmsKeyName = `${LIBRARY}/locations/europe-west1/keyRings/main/cryptoKeys/disks`;
  const annotated = google('it', 'run.services.ensure', {
    name: `${PROJECT}/locations/europe-west1/services/app`,
    annotations: { '2nd-disk': DISK },
    template: { containers: [{ image: 'app:1' }] },
  });
  for (const step of [disk({ diskEncryptionKey: { kmsKeyName } }), service('ours', { args: [DISK] }), annotated]) {
    expect((await preflight(cloud, [step])).first?.answer).toBe('yes');
    expect(questionsOf(cloud).join()).not.toContain(LIBRARY);
  }
});

it("can't tell for a secret link", async () => {
  const secret = service('theirs', {
    image: "europe-west1-docker.pkg.dev/acme-host/theirs/app:{{ 'v4711' | secret }}",
  });
  const { first, reasons } = await preflight(await openCloud(), [secret]);
  expect(first?.answer).toBe('unknown');
  expect(reasons).toEqual([expect.stringContaining('the value of template.containers.image')]);
});

it('asks nothing about a public image', async () => {
  const cloud = await openCloud();
  expect((await preflight(cloud, [disk({ sourceImage: DEBIAN })])).first?.answer).toBe('yes');
  expect(questionsOf(cloud).join()).not.toContain('debian');
});

it.each([
  ["a vendor's image", disk({ sourceImage: image('appliance', 'projects/some-vendor') })],
  ['a subnet', machine(subnet('theirs'))],
])("can't tell if Google does not answer for %s", async (_, step) => {
  const cloud = await openCloud();
  refuse(cloud, 'listUsable', 403, 'Forbidden');
  expect((await preflight(cloud, [step])).first?.answer).toBe('unknown');
});

it("warns of a template's subnet that the caller can't use", async () => {
  const template = (id: string) =>
    google(id, 'compute.instanceTemplates.ensure', {
      name: `${PROJECT}/global/instanceTemplates/${id}`,
      properties: properties(subnet(id)),
    });
  const { answers, reasons } = await preflight(await openCloud(), [template('ours'), template('theirs')]);
  expect(answers).toEqual({ ours: 'yes', theirs: 'unknown' });
  expect(reasons).toEqual([expect.stringContaining(`compute.subnetworks.use is missing on ${HOST}`)]);
});

it('tests only the links that an update adds', async () => {
  const cloud = await openCloud();
  const web = (id: string, changes = {}) =>
    google(
      'it',
      'compute.instances.ensure',
      { name: MACHINE, ...properties(subnet(id), image('theirs')), ...changes },
      { allow_restart: true },
    );
  await applyAsAdmin(cloud, [web('ours')], { prune: false });
  expect((await preflight(cloud, [web('ours', { description: 'Shop' })])).first?.answer).toBe('yes');
  expect((await preflight(cloud, [web('theirs')])).first).toMatchObject({
    answer: 'no',
    missing: ['compute.subnetworks.use'],
  });
});
