import { expect, it } from 'vitest';
import { applied, merging } from '../../support/merging.ts';

it("adds a member's roles, removes others, and changes an expiry, each in a request", async () => {
  const member = (expireTime: string) => ({ name: 'MEMBER', expiryDetail: { expireTime } });
  const live = { roles: [member('2200-01-01T00:00:00Z'), { name: 'OWNER' }] };
  const declared = { roles: [member('2300-01-01T00:00:00Z'), { name: 'MANAGER' }] };
  const { sent } = await merging('cloudidentity.groups.memberships', declared, live, applied(live));
  expect(sent).toMatchObject([
    {
      path: 'v1/groups/p/memberships/p:modifyMembershipRoles',
      body: { addRoles: [{ name: 'MANAGER' }], removeRoles: [] },
    },
    { body: { addRoles: [], removeRoles: ['OWNER'] } },
    { body: { updateRolesParams: [{ membershipRole: declared.roles[0] }] } },
  ]);
});
