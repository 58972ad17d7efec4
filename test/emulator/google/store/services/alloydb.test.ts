import { expect, test } from 'vitest';
import { openAny, P, refused } from '../support.ts';

test('a read pool exists only beside the primary of its own cluster', async () => {
  const alloydb = (await openAny())('alloydb', `v1/${P}/locations/europe-west1/clusters`);
  const addPool = (cluster: string) =>
    alloydb(`POST ${cluster}/instances?instanceId=pool`, { instanceType: 'READ_POOL' });
  await alloydb('POST a/instances?instanceId=main', { instanceType: 'PRIMARY' });
  expect(await addPool('b')).toEqual(refused('needs a primary'));
  expect(await addPool('a')).not.toHaveProperty('error');
  expect(await alloydb('DELETE a/instances/main')).toEqual(refused('has a read pool'));
});

test('a cluster comes with the user postgres', async () => {
  const alloydb = (await openAny())('alloydb', `v1/${P}/locations/europe-west1`);
  await alloydb('POST clusters?clusterId=a', {});
  expect(await alloydb('GET clusters/a/users/postgres')).toMatchObject({ databaseRoles: ['alloydbsuperuser'] });
});
