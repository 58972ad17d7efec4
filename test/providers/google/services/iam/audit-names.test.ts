import { expect, test } from 'vitest';
import { auditNames } from '../../../../../src/providers/google/services/iam/audit-names.ts';
import { asset, namesInEntry, SHOP } from '../support/assets.ts';

const email = 'ci@shop.iam.gserviceaccount.com';
const ACCOUNT = `${SHOP}/serviceAccounts/${email}`;
const labels = { email_id: email };

test.each([
  ['DisableServiceAccount', 'projects/-/serviceAccounts/101', { labels }, ACCOUNT],
  ['CreateServiceAccount', SHOP, { payload: { response: { email } } }, ACCOUNT],
  ['DeleteServiceAccountKey', 'projects/-/serviceAccounts/101/keys/k', { labels }, `${ACCOUNT}/keys/k`],
  [
    'CreateServiceAccountKey',
    'projects/-/serviceAccounts/101',
    { labels, payload: { response: { name: 'a/keys/k' } } },
    `${ACCOUNT}/keys/k`,
  ],
  ['CreateRole', SHOP, { labels: { role_name: `${SHOP}/roles/r` } }, `${SHOP}/roles/r`],
])('the entry of %s names its resource as the API does', (method, name, more, expected) => {
  expect(namesInEntry(auditNames, method, name, more)).toContain(expected);
});

test("an asset's unique id gives way to the account's address, where the search shows that", () => {
  const account = asset(`${SHOP}/serviceAccounts/101`, { attributes: { uniqueId: '101', email } });
  const keyOf = (id: string) =>
    asset(`${SHOP}/serviceAccounts/${id}/keys/k`, { type: 'iam.googleapis.com/ServiceAccountKey' });
  const names = [account, keyOf('101'), keyOf('102')].map((one) => auditNames.nameOfAsset?.(one, () => [account]));
  expect(names).toEqual([ACCOUNT, `${ACCOUNT}/keys/k`, `${SHOP}/serviceAccounts/102/keys/k`]);
});
