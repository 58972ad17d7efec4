import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { protects } from '../../../kit/dangers.ts';
import { admitsIf, isEmptySide, wideningOfWhole } from '../../../kit/widening.ts';
import { type CallsFor, elementAt, elementChanges, type MethodCall } from '../../generic/model/calls.ts';
import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('cloudidentity', {
  product: 'Cloud Identity',
  roots: { names: /^groups\//, version: 'v1' },
});

/** One request adds and removes roles. Google takes a role's new expiry only in another. */
const roleCalls: CallsFor = (edit) => {
  const { added, removed, edited } = elementChanges(edit, 'roles');
  const modify = (body: (role: (position: number) => Json) => JsonObject): MethodCall => ({
    method: 'modifyMembershipRoles',
    content: (after) => ({ body: body((position) => elementAt(after, 'roles', position)) }),
  });
  const exchange = modify((role) => ({ addRoles: added.map(role), removeRoles: removed.map(({ name = '' }) => name) }));
  const expire = modify((role) => ({
    updateRolesParams: edited.map(({ position }) => ({
      fieldMask: 'expiryDetail.expireTime',
      membershipRole: role(position),
    })),
  }));
  return [...(added.length + removed.length > 0 ? [exchange] : []), ...(edited.length > 0 ? [expire] : [])];
};

/** The end of each role of a membership. A step that names no role makes a plain member. */
function roleEnds(membership: JsonObject): ReadonlyMap<string, number> {
  const roles = listOf(membership['roles']).map(objectOf);
  const endOf = ({ expiryDetail }: JsonObject) => Date.parse(textAt(objectOf(expiryDetail), 'expireTime'));
  const named = roles.map((role) => [textAt(role, 'name'), endOf(role) || Number.POSITIVE_INFINITY] as const);
  return new Map(isEmptySide(membership) ? [] : [['MEMBER', Number.POSITIVE_INFINITY], ...named]);
}

/** A member has every role that is granted to the group. An owner includes a manager. */
const JOINS = wideningOfWhole((had, has) => {
  const [before, member] = [roleEnds(had), textAt(objectOf(has['preferredMemberKey']), 'id') || 'the member'];
  return [...roleEnds(has)].flatMap(([role, end]) => {
    const former = before.get(role) ?? (role === 'MANAGER' ? before.get('OWNER') : undefined);
    if (former === undefined) return `${member} becomes ${role} of the group`;
    return end > former ? `${member} stays ${role} of the group for longer` : [];
  });
});

export const refinement = [
  refine('cloudidentity.groups.memberships', {
    naming: { uniqueBy: ['preferredMemberKey'] },
    update: { calls: { roles: roleCalls } },
    dangers: { roles: JOINS },
  }),
  refine('cloudidentity.groups', { dangers: { 'dynamicGroupMetadata.queries.query': admitsIf } }),
  refine('cloudidentity.groups.securitySettings', { dangers: { 'memberRestriction.query': [protects(), admitsIf] } }),
];
