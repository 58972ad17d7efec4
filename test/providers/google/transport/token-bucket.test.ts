import { getEventListeners } from 'node:events';
import { describe, expect, it } from 'vitest';
import { ConcurrencyLimit, TokenBucket } from '../../../../src/providers/google/transport/token-bucket.ts';
import { clientFor, fakeTiming, ok, READ, refuse, serve } from './loopback.ts';

describe('the token bucket', () => {
  it('costs nothing before the first limit', async () => {
    const timing = fakeTiming();
    const bucket = new TokenBucket(timing);
    for (let count = 0; count < 1000; count += 1) await bucket.take();
    expect(timing.slept).toEqual([]);
  });

  it('pauses once per rate limit, however many requests hit it together', async () => {
    const timing = fakeTiming();
    const bucket = new TokenBucket(timing);
    for (let count = 0; count < 5; count += 1) bucket.limited(500);
    for (let count = 0; count < 100; count += 1) await bucket.take();
    expect(timing.slept).toEqual([500]);
  });

  it('halves the rate at a second limit, and recovers with successes', async () => {
    const timing = fakeTiming();
    const bucket = new TokenBucket(timing);
    bucket.limited(1000);
    for (let count = 0; count < 10; count += 1) await bucket.take();
    bucket.limited(3000);
    for (let count = 0; count < 3; count += 1) await bucket.take();
    expect(timing.slept.splice(0)).toEqual([1000, 3000, 200, 200]);
    for (let count = 0; count < 50; count += 1) bucket.succeeded();
    for (let count = 0; count < 100; count += 1) await bucket.take();
    expect(timing.slept).toEqual([200]);
  });

  it('releases an interrupted waiter', async () => {
    const timing = fakeTiming();
    const bucket = new TokenBucket(timing);
    bucket.limited(5000);
    await bucket.take(AbortSignal.abort());
    expect(timing.slept).toEqual([]);
  });

  it('delays a waiter again if it wakes during a new limit', async () => {
    const timing = fakeTiming();
    let woken = 0;
    const bucket = new TokenBucket({
      ...timing,
      sleep: async (ms) => {
        await timing.sleep(ms);
        woken += 1;
        if (woken === 1) bucket.limited(4000);
      },
    });
    bucket.limited(1000);
    await bucket.take();
    expect(timing.slept).toEqual([1000, 4000]);
  });
});

describe('concurrency', () => {
  it('adapts: halved by a limit, grown back by successes', async () => {
    const timing = fakeTiming();
    const room = new ConcurrencyLimit(8, timing);
    room.limited();
    room.limited();
    expect(room.limit).toBe(4);
    timing.advance(2000);
    room.limited();
    expect(room.limit).toBe(2);
    for (let count = 0; count < 100; count += 1) room.succeeded();
    expect(room.limit).toBe(8);
  });

  it('admits waiters in order', async () => {
    const room = new ConcurrencyLimit(1, fakeTiming());
    const order: string[] = [];
    expect(await room.enter()).toBe(true);
    const second = room.enter().then(() => order.push('second'));
    const third = room.enter().then(() => order.push('third'));
    room.leave();
    await second;
    room.leave();
    await third;
    expect(order).toEqual(['second', 'third']);
  });

  it('listens once to a signal that many wait with, and drops only those', async () => {
    const controller = new AbortController();
    const room = new ConcurrencyLimit(1, fakeTiming());
    await room.enter();
    const waiting = [room.enter(controller.signal), room.enter(controller.signal), room.enter()];
    expect(getEventListeners(controller.signal, 'abort')).toHaveLength(1);
    controller.abort();
    room.leave();
    expect(await Promise.all(waiting)).toEqual([false, false, true]);
  });

  it('drops an interrupted waiter', async () => {
    const controller = new AbortController();
    const room = new ConcurrencyLimit(1, fakeTiming());
    await room.enter();
    const waiting = room.enter(controller.signal);
    controller.abort();
    expect(await waiting).toBe(false);
    expect(await room.enter(controller.signal)).toBe(false);
  });
});

describe('a run under a rate limit', () => {
  it('slows down as a whole and loses no call', async () => {
    let allowed = 5;
    const limit = refuse(429, 'RESOURCE_EXHAUSTED', 'Quota exceeded for quota metric x');
    const timing = fakeTiming(0.5);
    let refilled = timing.now();
    const server = await serve((info) => {
      // Allows a burst of five, then five per second.
      const now = timing.now();
      allowed = Math.min(5, allowed + ((now - refilled) / 1000) * 5);
      refilled = now;
      if (allowed < 1) return limit(info);
      allowed -= 1;
      return ok(info);
    });
    const client = clientFor(server, { timing });
    const results = await Promise.all(Array.from({ length: 60 }, () => client.call(READ)));
    expect(results.every((result) => result.kind === 'ok')).toBe(true);
  });
});
