import { expect, test } from 'vitest';
import { shortHash } from '../../../../src/core/news/findings.ts';
import { FORGES } from '../../../support/ci/forge.ts';
import { openNights, readable } from '../../../support/ci/nights.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import {
  bucket,
  editFirewall,
  firewall,
  MARKS,
  openStoredShop,
  SERVICE,
  service,
  topic,
} from '../../../support/scenes/terraform-shop.ts';
import { stateOf } from '../../../support/scenes/terraform-states.ts';
import { byHand, SHOP, sent } from '../../../support/scenes/watching.ts';

const shop = rewinding(async () => {
  const cloud = await openStoredShop();
  cloud.writeText('tf/net.tfstate', stateOf([firewall()], { lineage: 'net' }));
  cloud.writeText('tf/app.tfstate', stateOf([bucket(), service()], { lineage: 'app' }));
  return cloud;
});

const QUIET = { code: 0, told: [] };
const telling = (words: RegExp, code = 0) => ({ code, told: [expect.stringMatching(words)] });
const OPEN = { sourceRanges: ['0.0.0.0/0'] };
const BUCKET = 'storage storage/v1/b/acme-files';
const PUBLIC = { bindings: [{ role: 'roles/storage.objectViewer', members: ['allUsers'] }] };

test.each(FORGES)(
  'a month of nights on %s tells each change once, with its author',
  async (kind) => {
    const cloud = await shop();
    const { forge, night } = await openNights(kind, cloud);
    const old = Array.from({ length: 500 }, (_, at) => `${SHOP}/topics/old-${at}-events`);
    for (const name of old) await cloud.outOfBand('PUT', `/v1/${name}`, {}, 'pubsub');
    cloud.writeText('tf/old.tfstate', stateOf([topic('gone')], { lineage: 'old' }));
    forge.post(forge.issues, '<!-- infra drift: default -->\n\n### Drift\n\nDrift: 3 in sync, 1 missing.');
    const changes: Record<number, () => Promise<void>> = {
      4: () => editFirewall(cloud, { sourceRanges: ['10.1.0.0/16'] }),
      9: () => byHand(cloud, 'bob', `PUT ${BUCKET}/iam`, PUBLIC),
      12: () => byHand(cloud, 'bob', `PUT pubsub v1/${SHOP}/topics/stray`),
      20: () => editFirewall(cloud, OPEN),
      24: () =>
        byHand(cloud, 'ann', `PATCH run v2/${SERVICE}?updateMask=invokerIamDisabled`, { invokerIamDisabled: true }),
    };
    const told: Record<number, string[]> = {};
    const searched: number[] = [];
    for (let day = 1; day <= 30; day += 1) {
      const template = { containers: [{ image: `gcr.io/acme/web:1.${day}` }] };
      const deploy = { labels: { ...MARKS, 'commit-sha': `c${day}` }, template };
      cloud.emulator.clearFaults();
      await cloud.outOfBand('PATCH', `/v2/${SERVICE}?updateMask=labels,template`, deploy, 'run');
      await changes[day]?.();
      cloud.deny('searchAllResources');
      if (day === 15) cloud.deny('firewalls|/topics|acme-files/iam');
      const orphans = await night('orphans');
      if (sent(cloud, 'entries:list') > 0) searched.push(day);
      const drift = await night();
      expect([day, drift.code, orphans.code]).toEqual([day, day === 15 ? 4 : 0, 0]);
      if (drift.told.length + orphans.told.length > 0) told[day] = [...drift.told, ...orphans.told];
    }
    expect(told).toEqual({
      1: [expect.stringContaining('topics/gone'), expect.stringContaining('old-499')],
      4: [expect.stringMatching(/10\.1\.0\.0.*by ann@/s)],
      9: [expect.stringMatching(/⚠️.*allUsers.*by bob@/s)],
      12: [expect.stringMatching(/stray.*by bob@/s)],
      20: [expect.stringMatching(/⚠️.*0\.0\.0\.0\/0.*by ann@/s)],
      24: [expect.stringMatching(/invokerIamDisabled.*by ann@/s)],
    });
    expect([told[12], told[24]].join()).not.toMatch(/old-|gone|firewalls|allUsers|web:1/);
    expect(searched).toEqual([1, 12]);
    const [drift, orphans = ''] = forge.issues.map(({ body }) => readable(body));
    for (const words of ['topics/gone', 'allUsers', '0.0.0.0/0', 'by bob@']) expect(drift).toContain(words);
    expect([...old, 'by someone@', 'by bob@'].filter((words) => !orphans.includes(words))).toEqual([]);
  },
  300_000,
);

test('a failed read is news once, on its second night, and keeps only its own findings', async () => {
  const cloud = await shop();
  const { forge, night } = await openNights('github', cloud);
  const label = (team: string) => byHand(cloud, 'bob', `PATCH ${BUCKET}`, { labels: { team } });
  await editFirewall(cloud, OPEN);
  await label('ops');
  await night();
  await label('web');
  cloud.deny('firewalls');
  expect(await night()).toEqual(QUIET);
  expect(readable(forge.issues[0]?.body)).toMatch(/Found earlier.*\(1\).*sourceRanges.*by ann@/s);
  expect(await night()).toEqual(telling(/twice in a row.*firewalls\/ssh/s));
  expect(await night()).toEqual(QUIET);
  cloud.emulator.clearFaults();
  expect(await night()).toEqual(QUIET);
  await label('ops');
  expect(await night()).toEqual(telling(/labels\.team/));
});

test.each([
  ['github', 'firewalls'],
  ['gitlab', 'firewalls'],
  ['github', 'acme-files/iam'],
  ['gitlab', 'a state'],
] as const)('on %s without an open issue, a failed read of %s is news on its second night', async (kind, read) => {
  const cloud = await shop();
  const { forge, night } = await openNights(kind, cloud);
  const state = cloud.readText('tf/app.tfstate');
  let told = '';
  for (const fails of [...'x-xxx-x-xx'].map((sign) => sign === 'x')) {
    cloud.emulator.clearFaults();
    if (read === 'a state') cloud.writeText('tf/app.tfstate', fails ? '{' : state);
    else if (fails) cloud.deny(read);
    told += (await night()).told.length;
  }
  expect(told).toBe('0001000001');
  expect([forge.issues, forge.labels?.size]).toMatchObject([[{ isOpen: false }, { isOpen: true }], 0]);
});

test.each(['has no labels', 'refuses a label'])('a forge that %s hears of a failed read at once', async (how) => {
  const cloud = await shop();
  const { forge, night } = await openNights('github', cloud);
  if (how === 'has no labels') forge.labels = null;
  else forge.faults.push({ method: 'POST', status: 403 });
  expect(await night()).toEqual(QUIET);
  cloud.deny('firewalls');
  expect([await night(), await night()]).toEqual([telling(/firewall\.ssh could not be read/), QUIET]);
  expect(forge.requests.includes('POST ~/labels')).toBe(forge.labels !== null);
});

test('an issue lists 500 long names with their author', async () => {
  const cloud = await shop();
  const { forge, night } = await openNights('github', cloud);
  const ids = Array.from({ length: 500 }, (_, at) => `${'orders-'.repeat(10)}${shortHash(at)}${shortHash(-at)}`);
  for (const id of ids) await cloud.outOfBand('PUT', `/v1/${SHOP}/topics/${id}`, {}, 'pubsub');
  cloud.deny('searchAllResources');
  await night('orphans');
  expect(await night('orphans')).toEqual(QUIET);
  const body = readable(forge.issues[0]?.body);
  expect([...ids, 'by someone@'].filter((words) => !body.includes(words)).length).toBe(0);
});

test('a refused policy fails the job, and keeps the issue of its grant open', async () => {
  const cloud = await shop();
  const { forge, night, log } = await openNights('gitlab', cloud);
  await byHand(cloud, 'bob', `PUT ${BUCKET}/iam`, PUBLIC);
  await night();
  expect(log()).not.toContain('Incomplete');
  cloud.deny('acme-files/iam');
  expect(await night()).toEqual({ code: 4, told: [] });
  expect(log()).toMatch(/^warning: The grants of 1 resource .* could not be read\.\n.*Nothing new\. Incomplete\./m);
  expect(forge.issues).toMatchObject([{ isOpen: true, body: expect.stringContaining('allUsers') }]);
});

test('a partial report posts its news and fails the job, and a refused comment is posted by the next run', async () => {
  const cloud = await shop();
  const { forge, night } = await openNights('github', cloud);
  await byHand(cloud, 'bob', `PUT ${BUCKET}/iam`, PUBLIC);
  await night();
  const state = cloud.readText('tf/app.tfstate');
  cloud.writeText('tf/app.tfstate', state.slice(0, 40));
  await editFirewall(cloud, OPEN);
  forge.faults.push({ method: 'POST', status: 500 });
  expect(await night()).toEqual({ code: 6, told: [] });
  expect(await night()).toEqual(telling(/0\.0\.0\.0\/0/, 3));
  expect(await night()).toEqual(telling(/twice in a row.*app\.tfstate/s, 3));
  cloud.writeText('tf/app.tfstate', state);
  expect(await night()).toEqual(QUIET);
});
