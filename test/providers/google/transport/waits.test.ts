import { expect, it } from 'vitest';
import { clientFor, errorBody, errorInfo, fakeTiming, json, ok, READ, refuse, serve } from './loopback.ts';

it('reports only long waits', async () => {
  const told: unknown[] = [];
  const server = await serve(...Array.from({ length: 5 }, () => refuse(503, 'UNAVAILABLE', 'x')), ok);
  const client = clientFor(server, { onWait: (...wait) => told.push(wait) });
  expect(await client.call(READ)).toMatchObject({ kind: 'ok' });
  expect(told.length).toBeGreaterThan(0);
  expect(told.length).toBeLessThan(5);
  for (const wait of told) expect(wait).toEqual(['crm', expect.any(Number), null]);
});

it('reports one wait for the calls that a rate limit refuses together', async () => {
  const told: unknown[] = [];
  const limited = json(429, errorBody(429, 'RESOURCE_EXHAUSTED', 'Quota exceeded'), { 'retry-after': '40' });
  const server = await serve(limited, limited, limited, ok);
  // The clock stands still until all three calls are refused.
  const timing = fakeTiming();
  let sleepers = 0;
  const sleep: typeof timing.sleep = async (ms, signal) => {
    sleepers += 1;
    await expect.poll(() => sleepers, { timeout: 30_000 }).toBeGreaterThanOrEqual(3);
    await timing.sleep(ms, signal);
  };
  const client = clientFor(server, { timing: { ...timing, sleep }, onWait: (...wait) => told.push(wait) });
  await Promise.all([client.call(READ), client.call(READ), client.call(READ)]);
  expect(told).toEqual([['crm', 40_000, 'Quota exceeded']]);
});

it('names the quota at its first refusal, however short the wait', async () => {
  const told: unknown[] = [];
  const info = errorInfo('RATE_LIMIT_EXCEEDED', { quota_limit: 'ReadsPerMinute' });
  const limited = refuse(429, 'RESOURCE_EXHAUSTED', 'Quota exceeded', info);
  await clientFor(await serve(limited, limited, ok), { onWait: (...wait) => told.push(wait) }).call(READ);
  expect(told).toEqual([['crm', 500, 'ReadsPerMinute']]);
});
