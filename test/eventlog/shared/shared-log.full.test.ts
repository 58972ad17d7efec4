import { expect, test } from 'vitest';
import type { ObjectStore } from '../../../src/eventlog/stores/object-store.ts';
import { context, factRow } from '../support/facts.ts';
import { memoryBucket } from '../support/memory-bucket.ts';

test('the winner waits for the other holders', async () => {
  const { open } = memoryBucket();
  for (const stack of 'abc') await open().lock([stack], 0);
  const log = open();
  const start = performance.now();
  for (const name of 'xy') await log.append(context(), [factRow(name)]);
  expect(performance.now() - start).toBeGreaterThan(145);
});

test('a create that is carried out and never answered counts once', async () => {
  const { open, store } = memoryBucket();
  const create: ObjectStore['create'] = (...request) => store.create(...request).then(() => new Promise(() => {}));
  await open({ create, mayIgnoreConditions: false }, 3000).append(context(), [factRow('a')]);
  expect((await open().walk(null)).rows).toBe(1);
});
