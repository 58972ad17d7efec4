import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, openCloudInside, stepAt } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';

it.concurrent('refuses to remove the last grant that can set the policy, unless the caller allows it', async () => {
  const admin = { role: 'roles/resourcemanager.organizationAdmin', members: ['user:me@example.com'] };
  const cloud = await openCloudInside({ seed: { policies: [{ resource: ORG, policy: { bindings: [admin] } }] } });
  cloud.write({
    steps: [
      google('gone', 'cloudresourcemanager.organizations.iam.remove_binding', {
        organization: ORG,
        role: admin.role,
        member: 'user:me@example.com',
      }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'gone').change).toBe('blocked');
  expect(codesOf(stepAt(plan, 'gone').diagnostics)).toContain('SELF_LOCKOUT');
  const applied = await cloud.apply(plan.digest);
  expectExit(applied, 5);
  expect(cloud.writes).toEqual([]);
  const allowed = await cloud.converge('--allow-self-lockout');
  expectExit(allowed, 0);
  expect(cloud.policyOf(ORG)?.bindings).toEqual([]);
});
