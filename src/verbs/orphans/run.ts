// The stages of `infra orphans`, for zero or more stacks, with or without Terraform's states.
import type { Diagnostic } from '../../core/diagnostics.ts';
import { FORMAT_VERSION } from '../../core/documents/enums.ts';
import type { ForeignClaims } from '../../core/documents/inventory.ts';
import type { OrphansReport } from '../../core/documents/reports.ts';
import { type Gap, namedGap } from '../../core/documents/unchecked-reasons.ts';
import { forStack, type OwnershipModel, stacksOf } from '../../core/log/fold.ts';
import { goneOrphans } from '../../core/news/gone-orphans.ts';
import { markKnownOrphans } from '../../core/news/known-findings.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import { EXACT_URN, findOrphans, type OrphansRequest } from '../orphans.ts';
import { HISTORY_MS, withOrphanAuthors } from '../watching/authors.ts';
import { withOneEnableCommand } from '../watching/disabled-apis.ts';
import { findOrphanedGrants } from '../watching/grants.ts';
import { joinOrphans } from '../watching/join-reports.ts';
import { pricedOrphans } from '../watching/orphan-prices.ts';
import { logGaps, refuseUnknown, unlistedStacks, type WatchOptions } from '../watching/owned-report-parts.ts';
import { withSpentIgnores } from '../watching/spent-ignores.ts';
import { shownNames, withoutStateSecrets } from '../watching/state-secrets.ts';
import { besideGrants, findUnmanaged, type UnmanagedRequest } from '../watching/unmanaged.ts';
import { type CleanUpOptions, planRemoval, type Removal } from './removal.ts';
import type { StateUser } from './users.ts';

/** The resources and grants in the states of `--from-terraform`. */
export interface OwnedInTerraform {
  /** The names of the states that count. */
  readonly states: readonly string[];
  /** One of them is locked. */
  readonly isLocked: boolean;
  readonly byProvider: ReadonlyMap<string, ForeignClaims>;
  /** The converted resources and grants, as `drift` has them. An import needs none. */
  readonly model: OwnershipModel | undefined;
  /** These can declare the resources of the `model`. */
  readonly catalogues: Catalogues;
  users(): readonly StateUser[];
  /** No output may have these. */
  readonly secrets: readonly string[];
  readonly gaps: readonly Gap[];
  readonly skipped: readonly Diagnostic[];
}

/** A stack whose resources are compared with its playbooks. */
export interface StackToCheck
  extends Pick<OrphansRequest, 'stack' | 'playbooks' | 'isStackGiven' | 'isListedStack' | 'options'> {
  /** Warns if the stack owns nothing at this target, but does at another. */
  ownedElsewhere(): Promise<readonly Diagnostic[]>;
}

export interface OrphansRun extends WatchOptions, UnmanagedRequest {
  readonly state: LogState;
  /** Empty in a run without a playbook, which only searches, with the auth of `stack`. */
  readonly toCheck: readonly StackToCheck[];
  /** The stacks that `--all` would add to a run whose caller has chosen none. */
  readonly otherStacks: readonly string[];
  readonly terraform: OwnedInTerraform | null;
  /** `--unmanaged`. */
  readonly searches: boolean;
  /** `--plan-destroy`. */
  readonly cleanUp: CleanUpOptions | null;
  /** Those of loading the configuration and the playbooks. */
  readonly notices: readonly Diagnostic[];
  /** Adds the commands that import, prune or forget the findings. */
  withCommands(report: OrphansReport): Promise<OrphansReport>;
}

/**
 * Checks each stack, joins the reports, and plans any clean-up. The states' secrets are hidden last: earlier stages
 * need the real names, and a completed command may quote one.
 */
export async function runOrphans(run: OrphansRun): Promise<{ report: OrphansReport; removal: Removal | null }> {
  const { state, stacks, terraform, cleanUp } = run;
  const secrets = terraform?.secrets ?? [];
  const knownWords = new Set<string>();
  const request: OrphansRun = {
    ...run,
    ...(stacks && { knownWords }),
    ...(secrets.length > 0 && { shown: shownNames(secrets) }),
    foreign: terraform?.byProvider,
    foreignModel: terraform?.model,
    namedForDelete: cleanUp === null ? [] : run.targets,
  };
  const [first, ...others] = run.toCheck;
  // One search for unmanaged resources, and one for grants, covers all the stacks.
  const [{ own, search, report }, ...rest] = await Promise.all([
    check(first ? request : { ...request, stacks: stacksOf(state.model), historySince: run.now - HISTORY_MS }, first),
    ...others.map((one) => check({ ...request, searches: false, grantSearch: null }, one)),
  ]);
  if (stacks) refuseUnknown(run, (word) => knownWords.has(word));
  const reports = rest.map((one) => one.report);
  const joined = stacks ? joinOrphans(stacks.toSorted(), report, reports) : report;
  // Without a playbook, the only report starts with these.
  const opening = first && openingRemarks(run);
  const found = await run.withCommands({
    ...joined,
    ...(terraform && { states: terraform.states, hasLockedState: terraform.isLocked }),
    orphans: await pricedOrphans(run, joined.orphans, search?.cloudSearches ?? []),
    ignoreLength: run.ignoreLength,
    gaps: [opening, joined].flatMap((part) => part?.gaps ?? []),
  });
  const removal = cleanUp && (await planRemoval(request, cleanUp, { report: found, own, uses: search?.uses, secrets }));
  const remarks = run.completeHints(withOneEnableCommand([found, removal].flatMap((part) => part?.diagnostics ?? [])));
  const diagnostics = [...(opening?.diagnostics ?? []), ...remarks];
  const gone = run.known && goneOrphans(found, run.known);
  return { report: withoutStateSecrets({ ...found, diagnostics, gone }, secrets), removal };
}

function openingRemarks({ state, stacks = [], isOfAllStacks, otherStacks, terraform, notices }: OrphansRun) {
  const unlisted = isOfAllStacks ? unlistedStacks(state.model, stacks) : [];
  return {
    gaps: [...unlisted, ...namedGap('other_stacks', otherStacks), ...(terraform?.gaps ?? [])],
    diagnostics: [...notices, ...(terraform?.skipped ?? [])],
  };
}

/** Finds the unmanaged resources, the orphans and the grants. Then it marks what is known, and asks for the authors. */
async function check(run: OrphansRun, stack: StackToCheck | undefined) {
  const request = { ...run, ...stack };
  const { state, known, grantSearch, authorSearch, namedForDelete } = request;
  const search = request.searches ? await findUnmanaged(request) : undefined;
  const isUnmanaged = (urn: string) => search?.uses?.has(urn) === true;
  const namedOrphans = search && namedForDelete?.filter(isUnmanaged);
  const own = stack ? await findOrphans({ ...run, ...stack, namedOrphans, forCleanUp: run.cleanUp !== null }) : null;
  if (!own) refuseUnknown({ targets: run.targets, excludes: [] }, isUnmanaged, EXACT_URN);

  const all = own?.ownership.model ?? state.model;
  const models = own ? (run.stacks ?? [request.stack]).map((name) => forStack(all, name)) : [all];
  const mine = models.flatMap(({ owned }) => [...owned.values()]);
  const query = { all, mine, leftOutPolicies: search?.leftOutPolicies };
  const granted = grantSearch && (await findOrphanedGrants(request, { ...query, ...grantSearch }, run.foreignModel));
  const grants = granted?.grants ?? [];

  const base = own?.report ?? reportWithoutStack(run);
  const parts = own ? [base, granted, search] : [base, search, granted, logRemarks(run)];
  const found = withParts({ ...base, grants, unmanaged: search && besideGrants(search.unmanaged, grants) }, parts);
  // An earlier report has only the hidden names.
  const marked = known
    ? markKnownOrphans(found, known, withoutStateSecrets(found, run.terraform?.secrets ?? []))
    : found;
  const inquiries = search?.inquiries ?? new Map();
  const report = authorSearch ? await withOrphanAuthors(request, marked, inquiries, authorSearch.onWaiting) : marked;
  const elsewhere = (await stack?.ownedElsewhere()) ?? [];
  return { own, search, report: { ...report, diagnostics: [...report.diagnostics, ...elsewhere] } };
}

type Part = Partial<Pick<OrphansReport, 'sighted' | 'gaps' | 'diagnostics' | 'spentIgnores'>>;

function withParts(report: OrphansReport, given: readonly (Part | null | undefined)[]): OrphansReport {
  const parts = given.flatMap((part) => part ?? []);
  const sighted = parts.flatMap((part) => part.sighted ?? []);
  const gaps = parts.flatMap((part) => part.gaps ?? []);
  const diagnostics = parts.flatMap((part) => part.diagnostics ?? []);
  return withSpentIgnores({ ...report, sighted, gaps, diagnostics }, parts);
}

function reportWithoutStack(run: OrphansRun): OrphansReport {
  const { target, state, terraform, from } = run;
  const { gaps, diagnostics } = openingRemarks(run);
  return {
    format_version: FORMAT_VERSION,
    command: 'orphans',
    target,
    stack: null,
    ...(terraform ? { hasLockedState: terraform.isLocked } : { byLogAlone: { scope: from?.scope ?? '' } }),
    orphans: [],
    conflicts: [],
    aliases: [],
    grants: [],
    gaps,
    diagnostics: [...diagnostics, ...state.diagnostics],
  };
}

/** The gaps of a run without a playbook. A search needs no log, and beside Terraform an empty one is normal. */
function logRemarks({ state, terraform }: OrphansRun): Part {
  const ofLog = logGaps(state).flatMap((gap) => {
    if (gap.reason !== 'no_log') return gap;
    return terraform ? [] : { ...gap, failed: false };
  });
  return { gaps: [...namedGap('unchecked_orphans', stacksOf(state.model)), ...ofLog] };
}
