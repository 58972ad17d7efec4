import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG } from '../support/cloud/google.ts';
import { at, browser, group, joinByHand, member, nameOf, openGroups } from '../support/scenes/groups.ts';

const ANN = `user:${at('ann')}`;
const [ADMINS, STAFF] = [`group:${at('admins')}`, `group:${at('staff')}`];
const STEPS = [
  group('admins'),
  group('staff'),
  member('ann', 'admins', { roles: [{ name: 'OWNER' }, { name: 'MEMBER' }] }),
  member('admins', 'staff'),
  browser('own', `user:${at('Ann')}`),
  browser('of_staff', STAFF),
  browser('of_bo', `user:${at('bo')}`),
  browser('of_strangers', 'group:partners@other.example'),
];

async function why(cloud: Cloud, ...argv: readonly string[]) {
  const ended = await cloud.run(['why', ...argv, '--format', 'json']);
  return { code: ended.code, ...JSON.parse(ended.stdout) };
}

test("lists a member's roles from the log, directly and through nested groups, each with its step", async () => {
  const cloud = await openGroups(STEPS);
  for (const spelling of [ANN, at('ANN')])
    expect(await why(cloud, spelling)).toMatchObject({
      code: 0,
      memberships: [
        { group: ADMINS, resource: nameOf(cloud, 'admins'), role: 'OWNER', through: [], step: 'ann_in_admins' },
        { group: STAFF, role: 'MEMBER', through: [ADMINS], step: 'admins_in_staff' },
      ],
      roles: [
        { role: 'roles/browser', resource: ORG, through: [], stack: 'prod', step: 'own' },
        { role: 'roles/browser', resource: ORG, through: [ADMINS, STAFF], stack: 'prod', step: 'of_staff' },
      ],
      searched: null,
    });
  const { stdout } = await cloud.run(['why', ANN]);
  expect(stdout.replace(/\s+/g, ' ')).toContain(
    `roles/browser, through ${ADMINS} in ${STAFF} step of_staff of stack prod`,
  );
  expect(stdout).toContain('--grants');
  expect(cloud.requests).toEqual([]);
});

test('names a renamed step as its playbook does now, and ends in a circle of groups', async () => {
  const cloud = await openGroups([...STEPS, member('staff', 'admins')]);
  cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\n');
  cloud.declare(STEPS.map((step) => (step.step === 'own' ? { ...step, step: 'renamed' } : step)));
  expect((await why(cloud, ANN)).roles).toMatchObject([{ step: 'renamed' }, { step: 'of_staff' }]);
});

test('--grants adds what no stack owns, and says where it has looked', async () => {
  const cloud = await openGroups(STEPS);
  await joinByHand(cloud, 'eve', 'staff');
  const bindings = [...(cloud.policyOf(ORG)?.bindings ?? []), { role: 'roles/viewer', members: [`user:${at('eve')}`] }];
  await cloud.outOfBand('POST', `/v3/${ORG}:setIamPolicy`, { policy: { bindings } });
  const expected = {
    code: 0,
    memberships: [{ group: STAFF, stack: null, step: null }],
    roles: [
      { role: 'roles/viewer', through: [], stack: null },
      { role: 'roles/browser', through: [STAFF], step: 'of_staff' },
    ],
    searched: [ADMINS, STAFF, ORG],
    unsearched_groups: ['group:partners@other.example'],
  };
  expect(await why(cloud, `user:${at('eve')}`, 'playbook.yaml', '--grants')).toMatchObject(expected);
  cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\n');
  expect(await why(cloud, `user:${at('eve')}`, '--grants')).toMatchObject(expected);
  expect(cloud.writes).toEqual([]);
});

test('--grants fails where it could not look, and still lists the rest', async () => {
  const cloud = await openGroups(STEPS);
  // Without its stored plan, the log leads to no playbook.
  rmSync(`${cloud.folder}/.infra/plans`, { recursive: true });
  const withoutAuth = await why(cloud, ANN, '--grants');
  expect([codesOf(withoutAuth.diagnostics), withoutAuth.searched]).toEqual([['AUTH_REQUIRED', 'USAGE'], []]);
  cloud.deny(`${nameOf(cloud, 'staff')}/memberships`);
  const denied = await why(cloud, ANN, 'playbook.yaml', '--grants');
  expect(denied).toMatchObject({ searched: [ADMINS, ORG], roles: [{}, {}] });
  expect([withoutAuth.code, denied.code]).toEqual([4, 4]);
  expectExit(await cloud.run(['why', 'own', '--grants']), 3);
});

test('finds a member under the address that Google stores, and under its alias', async () => {
  const cloud = await openGroups([group('admins')]);
  await cloud.outOfBand('POST', '/_emulator/knobs', { addressAliases: [`${at('jo')}=${at('joanna')}`] });
  cloud.declare([group('admins'), member('jo', 'admins'), browser('own', `user:${at('jo')}`)]);
  await cloud.applied();
  for (const name of ['jo', 'joanna'])
    expect(await why(cloud, `user:${at(name)}`)).toMatchObject({
      roles: [{ step: 'own' }],
      memberships: [{ step: 'jo_in_admins' }],
    });
});

test('--grants finds a declared membership under the new address of its member', async () => {
  const cloud = await openGroups([group('admins'), member('ann', 'admins'), browser('of_admins', ADMINS)]);
  const [membership] = Object.keys(cloud.state.resources).filter((key) => key.includes('/memberships/'));
  const renamed = { preferredMemberKey: { id: at('ann.lee') } };
  await cloud.outOfBand('PATCH', `/v1/${membership?.replace('//cloudidentity/', '')}`, renamed, 'cloudidentity');
  expect(await why(cloud, `user:${at('ann.lee')}`, 'playbook.yaml', '--grants')).toMatchObject({
    roles: [{ step: 'of_admins' }],
    memberships: [{ step: 'ann_in_admins' }],
  });
});

test('warns of a --stack that the log does not know', async () => {
  const cloud = await openGroups([group('admins')]);
  expect(codesOf((await why(cloud, ANN, '--stack', 'prd')).diagnostics)).toEqual(['UNKNOWN_STACK']);
  expect((await why(cloud, ANN, '--stack', 'prod')).diagnostics).toEqual([]);
});
