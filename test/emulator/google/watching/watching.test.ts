import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { type Client, ORG, PEOPLED, startEmulator } from '../support.ts';

const TOKENS = {
  'a-token': { name: 'user:ann@acme.example', permissions: '*' },
  bob: { name: 'user:bob@acme.example', permissions: '*' },
  browser: { name: 'user:eve@acme.example', permissions: ['resourcemanager.*'] },
} as const;
const SQL = { 'x-forwarded-host': 'sqladmin.googleapis.com' };
const TOPIC = '/v1/projects/acme-web/topics/orders';

async function entries(cloud: Client, more: object = {}) {
  const answer = await cloud.post('/v2/entries:list', { resourceNames: ['projects/acme-web'], ...more });
  return JSON.parse(answer.text).entries ?? [];
}

async function assets(cloud: Client, scope = 'projects/acme-web'): Promise<string[]> {
  const { results = [] } = JSON.parse((await cloud.get(`/v1/${scope}:searchAllResources`)).text);
  return results.map(({ name }: { name: string }) => name);
}

test("the audit log has each write by its caller, in Google's spellings, and nothing of its body", async () => {
  const cloud = await startEmulator({ seed: PEOPLED, tokens: TOKENS });
  await cloud.post('/storage/v1/b?project=acme-web', { name: 'files', labels: { note: 'private' } });
  const bindings = [{ role: 'roles/storage.objectViewer', members: ['allUsers'] }];
  await cloud.as('bob').put('/storage/v1/b/files/iam', { bindings });
  await cloud.delete('/storage/v1/b/files');
  await cloud.post('/v1/projects/acme-web/instances', { name: 'db' }, SQL);
  await cloud.put(`${TOPIC}?validateOnly=true`);
  const logged = await entries(cloud);
  const lines = logged.map(
    ({ protoPayload: p }: { protoPayload: Record<string, Record<string, string>> }) =>
      `${p['authenticationInfo']?.['principalEmail']} ${p['methodName']} ${p['resourceName']}`,
  );
  expect(lines).toEqual([
    'ann@acme.example storage.buckets.create projects/_/buckets/files',
    'bob@acme.example storage.setIamPermissions projects/_/buckets/files',
    'ann@acme.example storage.buckets.delete projects/_/buckets/files',
    'ann@acme.example cloudsql.instances.create projects/acme-web',
    'ann@acme.example cloudsql.instances.create projects/acme-web',
  ]);
  expect(logged[1].protoPayload.serviceData.policyDelta.bindingDeltas).toEqual([
    { action: 'REMOVE', role: 'roles/storage.legacyBucketOwner', member: 'projectEditor:acme-web' },
    { action: 'REMOVE', role: 'roles/storage.legacyBucketOwner', member: 'projectOwner:acme-web' },
    { action: 'REMOVE', role: 'roles/storage.legacyBucketReader', member: 'projectViewer:acme-web' },
    { action: 'ADD', role: 'roles/storage.objectViewer', member: 'allUsers' },
  ]);
  expect([logged[3].operation.first, logged[4].operation.last]).toEqual([true, true]);
  expect(JSON.stringify(logged)).not.toContain('private');
});

test('a query filters, orders and pages, and needs its permission', async () => {
  const cloud = await startEmulator({ seed: PEOPLED, tokens: TOKENS });
  for (const name of ['one', 'two', 'three']) await cloud.put(`/v1/projects/acme-web/topics/${name}-topic`);
  const filter =
    'timestamp>="2020-01-01T00:00:00Z" AND protoPayload.resourceName:("one" OR "t") NOT protoPayload.resourceName:"two"';
  const found = await entries(cloud, { filter, orderBy: 'timestamp desc' });
  expect(found.map(({ insertId }: { insertId: string }) => insertId)).toEqual(['6', '2']);
  const asked = { resourceNames: ['projects/acme-web'], pageSize: 2 };
  const pageToken = (await cloud.post('/v2/entries:list', asked)).json['nextPageToken'];
  expect(await entries(cloud, { pageToken })).toHaveLength(1);
  expect(await entries(cloud, { resourceNames: [ORG] })).toEqual([]);
  expect((await cloud.post('/v2/entries:list', { ...asked, filter: 'a = (' })).status).toBe(400);
  expect((await cloud.as('browser').post('/v2/entries:list', asked)).status).toBe(403);
  expect((await cloud.as('browser').get(`/v1/${ORG}:searchAllResources`)).status).toBe(403);
});

test("the asset search has Google's names, misses new resources and still shows deleted ones", async () => {
  let now = 0;
  const clock = { now: () => now, sleep: async () => {} };
  const cloud = await startEmulator({ seed: PEOPLED, clock, knobs: { assetSeconds: 60 } });
  await cloud.post('/storage/v1/b?project=acme-web', { name: 'files' });
  await cloud.post('/v1/projects/acme-web/instances', { name: 'db' }, SQL);
  await cloud.post('/v1/projects/acme-web/secrets?secretId=key', { replication: { automatic: {} } });
  const project = '//cloudresourcemanager.googleapis.com/projects/acme-web';
  expect(await assets(cloud)).toEqual([project]);
  now += 60_000;
  await cloud.delete('/storage/v1/b/files');
  const lasting = [
    project,
    '//cloudsql.googleapis.com/projects/acme-web/instances/db',
    '//secretmanager.googleapis.com/projects/555000111222/secrets/key',
  ];
  expect(await assets(cloud)).toEqual([...lasting, '//storage.googleapis.com/files']);
  now += 300_000;
  expect(await assets(cloud)).toEqual(lasting);
  expect(await assets(cloud, 'folders/1002')).toEqual(['//cloudresourcemanager.googleapis.com/folders/1002']);
});

test('a state file without a log of writes opens, and the log stays short', async () => {
  const stateFile = join(temporaryFolder(), 'state.json');
  await (await startEmulator({ seed: PEOPLED, stateFile })).put(TOPIC);
  const { writes, ...older } = JSON.parse(readFileSync(stateFile, 'utf8'));
  writeFileSync(stateFile, JSON.stringify(older));
  const cloud = await startEmulator({ seed: PEOPLED, stateFile });
  expect(await entries(cloud)).toEqual([]);
  const full = Object.fromEntries(Array.from({ length: 500 }, (_, at) => [`w${at + 1}`, writes.w1]));
  writeFileSync(stateFile, JSON.stringify({ ...older, revision: undefined, writes: full }));
  await cloud.delete(TOPIC);
  const logged = await entries(cloud, { pageSize: 1000 });
  expect([logged.length, logged.at(-1).protoPayload.methodName]).toEqual([500, 'google.pubsub.v1.DeleteTopic']);
});
