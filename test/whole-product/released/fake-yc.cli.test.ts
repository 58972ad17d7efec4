// What releases left outside the built-in emulator, behind a fake `yc`.
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';
import { RELEASED } from './left-folder.ts';

async function openLeftCloud(fixture: string) {
  const cloud = await openYcCloudInside();
  cpSync(join(RELEASED, fixture), cloud.folder, { recursive: true });
  cpSync(join(RELEASED, fixture, 'stored'), join(cloud.folder, '.infra'), { recursive: true });
  cpSync(join(RELEASED, fixture, 'stored/yc.json'), cloud.fake.stateFile);
  const writesOfApply = async (selection: string) => {
    const { digest } = await cloud.report(`plan ${selection}`);
    cloud.resetRequests();
    expect((await cloud.report(`apply ${selection} --confirm ${digest}`)).code).toBe(0);
    return cloud.writes;
  };
  return { cloud, writesOfApply };
}

test.each([
  ['0.14.0/buckets', '--stack yc'],
  ['0.18.0/signed-in', 'yc.yaml'],
])('%s verifies, has no drift, and its apply sends nothing', async (fixture, selection) => {
  const { cloud, writesOfApply } = await openLeftCloud(fixture);
  for (const line of ['log verify', `drift ${selection} --strict`, `plan ${selection} --detailed-exitcode`])
    expect((await cloud.report(line)).code, line).toBe(0);
  expect(await writesOfApply(selection)).toEqual([]);
});

test("an update keeps a bucket's grants that were adopted before there was an input for them", async () => {
  const { cloud, writesOfApply } = await openLeftCloud('0.14.0/buckets');
  const aclOf = () =>
    JSON.parse(readFileSync(cloud.fake.stateFile, 'utf8')).services['storage bucket']['acme-shared'].row.acl;
  const before = aclOf();
  expect(await writesOfApply('--stack yc --set gib=6')).toEqual(['storage bucket update']);
  expect([before.grants.length, aclOf()]).toEqual([2, before]);
});

test('drift without a playbook signs in as the stored plan of the last apply says', async () => {
  const { cloud } = await openLeftCloud('0.18.0/signed-in');
  expect(await cloud.run(['drift', '--stack', 'yc'])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('3 in sync'),
    stderr: expect.stringContaining('using yc.yaml, which stack yc last applied'),
  });
});
