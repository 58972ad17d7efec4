import type { FieldGrant } from '../../../../core/changes/field-dangers.ts';
import type { AccessWrite } from '../../../../core/steps/access-review.ts';
import { AUTHORITATIVE } from '../../../../core/steps/authoritative-grants.ts';
import type { Access } from '../../../../core/steps/member-access.ts';
import {
  isMap,
  type Json,
  type JsonObject,
  listOf,
  objectOf,
  textAt,
  type Value,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { isEmptySide, wideningOfWhole } from '../../../kit/access-widening.ts';
import { type CallsFor, elementAt, elementChanges, type MethodCall } from '../../generic/model/calls.ts';
import { withFields } from '../../generic/model/common-rules.ts';
import { ignoreCase, refine } from '../../generic/model/kind-rules.ts';
import type { AccessEffect } from '../../iam/access-effect.ts';
import { holderOfAddress } from '../../iam/member-access.ts';
import { takingAuthority } from './authoritative-members.ts';
import { groupNames, NO_PERMISSIONS } from './group.ts';

export const MEMBERSHIP = 'cloudidentity.groups.memberships';

/** The group's name and the member's address. Either may be unknown, and a step with a `name` may lack the address. */
export function membershipOf(fields: ValueObject): { readonly group: Value; readonly member: Value } {
  const { parent, preferredMemberKey, memberKey } = fields;
  const key = preferredMemberKey ?? memberKey ?? null;
  return {
    group: parent ?? textAt(fields, 'name').replace(/\/memberships\/.*/, ''),
    member: (isMap(key) ? key['id'] : key) ?? '',
  };
}

const MEMBER = { name: 'MEMBER' };

/** Google takes no membership without the role MEMBER, and never removes that role. */
function withMemberRole(input: ValueObject): ValueObject {
  const roles = input['roles'] === null ? [] : input['roles'];
  if (!Array.isArray(roles)) return input;
  const isOther = (role: Value) => isMap(role) && typeof role['name'] === 'string' && role['name'] !== MEMBER.name;
  return roles.every(isOther) ? { ...input, roles: [MEMBER, ...roles] } : input;
}

/** A request adds roles, removes them, or changes their expiry. The new roles come first. */
const roleCalls: CallsFor = (edit) => {
  const { added, removed, edited } = elementChanges(edit, 'roles');
  const modify = (body: (role: (position: number) => Json) => JsonObject): MethodCall => ({
    method: 'modifyMembershipRoles',
    content: (after) => ({ body: body((position) => elementAt(after, 'roles', position)) }),
  });
  const removeRoles = removed.map(({ name = '' }) => name).filter((name) => name !== MEMBER.name);
  const add = modify((role) => ({ addRoles: added.map(role), removeRoles: [] }));
  const remove = modify(() => ({ addRoles: [], removeRoles }));
  const expire = modify((role) => ({
    updateRolesParams: edited.map(({ position }) => ({
      fieldMask: 'expiryDetail.expireTime',
      membershipRole: role(position),
    })),
  }));
  return [added.length > 0 ? add : [], removeRoles.length > 0 ? remove : [], edited.length > 0 ? expire : []].flat();
};

/** The expiry time of each role of a membership. Every member has the role MEMBER, even if its step names no role. */
function roleEnds(membership: JsonObject): ReadonlyMap<string, number> {
  const roles = listOf(membership['roles']).map(objectOf);
  const endOf = ({ expiryDetail }: JsonObject) => Date.parse(textAt(objectOf(expiryDetail), 'expireTime'));
  const named = roles.map((role) => [textAt(role, 'name'), endOf(role) || Number.POSITIVE_INFINITY] as const);
  return new Map(isEmptySide(membership) ? [] : [['MEMBER', Number.POSITIVE_INFINITY], ...named]);
}

export function rolesOf(membership: JsonObject): readonly string[] {
  return [...roleEnds(membership).keys()];
}

const memberIn = (fields: JsonObject) => String(membershipOf(fields).member).toLowerCase() || 'the member';

function grants(fields: JsonObject): readonly FieldGrant[] {
  const [member, resource] = [memberIn(fields), String(membershipOf(fields).group) || null];
  return rolesOf(fields).map((role) => ({
    member,
    role,
    resource,
    condition: null,
    isPublic: false,
    isMembership: true,
  }));
}

function accessIn(fields: JsonObject): readonly Access[] {
  const resource = String(membershipOf(fields).group);
  return [{ ...holderOfAddress(memberIn(fields)), role: 'membership', resource, urn: null }];
}

function accessEffect({ desired }: AccessWrite, live: JsonObject): AccessEffect {
  const { group } = membershipOf('name' in live ? live : desired);
  return typeof group === 'string' && group !== '' ? { membership: { group, address: memberIn(live) } } : {};
}

const STAYS_LONGER = wideningOfWhole((had, has) => {
  const before = roleEnds(had);
  const longer = [...roleEnds(has)].filter(([role, end]) => end > (before.get(role) ?? end));
  return longer.map(([role]) => `${memberIn(has)} stays ${role} of the group for longer`);
});

export const refinement = refine(MEMBERSHIP, {
  example: { parent: 'groups/01abc', preferredMemberKey: { id: 'ann@acme.example' }, roles: [{ name: 'MEMBER' }] },
  permissions: NO_PERMISSIONS,
  words: {
    nameKeys: ['preferredMemberKey.id', 'name'],
    placeKeys: [{ key: 'parent', words: 'in', isAlwaysTold: true }],
    verbs: ['add', 'remove'],
  },
  naming: { uniqueBy: ['preferredMemberKey.id', 'preferredMemberKey.namespace'] },
  create: { refusesDuplicate: true },
  coversMethods: { modifyMembershipRoles: 'roles' },
  input: { extraKeys: [AUTHORITATIVE], normalize: withMemberRole },
  requests: {
    additions: { roles: null },
    complete: { create: withFields(() => ({ roles: [MEMBER] })) },
  },
  changes: { knownInDepth: true },
  compare: { same: { 'preferredMemberKey.id': ignoreCase } },
  update: { calls: { roles: roleCalls } },
  import: { listOptions: { view: 'FULL' } },
  // The member may be a group itself.
  order: { uses: (desired) => groupNames(textAt(membershipOf(desired), 'member')) },
  grants,
  dangers: { roles: STAYS_LONGER },
  accessEffect,
  // The last owner goes only with the group.
  traits: { membership: membershipOf, accessIn, yieldsToContainer: true },
  extend: ({ actions, traits }) => ({
    actions: takingAuthority(actions),
    traits: {
      ...traits,
      // `memberKey` is the older name of that field, in v1beta1.
      uniqueUrn: (desired) =>
        traits?.uniqueUrn?.({ preferredMemberKey: desired['memberKey'] ?? null, ...desired }) ?? null,
    },
  }),
  fields: { 'roles.restrictionEvaluations': { outputOnly: true } },
});
