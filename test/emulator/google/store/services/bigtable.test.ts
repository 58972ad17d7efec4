import { expect, test } from 'vitest';
import { openAny, P, refused } from '../support.ts';

test('a protected table keeps its instance, and a list shows that only with a view', async () => {
  const bigtable = (await openAny())('bigtableadmin', `v2/${P}`);
  await bigtable('POST instances', { instanceId: 'i', instance: { displayName: 'Main' } });
  await bigtable('POST instances/i/tables', { tableId: 't', table: { deletionProtection: true } });
  expect((await bigtable('GET instances/i/tables')).tables).toEqual([{ name: `${P}/instances/i/tables/t` }]);
  expect((await bigtable('GET instances/i/tables?view=FULL')).tables).toMatchObject([{ deletionProtection: true }]);
  expect(await bigtable('DELETE instances/i')).toEqual(refused('tables/t has deletion protection'));
});

test("an app profile's new routing ends the former one, which the mask may not name", async () => {
  const bigtable = (await openAny())('bigtableadmin', `v2/${P}/instances/a`);
  await bigtable('POST appProfiles?appProfileId=web', { singleClusterRouting: { clusterId: 'one' } });
  const route = (mask: string) =>
    bigtable(`PATCH appProfiles/web?updateMask=${mask}`, { multiClusterRoutingUseAny: {} });
  expect(await route('multiClusterRoutingUseAny,singleClusterRouting')).toEqual(refused('singleClusterRouting'));
  await route('multiClusterRoutingUseAny');
  expect(await bigtable('GET appProfiles/web')).not.toHaveProperty('singleClusterRouting');
});
