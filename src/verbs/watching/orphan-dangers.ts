// An unmanaged resource gets the dangers that a plan would give its create, with those of its grants.

import { type Danger, dangersBetween, described, ranked } from '../../core/changes/dangers.ts';
import { isDeletedMember } from '../../core/changes/deleted-members.ts';
import type { FieldGrant } from '../../core/changes/field-dangers.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { distinctBy } from '../../core/distinct.ts';
import type { OrphanDanger, UnmanagedEntry } from '../../core/documents/authors-and-unmanaged.ts';
import { isDangerousGrant, type UncoveredGrant, type WithSpentIgnores } from '../../core/documents/reports.ts';
import { type Gap, gapsOf, namedGap } from '../../core/documents/unchecked-reasons.ts';
import type { OwnershipModel } from '../../core/log/fold.ts';
import { dangersOf } from '../../core/news/finding-lifecycle.ts';
import { findingsOfUnmanaged } from '../../core/news/findings.ts';
import { type ReportFilter, reportFilter } from '../../core/secrets/report-filter.ts';
import { type Json, objectOf } from '../../core/values/value.ts';
import { type Ignores, ignoredOf } from '../../plan/ignore-entries.ts';
import type { FoundResource, Watcher } from '../../providers/watcher-port.ts';
import type { ClaimsRequest } from './owned-report-parts.ts';
import { spentIgnores } from './spent-ignores.ts';

interface Cloud {
  readonly provider: string;
  readonly watcher: Watcher | undefined;
  /** The resources of the stacks and the states. Their grants have been reviewed, and are no dangers. */
  readonly all: OwnershipModel;
}

/** `lacksLastDangers`: it is known from a full issue, which can't tell whether a danger is new. */
type Judged = FoundResource & { readonly lacksLastDangers?: boolean };

interface JudgedSearch extends WithSpentIgnores {
  readonly resources: readonly Judged[];
  readonly diagnostics: readonly Diagnostic[];
  /** The URNs of the live grants that infra.yaml ignores. */
  readonly accepted: readonly string[];
}

/** Gives each resource the dangers of its fields and grants. While a read fails, a known one keeps its last ones. */
export async function withDangers(
  request: Pick<ClaimsRequest, 'catalogues' | 'known'> & Ignores,
  { provider, watcher, all }: Cloud,
  resources: readonly FoundResource[],
): Promise<JudgedSearch> {
  const known = new Map(request.known?.map((one) => [one.hash, one]));
  const leftOutPolicies = resources.flatMap(({ policies }) => policies);
  const query = { mine: [], all, leaveOut: null, leftOutPolicies, now: request.now };
  const found = leftOutPolicies.length === 0 ? undefined : await watcher?.findGrants(query);
  const isIgnored = (urn: string) => ignoredOf(request, urn, 'untracked', []).ignored !== null;
  const counted = found?.grants.filter(({ urn }) => !isIgnored(urn));
  const grants = Map.groupBy(counted ?? [], ({ resource }) => resource);
  const unread = new Set(found?.diagnostics.map((one) => one.unread?.grantsOn));
  const catalogue = request.catalogues.get(provider);
  const ownedPublic = [...all.owned.values()]
    .filter((owned) => owned.provider === provider)
    .flatMap(({ resourceType, lastDesired }) => catalogue?.grantsIn(resourceType, objectOf(lastDesired)) ?? [])
    .filter(({ isPublic }) => isPublic);
  const judged = resources.map((resource) => {
    const { kind, policies } = resource;
    const fields = resource.fields();
    const ofFields = catalogue && kind !== null && fields !== null ? dangersBetween(catalogue, kind, [{}, fields]) : [];
    // An access list also has the cloud's own entries and the owned ones, which the search for grants leaves out.
    const isOfPolicy = ({ isPublic, member }: FieldGrant) =>
      policies.some((name) => !isPublic || ownedPublic.some((own) => own.resource === name && own.member === member));
    const ofGrants = policies.flatMap((policy) => grants.get(policy) ?? []).map(dangerOfGrant);
    const ofSearch = resource.dangers?.map((danger) => ({ ...danger, path: null })) ?? [];
    const seen = [...ofSearch, ...ofFields.filter((danger) => !('grant' in danger && isOfPolicy(danger.grant)))];
    const hasUnreadDangers = fields === null || policies.some((one) => unread.has(one));
    const [earlier] = findingsOfUnmanaged(resource).map(({ hash }) => known.get(hash));
    const last = earlier && dangersOf(earlier);
    // A grant's text starts with its member. An earlier report has only that text.
    const dangers = distinct([
      ...shownDangers(seen, fields, reportFilter(catalogue, kind)),
      ...ofGrants,
      ...(hasUnreadDangers ? (last ?? []) : []),
    ]).filter(({ kind, text }) => kind !== 'role-gained' || !isDeletedMember(text));
    return { ...resource, dangers, hasUnreadDangers, lacksLastDangers: earlier !== undefined && last === undefined };
  });
  // "Not checked" names each such resource, and one missing role is usually the cause for all.
  const causes = found?.diagnostics.slice(0, 1) ?? [];
  return {
    resources: judged,
    diagnostics: causes.map((why) => diagnostic('DANGERS_UNCHECKED', why.detail, { hint: why.hint })),
    spentIgnores: spentIgnores(request, found),
    accepted: found?.grants.map(({ urn }) => urn).filter(isIgnored) ?? [],
  };
}

/** Drops the dangers that `--grants` lists as grants already. A public one stays, and ranks its resource first. */
export function withoutListedGrants(entry: UnmanagedEntry, grants: readonly UncoveredGrant[]): UnmanagedEntry {
  const { policies = [], dangers }: UnmanagedEntry & Partial<FoundResource> = entry;
  const listed = grants.filter(({ resource, isPublic }) => !isPublic && policies.includes(resource));
  const texts = new Set(listed.map((grant) => dangerOfGrant(grant).text));
  return texts.size === 0 ? entry : { ...entry, dangers: dangers?.filter(({ text }) => !texts.has(text)) };
}

function shownDangers(dangers: readonly Danger[], fields: Json, filter: ReportFilter): readonly OrphanDanger[] {
  if (dangers.length > 0) filter.value(fields);
  // A variable may equal a member or a role, and those are always shown.
  return dangers.map((one) => {
    if ('text' in one) return { ...one, text: filter.sentence(one.text) };
    return 'grant' in one ? { ...described(one), standing: standingText(one.grant) } : described(one);
  });
}

const standingText = ({ member, role }: Pick<FieldGrant, 'member' | 'role'>) => `${member} has ${role}`;

function dangerOfGrant(found: UncoveredGrant): OrphanDanger {
  const { resource, member, role, condition, isPublic } = found;
  const kind = isPublic ? 'public-access' : 'role-gained';
  const { text } = described({ kind, grant: { member, role, condition, isPublic, resource: null } });
  return {
    kind,
    text,
    standing: standingText(found),
    grant: { resource, member, role, isOrdinary: !isDangerousGrant(found) },
  };
}

function distinct(dangers: readonly OrphanDanger[]): readonly OrphanDanger[] {
  return distinctBy(ranked(dangers), ({ text }) => text, 'first');
}

export function dangerousFirst<Resource extends Judged>(resources: readonly Resource[]): readonly Resource[] {
  const gravest = resources.flatMap(
    (resource) => resource.dangers?.slice(0, 1).map(({ kind }) => ({ kind, resource })) ?? [],
  );
  return [...ranked(gravest).map(({ resource }) => resource), ...resources.filter(({ dangers }) => !dangers?.length)];
}

export function dangerGaps(resources: readonly Judged[]): readonly Gap[] {
  const unread = resources.filter(({ hasUnreadDangers }) => hasUnreadDangers).map(({ name }) => name);
  const uncompared = resources.filter((one) => one.lacksLastDangers && (one.hasUnreadDangers || one.dangers?.length));
  return [...namedGap('unread_dangers', unread), ...gapsOf({ known_dangers: uncompared.length })];
}
