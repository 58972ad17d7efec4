// Judges an apply job's live plan by the marks of its comment: it may be the reviewed plan, a rest of it, or neither.

import { sentence } from '../core/command-hints.ts';
import { diagnostic, shortList } from '../core/diagnostics.ts';
import type { Approval, Marks, Work } from '../core/documents/approval.ts';
import { hasChanges } from '../core/documents/plan.ts';
import { uncoveredText, type WhyUncovered } from '../core/documents/stale-digest.ts';
import { UNSCOPED } from '../core/log/facts.ts';
import type { HasHistory } from '../eventlog/history.ts';
import type { Planning } from '../plan/context.ts';
import { compareWithReview } from '../plan/digest/compare-with-reviewed.ts';
import { workOf, writesIn } from '../plan/digest/work.ts';
import type { ApplyRequest, NotApplied } from '../plan/engine-ports.ts';
import type { PlanRun } from '../plan/plan-run.ts';
import { refusal } from './confirmation.ts';
import { recordedByOthers } from './records-since-review.ts';

export interface JobApproval extends Approval {
  hashOfFiles(): Promise<string>;
  /** Only with the branch's tip can a job tell that a rest is still wanted. */
  readonly mayApplyRest: boolean;
  readonly history: HasHistory;
}

interface LivePlan {
  readonly request: ApplyRequest;
  readonly planning: Planning;
  readonly planned: PlanRun;
  /** The addresses of the steps that an earlier apply of the same digest has begun. */
  readonly begun: ReadonlySet<string>;
}

/** `whole`: the digest covers the plan. `resumed`: an earlier attempt has left it of a plan that it has stored. */
export type Covered = { readonly kind: 'whole' | 'rest' | 'resumed' };

/** Without marks, only a plan in which nothing differs shows that each reviewed write is done. */
function canJudge({ marks }: Approval, { plan }: PlanRun, { isIdle }: Work): boolean {
  return plan.digest !== null && (!marks.areUnknown || (isIdle && !hasChanges(plan) && plan.summary.held === 0));
}

/** Whether the plan is a rest of the reviewed one, which no attempt has begun. */
export async function isRest(approval: JobApproval, planning: Planning, planned: PlanRun): Promise<boolean> {
  const work = workOf(planning, planned);
  return canJudge(approval, planned, work) && approval.marks.uncovered(work, await approval.hashOfFiles()) === null;
}

/** `byDigest` is the refusal of `checkConfirmation`, if any. */
export async function checkApproval(
  approval: JobApproval,
  live: LivePlan,
  byDigest: NotApplied | null,
): Promise<Covered | NotApplied> {
  const work = workOf(live.planning, live.planned);
  if (byDigest !== null && !canJudge(approval, live.planned, work))
    return approval.marks.areUnknown ? explained(byDigest, 'no_marks') : byDigest;
  const recorded = await undoneWrites(approval, live, work);
  if (byDigest === null) return recorded.length > 0 ? repeated(recorded) : { kind: 'whole' };
  const resumed = resumedWrites(approval.marks, live);
  const uncovered = approval.marks.uncovered(work, await approval.hashOfFiles(), resumed, recorded);
  if (uncovered !== null) return explained(byDigest, uncovered);
  if (!work.isIdle && !approval.mayApplyRest) return explained(byDigest, 'no_tip');
  return { kind: resumed.length > 0 ? 'resumed' : 'rest' };
}

/** A write that is still to do after such a record has been undone since, and must not be made twice. */
async function undoneWrites({ marks, job, history }: JobApproval, { planning, planned }: LivePlan, work: Work) {
  const recorded = marks.recordedSince(work);
  if (job === null || recorded.length === 0) return recorded;
  const writes = work.writes.flatMap(({ address, key }) => {
    const { urn, stack = UNSCOPED } = planned.steps.get(address) ?? {};
    const wasLastAtReview = (run: string) => marks.hadLastRun(key, run);
    return urn && recorded.includes(address) ? { address, urn, stack, wasLastAtReview } : [];
  });
  return (await recordedByOthers(history, planning, job, writes)).map(({ address }) => address);
}

/**
 * The writes of the plan that an earlier attempt has stored, but for those that differ today by more than its progress.
 * Anybody who writes the log can store a plan, so it counts only if each of its writes has a mark.
 */
function resumedWrites(marks: Marks, { request, planned, begun }: LivePlan) {
  const stored = request.reviewed?.digestInput;
  if (stored === undefined || begun.size === 0) return [];
  const writes = writesIn(stored);
  if (!writes.every((write) => marks.shows(write))) return [];
  const differing = new Set(
    compareWithReview(stored, planned, begun, request).differences.map(({ address }) => address),
  );
  return writes.filter(({ address }) => !differing.has(address));
}

function repeated(recorded: readonly string[]): NotApplied {
  const hint = 'Plan again, review what differs, and confirm the new digest.';
  const stale = diagnostic('DIGEST_STALE', 'The plan would repeat a write that has been undone. Nothing was sent.', {
    hint,
  });
  return explained(refusal([stale]), { hasOtherFiles: false, unreviewed: [], recorded, missing: [] });
}

function explained(refused: NotApplied, uncovered: WhyUncovered): NotApplied {
  const diagnostics = refused.diagnostics.map((one) =>
    one.code === 'DIGEST_STALE'
      ? { ...one, detail: sentence`${one.detail} ${uncoveredText(uncovered, shortList)}`, uncovered }
      : one,
  );
  return { ...refused, diagnostics };
}
