import { expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const DENIALS = 'policies/cloudresourcemanager.googleapis.com%2Ffolders%2F1/denypolicies';

it.each([
  ['iam.policies.denypolicies.ensure', { name: `${DENIALS}/d` }, `/v2/${DENIALS}?policyId=d`],
  ['dataflow.jobs.ensure', { name: `${PROJECT}/jobs/j` }, `/v1b3/${PROJECT}/jobs`],
  [
    'sqladmin.instances.users.describe',
    { name: `${PROJECT}/instances/i/users/u`, host: 'office' },
    `/v1/${PROJECT}/instances/i/users/u?host=office`,
  ],
])('plans the request of %s', async (action, input, path) => {
  const cloud = await openProject();
  cloud.write({ steps: [google('it', action, input)] });
  const { plan } = await cloud.plan('--offline');
  expect(stepAt(plan, 'it').would_call).toMatchObject([{ url: cloud.emulator.url + path }]);
});
