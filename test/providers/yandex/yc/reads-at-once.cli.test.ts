import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { FakeClock } from '../../../support/fake-clock.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { intercepted } from '../../../support/yandex-services/steps.ts';

test.each([
  ['drift playbook.yaml', 2],
  ['orphans playbook.yaml --unmanaged', 5],
])('%s runs at most %i commands in a row, and eight at once', async (line, most) => {
  const cloud = await openYcCloudInside();
  await cloud.applied();
  const clock = new FakeClock();
  closeAfterwards({ close: async () => clock.close() });
  const starts = new Map<number, number>();
  const slow = intercepted(cloud, (run) => async (...command) => {
    starts.set(clock.now(), (starts.get(clock.now()) ?? 0) + 1);
    const [result] = await Promise.all([run(...command), clock.timing.sleep(500)]);
    return result;
  });
  expectExit(await slow.run(line.split(' ')), 0);
  expect(starts.size).toBeLessThanOrEqual(most);
  expect(Math.max(...starts.values())).toBeGreaterThan(1);
  expect(Math.max(...starts.values())).toBeLessThanOrEqual(8);
});
