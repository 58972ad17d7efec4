import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { google, grant } from '../../support/cloud/playbooks.ts';
import { disable } from '../../support/cloud/responses.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { GLOBAL, leaving, ORDERS, service, usersIn } from '../../support/scenes/old-project.ts';
import { READER, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { ZONE } from '../../support/scenes/unmanaged.ts';
import { byHand, machine as machineStep, openShop, SHOP } from '../../support/scenes/watching.ts';
import { NET, openConverged } from '../../support/scenes/yandex.ts';
import { plant } from '../../support/yandex-services/others.ts';

const ORPHANS = 'orphans playbook.yaml --unmanaged';
const printedImport = (stdout: string) => /infra (import .*)/.exec(stdout)?.[1]?.split(' ') ?? [];

const shop = rewinding(async () => {
  const cloud = await openShop([ORDERS]);
  return { cloud, ...leaving(cloud) };
});

test('a line has the telling fields, the age, three labels without free text, and the users', async () => {
  const { cloud, disk, machine } = await shop();
  await disk('old', { labels: { a: 'two words', b: '', c: '3', owner: 'bob' } });
  await machine('vm');
  await byHand(cloud, 'bob', `POST compute compute/v1/${ZONE}/instances/vm/stop`);
  const { stdout } = await cloud.run(ORPHANS.split(' '));
  expect(stdout).toMatch(/2000 GB pd-ssd; made [\d-]{10}; owner=bob, a=\*\*\*redacted\*\*\*, b; no dependents found\n/);
  expect(stdout).toMatch(/e2-standard-2, stopped; made [\d-]{10}\n/);
  expectExit(await cloud.run(printedImport(stdout)), 0);
});

test("an import without --from takes the one project of the stack's steps", async () => {
  const { cloud, bucket } = await shop();
  await bucket('acme-old');
  cloud.declare([ORDERS], { project: 'acme-shop' });
  expect(await cloud.report('import gs://acme-old --stack prod')).toMatchObject({ code: 0 });
});

test('a new label or user is no news', async () => {
  const { cloud, topic } = await shop();
  await topic('old');
  cloud.writeText('known.json', JSON.stringify(await cloud.json(ORPHANS)));
  await byHand(cloud, 'bob', `PATCH pubsub v1/${SHOP}/topics/old`, { labels: { owner: 'ann' } });
  cloud.declare([ORDERS, service('api', `${SHOP}/topics/old`)]);
  const report = await cloud.report(`${ORPHANS} --known known.json`);
  expect([report.code, usersIn(report)]).toEqual([0, { old: 'prod api' }]);
});

test("a use may go by a database's address or the project's number, and a description is none", async () => {
  const { cloud, sql, topic } = await shop();
  await Promise.all([sql('db'), topic('numbered'), topic('described')]);
  const live = await cloud.outOfBand('GET', `/v1/${SHOP}/instances/db`, undefined, 'sqladmin');
  const ip = /"ipAddress":"(.*?)"/.exec(JSON.stringify(live))?.[1];
  const net = google('net', 'compute.networks.ensure', {
    name: `${GLOBAL}/networks/net`,
    autoCreateSubnetworks: false,
    description: `was ${SHOP}/topics/described`,
  });
  cloud.declare([ORDERS, net, service('api', `mysql://${ip}:3306`), service('job', 'projects/4200/topics/numbered')]);
  expect(usersIn(await cloud.report(ORPHANS))).toEqual({ db: 'prod api', numbered: 'prod job' });
});

test("the cloud's own list shows a disk that somebody attached to a stack's machine", async () => {
  const { cloud, disk } = await shop();
  cloud.declare([ORDERS, machineStep()]);
  await cloud.applied();
  await disk('extra');
  await byHand(cloud, 'bob', `POST compute compute/v1/${ZONE}/instances/vm/attachDisk`, {
    source: `${ZONE}/disks/extra`,
  });
  expect(usersIn(await cloud.report(ORPHANS))).toMatchObject({ extra: 'prod vm' });
});

test("a state's data source and another provider's resource are users too", async () => {
  const { cloud, topic, compute } = await shop();
  await Promise.all([topic('read'), compute(GLOBAL, 'addresses', 'ip', { address: '203.0.113.7' })]);
  const record = { ...stored('record.www', { content: '203.0.113.7' }), type: 'cloudflare_record' };
  cloud.writeText('tf.json', stateOf([stored('pubsub_topic.read', { id: `${SHOP}/topics/read` }, {}, 'data'), record]));
  expect(usersIn(await cloud.report(`${ORPHANS} --from-terraform tf.json`))).toEqual({
    read: 'data.google_pubsub_topic.read',
    ip: 'cloudflare_record.www',
  });
});

test('a private database uses its connection and range, and a backend its managed group', async () => {
  const { cloud, compute, made, sql } = await shop();
  const network = `${GLOBAL}/networks/net`;
  await compute(GLOBAL, 'networks', 'net', { autoCreateSubnetworks: false });
  await compute(GLOBAL, 'addresses', 'range', {
    network,
    purpose: 'VPC_PEERING',
    addressType: 'INTERNAL',
    prefixLength: 20,
  });
  const connection = { network: network.replace('acme-shop', '4200'), reservedPeeringRanges: ['range'] };
  await made('POST servicenetworking v1/services/servicenetworking.googleapis.com/connections', connection, '');
  await sql('db', { ipConfiguration: { privateNetwork: network } });
  await compute(ZONE, 'instanceGroupManagers', 'web', { targetSize: 0 });
  await compute(GLOBAL, 'backendServices', 'backend', { backends: [{ group: `${ZONE}/instanceGroups/web` }] });
  expect(usersIn(await cloud.report(ORPHANS))).toMatchObject({
    range: 'servicenetworking.googleapis.com',
    'servicenetworking.googleapis.com': 'db',
    web: 'backend',
  });
});

test("an image's family leads to its newest image that is not deprecated", async () => {
  const { cloud, compute } = await shop();
  for (const name of ['older', 'current']) await compute(GLOBAL, 'images', name, { family: 'base' });
  await compute(GLOBAL, 'images', 'withdrawn', { family: 'base', deprecated: { state: 'DEPRECATED' } });
  const initializeParams = { sourceImage: `${GLOBAL}/images/family/base` };
  cloud.declare([ORDERS, machineStep({ disks: [{ boot: true, initializeParams }] })]);
  expect(usersIn(await cloud.report(ORPHANS))).toEqual({ current: 'prod vm' });
});

test("a machine's address, a job's URL and a connection name lead to their resources", async () => {
  const { cloud, machine, made, sql } = await shop();
  await machine('cache', { networkInterfaces: [{ networkIP: '10.1.0.77' }] });
  await sql('db');
  const template = { template: { containers: [{ image: 'gcr.io/acme/app' }] } };
  await made(`POST run v2/${SHOP}/locations/us-east1/jobs?jobId=nightly`, { template }, '');
  const url = 'https://us-east1-run.googleapis.com/apis/run.googleapis.com/v1/namespaces/acme-shop/jobs/nightly:run';
  cloud.declare([ORDERS, service('api', 'redis://10.1.0.77:6379'), service('cron', url)]);
  const chart = { ...stored('release.app', { values: ['sql: acme-shop:us-east1:db'] }), type: 'helm_release' };
  cloud.writeText('tf.json', stateOf([chart]));
  expect(usersIn(await cloud.report(`${ORPHANS} --from-terraform tf.json`))).toEqual({
    cache: 'prod api',
    nightly: 'prod cron',
    db: 'helm_release.app',
  });
});

test("an image on gcr.io, a table in a query and a machine's host name lead to their resources", async () => {
  const { cloud, machine, made } = await shop();
  for (const name of ['zonal', 'global']) await machine(name);
  for (const id of ['gcr.io', 'us.gcr.io'])
    await made(
      `POST artifactregistry v1/${SHOP}/locations/us/repositories?repositoryId=${id}`,
      { format: 'DOCKER' },
      '',
    );
  for (const datasetId of ['raw', 'raw_old'])
    await made(
      `POST bigquery bigquery/v2/${SHOP}/datasets`,
      { datasetReference: { projectId: 'acme-shop', datasetId } },
      '',
    );
  cloud.declare([
    service('web', '', { containers: [{ image: 'gcr.io/acme-shop/web:1' }] }),
    service('api', 'zonal.us-east1-b.c.acme-shop.internal:6379,global.c.acme-shop.internal:6379'),
    google('view', 'bigquery.datasets.tables.ensure', {
      name: `${SHOP}/datasets/reports/tables/daily`,
      view: { query: 'SELECT * FROM `acme-shop.raw.events`', useLegacySql: false },
    }),
  ]);
  expect(usersIn(await cloud.report(ORPHANS))).toEqual({
    'gcr.io': 'prod web',
    zonal: 'prod api',
    global: 'prod api',
    raw: 'prod view',
  });
});

test("a state's first-generation service and function use secrets and connectors by their bare ids", async () => {
  const { cloud, made } = await shop();
  for (const id of ['variable', 'volume', 'token', 'api'])
    await made(`POST secretmanager v1/${SHOP}/secrets?secretId=${id}`, { replication: { automatic: {} } }, '');
  for (const id of ['link', 'bridge'])
    await made(`POST vpcaccess v1/${SHOP}/locations/us-east1/connectors?connectorId=${id}`, {}, '');
  const env = [{ name: 'KEY', value_from: [{ secret_key_ref: [{ name: 'variable', key: 'latest' }] }] }];
  const template = {
    metadata: [{ annotations: { 'run.googleapis.com/vpc-access-connector': 'link' } }],
    spec: [{ containers: [{ env }], volumes: [{ name: 'keys', secret: [{ secret_name: 'volume' }] }] }],
  };
  const resources = [
    stored('cloud_run_service.api', { project: 'acme-shop', location: 'us-east1', name: 'api', template: [template] }),
    stored('cloudfunctions_function.hook', {
      id: `${SHOP}/locations/us-east1/functions/hook`,
      project: 'acme-shop',
      region: 'us-east1',
      name: 'hook',
      vpc_connector: 'bridge',
      secret_environment_variables: [{ key: 'KEY', project_id: '4200', secret: 'token', version: 'latest' }],
    }),
  ];
  cloud.writeText('tf.json', stateOf(resources));
  const [api, hook] = ['google_cloud_run_service.api', 'google_cloudfunctions_function.hook'];
  expect(usersIn(await cloud.report(`${ORPHANS} --from-terraform tf.json`))).toEqual({
    variable: api,
    volume: api,
    link: api,
    token: hook,
    bridge: hook,
  });
});

test("an account's key has its age", async () => {
  const { cloud, made } = await shop();
  await made(`POST iam v1/${SHOP}/serviceAccounts`, { accountId: 'old-robot' }, '');
  await made(`POST iam v1/${SHOP}/serviceAccounts/old-robot@acme-shop.iam.gserviceaccount.com/keys`, {}, '');
  expect((await cloud.run(ORPHANS.split(' '))).stdout).toMatch(/\/keys\/.*\n +made [\d-]{10}\n/);
});

test('an address that machines share leads to each, and they do not use each other', async () => {
  const { cloud, machine } = await shop();
  const networkInterfaces = [{ networkIP: '10.128.0.2' }];
  for (const name of ['left', 'right']) await machine(name, { networkInterfaces });
  cloud.declare([ORDERS, service('api', 'redis://10.128.0.2:6379'), machineStep({ networkInterfaces })]);
  expect(usersIn(await cloud.report(ORPHANS))).toEqual({ left: 'prod api', right: 'prod api' });
});

test("a variable may have a bucket's name, topics/ID or a topic's id", async () => {
  const { cloud, topic, bucket } = await shop();
  await Promise.all([topic('short'), topic('word'), bucket('acme-old')]);
  cloud.declare([ORDERS, service('api', 'topics/short'), service('job', 'acme-old'), service('web', 'word')]);
  expect(usersIn(await cloud.report(ORPHANS))).toEqual({ short: 'prod api', 'acme-old': 'prod job', word: 'prod web' });
});

test("a declared grant leads to its member, and to the providers of its member's pool", async () => {
  const { cloud, made } = await shop();
  const pools = 'locations/global/workloadIdentityPools';
  await made(`POST iam v1/${SHOP}/serviceAccounts`, { accountId: 'old-robot' }, '');
  await made(`POST iam v1/${SHOP}/${pools}?workloadIdentityPoolId=forge`, {}, '');
  const oidc = { issuerUri: 'https://forge.example' };
  await made(`POST iam v1/${SHOP}/${pools}/forge/providers?workloadIdentityPoolProviderId=oidc`, { oidc }, '');
  const email = 'old-robot@acme-shop.iam.gserviceaccount.com';
  const viewer = (step: string, member: string) =>
    grant(step, { project_id: 'acme-shop', role: 'roles/viewer', member });
  cloud.declare([
    viewer('robot', `serviceAccount:${email}`),
    viewer('ci', `principalSet://iam.googleapis.com/projects/4200/${pools}/forge/*`),
  ]);
  expect(usersIn(await cloud.report(ORPHANS))).toEqual({ [email]: 'prod robot', forge: 'prod ci', oidc: 'prod ci' });
});

test("an instance's address leads to its databases, and the instance itself uses none", async () => {
  const { cloud, made, sql } = await shop();
  await sql('legacy');
  const settings = { tier: 'db-f1-micro' };
  const input = { name: `${SHOP}/instances/main`, region: 'us-east1', databaseVersion: 'MYSQL_8_0', settings };
  const main = google('main', 'sqladmin.instances.ensure', input);
  cloud.declare([ORDERS, main, service('api', '{{ main.result.resource.ipAddresses[0].ipAddress }}')]);
  await cloud.applied();
  await made(`POST sqladmin v1/${SHOP}/instances/main/databases`, { name: 'shop' }, '');
  await made(`POST sqladmin v1/${SHOP}/instances/legacy/databases`, { name: 'scratch' }, '');
  expect(usersIn(await cloud.report(ORPHANS))).toEqual({ shop: 'prod api' });
});

test('after a failed read in the project, users are not checked', async () => {
  const { cloud, topic, subscription } = await shop();
  await topic('old');
  await subscription('hidden', 'old');
  cloud.deny('subscriptions/hidden');
  expect(usersIn(await cloud.report(ORPHANS))).toMatchObject({ old: 'not checked' });
  expect((await cloud.run(ORPHANS.split(' '))).stdout).toMatch(/topics\/old\n +dependents not checked\n/);
});

test.each([
  ['iam', '4200', 'serviceAccounts', undefined],
  ['cloudasset', 'acme-shop', 'searchAll', undefined],
  ['cloudasset', 'acme-ci', 'searchAll', 'not checked'],
  ['cloudfunctions', 'acme-ci', '/functions', 'not checked'],
])(
  'an API that is off is a failure unless the searched project lacks it: %s in %s',
  async (api, project, path, users) => {
    const { cloud, topic } = await shop();
    await topic('old');
    disable(cloud, path, `${api}.googleapis.com`, project);
    expect(usersIn(await cloud.report(ORPHANS))['old']).toBe(users);
  },
);

test('--from needs neither a playbook nor a state, and names the log', async () => {
  const { cloud } = await shop();
  cloud.writeText('.config/infra/config.yaml', READER);
  const line = `orphans --unmanaged --from ${SHOP} --credential reader --endpoint ${cloud.emulator.url}`.split(' ');
  rmSync(`${cloud.folder}/playbook.yaml`);
  const { stdout } = await cloud.run(line);
  expect(stdout).toMatch(/No Terraform state was read.*eventlog\.jsonl/s);
  expect(stdout).not.toContain('topics/orders');
  expect((await cloud.report(line.join(' '))).diagnostics).toMatchObject([
    { code: 'NO_STATE_READ', severity: 'note', detail: expect.stringContaining('eventlog.jsonl') },
  ]);
  rmSync(`${cloud.folder}/.infra`, { recursive: true });
  expect((await cloud.run(line)).stdout).toMatch(/topics\/orders.*no event log/s);
});

test('on Yandex Cloud a resource has its line, and goes by the printed way through import', async () => {
  const cloud = await openConverged([NET]);
  for (const line of [
    'vpc network create --name old',
    'vpc subnet create --name stray --network-name old --zone ru-central1-a --range 10.9.0.0/24',
    'compute disk create --name data --zone ru-central1-a --size 50 --labels owner=bob',
  ])
    await cloud.yc(...line.split(' '));
  const { unmanaged } = await cloud.json(ORPHANS);
  const { stdout } = await cloud.run([
    ...ORPHANS.split(' '),
    '-v',
    '--plan-destroy',
    'x.yaml',
    '--target',
    unmanaged[0].urn,
  ]);
  expect(stdout).toMatch(/50 GB network-hdd; made [\d-]{10}; owner=bob; no dependents found/);
  expect(stdout).toMatch(/\(old\)\n.*used by subnet\/stray/);
  expect(stdout).toMatch(/import it first.*x.yaml was not written/s);
  expectExit(await cloud.run([...printedImport(stdout), '--out', 'found.yaml']), 0);
  await cloud.confirm('apply found.yaml');
  const { steps } = await cloud.json('destroy found.yaml --include-found');
  const held = steps.filter((step: { held: string | null }) => step.held !== null);
  expect(held).toMatchObject([{ address: 'data', held: 'protected' }]);
  cloud.writeText('found.yaml', `${cloud.readText('found.yaml')}unprotect:\n  - ${held[0].urn}\n`);
  await cloud.confirm('destroy found.yaml --include-found');
  expect(await cloud.json(ORPHANS)).toMatchObject({ unmanaged: [], orphans: [], managed: 1 });
});

test("Yandex's snapshots and databases have their sizes and states, and nothing else of the response", async () => {
  const cloud = await openConverged([NET]);
  const resources = { resource_preset_id: 's2.micro', disk_size: String(20 * 2 ** 30), disk_type_id: 'network-ssd' };
  plant(cloud, 'compute snapshot', {
    id: 'fd8manual00000000001',
    disk_size: String(2 ** 36),
    storage_size: 'odd',
    status: 'READY',
  });
  plant(cloud, 'managed-mysql cluster', {
    id: 'c9qmysql000000000001',
    status: 'STOPPED',
    config: { resources, note: 'canary' },
  });
  const report = await cloud.json(ORPHANS);
  expect(report.unmanaged.map(({ summary }: { summary: string }) => summary).sort()).toEqual([
    '64 GB',
    's2.micro, 20 GB network-ssd, stopped',
  ]);
  expect(JSON.stringify(report)).not.toContain('canary');
});
