import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  hasMemberWildcard,
  memberProblem,
  normalizeMember,
  removableMemberProblem,
  sameMember,
} from '../../../../src/providers/google/iam/members.ts';
import { limitsOf } from '../../../../src/providers/google/services/cloudresourcemanager/binding.ts';

describe('normalizeMember', () => {
  test.each([
    ['user:Bob@Example.COM', 'user:bob@example.com'],
    ['serviceAccount:P.svc.id.goog[NS/ksa]', 'serviceAccount:p.svc.id.goog[ns/ksa]'],
    ['domain:Example.com', 'domain:example.com'],
    ['allUsers', 'allUsers'],
    ['allAuthenticatedUsers', 'allAuthenticatedUsers'],
    ['principal://iam.googleapis.com/Pools/P/subject/S', 'principal://iam.googleapis.com/Pools/P/subject/S'],
    ['principalSet://iam.googleapis.com/Pools/*', 'principalSet://iam.googleapis.com/Pools/*'],
    ['deleted:user:Bob@x.com?uid=12', 'deleted:user:bob@x.com?uid=12'],
    ['deleted:principal://IAM/Subject', 'deleted:principal://IAM/Subject'],
  ])('%s is %s', (member, normal) => {
    expect(normalizeMember(member)).toBe(normal);
  });

  const member = fc
    .tuple(fc.constantFrom('user', 'group', 'serviceAccount', 'domain', 'principal', 'deleted:user'), fc.string())
    .map(([prefix, value]) => `${prefix}:${value}`);

  test('is idempotent, and its result is the same member', async () => {
    await fc.assert(
      fc.property(member, (text) => {
        const normal = normalizeMember(text);
        expect(normalizeMember(normal)).toBe(normal);
        expect(sameMember(text, normal)).toBe(true);
      }),
    );
  });

  test('never merges two principals that differ in case', async () => {
    await fc.assert(
      fc.property(fc.string(), (value) => {
        expect(normalizeMember(`principal:${value}`)).toBe(`principal:${value}`);
      }),
    );
  });

  test('keeps the type prefix apart', async () => {
    await fc.assert(
      fc.property(fc.emailAddress(), (address) => {
        expect(sameMember(`user:${address}`, `group:${address}`)).toBe(false);
      }),
    );
  });
});

describe('members that can be granted a role', () => {
  test.each([
    'user:a@example.com',
    "user:Ada.O'Neil+cloud_1@Mail.Example.CO.UK",
    'user:ada@b\u00fccher.example',
    'user:ada@xn--bcher-kva.example',
    'group:a@example.com',
    'serviceAccount:555@cloudservices.gserviceaccount.com',
    'serviceAccount:sa@example.com.p.iam.gserviceaccount.com',
    'serviceAccount:P.svc.id.goog[NS/ksa]',
    'domain:Sub.Example.com',
    'principal://iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/p/subject/repo:o/r:ref:refs/heads/x',
    'principalHierarchy://anything',
    'serviceAccount:sa@p.iam.gserviceaccount.com',
    'serviceAccount:p.svc.id.goog[ns/ksa]',
    'domain:example.com',
    'principal://iam.googleapis.com/locations/global/workforcePools/p/subject/s',
    'principalSet://iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/p/*',
  ])('%s', (member) => {
    expect(memberProblem(member, limitsOf('projects/p'))).toBeNull();
  });

  test.each([
    ['allUsers', 'projects/p'],
    ['allAuthenticatedUsers', 'projects/p'],
    ['deleted:user:a@example.com?uid=1', 'organizations/1'],
    ['projectOwner:p', 'projects/p'],
    ['User:a@example.com', 'organizations/1'],
    ['serviceaccount:sa@p.iam.gserviceaccount.com', 'organizations/1'],
    ['a@example.com', 'organizations/1'],
    ['user:', 'organizations/1'],
    ['user:nomail', 'projects/p'],
    ['user:a b@c.d', 'projects/p'],
    ['user:a@b@c.d', 'projects/p'],
    ['user:@c.d', 'projects/p'],
    ['user:a@', 'projects/p'],
    ['user:a@c.d\n', 'projects/p'],
    ['group:team', 'folders/1'],
    ['group: team@example.com', 'folders/1'],
    ['serviceAccount:sa', 'billingAccounts/A'],
    ['serviceAccount:p.svc.id.goog[ns]', 'projects/p'],
    ['domain:bob@example.com', 'organizations/1'],
    ['domain:example .com', 'organizations/1'],
    ['user:sa@p.iam.gserviceaccount.com', 'organizations/1'],
    ['user:team@googlegroups.com', 'organizations/1'],
  ] as const)('%s is refused on %s', (member, holder) => {
    expect(memberProblem(member, limitsOf(holder))).toMatchObject({ certain: true });
  });

  test.each([
    'user:bob@localhost',
    'user:bob@example..com',
    'user:bob@-example.com',
    'user:<bob>@example.com',
    'serviceAccount:bob@example.com',
    'domain:example',
    'domain:.example.com',
    'domain:*.example.com',
    'principal:x',
  ])('%s breaks a format', (member) => {
    expect(memberProblem(member, limitsOf('organizations/1'))).toMatchObject({ certain: false });
  });

  test('allUsers may stand on other resources than projects', () => {
    expect(memberProblem('allUsers', limitsOf('organizations/1'))).toBeNull();
  });

  test('names the prefix that was meant', () => {
    expect(memberProblem('serviceaccount:x@p.iam.gserviceaccount.com', limitsOf('projects/p'))?.hint).toBe(
      'Write serviceAccount:x@p.iam.gserviceaccount.com.',
    );
    expect(memberProblem('user:sa@p.iam.gserviceaccount.com', limitsOf('projects/p'))?.hint).toBe(
      'Write serviceAccount:sa@p.iam.gserviceaccount.com.',
    );
  });
});

test.each([
  ['user:*@example.com', true],
  ['principalSet://iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/p/*', false],
  ['principalSet://iam.googleapis.com/*/p/*', true],
  ['deleted:user:a@example.com?uid=12', false],
  ['deleted:user:a?@example.com?uid=12', true],
  ['serviceAccount:p.svc.id.goog[ns/ksa]', false],
  ['serviceAccount:p.svc.id.goog[*/ksa]', true],
])('%s as a pattern: %s', (member, isPattern) => {
  expect(hasMemberWildcard(member)).toBe(isPattern);
});

describe('members that can lose a role', () => {
  test.each([
    'deleted:user:a@example.com?uid=1',
    'deleted:serviceAccount:sa@p.iam.gserviceaccount.com?uid=1',
    'deleted:principal://iam.googleapis.com/locations/global/workforcePools/p/subject/s',
    'allUsers',
    'projectOwner:p',
    'user:a@example.com',
    'user:bob@localhost',
  ])('%s', (member) => {
    expect(removableMemberProblem(member)).toBeNull();
  });

  test.each([
    'a@example.com',
    'user:',
    'USER:a@example.com',
    'user:nomail',
    'group:a b@c.d',
    'deleted:user:a@example.com',
    'deleted:user:nomail?uid=1',
    'deleted:a@example.com?uid=1',
  ])('%s is not one', (member) => {
    expect(removableMemberProblem(member)).not.toBeNull();
  });
});

test.each([
  ['principalSet://iam.googleapis.com/my-pool/attribute.repository/acme/web', true],
  ['principal://iam.googleapis.com/projects/1/my-pool/subject/ci', true],
  ['principalSet://iam.googleapis.com/workforcePools/staff/*', true],
  ['principalSet://iam.googleapis.com/locations/global/workforcePools/staff/*', false],
  ['principal://iam.googleapis.com/projects/-/serviceAccounts/ci@acme-web.iam.gserviceaccount.com', false],
  ['principalSet://cloudresourcemanager.googleapis.com/projects/1/type/ServiceAccount', false],
])('%s is too short: %s', (member, isShort) => {
  expect(memberProblem(member, {})).toEqual(
    isShort ? expect.objectContaining({ detail: expect.stringContaining('full form') }) : null,
  );
});
