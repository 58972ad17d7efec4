import { expect, test } from 'vitest';
import { detailText } from '../../../../src/core/diagnostics.ts';
import type { PolicyQuery } from '../../../../src/core/steps/authoritative-grants.ts';
import type { Reads } from '../../../../src/providers/google/read-kit/cached-reads.ts';
import { MEMBERSHIP } from '../../../../src/providers/google/services/cloudidentity/membership.ts';
import { groupOfOwned, liveMembers, surveyMembers } from '../../../../src/providers/google/watching/live-members.ts';
import { targetOf } from '../support/cloud.ts';
import { refusal, scripted } from '../support/scripted.ts';
import { GROUP, groupWith, membership } from '../support/scripted-group.ts';
import { declared, stepOf } from '../support/steps.ts';

const [ANN, APP] = ['ann@acme.example', 'app@acme-shop.iam.gserviceaccount.com'];
const of = (id: string) => ({ parent: GROUP, preferredMemberKey: { id } });
const OWNED = {
  resourceType: MEMBERSHIP,
  urn: `google:cloudidentity:groups.memberships:${GROUP}/memberships/old`,
  resourceId: null,
  lastDesired: of(ANN),
};

async function membersIn(reads: Reads, memberships: PolicyQuery['memberships'] = []) {
  const read = await liveMembers(GROUP, { memberships }, reads);
  if (read.kind === 'failed') throw new Error(detailText(read.why));
  return read.value.members;
}

function survey(reads: Reads) {
  const declaration = declared(stepOf('it', `${MEMBERSHIP}.ensure`, { ...of(ANN), roles: [{ name: 'MEMBER' }] }));
  return surveyMembers(targetOf(declaration), { memberships: [] } as unknown as PolicyQuery, reads);
}

test('each member is named as a grant would name it, with its strongest role', async () => {
  const { reads, calls } = groupWith([
    membership('Ann@acme.example', { roles: [{ name: 'OWNER' }, { name: 'MEMBER' }] }),
    membership('dev@acme.example', { type: 'GROUP' }),
    membership(APP),
  ]);
  expect(await membersIn(reads)).toMatchObject([
    { desired: { resource: GROUP, member: `user:${ANN}`, role: 'OWNER' }, kept: null },
    { desired: { member: 'group:dev@acme.example', role: 'MEMBER' } },
    { desired: { member: `serviceAccount:${APP}` } },
  ]);
  expect(calls.find(({ path }) => path.endsWith('/memberships'))?.query).toMatchObject({ view: 'FULL' });
});

test('the members of a dynamic group are kept', async () => {
  const { reads } = groupWith([membership(ANN)], { dynamicGroupMetadata: {} });
  expect(await membersIn(reads)).toMatchObject([{ kept: 'members of dynamic groups' }]);
});

test('a membership that a stack owns takes the URN of the log', async () => {
  expect(await membersIn(groupWith([membership(ANN)]).reads, [OWNED])).toMatchObject([{ urn: OWNED.urn }]);
});

test('only a group or a membership belongs to a group', () => {
  const owned = [
    OWNED,
    { ...OWNED, resourceType: 'cloudidentity.groups', resourceId: 'groups/2' },
    { ...OWNED, resourceType: 'pubsub.topics' },
  ];
  expect(owned.map(groupOfOwned)).toEqual([GROUP, 'groups/2', '']);
});

test('a survey tells which memberships are live', async () => {
  const seen = await survey(groupWith([membership(ANN)]).reads);
  expect(seen.kind === 'read' && [seen.has?.(of(ANN)), seen.has?.(of(APP))]).toEqual([true, false]);
});

test("a group whose members can't be listed is unreadable, and a missing one is absent", async () => {
  expect((await survey(groupWith(null).reads)).kind).toBe('unreadable');
  expect((await survey(scripted([refusal(404)]).reads)).kind).toBe('absent');
});
