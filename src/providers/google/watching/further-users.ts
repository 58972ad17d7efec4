// The further lists of the searched projects: their other live resources, and the live grants that bear on the findings.

import { isDeletedMember } from '../../../core/changes/deleted-members.ts';
import type { PlainGrant } from '../../../core/documents/authors-and-unmanaged.ts';
import { compareText } from '../../../core/graph.ts';
import type { Identified } from '../../../core/steps/action-spec.ts';
import { lastId } from '../../../core/text/last-part.ts';
import {
  type FoundResource,
  type FurtherUsers,
  findingsIn,
  type LiveUser,
  uncheckedUsers,
} from '../../watcher-port.ts';
import { mapSome } from '../definition/listing.ts';
import { KEPT, whyKept } from '../iam/google-managed-grants.ts';
import { listedGrantsOf, type PlacedGrant } from '../iam/policy.ts';
import { policyResource, readPolicy, takesGrants } from '../iam/requests.ts';
import { isServiceAgent } from '../iam/service-agents.ts';
import { idOf } from '../names.ts';
import {
  ACCOUNT_KIND,
  COMES_IN_BULK,
  isFederated,
  letsProgramActAs,
  POOL_KIND,
  USED_BY_GRANTS,
  USERS_BY_PARENT,
} from '../services/unmanaged-uses.ts';
import { isContents } from './audit-name-index.ts';
import { grantAsFact } from './live-grants.ts';
import { type Crowd, failed, joined, type Member, unlistedUsers, usersInParents } from './live-users.ts';

/** These kinds depend on the grants of other resources: an account has them, and the rest is used by them. */
const IN_GRANTS = [ACCOUNT_KIND, ...USED_BY_GRANTS];

const PROVIDER = 'google';

export async function furtherUsers(crowds: readonly Crowd[], due: readonly FoundResource[]): Promise<FurtherUsers> {
  const kinds = new Set(findingsIn(PROVIDER, due).map(({ kind }) => kind));
  const isDue = (used: readonly string[]) => used.some((kind) => kinds.has(kind));
  const asked = kinds.size === 0 ? [] : crowds.toSorted((a, b) => compareText(a.home, b.home));
  const reads = await mapSome(asked, async (crowd) => {
    const [resources, inParents, policies] = await Promise.all([
      unlistedUsers(crowd),
      Promise.all(USERS_BY_PARENT.filter(({ used }) => isDue(used)).map((rule) => usersInParents(rule, crowd))),
      readGrants(crowd, isDue(IN_GRANTS)),
    ]);
    return { ...joined([resources, ...inParents, { users: [], ...policies }]), grants: policies.grants };
  });
  const { users, failures } = joined(reads);
  const grants = liveGrants(
    asked.flatMap((crowd) => crowd.members()),
    reads.flatMap((one) => one.grants),
  );
  const skipped = [...USERS_BY_PARENT.map(({ used }) => used), IN_GRANTS].filter((used) => !isDue(used)).flat();
  const covered = asked.flatMap(({ findings }) => findings).filter(({ kind }) => !skipped.includes(kind ?? ''));
  const access = covered.flatMap((found) => {
    const urn = found.usage()?.resource.urn;
    return urn === undefined ? [] : [[urn, grants.accessOf(found)] as const];
  });
  return {
    users: [...users, ...grants.users],
    covered: new Map(access),
    failedLists: failures.map(({ usedKinds }) => ({ provider: PROVIDER, usedKinds })),
    diagnostics: uncheckedUsers(failures),
  };
}

const policyOf = ({ asset, name }: Member) => policyResource(`//${asset.service}.googleapis.com/${name}`);

/** The findings' own policies have been read for their dangers. `readsAll` adds the project's, and those of the rest. */
async function readGrants(crowd: Crowd, readsAll: boolean) {
  const { home, survey, findings } = crowd;
  const holders = new Map(crowd.members().map((one) => [policyOf(one), one]));
  const own = new Set(findings.flatMap(({ policies }) => policies));
  const others = [...holders].flatMap(([policy, one]) => (hasOwnGrants(one) && takesGrants(policy) ? policy : []));
  const reads = await mapSome([...new Set([...own, ...(readsAll ? [home, ...others] : [])])], async (resource) => {
    const answer = await readPolicy(resource, survey.reads);
    if (answer.kind === 'failed') {
      const isOfAccounts = resource === home || (own.has(resource) && holders.get(resource)?.kind === ACCOUNT_KIND);
      const { failures } = failed(answer, 'grants', home, isOfAccounts ? IN_GRANTS : USED_BY_GRANTS);
      return { grants: [], failures: readsAll ? failures : [] };
    }
    const grants = listedGrantsOf(answer.value).map((grant) => ({ ...grant, resource }));
    const query = { reads: survey.reads, now: Date.now(), project: idOf(home) };
    const areCounted = await Promise.all(grants.map((grant) => isCounted(grant, query)));
    return { grants: grants.filter((_, at) => areCounted[at]), failures: [] };
  });
  return { grants: reads.flatMap(({ grants }) => grants), failures: reads.flatMap(({ failures }) => failures) };
}

/** The grants as users, and as the access of each finding. */
function liveGrants(members: readonly Member[], grants: readonly PlacedGrant[]) {
  const holders = new Map(members.map((one) => [policyOf(one), one]));
  const byMember = Map.groupBy(grants, ({ member }) => member.toLowerCase());
  const byResource = Map.groupBy(grants, ({ resource }) => resource);
  const signIns = new Map(members.flatMap((one) => (one.isUnowned ? signInOf(one) : [])));
  const actors = Map.groupBy(
    grants.filter((grant) => letsProgramActAs(grant) && !isServiceAgent(grant.member)),
    ({ resource }) => resource,
  );
  /** The grants on the project that let another program act as each of its accounts. */
  const inheritedBy = (account: string, home = '') =>
    (actors.get(home) ?? []).filter(({ member }) => member !== memberOf(account));
  // Nearly every project has a deployer that may act as all its accounts, so an account's grant there holds none.
  const ofProjects = members
    .filter(({ kind, isUnowned }) => kind === ACCOUNT_KIND && isUnowned)
    .flatMap((account) =>
      inheritedBy(account.name, account.asset.home)
        .filter(({ member }) => isFederated(member))
        .map((grant) => actingAs(account, grant, inherited(grant), signIns)),
    );
  return {
    users: [...grants.flatMap((grant) => usersOf(grant, holders.get(grant.resource), signIns)), ...ofProjects],
    accessOf: ({ kind, name, policies, home }: FoundResource) => ({
      roles: kind === ACCOUNT_KIND ? (byMember.get(memberOf(name).toLowerCase()) ?? []).map(plain) : [],
      grants: [
        ...policies.flatMap((policy) => byResource.get(policy) ?? []).map(plain),
        ...(kind === ACCOUNT_KIND ? inheritedBy(name, home).map(inherited) : []),
      ],
    }),
  };
}

function hasOwnGrants({ origin, kind }: Member): boolean {
  return !isContents(kind) && (origin === undefined || !COMES_IN_BULK.test(kind));
}

/** Every bucket and dataset has its default grants. One to a deleted member gives nobody anything. */
async function isCounted(grant: PlacedGrant, query: Parameters<typeof whyKept>[1]): Promise<boolean> {
  const kept = await whyKept(grant, query);
  return !isDeletedMember(grant.member) && kept !== KEPT.defaults && kept !== KEPT.unprovenDefaults;
}

const plain = ({ resource, role, member }: PlacedGrant): PlainGrant => ({ resource, role, member });
const inherited = (grant: PlacedGrant): PlainGrant => ({ ...plain(grant), isInherited: true });
const memberOf = (account: string) => `serviceAccount:${lastId(account)}`;
const POOL = /workloadIdentityPools\/[^/]+/;

/** An unmanaged account or pool, under the part of a member that names it. */
function signInOf({ kind, name, resource: { urn } }: Member): readonly (readonly [string, string])[] {
  const key = kind === ACCOUNT_KIND ? memberOf(name) : kind === POOL_KIND ? POOL.exec(name)?.[0] : undefined;
  return key === undefined || urn === null ? [] : [[key, urn]];
}

/**
 * A grant uses its role and its pool until its holder goes. It uses the account that it lets a program act as, until
 * that program's own account or pool goes.
 */
function usersOf(
  grant: PlacedGrant,
  holder: Member | undefined,
  signIns: ReadonlyMap<string, string>,
): readonly LiveUser[] {
  const { member } = grant;
  const ofRoleAndPool = {
    resource: grantAsFact(grant),
    grant: plain(grant),
    isOutside: isFederated(member),
    goesWith: holder?.ownedAs ?? holder?.resource.urn ?? undefined,
    mayUse: ({ resourceType }: Identified) => USED_BY_GRANTS.includes(resourceType),
  };
  if (holder?.kind !== ACCOUNT_KIND || !letsProgramActAs(grant) || member === memberOf(holder.name))
    return [ofRoleAndPool];
  return [ofRoleAndPool, actingAs(holder, grant, plain(grant), signIns)];
}

/** The graph follows a grant only to its own resource, so one on the project counts as one on the account. */
function actingAs(
  account: Member,
  grant: PlacedGrant,
  shown: PlainGrant,
  signIns: ReadonlyMap<string, string>,
): LiveUser {
  const { member } = grant;
  return {
    resource: { ...grantAsFact({ ...grant, resource: policyOf(account) }), urn: grantAsFact(grant).urn },
    grant: shown,
    isOutside: isFederated(member),
    goesWith: signIns.get(POOL.exec(member)?.[0] ?? member),
    mayUse: ({ resourceId }) => resourceId === account.name,
  };
}
