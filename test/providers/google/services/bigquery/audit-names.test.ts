import { expect, test } from 'vitest';
import { auditNames } from '../../../../../src/providers/google/services/bigquery/audit-names.ts';
import { namesInEntry, SHOP } from '../support/assets.ts';

test.each([
  ['datasets', { datasetInsertRequest: { resource: { datasetName: { datasetId: 'd' } } } }, 'datasets/d'],
  ['datasets/d/tables', { tableInsertRequest: { resource: { tableName: { tableId: 't' } } } }, 'datasets/d/tables/t'],
  ['datasets/d/tables/t', {}, 'datasets/d/tables/t'],
])('an entry under %s with %j changes %s', (name, serviceData, changed) => {
  expect(namesInEntry(auditNames, 'insert', `${SHOP}/${name}`, { payload: { serviceData } })).toEqual([
    `${SHOP}/${changed}`,
  ]);
});
