import { expect, test } from 'vitest';
import { policies } from '../../../../../src/providers/google/services/storage/policies.ts';

const ANN = { entity: 'user-ann@acme.example', role: 'OWNER' };

test.each([
  ['storage.buckets', { predefinedAcl: 'publicReadWrite' }, { acl: [ANN, { entity: 'allUsers', role: 'WRITER' }] }],
  [
    'storage.buckets',
    { predefinedDefaultObjectAcl: 'publicRead' },
    { acl: [ANN], defaultObjectAcl: [{ entity: 'allUsers', role: 'READER' }] },
  ],
  ['storage.buckets', { predefinedAcl: 'private' }, { acl: [ANN] }],
  [
    'storage.buckets.objects',
    { predefinedAcl: 'authenticatedRead' },
    { acl: [ANN, { entity: 'allAuthenticatedUsers', role: 'READER' }] },
  ],
])('a condition on %s sees the public entries that %j stands for', (kind, options, fields) => {
  expect(policies.withOptions?.[kind]?.({ acl: [ANN] }, options)).toEqual(fields);
});
