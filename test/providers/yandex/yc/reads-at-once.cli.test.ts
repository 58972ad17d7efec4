import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';
import { FakeClock } from '../../../support/fake-clock.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { CLOUD_ID, declareServices, intercepted } from '../../../support/yandex-services/steps.ts';

/** How many commands start at each moment, if all take equally long. */
async function startsByTime(cloud: YcCloud, line: string) {
  const clock = new FakeClock();
  closeAfterwards({ close: async () => clock.close() });
  const starts = new Map<number, number>();
  const slow = intercepted(cloud, (run) => async (...command) => {
    starts.set(clock.now(), (starts.get(clock.now()) ?? 0) + 1);
    const [result] = await Promise.all([run(...command), clock.timing.sleep(500)]);
    return result;
  });
  expectExit(await slow.run(line.split(' ')), 0);
  return starts;
}

test.each([
  ['drift playbook.yaml', 2],
  ['orphans playbook.yaml --unmanaged', 9],
])('%s runs at most %i commands in a row, and eight at once', async (line, most) => {
  const cloud = await openYcCloudInside();
  await cloud.applied();
  const starts = await startsByTime(cloud, line);
  expect(starts.size).toBeLessThanOrEqual(most);
  expect(Math.max(...starts.values())).toBeGreaterThan(1);
  expect(Math.max(...starts.values())).toBeLessThanOrEqual(8);
});

test('a search of ten folders runs 32 commands at once', async () => {
  const ids = Array.from({ length: 10 }, (_, index) => `b1gexampleteam00000${index}`);
  const cloud = await openYcCloudInside({ folders: ids.map((id) => ({ id, cloudId: CLOUD_ID })) });
  const networkIn = (id: string) => ['vpc.network', { name: id }, { settings: { folder_id: id } }] as const;
  declareServices(cloud, Object.fromEntries(ids.map((id) => [id, networkIn(id)])));
  await cloud.applied();
  const starts = await startsByTime(cloud, 'orphans playbook.yaml --unmanaged');
  expect(Math.max(...starts.values())).toBe(32);
});
