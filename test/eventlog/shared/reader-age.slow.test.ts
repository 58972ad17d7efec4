import { expect, test } from 'vitest';
import { openRealisticCloud } from '../../support/cloud/realistic.ts';
import { closeAfterwards } from '../../support/opened.ts';
import { startLogBucket } from '../../support/scenes/old-log.ts';
import { SEED } from '../../support/scenes/team-project.ts';
import { costsByAge } from '../support/daily-jobs.ts';

test('a daily job takes no more round trips after 5,000 applies than after 500', { timeout: 300_000 }, async () => {
  const { clock, emulator } = await openRealisticCloud({ knobs: { realistic: false }, seed: SEED, latencyMs: 50 });
  let requests = 0;
  const delay = () => {
    requests += 1;
    return clock.forEmulator.sleep(50, new AbortController().signal);
  };
  const { env, objects } = closeAfterwards(await startLogBucket(delay));
  const [young, old] = await costsByAge({
    cloudUrl: emulator.url,
    log: env,
    clock,
    objects: async () => objects,
    add: async (added) => {
      for (const [name, bytes] of added) objects.set(name, bytes);
    },
    measure: async (job) => {
      [clock.roundTrips, requests] = [0, 0];
      await job();
      return `${clock.roundTrips} round trips, ${requests} requests to the bucket`;
    },
  });
  expect(objects.size).toBeGreaterThan(20_000);
  expect(old).toEqual(young);
  expect(old).toMatchInlineSnapshot(`
    {
      "apply": "13 round trips, 14 requests to the bucket",
      "drift --stack base": "6 round trips, 10 requests to the bucket",
      "history --limit 5": "4 round trips, 40 requests to the bucket",
      "orphans --stack base": "5 round trips, 10 requests to the bucket",
      "plan shop.yaml": "4 round trips, 8 requests to the bucket",
      "show": "3 round trips, 8 requests to the bucket",
    }
  `);
});
