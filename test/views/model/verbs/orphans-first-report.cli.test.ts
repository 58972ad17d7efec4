import { expect, test } from 'vitest';
import { openNightsOf } from '../../../support/ci/nights.ts';
import type { AnyCloud } from '../../../support/cloud/any-cloud.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { openCrowdedProject, PUBLIC_BUCKETS, SEARCH } from '../../../support/scenes/crowded-project.ts';
import { refusal } from '../../../support/scenes/unmanaged.ts';
import { byHand, SHOP } from '../../../support/scenes/watching.ts';
import { NET, openConverged } from '../../../support/scenes/yandex.ts';

const crowded = rewinding(() => openCrowdedProject());
const WORST =
  'Look first at b/acme-releases-1, b/acme-releases-10, b/acme-releases-11, b/acme-releases-12 and 13 more (public); user:mallory@acme.example (administrator).';

async function textOf(cloud: AnyCloud, line: string, env = {}): Promise<string> {
  return (await cloud.run(line.split(' '), env)).stdout;
}
const unwrapped = (lines: readonly string[]) => lines.join(' ').replace(/ +/g, ' ');

test.each([{}, { COLUMNS: '80' }])('the worst is on the first and the last screen, with %o', async (env) => {
  const text = await textOf(await crowded(), SEARCH, env);
  const lines = text.trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(230);
  expect(unwrapped(lines.slice(0, 24))).toContain(WORST);
  expect(lines.slice(0, 24)).toContain('  google:storage:buckets:b/acme-releases-1  is public');
  expect(unwrapped(lines).slice(-WORST.length)).toBe(WORST);
  expect(unwrapped(lines.slice(-24))).toContain('user:mallory@acme.example has roles/iam.securityAdmin');
  expect(text.match(/[\w-]+(?= +is public)/g)).toEqual(PUBLIC_BUCKETS.toSorted());
  expect(text.match(/allUsers/g)).toHaveLength(1);
  expect(text).toContain('Not listed: 252 ordinary grants (-v)');
  expect(text).toContain('80 unmanaged (17 public, 1 administrator, 4 SSH keys)');
  expect(text).not.toContain('person-');
  expect(text.indexOf('disks/build-18')).toBeLessThan(text.indexOf('topics/feed-1'));
});

const promoter = (number: number) => `image-promoter-release-${number}@acme-shop.iam.gserviceaccount.com`;
const PROMOTERS = [1, 2, 3].map((number) => `serviceAccount:${promoter(number)}`);

test('in a narrow window, long names of accounts add no line to a long report', async () => {
  const cloud = await crowded();
  const narrow = () => textOf(cloud, SEARCH, { COLUMNS: '80' });
  const before = await narrow();
  const bindings = [{ role: 'roles/viewer', members: PROMOTERS }];
  await byHand(cloud, 'bob', 'PUT storage storage/v1/b/acme-staging-1/iam', { bindings });
  await byHand(cloud, 'bob', `POST pubsub v1/${SHOP}/topics/feed-1:setIamPolicy`, { policy: { bindings } });
  const after = await narrow();
  expect(after.split('\n').length).toBeLessThanOrEqual(before.split('\n').length);
  expect(after).toMatch(/feed-1\n +granted to image-promoter-release-1 and 2 more\n/);
  expect(await textOf(cloud, SEARCH)).toMatch(/staging-1\n.*release-1, .*release-2, .*release-3\n/);
});

test('a narrow window does not split "is public"', async () => {
  expect((await textOf(await crowded(), SEARCH, { COLUMNS: '50' })).match(/is public/g)).toHaveLength(17);
});

test('the grants that use an account are spelled out only with -v', async () => {
  const cloud = await crowded();
  await byHand(cloud, 'bob', `POST iam v1/${SHOP}/serviceAccounts`, { accountId: 'image-promoter-release-4' });
  const policy = { bindings: [{ role: 'roles/iam.serviceAccountUser', members: PROMOTERS }] };
  await byHand(cloud, 'bob', `POST iam v1/${SHOP}/serviceAccounts/${promoter(4)}:setIamPolicy`, { policy });
  const text = await textOf(cloud, SEARCH);
  expect(text).not.toContain('serviceAccountUser');
  expect(text).toContain('used by a grant to image-promoter-release-1, ');
  expect(await textOf(cloud, `${SEARCH} -v`)).toContain('used by a grant of roles/iam.serviceAccountUser');
});

test('after a quiet night, the issue says once that users were not checked', async () => {
  const { night, forge } = await openNightsOf('github', await crowded(), `playbook.yaml --from ${SHOP}`);
  await night('orphans');
  await night('orphans');
  expect(forge.issues[0]?.body.match(/.*dependents .*not checked.*/g)).toEqual([
    expect.stringMatching(/^The dependents of \d\d of/),
  ]);
});

test('the advice to import says which command then watches the public buckets', async () => {
  const cloud = await crowded();
  expect(await textOf(cloud, SEARCH)).toMatch(/but not their grants \(drift --grants.*\n +infra import/);
});

test('-v, JSON and SARIF have every grant', async () => {
  const cloud = await crowded();
  const text = await textOf(cloud, `${SEARCH} -v --out all.json --out all.sarif`);
  expect(text.match(/person-\d+@acme.example has roles/g)).toHaveLength(252);
  expect(cloud.readText('all.sarif').match(/gains roles/g)).toHaveLength(270);
  const { unmanaged } = JSON.parse(cloud.readText('all.json'));
  const details: readonly object[] = unmanaged.flatMap(({ danger_details = [] }) => danger_details);
  expect([unmanaged.length, details.length]).toEqual([80, 270 + 4]);
  expect(new Set(details.flatMap(Object.keys))).toEqual(new Set(['kind', 'text']));
});

test('a public bucket comes before one whose danger a plan ranks higher', async () => {
  const cloud = await crowded();
  const logs = `${SHOP}/locations/global/buckets/_Default`;
  await byHand(cloud, 'bob', `PATCH logging v2/${logs}?updateMask=retentionDays`, { retentionDays: 1 });
  const text = await textOf(cloud, SEARCH);
  expect(text.indexOf('b/acme-releases-9')).toBeLessThan(text.indexOf(logs));
  expect(text).toContain('4 SSH keys, 1 other danger)');
});

test.each(['', ' -v'])('the page%s marks only the dangerous rows, and calls no key public', async (flag) => {
  const page = await textOf(await crowded(), `${SEARCH} --format html${flag}`);
  expect(page).toContain(WORST);
  expect(page).toMatch(/mallory.*id="orphans"/s);
  expect(page.match(/data-rules="unmanaged danger"/g)).toHaveLength(19);
  expect(page.match(/class="flag \w+">Public access/g)).toHaveLength(17);
  expect(page).toContain('<summary>40 other grants</summary>');
});

test('the nightly issue begins with the worst, and only counts the other grants', async () => {
  const { night } = await openNightsOf('github', await crowded(), `playbook.yaml --from ${SHOP}`);
  const [issue = ''] = (await night('orphans')).told;
  expect(issue.split('\n').slice(0, 10).join('\n')).toContain(WORST);
  expect(issue.match(/is public/g)).toHaveLength(17);
  expect(issue.match(/allUsers/g)).toHaveLength(1);
  expect(issue).not.toMatch(/person-|--known/);
});

test('the advised way to keep the resources still tells when one becomes public, also a second time', async () => {
  const cloud = await crowded();
  await cloud.applied();
  const first = await textOf(cloud, SEARCH);
  expect(first).not.toMatch(/ignore|unseen/);
  const [, now, later] = /once with (--out \S+), and from then on with:\n +(.*)/.exec(first) ?? [];
  await textOf(cloud, `${SEARCH} ${now}`);
  expect(await textOf(cloud, `${SEARCH} ${later}`)).toContain('Nothing new');
  const bindings = [{ role: 'roles/storage.objectViewer', members: ['allUsers'] }];
  await byHand(cloud, 'bob', 'PUT storage storage/v1/b/acme-staging-1/iam', { bindings });
  const news = await textOf(cloud, `${SEARCH} ${later}`);
  expect(news).toContain('b/acme-staging-1  is public');
  expect(news).not.toContain('--known');
  await byHand(cloud, 'bob', 'PUT storage storage/v1/b/acme-staging-1/iam', { bindings: [] });
  await textOf(cloud, `${SEARCH} ${later}`);
  await byHand(cloud, 'bob', 'PUT storage storage/v1/b/acme-staging-1/iam', { bindings });
  expect(await textOf(cloud, `${SEARCH} ${later}`)).toContain('b/acme-staging-1  is public');
});

test('drift has the dangerous one of many grants first and last, and tells their shared author once', async () => {
  const cloud = await crowded();
  await cloud.applied();
  expect((await cloud.drift('--grants', '--who')).stdout.match(/by bob/g)).toHaveLength(1);
  cloud.emulator.addFault({ method: 'POST', path: 'entries:list', action: refusal(403) });
  const text = await textOf(cloud, 'drift playbook.yaml --grants --who');
  expect(text).toMatch(/Unmanaged IAM grants \(41\)\n.*securityAdmin/);
  expect(text).toMatch(/\nLook first at user:mallory\S+ \(roles\/iam.securityAdmin on \S+\).\n$/);
  expect(text.match(/.*unknown: the cloud's log.*/g)).toEqual([expect.stringContaining('of 41 findings')]);
});

test.each(['drift', 'orphans'])("%s prints entries that can be appended to infra.yaml's own", async (command) => {
  const cloud = await crowded();
  await cloud.applied();
  const line = `${command} playbook.yaml --grants`;
  for (const config of ['stack: prod\n', 'ignore:\n  - { urn: "google:dns:*", reason: theirs }\n']) {
    cloud.writeText('infra.yaml', config);
    const [, block] = /infra\.yaml \(hides later changes too\):\n(.*?\n)\n/s.exec(await textOf(cloud, line)) ?? [];
    cloud.writeText('infra.yaml', config + block);
    expect(await cloud.report(line)).toMatchObject({ code: 0, grants: [] });
  }
});

test('on Yandex Cloud, a public grant and an administrator are listed, and a viewer is counted', async () => {
  const cloud = await openConverged([NET]);
  const yc = (line: string) => cloud.yc(...line.split(' '));
  for (const [name, role, subject] of [
    ['audit', 'viewer', 'userAccount:aje00000000000000ann'],
    ['batch', 'admin', 'userAccount:aje00000000000000bob'],
    ['hook', 'functions.functionInvoker', 'system:allUsers'],
  ]) {
    await yc(`serverless function create --name ${name}`);
    await yc(`serverless function add-access-binding --name ${name} --role ${role} --subject ${subject}`).catch(
      (error) => expect(String(error)).toContain('done'),
    );
  }
  const text = await textOf(cloud, 'orphans playbook.yaml --unmanaged');
  expect(text).toMatch(/\(hook\) is public.*\(batch\)\n.*\(audit\)\n.*has admin.*1 ordinary grant/s);
  expect(text).not.toContain('viewer');
  expect(text).toContain('3 unmanaged (1 public, 1 administrator)');
});
