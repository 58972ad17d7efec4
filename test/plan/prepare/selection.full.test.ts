import { expect, test } from 'vitest';
import { House } from '../../support/in-memory/house.ts';
import { box, playbookOf } from '../../support/in-memory/playbooks.ts';

test('excludes a long chain written in reverse quickly', async () => {
  const length = 20_000;
  const chain = Array.from({ length }, (_, index) =>
    box(`s${index}`, {}, index + 1 < length ? { dependsOn: [`s${index + 1}`] } : {}),
  );
  const before = process.cpuUsage();
  const result = await new House().plan(playbookOf(chain), { options: { excludes: [`s${length - 1}`] } });
  expect(result.plan.summary.skipped).toBe(length);
  expect(process.cpuUsage(before).user / 1e6).toBeLessThan(10);
});
