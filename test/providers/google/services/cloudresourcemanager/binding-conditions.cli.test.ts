import { expect, test } from 'vitest';
import { openStacks } from '../../../../support/cloud/stacks.ts';

test('the removal of a grant that is gone warns if the member has the role under another condition', async () => {
  const stacks = await openStacks();
  const grant = { project_id: 'acme-dev', role: 'roles/storage.admin', member: 'user:ann@acme.example' };
  const condition = { title: 'Until 2031', expression: 'request.time < timestamp("2031-01-01T00:00:00Z")' };
  const action = (verb: string) => `google.cloudresourcemanager.projects.iam.${verb}_binding`;
  const removal = { step: 'ann', action: action('remove'), input: grant };
  stacks.write([removal]);
  expect((await stacks.json('plan --stack dev')).steps).toMatchObject([{ change: 'none', diagnostics: [] }]);
  stacks.write([{ step: 'ann', action: action('ensure'), input: { ...grant, condition } }]);
  await stacks.confirm('apply --stack prod');
  stacks.write([removal]);
  const { steps } = await stacks.json('plan --stack dev');
  expect(steps).toMatchObject([{ change: 'none', diagnostics: [{ code: 'ROLE_REMAINS' }] }]);
});
