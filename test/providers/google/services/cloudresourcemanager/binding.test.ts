import { expect, it } from 'vitest';
import { ORG } from '../../../../support/cloud/google.ts';
import { linked, stepOf } from '../../support/steps.ts';

it.each([
  ['principalSet', 'acme-ci', 'ci/*', 'project number'],
  ['principalSet', '1', 'ci', 'full form'],
  ['principal', '1', 'ci/attribute.repository/a/b', 'full form'],
  ['principalSet', '1', 'ci/providers/github/*', 'full form'],
])('refuses the pool member %s %s %s', (prefix, id, rest, detail) => {
  const member = `${prefix}://iam.googleapis.com/projects/${id}/locations/global/workloadIdentityPools/${rest}`;
  const step = stepOf('g', 'cloudresourcemanager.organizations.iam.ensure_binding', {
    organization: ORG,
    role: 'roles/browser',
    member,
  });
  expect(linked([step]).diagnostics).toMatchObject([{ severity: 'error', detail: expect.stringContaining(detail) }]);
});

it('warns of a condition on a billing account', () => {
  const step = stepOf('g', 'cloudbilling.billing_accounts.iam.ensure_binding', {
    billing_account: '0A1B2C-3D4E5F-6A7B8C',
    role: 'roles/billing.user',
    member: 'user:a@example.com',
    condition: { title: 't', expression: 'true' },
  });
  expect(linked([step]).diagnostics).toMatchObject([{ code: 'DOUBTFUL_VALUE', severity: 'warning' }]);
});
