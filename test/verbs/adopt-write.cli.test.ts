// When `adopt --write` edits a playbook. test/playbook/edit has how a value is written.
import { renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectExit, openCloudInside } from '../support/cloud/google.ts';
import { rewinding } from '../support/cloud/shared-set-up.ts';
import { adopt, BUCKET, bucket, openAppliedFiles, playbook, reviewAndWrite } from '../support/scenes/adopt-write.ts';
import { startCloud } from '../support/scenes/team.ts';
import { BUCKET as LOG_BUCKET } from '../support/scenes/team-project.ts';

const withAssets = rewinding(() =>
  openAppliedFiles((own) => ({
    'playbook.yaml': playbook(own, bucket('assets', 'storageClass: STANDARD')),
  })),
);

it('shows the edit as a diff, makes it when confirmed, and the next plan is clean', async () => {
  const steps = bucket('assets', 'storageClass: "STANDARD", labels: { team: web, tier: gold }');
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps).replaceAll('\n', '\r\n') }));
  const before = cloud.readText('playbook.yaml');
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE', labels: { team: 'data', tier: null } });
  await cloud.outOfBand('PATCH', '/v3/projects/acme-shop?updateMask=displayName', { displayName: "Ann's shop" });

  const review = await cloud.run(['adopt', 'playbook.yaml', '--write']);
  expect(review.stdout).toMatch(/^\+ .*storageClass: "NEARLINE", labels: \{ team: data \} \}$/m);
  expect(cloud.readText('playbook.yaml')).toBe(before);
  const command = /infra (adopt .*--write.* --confirm \w+)/.exec(review.stdout)?.[1] ?? '';
  expectExit(await cloud.run(command.split(' ')), 0);

  expect(cloud.readText('playbook.yaml')).toBe(
    before.replace('STANDARD', 'NEARLINE').replace('web, tier: gold', 'data').replace("The shop' }", "Ann''s shop' }"),
  );
  expect(cloud.writes).toEqual([]);
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});

it('marks a dangerous value in the review', async () => {
  const steps = bucket('assets', 'iamConfiguration: { publicAccessPrevention: enforced }');
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps) }));
  await cloud.outOfBand('PATCH', BUCKET, { iamConfiguration: { publicAccessPrevention: 'inherited' } });
  expect((await adopt(cloud)).document.write.values[0].dangers).not.toEqual([]);
  expect((await cloud.run(['adopt', 'playbook.yaml', '--write'])).stdout).toMatch(
    /publicAccessPrevention is .*\n +Dangerous: /,
  );
});

it('refuses a file that changed since the review, and a review without --write', async () => {
  const cloud = await withAssets();
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  const withoutEdit = JSON.parse((await cloud.run(['adopt', 'playbook.yaml', '--format=json'])).stdout).digest;
  const { digest } = (await adopt(cloud)).document;
  const [changed, rows] = [`${cloud.readText('playbook.yaml')}# a remark\n`, cloud.rows.length];
  expectExit(await adopt(cloud, '--confirm', withoutEdit), 5);
  cloud.writeText('playbook.yaml', changed);
  const refused = await adopt(cloud, '--confirm', digest);
  expectExit(refused, 5);
  expect(refused.document.diagnostics).toMatchObject([{ code: 'DIGEST_STALE' }]);
  expect([cloud.readText('playbook.yaml'), cloud.rows.length]).toEqual([changed, rows]);
});

it('leaves a stored plan that leads a command without a playbook to the file', async () => {
  const cloud = await withAssets();
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  await reviewAndWrite(cloud);
  expect(await cloud.run(['drift'])).toMatchObject({ code: 0, stderr: expect.stringContaining('using playbook.yaml') });
});

it('edits the playbook after an adoption that left it as it was', async () => {
  const cloud = await withAssets();
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  const { digest } = JSON.parse((await cloud.run(['adopt', 'playbook.yaml', '--format=json'])).stdout);
  expectExit(await cloud.run(['adopt', 'playbook.yaml', '--confirm', digest]), 0);
  expect((await cloud.run(['adopt', 'playbook.yaml', '--write'])).stdout).toMatch(/--write.* --confirm \w+/);
  await reviewAndWrite(cloud);
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});

it('keeps an edit that waits for its apply', async () => {
  const steps = (coldClass: string) =>
    bucket('assets', 'storageClass: STANDARD') + bucket('backups', `storageClass: ${coldClass}`);
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps('NEARLINE')) }));
  cloud.writeText('playbook.yaml', playbook(cloud, steps('ARCHIVE')));
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'COLDLINE' });
  await reviewAndWrite(cloud);
  expect(cloud.readText('playbook.yaml')).toBe(playbook(cloud, steps('ARCHIVE').replace('STANDARD', 'COLDLINE')));
});

it('records no adoption if the playbook cannot be replaced', async () => {
  // The copy that replaces a file has a longer name, which no file system takes here. Permissions would not stop root.
  const file = `${'p'.repeat(240)}.yaml`;
  const cloud = await withAssets();
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  const { digest } = (await adopt(cloud)).document;
  renameSync(join(cloud.folder, 'playbook.yaml'), join(cloud.folder, file));
  symlinkSync(file, join(cloud.folder, 'playbook.yaml'));
  const rows = cloud.rows.length;
  const { code, document } = await adopt(cloud, '--confirm', digest);
  expect([code, document.diagnostics]).toMatchObject([
    3,
    [{ detail: expect.stringContaining("playbook.yaml can't be") }],
  ]);
  expect(cloud.rows).toHaveLength(rows);
});

it('edits no playbook if the log does not take the adoption', async () => {
  const [cloud, store] = [await openCloudInside(), await startCloud()];
  const env = { INFRA_EVENTLOG: `gs://${LOG_BUCKET}/team`, STORAGE_EMULATOR_HOST: store.url };
  const run = async (verb: string, ...flags: string[]) =>
    JSON.parse((await cloud.run([verb, 'playbook.yaml', '--format=json', ...flags], env)).stdout);
  const text = playbook(cloud, bucket('assets', 'storageClass: STANDARD'));
  cloud.writeText('playbook.yaml', text);
  await run('apply', '--confirm', (await run('plan')).digest);
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  const { digest, write } = await run('adopt', '--write');
  expect(write.files).toEqual(['playbook.yaml']);
  // The first append takes the lease, and the second records the leftovers.
  store.addFault({ method: 'POST', path: 'jsonl', nth: 3, action: { kind: 'respond', status: 403 } });
  const report = await run('adopt', '--write', '--confirm', digest);
  expect(report.steps.at(-1)).toMatchObject({ change: 'adopt', outcome: 'failed' });
  expect([report.write.files, cloud.readText('playbook.yaml')]).toEqual([[], text]);
});

it('refuses --write together with --baseline, before any request', async () => {
  const cloud = await withAssets();
  cloud.resetRequests();
  const refused = await adopt(cloud, '--baseline');
  expectExit(refused, 3);
  expect(refused.document.diagnostics).toMatchObject([
    { code: 'USAGE', detail: expect.stringContaining('--write has nothing to edit') },
  ]);
  expect(cloud.requests).toEqual([]);
});
