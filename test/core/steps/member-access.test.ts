import { expect, test } from 'vitest';
import { type Access, accessBeyond, asGrant, typedMember } from '../../../src/core/steps/member-access.ts';

const ANN: Access = { member: 'ann', sort: 'person', role: 'viewer', resource: 'projects/web', urn: null };

test.each([
  ['person', 'user:ann'],
  ['group', 'group:ann'],
  ['account', 'serviceAccount:ann'],
  ['agent', 'serviceAccount:ann'],
  ['public', 'ann'],
] as const)('a policy writes a member of the sort %s as %s', (sort, written) => {
  expect(typedMember({ ...ANN, sort })).toBe(written);
});

test('only access that a step could grant is a grant', () => {
  const desired = { resource: 'projects/web', role: 'viewer', member: 'user:ann' };
  expect(asGrant({ ...ANN, urn: 'grant' })).toEqual({ urn: 'grant', aliases: [], desired });
  expect(asGrant(ANN)).toBeNull();
});

test('access is compared by its URN, and without one by its role, member and resource', () => {
  const others = [{ role: 'editor' }, { member: 'bo' }, { resource: 'projects/db' }].map((one) => ({ ...ANN, ...one }));
  expect(accessBeyond([ANN, ...others], [{ ...ANN }])).toEqual(others);
  expect(accessBeyond([{ ...ANN, urn: 'grant' }], [{ ...ANN, resource: 'projects/123', urn: 'grant' }])).toEqual([]);
});
