import { expect, test } from 'vitest';
import { auditNames } from '../../../../../src/providers/google/services/sqladmin/audit-names.ts';
import { namesInEntry, SHOP } from '../support/assets.ts';

const MAIN = `${SHOP}/instances/main`;

test.each([
  ['instances.create', SHOP, { payload: { request: { body: { name: 'main' } } } }, MAIN],
  ['instances.create', SHOP, { payload: { response: { targetId: 'main' } } }, MAIN],
  ['instances.update', SHOP, { labels: { database_id: 'shop:main' } }, MAIN],
  ['databases.create', MAIN, { payload: { request: { body: { name: 'app' } } } }, `${MAIN}/databases/app`],
  ['databases.delete', MAIN, { payload: { request: { database: 'app' } } }, `${MAIN}/databases/app`],
  ['users.update', 'instances/main', { payload: { request: { name: 'ann' } } }, `${MAIN}/users/ann`],
])('%s under %s with %j changes %s', (method, name, more, changed) => {
  expect(namesInEntry(auditNames, `cloudsql.${method}`, name, more)).toEqual([changed]);
});
