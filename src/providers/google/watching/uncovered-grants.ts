import { isDeletedMember } from '../../../core/changes/deleted-members.ts';
import { sentence } from '../../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { distinctBy } from '../../../core/distinct.ts';
import type { FoundGrants, UncoveredGrant } from '../../../core/documents/reports.ts';
import { compareText } from '../../../core/graph.ts';
import { type Owned, urnsByResourceId } from '../../../core/log/fold.ts';
import { grantName } from '../../../core/news/nightly-report.ts';
import type { LiveGrant, PolicyQuery } from '../../../core/steps/authoritative-grants.ts';
import { type JsonObject, lazily, objectOf, omit, textAt } from '../../../core/values/value.ts';
import { discovery } from '../../kit/reader-support.ts';
import {
  type GrantsQuery,
  LEFT_OUT_MEMBERS,
  leftOutGrants,
  uncheckedGrants,
  uncoveredGrant,
} from '../../watcher-port.ts';
import { definitionOf, GENERIC_KINDS } from '../actions.ts';
import { mapSome } from '../definition/listing.ts';
import { isCustomRole, setsPolicies } from '../iam/broad-roles.ts';
import { isSameProject, KEPT } from '../iam/google-managed-grants.ts';
import { EVERYBODY } from '../iam/grants-in-fields.ts';
import { memberMatcher } from '../iam/members.ts';
import { type Grant, grantKey } from '../iam/policy.ts';
import { grantsInField, policyResource, readPolicy, takesGrants } from '../iam/requests.ts';
import { projectOfAgent } from '../iam/service-agents.ts';
import { idOf, projectIdOf } from '../names.ts';
import { type Reads, valueOr } from '../read-kit/cached-reads.ts';
import { grantOf, grantsIn, resourceOfBinding } from '../services/cloudresourcemanager/binding.ts';
import { isNumber } from '../transport/failure-details.ts';
import { exemptionFinder } from './audit-exemptions.ts';
import { auditNamesOf, isContents } from './audit-name-index.ts';
import { subjectOfFact } from './audit-subjects.ts';
import { knownProjects } from './known-projects.ts';
import { grantAsFact, liveGrantsIn } from './live-grants.ts';
import { groupOfOwned, liveMembers } from './live-members.ts';

const PROJECT = /^projects\/[^/]+$/;

/** Finds the live grants, and the members of groups, that no stack owns. */
export async function findUncoveredGrants(request: GrantsQuery, reads: Reads): Promise<FoundGrants> {
  const query = policyQueryOf(request);
  const withProjectId = (name: string) =>
    name.replace(/(?<=(?:^|\/)projects\/)\d+(?=\/|$)/, (number) => projectIdOf(number, query.urnsOf));
  const policies = namedPolicies(request, withProjectId);
  const homes = await homePolicies(
    request.isOnlyPublic ? [] : request.mine,
    [...policies.keys()],
    withProjectId,
    reads,
  );
  const isDue = ({ resource }: Policy) => request.alreadyRead?.has(resource) !== true;
  const sorted = [...policies.values(), ...homes.policies]
    .filter(isDue)
    .sort((a, b) => compareText(a.resource, b.resource));
  const isAskedFor = ({ member }: Grant) => !request.isOnlyPublic || EVERYBODY.includes(member);
  const ofPolicies = await mapSome(sorted, (policy) => liveGrants(policy, query, reads, isAskedFor));
  const results = [
    ...ofPolicies,
    ...(await mapSome(groupsOf(request.mine).filter(isDue), (group) => membersOf(group, query, reads))),
  ];
  const owned = [...request.all.owned.values()];
  const isRecorded = recordedIn(request.all, withProjectId);
  const whyLeftOut = reasonsToLeaveOut(request);
  const exemptionsIn = exemptionFinder(owned, withProjectId);
  const reasons = new Map(
    results.flatMap(({ policy: { stack, holder }, grants }) =>
      grants
        .filter((grant) => !isRecorded(grant))
        .map((grant) => [uncoveredGrant(grant, stack, holder?.urn ?? null), whyLeftOut(grant)] as const),
    ),
  );
  const ofProjects = ofPolicies.filter(({ policy }) => PROJECT.test(policy.resource));
  const byProject = new Map(ofProjects.map(({ policy, grants }) => [idOf(policy.resource), grants]));
  const { grants: findings, leftOut } = leftOutGrants([...reasons.keys()], (grant) => reasons.get(grant) ?? null);
  return {
    grants: await mapSome(findings, (grant) => withCustomPower(grant, reads)),
    leftOut,
    unjudged: results.flatMap(({ unjudged = [] }) => unjudged),
    agents: [...reasons].flatMap(([grant, why]) => (why === KEPT.agents ? asAgent(grant) : [])),
    knownProjects: knownProjects(owned, byProject, reads),
    exemptions: ofPolicies.flatMap(({ policy: { resource, stack }, live = {} }) =>
      exemptionsIn(resource, live).map((one) => ({ ...one, stack })),
    ),
    sighted: results.flatMap(({ grants }) =>
      grants.flatMap((one) => [one.urn, grantName(uncoveredGrant(one, '', null))]),
    ),
    searched: results.flatMap(({ searched }) => searched ?? []),
    diagnostics: [...results, homes].flatMap(({ diagnostics }) => diagnostics),
  };
}

/** The log's view of the owned resources, for judging a live policy. */
function policyQueryOf({ all, now = Date.now() }: GrantsQuery) {
  const [owned, urns] = [[...all.owned.values()], urnsByResourceId(all)];
  const granted = owned.map(({ lastDesired }) => textAt(objectOf(lastDesired), 'resource'));
  // An entry that only the create sent counts as owned too.
  const resources = owned.map((one) => ({ ...one, lastDesired: omit(objectOf(one.lastDesired), ['@create_only']) }));
  const memberships = owned.filter((one) => traitsOf(one).membership);
  return { now, resources, granted, memberships, urnsOf: (id: string) => urns.get(id) ?? [] };
}

function traitsOf({ provider, resourceType }: Owned) {
  return (provider === 'google' && definitionOf(resourceType, '')?.traits) || {};
}

/** By resource: the policies that the stack's own resources and grants name, and those that an earlier search left out. */
function namedPolicies({ mine, leftOutPolicies = [] }: GrantsQuery, withProjectId: (name: string) => string) {
  const policies = new Map<string, Policy>();
  for (const resource of leftOutPolicies)
    policies.set(resource, { resource, holder: undefined, isRequired: false, stack: mine[0]?.stack ?? '' });
  for (const { owned, name, isOwn, isRequired } of mine.flatMap(policiesOf)) {
    const resource = withProjectId(name);
    if (!(/^[a-zA-Z]+\/[^/]+$/.test(resource) || takesGrants(resource))) continue;
    const known = policies.get(resource);
    const holder = isOwn ? owned : known?.holder;
    const stack = holder?.stack ?? owned.stack;
    policies.set(resource, { resource, holder, isRequired: isRequired || known?.isRequired === true, stack });
  }
  return policies;
}

/** Returns a test for whether any stack owns a live grant. */
function recordedIn({ owned }: GrantsQuery['all'], withProjectId: (name: string) => string) {
  const covered = new Set<string>();
  const ofEntries = new Set<string | null>();
  for (const one of owned.values()) {
    const { isGrant, accessIn, accessList } = traitsOf(one);
    const desired = objectOf(one.lastDesired);
    if (isGrant) covered.add(`${withProjectId(textAt(desired, 'resource'))} ${grantKey(grantOf(desired))}`);
    // The policy also shows an entry of a bucket's ACL that has a step of its own.
    else if (accessList === undefined) for (const { urn } of accessIn?.(desired) ?? []) ofEntries.add(urn);
  }
  return (grant: LiveGrant) =>
    covered.has(`${grant.desired['resource']} ${grantKey(grantOf(grant.desired))}`) ||
    [grant.urn, ...grant.aliases].some((urn) => owned.has(urn) || ofEntries.has(urn));
}

/** Returns a function that says why a grant is no finding. Else null. */
function reasonsToLeaveOut({ includesKept, leaveOut }: GrantsQuery) {
  const isNamed = memberMatcher(leaveOut ?? []);
  return ({ kept, isFinding, desired }: LiveGrant) => {
    if (includesKept) return null;
    // `--leave-out` takes the place of the list of agents.
    if (kept !== null && !isFinding && (kept !== KEPT.agents || leaveOut === null)) return kept;
    return isNamed(textAt(desired, 'member')) ? LEFT_OUT_MEMBERS : null;
  };
}

/** A custom role's name does not tell whether its holders can grant roles. One that can't be read stays ordinary. */
async function withCustomPower(grant: UncoveredGrant, reads: Reads): Promise<UncoveredGrant> {
  const { role, member, isPublic } = grant;
  if (!isCustomRole(role) || isPublic || isDeletedMember(member)) return grant;
  const permissions = await (await import('../iam/roles.ts')).customPermissions(role, reads);
  return setsPolicies(permissions ?? []) ? { ...grant, administers: true } : grant;
}

function asAgent({ urn, member }: FoundGrants['grants'][number]): NonNullable<FoundGrants['agents']> {
  const project = projectOfAgent(member);
  return project === undefined ? [] : [{ urn, member: member.replace('serviceAccount:', ''), project }];
}

interface Policy {
  readonly resource: string;
  readonly stack: string;
  /** The resource itself, if the stack owns it. */
  readonly holder: Owned | undefined;
  /** The stack manages access to this resource. */
  readonly isRequired: boolean;
  /** A project that is read only because it holds a resource. */
  readonly isHome?: boolean;
}

interface PolicyRead extends Pick<FoundGrants, 'searched' | 'unjudged' | 'diagnostics'> {
  readonly policy: Policy;
  readonly grants: readonly LiveGrant[];
  readonly live?: JsonObject;
}

/** The resources whose policies concern the owner of this one. */
function policiesOf(owned: Owned) {
  const { provider, resourceType, resourceId, urn, lastDesired } = owned;
  const kind = provider === 'google' ? definitionOf(resourceType, urn) : null;
  if (kind === null || GENERIC_KINDS.named(resourceType) === null) {
    const name = kind?.policyOf?.(objectOf(lastDesired), resourceId) ?? '';
    return [{ owned, name, isOwn: kind?.traits?.isGrant !== true, isRequired: grantsInField(name) === undefined }];
  }
  const { service = '', names: [own] = [] } = subjectOfFact(owned) ?? {};
  if (own === undefined || isContents(resourceType)) return [];
  const further = auditNamesOf(service).furtherPolicy?.(own, objectOf(lastDesired));
  const names = [policyResource(`//${service}.googleapis.com/${own}`), ...(further ? [further] : [])];
  return names.map((name) => ({ owned, name, isOwn: true, isRequired: false }));
}

/** The projects that hold these resources, each by its id, unless their policies are `named` already. */
async function homePolicies(
  mine: readonly Owned[],
  named: readonly string[],
  withProjectId: (name: string) => string,
  reads: Reads,
) {
  const byHome = Map.groupBy(mine, (owned) => withProjectId(subjectOfFact(owned)?.home ?? ''));
  const homes = [...byHome].filter(([home]) => PROJECT.test(home) && !named.includes(home));
  const numbers = named.filter((name) => PROJECT.test(name) && isNumber(idOf(name))).map(idOf);
  const resolved = await mapSome(homes, async ([home, [first]]): Promise<Policy | Diagnostic | []> => {
    const read = isNumber(idOf(home)) ? await reads.project(idOf(home)) : null;
    if (read?.kind === 'failed') return unknownProject(home, read.why);
    const id = read === null ? idOf(home) : textAt(read.value, 'projectId');
    const resource = `projects/${id}`;
    const verdicts = await Promise.all(numbers.map((number) => isSameProject(number, id, reads)));
    if (named.includes(resource) || verdicts.includes(true)) return [];
    return { resource, stack: first?.stack ?? '', holder: undefined, isRequired: false, isHome: true };
  });
  const policies = resolved.flat().filter((one) => 'resource' in one);
  return {
    policies: distinctBy(policies, ({ resource }) => resource, 'first'),
    diagnostics: resolved.flat().filter((one) => 'code' in one),
  };
}

/** Earlier findings have the project's id, so the warning must not be tied to its number: it may hide any grant. */
function unknownProject(number: string, why: Diagnostic): Diagnostic {
  const detail = sentence`The grants on ${number} are unchecked, unless it is a project that is known by its id: ${why.detail}`;
  return diagnostic('GRANTS_UNCHECKED', detail, { hint: why.hint });
}

/** The groups that the stack owns, or in which it owns a membership. */
function groupsOf(mine: readonly Owned[]): readonly Policy[] {
  const groups = new Map<string, Policy>();
  for (const owned of mine) {
    const resource = groupOfOwned(owned);
    const holder = owned.resourceId === resource ? owned : groups.get(resource)?.holder;
    if (resource !== '') groups.set(resource, { resource, holder, isRequired: true, stack: owned.stack });
  }
  return [...groups.values()].sort((a, b) => compareText(a.resource, b.resource));
}

async function membersOf(policy: Policy, query: PolicyQuery, reads: Reads): Promise<PolicyRead> {
  const { resource: name } = policy;
  const read = await liveMembers(name, query, reads);
  if (read.kind === 'failed')
    return {
      policy,
      grants: [],
      diagnostics: uncheckedGrants(name, policy.holder?.urn ?? null, read.why, true).diagnostics,
    };
  const { group, members: grants } = read.value;
  const members = new Map(grants.map(({ urn, desired }) => [urn, textAt(desired, 'member')]));
  const isUnknown = unknownBeside(() => grants.flatMap(({ urn, aliases }) => [urn, ...aliases]), query);
  const isGone = (urn: string) => group !== null && urn.includes(`:${name}/`) && isUnknown(urn);
  return { policy, grants, searched: [{ name, group, members, isGone }], diagnostics: [] };
}

async function liveGrants(
  policy: Policy,
  query: PolicyQuery,
  reads: Reads,
  isAskedFor: (grant: Grant) => boolean,
): Promise<PolicyRead> {
  const { resource, isRequired, isHome = false } = policy;
  const answer = await readPolicy(resource, reads);
  // `drift` reports a resource that is gone.
  const isMissing = answer.kind === 'failed' && answer.status === 404;
  if (isMissing && !isRequired && !isHome) return { policy, grants: [], diagnostics: [] };
  const read =
    answer.kind === 'failed'
      ? answer
      : await discovery(() => liveGrantsIn(resource, answer.value, query, reads, isAskedFor));
  // `read` lacks the grants that a resource's own fields declare.
  const isUnknown = unknownBeside(() => grantsIn(resource, answer).map((grant) => grantAsFact(grant).urn), query);
  const isGone = (urn: string) => resourceOfBinding(urn) === resource && isUnknown(urn);
  const searched = [{ name: resource, isHome, isGone }];
  if (read.kind !== 'failed') {
    const skipped = grantsIn(resource, answer).filter((grant) => !isAskedFor(grant));
    const unjudged = skipped.flatMap((grant) => [grantAsFact(grant).urn, grantName(grant)]);
    return { policy, live: valueOr(answer, {}), grants: read.found, searched, unjudged, diagnostics: [] };
  }
  return {
    policy,
    grants: [],
    diagnostics: uncheckedGrants(resource, policy.holder?.urn ?? null, read.why, isRequired).diagnostics,
  };
}

/** Returns a function that tells whether a URN is neither live nor owned. Google ignores the case of an address. */
function unknownBeside(live: () => readonly string[], { resources }: PolicyQuery): (urn: string) => boolean {
  const known = lazily(() => new Set([...live(), ...resources.map(({ urn }) => urn)].map((urn) => urn.toLowerCase())));
  return (urn) => !known().has(urn.toLowerCase());
}
