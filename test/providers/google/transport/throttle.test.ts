import { getEventListeners } from 'node:events';
import { describe, expect, it } from 'vitest';
import { Throttle } from '../../../../src/providers/google/transport/throttle.ts';
import { ConcurrencyLimit } from '../../../../src/providers/kit/concurrency-limit.ts';
import { clientFor, type FakeTiming, fakeTiming, ok, READ, refuse, serve } from './loopback.ts';

/** Sends requests one after the other, each with an immediate answer. */
async function send(throttle: Throttle, count: number): Promise<void> {
  for (let sent = 0; sent < count; sent += 1) {
    await throttle.enter();
    throttle.succeeded();
    throttle.leave();
  }
}

/** Puts requests in flight together, and refuses them all. */
async function refuseTogether(throttle: Throttle, timing: FakeTiming, count: number, pauseMs = 0): Promise<void> {
  for (let sent = 0; sent < count; sent += 1) await throttle.enter();
  const sentAt = timing.now();
  for (let refused = 0; refused < count; refused += 1) {
    throttle.limited(sentAt, pauseMs);
    throttle.leave();
  }
}

describe('the throttle of an API', () => {
  const open = () => {
    const timing = fakeTiming();
    return { timing, throttle: new Throttle(50, timing) };
  };

  it('delays nothing before the first rate limit', async () => {
    const { timing, throttle } = open();
    await send(throttle, 1000);
    expect(timing.slept).toEqual([]);
  });

  it.each([
    [40, 20],
    [10, 5],
    [1, 5],
  ])('halves the share once for %i requests that are refused together, to %i', async (inFlight, share) => {
    const { timing, throttle } = open();
    await refuseTogether(throttle, timing, inFlight);
    expect(throttle.share).toBe(share);
  });

  it('counts slow refusals of requests that were in flight together as one rate limit', async () => {
    const { timing, throttle } = open();
    const sentAt = timing.now();
    throttle.limited(sentAt, 0);
    timing.advance(5000);
    throttle.limited(sentAt, 0);
    expect(throttle.share).toBe(5);
  });

  it('only pauses after a single refusal', async () => {
    const { timing, throttle } = open();
    await refuseTogether(throttle, timing, 1, 500);
    await send(throttle, 100);
    expect(timing.slept).toEqual([500]);
  });

  it('spaces requests from the second refusal, and halves the pace at each further rate limit', async () => {
    const { timing, throttle } = open();
    await refuseTogether(throttle, timing, 2, 1000);
    await send(throttle, 2);
    expect(timing.slept.splice(0)).toEqual([1000, 33]);
    await refuseTogether(throttle, timing, 1, 1000);
    await send(throttle, 2);
    expect(timing.slept).toEqual([33, 1000, 66]);
  });

  it('adds one to the share for each second after the pause, and in the end stops spacing', async () => {
    const { timing, throttle } = open();
    await refuseTogether(throttle, timing, 40, 10_000);
    timing.advance(13_000);
    await send(throttle, 1);
    expect(throttle.share).toBe(23);
    timing.advance(600_000);
    await send(throttle, 2);
    timing.slept.length = 0;
    await send(throttle, 100);
    expect({ share: throttle.share, slept: timing.slept }).toEqual({ share: 50, slept: [] });
  });

  it('releases a request that is interrupted during a pause', async () => {
    const timing = fakeTiming();
    const interrupt = new AbortController();
    const throttle = new Throttle(50, { ...timing, sleep: async () => interrupt.abort() });
    throttle.limited(timing.now(), 5000);
    expect(await throttle.enter(interrupt.signal)).toBe(true);
  });

  it('delays a request again if it wakes during a new pause', async () => {
    const timing = fakeTiming();
    const throttle = new Throttle(50, {
      ...timing,
      sleep: async (ms) => {
        await timing.sleep(ms);
        if (timing.slept.length === 1) throttle.limited(timing.now(), 4000);
      },
    });
    throttle.limited(timing.now(), 1000);
    await throttle.enter();
    expect(timing.slept).toEqual([1000, 4000]);
  });
});

describe('concurrency', () => {
  it('admits waiters in order', async () => {
    const room = new ConcurrencyLimit(() => 1);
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
    const room = new ConcurrencyLimit(() => 1);
    await room.enter();
    const waiting = [room.enter(controller.signal), room.enter(controller.signal), room.enter()];
    expect(getEventListeners(controller.signal, 'abort')).toHaveLength(1);
    controller.abort();
    room.leave();
    expect(await Promise.all(waiting)).toEqual([false, false, true]);
  });

  it('drops an interrupted waiter', async () => {
    const controller = new AbortController();
    const room = new ConcurrencyLimit(() => 1);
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
