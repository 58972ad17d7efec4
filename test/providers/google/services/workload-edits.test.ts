import { expect, it } from 'vitest';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../support/cloud/resources.ts';

const REGION = `${PROJECT}/locations/europe-west1`;

it('runs only the statements that were appended to a Spanner schema', async () => {
  const cloud = await openProject();
  const instance = `${PROJECT}/instances/main`;
  const steps = (...extraStatements: string[]) => [
    google('main', 'spanner.instances.ensure', { name: instance, nodeCount: 1 }),
    google('shop', 'spanner.instances.databases.ensure', { name: `${instance}/databases/shop`, extraStatements }),
  ];
  const [create, alter] = ['CREATE TABLE t (a INT64) PRIMARY KEY (a)', 'ALTER TABLE t ADD COLUMN b BOOL'];
  await applySteps(cloud, steps(create));
  const { writes } = await applySteps(cloud, steps(create, alter));
  expect(writes).toMatchObject([
    { method: 'PATCH', path: `/v1/${instance}/databases/shop/ddl`, body: { statements: [alter] } },
  ]);
});

it('creates a Scheduler job paused, and resumes it', async () => {
  const cloud = await openProject();
  const methodsFor = async (state: string) => {
    const job = google('job', 'cloudscheduler.jobs.ensure', { name: `${REGION}/jobs/nightly`, state });
    return (await applySteps(cloud, [job])).writes.map(({ path }) => path.replace(/.*[:/]/, ''));
  };
  expect(await methodsFor('PAUSED')).toEqual(['jobs', 'pause']);
  expect(await methodsFor('ENABLED')).toEqual(['resume']);
});

it("sends a channel's token without showing it", async () => {
  const labels = { channel_name: '#ops', auth_token: 'made-up-token' };
  const input = { parent: PROJECT, displayName: 'Ops', type: 'slack', labels };
  const { plan, writes } = await applySteps(await openProject(), [
    google('ops', 'monitoring.notificationChannels.ensure', input),
  ]);
  expect(writes).toMatchObject([{ body: { labels } }]);
  expect(JSON.stringify(plan)).not.toContain(labels.auth_token);
});

it('reads the full view where the usual one lacks declared fields', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [google('scan', 'dataplex.dataScans.ensure', { name: `${REGION}/dataScans/orders` })]);
  const read = cloud.emulator.requests.find(({ path }) => path.endsWith('/orders'));
  expect(read?.query).toMatchObject({ view: ['FULL'] });
});

it('installs a Composer package that names no version', async () => {
  const cloud = await openProject();
  const steps = (pypiPackages: Record<string, string>) => [
    google('flows', 'composer.environments.ensure', {
      name: `${REGION}/environments/flows`,
      config: { softwareConfig: { pypiPackages } },
    }),
  ];
  await applySteps(cloud, steps({ numpy: '>=2' }));
  const { writes } = await applySteps(cloud, steps({ numpy: '>=2', pandas: '' }));
  expect(writes).toMatchObject([{ body: { config: { softwareConfig: { pypiPackages: { pandas: '' } } } } }]);
});

it("creates a Firestore database's backup schedule, which needs no operation", async () => {
  const input = { parent: `${PROJECT}/databases/shop`, retention: '86400s', dailyRecurrence: {} };
  const { writes } = await applySteps(await openProject(), [
    google('daily', 'firestore.databases.backupSchedules.ensure', input),
  ]);
  expect(writes).toHaveLength(1);
});
