import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { PROJECT_SECONDS } from '../../src/emulator/google/realistic/delays.ts';
import { ORG } from './cloud/google.ts';
import { openRealisticCloud } from './cloud/realistic.ts';
import { FakeClock } from './fake-clock.ts';
import { closeAfterwards } from './opened.ts';

it('wakes each of many sleepers at its own time, and stands still during their requests and reads', async () => {
  const { clock, emulator } = await openRealisticCloud({ latencyMs: 7 });
  const start = clock.now();
  const sleeps = Array.from({ length: 30 }, (_, index) => 1000 * (index + 1));
  const ends = sleeps.map(async (ms) => {
    for (const _ of [1, 2, 3]) {
      await clock.timing.sleep(ms);
      await (await fetch(`${emulator.url}/v3/projects/a`)).text();
      await readFile(import.meta.filename);
    }
    return clock.now() - start;
  });
  expect(await Promise.all(ends)).toEqual(sleeps.map((ms) => 3 * (ms + 7)));
});

it('ends an aborted sleep without moving', async () => {
  const clock = closeAfterwards(new FakeClock());
  const [start, stop] = [clock.now(), new AbortController()];
  const sleeping = clock.timing.sleep(60_000, stop.signal);
  stop.abort();
  await sleeping;
  expect(clock.now()).toBe(start);
});

it('needs one poll where the emulator holds it, and the operation takes its whole time', async () => {
  const cloud = await openRealisticCloud({ holdsPolls: true });
  const start = cloud.clock.now();
  const started = await cloud.outOfBand('POST', '/v3/projects', { projectId: 'acme-shop', parent: ORG });
  expect(await cloud.outOfBand('GET', `/v3/${(started as { name: string }).name}`)).toMatchObject({ done: true });
  expect(cloud.clock.now() - start).toBe(PROJECT_SECONDS * 1000);
});
