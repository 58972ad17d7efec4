import { expect, it } from 'vitest';
import { startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import { closeAfterwards } from '../../../support/opened.ts';

const P = 'projects/acme-logs';
const STILL = { now: () => 1_800_000_000_000, sleep: async () => undefined };

it.each([
  ['storage', 'timeCreated', 'storage/v1/b?project=acme-logs', 'storage/v1/b/one', { name: 'one' }],
  ['secretmanager', 'createTime', `v1/${P}/secrets?secretId=one`, `v1/${P}/secrets/one`, {}],
  ['alloydb', 'uid', `v1/${P}/locations/l/clusters?clusterId=one`, `v1/${P}/locations/l/clusters/one`, {}],
  [
    'bigquery',
    'creationTime',
    `bigquery/v2/${P}/datasets`,
    `bigquery/v2/${P}/datasets/one`,
    { datasetReference: { datasetId: 'one' } },
  ],
])('%s keeps %s in an update, and gives another in the same instant', async (service, field, list, one, body) => {
  const seed = {
    organizations: [{ id: '1', displayName: 'acme.example' }],
    projects: [{ projectId: 'acme-logs', parent: 'organizations/1' }],
  };
  const { url } = closeAfterwards(await startGoogleEmulator({ seed, clock: STILL }));
  const headers = { authorization: 'Bearer any', 'x-forwarded-host': `${service}.googleapis.com` };
  const call = async (method: string, path: string, sent?: object) => {
    const response = await fetch(`${url}/${path}`, { method, headers, body: sent ? JSON.stringify(sent) : null });
    expect(response.status).toBe(200);
    return JSON.parse(await response.text());
  };
  const mark = async () => (await call('GET', one))[field];

  await call('POST', list, body);
  const first = await mark();
  expect(first).toEqual(expect.any(String));
  await call('PATCH', one, { labels: { team: 'a' }, [field]: 'mine' });
  expect(await mark()).toBe(first);
  await call('DELETE', one);
  await call('POST', list, body);
  expect(await mark()).not.toBe(first);
});
