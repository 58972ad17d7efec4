// `infra why MEMBER`: the roles of a member, directly and through groups.

import { onePerDetail } from '../core/diagnostics.ts';
import { distinctBy } from '../core/distinct.ts';
import type { Access, AccessReport } from '../core/documents/access-report.ts';
import { type FoundGrants, type UncoveredGrant, unreadPolicies } from '../core/documents/reports.ts';
import { gapsOf, NO_LOG } from '../core/documents/unchecked-reasons.ts';
import { compareText } from '../core/graph.ts';
import { allClaims, type Owned, type OwnershipModel } from '../core/log/fold.ts';
import type { Catalogues } from '../core/steps/catalogue.ts';
import { objectOf } from '../core/values/value.ts';

interface AccessRequest extends Pick<AccessReport, 'member' | 'target' | 'stack'> {
  readonly catalogues: Catalogues;
  readonly model: OwnershipModel;
  /** The live grants and members that no stack owns. Null without `--grants`. */
  readonly live: readonly FoundGrants[] | null;
  /** The address that the claim's step has now. */
  stepOf(claim: Owned): string | null;
}

/** An access, with the member in the form that its grant or membership has. */
type Held = Omit<Access, 'through'> & {
  readonly holder: string;
  readonly otherHolders?: readonly string[] | undefined;
};

/** A member as a step names it, and as the cloud stores it. */
type Alias = readonly [string, string];

const NOBODYS = { stack: null, playbook: null, step: null, urn: null };

export function findAccess(request: AccessRequest): AccessReport {
  const { member, target, stack, live } = request;
  const { owned, tombstones } = request.model;
  const groups = groupsById(request);
  const all = [
    ...allClaims(request.model).flatMap((claim) => heldBy(claim, request, groups)),
    ...unownedIn(live ?? []).map(heldByHand),
  ];
  const reached = reachedFrom(member, all, aliasesIn(all, request)).filter(
    (one) => stack === null || (one.stack ?? stack) === stack,
  );
  const searched = live && [
    ...new Set(live.flatMap(({ searched = [] }) => searched.map(({ name }) => groups.get(name) ?? name))),
  ];
  const granted = all.map(({ holder }) => holder.toLowerCase()).filter((holder) => holder.startsWith('group:'));
  const known = new Set([member.toLowerCase(), ...(searched ?? groups.values()), ...reached.map(({ group }) => group)]);
  const diagnostics = onePerDetail((live ?? []).flatMap((found) => found.diagnostics));
  return {
    member,
    target,
    stack,
    roles: reached.filter(({ group }) => group === undefined),
    memberships: reached.filter(({ group }) => group !== undefined),
    searched: searched?.sort() ?? null,
    unsearchedGroups: [...new Set(granted)].filter((group) => !known.has(group)).sort(),
    gaps: [
      ...(owned.size + tombstones.size === 0 ? [NO_LOG] : []),
      ...unreadPolicies(diagnostics),
      ...gapsOf({ grants: Number(live === null) }),
    ],
    diagnostics,
  };
}

/** The grants that nobody owns, each once. Several stacks may have searched one policy. */
function unownedIn(live: readonly FoundGrants[]): readonly UncoveredGrant[] {
  return distinctBy(
    live.flatMap(({ grants }) => grants),
    ({ urn }) => urn,
  );
}

/** Each known group as a member, by its cloud id. */
function groupsById({ catalogues, model, live }: AccessRequest): ReadonlyMap<string, string> {
  const logged = [...model.owned.values()].map(({ provider, resourceType, resourceId, lastDesired }) => ({
    name: resourceId ?? '',
    group: catalogues.get(provider)?.traitsOf(resourceType).groupAsMember?.(objectOf(lastDesired)),
  }));
  const read = (live ?? []).flatMap(({ searched = [] }) => searched);
  return new Map([...logged, ...read].flatMap(({ name, group }) => (group == null ? [] : [[name, group] as const])));
}

function heldBy(claim: Owned, request: AccessRequest, groups: ReadonlyMap<string, string>): readonly Held[] {
  const { provider, resourceType, urn, resourceId, lastDesired, stack, playbook } = claim;
  const catalogue = request.catalogues.get(provider);
  const fields = objectOf(catalogue?.fromForeign(resourceType, urn, lastDesired).desired);
  const grants = catalogue?.grantsIn(resourceType, fields) ?? [];
  // Of a membership's roles, the strongest one includes the others.
  const strongest = grants.find((one) => grants.every((other) => catalogue?.includesGrant(one, other)));
  return (strongest?.isMembership ? [strongest] : grants).map(
    ({ member, otherMembers, role, resource, condition, isMembership }) => ({
      holder: member,
      otherHolders: otherMembers,
      role,
      resource: resource ?? resourceId ?? urn,
      condition,
      ...(isMembership && { group: groups.get(resource ?? '') ?? null }),
      stack,
      playbook,
      step: request.stepOf(claim),
      urn,
    }),
  );
}

function heldByHand({ member, role, resource, condition, membership }: UncoveredGrant): Held {
  return { holder: member, role, resource, condition, ...(membership && { group: membership.group }), ...NOBODYS };
}

/**
 * The members that the cloud stores under another address. The log has that of a grant, and that of a membership takes
 * a read of its group.
 */
function aliasesIn(all: readonly Held[], { catalogues, model, live }: AccessRequest): readonly Alias[] {
  const searched = (live ?? []).flatMap((found) => found.searched ?? []);
  const liveMembers = new Map(searched.flatMap(({ members = [] }) => [...members]));
  const storedMember = ({ provider, resourceType, urn, lastDesired, resourceId }: Owned) =>
    liveMembers.get(urn) ??
    catalogues.get(provider)?.aliases?.storedMemberOf(resourceType, objectOf(lastDesired), resourceId);
  return all.flatMap(({ holder, urn }): readonly Alias[] => {
    const owned = model.owned.get(urn ?? '');
    const [named, stored] = [holder.toLowerCase(), owned && storedMember(owned)?.toLowerCase()];
    return !stored || spellingsOf(stored).includes(named) ? [] : [[named, stored]];
  });
}

/** The member's own accesses, then those of its groups, level by level. Groups may contain each other. */
function reachedFrom(member: string, all: readonly Held[], aliases: readonly Alias[]): readonly Access[] {
  const ofHolders = all.flatMap(({ otherHolders = [], ...held }) =>
    [held.holder, ...otherHolders].map((holder) => ({ ...held, holder })),
  );
  const byHolder = Map.groupBy(ofHolders, ({ holder }) => holder.toLowerCase());
  const ways = new Map<string, readonly string[]>([[member.toLowerCase(), []]]);
  const reached: Access[] = [];
  // A Map's iterator also visits the entries that are added during the loop.
  for (const [principal, through] of ways) {
    const own = namesOf(principal, aliases).flatMap((name) => byHolder.get(name) ?? []);
    for (const { holder: _, ...access } of own.sort(byPlace)) {
      reached.push({ ...access, through });
      if (access.group != null && !ways.has(access.group)) ways.set(access.group, [...through, access.group]);
    }
  }
  return reached;
}

function byPlace(a: Held, b: Held): number {
  return compareText(a.group ?? a.resource, b.group ?? b.resource) || compareText(a.role, b.role);
}

/** Each form of each address of the principal. */
function namesOf(principal: string, aliases: readonly Alias[]): readonly string[] {
  const names = new Set(spellingsOf(principal));
  for (const name of names) {
    const addresses = aliases.filter((alias) => alias.includes(name)).flat();
    for (const spelling of addresses.flatMap(spellingsOf)) names.add(spelling);
  }
  return [...names];
}

/**
 * The ways to write the principal. Memberships and a dataset's `access` have the bare address, and a bucket's `acl` has
 * `user-` before it.
 */
function spellingsOf(principal: string): readonly string[] {
  const [, type, address] = /^(?:(user|group|serviceaccount):)?([^:]+@[^:]+)$/.exec(principal) ?? [];
  if (address === undefined) return [principal];
  const types = type === undefined ? ['user', 'group', 'serviceaccount'] : [type];
  const entities = new Set(types.map((one) => `${one === 'group' ? one : 'user'}-${address}`));
  return [...types.map((one) => `${one}:${address}`), address, ...entities];
}
