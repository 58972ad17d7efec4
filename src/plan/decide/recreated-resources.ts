// Detects a resource that was recreated out of band (a namesake, in this code): it has the name of an owned resource,
// but the owned resource was deleted, and somebody created a new one under its name.

import { advice, type Hint, infra, SOME_URN } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Observation } from '../../core/steps/action-spec.ts';
import { type CreationMark, isMarkInside, isOtherMark, markInside } from '../../core/steps/creation-mark.ts';
import { hasOtherId, hasOtherMark } from '../../ownership/identity/resource-index.ts';
import { readOwned } from '../../ownership/protection/live-protection.ts';
import type { PlanContext } from '../context.ts';
import { markingContainers, placedOf } from '../facts/creation-keys.ts';
import { owningStacks } from '../facts/log-entries.ts';
import type { DecidedStep, StepRun } from '../step-run.ts';

const CONSEQUENCES = {
  ensure: { byId: 'this step manages from now on', byMark: 'this step keeps as declared, but never deletes' },
  delete: { byId: 'is left alone', byMark: 'is left alone' },
} as const;

/**
 * The warning that the live resource in `seen` was recreated out of band: it has the name of the resource that the log
 * owns, but another id or UID, so somebody deleted the owned resource and created a new one. Null in every other case.
 */
export function namesakeWarning(run: DecidedStep, seen: Observation | null = run.observation): Diagnostic | null {
  const { owned } = run;
  if (seen?.kind !== 'present') return null;
  const { byId, byMark } = CONSEQUENCES[run.kind === 'delete' ? 'delete' : 'ensure'];
  if (hasOtherMark(owned, seen) && !hasOtherId(owned, seen)) {
    const detail = `the resource in the log (${owned?.creationMark}) is gone; its name now belongs to another (${seen.creationMark}), which ${byMark}.`;
    return diagnostic('NAMESAKE', detail, { severity: 'warning', hint: wayToAdopt(run) });
  }
  // With `FOLDER_NAME_TAKEN`, the read found a folder that is still to be renamed. That folder does not have the name,
  // so it was not recreated out of band.
  if (!hasOtherId(owned, seen) || seen.change.refusals.some(({ code }) => code === 'FOLDER_NAME_TAKEN')) return null;
  const detail = `the log knows ${owned?.resourceId}, which is gone; its name now belongs to ${seen.id}, which ${byId}.`;
  return diagnostic('NAMESAKE', detail, { severity: 'warning' });
}

/**
 * The hint with the `adopt` command for a new resource that has taken the name of an owned resource. `adopt` needs a
 * step, so for a pruned resource the hint also says to write a step first.
 */
function wayToAdopt(run: DecidedStep): Hint {
  const takeOver = owningStacks(run).flatMap((stack) => (stack === run.stack ? [] : ['--take-over', stack]));
  const { isPruned } = run.item;
  const target = isPruned ? (run.urn ?? SOME_URN) : run.address;
  const command = infra('adopt', '--include-found', '--target', target, ...takeOver.slice(0, 2));
  return advice`To make the new one yours${isPruned ? ', have a step for it and' : ','} adopt it: ${command}`;
}

/**
 * For an owned resource that `destroy` or `--prune` has found to be gone: the warning that a new resource now has its
 * name. Null if there is no such resource, or if the log has no UID to tell the two apart. It reuses their cached read.
 */
export async function namesakeOfGone({ open, sessionOf }: PlanContext, run: StepRun): Promise<Diagnostic | null> {
  const { owned, ownership, item } = run;
  if (owned?.creationMark === undefined) return null;
  return namesakeWarning(run, await readOwned(ownership, { owned, open: () => open(item) }, sessionOf));
}

/**
 * Returns `seen` with a UID, which tells a resource from a later resource of the same name. A resource without a mark
 * of its own borrows the mark of an owned resource that contains it, as a database does from its instance. This is done
 * only for an adoption, which records the mark, and for a delete whose logged resource has a mark to compare. If the
 * container can't be read, a delete gets that failure in place of `seen`.
 */
export async function withContainersMark(
  { open, sessionOf }: PlanContext,
  run: StepRun,
  seen: Observation,
): Promise<Observation> {
  const { ownership, item } = run;
  const needsMark = run.kind === 'delete' ? run.owned?.creationMark !== undefined : item.reconcile === 'adopt';
  if (!needsMark || seen.kind !== 'present') return seen;
  // A stored fact may have the container's mark also for contents that have one of their own.
  const comparesContainers = run.kind === 'delete' && isMarkInside(run.owned?.creationMark);
  if (seen.creationMark !== undefined && !comparesContainers) return seen;
  const lenders = markingContainers(run).flatMap((id, depth) =>
    ownership.containerWithId(placedOf(run), id).filter((container) => ownership.lendsMark(container, depth === 0)),
  );
  const marks: CreationMark[] = [];
  for (const owned of lenders) {
    const container = await readOwned(ownership, { owned, open: () => open(item) }, sessionOf);
    // If the container can't be read, nothing proves that the delete would hit the owned resource and not one that was
    // recreated out of band.
    if (container?.kind === 'unreadable' && run.kind === 'delete') return container;
    const mark = container?.kind === 'present' ? markInside(container.creationMark) : undefined;
    if (mark === undefined) continue;
    // The log does not say which container has lent its mark, so any of them may match.
    if (run.kind !== 'delete' || mark === run.owned?.creationMark) return { ...seen, creationMark: mark };
    marks.push(mark);
  }
  const other = marks.find((mark) => isOtherMark(run.owned?.creationMark, mark));
  return other === undefined ? seen : { ...seen, creationMark: other };
}
