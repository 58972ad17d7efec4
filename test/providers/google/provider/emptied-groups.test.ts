import { expect, test } from 'vitest';
import type { AccessWrite } from '../../../../src/core/steps/access-review.ts';
import { withLeavingMembers } from '../../../../src/providers/google/provider/emptied-groups.ts';
import { endOfGroup } from '../../../../src/providers/google/services/cloudidentity/group.ts';
import { present, scripted, topicDeclaration } from '../support/scripted.ts';
import { GROUP, groupWith, membership } from '../support/scripted-group.ts';

const [ANN, BOB, OPS] = ['ann@acme.example', 'bob@acme.example', 'group:ops@acme.example'];
const REMOVAL: AccessWrite = {
  address: 'it',
  declaration: topicDeclaration(),
  desired: {},
  change: 'delete',
  live: null,
  isOwn: true,
};
const write = (address: string, more: Partial<AccessWrite> = {}) => ({
  ...REMOVAL,
  membership: { group: GROUP, address },
  ...more,
});
const BOTH = [membership(ANN), membership(BOB)];

test("the removal of all members ends the group's grants, and no others", async () => {
  const effects = await withLeavingMembers([write(ANN), write(BOB)], groupWith(BOTH).reads);
  for (const { emptiesGroup, endsMember } of effects)
    expect([emptiesGroup, endsMember?.(OPS), endsMember?.('group:dev@acme.example')]).toEqual([true, true, false]);
  expect(effects).toHaveLength(2);
});

test.each([
  ['a member stays', [write(ANN)], BOTH],
  ['a member joins', [write(ANN), write(BOB), write('eve@acme.example', { change: 'create' })], BOTH],
  ['another credential removes them', [write(ANN, { isOwn: false }), write(BOB, { isOwn: false })], BOTH],
  ["the members can't be read", [write(ANN), write(BOB)], null],
])('a removal ends no grants if %s', async (_, effects, members) => {
  expect(await withLeavingMembers(effects, groupWith(members).reads)).toEqual(effects);
});

test("a removal from a group that the plan deletes has that deletion's effect, without a read", async () => {
  const deletion = { ...REMOVAL, live: present({ id: GROUP }), ...endOfGroup(OPS) };
  const [removal] = await withLeavingMembers([write(ANN), deletion], scripted([]).reads);
  expect([removal?.endsMember?.(OPS), removal?.emptiesGroup]).toEqual([true, undefined]);
});
