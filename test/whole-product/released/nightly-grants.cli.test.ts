// Release 0.13.0 took a deleted member's grant for a danger and a finding. It wrote most of these issues and reports.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openNightsOf } from '../../support/ci/nights.ts';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { account, grantOnHook, openSharedFolder } from '../../support/scenes/shared-folder.ts';
import { openShop, SHOP, STEPS, setOwners } from '../../support/scenes/watching.ts';
import { LEAVER, LEFT, LEFT_TOO, openWithLeavers, setFurtherOwners } from './with-leavers.ts';

const FOLDER = join(ROOT, 'fixtures/released/nightly-of-0.13.0');
const FLAGS = { drift: '--grants', orphans: '--unmanaged' };
const QUIET = { code: 0, told: [] };
const project = rewinding(openWithLeavers);

/** The exit code with the release's report, and the posts below its issue. */
async function firstNight(cloud: AnyCloud, check: keyof typeof FLAGS, name = 'with-leavers') {
  const stored = join(FOLDER, `${check}-${name}`);
  const { forge, night } = await openNightsOf('github', cloud);
  forge.post(forge.issues, readFileSync(`${stored}.md`, 'utf8'));
  const { told } = await night(check);
  expect(forge.issues).toMatchObject([{ isOpen: true }]);
  const { code } = await cloud.report(`${check} playbook.yaml ${FLAGS[check]} --known`, `${stored}.json`);
  return { code, told };
}

test.each(['drift', 'orphans'] as const)('%s has no false news and no false end, and the true news', async (check) => {
  const cloud = await project();
  expect(await firstNight(cloud, check)).toEqual(QUIET);
  // One member is newly deleted, one deleted member is revoked, and one is ignored.
  await setFurtherOwners(cloud, `deleted:${LEAVER}?uid=3`, LEFT);
  cloud.writeText('infra.yaml', `ignore: [{ urn: '*/${LEFT}', reason: left }]`);
  expect(await firstNight(cloud, check)).toEqual(QUIET);
  await setFurtherOwners(cloud, 'user:max@acme.example', LEFT_TOO);
  const { code, told } = await firstNight(cloud, check);
  expect([code, told]).toEqual([2, [expect.stringContaining('max@')]]);
  expect(told.join()).not.toMatch(/deleted:|person-|SSH|Ended|No longer/);
});

test("--unapplied finds no false news in a release's issue", async () => {
  const { forge, night, log } = await openNightsOf('github', await project(), 'playbook.yaml --unapplied');
  forge.post(forge.issues, readFileSync(join(FOLDER, 'drift-with-leavers.md'), 'utf8'));
  expect(await night(), log()).toEqual(QUIET);
  expect(forge.issues).toMatchObject([{ isOpen: true }]);
});

test('an unread policy keeps its last dangers, without those of deleted members', async () => {
  const cloud = await project();
  cloud.deny('acme-open/iam');
  const report = await cloud.report(
    'orphans playbook.yaml --unmanaged --known',
    join(FOLDER, 'orphans-with-leavers.json'),
  );
  expect(report.code).toBe(0);
  expect(report.unmanaged).toContainEqual(expect.objectContaining({ name: 'b/acme-open', dangers: ['public-access'] }));
});

test('on Yandex Cloud, only a further grant is news', async () => {
  const cloud = await openSharedFolder();
  // The fake's ids are random, so the function gets the one that the release saw.
  cloud.fake.change((world) =>
    Object.assign(world, JSON.parse(JSON.stringify(world).replace(/\bd4e\w{17}\b/g, 'd4equ7e2pgaroi127g5h'))),
  );
  expect(await firstNight(cloud, 'orphans', 'of-yandex')).toEqual(QUIET);
  await grantOnHook(cloud, 'viewer', account(13));
  const told = [expect.stringMatching(/new: \S+13 gains viewer.*12 known grants/s)];
  expect(await firstNight(cloud, 'orphans', 'of-yandex')).toEqual({ code: 2, told });
});

test('the issue of 0.14.0 remembers the entry of a revoked grant, and tells of the next one', async () => {
  const cloud = await openShop(STEPS.slice(1, 2));
  const ignoreOwners = (...names: readonly string[]) => {
    const urns = names.map((name) => `google:iam:binding:${SHOP}/roles/owner/user:${name}@acme.example`);
    cloud.writeText('infra.yaml', JSON.stringify({ ignore: urns.map((urn) => ({ urn, reason: 'expected' })) }));
  };
  await setOwners(cloud, 'user:ann@acme.example');
  ignoreOwners('bob');
  const { forge, night } = await openNightsOf('github', cloud);
  const issue = join(ROOT, 'fixtures/released/nightly-of-0.14.0/orphans-with-spent-ignore.md');
  forge.post(forge.issues, readFileSync(issue, 'utf8'));
  expect(await night('orphans')).toEqual(QUIET);
  ignoreOwners('bob', 'cat');
  expect((await night('orphans')).told).toEqual([expect.stringMatching(/can go \(1\).*cat@/s)]);
});
