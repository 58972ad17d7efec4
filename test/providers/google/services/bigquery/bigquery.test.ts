import { expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { merging } from '../../support/merging.ts';
import { describeEdits, type Fact, fixed, swapped, type Verdict } from '../support/verdicts.ts';

const ID = { name: 'id', type: 'INTEGER' };
const NOTE = { name: 'note', type: 'STRING' };
const column = (live: JsonObject, declared: JsonObject, verdict: Verdict): Fact => [
  'schema.fields[]',
  { ...ID, ...live },
  { ...ID, ...declared },
  verdict,
];

describeEdits('bigquery.datasets', [
  ['location', 'EU', 'eu', 'same'],
  ['location', 'EU', 'US', 'fixed'],
  ['access[].role', 'OWNER', 'roles/bigquery.dataOwner', 'same'],
  ['access[].role', 'WRITER', 'roles/bigquery.dataEditor', 'same'],
  ['access[].role', 'READER', 'roles/bigquery.dataViewer', 'same'],
  ['access[].role', 'OWNER', 'roles/bigquery.dataViewer', 'update'],
  swapped('access', { role: 'OWNER' }, { role: 'READER' }, 'same'),
  ['defaultTableExpirationMs', null, 0, 'same'],
]);

describeEdits('bigquery.datasets.tables', [
  ...fixed('timePartitioning.field', 'rangePartitioning.field', 'materializedView.query'),
  ...fixed('biglakeConfiguration.storageUri'),
  ['schema.fields', [ID], [ID, NOTE], 'update'],
  ['schema.fields', [ID], [ID, { ...NOTE, mode: 'REQUIRED' }], 'elsewhere'],
  ['schema.fields', [ID, NOTE], [ID], 'elsewhere'],
  ['schema.fields', [ID, NOTE], [ID], 'update', { externalDataConfiguration: { sourceFormat: 'CSV' } }],
  swapped('schema.fields', ID, NOTE, 'same'),
  column({}, { name: 'ID', type: 'int64', mode: 'NULLABLE' }, 'same'),
  column({ type: 'FLOAT' }, { type: 'FLOAT64' }, 'same'),
  column({ type: 'BOOLEAN' }, { type: 'BOOL' }, 'same'),
  column({ type: 'RECORD', fields: [ID] }, { type: 'STRUCT', fields: [{ ...ID, type: 'INT64' }] }, 'same'),
  column({}, { type: 'STRING' }, 'fixed'),
  column({ fields: [ID] }, { fields: [{ ...ID, type: 'STRING' }] }, 'fixed'),
  column({ mode: 'REQUIRED' }, { mode: 'NULLABLE' }, 'update'),
  column({}, { mode: 'REQUIRED' }, 'fixed'),
  column({ mode: 'REPEATED' }, { mode: 'NULLABLE' }, 'fixed'),
  column({}, { description: 'The key' }, 'update'),
  swapped('clustering.fields', 'a', 'b', 'update'),
]);

it("gives a dataset's new entry nothing of the entry that it replaces", async () => {
  const access = [{ role: 'READER', userByEmail: 'ann@acme.example' }];
  const { sent } = await merging(
    'bigquery.datasets',
    { access },
    { access: [{ role: 'READER', domain: 'a.example' }] },
  );
  expect(sent.map(({ body }) => body)).toEqual([{ access }]);
});

it.each([
  [{}, ['timePartitioning.type']],
  [{ timePartitioning: { type: 'HOUR' } }, []],
])('partitions no table that exists: %j', async (live, fixed) => {
  const { seen } = await merging('bigquery.datasets.tables', { timePartitioning: { type: 'DAY' } }, live);
  expect(seen.change.fixed).toEqual(fixed);
});
