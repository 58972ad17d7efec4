// The rules for an ephemeral stack, such as a pull request's preview. It may delete the resources that it created, even
// with their data, and it never touches another stack's resources.

import { sentence } from '../core/command-hints.ts';
import { type Diagnostic, diagnostic, resourceList } from '../core/diagnostics.ts';
import { hasPendingWrite } from '../core/documents/plan.ts';
import { isMade, type Owned } from '../core/log/fold.ts';
import { stackWords } from '../ownership/claims.ts';
import { namesakeOf, type Ownership } from '../ownership/identity/resource-index.ts';
import { isInEphemeralStack } from './facts/creation-keys.ts';
import { otherClaims } from './facts/log-entries.ts';
import type { PreparedStep } from './prepare/link-steps.ts';
import { claimsWithoutWrite, isShareable } from './stack-isolation.ts';
import type { StepRun } from './step-run.ts';

function hasDisposableResource({ ownership, urn }: StepRun): boolean {
  return urn !== null && ownership.isDisposable(urn);
}

/**
 * Whether an ephemeral stack may turn the cloud's deletion protection off for this step. True only for an ensure step
 * that comes from one of infra's shipped modules and does not say `protect: true`. It does not check that the step's
 * stack is ephemeral.
 */
export function followsEphemeralStack({ step, spec }: PreparedStep): boolean {
  return spec.kind === 'ensure' && step.module?.isShipped === true && step.protect !== true;
}

/**
 * Returns a copy of the step that declares the cloud's deletion protection off, so that a preview can be deleted again.
 * Null unless the step turns that protection on, belongs to an ephemeral stack, comes from a shipped module, and does
 * not say `protect: true`. The planner uses the copy only for a new resource, or for a resource that this ephemeral
 * stack created and that no other stack has claimed.
 */
export function withoutCloudGuard(item: PreparedStep, { model }: Ownership): PreparedStep | null {
  if (item.stack === null || !model.isEphemeral?.(item.stack) || !followsEphemeralStack(item)) return null;
  const desired = item.catalogue.deletion.withGuardOff(item.declaration);
  return desired && { ...item, declaration: { ...item.declaration, desired } };
}

export function isDisposableOrNew(run: StepRun): boolean {
  return run.live === null || (hasDisposableResource(run) && namesakeOf(run.owned, run.live) === null);
}

/**
 * Sets `isDisposable` on the declaration of a delete step, if the step's stack is ephemeral, created the resource, and
 * never shared it. The provider may then first remove the contents that would block the delete, such as a bucket's
 * objects. Does nothing for any other step.
 */
export function markDisposable(run: StepRun): void {
  if (run.kind !== 'delete' || !isInEphemeralStack(run) || !hasDisposableResource(run)) return;
  run.item = { ...run.item, declaration: { ...run.item.declaration, isDisposable: true } };
}

/**
 * Whether an ensure step with nothing to change would record this stack's first claim on a resource that another stack
 * created or adopted. `others` are the other stacks' claims. The resource would stop being disposable, and its maker
 * could no longer delete it.
 */
function wouldShare(run: StepRun, others: readonly Owned[]): boolean {
  return claimsWithoutWrite(run) && !isShareable(run) && others.some(isMade);
}

/**
 * The `NOT_OURS` error for a step of an ephemeral stack that would change, adopt, share or delete another stack's
 * resource, even under `--take-over`. A delete that would take such a resource along counts too. Empty for a read step,
 * and for every step of an ordinary stack.
 */
export function whyTouchesOtherStack(run: StepRun): readonly Diagnostic[] {
  if (run.kind === 'read' || !isInEphemeralStack(run)) return [];
  const hint =
    'Give it a name of its own, such as "{{ infra.stack }}-web". Or read it with a describe step, or leave it out with enabled: "{{ not infra.ephemeral }}".';
  const claims = otherClaims(run);
  const isTaking = run.change === 'adopt' || run.takenClaims.length > 0 || wouldShare(run, claims);
  if (claims.length > 0 && (hasPendingWrite(run) || isTaking)) {
    const detail = `It is owned by ${stackWords(claims)}, and an ephemeral stack never changes or takes another stack's resource.`;
    return [diagnostic('NOT_OURS', detail, { hint })];
  }
  const theirs = run.otherContents;
  if (theirs.length === 0) return [];
  const detail = sentence`It contains ${resourceList(theirs.map(({ urn }) => urn))} of ${stackWords(theirs)}, and an ephemeral stack never deletes another stack's resource.`;
  return [diagnostic('NOT_OURS', detail, { hint: 'Remove those resources in their own stack first.' })];
}
