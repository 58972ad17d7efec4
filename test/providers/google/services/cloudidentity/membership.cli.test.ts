import { describe, expect, it } from 'vitest';
import { expectExit } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject } from '../../../../support/cloud/resources.ts';
import { planOf, pruneTo } from '../../support/edits.ts';

const UNPROTECTED = { protect: false };

const GROUP = google(
  'staff',
  'cloudidentity.groups.ensure',
  {
    parent: 'customers/C01',
    displayName: 'Staff',
    groupKey: { id: 'staff@acme.example' },
    labels: { 'cloudidentity.googleapis.com/groups.discussion_forum': '' },
  },
  { protect: false },
);

const member = (who: string, names: readonly string[], keys = {}) =>
  google(
    who,
    'cloudidentity.groups.memberships.ensure',
    {
      parent: '{{ steps.staff.resource.name }}',
      preferredMemberKey: { id: `${who}@acme.example` },
      roles: names.map((name) => ({ name })),
    },
    keys,
  );

const withRoles = (...names: string[]) => [GROUP, member('ada', names)];

it("updates a member's roles under the membership's first URN, and prunes it by that URN", async () => {
  const cloud = await openProject();
  await applySteps(cloud, withRoles('MEMBER', 'OWNER'));
  const urn = (await cloud.plan()).plan.steps[1]?.urn;
  const { plan, writes } = await applySteps(cloud, withRoles('MEMBER', 'MANAGER'), { prune: true });
  expect(plan.steps).toMatchObject([{ change: 'none' }, { change: 'update', urn }]);
  expect(writes).toMatchObject([{ body: { addRoles: [{ name: 'MANAGER' }] } }, { body: { removeRoles: ['OWNER'] } }]);
  const pruned = await applySteps(cloud, [GROUP], { prune: true });
  expect(pruned.plan.steps).toContainEqual(expect.objectContaining({ change: 'delete', urn }));
  expect(pruned.writes.filter(({ path }) => !path.endsWith(':getIamPolicy'))).toMatchObject([{ method: 'DELETE' }]);
});

it('destroys a membership whose edit was never applied', async () => {
  const cloud = await openProject();
  await applySteps(cloud, withRoles('MEMBER'));
  cloud.write({ steps: withRoles('MEMBER', 'OWNER'), defaults: { stack: 'prod' } });
  const destroy = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  expectExit(destroy, 0);
  expect(JSON.parse(destroy.stdout).steps).toMatchObject([
    { address: 'ada', change: 'delete', held: null },
    { address: 'staff' },
  ]);
});

it('prunes a membership beside a protected one of the same group', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [...withRoles('MEMBER'), member('bob', ['MEMBER'], { protect: true })]);
  cloud.write({ steps: [GROUP], defaults: { stack: 'prod' } });
  const { plan } = await cloud.plan('--prune');
  const going = plan.steps.filter(({ change, held }) => change === 'delete' && held === null);
  expect(going).toMatchObject([{ input: { preferredMemberKey: { id: 'ada@acme.example' } } }]);
});

describe('Cloud Identity', () => {
  const team = google(
    'team',
    'cloudidentity.groups.ensure',
    { parent: 'customers/C01234567', groupKey: { id: 'team@acme.example' }, displayName: 'Team' },
    UNPROTECTED,
  );
  const ann = (...roles: string[]) =>
    google('ann', 'cloudidentity.groups.memberships.ensure', {
      parent: '{{ steps.team.resource.name }}',
      preferredMemberKey: { id: 'ann@acme.example' },
      ...(roles.length > 0 && { roles: roles.map((name) => ({ name })) }),
    });

  it('creates a group without an owner, and always sends and keeps the role MEMBER', async () => {
    const cloud = await openProject();
    expect((await applySteps(cloud, [team, ann()])).writes).toMatchObject([
      { query: { initialGroupConfig: ['EMPTY'] } },
      { body: { roles: [{ name: 'MEMBER' }] } },
    ]);
    await applySteps(cloud, [team, ann('OWNER')]);
    expect((await applySteps(cloud, [team, ann('MANAGER')])).writes.map(({ body }) => body)).toEqual([
      { addRoles: [{ name: 'MANAGER' }], removeRoles: [] },
      { addRoles: [], removeRoles: ['OWNER'] },
    ]);
    const { ended, writes } = await pruneTo(cloud, [team, ann()]);
    expectExit(ended, 0);
    expect(writes.map(({ body }) => body)).toEqual([{ addRoles: [], removeRoles: ['MANAGER'] }]);
  });

  it('leaves the last owner to the delete of the group', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [team, ann('OWNER')]);
    await cloud.outOfBand('POST', '/_emulator/knobs', { realistic: true });
    expect((await pruneTo(cloud, [team])).ended.stdout).toContain('Make another member an OWNER first');
    await planOf(cloud, [team, ann('OWNER')]);
    expectExit(await destroyAll(cloud), 0);
  });
});
