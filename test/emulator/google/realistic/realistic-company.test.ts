import { expect, test } from 'vitest';
import { NUMBER, PROJECT, startRealistic } from './support.ts';

const LOG = 'POST logging v2/entries:list';
const DAY = 86_400;

test('a page of the log searches ten days, within the limits of its filter', async () => {
  const { call, wait } = await startRealistic();
  const start = new Date(Date.now() - DAY * 1000).toISOString();
  await call(`POST iam v1/${PROJECT}/serviceAccounts`, { accountId: 'robot-1' });
  wait(25 * DAY);
  async function pageSizes(filter: string, orderBy: string): Promise<number[]> {
    const sizes: number[] = [];
    for (let pageToken = ''; pageToken !== undefined;) {
      const page = await call(LOG, { resourceNames: [PROJECT], filter, orderBy, pageToken });
      sizes.push(page.entries?.length ?? 0);
      pageToken = page.nextPageToken;
    }
    return sizes;
  }
  expect(await pageSizes(`timestamp>="${start}"`, 'timestamp desc')).toEqual([0, 0, 1]);
  expect(await pageSizes(`timestamp>="${start}"`, 'timestamp asc')).toEqual([1, 0, 0]);
  expect((await pageSizes('', 'timestamp desc')).length).toBeGreaterThanOrEqual(40);
});

test('the log takes 60 calls a minute', async () => {
  const { call, wait } = await startRealistic();
  const ask = async () => (await call(LOG, { resourceNames: [PROJECT] })).http;
  expect((await Promise.all(Array.from({ length: 62 }, ask))).filter((status) => status !== 200)).toEqual([429, 429]);
  wait(60);
  expect(await ask()).toBe(200);
});

test.each([
  ['run v2', 'locations/-/jobs', 400],
  ['run v2', 'locations/us-east1/jobs', 200],
  ['run v2', 'locations', 404],
  ['run v1', 'locations', 200],
  ['redis v1', 'locations/-/instances', 200],
])('%s answers a list of %s with %i', async (api, list, status) => {
  const { call } = await startRealistic();
  expect((await call(`GET ${api}/${PROJECT}/${list}`)).http).toBe(status);
});

test("a new project lacks Cloud Asset, and its service account can't call Resource Manager", async () => {
  const tokens = {
    admin: { name: 'user:admin@example.com', permissions: '*' },
    robot: { name: 'serviceAccount:robot@acme-web.iam.gserviceaccount.com', permissions: '*' },
  } as const;
  const { call } = await startRealistic({ tokens });
  const off = { error: { message: expect.stringContaining(`has not been used in project ${NUMBER}`) } };
  expect(await call(`GET cloudasset v1/${PROJECT}:searchAllResources`)).toMatchObject(off);
  expect(await call(`GET cloudresourcemanager v3/${PROJECT}`, undefined, 'robot')).toMatchObject(off);
});
