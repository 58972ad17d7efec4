import { expect, test } from 'vitest';
import { project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

const GRANT = { project, role: 'roles/viewer', member: 'user:ann@acme.example' };
const grant = (name: string, values = {}) => resource(`project_iam_member.${name}`, { ...GRANT, ...values });

test('a grant that a block in Terraform repeats is held', async () => {
  const invalid = grant('team[1]', { member: 'nobody' });
  const { held, removed } = await translate(state(grant('ann'), grant('team[0]'), invalid));
  expect([held, removed]).toEqual([['ann'], ['google_folder.top']]);
});

test('a resource does not leave Terraform while the step of its grant is held', async () => {
  const members = [GRANT.member, 'user:bo@acme.example'];
  const all = resource('project_iam_binding.all', { project, role: GRANT.role, members });
  const { held, removed } = await translate(
    state(grant('team[0]'), grant('team[1]', { member: 'nobody' }), grant('ann'), all),
  );
  expect([held, removed]).toEqual([['team', 'all'], ['google_folder.top']]);
});
