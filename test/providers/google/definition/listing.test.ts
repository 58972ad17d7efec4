import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { diagnostic } from '../../../../src/core/diagnostics.ts';
import {
  given,
  isApiUnusable,
  mapSome,
  NeededReadFailed,
} from '../../../../src/providers/google/definition/listing.ts';

const ITEMS = Array.from({ length: 50 }, (_, index) => index);
const failed = (code: 'API_DISABLED' | 'QUOTA_PROJECT' | 'NOT_FOUND') =>
  ({ kind: 'failed', status: null, why: diagnostic(code, 'No.') }) as const;

test('twenty items run at a time, and the results keep their order', async () => {
  let [running, most] = [0, 0];
  const results = await mapSome(ITEMS, async (item) => {
    running += 1;
    most = Math.max(most, running);
    for (let turn = 0; turn <= item % 3; turn += 1) await nextTurn();
    running -= 1;
    return item;
  });
  expect([results, most]).toEqual([ITEMS, 20]);
});

test('no item starts after a failure', async () => {
  const started: number[] = [];
  const mapping = mapSome(ITEMS, async (item) => {
    started.push(item);
    if (item === 0) throw new Error('first');
    await nextTurn();
  });
  await expect(mapping).rejects.toThrow('first');
  await nextTurn();
  expect(started).toEqual(ITEMS.slice(0, 20));
});

test('a needed read that fails ends the listing', () => {
  expect(given({ kind: 'ok', value: 1 }, 'The folders')).toBe(1);
  expect(() => given(failed('NOT_FOUND'), 'The folders')).toThrow(NeededReadFailed);
});

test('an API is unusable if it is off, or if the quota project is refused', () => {
  const reads = [failed('API_DISABLED'), failed('QUOTA_PROJECT'), failed('NOT_FOUND')];
  expect(reads.map(isApiUnusable)).toEqual([true, true, false]);
});
