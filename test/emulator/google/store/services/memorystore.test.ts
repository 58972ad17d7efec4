import { expect, test } from 'vitest';
import { openAny, P, refused } from '../support.ts';

async function withInstance(fields: object) {
  const api = (await openAny())('memorystore', `v1/${P}/locations/europe-west1`);
  await api('POST instances?instanceId=c', { shardCount: 1, ...fields });
  return (method: string, body?: object) =>
    api(`${method} instances/c${body ? `?updateMask=${Object.keys(body)}` : ''}`, body);
}

test('a lone automatic connection comes back as two', async () => {
  const instance = await withInstance({
    endpoints: [{ connections: [{ pscAutoConnection: { projectId: 'acme-web' } }] }],
  });
  const made = { pscAutoConnection: { projectId: 'acme-web', port: 6379 } };
  expect((await instance('GET')).endpoints).toMatchObject([{ connections: [made, made] }]);
});

test('an update takes one field, and no older maintenance version', async () => {
  const instance = await withInstance({ maintenanceVersion: 'V2' });
  expect(await instance('PATCH', { shardCount: 2, replicaCount: 1 })).toEqual(refused('Exactly one field'));
  expect(await instance('PATCH', { maintenanceVersion: 'V1' })).toEqual(refused('downgraded'));
  expect((await instance('PATCH', { maintenanceVersion: 'V3' })).response.effectiveMaintenanceVersion).toBe('V3');
});

test('a protected instance is not deleted', async () => {
  expect(await (await withInstance({ deletionProtectionEnabled: true }))('DELETE')).toEqual(refused('protection'));
});
