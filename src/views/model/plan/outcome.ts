import { isOpenEdit } from '../../../core/documents/open-edits.ts';
import { type AppliedStep, goesWithContainer, isPending, type Outcome } from '../../../core/documents/plan.ts';
import { isHeldByCloud } from '../../../core/steps/blocking-contents.ts';
import { isScheduledDestruction } from '../../../core/steps/readiness.ts';
import { verbOf } from '../words.ts';
import { apiLeft, doubtAbout, staysForOthers } from './step.ts';

/** The sections of an apply report: done, unchanged, not done, uncertain or still running. */
export type OutcomeClass = 'done' | 'idle' | 'undone' | 'open';

/** An outcome without words takes the verb of the step's kind, such as `created` or `enabled`. */
const SHOWN_AS: Readonly<Record<Outcome, { readonly section: OutcomeClass; readonly words?: string }>> = {
  changed: { section: 'done' },
  deleted: { section: 'done' },
  adopted: { section: 'done', words: 'adopted' },
  rolled_back: { section: 'undone', words: 'created, then rolled back' },
  noop: { section: 'idle', words: 'unchanged' },
  absent: { section: 'idle', words: 'already gone' },
  read: { section: 'idle', words: 'read' },
  skipped: { section: 'idle', words: 'skipped' },
  held: { section: 'undone', words: 'held' },
  blocked: { section: 'undone', words: 'blocked' },
  failed: { section: 'undone', words: 'failed' },
  refused: { section: 'undone', words: 'refused' },
  uncertain: { section: 'open', words: 'uncertain: sent, but not confirmed' },
  pending: { section: 'open', words: 'still running' },
};

export function outcomeClass(step: AppliedStep): OutcomeClass {
  return isNotStarted(step) || isAbsentAdoption(step) || hasOnlyOpenEdit(step)
    ? 'undone'
    : SHOWN_AS[step.outcome].section;
}

/** The step has sent nothing, although the cloud lacks one of its edits. */
export function hasOnlyOpenEdit({ outcome, diagnostics }: AppliedStep): boolean {
  return outcome === 'noop' && diagnostics.some(isOpenEdit);
}

/** The run ended before it reached this step, which had work to do. */
export function isNotStarted(step: Pick<AppliedStep, 'outcome' | 'change' | 'held' | 'record'>): boolean {
  return step.outcome === 'skipped' && isPending(step);
}

export function isAbsentAdoption({ outcome, reconcile, present }: AppliedStep): boolean {
  return outcome === 'absent' && reconcile === 'adopt' && present === false;
}

export function wentWithContainer(step: AppliedStep): boolean {
  return step.outcome === 'absent' && goesWithContainer(step);
}

/** The delete is unfinished, so its outcome is `failed`. But the data is out of reach, and will be destroyed. */
export function hasScheduledDestruction({ change, outcome, diagnostics }: AppliedStep): boolean {
  return change === 'delete' && outcome === 'failed' && diagnostics.some(isScheduledDestruction);
}

/** Nothing went wrong with the delete: only the cloud's delay keeps it from ending. */
export function awaitsDestruction(step: AppliedStep): boolean {
  return hasScheduledDestruction(step) && step.diagnostics.some(isHeldByCloud);
}

const LOG_FAILURES = ['LOG_WRITE', 'LOG_DENIED', 'LOG_UNAVAILABLE', 'LEASE_LOST'];

function isUnrecorded({ outcome, diagnostics }: AppliedStep): boolean {
  return outcome === 'uncertain' && diagnostics.some(({ code }) => LOG_FAILURES.includes(code));
}

/** A step's outcome in words: `created`, `failed`, `still running`. */
export function doneWords(step: AppliedStep): string {
  if (isAbsentAdoption(step)) return 'not there, not adopted';
  if (wentWithContainer(step)) return 'gone with its container';
  if (awaitsDestruction(step)) return 'destruction scheduled, not yet deleted';
  if (isNotStarted(step)) return 'not started';
  if (step.outcome === 'blocked' && step.diagnostics.some(({ code }) => code === 'PARTLY_DONE')) return 'partly done';
  if (isUnrecorded(step)) return 'uncertain: sent, but not recorded';
  if (step.outcome === 'uncertain' && step.diagnostics.some(({ response }) => response?.answer !== undefined))
    return 'uncertain: returned an error';
  if (step.outcome === 'noop' && staysForOthers(step)) return 'left to another stack';
  const remark = step.outcome === 'noop' ? (apiLeft(step) ?? doubtAbout(step)) : null;
  if (remark !== null) return remark;
  return SHOWN_AS[step.outcome].words ?? verbOf(step.outcome === 'deleted' ? 'delete' : step.change, step.words).done;
}
