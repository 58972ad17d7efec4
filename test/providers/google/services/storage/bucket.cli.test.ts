import { expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject } from '../../../../support/cloud/resources.ts';
import { blockedBy } from '../../support/edits.ts';
import { BUCKET } from '../support/inputs.ts';
import { ensure, ensureNamed } from '../support/one-step.ts';

it("locks no bucket's retention policy, and accepts one that is locked", async () => {
  const cloud = await openProject();
  const bucket = (lock = {}) => [
    google('it', 'storage.buckets.ensure', {
      name: 'logs',
      project: 'acme-logs',
      location: 'US',
      retentionPolicy: { retentionPeriod: 60, ...lock },
    }),
  ];
  const planLock = async () => {
    cloud.declare(bucket({ isLocked: true }));
    return stepAt((await cloud.plan()).plan, 'it');
  };
  expect(await planLock()).toMatchObject(blockedBy('without isLocked'));
  await applySteps(cloud, bucket());
  expect(await planLock()).toMatchObject(blockedBy('without isLocked'));
  await cloud.outOfBand('PATCH', '/storage/v1/b/logs', { retentionPolicy: { isLocked: true } });
  expect(await planLock()).toMatchObject({ change: 'none' });
});

const locked = (retentionPeriod: number) => ({ ...BUCKET, retentionPolicy: { isLocked: true, retentionPeriod } });

it.each([
  [5, 'blocked'],
  [200, 'update'],
])('plans a period of %i for a locked policy of 100 as %s', async (period, change) => {
  const cloud = await openProject();
  await cloud.outOfBand('POST', '/storage/v1/b?project=acme-logs', { ...locked(100), project: undefined });
  cloud.write({ steps: ensure('storage.buckets', locked(period)), defaults: { stack: 'prod' } });
  expect(stepAt((await cloud.plan()).plan, 'it').change).toBe(change);
});

it("explains that a bucket's short inputs include its project", async () => {
  const cloud = await openProject();
  expect((await cloud.run(['explain', 'google.storage.buckets'])).stdout).toContain('Short inputs: name + project');
});

it('asks for the retention of objects by its option', async () => {
  const steps = ensureNamed('storage.buckets', 'logs', {
    project: 'acme-logs',
    location: 'US',
    objectRetention: { mode: 'Enabled' },
  });
  expect((await applySteps(await openProject(), steps)).writes).toMatchObject([
    { query: { enableObjectRetention: ['true'] } },
  ]);
});

it("does not take another project's bucket for the declared one", async () => {
  const cloud = await openProject();
  await cloud.outOfBand('POST', '/storage/v1/b?project=their-project', { name: 'theirs' });
  cloud.write({ steps: [google('bucket', 'storage.buckets.ensure', { name: 'theirs', project: 'acme-logs' })] });
  expect(stepAt((await cloud.plan()).plan, 'bucket')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'ALREADY_EXISTS' }],
  });
});

it('refuses a new bucket without a location, and manages one that exists', async () => {
  const cloud = await openProject();
  const bucket = (name: string, fields = {}) =>
    ensureNamed('storage.buckets', name, { project: 'acme-logs', ...fields });
  cloud.declare(bucket('new'));
  expect(stepAt((await cloud.plan()).plan, 'it')).toMatchObject(blockedBy('location: EU'));
  await cloud.outOfBand('POST', '/storage/v1/b?project=acme-logs', { name: 'new' });
  const { writes } = await applySteps(cloud, bucket('new', { labels: { team: 'shop' } }));
  expect(writes).toMatchObject([{ method: 'PATCH' }]);
  expect((await applySteps(await openProject(), bucket('new', { location: 'EU' }))).writes).toHaveLength(1);
});
