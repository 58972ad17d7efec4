// A person leaves the organisation of the landing zone.
import { expect, it } from 'vitest';
import { type Cloud, expectExit, ORG } from '../../../support/cloud/google.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';
import { group, joinByHand, membersOf } from '../../../support/scenes/groups.ts';
import { applyInOneRun, SLOW } from '../../../support/scenes/realistic.ts';

const ANN = 'user:ann@acme.example';
const PROJECT = 'projects/acme-shop-dev';

/** The zone's groups and personal grants, with these people. */
function declarePeople(cloud: Cloud, names: readonly string[]): void {
  const steps = [
    group('shop', { authoritative: true }),
    group('security', { authoritative: true }),
    {
      step: 'shop_members',
      loop: { in: names, iterator: 'person' },
      action: 'google.cloudidentity.groups.memberships.ensure',
      input: { parent: '{{ steps.shop.resource.name }}', preferredMemberKey: { id: '{{ iter.person }}@acme.example' } },
    },
    {
      step: 'personal',
      action: 'google.cloudresourcemanager.organizations.iam.ensure_binding',
      input: {
        organization: ORG,
        authoritative: 'roles',
        members: { 'roles/browser': names.map((name) => `user:${name}@acme.example`) },
      },
    },
    {
      step: 'no_editors',
      action: 'google.cloudresourcemanager.projects.iam.ensure_binding',
      input: { project_id: 'acme-shop-dev', authoritative: 'roles', members: { 'roles/pubsub.editor': [] } },
    },
  ];
  cloud.write({ steps }, 'people.yaml');
}

async function accessOfAnn(cloud: Cloud) {
  const ended = await cloud.run(['why', ANN, '--grants', '--format', 'json']);
  expectExit(ended, 0);
  return JSON.parse(ended.stdout);
}

it("names a leaver's declared and handmade access, and ends it in one apply", SLOW, async () => {
  const cloud = await openRealisticCloud({ holdsPolls: true });
  cloud.useFixture('landing-zone');
  await applyInOneRun(cloud, '--all');
  cloud.writeText(
    'infra.yaml',
    cloud.readText('infra.yaml').replace(/^stacks:\n/m, '$&  people: { playbooks: [people.yaml] }\n'),
  );
  declarePeople(cloud, ['ann', 'bo']);
  await applyInOneRun(cloud, '--stack=people');
  await joinByHand(cloud, 'ann', 'security');
  const bindings = [...(cloud.policyOf(PROJECT)?.bindings ?? []), { role: 'roles/pubsub.editor', members: [ANN] }];
  await cloud.outOfBand('POST', `/v3/${PROJECT}:setIamPolicy`, { policy: { bindings, version: 3 } });

  const { memberships, roles, searched } = await accessOfAnn(cloud);
  expect(memberships).toMatchObject([
    { group: 'group:security@acme.example', stack: null },
    { group: 'group:shop@acme.example', stack: 'people', step: 'shop_members[ann]' },
  ]);
  expect(roles.slice(0, 2)).toMatchObject([
    { role: 'roles/browser', resource: ORG, through: [], stack: 'people' },
    { role: 'roles/pubsub.editor', resource: PROJECT, through: [], stack: null },
  ]);
  const inherited = (role: string, name: string) =>
    expect.objectContaining({ role, through: [`group:${name}@acme.example`] });
  expect(roles).toEqual(
    expect.arrayContaining([inherited('roles/viewer', 'shop'), inherited('roles/logging.viewAccessor', 'security')]),
  );
  expect(searched).toEqual(expect.arrayContaining([ORG, PROJECT, 'group:security@acme.example']));

  declarePeople(cloud, ['bo']);
  await applyInOneRun(cloud, '--stack=people');
  expect(await accessOfAnn(cloud)).toMatchObject({ memberships: [], roles: [] });
  expect(JSON.stringify(cloud.state.policies)).not.toContain('"user:ann@');
  expect([membersOf(cloud, 'shop'), membersOf(cloud, 'security')]).toEqual([['bo'], []]);
  expectExit(await cloud.run(['drift', '--all']), 0);
});
