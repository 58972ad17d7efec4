// Finds the work in a stack's plan that tonight's drift report neither reports nor ignores.
import type { LeafDiff } from '../../core/changes/differences.ts';
import { type Diagnostic, detailText, faultOf, isError } from '../../core/diagnostics.ts';
import { hasPendingWrite, hasWork, type OutputChange, type Plan, type PlanStep } from '../../core/documents/plan.ts';
import { isPlanningFailure } from '../../core/documents/planning-failures.ts';
import type { DriftEntry, DriftReport } from '../../core/documents/reports.ts';
import { type Unapplied, type UnappliedChange, type Unplanned, unplannedName } from '../../core/documents/unapplied.ts';
import { namedGap } from '../../core/documents/unchecked-reasons.ts';
import { stackName } from '../../core/log/fold.ts';
import type { KnownFindings } from '../../core/news/finding-lifecycle.ts';
import { shortHash } from '../../core/news/findings.ts';
import { forbids, isPolicyError } from '../../core/policies/findings.ts';
import { reportFilter } from '../../core/secrets/report-filter.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import type { Access } from '../../core/steps/member-access.ts';
import { objectOf } from '../../core/values/value.ts';
import { type Ignores, ignoredOf } from '../../plan/ignore-entries.ts';
import { outputUrn } from './stale-outputs.ts';
import { type Compared, unexplainedDifferences } from './unexplained-differences.ts';

export interface Comparison extends Ignores {
  readonly report: DriftReport;
  readonly catalogues: Catalogues;
  /** Only the resources in the report count. */
  readonly isTargeted: boolean;
}

export interface StackPlan {
  /** Null if the playbooks name their stacks. Otherwise only this stack's part of the plan counts. */
  readonly stack: string | null;
  /** Null if it has failed. */
  readonly plan: Plan | null;
  readonly diagnostics: readonly Diagnostic[];
}

type Verdict = { readonly change: UnappliedChange } | { readonly ignored: string } | { readonly unplanned: Unplanned };

export function unappliedIn(comparison: Comparison, { stack, plan, diagnostics }: StackPlan): Unapplied {
  const isOwn = (item: { readonly stack: string | null }) => stack === null || stackName(item.stack) === stack;
  const error = diagnostics.find(isError);
  const isDeferred = plan?.deferred?.some(isOwn) === true;
  // The work that a deferred stack waits for is a finding of another stack.
  const whyDeferred =
    plan && hasWork(plan) ? null : 'It is deferred, and no apply would give it the outputs that it needs.';
  const whole = error || isDeferred ? [{ stack, address: null, why: error ? causeText(error) : whyDeferred }] : [];
  const outputs = comparison.isTargeted ? [] : (plan?.output_changes ?? []);
  const verdicts = [
    ...withEntries(comparison, plan?.steps ?? [])
      .filter((one) => isOwn(one) && (one.entries.length > 0 || !comparison.isTargeted))
      .flatMap((one) => judgeStep(comparison, one) ?? []),
    ...outputs.filter(isOwn).flatMap((output) => judgeOutput(comparison, output) ?? []),
  ];
  return {
    stacks: stack === null ? (plan?.stacks ?? []) : [stack],
    changes: verdicts.flatMap((one) => ('change' in one ? one.change : [])),
    ignored: verdicts.flatMap((one) => ('ignored' in one ? one.ignored : [])),
    unplanned: [...whole, ...verdicts.flatMap((one) => ('unplanned' in one ? one.unplanned : []))],
  };
}

export function unloadedStack(stack: string, diagnostics: readonly Diagnostic[]): Unapplied {
  const cause = diagnostics.filter(isError).slice(0, 1).map(causeText);
  const lead = `The stack ${stack} does not load, so none of its resources was checked.`;
  const why = [lead, ...cause, `Run infra validate --stack ${stack} for details.`].join(' ');
  return { stacks: [stack], changes: [], ignored: [], unplanned: [{ stack, address: null, why, isUnloaded: true }] };
}

/** Adds the results of all stacks to the report, and marks the changes that the issue has already. */
export function withChanges(report: DriftReport, found: readonly Unapplied[], known: KnownFindings): DriftReport {
  const told = new Set(known.map(({ hash }) => hash));
  const unapplied: Unapplied = {
    stacks: found.flatMap(({ stacks }) => stacks),
    changes: found.flatMap(({ changes }) => changes).map((one) => (told.has(one.hash) ? { ...one, known: true } : one)),
    ignored: found.flatMap(({ ignored }) => ignored),
    unplanned: found.flatMap(({ unplanned }) => unplanned),
  };
  const failed = unapplied.unplanned.filter(({ why }) => why !== null);
  const causes = [...new Set(failed.flatMap(({ why }) => why ?? []))];
  const gaps = namedGap('unread_plans', failed.map(unplannedName)).map((gap) => ({ ...gap, causes }));
  return { ...report, unapplied, gaps: [...(report.gaps ?? []), ...gaps] };
}

function withEntries({ report, catalogues }: Comparison, steps: readonly PlanStep[]): readonly Compared[] {
  const byUrn = Map.groupBy(report.resources, ({ urn }) => urn);
  const byAddress = Map.groupBy(report.resources, ({ step }) => step?.address);
  const isMissing = (address: string) => byAddress.get(address)?.some(({ drift }) => drift === 'missing') === true;
  return steps.map((step) => {
    const stack = stackName(step.stack);
    const named = new Set([...(byUrn.get(step.urn ?? '') ?? []), ...(byAddress.get(step.address) ?? [])]);
    const entries = [...named].filter((entry) => entry.stack === stack);
    const filter = reportFilter(catalogues.get(step.provider), step.kind, step.desired);
    return { step, stack, entries, awaitsMissing: step.depends_on.some(isMissing), filter };
  });
}

/** Whether a planned step is an unapplied change, is ignored, or could not be planned. Null if it is no finding. */
function judgeStep(comparison: Comparison, compared: Compared): Verdict | null {
  const { step, stack, filter } = compared;
  const { address, change } = step;
  const revoked = revokedBy(comparison.catalogues, step);
  const errors = step.diagnostics.filter(isError);
  const failure = errors.find((one) => isPlanningFailure(step, one) && !isPolicyError(one));
  const isIdle = failure === undefined && change !== 'unknown' && change !== 'blocked' && !isPendingWork(step);
  if (!revoked && (isIdle || step.held !== null)) return null;

  // The filter must have met all values before it can find them in a path or a sentence.
  for (const values of [step.desired, step.actual, step.recorded]) filter.value(values);
  if (failure !== undefined || change === 'unknown') return failedToPlan(compared, failure ?? step.diagnostics[0]);
  if (revoked) {
    const isInDrift = hasDrift(compared, 'missing') || isUnownedGrant(comparison, compared);
    return isInDrift ? null : { change: { ...found(compared, [], errors).change, revoked } };
  }
  const own = errors.filter((one) => !isBehindOther(one) && !isInReport(comparison.report, compared, one));
  const isBlocked = change === 'blocked' && (own.length > 0 || errors.length === 0);
  // A policy leaves the change as it is, and refuses the whole apply.
  if (isBlocked || own.some(isPolicyError))
    return found({ ...compared, step: { ...step, change: 'blocked' } }, unexplainedDifferences(compared), own);
  if (change === 'blocked' || hasDrift(compared, 'unchecked')) return { unplanned: { stack, address, why: null } };
  if (hasDrift(compared, 'missing', 'not_managed', 'untracked') && change !== 'delete') return null;
  return judgeWork(comparison, compared);
}

function hasDrift({ entries }: Compared, ...verdicts: readonly DriftEntry['drift'][]): boolean {
  return entries.some(({ drift }) => verdicts.includes(drift));
}

/** The verdict for a step that could not be planned. It has no cause if `drift` reports the resource as unread. */
function failedToPlan(compared: Compared, cause: Diagnostic | undefined): Verdict {
  const { step, stack, filter } = compared;
  const why = cause === undefined ? 'The resource could not be read.' : filter.sentence(causeText(cause));
  return { unplanned: { stack, address: step.address, why: hasDrift(compared, 'unchecked') ? null : why } };
}

function judgeWork(comparison: Comparison, compared: Compared): Verdict | null {
  const { step, entries } = compared;
  const differences = unexplainedDifferences(compared);
  // Without a differing field, an update may repair a failed state.
  const isOfFields = Object.keys(step.diff).length > 0 || entries.some(({ why }) => why !== null);
  const isEdit = step.change === 'update' || step.change === 'move' || step.change === 'replace';
  if (isEdit && isOfFields && differences.length === 0 && !changesOwnership(step)) return null;
  const paths = differences.map(({ path }) => path);
  const { ignored, ignored_fields } = ignoredOf(comparison, step.urn ?? '', 'modified', paths);
  const { change } = found(compared, differences, []);
  // As for a grant of its own, no entry of `ignore` hides that a member should have left a list.
  if (step.dangers.some(({ kind }) => kind === 'role-lost')) return { change };
  if (ignored !== null) return { ignored: change.hash };
  const counted = differences.filter(({ path }) => !Object.hasOwn(ignored_fields, path));
  return { change: { ...found(compared, counted, []).change, hash: change.hash } };
}

function isPendingWork(step: PlanStep): boolean {
  return hasPendingWrite(step) || step.change === 'adopt' || changesOwnership(step);
}

/** Whether the step records a new owner or protection. */
function changesOwnership({ record, isRoutineRecord }: PlanStep): boolean {
  return record !== null && !isRoutineRecord;
}

/** The grant or membership that the step would end, if it were neither held nor blocked. */
function revokedBy(catalogues: Catalogues, step: PlanStep): Access | undefined {
  const { change, reconcile, present, provider, kind } = step;
  const isDelete = change === 'delete' || (change === 'blocked' && reconcile === null && step.desired !== null);
  if (!isDelete || present === false || kind === null) return undefined;
  const { accessIn, accessList } = catalogues.get(provider)?.traitsOf(kind) ?? {};
  if (accessIn === undefined || accessList !== undefined) return undefined;
  return [step.recorded, step.desired].flatMap((values) => accessIn(objectOf(values)))[0];
}

/** Whether `drift` reports or ignores the grant already, as one that no stack owns. */
function isUnownedGrant(comparison: Comparison, { step: { urn }, entries }: Compared): boolean {
  if (urn === null) return false;
  const isReported = comparison.report.grants?.some((grant) => grant.urn === urn) === true;
  return isReported || (entries.length === 0 && ignoredOf(comparison, urn, 'untracked', []).ignored !== null);
}

function isBehindOther({ reason }: Diagnostic): boolean {
  return reason === 'dependency' || reason === 'earlier_environment';
}

/** Whether the error that blocks the step is a finding of `drift` already. */
function isInReport({ violations = [] }: DriftReport, { entries }: Compared, error: Diagnostic): boolean {
  return entries.some(({ urn, drift, why, ignored }) => {
    if (isPolicyError(error))
      return violations.some((one) => forbids(one) && one.urn === urn && one.policy === error.policy);
    if (ignored !== null) return false;
    return error.code === 'PENDING_DELETION' ? drift === 'missing' : error.code === 'FAILED_STATE' && why !== null;
  });
}

function found(
  { step, stack, filter }: Compared,
  differences: readonly LeafDiff[],
  errors: readonly Diagnostic[],
): { readonly change: UnappliedChange } {
  const { address, urn, change, record, words, held, source } = step;
  const declared = differences.length > 0 ? differences.map(({ path, desired }) => [path, desired]) : step.desired;
  const shown = differences.map(({ path, desired, actual }) => [
    filter.path(path),
    { desired: filter.value(desired, path), actual: filter.value(actual, path) },
  ]);
  // An error's detail may quote live values that the plan does not have, and the filter can't know.
  const reasons = [...new Set(errors.map(errorName)), ...(held === null ? [] : [filter.sentence(held)])];
  return {
    change: {
      // Neither a step's new name nor a hold makes it news again.
      hash: shortHash('unapplied', stack, urn ?? address, change, changesOwnership(step) && record, declared),
      stack,
      address,
      step: { urn, change, record: changesOwnership(step) ? record : null, words },
      isHeld: held !== null,
      diff: Object.fromEntries(shown),
      reasons,
      source,
    },
  };
}

/**
 * The verdict on an output that an apply would publish. Null if `drift` reports it, or if its value waits for a step,
 * which is a finding itself.
 */
function judgeOutput(
  comparison: Comparison,
  { stack, name, change, before, after, unknown }: OutputChange,
): Verdict | null {
  const isStale = (entry: DriftEntry) =>
    entry.stack === stack &&
    (entry.stalePaths?.includes(`outputs.${name}`) || (entry.hasStaleResult && entry.desired === null));
  if (unknown || comparison.report.resources.some(isStale)) return null;
  const hash = shortHash('unapplied output', stack, name, change, after);
  if (ignoredOf(comparison, outputUrn(stack, name), 'modified', []).ignored !== null) return { ignored: hash };
  const filter = reportFilter(undefined, null);
  const diff = { value: { desired: filter.value(after, name), actual: filter.value(before, name) } };
  return { change: { hash, stack, address: name, step: null, isHeld: false, diff, reasons: [], source: null } };
}

function errorName({ code, summary, reason, policy }: Diagnostic): string {
  return `${summary} (${[code, policy ?? reason].filter(Boolean).join(', ')}).`;
}

const OF_FILES: readonly string[] = ['FILE_UNREADABLE', 'FILESET_UNREADABLE'];

/** The detail of any other error may quote the playbook's free text. */
function causeText(error: Diagnostic): string {
  const { code, source } = error;
  const fault = faultOf(error);
  if (fault === 'auth' || fault === 'provider' || OF_FILES.includes(code)) return detailText(error);
  return source === null ? errorName(error) : `${source.file}:${source.line}: ${errorName(error)}`;
}
