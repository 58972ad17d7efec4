import { expect, test } from 'vitest';
import { openAny, refused, status } from '../support.ts';

const OWNER = [{ name: 'MEMBER' }, { name: 'OWNER' }];

async function withGroup() {
  const api = (await openAny())('cloudidentity', 'v1');
  const group = async (id: string) =>
    (await api('POST groups', { parent: 'customers/C1', groupKey: { id } })).response.name;
  const name = await group('web@acme.example');
  const add = (id: string, roles?: object) => api(`POST ${name}/memberships`, { preferredMemberKey: { id }, roles });
  return { api, group, add };
}

test("a group has each member once, and knows the member's type", async () => {
  const { group, add } = await withGroup();
  await group('ops@acme.example');
  const types = {
    'ann@acme.example': 'USER',
    'ops@acme.example': 'GROUP',
    'ci@a.iam.gserviceaccount.com': 'SERVICE_ACCOUNT',
  };
  for (const [id, type] of Object.entries(types))
    expect((await add(id)).response).toMatchObject({ type, roles: [{ name: 'MEMBER' }] });
  expect(await add('ANN@acme.example')).toEqual(refused('already exists'));
});

test('roles change through their own method, which never removes MEMBER', async () => {
  const { api, add } = await withGroup();
  const { name } = (await add('ann@acme.example', OWNER)).response;
  const modify = (body: object) => api(`POST ${name}:modifyMembershipRoles`, body);
  expect(await modify({ removeRoles: ['MEMBER'] })).toEqual(status(400));
  expect(await modify({ removeRoles: ['OWNER'], updateRolesParams: [{ membershipRole: OWNER[0] }] })).toEqual(
    status(400),
  );
  const { membership } = await modify({ removeRoles: ['OWNER'], addRoles: [{ name: 'MANAGER' }] });
  expect(membership.roles).toEqual([{ name: 'MEMBER' }, { name: 'MANAGER' }]);
});
