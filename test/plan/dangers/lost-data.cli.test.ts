import { expect, it } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { stepAt } from '../../support/cloud/google.ts';
import { google, yamlText } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { FOLDER, openYcCloudInside } from '../../support/cloud/yandex.ts';
import { DRIFT, openStoredShop } from '../../support/scenes/terraform-shop.ts';
import { beside, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { DISK, MACHINE, SUBNET } from '../../support/scenes/yandex.ts';

const PLACE = { project: 'acme-logs', region: 'europe-west1', zone: 'europe-west1-b' };
const RESTORE = 'If there is a backup, restore it first';

async function textOf(cloud: AnyCloud, line: string): Promise<string> {
  return (await cloud.run(line.split(' '))).stdout.replace(/\s+/g, ' ');
}

async function deletedOnGoogle(steps: Parameters<typeof openProjectWith>[0], service: string, path: string) {
  const cloud = await openProjectWith(steps, PLACE);
  await cloud.outOfBand('DELETE', path, undefined, service);
  return cloud;
}

const yandex = (step: string, kind: string, input: object) => ({ step, action: `yandex.${kind}.ensure`, input });

async function deletedOnYandex(workflow: readonly ReturnType<typeof yandex>[], group: string, step = 'it') {
  const cloud = await openYcCloudInside();
  const place = { settings: { folder_id: FOLDER }, identity: { project: 'acme', owner: 'platform' } };
  const defaults = { ...place, stack: 'prod', auth: { type: 'yc_profile' }, reconcile: 'enforce' };
  cloud.writeText('playbook.yaml', yamlText({ apiVersion: 'infra/v1', metadata: { name: 'app' }, defaults, workflow }));
  await cloud.applied();
  const id = String(stepAt((await cloud.plan()).plan, step).resource_id);
  await cloud.yc(...group.split(' '), 'delete', '--id', id, '--async');
  return cloud;
}

const SQL = [
  google('sql', 'sqladmin.instances.ensure', {
    name: 'main',
    databaseVersion: 'POSTGRES_16',
    settings: { edition: 'ENTERPRISE', tier: 'db-custom-1-3840' },
  }),
  google('it', 'sqladmin.instances.databases.ensure', { instance: 'main', name: 'orders' }),
];
const SECRET = [
  google('it', 'secretmanager.secrets.ensure', { name: 'key', replication: { automatic: {} } }),
  google('value', 'secretmanager.secrets.versions.ensure', {
    secret: `${PROJECT}/secrets/key`,
    generate: { length: 32 },
  }),
];
const LOCKBOX = [
  yandex('it', 'lockbox.secret', { name: 'key' }),
  yandex('value', 'lockbox.version', { lockbox_dependency: 'it', key: 'password', generate: { length: 32 } }),
];
const disk = (input: object) => [yandex('it', 'compute.disk', { ...DISK, name: 'data', ...input })];

it.each<[string, () => Promise<AnyCloud>]>([
  ['a database', () => deletedOnGoogle(SQL, 'sqladmin', `/v1/${PROJECT}/instances/main/databases/orders`)],
  ['an instance with its database', () => deletedOnGoogle(SQL, 'sqladmin', `/v1/${PROJECT}/instances/main`)],
  ['a secret', () => deletedOnGoogle(SECRET, 'secretmanager', `/v1/${PROJECT}/secrets/key`)],
  ['a Lockbox secret', () => deletedOnYandex(LOCKBOX, 'lockbox secret')],
  ['a blank Yandex disk', () => deletedOnYandex(disk({ image_id: undefined, blank: true }), 'compute disk')],
])('%s that was deleted outside starts empty, and nothing calls that undone', async (_, open) => {
  const cloud = await open();
  const drift = await textOf(cloud, 'drift playbook.yaml');
  expect(drift).toMatch(/A new one would not have its data.* missing \(\d data lost\)/s);
  expect(drift).toMatch(/If there is a backup of .*, restore it before the undo/s);
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'it').dangers).toEqual(['starts-empty', 'outside-change']);
  for (const flags of ['', ' -v', ' --brief', ' --format markdown', ' --format html', ' --format json']) {
    const text = await textOf(cloud, `plan playbook.yaml${flags}`);
    expect(text, flags).toContain(RESTORE);
    expect(text, flags).not.toMatch(/undone|comes back/);
  }
  const applied = await textOf(cloud, `apply playbook.yaml --confirm ${plan.digest}`);
  expect(applied).toMatch(/starts empty/i);
  expect(applied).not.toContain('undone');
});

it("a database starts empty when Yandex's cluster around it was deleted", async () => {
  const steps = [
    yandex('net', 'vpc.network', { name: 'net' }),
    yandex('sub', 'vpc.subnet', { ...SUBNET, name: 'sub' }),
    yandex('cluster', 'postgresql.cluster', {
      name: 'main',
      network_dependency: 'net',
      hosts: [{ zone_id: 'ru-central1-a', subnet_dependency: 'sub' }],
      version: '16',
      resource_preset_id: 's3-c2-m8',
      disk_type_id: 'network-ssd',
      disk_size_gib: 20,
    }),
    yandex('user', 'postgresql.user', { cluster_dependency: 'cluster', name: 'app' }),
    yandex('orders', 'postgresql.database', { cluster_dependency: 'cluster', name: 'orders', owner: 'app' }),
  ];
  const { plan } = await (await deletedOnYandex(steps, 'managed-postgresql cluster', 'cluster')).plan();
  const empty = plan.steps.filter(({ dangers }) => dangers.includes('starts-empty'));
  expect(empty.map(({ address }) => address)).toEqual(['cluster', 'orders']);
});

it('a disk with a source does not start empty, and does not come back either', async () => {
  const cloud = await deletedOnYandex(disk({}), 'compute disk');
  expect(stepAt((await cloud.plan()).plan, 'it').dangers).toEqual(['outside-change']);
  expect(await textOf(cloud, 'plan playbook.yaml')).toContain('has only the data of its source');
});

const LOGS = `${PROJECT}/locations/global/buckets/audit`;
const VIEW = `${PROJECT}/datasets/sales/tables/one`;

it.each([
  ['a topic', [google('it', 'pubsub.topics.ensure', { name: 'orders' })], 'pubsub', `/v1/${PROJECT}/topics/orders`],
  ['an undelete', [google('it', 'logging.buckets.ensure', { name: LOGS })], 'logging', `/v2/${LOGS}`],
  [
    'a view',
    [
      google('sales', 'bigquery.datasets.ensure', { name: 'sales', location: 'EU' }),
      google('it', 'bigquery.datasets.tables.ensure', { name: VIEW, view: { query: 'SELECT 1', useLegacySql: false } }),
    ],
    'bigquery',
    `/bigquery/v2/${VIEW}`,
  ],
])('%s loses no data', async (_, steps, service, path) => {
  const cloud = await deletedOnGoogle(steps, service, path);
  expect(stepAt((await cloud.plan()).plan, 'it').dangers).toEqual(['outside-change']);
  expect(await textOf(cloud, 'plan playbook.yaml')).toContain('Outside changes undone');
  expect(await textOf(cloud, 'drift playbook.yaml')).not.toMatch(/backup|lost data/);
});

it('a Yandex machine loses no data, since its disk stays', async () => {
  const steps = [
    yandex('net', 'vpc.network', { name: 'net' }),
    yandex('sub', 'vpc.subnet', { ...SUBNET, name: 'sub' }),
    yandex('boot', 'compute.disk', { ...DISK, name: 'boot' }),
    yandex('it', 'compute.instance', { ...MACHINE, name: 'web' }),
  ];
  const cloud = await deletedOnYandex(steps, 'compute instance');
  expect(await textOf(cloud, 'plan playbook.yaml')).toContain('comes back');
  expect(await textOf(cloud, 'drift playbook.yaml')).not.toMatch(/backup|lost data/);
});

it("says the same of a bucket in Terraform's state", async () => {
  const cloud = await openStoredShop();
  const bucket = { id: 'acme-gone', name: 'acme-gone', project: 'acme-shop', location: 'EU' };
  cloud.writeText('tf.json', stateOf([stored('storage_bucket.gone', bucket)]));
  const text = (await beside(cloud, DRIFT)).stdout.replace(/\s+/g, ' ');
  expect(text).toContain('A new one would not have its data. Drift: 1 missing (1 data lost).');
  expect(text).toContain('If there is a backup of google_storage_bucket.gone, restore it before the undo.');
});
