import { expect, test } from 'vitest';
import { open, openAny, P, refused } from '../support.ts';

test('BigQuery respells roles and types, and keeps the type of a column', async () => {
  const { bigquery } = await open();
  const dataset = {
    datasetReference: { datasetId: 'd' },
    location: 'eu',
    access: [{ role: 'roles/bigquery.dataViewer' }],
  };
  expect(await bigquery('POST datasets', dataset)).toMatchObject({ location: 'EU', access: [{ role: 'READER' }] });
  const table = (type: string) => ({ tableReference: { tableId: 't' }, schema: { fields: [{ name: 'id', type }] } });
  expect(await bigquery('POST datasets/d/tables', table('INT64'))).toMatchObject(table('INTEGER'));
  expect((await bigquery('GET datasets/d/tables/t')).id).toBe(`${P.replace('projects/', '')}:d.t`);
  expect(await bigquery('PATCH datasets/d/tables/t', table('STRING'))).toEqual(refused('changed type'));
});

test('a dataset has a link, and BigQuery and Cloud Storage tell their agents', async () => {
  const api = await openAny();
  const bigquery = api('bigquery', `bigquery/v2/${P}`);
  const { selfLink } = await bigquery('POST datasets', { datasetReference: { datasetId: 'd' } });
  expect(selfLink).toBe(`https://bigquery.googleapis.com/bigquery/v2/${P}/datasets/d`);
  expect((await bigquery('GET serviceAccount')).email).toMatch(/^bq-555000111222@/);
  expect(await api('storage', `storage/v1/${P}`)('GET serviceAccount')).toEqual({
    email_address: 'service-555000111222@gs-project-accounts.iam.gserviceaccount.com',
  });
});
