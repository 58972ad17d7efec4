import { expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { asUserUpdate } from '../../../../../src/providers/google/services/sqladmin/user-update.ts';

const PUT = { service: 'sqladmin.googleapis.com', method: 'PUT', path: 'v1/projects/p/instances/i/users' } as const;
const completed = (body: JsonObject, changed: JsonObject) =>
  asUserUpdate({ ...PUT, body }, body, { live: changed, changed });

it.each<[string, string[], string[], object]>([
  ['databaseRoles', ['a'], ['a', 'b'], { databaseRoles: ['a', 'b'] }],
  ['databaseRoles', ['a', 'b'], ['b'], { databaseRoles: ['b'], revokeExistingRoles: 'true' }],
  ['databaseRoles', ['a'], [], { revokeExistingRoles: 'true' }],
  ['serverRoles', ['a'], ['b'], { serverRoles: ['b'], revokeExistingServerRoles: 'true' }],
])('sends %s that go from %j to %j as the query %j', (field, before, after, query) => {
  expect(completed({ [field]: after }, { [field]: before }).query).toEqual(query);
});

it('puts no unchanged roles into the query', () => {
  expect(completed({ databaseRoles: ['a'], password: 'new' }, { password: null }).query).toEqual({});
});

it('sends the value that clears a field, because Google keeps a field that the body lacks', () => {
  const changed = { passwordPolicy: { allowedFailedAttempts: 3 }, dualPasswordType: 'DUAL_PASSWORD' };
  expect(completed({}, changed).body).toEqual({ passwordPolicy: {}, dualPasswordType: 'NO_DUAL_PASSWORD' });
});
