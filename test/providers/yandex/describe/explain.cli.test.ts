import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { EVERYTHING, openYcWithKnobs } from '../../../support/yandex-services/steps.ts';

test('explain lists the kinds, and says how each input changes', async () => {
  const cloud = await openYcWithKnobs();
  expect((await cloud.run(['explain', 'yandex.postgresql'])).stdout).toContain('yandex.postgresql.user');
  expect((await cloud.run(['explain', 'yandex.postgresql.cluster'])).stdout).toMatch(
    /disk_size_gib +integer +required, can grow/,
  );
  expect((await cloud.run(['explain', 'yandex.postgresql.cluster.hosts'])).stdout).toContain('assign_public_ip');
  expect((await cloud.run(['explain', 'yandex.vpc.subnet.route_table_id'])).stdout).toContain('instead of');
  expect((await cloud.run(['explain', 'yandex.storage.bucket.lifecycle_rules.filter'])).stdout).toContain('prefix');
  expect((await cloud.run(['explain', 'yandex.postgresql.clustre'])).stderr).toContain('yandex.postgresql.cluster');
  for (const [kind] of Object.values(EVERYTHING)) expectExit(await cloud.run(['explain', `yandex.${kind}`]), 0);
});
