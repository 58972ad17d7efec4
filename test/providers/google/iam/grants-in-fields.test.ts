import { expect, test } from 'vitest';
import { fieldGrants, includesGrant } from '../../../../src/providers/google/iam/grants-in-fields.ts';

const grant = (role: string, more = {}) => ({
  member: 'ann',
  role,
  resource: null,
  condition: null,
  isPublic: false,
  ...more,
});

test('each entry with a role and a member is a grant, to the first member that is set', () => {
  const access = [
    { role: 'READER', user: 'ann', special: 'unused' },
    { role: 'WRITER', special: 'allAuthenticatedUsers' },
    { role: 'READER', view: {} },
    { user: 'bob' },
  ];
  expect(fieldGrants({ lists: ['access'], member: ['user', 'special'] }, { access })).toEqual([
    grant('READER'),
    grant('WRITER', { member: 'allAuthenticatedUsers', isPublic: true }),
  ]);
});

test('without lists, the resource itself is the grant', () => {
  expect(fieldGrants({ member: ['entity'] }, { entity: 'ann', role: 'OWNER' })).toEqual([grant('OWNER')]);
});

test.each([
  ['OWNER', 'READER', false, true],
  ['READER', 'WRITER', false, false],
  ['MANAGER', 'MEMBER', true, true],
  ['MANAGER', 'OWNER', true, false],
  ['OWNER', 'roles/viewer', false, false],
  ['roles/viewer', 'roles/viewer', false, true],
])('whether %s includes %s', (held, role, isMembership, includes) => {
  expect(includesGrant(grant(held), grant(role, { isMembership }))).toBe(includes);
});

test('a grant includes its conditional form, but not the reverse', () => {
  const [always, limited] = [grant('READER'), grant('READER', { condition: { expression: 'resource.name == "a"' } })];
  expect([includesGrant(always, limited), includesGrant(limited, always)]).toEqual([true, false]);
});
