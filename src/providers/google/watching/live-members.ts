// The members of a live group, as authoritative steps and `--grants` judge them.

import type { Identified } from '../../../core/steps/action-spec.ts';
import type { LiveGrant, PolicyQuery, PolicySurvey } from '../../../core/steps/authoritative-grants.ts';
import { type JsonObject, listOf, objectOf, textAt, type ValueObject } from '../../../core/values/value.ts';
import { about } from '../../kit/linking.ts';
import type { Target } from '../../read-records.ts';
import { GENERIC_KINDS } from '../actions.ts';
import type { Resource } from '../generic/model/resource.ts';
import { resourceOf } from '../generic/model/step-resource.ts';
import { listResources, lookUp } from '../generic/read/observe.ts';
import { GROUP_ROLES } from '../iam/grants-in-fields.ts';
import type { Answer, Reads } from '../read-kit/cached-reads.ts';
import { awaitsApi } from '../read-kit/observations.ts';
import { MEMBERSHIP, membershipOf, rolesOf } from '../services/cloudidentity/membership.ts';

const GROUP = MEMBERSHIP.replace(/\.\w+$/, '');
const DYNAMIC = 'members of dynamic groups';

function resourceOfKind(kind: string, desired: ValueObject): Resource {
  const api = GENERIC_KINDS.named(kind)?.api;
  if (api === undefined) throw new TypeError(`the API tables lack ${kind}`);
  return resourceOf(api, desired);
}

/** The name of an owned group, or of an owned membership's group. '' for any other resource. */
export function groupOfOwned({ resourceType, resourceId, lastDesired }: Identified): string {
  if (resourceType === GROUP) return resourceId ?? '';
  return resourceType === MEMBERSHIP ? String(membershipOf(objectOf(lastDesired)).group) : '';
}

/** The members of the group that an authoritative step covers. The step is the group's own, or a membership's. */
export async function surveyMembers(target: Target, query: PolicyQuery, reads: Reads): Promise<PolicySurvey> {
  const { declaration, desired, resourceId } = target;
  const isOfGroup = declaration.action.resourceType === GROUP;
  const { group: name } = membershipOf(desired);
  const group = isOfGroup
    ? resourceOfKind(GROUP, desired)
    : typeof name === 'string' && resourceOfKind(GROUP, { name });
  const grantsCreator = group !== false && group.options['initialGroupConfig'] === 'WITH_INITIAL_OWNER';
  if (group === false || group.urn === null) return { kind: 'absent', grantsCreator };
  const found = await lookUp(group, reads, group.name, isOfGroup ? resourceId : null);
  if (found.kind === 'failed' && !(await awaitsApi(found, target, reads)))
    return { kind: 'unreadable', why: about(declaration, found.why) };
  if (found.kind !== 'found') return { kind: 'absent', grantsCreator };
  const read = await liveMembers(found.live.name, query, reads);
  if (read.kind === 'failed') return { kind: 'unreadable', why: about(declaration, read.why) };
  const { members } = read.value;
  const urns = new Set(members.flatMap(({ urn, aliases }) => [urn, ...aliases]));
  const has = (fields: JsonObject) => urns.has(urnOf(fields));
  return { kind: 'read', group: found.live.name, grants: members, settings: [], has };
}

function urnOf(fields: JsonObject): string {
  const kind = GENERIC_KINDS.named(MEMBERSHIP);
  return kind?.traits?.uniqueUrn?.(fields) ?? kind?.urn(fields) ?? '';
}

/** The direct members of the group with this name, such as `groups/01abc`. `group` is that group as a member. */
export async function liveMembers(
  name: string,
  query: Pick<PolicyQuery, 'memberships'>,
  reads: Reads,
): Promise<Answer<{ readonly group: string | null; readonly members: readonly LiveGrant[] }>> {
  // Only the full view says whether a member is a person, an account or a group.
  const list = resourceOfKind(MEMBERSHIP, { parent: name, '@options': { view: 'FULL' } });
  const [found, listed] = await Promise.all([
    lookUp(resourceOfKind(GROUP, { name }), reads),
    listResources(list, reads),
  ]);
  if (found.kind === 'failed') return found;
  if (found.kind !== 'found') return { kind: 'ok', value: { group: null, members: [] } };
  if (listed.kind === 'failed') return listed;
  const logged = loggedUrns(query.memberships.filter(({ urn }) => urn.includes(`:${name}/`)));
  const [group, kept] = [
    GENERIC_KINDS.named(GROUP)?.traits?.groupAsMember?.(found.live.body) ?? null,
    'dynamicGroupMetadata' in found.live.body ? DYNAMIC : null,
  ];
  const members = listed.value.map((live): LiveGrant => {
    const fields = declarableFields(name, live);
    const own = [urnOf(fields), urnOf({ name: list.nameOf(live) })];
    const [urn = '', ...aliases] = new Set([...own.flatMap(logged), ...own]);
    const role = GROUP_ROLES.findLast((one) => rolesOf(fields).includes(one)) ?? 'MEMBER';
    const desired = { resource: name, role, member: asMember(live) };
    const membership = { resourceType: MEMBERSHIP, fields, group };
    return { urn, aliases, desired, membership, kept, isPublic: false, isFinding: false, isLikeAgent: false };
  });
  return { kind: 'ok', value: { group, members } };
}

/** Returns a function from a membership's URN by member or by name to the URNs that the log has for it. */
function loggedUrns(owned: readonly Identified[]): (urn: string) => readonly string[] {
  const byFields = Map.groupBy(owned, ({ lastDesired }) => urnOf(objectOf(lastDesired)));
  const byId = Map.groupBy(owned, ({ resourceId }) => resourceId && urnOf({ name: resourceId }));
  return (urn) => [...(byFields.get(urn) ?? []), ...(byId.get(urn) ?? [])].map((one) => one.urn);
}

function declarableFields(parent: string, live: JsonObject): JsonObject {
  const roles = listOf(live['roles']).map((role) => {
    const { name = '', expiryDetail } = objectOf(role);
    return { name, ...(expiryDetail !== undefined && { expiryDetail }) };
  });
  return { parent, preferredMemberKey: objectOf(live['preferredMemberKey']), ...(roles.length > 0 && { roles }) };
}

/** The member as a grant would name it. */
function asMember(live: JsonObject): string {
  const address = String(membershipOf(live).member).toLowerCase();
  if (textAt(live, 'type') === 'GROUP') return `group:${address}`;
  return address.endsWith('.gserviceaccount.com') ? `serviceAccount:${address}` : `user:${address}`;
}
