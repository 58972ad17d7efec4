import { expect, test } from 'vitest';
import type { Json } from '../../../../../src/core/values/value.ts';
import { policies } from '../../../../../src/providers/google/services/iam/policies.ts';

const call = (name: string, ...values: Json[]) => policies.functions?.[name]?.(...values);
const hasType = (member: string, type: string) => call('MemberTypeMatches', member, [`iam.googleapis.com/${type}`]);
const POOL = 'iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/ci';

test.each([
  ['RoleNameMatches', 'roles/owner', 'roles/owner', 'roles/own'],
  ['RoleNameStartsWith', 'roles/iam.admin', 'roles/iam.', 'iam.'],
  ['RoleNameEndsWith', 'roles/iam.admin', '.admin', '.Admin'],
  ['RoleNameContains', 'roles/iam.admin', 'iam', 'run'],
  ['MemberSubjectMatches', 'user:Eve@acme.example', 'user:eve@acme.example', 'eve@acme.example'],
  [
    'MemberSubjectStartsWith',
    `principal://${POOL}/subject/Job`,
    `principal://${POOL}/subject/J`,
    `principal://${POOL}/subject/j`,
  ],
  ['MemberSubjectEndsWith', 'domain:ACME.example', ':acme.example', ':acme'],
])('%s of %s holds for %s, and not for %s', (name, text, fitting, other) => {
  expect([call(name, text, [other, fitting]), call(name, text, [other])]).toEqual([true, false]);
  expect(() => call(name, text, fitting)).toThrow('a list of strings');
});

test.each([
  ['allAuthenticatedUsers', 'PublicPrincipals'],
  ['user:eve@GMAIL.com', 'ConsumerPrincipal'],
  ['group:fans@googlegroups.com', 'ConsumerGroup'],
  ['group:web@acme.example', 'WorkspaceGroup'],
  ['domain:acme.example', 'Domain'],
  ['projectEditor:shop', 'ProjectRoleReference'],
  [`principalSet://${POOL}/*`, 'WorkloadPoolPrincipalSet'],
  ['principal://iam.googleapis.com/locations/global/workforcePools/staff/subject/ann', 'WorkforcePoolPrincipal'],
  ['serviceAccount:ci@shop.iam.gserviceaccount.com', 'ServiceAccount'],
  ['serviceAccount:service-1@gcp-sa-pubsub.iam.gserviceaccount.com', 'ServiceAgent'],
])('%s has the type %s', (member, type) => {
  expect([hasType(member, type), hasType(member, 'WorkspacePrincipal')]).toEqual([true, false]);
});

test("a question that only Google's directory can answer fails", () => {
  expect(() => hasType('user:ann@acme.example', 'WorkspacePrincipal')).toThrow('directory');
  expect(() => hasType('serviceAccount:service-1@partner.iam.gserviceaccount.com', 'ServiceAgent')).toThrow(
    'directory',
  );
  expect(() => call('MemberInPrincipalSet', 'user:ann@acme.example', [])).toThrow('directory');
  expect(call('MemberInPrincipalSet', 'allUsers', [])).toBe(false);
});
