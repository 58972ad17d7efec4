import { expect, test } from 'vitest';
import { openAny, P, refused } from '../support.ts';

const payload = (text: string) => ({ payload: { data: Buffer.from(text).toString('base64') } });

async function withVersions(...texts: string[]) {
  const api = (await openAny())('secretmanager', `v1/${P}`);
  await api('POST secrets?secretId=s', { replication: { automatic: {} } });
  for (const text of texts) await api('POST secrets/s:addVersion', payload(text));
  return api;
}

test('`latest` is the newest version, even a disabled one, and only `access` has the payload', async () => {
  const api = await withVersions('old', 'new');
  expect(await api('GET secrets/s/versions/latest:access')).toMatchObject(payload('new'));
  expect(await api('GET secrets/s/versions/latest')).not.toHaveProperty('payload');
  await api('POST secrets/s/versions/2:disable', {});
  expect(await api('GET secrets/s/versions/latest:access')).toEqual(refused('DISABLED'));
  expect((await api('GET secrets/s/versions')).versions).toMatchObject([{ state: 'DISABLED' }, { state: 'ENABLED' }]);
  expect((await api('GET secrets/s/versions?filter=state:ENABLED')).totalSize).toBe(1);
});

test('a destroyed version never comes back', async () => {
  const api = await withVersions('one');
  await api('POST secrets/s/versions/1:destroy', {});
  expect(await api('POST secrets/s/versions/1:enable', {})).toEqual(refused('DESTROYED'));
});

test('a payload has one byte to 64 KiB', async () => {
  const api = await withVersions();
  const add = (bytes: number) => api('POST secrets/s:addVersion', payload('x'.repeat(bytes)));
  expect([await add(0), await add(65_536), await add(65_537)]).toMatchObject([
    refused('empty'),
    { state: 'ENABLED' },
    refused('64 KiB'),
  ]);
});
