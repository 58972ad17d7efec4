import { expect, test } from 'vitest';
import { ORG, openCloudInside } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { heldClock } from '../../../../support/time-limits.ts';

const PATH = '/bigquery/v2/projects/acme-data/datasets/sales';
const dataset = (description: string) =>
  google('sales', 'bigquery.datasets.ensure', { name: 'projects/acme-data/datasets/sales', description });

test("an update does not overwrite a dataset's edit that lands just before it", async () => {
  const clock = heldClock();
  const cloud = await openCloudInside({ clock, seed: { projects: [{ projectId: 'acme-data', parent: ORG }] } });
  cloud.write({ steps: [dataset('first')] });
  await cloud.applied();
  cloud.write({ steps: [dataset('second')] });
  const { plan } = await cloud.plan();
  cloud.emulator.addFault({ method: 'PATCH', nth: 1, action: { kind: 'delay', delayMs: 1 } });
  const applying = cloud.apply(plan.digest);
  await expect.poll(() => cloud.writes.includes(`PATCH ${PATH}`), { interval: 5, timeout: 30_000 }).toBe(true);
  await cloud.outOfBand('PATCH', PATH, { description: 'by hand' });
  clock.release();
  expect((await applying).report.steps).toMatchObject([{ outcome: 'refused', diagnostics: [{ code: 'STALE' }] }]);
  expect(await cloud.outOfBand('GET', PATH)).toMatchObject({ description: 'by hand' });
});
