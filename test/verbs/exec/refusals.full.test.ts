import { expect, test } from 'vitest';
import { House } from '../../support/in-memory/house.ts';
import { box, playbookOf } from '../../support/in-memory/playbooks.ts';

test('a chain of any length is put in order', async () => {
  const length = 30_000;
  const chain = Array.from({ length }, (_, index) =>
    box(`s${index}`, {}, index + 1 < length ? { dependsOn: [`s${index + 1}`] } : {}),
  );
  const before = process.cpuUsage();
  const { lines } = await new House().exec(playbookOf(chain));
  expect(lines[0]?.step).toBe(`s${length - 1}`);
  expect(process.cpuUsage(before).user / 1e6).toBeLessThan(20);
});
