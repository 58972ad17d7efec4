import { expect, it } from 'vitest';
import { BARE, PG_CLUSTER } from '../../providers/yandex/support/postgresql.ts';
import { stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { NETWORK } from '../../support/yandex-services/documented.ts';
import {
  declareServices,
  EVERYTHING,
  only,
  openServices,
  type Steps,
  theOne,
} from '../../support/yandex-services/steps.ts';

const [NAME, SECRET] = [`${PROJECT}/datasets/sales`, `${PROJECT}/secrets/key`];
const DATASET = google('sales', 'bigquery.datasets.ensure', { name: NAME, location: 'EU' });
const DELETE = google('old', 'bigquery.datasets.delete', { name: NAME }, { options: { deleteContents: true } });
const table = (keys = {}, dataset = NAME) =>
  google('orders', 'bigquery.datasets.tables.ensure', { name: `${dataset}/tables/orders` }, keys);
const BLOCKED = {
  change: 'blocked',
  diagnostics: expect.arrayContaining([
    expect.objectContaining({
      reason: 'declared_contents',
      hint: expect.stringMatching(/^Remove this delete step.*orders.*deletes its data/),
    }),
  ]),
};

it.each([
  ['applied', [table()], []],
  ['not applied', [], []],
  ['not selected', [table()], ['--target', 'old']],
])('blocks the delete of a dataset whose table is declared and %s', async (_, applied, flags) => {
  const cloud = await openProjectWith([DATASET, ...applied]);
  cloud.declare([DELETE, table()]);
  expect(stepAt((await cloud.plan(...flags)).plan, 'old')).toMatchObject(BLOCKED);
});

it("blocks it for a step that another of the stack's playbooks has yet to apply", async () => {
  const cloud = await openProjectWith([DATASET]);
  cloud.write({ name: 'other', steps: [table()], defaults: { stack: 'prod' } }, 'other.yaml');
  cloud.writeText('infra.yaml', 'stacks:\n  prod: { playbooks: [playbook.yaml, other.yaml] }\n');
  cloud.declare([DELETE]);
  expect(stepAt((await cloud.plan()).plan, 'old')).toMatchObject(BLOCKED);
});

it("blocks a secret's delete for its version", async () => {
  const version = google(
    'orders',
    'secretmanager.secrets.versions.ensure',
    { secret: SECRET, generate: { length: 32 } },
    { revision: 1 },
  );
  const cloud = await openProjectWith([
    google('key', 'secretmanager.secrets.ensure', { name: SECRET, replication: { automatic: {} } }),
    version,
  ]);
  cloud.declare([google('old', 'secretmanager.secrets.delete', { name: SECRET }), version]);
  expect(stepAt((await cloud.plan()).plan, 'old')).toMatchObject(BLOCKED);
});

it("blocks a project's delete for a table", async () => {
  const cloud = await openProjectWith([DATASET, table()]);
  cloud.declare([google('old', 'cloudresourcemanager.projects.delete', { project_id: 'acme-logs' }), table()]);
  expect(stepAt((await cloud.plan()).plan, 'old')).toMatchObject(BLOCKED);
});

it.each([
  [
    'a grant',
    google('reader', 'iam.bindings.ensure', {
      resource: `//bigquery.googleapis.com/${NAME}`,
      role: 'roles/bigquery.dataViewer',
      member: 'user:ada@example.com',
    }),
  ],
  ['a false when', { ...table(), when: false }],
  ['a false enabled', { ...table(), enabled: false }],
  ["another dataset's table", table({}, `${NAME}2`)],
])('deletes the dataset beside %s', async (_, step) => {
  const cloud = await openProjectWith([DATASET, table()]);
  cloud.declare([DELETE, step]);
  expect(stepAt((await cloud.plan()).plan, 'old')).toMatchObject({ change: 'delete', held: null });
});

it("blocks a Yandex cluster's delete for a database that names it by its id or by a read", async () => {
  const cloud = await openServices({ ...BARE, ...only(EVERYTHING, 'db') });
  const { id } = theOne(cloud, PG_CLUSTER);
  const deleteBeside = async (steps: Steps) => {
    declareServices(cloud, {
      ...NETWORK,
      pg: ['postgresql.cluster', {}, { action: 'yandex.postgresql.cluster.delete' }],
      ...steps,
    });
    return stepAt((await cloud.plan()).plan, 'pg');
  };
  const database = (cluster_id: string): Steps => ({
    orders: ['postgresql.database', { cluster_id, name: 'shop', owner: 'app' }],
  });
  const read: Steps = { found: ['postgresql.cluster', { id }, { action: 'yandex.postgresql.cluster.get' }] };
  expect(await deleteBeside(database(id))).toMatchObject(BLOCKED);
  expect(await deleteBeside({ ...read, ...database('{{ steps.found.resource.id }}') })).toMatchObject(BLOCKED);
  expect(await deleteBeside({})).toMatchObject({ change: 'delete', held: null });
  // If the read fails, only the applied database's fact shows its cluster.
  const unread: Steps = {
    found: ['compute.disk', { id: 'fhm00000000000000001' }, { action: 'yandex.compute.disk.get' }],
    db: ['postgresql.database', { cluster_id: '{{ steps.found.resource.id }}', name: 'shop', owner: 'app' }],
  };
  cloud.fake.addFaults({ match: 'compute disk get', action: { kind: 'fail', failure: 'permission_denied' } });
  expect((await deleteBeside(unread)).diagnostics).toContainEqual(
    expect.objectContaining({ reason: 'declared_contents' }),
  );
});
