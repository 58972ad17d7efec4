import { expect, test } from 'vitest';
import { ORG, PEOPLED, startEmulator } from '../support.ts';

const start = (knobs = {}) => startEmulator({ seed: PEOPLED, operationPolls: 0, knobs });
const SECRETS = '/v1/projects/acme-web/secrets';
const COMPUTE = '/compute/v1/projects/acme-web';

test('a resource is created, listed, patched by its mask under its etag, and deleted', async () => {
  const client = await start();
  const made = await client.post(`${SECRETS}?secretId=s`, { labels: { a: '1' }, topics: [] });
  const given = { etag: expect.any(String), createTime: expect.any(String) };
  expect(made.json).toEqual({ name: 'projects/555000111222/secrets/s', labels: { a: '1' }, ...given });
  expect((await client.post(`${SECRETS}?secretId=s`)).status).toBe(409);
  expect((await client.get(SECRETS)).json).toEqual({ secrets: [made.json] });
  const patch = () => client.patch(`${SECRETS}/s?updateMask=labels`, { ...made.json, labels: { b: '2' }, other: 1 });
  expect((await patch()).json).toEqual({ ...made.json, labels: { b: '2' }, etag: expect.any(String) });
  expect((await patch()).status).toBe(409);
  await client.delete(`${SECRETS}/s`);
  expect((await client.get(`${SECRETS}/s`)).status).toBe(404);
});

test('an unknown host or method is 501, and an unknown project 403', async () => {
  const client = await start();
  expect((await client.get(SECRETS, { 'x-forwarded-host': 'youtube.googleapis.com' })).status).toBe(501);
  expect((await client.post(`${SECRETS}/s:polish`)).status).toBe(501);
  expect((await client.get('/v1/projects/nobodys/secrets')).status).toBe(403);
});

test('Compute answers links, guards by fingerprint and keeps a network that is in use', async () => {
  const client = await start();
  const subnets = `${COMPUTE}/regions/r/subnetworks`;
  expect((await client.post(`${COMPUTE}/global/networks`, { name: 'n' })).json).toMatchObject({ status: 'DONE' });
  await client.post(subnets, { name: 's', network: 'global/networks/n' });
  const network = `https://www.googleapis.com${COMPUTE}/global/networks/n`;
  expect((await client.get(`${subnets}/s`)).json).toMatchObject({ name: 's', network, purpose: 'PRIVATE' });
  expect((await client.patch(`${subnets}/s`, { fingerprint: 'stale' })).status).toBe(412);
  expect((await client.delete(`${COMPUTE}/global/networks/n`)).text).toContain('being used');
});

test('a deleted role can be read and undeleted', async () => {
  const client = await start();
  await client.post(`/v1/${ORG}/roles`, { roleId: 'r', role: { title: 'R' } });
  await client.delete(`/v1/${ORG}/roles/r`);
  expect((await client.get(`/v1/${ORG}/roles/r`)).json).toMatchObject({ deleted: true });
  expect((await client.post(`/v1/${ORG}/roles/r:undelete`)).json).not.toHaveProperty('deleted');
});

test('a stored resource has an IAM policy', async () => {
  const client = await start();
  const bindings = [{ role: 'roles/storage.admin', members: ['user:a@acme.example'] }];
  await client.post('/storage/v1/b?project=acme-web', { name: 'logs' });
  await client.put('/storage/v1/b/logs/iam', { bindings });
  expect((await client.get('/storage/v1/b/logs/iam')).json).toMatchObject({ bindings });
});

test('with strictResources the API must be enabled and the parent must exist', async () => {
  const client = await start({ strictResources: true });
  expect((await client.get(SECRETS)).text).toContain('SERVICE_DISABLED');
  const providers = '/v1/projects/acme-web/locations/global/workloadIdentityPools/none/providers';
  expect((await client.post(`${providers}?workloadIdentityPoolProviderId=p`)).status).toBe(404);
});

test("a new bucket gives the legacy roles to its project's basic roles", async () => {
  const client = await start();
  const rolesOf = async (name: string, enabled: boolean) => {
    const iamConfiguration = { uniformBucketLevelAccess: { enabled } };
    await client.post('/storage/v1/b?project=acme-web', { name, iamConfiguration });
    return (await client.get(`/storage/v1/b/${name}/iam`)).json['bindings'];
  };
  expect(await rolesOf('fine-grained', false)).toEqual([
    { role: 'roles/storage.legacyBucketOwner', members: ['projectEditor:acme-web', 'projectOwner:acme-web'] },
    { role: 'roles/storage.legacyBucketReader', members: ['projectViewer:acme-web'] },
  ]);
  expect(await rolesOf('uniform', true)).toHaveLength(4);
});
