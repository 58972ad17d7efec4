import { expect, test } from 'vitest';
import { expectExit } from '../../../support/program/cli-process.ts';
import { changes, declareServices, openServices, type Steps } from '../../../support/yandex-services/steps.ts';
import { BARE } from '../support/postgresql.ts';

const REFERENCE = '{{ steps.user.resource.name }}';
const user = (name: string, keys = {}): Steps => ({
  user: ['postgresql.user', { cluster_dependency: 'pg', name }, keys],
});
const database = (input: object, keys = {}): Steps => ({
  db: ['postgresql.database', { cluster_dependency: 'pg', name: 'orders', ...input }, keys],
});
const open = () => openServices({ ...BARE, ...user('ada'), ...database({ owner: 'ada' }) }, { operationPolls: 0 });

test.each([
  [REFERENCE, {}],
  ['ada_2', { replace: true }],
])("the printed edit renames a database's owner in one apply: %s, %j", async (owner, keys) => {
  const cloud = await open();
  declareServices(cloud, { ...BARE, ...user('ada_2', keys), ...database({ owner }) });
  const text = (await cloud.run(['plan', 'playbook.yaml', '--prune'])).stdout.replace(/\s+/g, ' ');
  expect(text).not.toContain('apply that');
  const [, id] = /give this step logical_id: ([\w-]+)/.exec(text) ?? [];
  declareServices(cloud, { ...BARE, ...user('ada_2', { ...keys, logical_id: id }), ...database({ owner }) });
  await cloud.applied('--prune');
  expect(cloud.writes.filter((write) => !write.startsWith('operation')).slice(-3)).toEqual(
    ['user create ada_2', 'database update orders', 'user delete ada'].map((write) => `managed-postgresql ${write}`),
  );
  expectExit(await cloud.plan('--prune', '--detailed-exitcode'), 0);
});

test.each([
  ['keeps its owner', database({ owner: 'ada', extensions: ['citext'] })],
  ['is held', database({ owner: 'bob' }, { dry_run: true })],
])("the old owner stays if the database's update %s", async (_, update) => {
  const cloud = await open();
  declareServices(cloud, { ...BARE, ...user('bob', { logical_id: 'next' }), ...update });
  expect(await changes(cloud, '--prune')).toMatchObject({ user: 'create' });
  expect((await cloud.plan('--prune')).plan.summary.delete).toBe(0);
});

test("the old owner's delete step follows the database's update under depends_on", async () => {
  const cloud = await open();
  const steps = (keys = {}): Steps => ({
    ...BARE,
    user: ['postgresql.user', {}, { action: 'yandex.postgresql.user.delete', ...keys }],
    bob: ['postgresql.user', { cluster_dependency: 'pg', name: 'bob' }],
    ...database({ owner: 'bob' }),
  });
  declareServices(cloud, steps());
  expect((await cloud.plan()).stdout).toContain("the database's step in its depends_on");
  declareServices(cloud, steps({ depends_on: ['db'] }));
  await cloud.applied();
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});

const openNamesakes = (keys = {}) =>
  openServices({ ...BARE, ...user('orders'), ...database({ owner: 'orders' }, keys) }, { operationPolls: 0 });
const deletesOf = ({ writes }: { writes: readonly string[] }) => writes.filter((write) => write.includes(' delete '));

test('a user with the name of a declared database is pruned, and the database stays', async () => {
  const cloud = await openNamesakes();
  declareServices(cloud, { ...BARE, ...user('bob', { logical_id: 'next' }), ...database({ owner: 'bob' }) });
  await cloud.applied('--prune');
  expect(deletesOf(cloud)).toEqual(['managed-postgresql user delete orders']);
  expectExit(await cloud.plan('--prune', '--detailed-exitcode'), 0);
});

test.each([
  [{}, { held: 1, delete: 0 }],
  [{ protect: false }, { held: 0, delete: 1 }],
])('a removed database with the name of a declared user is undeclared: %j', async (keys, summary) => {
  const cloud = await openNamesakes(keys);
  declareServices(cloud, { ...BARE, ...user('orders') });
  expect((await cloud.plan('--prune')).plan.summary).toMatchObject(summary);
});
