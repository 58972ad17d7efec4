import { expect, test } from 'vitest';
import { open, refused, STRICT } from '../support.ts';

test('Redis keeps its tier, and upgrades by a method', async () => {
  const { redis } = await open(STRICT);
  await redis('POST instances?instanceId=r', { tier: 'BASIC' });
  expect(await redis('PATCH instances/r?updateMask=tier', { tier: 'STANDARD_HA' })).toEqual(refused('tier'));
  await redis('POST instances/r:upgrade', { redisVersion: 'REDIS_7_2' });
  expect(await redis('GET instances/r')).toMatchObject({ redisVersion: 'REDIS_7_2', host: '10.64.0.3' });
});
