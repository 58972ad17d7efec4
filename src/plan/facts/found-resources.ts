// A resource is found if it existed before its step, and no stack has adopted it. `destroy` and `--prune` leave it.

import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { hasPendingWrite, type PlanStep } from '../../core/documents/plan.ts';
import { isMade } from '../../core/log/fold.ts';
import { namesakeOf } from '../../ownership/identity/resource-index.ts';
import type { DecidedStep, PlannedStep } from '../step-run.ts';
import { entriesOfStep } from './log-entries.ts';
import { originAfterWrite, ownFact } from './step-facts.ts';

function entriesOfLive(run: DecidedStep) {
  return entriesOfStep(run).filter((entry) => namesakeOf(entry, run.observation) === null);
}

export function isFound(run: DecidedStep): boolean {
  const entries = entriesOfLive(run);
  return entries.length > 0 && !entries.some(isMade);
}

/** Whether the step's stack owns the live resource, and may delete it. */
export function isDeletable(run: DecidedStep): boolean {
  return entriesOfLive(run).some((entry) => entry.stack === run.stack && isMade(entry));
}

/** Whether the step records a resource as found, adopts a found one, or leaves it found under `adopt`. */
export function effectOnFound(run: PlannedStep): PlanStep['found'] {
  if (run.kind !== 'ensure' || run.live === null || run.change === 'blocked') return undefined;
  const origin = run.held !== null ? null : hasPendingWrite(run) ? originAfterWrite(run) : ownFact(run.facts)?.origin;
  if (run.item.reconcile === 'adopt') {
    if (isFound(run)) return origin === 'adopted' ? 'adopts' : 'leaves';
    return run.item.includesFound && origin === 'adopted' && entriesOfLive(run).length === 0 ? 'adopts' : undefined;
  }
  if (origin !== 'found') return undefined;
  return entriesOfLive(run).some((entry) => entry.stack === run.stack || isMade(entry)) ? undefined : 'records';
}

/** The note that an adoption makes a found resource deletable. Only JSON and `-v` show it. */
export function foundAdoptedNote(run: PlannedStep): readonly Diagnostic[] {
  if (run.change !== 'adopt' || effectOnFound(run) !== 'adopts') return [];
  const detail = 'Once it is adopted, destroy and prunes may delete it.';
  return [diagnostic('FOUND_ADOPTED', detail, { inReport: { isRoutine: true } })];
}
