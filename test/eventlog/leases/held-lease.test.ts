import { expect, test } from 'vitest';
import { context, factRow } from '../support/facts.ts';
import { memoryBucket, TTL_MS } from '../support/memory-bucket.ts';

test('of racing takers one gets a stack, and a waiting one gets it after the release', async () => {
  const { open } = memoryBucket();
  const results = await Promise.allSettled([...'abcd'].map((own) => open().lock([own, 'prod'], 0)));
  const held = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  expect(held).toHaveLength(1);
  await Promise.all([open().lock(['prod'], 30_000), held[0]?.release()]);
  expect(await open().leases()).toMatchObject([{ stacks: ['prod'] }]);
});

test("only the store's clock ends a lease, and the break fences its holder", async () => {
  const { open, clocks, actionsIn } = memoryBucket();
  const [sleeper, next] = [open(), open()];
  await sleeper.lock(['prod'], 0);
  clocks.wall += 2 * TTL_MS;
  await expect(next.lock(['prod'], 0)).rejects.toThrow('LOCK_HELD');
  clocks.store += TTL_MS + 1;
  await next.lock(['prod'], 0);
  expect(actionsIn(2)).toEqual(['break', 'take']);
  expect((await next.read('cloud')).diagnostics).toMatchObject([{ code: 'LEASE_EXPIRED' }]);
  await expect(sleeper.fence()).rejects.toThrow('LEASE_LOST');
  await expect(sleeper.append(context(), [factRow('late')])).rejects.toThrow('LEASE_LOST');
  expect((await open().walk(null)).rows).toBe(3);
});

test('the fence stops a holder who has seen its lease broken, though the lease is still fresh', async () => {
  const { open } = memoryBucket();
  const [holder, other] = [open(), open()];
  await holder.lock(['prod'], 0);
  await holder.fence();
  const [lease] = await other.leases();
  await other.breakLease(lease?.id ?? '', true);
  await expect(holder.append(context(), [factRow('late')])).rejects.toThrow('LEASE_LOST');
  await expect(holder.fence()).rejects.toThrow('LEASE_LOST');
});

test('the fence renews after two thirds of the TTL, and a renewal beats a taker who saw the lease expired', async () => {
  const { open, clocks, actionsIn, store } = memoryBucket();
  const holder = open();
  await holder.lock(['prod'], 0);
  clocks.wall += 0.6 * TTL_MS;
  await holder.fence();
  expect(actionsIn(2)).toBeNull();
  clocks.wall += 0.1 * TTL_MS;
  clocks.store += 2 * TTL_MS;
  const taker = open({ create: (...request) => holder.fence().then(() => store.create(...request)) });
  await expect(taker.lock(['prod'], 0)).rejects.toThrow('LOCK_HELD');
  expect(actionsIn(2)).toEqual(['renew']);
});
