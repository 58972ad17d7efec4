import { expect, test } from 'vitest';
import { accessOfAclStep, grantOfAcl, LISTS_ACL } from '../../../../../src/providers/google/services/storage/acl.ts';

test.each([
  ['user-ann@acme.example', 'OWNER', 'user:ann@acme.example', 'Owner'],
  ['user-ci@shop.iam.gserviceaccount.com', 'WRITER', 'serviceAccount:ci@shop.iam.gserviceaccount.com', 'Writer'],
  ['group-web-team@acme.example', 'READER', 'group:web-team@acme.example', 'Reader'],
  ['domain-acme.example', 'READER', 'domain:acme.example', 'Reader'],
  ['allUsers', 'READER', 'allUsers', 'Reader'],
])('the entry of %s as %s is a grant of a legacy role', (entity, role, member, legacy) => {
  expect(grantOfAcl({ entity, role })).toEqual({
    role: `roles/storage.legacyBucket${legacy}`,
    member,
    condition: null,
  });
});

test("an entry's own step gives the same access as the entry in its bucket's list", () => {
  const access = accessOfAclStep({ name: 'b/assets/acl/allUsers', role: 'READER' });
  expect(access).toMatchObject([{ member: 'allUsers' }]);
  expect(access).toEqual(LISTS_ACL.accessIn({ name: 'b/assets', acl: [{ entity: 'allUsers', role: 'READER' }] }));
});
