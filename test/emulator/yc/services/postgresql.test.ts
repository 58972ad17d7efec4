import { expect, test } from 'vitest';
import { ZONE } from '../support.ts';
import { openFake } from './support.ts';

async function withCluster() {
  const { done, refusal, subnet } = await openFake();
  const { networkId, subnetId } = await subnet();
  await done(
    `managed-postgresql cluster create --name pg --postgresql-version 15 --network-id ${networkId}`,
    ...[
      '--host',
      `zone-id=${ZONE},subnet-id=${subnetId}`,
      '--user',
      'name=app,generate-password=true',
      '--database',
      'name=shop,owner=app',
    ],
  );
  const inCluster = (words: string) => `managed-postgresql ${words} --cluster-name pg`;
  return { done, refusal, inCluster };
}

test('a version goes up by one, in an update of its own', async () => {
  const { done, refusal } = await withCluster();
  const update = 'managed-postgresql cluster update --name pg --postgresql-version';
  expect(await refusal(`${update} 17`)).toContain('not allowed');
  expect(await refusal(`${update} 16 --websql-access`)).toContain('cannot be mixed');
  expect((await done(`${update} 16`)).config.version).toBe('16');
});

test('an owner has a permission on its database, and outlives it', async () => {
  const { done, refusal, inCluster } = await withCluster();
  const [user] = await done(inCluster('user list'));
  expect(user.permissions).toEqual([{ database_name: 'shop' }]);
  expect(JSON.stringify(user)).not.toContain('password');
  expect(await refusal(inCluster('user delete app'))).toContain('owns a database');
  await done(inCluster('database delete shop'));
  await done(inCluster('user delete app'));
  expect(await done(inCluster('user list'))).toEqual([]);
});

test("a database has its cluster's deletion protection", async () => {
  const { done, refusal, inCluster } = await withCluster();
  await done('managed-postgresql cluster update --name pg --deletion-protection');
  expect(await refusal(inCluster('database delete shop'))).toContain('deletion protection');
});

test.each([
  ['user create app --generate-password', 'already exists'],
  ['user create ann', 'password must be specified'],
  ['user create postgres --generate-password', 'not allowed'],
  ['user update app --conn-limit 9', 'conn_limit'],
  ['user update app --permissions other', 'Database other not found'],
  ['database create other --owner ann', 'User ann not found'],
])('%s is refused: %s', async (words, says) => {
  const { refusal, inCluster } = await withCluster();
  expect(await refusal(inCluster(words))).toContain(says);
});
