import { expect, it } from 'vitest';
import { startGoogleEmulator } from '../../../../../src/emulator/google/server.ts';
import { closeAfterwards } from '../../../../support/opened.ts';

const BUCKET = '/storage/v1/b/logs';

async function openBucket() {
  const seed = {
    organizations: [{ id: '1', displayName: 'acme.example' }],
    projects: [{ projectId: 'acme-logs', parent: 'organizations/1' }],
  };
  const { url } = closeAfterwards(await startGoogleEmulator({ seed }));
  const call = (method: string, path: string, body: string | Uint8Array<ArrayBuffer> | null = null) =>
    fetch(url + path, { method, body, headers: { authorization: 'Bearer any' } });
  await call('POST', '/storage/v1/b?project=acme-logs', '{"name":"logs"}');
  return {
    call,
    get: async (path: string) => JSON.parse(await (await call('GET', BUCKET + path)).text()),
    upload: (query: string, bytes = new Uint8Array()) =>
      call('POST', `/upload${BUCKET}/o?uploadType=media&${query}`, bytes),
  };
}

it('returns the uploaded bytes, and keeps a bucket that has any', async () => {
  const { call, upload } = await openBucket();
  const bytes = Uint8Array.from([0, 255, 13, 10, 200]);
  expect(await (await upload('name=a/b', bytes)).json()).toMatchObject({
    name: 'a/b',
    size: '5',
    metageneration: '1',
    timeCreated: expect.any(String),
  });
  expect(new Uint8Array(await (await call('GET', `${BUCKET}/o/a%2Fb?alt=media`)).arrayBuffer())).toEqual(bytes);
  expect((await call('DELETE', BUCKET)).status).toBe(409);
});

it('writes and deletes only the generation that is named', async () => {
  const { call, get, upload } = await openBucket();
  expect((await upload('name=a&ifGenerationMatch=0')).status).toBe(200);
  expect((await upload('name=a&ifGenerationMatch=0')).status).toBe(412);
  const { generation } = await get('/o/a');
  expect((await upload(`name=a&ifGenerationMatch=${generation}`)).status).toBe(200);
  expect((await call('DELETE', `${BUCKET}/o/a?ifGenerationMatch=${generation}`)).status).toBe(412);
});

it('lists by prefix, offset and delimiter, in pages', async () => {
  const { get, upload } = await openBucket();
  for (const name of ['log/3', 'log/1', 'log/2', 'log.txt']) await upload(`name=${name}`);
  const query = '/o?prefix=log/&startOffset=log/2&maxResults=1';
  const first = await get(query);
  expect(first.items).toMatchObject([{ name: 'log/2' }]);
  expect(await get(`${query}&pageToken=${first.nextPageToken}`)).toEqual({
    kind: 'storage#objects',
    items: [expect.objectContaining({ name: 'log/3' })],
  });
  expect(await get('/o?delimiter=/')).toMatchObject({ items: [{ name: 'log.txt' }], prefixes: ['log/'] });
});
