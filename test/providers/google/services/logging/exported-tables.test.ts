import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { isTableOfSink } from '../../../../../src/providers/google/services/logging/exported-tables.ts';
import { asset, SHOP, surroundings } from '../support/assets.ts';

const SINKS = { sinks: [{ destination: `bigquery.googleapis.com/${SHOP}/datasets/logs` }] };
const ENTRIES = { type: 'TABLE', schema: { fields: [{ name: 'logName' }, { name: 'insertId' }] } };

test.each<[string, JsonObject, boolean]>([
  ['logs/tables/stdout_20260101', {}, true],
  ['logs/tables/stdout', ENTRIES, true],
  ['logs/tables/errors', { ...ENTRIES, type: 'VIEW' }, false],
  ['logs/tables/summary', { schema: { fields: [{ name: 'logName' }] } }, false],
  ['other/tables/stdout_20260101', ENTRIES, true],
  ['other/tables/sales_20260101', {}, false],
  ['other/tables/copy', ENTRIES, false],
])("where a sink writes to the dataset logs, %s with %j is a sink's table: %s", async (id, fields, expected) => {
  const name = `${SHOP}/datasets/${id}`;
  expect(await isTableOfSink(asset(name), surroundings({ [`v2/${SHOP}/sinks`]: SINKS, [name]: fields }))).toBe(
    expected,
  );
});
