import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { folder, project } from '../../support/cloud/playbooks.ts';
import { RENAME, SEED } from '../../support/scenes/renamed-project.ts';

it.concurrent('a report step shows the change that enforce would make, held; with nothing to change it is none, not held', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  cloud.write({
    defaults: { reconcile: 'report' },
    steps: [project('web', RENAME), folder('platform', { parent: ORG, display_name: '10-platform' })],
  });
  const { plan, code } = await cloud.plan('--detailed-exitcode');
  expect(code).toBe(2);
  expect(stepAt(plan, 'web')).toMatchObject({
    change: 'update',
    held: 'reconcile is report',
    reconcile: 'report',
    drift: 'untracked',
    diff: { display_name: { desired: 'Acme Web', actual: 'Old Web' } },
  });
  expect(stepAt(plan, 'platform')).toMatchObject({ change: 'none', held: null });
  const applied = await cloud.apply(plan.digest);
  expectExit(applied, 2);
  expect(cloud.writes).toEqual([]);
});

it.concurrent('report shows drift against the recorded values', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  cloud.write({ steps: [project('web', RENAME)] });
  await cloud.applied();
  await cloud.outOfBand('PATCH', '/v3/projects/acme-web?updateMask=displayName', { displayName: 'By hand' });
  const { plan } = await cloud.plan('--reconcile', 'report');
  expect(stepAt(plan, 'web')).toMatchObject({
    held: 'reconcile is report',
    drift: 'modified',
    recorded: { display_name: 'Acme Web' },
    actual: { display_name: 'By hand' },
  });
});

it.concurrent("a step that needs a held step's unknown result is blocked unless it is held too; other steps run", async () => {
  const cloud = await openCloudInside();
  const parent = '{{ steps.shared.resource.name }}';
  cloud.write({
    steps: [
      folder('shared', { parent: ORG, display_name: '00-shared' }, { dry_run: true }),
      project('needs', { project_id: 'acme-needs', parent }),
      project('held', { project_id: 'acme-held', parent }, { dry_run: true }),
      folder('free', { parent: ORG, display_name: '01-free' }),
    ],
  });
  const { plan } = await cloud.plan();
  const of = (address: string) => [stepAt(plan, address).change, stepAt(plan, address).held];
  expect(of('needs')[0]).toBe('blocked');
  expect(of('held')[1]).toBe('dry_run');
  expect(of('free')).toEqual(['create', null]);
  const applied = await cloud.apply(plan.digest);
  // Some steps are blocked; the independent ones were applied.
  expectExit(applied, 5);
  expect(stepAt(applied.report, 'free').outcome).toBe('changed');
  expect(stepAt(applied.report, 'needs').outcome).toBe('blocked');
  expect(cloud.writes).toEqual(['POST /v3/folders']);
});
