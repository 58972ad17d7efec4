import { describe, expect, test } from 'vitest';
import { type Cloud, codesOf, expectExit, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { driftDocument, owned } from '../../../../support/cloud/ownership.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import {
  at,
  changes,
  dangerTexts,
  group,
  joinByHand,
  member,
  membersOf,
  nameOf,
  openGroups,
} from '../../../../support/scenes/groups.ts';

const ADMINS = `group:${at('admins')}`;
const [ANN, BO] = [member('ann', 'admins'), member('bo', 'admins')];
const ONLY = { authoritative: true };

async function findings(cloud: Cloud, ...flags: readonly string[]) {
  const { code, document } = await driftDocument(cloud, 'playbook.yaml', ...flags);
  return { code, grants: document['grants'] ?? [] };
}

function eveAsFound(cloud: Cloud, role = 'MEMBER') {
  return { resource: nameOf(cloud, 'admins'), group: ADMINS, role, member: `user:${at('eve')}`, condition: null };
}

test('a plan names who joins, rises and leaves, and in which group', async () => {
  const cloud = await openCloudInside();
  cloud.declare([group('admins'), ANN]);
  expect(dangerTexts(await cloud.plan())).toEqual([`${at('ann')} gains MEMBER on ${ADMINS}`]);
  await cloud.converge();
  cloud.declare([group('admins'), member('ann', 'admins', { roles: [{ name: 'MEMBER' }, { name: 'OWNER' }] })]);
  expect(dangerTexts(await cloud.plan())).toEqual([`${at('ann')} gains OWNER on ${ADMINS}`]);
  cloud.declare([group('admins')]);
  expect(dangerTexts(await cloud.plan('--prune'))).toEqual([`${at('ann')} loses MEMBER on ${ADMINS}`]);
});

describe('a member who joined by hand', () => {
  test('is found by --grants, and judged by the policies', async () => {
    const cloud = await openGroups([group('admins'), ANN]);
    await joinByHand(cloud, 'eve', 'admins', 'OWNER');
    expect(await findings(cloud)).toEqual({ code: 0, grants: [] });
    expect(await findings(cloud, '--grants')).toEqual({ code: 2, grants: [eveAsFound(cloud, 'OWNER')] });
    const condition = `"resource.roles.exists(r, r.name == 'OWNER')"`;
    const types = 'resourceTypes: [cloudidentity.googleapis.com/Membership]\nmethodTypes: [CREATE]';
    cloud.writeText('owners.yaml', `name: owners\n${types}\ncondition: ${condition}\nactionType: DENY\n`);
    cloud.writeText('infra.yaml', 'policies: [owners.yaml]\n');
    const { document } = await driftDocument(cloud, 'playbook.yaml', '--grants');
    expect(document['violations']).toMatchObject([{ policy: 'owners', urn: expect.stringContaining(at('eve')) }]);
  });

  test('is not passed over if the members are unreadable', async () => {
    const cloud = await openGroups([group('admins')]);
    cloud.deny('/memberships');
    expect(codesOf((await driftDocument(cloud, 'playbook.yaml', '--grants')).document.diagnostics)).toEqual([
      'PERMISSION_DENIED',
    ]);
    cloud.declare([group('admins', ONLY)]);
    expect(changes(await cloud.plan())).toEqual(['blocked admins']);
  });
});

describe('an authoritative step', () => {
  test.each([
    ['of the group', [group('admins', ONLY), ANN, member('cy', 'admins')]],
    ['of a membership', [group('admins'), member('ann', 'admins', { authoritative: 'roles' }), member('cy', 'admins')]],
  ])('%s removes strangers and leavers, after the new members have joined', async (_, steps) => {
    const cloud = await openGroups([group('admins'), ANN, BO]);
    await joinByHand(cloud, 'eve', 'admins');
    cloud.declare(steps);
    expect((await findings(cloud)).grants).toContainEqual(eveAsFound(cloud));
    const planned = await cloud.plan();
    const lost = dangerTexts(planned).filter((text) => text.includes('loses'));
    expect(lost.sort()).toEqual(['bo', 'eve'].map((who) => `${at(who)} loses MEMBER on ${ADMINS}`));
    cloud.resetRequests();
    expectExit(await cloud.apply(planned.plan.digest), 0);
    expect(cloud.writes.map((write) => write.split(' ')[0])).toEqual(['POST', 'DELETE', 'DELETE']);
    expect(membersOf(cloud, 'admins')).toEqual(['ann', 'cy']);
    expect(changes(await cloud.plan('--prune'))).toEqual([]);
    expect(await findings(cloud, '--grants')).toEqual({ code: 0, grants: [] });
  });

  test('leaves the members of other stacks, and of held and skipped steps', async () => {
    const cloud = await openGroups([group('admins')]);
    const cy = google('cy', 'cloudidentity.groups.memberships.ensure', {
      parent: nameOf(cloud, 'admins'),
      preferredMemberKey: { id: at('cy') },
    });
    cloud.declare([cy], { stack: 'other' });
    await cloud.applied();
    for (const who of ['Ann', 'bo']) await joinByHand(cloud, who, 'admins', 'MANAGER');
    cloud.declare([group('admins', ONLY), member('ann', 'admins', {}, { dry_run: true }), { ...BO, when: false }]);
    expect(changes(await cloud.plan()).filter((one) => one.startsWith('delete'))).toEqual([]);
  });

  test('leaves a declared member whom Google lists under another address, or whom the older field names', async () => {
    const cloud = await openGroups([group('admins'), ANN]);
    const [membership] = Object.keys(cloud.state.resources).filter((key) => key.includes('/memberships/'));
    const renamed = { preferredMemberKey: { id: at('ann.lee') } };
    await cloud.outOfBand('PATCH', `/v1/${membership?.replace('//cloudidentity/', '')}`, renamed, 'cloudidentity');
    await joinByHand(cloud, 'bo', 'admins');
    const input = { parent: nameOf(cloud, 'admins'), memberKey: { id: at('bo') } };
    const older = google('bo', 'cloudidentity.groups.memberships.ensure', input, { version: 'v1beta1' });
    cloud.declare([group('admins', ONLY), ANN, older]);
    expect(changes(await cloud.plan()).filter((one) => one.startsWith('delete'))).toEqual([]);
  });

  test('removes nobody who joined after the plan, and nobody without enforce', async () => {
    const cloud = await openGroups([group('admins', ONLY), ANN]);
    await joinByHand(cloud, 'eve', 'admins');
    const { plan } = await cloud.plan();
    await joinByHand(cloud, 'fay', 'admins');
    expect((await cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? ''])).code).toBe(5);
    expect(cloud.writes).toEqual([]);
    cloud.declare([group('admins', ONLY), ANN], { reconcile: 'report' });
    expect(changes(await cloud.plan())).toEqual([`held ${at('eve')}`, `held ${at('fay')}`]);
  });

  test('records a leaver who is gone already', async () => {
    const cloud = await openGroups([group('admins', ONLY), ANN]);
    const [membership] = Object.keys(cloud.state.resources).filter((key) => key.includes('/memberships/'));
    await cloud.outOfBand('DELETE', `/v1/${membership?.replace('//cloudidentity/', '')}`, undefined, 'cloudidentity');
    cloud.declare([group('admins', ONLY)]);
    await cloud.applied();
    expect((await owned(cloud)).document.owned).toHaveLength(1);
  });

  test('keeps the members of a dynamic group', async () => {
    const dynamicGroupMetadata = { queries: [{ resourceType: 'USER', query: 'true' }] };
    const cloud = await openGroups([group('admins', { ...ONLY, dynamicGroupMetadata })]);
    await joinByHand(cloud, 'eve', 'admins');
    expect(changes(await cloud.plan())).toEqual([]);
  });

  test("is never made by the playbook's defaults, and refuses other values", async () => {
    const cloud = await openGroups([group('admins'), ANN]);
    await joinByHand(cloud, 'eve', 'admins');
    const grant = google('grant', 'iam.bindings.ensure', {
      resource: 'organizations/123456789012',
      role: 'roles/browser',
      member: ADMINS,
    });
    cloud.declare([group('admins'), ANN, grant], { input: { authoritative: 'roles' } });
    expect(changes(await cloud.plan())).toEqual(['create grant']);
    cloud.declare([group('admins', { authoritative: 'all' })]);
    expect(codesOf((await cloud.fail(['plan', 'playbook.yaml'])).failure.diagnostics)).toEqual(['INVALID_VALUE']);
  });
});

test("a preview is authoritative on its own group, although it could not poll the group's create", async () => {
  const cloud = await openCloudInside({ operationPolls: 1 });
  cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\nstacks:\n  pr-1: { ephemeral: true }\n');
  cloud.declare([group('admins', ONLY), ANN], { stack: 'pr-1' });
  cloud.deny('/operations/');
  for (const step of ['admins', 'ann_in_admins']) {
    const { code, report } = await cloud.converge();
    expect([code, stepAt(report, step).outcome]).toEqual([7, 'pending']);
  }
  await cloud.applied();
  expect(changes(await cloud.plan())).toEqual([]);
});
