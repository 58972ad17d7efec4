import { describe, expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import { heldClock } from '../../../../support/time-limits.ts';
import { ensureNamed } from '../support/one-step.ts';

it('calls the deletion of a table a loss of data, but not that of a view or an external table', async () => {
  const name = `${PROJECT}/datasets/lake`;
  const dataset = google('lake', 'bigquery.datasets.ensure', { name });
  const table = (id: string, fields: object) =>
    google(id, 'bigquery.datasets.tables.ensure', { name: `${name}/tables/${id}`, ...fields });
  const tables = [
    table('files', { externalDataConfiguration: { sourceFormat: 'CSV', sourceUris: ['gs://acme-files/*'] } }),
    table('rows', {}),
    table('view', { view: { query: 'SELECT 1' } }),
  ];
  const cloud = await openProject();
  await applySteps(cloud, [dataset, ...tables], { protect: false });
  cloud.write({ steps: [dataset], defaults: { stack: 'prod', protect: false } });
  const deleted = (await cloud.plan('--prune')).plan.steps.filter(({ change }) => change === 'delete');
  const found = deleted.map(({ address, dangers, diagnostics }) => [
    address.split('/').at(-1),
    [...dangers, ...diagnostics.map(({ code }) => code)],
  ]);
  expect(Object.fromEntries(found)).toEqual({
    files: ['deletion'],
    rows: ['data-loss', 'CONTENTS_GO'],
    view: ['deletion'],
  });
});

describe('a removed step', () => {
  const name = `${PROJECT}/datasets/lake`;
  const lake = google('lake', 'bigquery.datasets.ensure', { name, location: 'EU' });
  const VIEW = { view: { query: 'SELECT 1', useLegacySql: false } };

  async function removed(fields: object) {
    const cloud = await openProject();
    await applySteps(cloud, [
      lake,
      google('it', 'bigquery.datasets.tables.ensure', { name: `${name}/tables/it`, ...fields }),
    ]);
    cloud.declare([lake]);
    return cloud;
  }

  it.each([
    ['a view', VIEW, true],
    ['an external table', { externalDataConfiguration: { sourceFormat: 'CSV', sourceUris: ['gs://a/*'] } }, true],
    ['a table', {}, false],
    ['a table with view: null', { view: null }, false],
  ])('of %s needs consent only if it stores rows', async (_, fields, isDeleted) => {
    const cloud = await removed(fields);
    const { code } = await cloud.converge();
    expect([code, cloud.writes.some((write) => write.startsWith('DELETE'))]).toEqual([isDeleted ? 0 : 2, isDeleted]);
  });

  it('of a view deletes no table that has taken its name', async () => {
    const cloud = await removed(VIEW);
    await cloud.outOfBand('DELETE', `/bigquery/v2/${name}/tables/it`, undefined, 'bigquery');
    const tableReference = { projectId: 'acme-logs', datasetId: 'lake', tableId: 'it' };
    await cloud.outOfBand('POST', `/bigquery/v2/${name}/tables`, { tableReference }, 'bigquery');
    cloud.resetRequests();
    await cloud.converge();
    expect(cloud.writes).toEqual([]);
  });
});

const PATH = '/bigquery/v2/projects/acme-data/datasets/sales';
const dataset = (description: string) =>
  google('sales', 'bigquery.datasets.ensure', { name: 'projects/acme-data/datasets/sales', description });

it("an update does not overwrite a dataset's edit that lands just before it", async () => {
  const clock = heldClock();
  const cloud = await openCloudInside({ clock, seed: { projects: [{ projectId: 'acme-data', parent: ORG }] } });
  cloud.write({ steps: [dataset('first')] });
  await cloud.applied();
  cloud.write({ steps: [dataset('second')] });
  const { plan } = await cloud.plan();
  cloud.emulator.addFault({ method: 'PATCH', nth: 1, action: { kind: 'delay', delayMs: 1 } });
  const applying = cloud.apply(plan.digest);
  await expect.poll(() => cloud.writes.includes(`PATCH ${PATH}`), { interval: 5, timeout: 30_000 }).toBe(true);
  await cloud.outOfBand('PATCH', PATH, { description: 'by hand' });
  clock.release();
  expect((await applying).report.steps).toMatchObject([{ outcome: 'refused', diagnostics: [{ code: 'STALE' }] }]);
  expect(await cloud.outOfBand('GET', PATH)).toMatchObject({ description: 'by hand' });
});

describe('a value that Google derives', () => {
  it('is no difference as a partition column, while a dropped column is one', async () => {
    const columns = (...names: string[]) => ({ schema: { fields: names.map((name) => ({ name, type: 'STRING' })) } });
    const externalDataConfiguration = {
      hivePartitioningOptions: { mode: 'CUSTOM', sourceUriPrefix: 'gs://lake/e/{day:DATE}' },
    };
    const dataset = google('lake', 'bigquery.datasets.ensure', { name: `${PROJECT}/datasets/lake` });
    const table = await openWorkload(
      'bigquery.datasets.tables',
      'datasets/lake/tables/events',
      { ...columns('id', 'note'), externalDataConfiguration },
      [dataset],
    );
    expect((await table.apply(columns('id'))).bodies).toMatchObject([
      { schema: { fields: [{ name: 'id' }, { name: 'day' }] } },
    ]);
  });
});

it('reads and deletes a BigQuery job in its location', async () => {
  const cloud = await openProject();
  const job = { configuration: { query: { query: 'SELECT 1' } }, jobReference: { location: 'europe-west1' } };
  await applySteps(cloud, ensureNamed('bigquery.jobs', `${PROJECT}/jobs/a`, job));
  cloud.resetRequests();
  expectExit(await destroyAll(cloud), 0);
  expect(cloud.writes).toEqual([`DELETE /bigquery/v2/${PROJECT}/jobs/a/delete`]);
  const ofJob = cloud.emulator.requests.filter(({ path }) => path.includes('/jobs/'));
  expect([...new Set(ofJob.map(({ query }) => String(query['location'])))]).toEqual(['europe-west1']);
});
