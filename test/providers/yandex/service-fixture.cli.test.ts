import { expect, test } from 'vitest';
import { openYcWithKnobs, SERVICE, theOne } from '../../support/yandex-services/steps.ts';

test('the service may pull its image, reaches its database, and has a subnet in every zone', async () => {
  const cloud = await openYcWithKnobs({ services: { privateImages: true, clusterNeedsUser: true } });
  cloud.writeText('playbook.yaml', SERVICE);
  await cloud.applied();
  const { subnet, security_group: groups } = cloud.fake.state().resources;
  expect(
    Object.values(subnet)
      .map(({ zoneId }) => zoneId.at(-1))
      .sort(),
  ).toEqual(['a', 'b', 'd', 'e']);
  const group = groups[String(theOne(cloud, 'managed-postgresql cluster').row['security_group_ids'])];
  expect(group?.rules).toMatchObject([{ v4Cidrs: ['198.19.0.0/16'], ports: { from: 6432, to: 6432 } }]);
});
