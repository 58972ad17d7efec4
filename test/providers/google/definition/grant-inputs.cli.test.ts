import { expect, it } from 'vitest';
import { ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { grant } from '../../../support/cloud/playbooks.ts';
import { CONDITION } from '../support/shared-policy.ts';

const TEAM = 'group:team@example.com';

it.concurrent('invalid grants are refused offline: a condition on a basic role, allUsers on a project, a malformed member', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [
      grant('basic', { organization: ORG, role: 'roles/owner', member: TEAM, condition: CONDITION }),
      grant('everyone', { project_id: 'acme-web', role: 'roles/viewer', member: 'allUsers' }),
      grant('malformed', { organization: ORG, role: 'roles/viewer', member: 'team@example.com' }),
    ],
  });
  const { code, failure } = await cloud.fail(['plan', 'playbook.yaml', '--offline']);
  expect(code).toBe(3);
  const errors = failure.diagnostics.filter(({ severity }) => severity === 'error');
  expect(errors.map(({ address, code: name }) => [address, name]).sort()).toEqual([
    ['basic', 'INVALID_VALUE'],
    ['everyone', 'INVALID_VALUE'],
    ['malformed', 'INVALID_VALUE'],
  ]);
});
