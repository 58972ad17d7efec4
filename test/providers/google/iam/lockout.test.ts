import { expect, test } from 'vitest';
import { LockoutCheck } from '../../../../src/providers/google/iam/lockout.ts';
import type { Grant } from '../../../../src/providers/google/iam/policy.ts';
import type { Reads } from '../../../../src/providers/google/read-kit/cached-reads.ts';
import { cloudOf, ORG, operationOf, targetOf, writeAll } from '../support/cloud.ts';
import { declared, stepOf } from '../support/steps.ts';

const CALLER = 'deploy@acme.iam.gserviceaccount.com';
const PROJECT = 'projects/acme';
const BUCKET = '//storage.googleapis.com/projects/_/buckets/acme';
const TABLE = '//bigtableadmin.googleapis.com/projects/acme/instances/main/tables/orders';
const ANN = 'user:ann@acme.example';

const grant = (role: string, member = `serviceAccount:${CALLER}`, condition: Grant['condition'] = null) => ({
  role: `roles/${role}`,
  member,
  condition,
});

/** Predefined roles need no read. */
async function severityOf(lost: Grant, after: readonly Grant[], resource: string, isByAuthority: boolean) {
  const check = await LockoutCheck.of({ resource, lost: [lost], after }, { caller: CALLER } as Reads);
  return check.judge(lost, isByAuthority)?.severity ?? null;
}

const OWNERS = grant('owner', 'group:owners@acme.example');
const ORG_ADMIN = 'resourcemanager.organizationAdmin';
const PAM = 'serviceAccount:service-org-1@gcp-sa-pam.iam.gserviceaccount.com';

test.each([
  [ORG, ORG_ADMIN, grant('owner'), 'error'],
  [ORG, ORG_ADMIN, grant('iam.securityAdmin'), null],
  [ORG, ORG_ADMIN, grant(ORG_ADMIN, undefined, { title: 'a' }), 'error'],
  [ORG, ORG_ADMIN, grant(ORG_ADMIN, 'deleted:user:bo@acme.example?uid=1'), 'error'],
  [ORG, ORG_ADMIN, grant('privilegedaccessmanager.serviceAgent', PAM), 'error'],
  [ORG, 'owner', grant('viewer'), null],
  ['folders/1', 'resourcemanager.folderAdmin', grant('owner'), 'error'],
  ['folders/1', 'resourcemanager.folderAdmin', grant(ORG_ADMIN), null],
  ['billingAccounts/A', 'billing.admin', grant('owner'), 'error'],
  [PROJECT, 'owner', grant('editor'), 'error'],
  [PROJECT, 'owner', grant('admin'), null],
  [BUCKET, 'storage.admin', grant('viewer'), null],
])('on %s, the removal of the last %s beside %j gives %s', async (resource, role, other, expected) => {
  expect(await severityOf(grant(role, ANN), [other], resource, false)).toBe(expected);
});

test.each([
  ['its only role that sets the policy', grant('owner'), [OWNERS], PROJECT, 'error'],
  ['one of two such roles', grant('owner'), [grant('resourcemanager.projectIamAdmin')], PROJECT, null],
  [
    'its last such role without a condition',
    grant('owner'),
    [OWNERS, grant('iam.securityAdmin', undefined, { title: 'a' })],
    PROJECT,
    'error',
  ],
  ['a role that sets no policy', grant('editor'), [], PROJECT, null],
  [
    "its role as a bucket's administrator",
    grant('storage.admin'),
    [grant('storage.legacyObjectOwner')],
    BUCKET,
    'error',
  ],
  ["its role on a bucket's objects", grant('storage.legacyObjectOwner'), [], BUCKET, null],
  ['its role in an API with a longer host', grant('bigtable.admin'), [], TABLE, 'error'],
  ['a group that may be its last way in', OWNERS, [grant('owner', ANN)], PROJECT, 'warning'],
  ['a group, while it keeps a role itself', OWNERS, [grant('owner')], PROJECT, null],
  ["a person's role", grant('owner', ANN), [OWNERS], PROJECT, null],
])("judges the caller's lockout by the removal of %s", async (_, lost, others, resource, expected) => {
  expect(await severityOf(lost, others, resource, true)).toBe(expected);
});

test("the plan and the writer both refuse the caller's own last grant, but only for an authoritative step", async () => {
  const { role, member } = grant(ORG_ADMIN);
  const policy = { bindings: [{ role, members: [member, OWNERS.member] }] };
  const cloud = await cloudOf({ seed: { policies: [{ resource: ORG, policy }] } }, undefined, CALLER);
  const asked = declared(
    stepOf('out', 'cloudresourcemanager.organizations.iam.remove_binding', { organization: ORG, role, member }),
  );
  const byAuthority = { ...asked, isByAuthority: true };
  const session = cloud.provider.openSession();
  const review = (declaration: typeof asked) => {
    const write = { ...declaration, declaration, change: 'delete', live: null, isOwn: true } as const;
    return session.reviewAccess?.({ writes: [write], granted: () => [] });
  };
  expect(await review(asked)).toEqual([]);
  expect(await review(byAuthority)).toMatchObject([
    { why: { code: 'SELF_LOCKOUT', detail: expect.stringContaining('the caller') } },
  ]);
  const seen = await session.observe(targetOf(byAuthority));
  const write = (allowSelfLockout: boolean) =>
    writeAll(cloud, [operationOf(byAuthority, asked.desired, seen, 'delete', { allowSelfLockout })]);
  expect(await write(false)).toMatchObject([{ kind: 'failed', why: { code: 'SELF_LOCKOUT' } }]);
  expect(await write(true)).toMatchObject([{ kind: 'done' }]);
});
