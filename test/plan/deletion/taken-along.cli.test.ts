import { expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { declareServices, only, openServices, type Steps } from '../../support/yandex-services/steps.ts';

const [SECRET, SQL, DATASET] = ['secrets/key', 'instances/main', 'datasets/shop'].map((id) => `${PROJECT}/${id}`);
const secret = [
  google('secret', 'secretmanager.secrets.ensure', { name: SECRET, replication: { automatic: {} } }),
  google(
    'version',
    'secretmanager.secrets.versions.ensure',
    { secret: SECRET, generate: { length: 32 } },
    { revision: 1 },
  ),
];
const instance = google('sql', 'sqladmin.instances.ensure', {
  name: SQL,
  region: 'europe-west1',
  databaseVersion: 'POSTGRES_16',
  settings: { edition: 'ENTERPRISE', tier: 'db-custom-1-3840' },
});
const database = (tool = {}) =>
  google('orders', 'sqladmin.instances.databases.ensure', { name: `${SQL}/databases/orders` }, tool);
const user = google('ada', 'sqladmin.instances.users.ensure', {
  name: `${SQL}/users/ada@example.com`,
  type: 'CLOUD_IAM_USER',
});
const dataset = [
  google('dataset', 'bigquery.datasets.ensure', { name: DATASET, location: 'EU' }),
  google('table', 'bigquery.datasets.tables.ensure', { name: `${DATASET}/tables/orders` }),
];
const DELETE_SQL = google('old', 'sqladmin.instances.delete', { name: SQL });
const DELETE_SECRET = google('old', 'secretmanager.secrets.delete', { name: SECRET });

/** The change and the hold of each step of the next plan. */
async function planned(cloud: Pick<Cloud, 'plan'>) {
  const { plan } = await cloud.plan('--prune');
  return plan.steps.map(({ change, held }) => (held === null ? change : `${change}, held`));
}

it.each([
  ["a secret's version", secret, DELETE_SECRET],
  ["an instance's database and user", [instance, database(), user], DELETE_SQL],
  [
    "a dataset's table",
    dataset,
    google('old', 'bigquery.datasets.delete', { name: DATASET }, { options: { deleteContents: true } }),
  ],
])('a delete step takes %s along, with one request', async (_, steps, deletion) => {
  const cloud = await openProjectWith(steps);
  cloud.declare([deletion]);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune']);
  expect(stdout).toMatch(/^ {2}and with it:\n {4}- /m);
  expect(stdout).not.toContain('stays');
  await cloud.applied('--prune');
  expect(cloud.writes).toEqual([expect.stringMatching(/^DELETE /)]);
  expect(await planned(cloud)).toEqual(['none']);
});

it('keeps the contents in the log if the delete fails', async () => {
  const cloud = await openProjectWith(secret);
  cloud.declare([DELETE_SECRET]);
  const body = { error: { code: 400, message: 'No.' } };
  cloud.emulator.addFault({ method: 'DELETE', path: `/v1/${SECRET}`, action: { kind: 'respond', status: 400, body } });
  expect(stepAt((await cloud.converge('--prune')).report, 'old').outcome).toBe('failed');
  cloud.declare(secret);
  expect((await cloud.plan()).plan.steps).toMatchObject(secret.map(() => ({ change: 'none', record: null })));
});

it('keeps a table while the delete of its dataset is blocked', async () => {
  const cloud = await openProjectWith(dataset);
  cloud.declare([google('old', 'bigquery.datasets.delete', { name: DATASET })]);
  expect(await planned(cloud)).toEqual(['blocked', 'delete, held']);
});

it('leaves the database of another service with the same instance id', async () => {
  const config = `${PROJECT}/instanceConfigs/regional-europe-west1`;
  const spanner = google('spanner', 'spanner.instances.ensure', {
    name: SQL,
    config,
    displayName: 'main one',
    nodeCount: 1,
  });
  const other = google('other', 'spanner.instances.databases.ensure', { name: `${SQL}/databases/other` });
  const cloud = await openProjectWith([instance, spanner, other]);
  cloud.declare([DELETE_SQL, spanner]);
  expect((await planned(cloud)).at(-1)).toBe('delete, held');
});

it('is held by a content with protect: true', async () => {
  const cloud = await openProjectWith([instance, database({ protect: true })]);
  cloud.declare([DELETE_SQL]);
  expect(await planned(cloud)).toEqual(['delete, held', 'delete, held']);
});

it('is held by a content that another playbook of the stack declares', async () => {
  const cloud = await openProjectWith([instance, user]);
  cloud.write(
    { name: 'other', steps: [database()], defaults: { stack: 'prod', poll: { interval_ms: 1 } } },
    'other.yaml',
  );
  await cloud.confirm('apply other.yaml');
  cloud.writeText('infra.yaml', 'stacks:\n  prod: { playbooks: [playbook.yaml, other.yaml] }\n');
  cloud.declare([DELETE_SQL]);
  expect(await planned(cloud)).toEqual(['delete, held', expect.stringMatching(/^delete/)]);
});

it.each([
  [{ protect: true }, 'exclusive: false\n', 'delete, held'],
  [{}, '', 'blocked'],
  [{}, 'exclusive: true\n', 'blocked'],
])("is stopped by another stack's content with %j %s", async (keys, config, stopped) => {
  const cloud = await openProjectWith([instance, user]);
  cloud.declare([database(keys)], { stack: 'other' });
  await cloud.applied();
  if (config !== '') cloud.writeText('infra.yaml', config);
  cloud.declare([DELETE_SQL]);
  expect(await planned(cloud)).toEqual([stopped, expect.stringMatching(/^delete/)]);
});

it("a Yandex cluster's delete step takes its database and user along", async () => {
  const hosts = [{ zone_id: 'ru-central1-a', subnet_dependency: 'subnet' }];
  const size = { resource_preset_id: 's3-c2-m8', disk_type_id: 'network-ssd', disk_size_gib: 20 };
  const steps: Steps = {
    network: ['vpc.network', { name: 'db' }],
    subnet: [
      'vpc.subnet',
      { name: 'db', zone_id: 'ru-central1-a', ipv4_cidr: '10.1.0.0/24', network_dependency: 'network' },
    ],
    secret: ['lockbox.secret', { name: 'password' }],
    password: [
      'lockbox.version',
      { lockbox_dependency: 'secret', key: 'password', generate: { length: 32 } },
      { revision: 1 },
    ],
    cluster: ['postgresql.cluster', { name: 'main', network_dependency: 'network', hosts, version: 16, ...size }],
    user: ['postgresql.user', { cluster_dependency: 'cluster', name: 'app', password: '{{ steps.password.value }}' }],
    database: [
      'postgresql.database',
      { cluster_dependency: 'cluster', name: 'orders', owner: '{{ steps.user.resource.name }}' },
    ],
  };
  const cloud = await openServices(steps);
  const deletion = ['postgresql.cluster', {}, { action: 'yandex.postgresql.cluster.delete' }] as const;
  declareServices(cloud, { ...only(steps, 'network', 'subnet', 'secret', 'password'), cluster: deletion });
  expectExit(await cloud.converge('--prune'), 0);
  expect(cloud.writes.filter((write) => write.includes('delete'))).toEqual(['managed-postgresql cluster delete']);
  expect(await planned(cloud)).toEqual(['none', 'none', 'none', 'none', 'none']);
});

it("a Yandex account's delete step is held by its grant with protect: true", async () => {
  const grant = { role: 'lockbox.payloadViewer', service_account_dependency: 'account', lockbox_dependency: 'secret' };
  const steps: Steps = {
    secret: ['lockbox.secret', { name: 'password' }],
    account: ['iam.service_account', { name: 'app' }],
    grant: ['iam.grant', grant, { protect: true }],
  };
  const cloud = await openServices(steps);
  const account = ['iam.service_account', {}, { action: 'yandex.iam.service_account.delete' }] as const;
  declareServices(cloud, { ...only(steps, 'secret'), account });
  const { held, diagnostics } = stepAt((await cloud.plan()).plan, 'account');
  expect(held).toBe('protected');
  expect(JSON.stringify(diagnostics)).toMatch(/Its delete would revoke yandex:iam:grant:\S+, which is protected/);
  expectExit(await cloud.converge(), 2);
  expect(cloud.writes.filter((write) => write.includes('delete'))).toEqual([]);
});
