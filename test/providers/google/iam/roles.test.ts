import { expect, test } from 'vitest';
import { policySetters, unknownRole } from '../../../../src/providers/google/iam/roles.ts';
import { ok, refusal, scripted } from '../support/scripted.ts';

const CUSTOM = 'projects/p/roles/keeper';
const SETTER = { includedPermissions: ['resourcemanager.projects.setIamPolicy'] };

test.each([
  ['projects/p', 'roles/owner', true],
  ['projects/p', 'roles/admin', true],
  ['projects/p', 'roles/resourcemanager.projectIamAdmin', true],
  ['projects/p', 'roles/editor', false],
  ['organizations/1', 'roles/resourcemanager.projectIamAdmin', false],
  ['billingAccounts/0A', 'roles/billing.admin', true],
  ['//pubsub.googleapis.com/projects/p/topics/t', 'roles/pubsub.admin', true],
  ['//pubsub.googleapis.com/projects/p/topics/t', 'roles/pubsub.editor', false],
  ['//bigtableadmin.googleapis.com/projects/p/instances/i', 'roles/bigtable.admin', true],
])('whether the policy of %s can be set by %s', async (resource, role, sets) => {
  expect((await policySetters(resource, [role], scripted([]).reads))(role)).toBe(sets);
});

test.each([
  ['has the permission', ok(SETTER), true],
  ['has it for folders', ok({ includedPermissions: ['resourcemanager.folders.setIamPolicy'] }), false],
  ['is disabled', ok({ ...SETTER, stage: 'DISABLED' }), false],
  ['is deleted', ok({ ...SETTER, deleted: true }), false],
  ['does not exist', refusal(404), false],
  ["can't be read", refusal(403), null],
])("whether a project's policy can be set by a custom role that %s", async (_, answer, sets) => {
  expect((await policySetters('projects/p', [CUSTOM], scripted([answer]).reads))(CUSTOM)).toBe(sets);
});

test('a custom role whose fields are given is not read', async () => {
  const sets = await policySetters('projects/p', [CUSTOM], scripted([]).reads, new Map([[CUSTOM, SETTER]]));
  expect(sets(CUSTOM)).toBe(true);
});

test.each([
  ['roles/viewer', [], []],
  ['roles/writer', [], []],
  ['roles/brandNew', ['roles/brandNew'], []],
  [CUSTOM, [], [ok()]],
  [CUSTOM, [], [refusal(403)]],
])("%s gets no warning, as it is Google's, is granted, or may exist (%#)", async (role, granted, script) => {
  expect(await unknownRole(role, granted, scripted(script).reads)).toBeNull();
});

test.each([
  ['roles/Viewer', 'Write roles/viewer'],
  ['roles/veiwer', "Check the role's name"],
  [CUSTOM, "Check the role's name"],
])('%s covers nothing: %s', async (role, hint) => {
  expect(await unknownRole(role, [], scripted([refusal(404)]).reads)).toMatchObject({
    code: 'COVERS_NOTHING',
    hint: expect.stringContaining(hint),
  });
});
