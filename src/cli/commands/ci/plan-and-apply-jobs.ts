import { blockedFailure, DiagnosticError, diagnosticsOf, failure, shortList } from '../../../core/diagnostics.ts';
import { type Marks, marksText, type PlannedWork } from '../../../core/documents/approval.ts';
import { type ApplyReport, hasDeferred, type PlanStep } from '../../../core/documents/plan.ts';
import { isUrn } from '../../../core/steps/address.ts';
import { publishPlan, requireSameInQueue, reviewOfMerge } from '../../../forge/plan-comment.ts';
import { EXIT, type ExitCode } from '../../../library/exit-codes.ts';
import { VERSION } from '../../../library/version.ts';
import { openEditNames } from '../../../views/model/plan/open-edits.ts';
import { count, escapeText } from '../../../views/text.ts';
import { exitOfApply, exitOfSteps } from '../../exit-codes.ts';
import { endOfError, endOfReport, type JobEnd, tellOutcome, waitingStacks } from './apply-outcome.ts';
import { requireSameSelection, runSelected, selectionNotices, withSelection } from './changed-stacks.ts';
import { earlierChange } from './earlier-jobs.ts';
import { runOfJob } from './earlier-runs.ts';
import { clockOf, confirming, type Job } from './job-flags.ts';
import { commentOn, deniedReads, explainMissingWrites, missingReads, uncheckedDeletes } from './missing-access.ts';
import { requireCurrentBranch } from './old-branch.ts';
import { appliedIn, failedText, isComplete, type VerbResult } from './run-verb.ts';
import { unplannedNotices } from './unplanned-files.ts';

/** A long plan gives way to marks of up to so many characters, which is enough for 500 writes. */
const MARKS_ROOM = 9600;

/** A failed plan also replaces the comment, so that no older digest stays on show. */
export async function plan(given: Job, jobNotices: readonly string[] = []): Promise<ExitCode> {
  const publishFailure = async (error: unknown): Promise<never> => {
    const failed = { markdown: [...jobNotices, failedText('plan')].join('\n\n'), digest: null };
    // A job that can't sign in may be unable to comment too. The first error is the one to show.
    await publishPlan(given.forge, given.name, failed).catch(diagnosticsOf);
    throw error;
  };
  const job = await withSelection(given).catch(publishFailure);
  await requireCurrentBranch(job, jobNotices);
  // The job's machine is discarded, so a saved plan would serve nobody.
  const works: PlannedWork[] = [];
  const onWork = (work: PlannedWork) => works.push(work);
  const result = await runSelected({ ...job, onWork }, 'plan', { save: false }).catch(publishFailure);
  const [{ code, digest }, [work]] = [result, works];
  const isAppliable = isComplete(code) && digest !== null;
  const marks = isAppliable && work ? marksOf(job, digest, work) : null;
  const reserved = marks !== null && marks.length <= MARKS_ROOM ? marks : '';
  const markdown = isAppliable ? (await result.unconfirmed(reserved.length)).trim() : result.markdown;
  const unplanned = await unplannedNotices(job);
  const notices = [...jobNotices, ...unplanned, ...selectionNotices(job, [...unplanned, markdown, reserved].join())];
  const earlier = await earlierChange(job, result);
  const lacking = await missingReads(job, result);
  const denied = lacking === null ? await deniedReads(job, result) : null;
  const warnings = [denied, earlier?.warning, uncheckedDeletes(result)].filter((one) => one != null);
  const shown = {
    markdown: [...notices, ...(lacking === null ? [] : [commentOn(lacking)]), ...warnings, markdown].join('\n\n'),
    digest: isComplete(code) ? digest : null,
    release: VERSION,
    deferred: deferredIn(result),
    marks,
  };
  for (const warning of warnings) job.runner.say(warning.replaceAll('**', ''));
  job.runner.say(await publishPlan(job.forge, job.name, shown));
  if (lacking !== null) throw new DiagnosticError([lacking]);
  // Only the merge can publish those outputs, so a failed check would keep them away for good.
  if (earlier?.explainsFailure) return EXIT.done;
  if (isComplete(code) && digest === null && !job.command.flags.offline)
    throw failure('AUTH_REQUIRED', "The plan is not live, so it can't be applied.", "check the job's sign-in");
  if (shown.digest !== null) await requireSameInQueue(job.forge, job.name, shown, work);
  return exitOfPlanJob(result);
}

function marksOf({ runner }: Job, digest: string, work: PlannedWork): string {
  if ('files' in work) return marksText(digest, work.files, work);
  runner.say(`Git does not track ${escapeText(work.untracked)}, so the apply job takes this plan only whole.`);
  return '';
}

/** `plan` counts a blocked step as a valid result. A passed job would let a change be merged whose apply fails. */
export function exitOfPlanJob({ code, report }: VerbResult): ExitCode {
  const blocked = report?.summary.blocked ?? 0;
  if (!(isComplete(code) && blocked > 0)) return code;
  const detail = `The plan has ${count(blocked, 'blocked step')}, so its apply would fail.`;
  throw blockedFailure('blocked_steps', detail, 'fix the problems that the plan lists');
}

export async function apply(given: Job): Promise<ExitCode> {
  const tellFailure =
    (job: Job) =>
    async (error: unknown): Promise<never> => {
      await tellOutcome(job, endOfError(error));
      throw error;
    };
  const selected = await withSelection(given).catch(tellFailure(given));
  const { confirm } = given.flags;
  // A digest of `--confirm` means that plan and no other.
  const { digest, plannedBy, marks } =
    confirm === null
      ? await reviewOfMerge(given.forge, given.name, clockOf(given)).catch(tellFailure(selected))
      : { digest: confirm, plannedBy: undefined, marks: null };
  const job = { ...selected, digest, plannedBy };
  const end = await applyReviewed(job, digest, marks).catch(tellFailure(job));
  await tellOutcome(job, end);
  return end.exit;
}

const ALREADY_APPLIED = 'The plan is no longer the reviewed one, but nothing is left to do. So the job passes.';
const REST =
  'The plan is no longer the reviewed one, but the review showed all that is left to do. So the job goes on.';

async function applyReviewed(job: Job, digest: string, marks: Marks | null): Promise<JobEnd> {
  requireSameSelection(job, digest);
  const onRest = (hasWrites: boolean) => job.runner.say(hasWrites ? REST : ALREADY_APPLIED);
  const approval = marks === null ? undefined : { marks, job: runOfJob(job), onRest };
  const successOf = async (report: ApplyReport) =>
    (await exitOfApplyJob(job, exitOfApply(report), report)) === EXIT.done ? runOfJob(job) : null;
  const result = await runSelected({ ...job, successOf, approval }, 'apply', confirming(job, digest));
  await explainMissingWrites(job, result);
  const deferred = deferredIn(result);
  if (deferred.length > 0)
    job.runner.say(`Deferred, and not applied: ${deferred.join(', ')}. Open another pull request to review that plan.`);
  const report = appliedIn(result);
  const exit = await exitOfApplyJob(job, result.code, report);
  if (exit !== result.code) sayHeld(job, report);
  return endOfReport(exit, result);
}

/**
 * A failed job keeps every later environment from being applied. But a prune may be held and an edit open for
 * months, and a moved step may wait for the offer of just such an environment.
 */
async function exitOfApplyJob(job: Job, code: ExitCode, report: ApplyReport | null): Promise<ExitCode> {
  if (code !== EXIT.pending || (report !== null && hasDeferred(report))) return code;
  if (report !== null && exitOfSteps(report) === EXIT.done) return EXIT.done;
  const { declared } = heldIn(report);
  const waiting = declared.length === 0 ? [] : await waitingStacks(job);
  const awaitsLaterJob = ({ diagnostics }: PlanStep) =>
    diagnostics.some((one) => waiting.includes(one.formerStack ?? ''));
  return declared.every(awaitsLaterJob) ? EXIT.done : EXIT.pending;
}

function heldIn(report: ApplyReport | null) {
  const held = (report?.steps ?? []).filter(({ outcome, change }) => outcome === 'held' && change !== 'read');
  // Only the removal of something undeclared has a URN as its address.
  return {
    prunes: held.filter(({ address }) => isUrn(address)),
    declared: held.filter(({ address }) => !isUrn(address)),
  };
}

function sayHeld({ runner }: Job, report: ApplyReport | null): void {
  const { prunes, declared } = heldIn(report);
  const listOf = (steps: readonly PlanStep[]) => escapeText(shortList(steps.map(({ address }) => address)));
  if (declared.length > 0)
    runner.say(
      `Not moved yet: ${listOf(declared)}. Once a later job has applied the old stack, a second pull request finishes the move.`,
    );
  const edits = openEditNames(report?.steps ?? []);
  if (edits.length > 0)
    runner.say(
      `Open edits, which apply does not send: ${escapeText(shortList(edits))}. That blocks nothing, so the job passes.`,
    );
  if (prunes.length > 0 || declared.length + edits.length === 0)
    runner.say(`Held, and not removed: ${listOf(prunes)}. All other steps are applied, so the job passes.`);
}

function deferredIn({ report }: VerbResult): readonly string[] {
  return report?.deferred?.map(({ stack }) => stack) ?? [];
}
