// The further lists of a project: its other live resources, and the live grants that bear on its findings.
import type { OrphanAccess, PlainGrant } from '../../../core/documents/authors-and-unmanaged.ts';
import { compareText, groupBy } from '../../../core/graph.ts';
import type { Identified } from '../../../core/steps/action-spec.ts';
import { type FoundResource, type FurtherUsers, type LiveUser, uncheckedUsers } from '../../watcher-port.ts';
import { mapSome } from '../definition/listing.ts';
import { KEPT, whyKept } from '../iam/google-managed-grants.ts';
import { isDeletedMember } from '../iam/members.ts';
import { listedGrantsOf, type PlacedGrant } from '../iam/policy.ts';
import { policyResource, readPolicy, takesGrants } from '../iam/requests.ts';
import { idOf } from '../names.ts';
import {
  ACCOUNT_KIND,
  COMES_IN_BULK,
  letsProgramActAs,
  POOL_KIND,
  USED_BY_GRANTS,
  USERS_BY_PARENT,
} from '../services/unmanaged-uses.ts';
import { lastId } from '../tables/names.ts';
import { isContents } from './audit-name-index.ts';
import { grantAsFact } from './live-grants.ts';
import {
  type Crowd,
  failed,
  joined,
  type Member,
  type ReadUsers,
  unlistedUsers,
  usersInParents,
} from './live-users.ts';

/** These kinds depend on the grants of other resources: an account has them, and the rest is used by them. */
const IN_GRANTS = [ACCOUNT_KIND, ...USED_BY_GRANTS];

export async function furtherUsers(crowds: readonly Crowd[], due: readonly FoundResource[]): Promise<FurtherUsers> {
  const byHome = groupBy(due, ({ home }) => home);
  const asked = crowds.filter(({ home }) => byHome.has(home)).sort((a, b) => compareText(a.home, b.home));
  const all = await mapSome(asked, async (crowd) => {
    const kinds = new Set(byHome.get(crowd.home)?.map(({ kind }) => kind));
    const isDue = (used: readonly string[]) => used.some((kind) => kinds.has(kind));
    const [resources, inParents, grants] = await Promise.all([
      unlistedUsers(crowd),
      Promise.all(USERS_BY_PARENT.filter(({ used }) => isDue(used)).map((rule) => usersInParents(rule, crowd))),
      readGrants(crowd, isDue(IN_GRANTS)),
    ]);
    const skipped = [...USERS_BY_PARENT.map(({ used }) => used), IN_GRANTS].filter((used) => !isDue(used)).flat();
    const covered = crowd.findings.filter(({ kind }) => !skipped.includes(kind ?? ''));
    const access = covered.flatMap((found) => {
      const urn = found.usage()?.resource.urn;
      return urn === undefined ? [] : [[urn, grants.accessOf(found)] as const];
    });
    return { ...joined([resources, ...inParents, grants]), access, home: crowd.home };
  });
  return {
    users: all.flatMap(({ users }) => users),
    covered: new Map(all.flatMap(({ access }) => access)),
    failedLists: all.flatMap(({ failures, home }) => failures.map(({ usedKinds }) => ({ place: home, usedKinds }))),
    diagnostics: uncheckedUsers(all.flatMap(({ failures }) => failures)),
  };
}

interface ReadGrants extends ReadUsers {
  accessOf(found: FoundResource): Omit<OrphanAccess, 'keys'>;
}

const policyOf = ({ asset, name }: Member) => policyResource(`//${asset.service}.googleapis.com/${name}`);

/** The findings' own policies have been read for their dangers. `readsAll` adds the project's, and those of the rest. */
async function readGrants(crowd: Crowd, readsAll: boolean): Promise<ReadGrants> {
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
  const grants = reads.flatMap((one) => one.grants);
  const byMember = groupBy(grants, ({ member }) => member.toLowerCase());
  const byResource = groupBy(grants, ({ resource }) => resource);
  const signIns = new Map(crowd.members().flatMap((one) => (one.isUnowned ? signInOf(one) : [])));
  return {
    users: grants.flatMap((grant) => usersOf(grant, holders.get(grant.resource), signIns)),
    failures: reads.flatMap(({ failures }) => failures),
    accessOf: ({ kind, name, policies }) => ({
      roles: kind === ACCOUNT_KIND ? (byMember.get(memberOf(name).toLowerCase()) ?? []).map(plain) : [],
      grants: policies.flatMap((policy) => byResource.get(policy) ?? []).map(plain),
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
  const user = { resource: grantAsFact(grant), grant: plain(grant) };
  const ofRoleAndPool = {
    ...user,
    goesWith: holder?.ownedAs ?? holder?.resource.urn ?? undefined,
    mayUse: ({ resourceType }: Identified) => USED_BY_GRANTS.includes(resourceType),
  };
  if (holder?.kind !== ACCOUNT_KIND || !letsProgramActAs(grant) || member === memberOf(holder.name))
    return [ofRoleAndPool];
  const goesWith = signIns.get(POOL.exec(member)?.[0] ?? member);
  return [ofRoleAndPool, { ...user, goesWith, mayUse: ({ resourceId }) => resourceId === holder.name }];
}
