import { expect, test } from 'vitest';
import { auditNames } from '../../../../../src/providers/google/services/run/audit-names.ts';
import { namesInEntry, SHOP } from '../support/assets.ts';

const SERVICE = `${SHOP}/locations/r/services/web`;

test.each([
  ['namespaces/42/services/web', { labels: { location: 'r' } }],
  ['namespaces/shop/services/web', { payload: { request: { region: 'r' } } }],
  [SERVICE, {}],
])('an entry under %s with %j gets the name of version 2', (name, more) => {
  expect(namesInEntry(auditNames, 'ReplaceService', name, more)).toEqual([SERVICE]);
});
