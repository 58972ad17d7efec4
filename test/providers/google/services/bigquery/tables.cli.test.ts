import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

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
