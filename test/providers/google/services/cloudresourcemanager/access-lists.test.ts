import { expect, test } from 'vitest';
import { objectOf, textAt, unknownOf } from '../../../../../src/core/values/value.ts';
import { listingAccess } from '../../../../../src/providers/google/services/cloudresourcemanager/access-lists.ts';

const { accessIn, accessList } = listingAccess('acl', '//pubsub.googleapis.com/', (entry) => {
  const [role, member] = [textAt(objectOf(entry), 'role'), textAt(objectOf(entry), 'member')];
  return member === '' ? null : { role, member, condition: null };
});

const name = 'projects/shop/topics/orders';
const resource = `//pubsub.googleapis.com/${name}`;
const PUBLIC = { role: 'roles/viewer', member: 'allUsers' };
const LATER = unknownOf([{ address: 'other', path: 'resource.name' }]);

test("each entry that is a grant gives access to the list's own resource", () => {
  expect(accessIn({ name, acl: [PUBLIC, { view: 'sales' }] })).toMatchObject([{ resource, ...PUBLIC }]);
});

test('a list that only the create sends maintains no grant', () => {
  expect(accessIn({ name, acl: [PUBLIC], '@create_only': ['acl'] })).toEqual([]);
  expect(accessList.lateAccessIn({ name, acl: LATER, '@create_only': ['acl'] })).toEqual([]);
});

test.each([
  ['a known entry', [PUBLIC], []],
  ['an unknown member', [{ ...PUBLIC, member: LATER }], [{ resource, ...PUBLIC, member: LATER }]],
  ['an unknown role', [{ ...PUBLIC, role: LATER }], [{ resource, ...PUBLIC, role: LATER }]],
  ['an unknown list', LATER, [{ resource, role: LATER, member: LATER }]],
])('the access that is unknown until apply, for %s', (_, acl, late) => {
  expect(accessList.lateAccessIn({ name, acl })).toEqual(late);
});

test('a list is shared only if its step names that field', () => {
  expect([['acl'], ['other']].map((lists) => accessList.isShared({ '@shared_lists': lists }))).toEqual([true, false]);
});
