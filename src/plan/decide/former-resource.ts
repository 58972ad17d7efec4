// One edited name or key of place makes a step mean another resource. The plan would show only a plain create.

import { mention, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import { displayObject, onceWeakly } from '../../core/values/value.ts';
import { isRenamable } from '../../ownership/identity/resource-index.ts';
import { claimsOfStep } from '../../ownership/identity/step-records.ts';
import type { PlanContext } from '../context.ts';
import { storesData } from '../dangers/lost-data.ts';
import { entriesOfStep } from '../facts/log-entries.ts';
import { fullStepName } from '../prepare/link-steps.ts';
import { isConverging, type Prepared } from '../prepare/prepare.ts';
import type { PlannedStep, StepRun } from '../step-run.ts';

const stepsByUrn = onceWeakly(({ declared }: Prepared) =>
  Map.groupBy([...declared.values()], ({ declaration }) => declaration.urn),
);

/** The resource that the step applied last, if it now means another. */
export function findFormerResource(context: PlanContext, run: StepRun): Owned | null {
  // The first diagnostic of an undecided step counts as the reason why it was not read.
  if (run.change === 'unknown' && run.diagnostics.length === 0) return null;
  return run.kind === 'ensure' && isConverging(context.prepared) ? formerOf(context, run) : null;
}

/**
 * The note "old → new" for a step that now means another resource. It comes after the step's other diagnostics, because
 * scripts take the first for the step's trouble.
 */
export function formerResourceNote({ former, urn }: PlannedStep): readonly Diagnostic[] {
  if (former === null) return [];
  const detail = sentence`${mention(former.urn)} \u2192 ${urn === null ? 'one that the apply names' : mention(urn)}`;
  return [diagnostic('OTHER_RESOURCE', detail)];
}

function formerOf({ ownership, prepared, marks }: PlanContext, run: StepRun): Owned | null {
  const { item, stack } = run;
  const timeOf = ({ urn }: Owned) => marks?.get(urn)?.decidedAt ?? 0;
  const [last] = claimsOfStep(ownership, item.step)
    .filter((claim) => claim.stack === stack && claim.playbook === item.playbook)
    .sort((a, b) => timeOf(b) - timeOf(a));
  if (last === undefined || !meansAnother(run, last)) return null;
  // The elements of a loop without keys change their addresses when the list shifts.
  const hasShifted = stepsByUrn(prepared)
    .get(last.urn)
    ?.some((other) => fullStepName(other) === fullStepName(item));
  return hasShifted ? null : last;
}

function meansAnother(run: StepRun, last: Owned): boolean {
  if (run.owned?.urn === last.urn) return false;
  if (run.urn === null) return run.change === 'create' && run.dependencies.some(({ former }) => former !== null);
  // Only a read tells whether the resource is renamed in place.
  if (run.change !== 'create' && run.live === null && isRenamable(run.item.declaration)) return false;
  return !entriesOfStep(run).some(({ urn }) => urn === last.urn);
}

/** Whether the step's former resource holds data, and the step creates the new one without a source. */
export function startsEmpty({ former, change, item, desired, ownership }: PlannedStep): boolean {
  if (former === null || change !== 'create') return false;
  return storesData(ownership, former) && !item.catalogue.deletion.namesSource(displayObject(desired));
}
