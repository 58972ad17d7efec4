import { expect, test } from 'vitest';
import { openAny, P, status } from '../support.ts';

test('with strictResources an index needs its database', async () => {
  const api = await openAny({ strictResources: true });
  await api('serviceusage', `v1/${P}`)('POST services/firestore.googleapis.com:enable');
  const firestore = api('firestore', `v1/${P}`);
  const createIndex = () =>
    firestore('POST databases/shop/collectionGroups/orders/indexes', { queryScope: 'COLLECTION' });
  expect(await createIndex()).toEqual(status(404));
  await firestore('POST databases?databaseId=shop', { locationId: 'eur3', type: 'FIRESTORE_NATIVE' });
  expect(await createIndex()).toMatchObject({ done: true, response: { queryScope: 'COLLECTION' } });
});
