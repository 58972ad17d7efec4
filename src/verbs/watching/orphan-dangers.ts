// An unmanaged resource gets the dangers that a plan would give its create, with those of its grants.
import { type Danger, dangersBetween, described, ranked } from '../../core/changes/dangers.ts';
import type { OrphanDanger } from '../../core/documents/authors-and-unmanaged.ts';
import type { UncoveredGrant } from '../../core/documents/reports.ts';
import { type Gap, gapsOf, namedGap } from '../../core/documents/unchecked-reasons.ts';
import { groupBy } from '../../core/graph.ts';
import { startFold } from '../../core/log/fold.ts';
import type { KnownFindings } from '../../core/news/finding-lifecycle.ts';
import { findingsOfUnmanaged } from '../../core/news/findings.ts';
import { type Ignores, ignoredOf } from '../../plan/ignore-entries.ts';
import type { FoundResource, Watcher } from '../../providers/watcher-port.ts';
import type { ClaimsRequest } from './owned-report-parts.ts';

type Request = Pick<ClaimsRequest, 'catalogues'> & Ignores & { readonly known?: KnownFindings | undefined };
type Judged = FoundResource & { readonly keepsDangers?: boolean };

/** A known resource keeps its last dangers, and is not read for them again. */
export async function withDangers(
  request: Request,
  { provider, watcher }: { readonly provider: string; readonly watcher: Watcher | undefined },
  resources: readonly FoundResource[],
): Promise<readonly Judged[]> {
  const known = new Map(request.known?.map(({ hash, dangers }) => [hash, dangers]));
  const lastDangers = (one: FoundResource) => findingsOfUnmanaged(one).map(({ hash }) => known.get(hash))[0];
  const leftOutPolicies = resources.filter((one) => !lastDangers(one)).flatMap(({ policies }) => policies);
  const query = { mine: [], all: startFold().model, leaveOut: null, leftOutPolicies, now: request.now };
  const found = leftOutPolicies.length === 0 ? undefined : await watcher?.findGrants(query);
  const counted = found?.grants.filter(({ urn }) => ignoredOf(request, urn, 'untracked', []).ignored === null);
  const grants = groupBy(counted ?? [], ({ resource }) => resource);
  const unread = new Set(found?.diagnostics.map(({ grantsOn }) => grantsOn));
  const catalogue = request.catalogues.get(provider);
  return resources.map((resource) => {
    const last = lastDangers(resource);
    if (last !== undefined) return { ...resource, dangers: last, keepsDangers: true };
    const { kind, policies } = resource;
    const fields = resource.fields();
    const ofFields = catalogue && kind !== null && fields !== null ? dangersBetween(catalogue, kind, [{}, fields]) : [];
    // An access list also has the cloud's own entries, which the search for grants leaves out.
    const isOfPolicy = (danger: Danger) => policies.length > 0 && 'grant' in danger && !danger.grant.isPublic;
    const ofGrants = policies.flatMap((policy) => grants.get(policy) ?? []).map(dangerOfGrant);
    const dangers = distinct([...ofFields.filter((danger) => !isOfPolicy(danger)), ...ofGrants]);
    return { ...resource, dangers, hasUnreadDangers: fields === null || policies.some((one) => unread.has(one)) };
  });
}

function dangerOfGrant({ member, role, condition, isPublic }: UncoveredGrant): Danger {
  return {
    kind: isPublic ? 'public-access' : 'role-gained',
    grant: { member, role, condition, isPublic, resource: null },
  };
}

function distinct(dangers: readonly Danger[]): readonly OrphanDanger[] {
  const worded = ranked(dangers).map(described);
  return [...new Map(worded.map(({ kind, text }) => [text, { kind, text }])).values()];
}

export function dangerousFirst<Resource extends Judged>(resources: readonly Resource[]): readonly Resource[] {
  const gravest = resources.flatMap(
    (resource) => resource.dangers?.slice(0, 1).map(({ kind }) => ({ kind, resource })) ?? [],
  );
  return [...ranked(gravest).map(({ resource }) => resource), ...resources.filter(({ dangers }) => !dangers?.length)];
}

export function dangerGaps(resources: readonly Judged[]): readonly Gap[] {
  const unread = resources.filter(({ hasUnreadDangers }) => hasUnreadDangers).map(({ name }) => name);
  const known_dangers = resources.filter(({ keepsDangers }) => keepsDangers).length;
  return [...namedGap('unread_dangers', unread), ...gapsOf({ known_dangers })];
}
