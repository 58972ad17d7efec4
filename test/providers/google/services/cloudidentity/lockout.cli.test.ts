import { expect, test } from 'vitest';
import { ORG, type Planned } from '../../../../support/cloud/google.ts';
import { confirmed } from '../../../../support/cloud/ownership.ts';
import { grant } from '../../../../support/cloud/playbooks.ts';
import {
  at,
  browser,
  changes,
  group,
  joinByHand,
  member,
  membersOf,
  openGroups,
} from '../../../../support/scenes/groups.ts';

const admin = (step: string, principal: string) =>
  grant(step, { organization: ORG, role: 'roles/resourcemanager.organizationAdmin', member: principal });
const admins = (input = {}) => group('admins', input, { protect: false });
const [ADMIN, ANN] = [admin('admin', `group:${at('admins')}`), member('ann', 'admins')];

const lockouts = ({ plan }: Planned) =>
  plan.steps.flatMap(({ diagnostics }) => diagnostics.filter(({ code }) => code === 'SELF_LOCKOUT'));

test("the last administrators' group keeps its members when a prune or a destroy is refused", async () => {
  const cloud = await openGroups([admins(), ANN, ADMIN]);
  await confirmed(cloud, 'destroy', 'playbook.yaml');
  cloud.declare([browser('other', `user:${at('bo')}`)]);
  await cloud.converge('--prune');
  expect(membersOf(cloud, 'admins')).toEqual(['ann']);
  cloud.declare([admin('heir', `user:${at('bo')}`)]);
  await cloud.applied('--prune');
  expect(membersOf(cloud, 'admins')).toEqual([]);
});

test.each([
  ['a prune', {}, ['--prune']],
  ['an authoritative step', { authoritative: true }, []],
])("%s that empties the last administrators' group gets a warning", async (_, input, flags) => {
  const cloud = await openGroups([admins(), ANN, ADMIN]);
  const planOf = (...more: readonly (typeof ANN)[]) => {
    cloud.declare([admins(input), ADMIN, ...more]);
    return cloud.plan(...flags);
  };
  const emptied = await planOf();
  expect(changes(emptied)).toEqual([expect.stringMatching(/^delete /)]);
  expect(lockouts(emptied)).toMatchObject([{ severity: 'warning', detail: expect.stringContaining('no member') }]);
  expect(lockouts(await planOf(member('bo', 'admins')))).toEqual([]);
  expect(lockouts(await planOf(admin('heir', `user:${at('bo')}`)))).toEqual([]);
  await joinByHand(cloud, 'eve', 'admins');
  expect(lockouts(await planOf())).toHaveLength('authoritative' in input ? 2 : 0);
});
