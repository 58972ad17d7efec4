import { expect, test } from 'vitest';
import { plant } from '../../../support/yandex-services/others.ts';
import { EVERYTHING, only, openServices } from '../../../support/yandex-services/steps.ts';

const ORPHANS = 'orphans playbook.yaml --unmanaged';

test('an account and each sort of key show their last use, which is never news', async () => {
  const cloud = await openServices(only(EVERYTHING, 'net'));
  const { id } = Object(await cloud.yc('iam', 'service-account', 'create', '--name', 'deployer'));
  await cloud.yc('iam', 'access-key', 'create', '--service-account-id', id);
  plant(cloud, 'iam api-key', { id: 'ajekey00000000000001', service_account_id: id });
  const lastUsed = (time: string) => {
    cloud.fake.clearFaults();
    cloud.fake.addFaults(
      { match: 'iam service-account list', action: { kind: 'patch', set: { last_authenticated_at: time } } },
      { match: 'iam access-key list', action: { kind: 'patch', set: { last_used_at: time } } },
      { match: 'iam api-key list', action: { kind: 'patch', set: { last_used_at: time } } },
    );
  };
  const summaries = async () =>
    (await cloud.json(ORPHANS)).unmanaged.map(({ summary }: { summary: string }) => summary);
  const unused = await summaries();
  expect(unused).toHaveLength(3);
  expect(unused.join()).not.toContain('last used');
  lastUsed('no time');
  expect(await summaries()).toEqual(unused);

  lastUsed('2026-11-30T23:30:00-02:00');
  expect(await summaries()).toEqual(Array(3).fill(expect.stringMatching(/last used 2026-12-01$/)));
  cloud.writeText('known.json', JSON.stringify(await cloud.json(ORPHANS)));
  lastUsed('2026-12-24T08:00:00Z');
  expect(await cloud.run([...ORPHANS.split(' '), '--known', 'known.json'])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('Nothing new: 3 known findings'),
  });
});
