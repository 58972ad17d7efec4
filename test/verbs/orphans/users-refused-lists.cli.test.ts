import { expect, test } from 'vitest';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { cleanUp, GLOBAL, leaving, ORDERS, usersIn } from '../../support/scenes/old-project.ts';
import { addDefaults, PROJECT } from '../../support/scenes/project-defaults.ts';
import { openShop, SHOP } from '../../support/scenes/watching.ts';
import { NET, openConverged } from '../../support/scenes/yandex.ts';
import { plant } from '../../support/yandex-services/others.ts';

const ORPHANS = 'orphans playbook.yaml --unmanaged';
const ROBOT = 'old-robot@acme-shop.iam.gserviceaccount.com';

const shop = rewinding(async () => {
  const cloud = await openShop([PROJECT, ORDERS]);
  const { made, compute, topic } = leaving(cloud);
  await addDefaults(cloud);
  await made(`POST iam v1/${SHOP}/serviceAccounts`, { accountId: 'old-robot' }, '');
  await compute(GLOBAL, 'networks', 'lab', { autoCreateSubnetworks: false });
  return { cloud, stray: await topic('stray') };
});

const unchecked = (report: Parameters<typeof usersIn>[0]) =>
  Object.entries(usersIn(report))
    .flatMap(([id, users]) => (users === 'not checked' ? id : []))
    .sort();

test.each([
  ['storage.hmacKeys', 'hmacKeys', [ROBOT]],
  ['compute.projects.metadata', `compute/v1/${SHOP}$`, []],
  ['compute.firewalls', 'firewalls', ['lab', ROBOT]],
])('a refused read of %s holds only what those could use', async (kind, path, held) => {
  const { cloud, stray } = await shop();
  cloud.deny(path);
  const report = await cloud.report(ORPHANS);
  expect(report.not_searched).toContain(kind);
  expect(unchecked(report)).toEqual(held);
  const { file, reasons } = await cleanUp(
    cloud,
    report.unmanaged.map(({ urn }: { urn: string }) => urn),
  );
  expect(file).toContain(stray.replace(/.*:/, ''));
  expect(reasons.match(/dependents not checked/g) ?? []).toHaveLength(held.length);
});

test.each(['/sinks', 'hmacKeys|/functions'])('any other refused list holds everything: %s', async (path) => {
  const { cloud } = await shop();
  cloud.deny(path);
  expect(unchecked(await cloud.report(ORPHANS))).toEqual(['lab', ROBOT, 'stray']);
});

test("on Yandex, a refused list of API keys leaves only the accounts' users unchecked", async () => {
  const cloud = await openConverged([NET]);
  plant(cloud, 'iam service-account', { id: 'ajerobot000000000001', name: 'robot' });
  plant(cloud, 'logging group', { id: 'e23logs0000000000001', name: 'logs' });
  const refuse = async (match: string) => {
    cloud.fake.addFaults({ match, action: { kind: 'fail', failure: 'permission_denied' } });
    return await cloud.report(ORPHANS);
  };
  const report = await refuse('iam api-key list');
  expect(report.not_searched).toContain('API keys (PERMISSION_DENIED)');
  expect(unchecked(report)).toEqual(['robot']);
  expect(unchecked(await refuse('serverless trigger list'))).toEqual(['logs', 'robot']);
});
