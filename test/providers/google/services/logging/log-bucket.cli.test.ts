import { expect, it } from 'vitest';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

const HERE = 'locations/us-east1';

it('upgrades a log bucket first, and locks it last', async () => {
  const { apply } = await openWorkload('logging.buckets', 'locations/global/buckets/audit', {});
  const { queries } = await apply({ locked: true, retentionDays: 400, analyticsEnabled: true });
  expect(queries.map((query) => String(query['updateMask']))).toEqual(['analyticsEnabled', 'retentionDays', 'locked']);
});

it("names only a log bucket's first key as permanent", async () => {
  const key = (id: string) => ({ cmekSettings: { kmsKeyName: `${PROJECT}/${HERE}/keyRings/logs/cryptoKeys/${id}` } });
  const { plan, apply } = await openWorkload('logging.buckets', `${HERE}/buckets/audit`, { retentionDays: 30 });
  expect((await plan(key('one'))).dangers).toEqual(['irreversible']);
  await apply(key('one'));
  expect((await plan(key('two'))).dangers).not.toContain('irreversible');
});
