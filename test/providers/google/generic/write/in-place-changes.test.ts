import { expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { withTexts } from '../../../../support/with-texts.ts';
import { applied, merging } from '../../support/merging.ts';

it.each([
  ['an immutable field', 'pubsub.subscriptions', 'filter', true, "filter can't be changed in place"],
  ['a field that another tool changes', 'spanner.instances', 'config', false, "can't make this change to config"],
])('refuses the change of %s', async (_, kind, field, needsReplacement, detail) => {
  const { change } = (await merging(kind, { [field]: 'new' }, { [field]: 'old' })).seen;
  expect(change.refusals).toMatchObject([{ code: 'UNSUPPORTED', detail: expect.stringContaining(detail) }]);
  expect(change.fixed).toEqual(needsReplacement ? [field] : []);
});

const [ID, COUNTRY] = [
  { name: 'id', type: 'STRING' },
  { name: 'country', type: 'STRING' },
];
const columns = (...fields: JsonObject[]) => ({ schema: { fields } });
const record = (...fields: JsonObject[]) => columns({ name: 'visitor', type: 'RECORD', fields });
const FAMILY = { gcRule: { maxNumVersions: 1 } };
const families = (more: JsonObject) => ({ columnFamilies: { id: FAMILY, ...more } });
const shares = (...names: string[]) => ({ fileShares: names.map((name) => ({ name, capacityGb: 1024 })) });
const [TABLE, BIGTABLE] = ['bigquery.datasets.tables', 'bigtableadmin.instances.tables'];

it.each([
  [TABLE, columns(ID), columns(ID, COUNTRY), /^To keep country, declare it in schema.fields. .*drop it; you then lose/],
  [TABLE, record(ID), record(ID, COUNTRY), /^To keep country, declare it in schema.fields.fields.$/],
  [TABLE, columns(ID, { ...COUNTRY, mode: 'REQUIRED' }), columns(ID), /^An update only adds/],
  [
    BIGTABLE,
    families({ country: null }),
    families({ country: FAMILY }),
    /^To keep country, declare it .*deletefamily`, you lose/,
  ],
  [BIGTABLE, families({ country: FAMILY }), families({}), /^Add or change a family/],
  ['file.instances', shares('id'), shares('id', 'country'), /^To keep country, declare it in fileShares.$/],
])('advises first to declare a live part of %s that the step lacks: %#', async (kind, declared, live, hint) => {
  const { change } = (await merging(kind, declared, live, applied(live, { prunes: true }))).seen;
  expect(withTexts(change.refusals)).toMatchObject([{ hint: expect.stringMatching(hint) }]);
});
