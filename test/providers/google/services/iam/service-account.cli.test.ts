import { expect, it } from 'vitest';
import { google, grant } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject } from '../../../../support/cloud/resources.ts';
import { expectLifecycle } from '../../../../support/kind-lifecycle.ts';
import { declared, linked, stepOf } from '../../support/steps.ts';

const ENSURE = 'iam.serviceAccounts.ensure';
const EMAIL = 'deployer@acme-logs.iam.gserviceaccount.com';
const name = `projects/acme-logs/serviceAccounts/${EMAIL}`;

it('is created, planned again without a change, and destroyed', async () => {
  await expectLifecycle('service-account');
});

it.each([
  { name, displayName: 'CI' },
  { project: 'acme-logs', account_id: 'deployer', displayName: 'CI' },
  { project_id: 'acme-logs', accountId: 'deployer', display_name: 'CI' },
])('reads %j', (input) => {
  expect(declared(stepOf('sa', ENSURE, input))).toMatchObject({
    urn: `google:iam:serviceAccounts:${name}`,
    desired: { name, displayName: 'CI' },
  });
});

it.each([
  [{ project: 'acme-logs', account_id: 'ci' }, '6 to 30'],
  [{ name: 'projects/acme-logs/serviceAccounts/deployer' }, name],
])('refuses %j', (input, detail) => {
  expect(linked([stepOf('sa', ENSURE, input)]).diagnostics).toMatchObject([
    { detail: expect.stringContaining(detail) },
  ]);
});

it('is created before its grants, patched by mask, and disabled by its own method', async () => {
  const cloud = await openProject();
  const role = grant('g', { project_id: 'acme-logs', role: 'roles/browser', member: `serviceAccount:${EMAIL}` });
  const created = await applySteps(cloud, [role, google('sa', ENSURE, { name, displayName: 'CI' })]);
  expect(created.plan.steps.find(({ address }) => address === 'g')?.depends_on).toEqual(['sa']);
  expect(created.writes.map(({ body }) => body)).toContainEqual({
    accountId: 'deployer',
    serviceAccount: { displayName: 'CI' },
  });
  const { writes } = await applySteps(cloud, [role, google('sa', ENSURE, { name, displayName: 'CD', disabled: true })]);
  expect(writes.filter(({ path }) => !path.endsWith(':getIamPolicy'))).toMatchObject([
    { method: 'PATCH', body: { updateMask: 'displayName' } },
    { path: `/v1/${name}:disable` },
  ]);
});
