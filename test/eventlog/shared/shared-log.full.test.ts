import { expect, test } from 'vitest';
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
