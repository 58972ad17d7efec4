// The checks that rest on the cloud's answers: the read of the resource, and the assessment of the write.

import { NEW_LOGICAL_ID, stepEdit, unlessPruning } from '../../core/advised-edits.ts';
import { advice } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, hasErrors, isError } from '../../core/diagnostics.ts';
import { failureOf, readinessErrors } from '../../core/steps/readiness.ts';
import type { StepRun } from '../step-run.ts';
import { whyTiedToFormer } from './renamed-source.ts';

export const KEEP_LIVE_VALUE = 'Keep the live value.';

const WITHOUT_UNCHECKED =
  'A shipped module takes no "unchecked". Give it a version that infra knows, or use a copy of the module with that key: docs/reference/shipped-modules.md says how.';

export function judgeCreate({ assessment: { obstacles, warnings }, item }: StepRun): readonly Diagnostic[] {
  if (!hasErrors(obstacles)) return [...obstacles, ...warnings];
  if (!item.step.module?.isShipped) return obstacles;
  return obstacles.map((one) => (one.cause === 'later_version' ? { ...one, hint: WITHOUT_UNCHECKED } : one));
}

/** The errors and warnings of an update. A blocked one also shows the read's warnings, which may explain its errors. */
export function judgeUpdate(run: StepRun): readonly Diagnostic[] {
  const { assessment, live } = run;
  const errors = [...assessment.obstacles, ...(live?.change.refusals ?? [])].filter(isError);
  if (live === null || errors.length === 0) return [...whyTiedToFormer(run), ...assessment.warnings];
  const advised = live.change.fixed.length > 0 ? offeringReplacement(run, errors) : errors;
  return [...advised, ...live.warnings, ...assessment.warnings];
}

export function judgeDelete({ assessment, live }: StepRun): readonly Diagnostic[] {
  const ofResource = (live?.warnings ?? []).filter(({ code }) => code !== 'OUT_OF_SERVICE');
  return [...assessment.obstacles, ...ofResource, ...assessment.warnings];
}

/**
 * Adds a hint to each error about a field that can't be updated. An error that has its own hint keeps it: there the
 * cloud could make the change, and only infra has no method for it.
 */
function offeringReplacement(run: StepRun, errors: readonly Diagnostic[]): readonly Diagnostic[] {
  const isGrant = run.ownership.hasTrait(run.item.spec, 'isGrant');
  const replacement = { lead: 'Or', advisesSuccessor: isGrant };
  const hint = isGrant
    ? advice`Give the step ${stepEdit(NEW_LOGICAL_ID)}${unlessPruning(', and plan with --prune')}: the new role then comes first.`
    : KEEP_LIVE_VALUE;
  return errors.map((found) =>
    found.code === 'UNSUPPORTED' && found.hint === null ? { ...found, hint, replacement } : found,
  );
}

/**
 * The errors for updating a job whose execution has failed, under the same token. That would hide the failure, and run
 * nothing.
 */
export function whyHidesFailure({ live, item }: StepRun): readonly Diagnostic[] {
  const failure = failureOf(live);
  if (live === null || !failure?.isOfExecution || item.reconcile === 'report') return [];
  return [...readinessErrors(failure), ...live.warnings.filter(({ code }) => code !== 'FAILED_STATE')];
}

/**
 * The errors for a live resource that the step's `guard` does not allow. It checks the live fields, because a delete
 * step declares only the resource's identity. The guard's organisation is not checked here: apply/guard.ts does that.
 */
export function liveOutsideGuard({ item: { step, catalogue, declaration }, live }: StepRun): readonly Diagnostic[] {
  if (step.guard === null || live === null) return [];
  const guard = { ...step.guard, requireOrg: null, requireOrgDisplayName: null };
  return catalogue.guard
    .check(guard, declaration, live.change.normalized)
    .map(({ code, detail, hint }) => diagnostic(code, detail, { hint: hint ?? null }));
}
