import { expect, test } from 'vitest';
import { primaryAddress } from '../../../../src/emulator/google/iam/identities.ts';
import { openAny, P } from '../store/support.ts';

test('an alias gives its primary address, whatever its case', () => {
  const knobs = { addressAliases: ['ann@old.example=ann@acme.example'] };
  expect(['Ann@old.example', 'bob@old.example'].map((one) => primaryAddress(one, knobs))).toEqual([
    'ann@acme.example',
    'bob@old.example',
  ]);
});

test("a deleted account's grants take the `deleted:` form, and a new account of its name gets none", async () => {
  const api = await openAny();
  const [iam, crm, bigquery] = [
    api('iam', `v1/${P}`),
    api('cloudresourcemanager', 'v3'),
    api('bigquery', `bigquery/v2/${P}`),
  ];
  const create = () => iam('POST serviceAccounts', { accountId: 'deploy' });
  const { email, uniqueId } = await create();
  await crm(`POST ${P}:setIamPolicy`, {
    policy: { bindings: [{ role: 'roles/viewer', members: [`serviceAccount:${email}`] }] },
  });
  await bigquery('POST datasets', {
    datasetReference: { datasetId: 'd' },
    access: [{ role: 'OWNER', userByEmail: email }],
  });
  await iam(`DELETE serviceAccounts/${email}`);
  await create();
  const deleted = `deleted:serviceAccount:${email}?uid=${uniqueId}`;
  expect((await crm(`POST ${P}:getIamPolicy`, {})).bindings).toEqual([{ role: 'roles/viewer', members: [deleted] }]);
  expect((await bigquery('GET datasets/d')).access).toEqual([{ role: 'OWNER', iamMember: deleted }]);
});
