import { expect, test } from 'vitest';
import type { ValueObject } from '../../../../src/core/values/value.ts';
import { declared, stepOf } from '../support/steps.ts';

const [role, member] = ['roles/viewer', 'user:ann@acme.example'];
const grant = (input: ValueObject) =>
  declared(stepOf('it', 'cloudresourcemanager.projects.iam.ensure_binding', { project_id: 'acme-shop', ...input }));

test('an authoritative grant covers its role or the whole policy, and stays a grant', () => {
  const owned = { urn: expect.any(String), action: { kind: 'ensure' } };
  expect(grant({ role, member, authoritative: 'roles' })).toMatchObject({ ...owned, authority: { role } });
  expect(grant({ role, member, authoritative: 'policy' })).toMatchObject({ ...owned, authority: { role: null } });
  expect(grant({ role, member }).authority).toBeUndefined();
});

test.each<[ValueObject, string | null]>([
  [{ authoritative: 'roles', role }, role],
  [{ authoritative: 'policy' }, null],
])('a step with %j and no member is a read, which nobody owns', (input, covered) => {
  expect(grant({ ...input, member: [] })).toMatchObject({
    authority: { role: covered },
    urn: null,
    batchKey: null,
    action: { kind: 'read', isGrant: false },
  });
});
