import { expect, it } from 'vitest';
import { type Cloud, expectExit } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

async function call({ emulator }: Cloud, method: string, service: string, path: string, body: object = {}) {
  const headers = { authorization: 'Bearer fake', 'x-forwarded-host': `${service}.googleapis.com` };
  const answer = await fetch(`${emulator.url}/${path}`, { method, headers, body: JSON.stringify(body) });
  return answer.status;
}

it('makes a cluster whose window starts at 3:00', async () => {
  const maintenancePolicy = { window: { dailyMaintenanceWindow: { startTime: '3:00' } } };
  const { plan } = await openWorkload('container.clusters', 'locations/europe-west1/clusters/prod', {
    initialNodeCount: 1,
    maintenancePolicy,
  });
  expect(await plan({})).toMatchObject({
    change: 'none',
    actual: { maintenancePolicy: { window: { dailyMaintenanceWindow: { startTime: '03:00' } } } },
  });
});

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

it('keeps the block of an alias range when the machine gets a second one', async () => {
  const aliases = (...sizes: string[]) => ({
    networkInterfaces: [{ aliasIpRanges: sizes.map((ipCidrRange) => ({ ipCidrRange })) }],
  });
  const machine = await openWorkload('compute.instances', 'zones/europe-west1-b/instances/app', aliases('/24'));
  const { bodies } = await machine.apply(aliases('/24', '/28'));
  expect(bodies).toMatchObject([{ aliasIpRanges: [{ ipCidrRange: '10.4.0.0/24' }, { ipCidrRange: '/28' }] }]);
});

it("plans no downgrade after Cloud SQL's maintenance, and says so", async () => {
  const version = (date: number) => ({ maintenanceVersion: `POSTGRES_16_4.R${date}.01_02` });
  const { cloud, plan, apply } = await openWorkload('sqladmin.instances', 'instances/main', version(20240910));
  expect(await call(cloud, 'PATCH', 'sqladmin', `v1/${PROJECT}/instances/main`, version(20250302))).toBe(200);
  expect(await plan({})).toMatchObject({ change: 'none', diagnostics: [{ code: 'FIELD_MOVED' }] });
  expect((await apply(version(20250601))).bodies).toMatchObject([version(20250601)]);
});

it("sends a job's token once, also after a scheduled run", async () => {
  const name = 'locations/europe-west1/jobs/migrate';
  const running = (image: string) => ({ template: { template: { containers: [{ image }] } } });
  const job = await openWorkload('run.jobs', name, { startExecutionToken: 'first', ...running('app:1') });
  expect(await call(job.cloud, 'POST', 'run', `v2/${PROJECT}/${name}:run`)).toBe(200);
  expect((await job.plan({})).change).toBe('none');
  expect(JSON.stringify((await job.apply(running('app:2'))).bodies)).not.toContain('first');
  const second = { startExecutionToken: 'second' };
  expect((await job.apply({ ...running('app:2'), ...second })).bodies).toMatchObject([second]);
  const again = { startExecutionToken: 'first' };
  expect(await call(job.cloud, 'PATCH', 'run', `v2/${PROJECT}/${name}`, again)).toBe(409);
});

it('inserts a tile at the top of a dashboard', async () => {
  const notes = (...contents: string[]) => ({
    mosaicLayout: {
      columns: 12,
      tiles: contents.map((content, row) => ({ yPos: row * 4, width: 12, height: 4, widget: { text: { content } } })),
    },
  });
  const dashboard = await openWorkload('monitoring.dashboards', 'dashboards/shop', {
    displayName: 'Shop',
    ...notes('a', 'b'),
  });
  const { bodies } = await dashboard.apply(notes('new', 'a', 'b'));
  const texts = [{ content: 'new' }, { content: 'a', format: 'MARKDOWN' }, { content: 'b', format: 'MARKDOWN' }];
  expect(bodies).toMatchObject([{ mosaicLayout: { tiles: texts.map((text) => ({ widget: { text } })) } }]);
});

const HERE = 'locations/europe-west1';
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

it("is quiet about the case of a perimeter's identities", async () => {
  const status = { ingressPolicies: [{ ingressFrom: { identities: ['user:Ann@Acme.example'] } }] };
  const perimeter = google('perimeter', 'accesscontextmanager.accessPolicies.servicePerimeters.ensure', {
    name: 'accessPolicies/1/servicePerimeters/data',
    title: 'Data',
    status,
  });
  const { cloud } = await openWorkload('pubsub.topics', 'topics/news', {}, [perimeter]);
  expect(JSON.stringify(cloud.state.resources)).toContain('user:ann@acme.example');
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

it("plans no downgrade after Redis's maintenance, which Google would refuse", async () => {
  const [name, ours] = [`${HERE}/instances/cache`, { maintenanceVersion: '20240411_00_00' }];
  const { cloud, plan } = await openWorkload('redis.instances', name, { tier: 'BASIC', memorySizeGb: 1, ...ours });
  expect(await call(cloud, 'PATCH', 'redis', `v1/${PROJECT}/${name}`, { maintenanceVersion: '20250701_00_01' })).toBe(
    200,
  );
  expect(await plan({})).toMatchObject({ change: 'none', diagnostics: [{ code: 'FIELD_MOVED' }] });
  expect(await call(cloud, 'PATCH', 'redis', `v1/${PROJECT}/${name}`, ours)).toBe(400);
});

const inParams = (tags: object) => ({ params: { resourceManagerTags: tags } });

it.each([
  ['compute.networks', 'global/networks/main', inParams],
  ['compute.disks', 'zones/europe-west1-b/disks/data', inParams],
  [
    'compute.firewalls',
    'global/firewalls/ssh',
    (tags: object) => ({ ...inParams(tags), sourceRanges: ['10.0.0.0/8'] }),
  ],
  ['secretmanager.secrets', 'secrets/token', (tags: object) => ({ tags, replication: { automatic: {} } })],
])('blocks an edit of the tags of %s, which only a create takes', async (kind, name, tagged) => {
  const { cloud, plan } = await openWorkload(kind, name, tagged({ 'tagKeys/1': 'tagValues/1' }));
  expect(JSON.stringify(cloud.state.resources)).not.toContain('tagValues/1');
  expect((await plan(tagged({ 'tagKeys/1': 'tagValues/2' }))).change).toBe('blocked');
});

it.each([
  ['MYSQL_8_0', 'CLOUD_IAM_SERVICE_ACCOUNT', 'app@acme-logs.iam.gserviceaccount.com', 'app'],
  ['MYSQL_8_0', 'CLOUD_IAM_GROUP', 'Ops@Acme.example', 'Ops@acme.example'],
  ['POSTGRES_16', 'CLOUD_IAM_USER', 'ann@acme.example', 'ann@acme.example'],
])('finds and prunes the user that %s makes of the %s %s', async (databaseVersion, type, address, kept) => {
  const instance = google('db', 'sqladmin.instances.ensure', { name: `${PROJECT}/instances/db`, databaseVersion });
  const name = `instances/db/users/${address}`;
  const { cloud } = await openWorkload('sqladmin.instances.users', name, { type }, [instance]);
  const hasUser = () => Object.keys(cloud.state.resources).some((key) => key.endsWith(`/users/${kept}`));
  expect(hasUser()).toBe(true);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  await applySteps(cloud, [instance], { prune: true });
  expect(hasUser()).toBe(false);
});

it("does not take MySQL's user of another domain for the declared one", async () => {
  const instance = google('db', 'sqladmin.instances.ensure', {
    name: `${PROJECT}/instances/db`,
    databaseVersion: 'MYSQL_8_0',
  });
  const named = (domain: string) => `instances/db/users/ann@${domain}`;
  const user = await openWorkload('sqladmin.instances.users', named('acme.example'), { type: 'CLOUD_IAM_USER' }, [
    instance,
  ]);
  expect((await user.plan({ name: `${PROJECT}/${named('other.example')}` })).change).toBe('create');
});
