import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { codesOf } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { gapsOf } from '../../support/scenes/terraform-shop.ts';
import { beside, reportBeside } from '../../support/scenes/terraform-states.ts';
import { having, openShop, SHOP } from '../support/topic-states.ts';

const [DRIFT, ORPHANS] = ['drift --from-terraform tf', 'orphans --unmanaged --from-terraform tf'];
const VERSION_3 = '{"version":3,"modules":[]}';
const WARNING = /Terraform may own.*tf\/old\/x\.tfstate.*Unmanaged \(/s;
const shop = rewinding(openShop);

async function withOldState(old: string, topics = 'a') {
  const cloud = await shop();
  cloud.writeText('tf/shop.tfstate', having(topics, { lineage: 'one', serial: 5 }));
  cloud.writeText('tf/old/x.tfstate', old);
  return cloud;
}

test('both halves of a split state count', async () => {
  const cloud = await withOldState(having('x', { lineage: 'one' }));
  expect(await reportBeside(cloud, DRIFT)).toMatchObject({ code: 2, summary: { missing: 1 }, diagnostics: [] });
  expect((await beside(cloud, ORPHANS)).stdout).not.toContain('may own');
});

test('a backup is not checked, and Terraform may own the orphans', async () => {
  const cloud = await withOldState(having('abx', { lineage: 'one' }), 'ab');
  const report = await reportBeside(cloud, DRIFT);
  expect([report.code, gapsOf(report)]).toMatchObject([0, { skipped_states: 1 }]);
  expect((await beside(cloud, ORPHANS)).stdout).toMatch(WARNING);
});

test.each([
  ['an older copy with a further resource', having('abx', { lineage: 'one' }), true],
  ['an older copy without one', having('ab', { lineage: 'one' }), false],
  ['a file of zero bytes', '', true],
])('whether drift is incomplete after it has skipped %s', async (_, state, failed) => {
  const cloud = await withOldState(state, 'ab');
  expect((await reportBeside(cloud, DRIFT)).not_checked[0]).toMatchObject({ reason: 'skipped_states', failed });
  const { stdout } = await beside(cloud, DRIFT);
  expect([stdout.includes('Incomplete'), stdout.match(/^warning/gm)?.length]).toEqual([failed, 1]);
});

test('drift fails on unreadable states and reports the others; orphans and import refuse', async () => {
  const cloud = await withOldState(VERSION_3, 'ax');
  symlinkSync('nowhere', join(cloud.folder, 'tf/link.tfstate'));
  for (const line of [ORPHANS, `import --unmanaged --from ${SHOP} --from-terraform tf`])
    expect([(await beside(cloud, line)).code, cloud.requests]).toEqual([3, []]);
  const report = await reportBeside(cloud, DRIFT);
  expect(report).toMatchObject({ code: 3, error: true, summary: { in_sync: 1, missing: 1 } });
  expect(gapsOf(report)).toMatchObject({ unread_states: 2 });
  expect((await beside(cloud, DRIFT)).stderr).toContain('FILE_UNREADABLE');
  expect(codesOf((await reportBeside(cloud, `${DRIFT} --target x.y`)).diagnostics)).toContain('FILE_UNREADABLE');
});

test.each(['tf/old/x.tfstate', './tf/old/x.tfstate', '*x.tfstate', 'old/*', 'tf/old/'])(
  '--exclude %s leaves the state unread, and counts it',
  async (word) => {
    const cloud = await withOldState(VERSION_3);
    const report = await reportBeside(cloud, `${DRIFT} --exclude ${word}`);
    expect([report.code, gapsOf(report)]).toMatchObject([0, { excluded_states: 1 }]);
    expect((await beside(cloud, `${ORPHANS} --exclude ${word}`)).stdout).toMatch(WARNING);
  },
);

test('--exclude refuses a path without a state, and is no all-clear if it leaves nothing', async () => {
  const cloud = await withOldState(having('b'));
  for (const line of [DRIFT, ORPHANS])
    expect(codesOf((await reportBeside(cloud, `${line} --exclude tf/no.tfstate`)).diagnostics)).toEqual([
      'UNKNOWN_STEP',
    ]);
  expect((await beside(cloud, `${DRIFT} --exclude *`)).stdout).toContain('Nothing compared');
});
