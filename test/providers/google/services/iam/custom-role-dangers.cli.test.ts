import { expect, test } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openEmptyShop, PROJECT } from '../../../../support/scenes/policies.ts';
import { grant, TOPICS } from '../../../../support/scenes/topics-and-grants.ts';

const role = (...includedPermissions: string[]) =>
  google('role', 'iam.roles.ensure', { project: PROJECT, name: 'lister', includedPermissions });

test('a wider role is named among many new grants, and is dangerous drift if somebody widens it', async () => {
  const cloud = await openEmptyShop();
  cloud.write({ steps: [role('storage.buckets.list')] });
  await cloud.converge();
  const grants = TOPICS.map((_, at) => grant(`team${at}`, 'roles/browser'));
  const includedPermissions = ['storage.buckets.list', 'storage.buckets.delete'];
  cloud.write({ steps: [role(...includedPermissions), ...grants] });
  const said = /its\s+holders\s+gain\s+storage\.buckets\.delete/;
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toMatch(said);
  await cloud.outOfBand('PATCH', `/v1/projects/${PROJECT}/roles/lister`, { includedPermissions });
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toMatch(said);
});

test('restoring a deleted role is a danger', async () => {
  const cloud = await openEmptyShop();
  const input = { project: PROJECT, name: 'lister', includedPermissions: ['storage.buckets.list'] };
  cloud.write({ steps: [google('role', 'iam.roles.ensure', input)] });
  await cloud.converge();
  await cloud.outOfBand('DELETE', `/v1/projects/${PROJECT}/roles/lister`);
  const { steps } = (await cloud.plan()).plan;
  expect(steps).toMatchObject([{ change: 'create', dangers: expect.arrayContaining(['role-gained']) }]);
});

const NAME = `projects/${PROJECT}/roles/lister`;
const SETS_POLICY = 'resourcemanager.projects.setIamPolicy';
const BROAD = /Owner or admin roles \(1\)/;

test.each([
  [SETS_POLICY, NAME, true],
  [SETS_POLICY, '{{ steps.role.resource.name }}', true],
  ['storage.objects.setIamPolicy', NAME, false],
  ['storage.buckets.list', NAME, false],
])('a grant of a new role with %s, written as %s, is an admin role: %s', async (permission, written, isBroad) => {
  const cloud = await openEmptyShop();
  cloud.write({ steps: [role(permission), grant('eve', written)] });
  const { code, stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect([code, BROAD.test(stdout)], stdout).toEqual([0, isBroad]);
});

test("a role that sets policies is an admin role in another stack's plan, and if somebody grants it by hand", async () => {
  const cloud = await openEmptyShop();
  cloud.declare([role(SETS_POLICY)]);
  await cloud.applied();
  cloud.declare([grant('eve', NAME)], { stack: 'team' }, 'team.yaml');
  expect((await cloud.run(['plan', 'team.yaml'])).stdout).toMatch(BROAD);
  const policy = { bindings: [{ role: NAME, members: ['user:eve@acme.example'] }] };
  await cloud.outOfBand('POST', `/v3/projects/${PROJECT}:setIamPolicy`, { policy });
  expect((await cloud.drift('--grants')).stdout).toContain('1 unmanaged grant (1 administrator)');
});
