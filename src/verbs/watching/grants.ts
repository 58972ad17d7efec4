// `--grants`: the live grants that no stack or state has. A run searches once, for all its stacks.

import {
  type Code,
  type Diagnostic,
  DiagnosticError,
  detailText,
  diagnostic,
  diagnosticsOf,
  isError,
} from '../../core/diagnostics.ts';
import { distinctBy } from '../../core/distinct.ts';
import type { LeftOut } from '../../core/documents/inventory.ts';
import { type DriftReport, type FoundGrants, grantGaps, unreadPolicies } from '../../core/documents/reports.ts';
import { gapsOf } from '../../core/documents/unchecked-reasons.ts';
import type { Owned, OwnershipModel } from '../../core/log/fold.ts';
import { type CloudAccess, providerRequest, type Sessions } from '../../ownership/cloud-readers.ts';
import { Ownership } from '../../ownership/identity/resource-index.ts';
import { type Ignores, ignoredOf } from '../../plan/ignore-entries.ts';
import { type GrantsQuery, leftOutGrants, uncheckedGrants } from '../../providers/watcher-port.ts';
import { withExemptions } from '../drift/audit-exemptions.ts';
import type { CheckRequest } from '../drift/request.ts';
import { joinLeftOut } from './join-reports.ts';
import type { ClaimsRequest } from './owned-report-parts.ts';
import { spentIgnores, withSpentIgnores } from './spent-ignores.ts';

type CloudRequest = CloudAccess & Pick<ClaimsRequest, 'state'>;

/** Resources, and the request that reads them: with the auth of `stack`, or else of each one's own. */
interface Share {
  readonly request: CloudRequest;
  readonly stack: string | null;
  readonly mine: readonly Owned[];
}

export type RunQuery = Omit<GrantsQuery, 'mine' | 'ofOtherReaders'>;

/** The resources, grouped by the provider that reads them. */
export function byReader(shares: readonly Share[]) {
  const placed = shares.flatMap(({ request: { state, catalogues, readers, authOf }, stack, mine }) => {
    const ownership = new Ownership(catalogues, state.model);
    return mine.flatMap((owned) => {
      const declaration = ownership.declarationOf(owned);
      const asked =
        declaration && providerRequest(catalogues, declaration, authOf(stack ?? owned.stack, owned.provider));
      return asked === null ? [] : { owned, asked, readers };
    });
  });
  return [...Map.groupBy(placed, ({ asked }) => JSON.stringify(asked)).values()].flatMap((group) =>
    group.slice(0, 1).map(({ asked, readers }) => ({
      provider: asked.provider,
      settings: asked.settings,
      owned: group.map(({ owned }) => owned),
      reader: readers.open(asked),
    })),
  );
}

/** Searches every cloud for grants that nobody owns. Throws DiagnosticError if none of them can be asked. */
export async function findGrants(shares: readonly Share[], query: RunQuery, sessions?: Sessions): Promise<FoundGrants> {
  const groups = await Promise.all(
    byReader(shares).map(async ({ owned, reader }) => ({ owned, opened: await reader })),
  );
  const refusals = groups.flatMap(({ opened }) =>
    opened.kind === 'unusable' ? { ...opened.why, severity: 'error' as const } : [],
  );
  if (refusals.length > 0 && refusals.length === groups.length) throw new DiagnosticError(refusals);
  const searches = groups.map(async ({ owned, opened }): Promise<FoundGrants> => {
    if (opened.kind === 'unusable') return { grants: [], diagnostics: [] };
    // A watcher goes on with the reads of its provider's newest session.
    sessions?.(opened.provider);
    const ofOtherReaders = groups.flatMap((other) => (other.owned === owned ? [] : other.owned));
    const found = await opened.provider.watcher?.findGrants({ ...query, mine: owned, ofOtherReaders });
    return found ?? { grants: [], diagnostics: [], unsearched: owned.length };
  });
  const found = await Promise.all(searches);
  const ofUnknownKinds = shares.flatMap(({ mine }) => mine).length - groups.flatMap(({ owned }) => owned).length;
  const diagnostics = [...refusals, ...found.flatMap((one) => one.diagnostics)];
  return {
    grants: withoutRepeats(found.flatMap(({ grants }) => grants)),
    exemptions: found.flatMap(({ exemptions = [] }) => exemptions),
    searched: found.flatMap(({ searched = [] }) => searched),
    sighted: found.flatMap(({ sighted = [], searched = [] }) => [...sighted, ...searched.map(({ name }) => name)]),
    unjudged: found.flatMap(({ unjudged = [] }) => unjudged),
    leftOut: found.flatMap(({ leftOut = [] }) => leftOut),
    diagnostics: distinctBy(diagnostics, (one) => `${one.severity} ${detailText(one)}`),
    unsearched: found.reduce((sum, { unsearched = 0 }) => sum + unsearched, ofUnknownKinds),
    unsearchedBuckets: found.flatMap(({ unsearchedBuckets = [] }) => unsearchedBuckets),
    agents: found.flatMap(({ agents = [] }) => agents),
    knownProjects: found.flatMap(({ knownProjects = [] }) => knownProjects),
  };
}

/** Like `findGrants`, but a cloud that can't be asked is among the result's diagnostics. */
export function searchGrants(...asked: Parameters<typeof findGrants>): Promise<FoundGrants> {
  return findGrants(...asked).catch((error: unknown) => ({ grants: [], diagnostics: diagnosticsOf(error) }));
}

export function joinModels(ofLog: OwnershipModel, foreign: OwnershipModel | undefined): OwnershipModel {
  return foreign === undefined ? ofLog : { ...ofLog, owned: new Map([...foreign.owned, ...ofLog.owned]) };
}

/**
 * Each grant once, though steps of several folders may grant on one resource. The reader that knows the resource's
 * owner wins.
 */
function withoutRepeats(grants: FoundGrants['grants']): FoundGrants['grants'] {
  const same = Map.groupBy(grants, ({ resource, role, member, condition }) =>
    JSON.stringify([resource, role, member, condition]),
  );
  return [...same.values()].flatMap((all) => all.find(({ holder }) => holder !== null) ?? all.slice(0, 1));
}

/** Adds the gap of a run without `--grants`, which misses other people's grants to named members. */
export function withoutGrants({ state }: CloudRequest, report: DriftReport): DriftReport {
  const grants = report.resources.filter(({ urn }) => state.model.owned.has(urn)).length;
  return { ...report, gaps: [...(report.gaps ?? []), ...gapsOf({ grants })] };
}

export interface Checked {
  readonly request: CheckRequest;
  readonly report: DriftReport;
}

/**
 * `drift --grants`. A refused read of an owned resource's policy is an error. Any other unread policy is a warning: the
 * caller may have no rights on a resource that is not the stack's. `whyUnknown` is set if the run lacks a state or a log.
 */
export async function withUnownedGrants(
  checks: readonly Checked[],
  query: RunQuery,
  whyUnknown?: Diagnostic,
): Promise<readonly Checked[]> {
  const shares = checks.map((check) => ({ request: check.request, stack: null, mine: ownedIn(check) }));
  const found = await searchGrants(shares, query);
  const entries = checks.flatMap(({ report }) => report.resources);
  // An entry may also accept that a declared grant is not created yet.
  const declared = new Set(entries.map(({ urn }) => urn));
  // A cloud may refuse a read because the resource is gone.
  const existing = new Set<string | null>(entries.filter(({ drift }) => drift !== 'missing').map(({ urn }) => urn));
  const spent = checks.slice(0, 1).flatMap(({ request }) => spentIgnores(request, found));
  const diagnostics = found.diagnostics.map((why) =>
    why.unread?.isDenied && existing.has(why.urn) ? recoded('PERMISSION_DENIED', why) : asWarning(why),
  );
  const all = { ...found, diagnostics, spentIgnores: spent.filter((urn) => !declared.has(urn)) };
  return withGrants(checks, whyUnknown ? withoutHomeFindings(all, whyUnknown) : all);
}

export function asWarning(why: Diagnostic): Diagnostic {
  return isError(why) ? recoded('GRANTS_UNCHECKED', why) : why;
}

function recoded(code: Code, why: Diagnostic): Diagnostic {
  const unread = { grantsOn: why.unread?.grantsOn, isDenied: why.unread?.isDenied };
  return diagnostic(code, detailText(why), { urn: why.urn, hint: why.hint, unread });
}

export function ownedIn({ request, report }: Checked): readonly Owned[] {
  return report.resources.flatMap(({ urn }) => request.state.model.owned.get(urn) ?? []);
}

/**
 * Gives each finding to one report: to the one that has it from an authoritative step, or else to its stack's. The
 * first report gets all the rest.
 */
export function withGrants(checks: readonly Checked[], found: FoundGrants): readonly Checked[] {
  const byStack = new Map(checks.flatMap((check) => ownedIn(check).map(({ stack }) => [stack, check] as const)));
  const told = new Map(
    checks.flatMap((check) => (check.report.grants ?? []).map(({ urn, stack }) => [urn, { check, stack }] as const)),
  );
  const checkOf = ({ urn, stack }: { readonly urn: string; readonly stack: string }) =>
    told.get(urn)?.check ?? byStack.get(stack) ?? checks[0];
  const grants = found.grants.map((grant) => ({ ...grant, stack: told.get(grant.urn)?.stack ?? grant.stack }));
  const warned = new Set(checks.flatMap(({ report }) => report.diagnostics.map(detailText)));
  const rest = { ...found, diagnostics: found.diagnostics.filter((one) => !warned.has(detailText(one))) };
  return checks.map((check, at) => {
    const { request, report } = check;
    const isOwn = (finding: Parameters<typeof checkOf>[0]) => checkOf(finding) === check;
    const own = { ...(at === 0 ? rest : { diagnostics: [] }), grants: grants.filter(isOwn) };
    const exempted = withExemptions(request, report, found.exemptions?.filter(isOwn) ?? []);
    return { ...check, report: withFoundGrants(request, exempted, [own]) };
  });
}

/** Replaces the findings on projects and folders with a warning: an unread state or log may own them. */
function withoutHomeFindings(found: FoundGrants, why: Diagnostic): FoundGrants {
  const { searched = [], exemptions = [] } = found;
  const homes = new Set(searched.flatMap(({ name, isHome }) => (isHome ? name : [])));
  const exemptedIn = ({ actual }: (typeof exemptions)[number]) => String(actual['resource']);
  const places = new Set([...found.grants.map(({ resource }) => resource), ...exemptions.map(exemptedIn)]);
  const doubtful = [...homes].filter((home) => places.has(home));
  return {
    ...found,
    grants: found.grants.filter(({ resource }) => !homes.has(resource)),
    exemptions: exemptions.filter((one) => !homes.has(exemptedIn(one))),
    diagnostics: [
      ...found.diagnostics,
      ...doubtful.flatMap((home) => uncheckedGrants(home, null, why, false).diagnostics),
    ],
  };
}

const IGNORED_GRANTS = 'grants that infra.yaml ignores';

function withIgnoringFile(request: Ignores, leftOut: LeftOut): LeftOut {
  if (leftOut.why !== IGNORED_GRANTS) return leftOut;
  const written = { ...request, ignores: request.ignores.filter(({ isImplied }) => !isImplied) };
  const ofPipeline = leftOut.what.filter((urn) => ignoredOf(written, urn, 'untracked', []).ignored === null);
  return ofPipeline.length === 0 ? leftOut : { ...leftOut, ofPipeline };
}

function withoutIgnored(request: Ignores, grants: FoundGrants['grants']) {
  return leftOutGrants(grants, ({ urn }) =>
    ignoredOf(request, urn, 'untracked', []).ignored === null ? null : IGNORED_GRANTS,
  );
}

function withoutIgnoredAgents(request: Ignores, found: FoundGrants): FoundGrants {
  const { agents = [] } = found;
  return { ...found, agents: agents.filter(({ urn }) => ignoredOf(request, urn, 'untracked', []).ignored === null) };
}

/** `orphans --grants`. The resources of Terraform's states are checked too, and their grants are owned. */
export async function findOrphanedGrants(
  request: CloudRequest & Ignores & { readonly stack: string },
  { mine, ...query }: GrantsQuery,
  states: OwnershipModel | undefined,
) {
  const shares = [
    { request, stack: null, mine },
    { request, stack: request.stack, mine: [...(states?.owned.values() ?? [])] },
  ];
  const found = await findGrants(shares, { ...query, all: joinModels(query.all, states) });
  const { grants } = withoutIgnored(request, found.grants);
  const gaps = [...unreadPolicies(found.diagnostics), ...grantGaps([withoutIgnoredAgents(request, found)])];
  return { ...found, grants, gaps, spentIgnores: spentIgnores(request, found) };
}

/** Adds findings to those that the report has. Several stacks and steps may grant on one resource. */
export function withFoundGrants(request: Ignores, report: DriftReport, found: readonly FoundGrants[]): DriftReport {
  const all = [...(report.grants ?? []), ...found.flatMap((one) => one.grants)];
  const grants = new Map(all.map((grant) => [grant.urn, grant]));
  const sorted = withoutIgnored(request, [...grants.values()]);
  const findings = new Set(sorted.grants.map(({ urn }) => urn));
  const leftOut = joinLeftOut([
    ...(report.leftOut ?? []),
    ...found.flatMap((one) => one.leftOut ?? []),
    ...sorted.leftOut,
  ])
    .map(({ why, what }) => withIgnoringFile(request, { why, what: what.filter((urn) => !findings.has(urn)) }))
    .filter(({ what }) => what.length > 0);
  const told = new Set(report.diagnostics.map(detailText));
  const joined = {
    ...report,
    grants: sorted.grants,
    sighted: [report, ...found].flatMap(({ sighted = [] }) => sighted),
    unjudged: [report, ...found].flatMap(({ unjudged = [] }) => unjudged),
    leftOut,
    gaps: [...(report.gaps ?? []), ...grantGaps(found.map((one) => withoutIgnoredAgents(request, one)))],
    diagnostics: [
      ...report.diagnostics,
      ...found.flatMap((one) => one.diagnostics).filter((one) => !told.has(detailText(one))),
    ],
  };
  return withSpentIgnores(joined, found);
}
