import { expect, test } from 'vitest';
import { openAny, P, refused } from '../support.ts';

const [DONE, REFUSED] = [{ done: true }, refused('cannot decrease')];

test.each([
  ['BASIC_HDD', 4096, DONE],
  ['BASIC_HDD', 1024, REFUSED],
  ['ZONAL', 1024, DONE],
])('a %s file server of 2048 GB is resized to %i', async (tier, size, response) => {
  const file = (await openAny())('file', `v1/${P}/locations/europe-west1-b`);
  const share = (capacityGb: number) => ({ fileShares: [{ name: 'data', capacityGb }] });
  await file('POST instances?instanceId=f', { tier, ...share(2048) });
  expect(await file('PATCH instances/f?updateMask=fileShares', share(size))).toMatchObject(response);
});

test.each(['minInstances', 'maxInstances'])("a connector's %s only grows", async (limit) => {
  const access = (await openAny())('vpcaccess', `v1/${P}/locations/europe-west1`);
  await access('POST connectors?connectorId=c', { minInstances: 3, maxInstances: 6 });
  expect(await access(`PATCH connectors/c?updateMask=${limit}`, { [limit]: 2 })).toEqual(REFUSED);
  expect(await access(`PATCH connectors/c?updateMask=${limit}`, { [limit]: 6 })).not.toHaveProperty('error');
});
