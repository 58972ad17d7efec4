import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { whyStillUsed } from '../../../../../src/providers/google/services/servicenetworking/refused-write.ts';
import { ok, refusal, scriptedWriting } from '../../support/scripted.ts';

const NETWORK = 'projects/shop/global/networks/main';
const WAIT = 'Google still holds it';

test.each<[string, JsonObject, string]>([
  [
    'sqladmin',
    { items: [{ name: 'db', settings: { ipConfiguration: { privateNetwork: NETWORK } } }] },
    'the Cloud SQL instance db',
  ],
  ['sqladmin', { items: [{ name: 'db', settings: { ipConfiguration: { privateNetwork: `${NETWORK}-2` } } }] }, WAIT],
  [
    'redis',
    { instances: [{ name: 'c', authorizedNetwork: NETWORK, connectMode: 'PRIVATE_SERVICE_ACCESS' }] },
    'the Redis instance c',
  ],
  ['redis', { instances: [{ name: 'c', authorizedNetwork: NETWORK, connectMode: 'DIRECT_PEERING' }] }, WAIT],
  ['alloydb', { clusters: [{ name: 'a', networkConfig: { network: NETWORK } }] }, 'the AlloyDB cluster a'],
])('where only %s can be listed, and has %j, the refusal says "%s"', async (api, list, words) => {
  const { writing } = scriptedWriting(({ service }) => (service.startsWith(api) ? ok(list) : refusal(403)));
  expect((await whyStillUsed(NETWORK, 'peering', writing)).detail).toContain(words);
});
