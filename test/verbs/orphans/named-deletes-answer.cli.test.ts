// What `--plan-destroy` says of named resources, and the hints that the plan of its file gives.
import { expect, test } from 'vitest';
import type { Cloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { cleanUp, leaving, ORDERS, service } from '../../support/scenes/old-project.ts';
import { ZONE } from '../../support/scenes/unmanaged.ts';
import { byHand, openShop, SHOP } from '../../support/scenes/watching.ts';

const OLD = `google:pubsub:topics:${SHOP}/topics/old`;

const shop = rewinding(async () => {
  const cloud = await openShop([ORDERS]);
  await leaving(cloud).topic('old');
  return { cloud, ...leaving(cloud) };
});

const lineOf = (urns: readonly string[], more = '') =>
  `orphans playbook.yaml --unmanaged --plan-destroy x.yaml ${urns.map((urn) => `--target ${urn}`).join(' ')}${more}`;
const offered = (text: string) => [...text.matchAll(/--target (\S+)/g)].map(([, urn = '']) => urn).sort();

async function hintsOf(cloud: Cloud, line: string): Promise<string> {
  const { steps } = await cloud.json(line);
  return steps
    .flatMap(({ diagnostics }: { diagnostics: { hint: string }[] }) => diagnostics.map(({ hint }) => hint))
    .join();
}

test('the text has only the answer, and JSON, a page and -v keep the whole report', async () => {
  const { cloud, disk } = await shop();
  const urn = await disk('data');
  await disk('another');
  const { stdout, code } = await cloud.run(lineOf([urn], ' --out x.json --out x.html').split(' '));
  expect(code).toBe(2);
  expect(stdout).toMatch(
    /To be deleted \(1\)\n.*disks\/data\n.*\$340 a month \(list price\).*1 to delete\..*unseen.*infra plan x.yaml/s,
  );
  expect(stdout).not.toMatch(/another|topics\/old|left out/);
  for (const file of ['x.json', 'x.html']) expect(cloud.readText(file)).toContain('another');
  expect((await cloud.run(lineOf([urn], ' -v').replace('x.yaml', 'y.yaml').split(' '))).stdout).toContain('another');
});

test('a held resource names all its users, and offers only those that could go', async () => {
  const { cloud, subscription } = await shop();
  const readers = [];
  for (const name of ['a', 'b', 'c', 'd']) readers.push(await subscription(`reader-${name}`, 'old'));
  const ignored = await subscription('partner', 'old');
  cloud.writeText('infra.yaml', `ignore: [{ urn: "${ignored}", reason: a partner }]`);
  cloud.declare([ORDERS, service('api', `${SHOP}/topics/old`)]);
  await cloud.applied();
  const { reasons } = await cleanUp(cloud, [OLD]);
  expect(reasons).toMatch(
    /used by api \(stack prod\), subscriptions\/partner, (subscriptions\/reader-., ){4}which stay /,
  );
  expect(offered(reasons)).toEqual(readers);
  const { diagnostics } = await cloud.report(lineOf([OLD]));
  expect(offered(diagnostics.at(-1).hint)).toEqual(readers);
});

test("the offered lines reach a user's users and the stack's own orphans, and then all goes", async () => {
  const { cloud, made, subscription } = await shop();
  const own = { name: `${SHOP}/subscriptions/ours`, topic: `${SHOP}/topics/old` };
  cloud.declare([ORDERS, google('ours', 'pubsub.subscriptions.ensure', own)]);
  await cloud.applied();
  cloud.declare([ORDERS]);
  const reader = await subscription('reader', 'old');
  const services = `${SHOP}/locations/us-east1/services`;
  const containers = [{ image: 'gcr.io/acme/app', env: [{ name: 'FROM', value: `${SHOP}/subscriptions/reader` }] }];
  const worker = await made(
    `POST run v2/${services}?serviceId=worker`,
    { template: { containers } },
    `run:services:${services}/worker`,
  );
  const further = offered((await cleanUp(cloud, [OLD])).reasons);
  expect(further).toEqual([`google:pubsub:subscriptions:${own.name}`, reader, worker]);
  expect(await cleanUp(cloud, [OLD, ...further])).toMatchObject({
    reasons: '',
    file: expect.stringContaining('topics.delete'),
  });
});

test("a user that the cloud's protection keeps is not offered", async () => {
  const { cloud, disk, machine } = await shop();
  const urn = await disk('data');
  await machine('vm', { deletionProtection: true, disks: [{ source: `${ZONE}/disks/data` }] });
  const { reasons } = await cleanUp(cloud, [urn]);
  expect(reasons).toContain('used by instances/vm, which stays');
  expect(offered(reasons)).toEqual([]);
});

test('steps are named by kind and id, and namesakes by their full names', async () => {
  const { cloud, disk, compute } = await shop();
  const namesake = await compute(`${SHOP}/zones/us-east1-c`, 'disks', 'twin', { sizeGb: '10' });
  const { file } = await cleanUp(cloud, [OLD, await disk('pg-data'), await disk('twin'), namesake]);
  expect(file?.match(/(?<=- step: ).*/g)?.sort()).toEqual([
    'delete_compute_disks_pg_data',
    'delete_compute_disks_projects_acme_shop_zones_us_east1_b_disks_twin',
    'delete_compute_disks_projects_acme_shop_zones_us_east1_c_disks_twin',
    'delete_pubsub_topics_old',
  ]);
});

async function addTable(cloud: Cloud) {
  const tableReference = { projectId: 'acme-shop', datasetId: 'old', tableId: 'rows' };
  await byHand(cloud, 'bob', `POST bigquery bigquery/v2/${SHOP}/datasets/old/tables`, { tableReference });
}

test("a dataset's hint names an edit of its delete step, which then deletes it", async () => {
  const { cloud, made } = await shop();
  const datasetReference = { datasetId: 'old' };
  const urn = await made(
    `POST bigquery bigquery/v2/${SHOP}/datasets`,
    { datasetReference },
    `bigquery:datasets:${SHOP}/datasets/old`,
  );
  const { file } = await cleanUp(cloud, [urn]);
  await addTable(cloud);
  expect(await hintsOf(cloud, 'plan clean-up.yaml')).toContain(
    'Or write options: { deleteContents: true } in this step to',
  );
  cloud.writeText('clean-up.yaml', `${file}      options: { deleteContents: true }\n`);
  await cloud.confirm('apply clean-up.yaml');
  expect(JSON.stringify(await cloud.report('orphans playbook.yaml --unmanaged'))).not.toContain('datasets/old');
});

test('a prune still points to the step that declares the dataset, and a destroy to its own', async () => {
  const { cloud } = await shop();
  cloud.declare([
    ORDERS,
    google('old', 'bigquery.datasets.ensure', { name: `${SHOP}/datasets/old` }, { protect: false }),
  ]);
  await cloud.applied();
  await addTable(cloud);
  expect(await hintsOf(cloud, 'destroy playbook.yaml')).toContain('in this step');
  cloud.declare([ORDERS]);
  expect(await hintsOf(cloud, 'plan playbook.yaml --prune')).toContain('to a step that declares it');
});

test('the hint for a machine that was protected since speaks of no ensure step', async () => {
  const { cloud, machine } = await shop();
  await cleanUp(cloud, [await machine('vm')]);
  await byHand(
    cloud,
    'bob',
    `POST compute compute/v1/${ZONE}/instances/vm/setDeletionProtection?deletionProtection=true`,
    {},
  );
  const { stdout } = await cloud.run(['plan', 'clean-up.yaml']);
  expect(stdout).toContain("Turn deletionProtection off with the cloud's own tools");
  expect(stdout).not.toMatch(/ensure step|its step/);
});
