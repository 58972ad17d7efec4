import { expect, test } from 'vitest';
import type { Cloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { adopt, byHand, FIREWALL, machine, openShop, SHOP, STEPS, setMetadata } from '../../support/scenes/watching.ts';

const DATASET = `${SHOP}/datasets/sales`;
const dataset = google('sales', 'bigquery.datasets.ensure', { name: DATASET });

async function driftWithCounts(cloud: Cloud, flags = '') {
  const found = await cloud.report(`drift playbook.yaml --strict --grants ${flags}`.trim());
  const counts = found.left_out.map(({ reason, count }: { reason: string; count: number }) => [reason, count]);
  return { ...found, left: Object.fromEntries(counts) };
}

test("a dataset is quiet if a step declares one of its default grants, and a stranger's grant still shows", async () => {
  const cloud = await openShop([
    dataset,
    google('viewers', 'iam.bindings.ensure', {
      resource: '{{ steps.sales.resource }}',
      role: 'roles/bigquery.dataViewer',
      member: 'projectViewer:acme-shop',
    }),
  ]);
  const quiet = await driftWithCounts(cloud);
  expect(quiet).toMatchObject({ code: 0, grants: [], not_checked: [] });
  expect(quiet.left['default grants of buckets and datasets']).toBe(2);
  const { access } = (await cloud.outOfBand('GET', `/bigquery/v2/${DATASET}`)) as { access: object[] };
  await byHand(cloud, 'ann', `PATCH bigquery bigquery/v2/${DATASET}`, {
    access: [...access, { role: 'READER', userByEmail: 'eve@acme.example' }],
  });
  expect((await driftWithCounts(cloud)).resources[0].unmanaged_fields).toMatchObject([{ path: 'access' }]);
});

test("--grants counts default grants, agents and ignored grants, and lists another project's owners", async () => {
  const cloud = await openShop(STEPS);
  const agent = 'serviceAccount:service-4200@gs-project-accounts.iam.gserviceaccount.com';
  await byHand(cloud, 'ann', 'PUT storage storage/v1/b/acme-files/iam', {
    bindings: [
      { role: 'roles/storage.legacyBucketOwner', members: ['projectOwner:acme-shop', 'projectOwner:other'] },
      { role: 'roles/storage.objectViewer', members: [agent, 'user:bob@acme.example'] },
    ],
  });
  cloud.writeText('infra.yaml', 'ignore: [{ urn: "google:iam:binding:*/user:bob@*", reason: agreed }]');
  const found = await driftWithCounts(cloud);
  expect(found.grants).toMatchObject([{ member: 'projectOwner:other' }]);
  expect(found.left).toEqual({
    'default grants of buckets and datasets': 1,
    "grants of Google's service agents": 1,
    'grants that infra.yaml ignores': 1,
  });
  expect((await driftWithCounts(cloud, '--leave-out projectOwner:other')).left['grants that --leave-out names']).toBe(
    1,
  );
  const printed = async (...flags: string[]) =>
    (await cloud.run(['drift', 'playbook.yaml', '--grants', ...flags])).stdout;
  expect(await printed()).toContain('3 details left out (-v)');
  expect(await printed('-v')).toContain('default grants of buckets and datasets (1)');
  expect(await printed('-v')).toContain(agent);
  const summary = JSON.parse((await printed('--format', 'ndjson')).trim().split('\n').at(-1) ?? '');
  expect(summary.left_out).toEqual(found.left_out);
});

test('an uploaded object has a baseline, and stays quiet after a further upload', async () => {
  const steps = (content: string) => [
    ...STEPS,
    google('robots', 'storage.buckets.objects.ensure', { bucket: 'acme-files', name: 'robots.txt', content }),
  ];
  const cloud = await openShop(steps('one'));
  expect(await driftWithCounts(cloud)).toMatchObject({ code: 0, not_checked: [] });
  await applySteps(cloud, steps('two'));
  expect(await driftWithCounts(cloud)).toMatchObject({ code: 0, not_checked: [] });
});

test('the fields that each deployment sets are counted, and are no change', async () => {
  const [name, template] = [`${SHOP}/locations/us-east1/services/app`, { containers: [{ image: 'app:1' }] }];
  const cloud = await openShop([google('app', 'run.services.ensure', { name, template })]);
  await byHand(cloud, 'ann', `PATCH run v2/${name}`, { template, client: 'gcloud', clientVersion: '500.0.0' });
  const { code, left } = await driftWithCounts(cloud);
  expect([code, left]).toEqual([0, { 'fields that Google moves by itself': 2 }]);
});

test("GKE's upgrade of a pool's version and image is no change", async () => {
  const cluster = `${SHOP}/locations/us-east1-b/clusters/main`;
  const name = `${cluster}/nodePools/work`;
  const cloud = await openShop([
    google('cluster', 'container.clusters.ensure', { name: cluster, initialNodeCount: 1 }),
    google('pool', 'container.clusters.nodePools.ensure', { name, initialNodeCount: 1 }),
  ]);
  await byHand(cloud, 'ann', `PATCH container v1/${name}`, {
    version: '1.35.6-gke.1000',
    config: { nodeImageConfig: { image: 'gke-1356-gke1000-cos' } },
  });
  const { code, left } = await driftWithCounts(cloud);
  expect([code, left['fields that Google moves by itself']]).toEqual([0, 3]);
});

test('a value of which the baseline has only the name is not checked', async () => {
  const cloud = await openShop([machine()]);
  await setMetadata(cloud, { 'startup-script': 'true', 'enable-oslogin': 'TRUE' });
  await adopt(cloud);
  await setMetadata(cloud, { 'startup-script': 'false', 'enable-oslogin': 'TRUE' });
  expect(await driftWithCounts(cloud)).toMatchObject({
    code: 0,
    not_checked: [{ reason: 'undeclared_values', count: 1 }],
  });
  expect((await cloud.run(['drift'])).stdout).toContain(
    "Not checked: IAM (--grants), vm's metadata.items[startup-script]",
  );
});

test("create_only fields, unknown fields and other people's list elements are counted", async () => {
  const subnet = `${SHOP}/regions/us-east1/subnetworks/apps`;
  const range = (rangeName: string, third: number) => ({ rangeName, ipCidrRange: `10.1.${third}.0/24` });
  const cloud = await openShop([
    google('ssh', 'compute.firewalls.ensure', { name: FIREWALL, priority: 900 }, { create_only: ['priority'] }),
    google('apps', 'compute.subnetworks.ensure', {
      name: subnet,
      network: 'global/networks/default',
      ipCidrRange: '10.0.0.0/24',
      secondaryIpRanges: [range('pods', 1)],
    }),
  ]);
  await byHand(cloud, 'ann', `PATCH compute compute/v1/${subnet}`, {
    secondaryIpRanges: [range('pods', 1), range('theirs', 2)],
  });
  const body = { ...((await cloud.outOfBand('GET', `/compute/v1/${FIREWALL}`)) as object), priority: 1, novelty: 'on' };
  cloud.emulator.addFault({ method: 'GET', path: 'firewalls/ssh$', action: { kind: 'respond', status: 200, body } });
  const { code, left } = await driftWithCounts(cloud);
  expect([code, left]).toEqual([
    0,
    {
      'fields under create_only': 1,
      'fields that this version of infra does not know': 1,
      'list elements that Google or other steps may add': 1,
    },
  ]);
});
