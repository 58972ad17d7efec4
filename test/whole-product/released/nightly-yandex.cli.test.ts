// Release 0.11.0 wrote the issue of the same folder.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openNightsOf, readable } from '../../support/ci/nights.ts';
import { plant } from '../../support/yandex-services/others.ts';
import { EVERYTHING, only, openServices, SUBNET } from '../../support/yandex-services/steps.ts';

test('a finding of 0.11.0 that its maker lists ends in silence, and one that only gains a label does not', async () => {
  const cloud = await openServices(
    {
      ...only(EVERYTHING, 'net', 'pg'),
      sub: ['vpc.subnet', SUBNET],
      user: ['postgresql.user', { cluster_dependency: 'pg', name: 'app' }],
    },
    { operationPolls: 0 },
  );
  const connection_id = 'a59live0000000000001';
  cloud.fake.change(({ services }) => {
    for (const { parts } of Object.values(services['managed-postgresql cluster'] ?? {}))
      for (const user of parts['user'] ?? []) user['connection_manager'] = { connection_id };
  });
  plant(cloud, 'lockbox secret', { id: 'e6qijcvq4na5nkk4na54', name: `connection-${connection_id}`, status: 'ACTIVE' });
  plant(cloud, 'lockbox secret', { id: 'e6qot66k7vp0m91qfm1q', name: 'stray', status: 'ACTIVE' });
  const { forge, night } = await openNightsOf('github', cloud);
  forge.post(forge.issues, readFileSync(new URL('yandex-issue-of-0.11.0.txt', import.meta.url), 'utf8'));
  expect(await night('orphans')).toEqual({ code: 0, told: [] });
  expect(readable(forge.issues[0]?.body).match(/stray|connection-/g)).toEqual(['stray']);
  expect(readable(forge.issues[0]?.body)).toContain('billed by use; dependents not checked');

  const [id, cluster_id] = ['cl1group000000000001', 'c9qspark000000000001'];
  plant(cloud, 'dataproc cluster', { id: cluster_id });
  plant(cloud, 'compute instance-group', { id });
  await night('orphans');
  plant(cloud, 'compute instance-group', { id, labels: { cluster_id, subcluster_id: 'any' } });
  expect((await night('orphans')).told).toEqual([expect.stringMatching(/Ended, and not undone.*cl1group/s)]);
});
