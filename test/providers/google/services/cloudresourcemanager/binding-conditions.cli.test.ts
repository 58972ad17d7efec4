import { expect, test } from 'vitest';
import { openStacks } from '../../../../support/cloud/stacks.ts';

test('the removal of a grant that is gone warns if the member has the role under another condition', async () => {
  const stacks = await openStacks();
  const grant = { project_id: 'acme-dev', role: 'roles/storage.admin', member: 'user:ann@acme.example' };
  const condition = { title: 'Until 2031', expression: 'request.time < timestamp("2031-01-01T00:00:00Z")' };
  const action = (verb: string) => `google.cloudresourcemanager.projects.iam.${verb}_binding`;
  const removal = { step: 'ann', action: action('remove'), input: grant };
  stacks.writeWorkflow([removal]);
  expect((await stacks.cloud.json('plan --stack dev')).steps).toMatchObject([{ change: 'none', diagnostics: [] }]);
  stacks.writeWorkflow([{ step: 'ann', action: action('ensure'), input: { ...grant, condition } }]);
  await stacks.confirmFlat('apply --stack prod');
  stacks.writeWorkflow([removal]);
  const { steps } = await stacks.cloud.json('plan --stack dev');
  expect(steps).toMatchObject([{ change: 'none', diagnostics: [{ code: 'ROLE_REMAINS' }] }]);
});

test("the removal of a grant is blocked if it misses the member's role only by its case", async () => {
  const stacks = await openStacks();
  const step = (verb: string, role: string) => ({
    step: 'ann',
    action: `google.cloudresourcemanager.projects.iam.${verb}_binding`,
    input: { project_id: 'acme-dev', role, member: 'user:ann@acme.example' },
  });
  const planOf = async (role: string) => {
    stacks.writeWorkflow([step('remove', role)]);
    return JSON.parse((await stacks.cloud.run(['plan', '--stack', 'prod', '--format', 'json'])).stdout).steps[0];
  };
  stacks.writeWorkflow([step('ensure', 'roles/storage.objectAdmin')]);
  await stacks.confirmFlat('apply --stack prod');
  expect(await planOf('roles/storage.objectadmin')).toMatchObject({
    change: 'blocked',
    diagnostics: expect.arrayContaining([expect.objectContaining({ code: 'ROLE_REMAINS', severity: 'error' })]),
  });
  expect(await planOf('roles/storage.objectAdmin')).toMatchObject({ change: 'delete' });
});
