// Stacks are isolated: a write to another stack's resource is a danger, and `exclusive` in infra.yaml refuses it.

import { quoteArgument, sentence } from '../core/command-hints.ts';
import { type Diagnostic, diagnostic, resourceList } from '../core/diagnostics.ts';
import { hasPendingWrite } from '../core/documents/plan.ts';
import { claimsOn, type Owned, stackName } from '../core/log/fold.ts';
import { stackWords } from '../ownership/claims.ts';
import type { PlanContext } from './context.ts';
import type { DangerContext } from './dangers/step-dangers.ts';
import { contentsOf } from './deletion/held-deletes.ts';
import { otherClaims, ownEntry } from './facts/log-entries.ts';
import type { DecidedStep, StepRun } from './step-run.ts';

/** Whether stacks may share the step's resource: a grant, an enabled API or a service identity, whose name is fixed. */
export function isShareable({ ownership, item }: DecidedStep): boolean {
  return ownership.hasTrait(item.spec, 'isGrant') || ownership.hasTrait(item.spec, 'isProjectWide');
}

/** Whether an ensure step with nothing to change would record this stack's first claim on its resource. */
export function claimsWithoutWrite(run: DecidedStep): boolean {
  const { kind, change, held, item } = run;
  return kind === 'ensure' && change === 'none' && held === null && item.reconcile !== 'adopt' && !ownEntry(run);
}

/**
 * The claims of other stacks on the resources that the step's delete takes along. A claim does not count if its own
 * stack deletes the resource in this run, as under `destroy --all`.
 */
export function claimsOnContents(context: PlanContext, run: StepRun): readonly Owned[] {
  return run.change === 'delete' && run.held === null ? stayingClaimsInside(context, run) : [];
}

/** The other stacks' claims on the resources that the step's delete would take along, whatever is decided for it. */
export function stayingClaimsInside({ prepared, ownership }: PlanContext, run: StepRun): readonly Owned[] {
  const theirs = contentsOf(run)
    .flatMap(claimsOn)
    .filter(({ stack }) => stack !== run.stack);
  if (theirs.length === 0) return [];
  const keyOf = (stack: string | null, urn: string | null) => `${stackName(stack)} ${ownership.keyOf(urn ?? '')}`;
  const deletes = [...prepared.steps.values()].filter(({ spec, held }) => spec.kind === 'delete' && held === null);
  const leaving = new Set(deletes.map(({ stack, declaration }) => keyOf(stack, declaration.urn)));
  return theirs.filter(({ stack, urn }) => !leaving.has(keyOf(stack, urn)));
}

/** The other stacks that the step's update or delete reaches, also that of `--take-over`. */
export function reachedStacks(run: DecidedStep): DangerContext['otherStacks'] {
  if (!hasPendingWrite(run) || run.change === 'create') return undefined;
  const stacksOf = (claims: readonly Owned[]) => [...new Set(claims.map(({ stack }) => stack))];
  return { own: stacksOf(otherClaims(run)), contents: stacksOf(run.otherContents) };
}

/**
 * The `NOT_OURS` error under `exclusive`, for a step that would write or claim another stack's resource. A second
 * claim would block the owner's own next update. `takeOver` has the stacks of `--take-over`.
 */
export function whyNotExclusive(run: StepRun, takeOver: readonly string[]): readonly Diagnostic[] {
  if (run.kind === 'read') return [];
  const isStaying = (claim: Owned) => !takeOver.includes(claim.stack) && !run.takenClaims.includes(claim);
  const reaches = (hasPendingWrite(run) || claimsWithoutWrite(run)) && !(run.kind === 'ensure' && isShareable(run));
  const claims = reaches ? otherClaims(run).filter(isStaying) : [];
  const contents = run.otherContents.filter(isStaying);
  const [first] = [...claims, ...contents];
  if (first === undefined) return [];
  const flag = `--take-over ${quoteArgument(first.stack)}`;
  const rule = 'and infra.yaml has exclusive: true.';
  if (claims.length > 0) {
    const hint = `Check this stack's values, or read the resource with a describe step. To move it to this stack, plan with ${flag}.`;
    return [diagnostic('NOT_OURS', `It belongs to ${stackWords(claims)}, ${rule}`, { hint })];
  }
  const detail = sentence`It contains ${resourceList(contents.map(({ urn }) => urn))} of ${stackWords(contents)}, ${rule}`;
  return [diagnostic('NOT_OURS', detail, { hint: `Remove those in their own stack first, or plan with ${flag}.` })];
}
