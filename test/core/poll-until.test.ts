import { expect, test } from 'vitest';
import { pollUntil } from '../../src/core/poll-until.ts';

/** Polls until the look after `enoughAt` pauses, and returns what happened in order. */
async function poll(pauses: readonly number[], enoughAt: number, abortsAfterMs?: number) {
  const events: string[] = [];
  const controller = new AbortController();
  const sleep = async (ms: number) => {
    events.push(`sleep ${ms}`);
    if (ms === abortsAfterMs) controller.abort();
  };
  const look = async (paused: number) => {
    events.push(`look ${paused}`);
    return paused;
  };
  const last = await pollUntil({ pauses, sleep, signal: controller.signal }, look, (seen) => seen === enoughAt);
  return [...events, `returns ${last}`].join(', ');
}

test.each([
  ['a first look that is enough needs no pause', [10], 0, 'look 0, returns 0'],
  ['it stops at the first look that is enough', [10, 20], 1, 'look 0, sleep 10, look 1, returns 1'],
  ['it returns the last look when the pauses are used up', [0, 10], 9, 'look 0, look 1, sleep 10, look 2, returns 2'],
])('%s', async (_, pauses, enoughAt, expected) => {
  expect(await poll(pauses, enoughAt)).toBe(expected);
});

test('no look starts after an interrupt', async () => {
  expect(await poll([10, 20, 30], 9, 20)).toBe('look 0, sleep 10, look 1, sleep 20, returns 1');
});
