// Stacks are isolated: a write to another stack's resource is refused. Where it is allowed, it is a danger.

import { quoteArgument, sentence } from '../core/command-hints.ts';
import { type Diagnostic, diagnostic, resourceList } from '../core/diagnostics.ts';
import { hasPendingWrite } from '../core/documents/plan.ts';
import { UNSCOPED } from '../core/log/facts.ts';
import { claimsOn, type Owned, stackName } from '../core/log/fold.ts';
import { isOfNoetl } from '../core/steps/step.ts';
import { stackWords } from '../ownership/claims.ts';
import type { PlanContext } from './context.ts';
import type { DangerContext } from './dangers/step-dangers.ts';
import { contentsOf } from './deletion/held-deletes.ts';
import { hasOwnClaim, otherClaims, ownEntry } from './facts/log-entries.ts';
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

type Setting = Pick<PlanContext, 'ports' | 'prepared'>;

/** Whether the step must leave other stacks' resources alone. Without `exclusive`, NoETL's playbooks need not. */
function isIsolated({ ports, prepared }: Setting, run: DecidedStep): boolean {
  return ports.exclusive ?? !isOfNoetl([prepared.playbook], run.item);
}

/** Whether the step must not share its own resource. Without `exclusive`, a stack that claims it already goes on. */
export function isExclusive(setting: Setting, run: DecidedStep): boolean {
  return setting.ports.exclusive ?? (isIsolated(setting, run) && !hasOwnClaim(run));
}

/**
 * The `NOT_OURS` error for a step that would write or claim another stack's resource. Even a claim without a write is
 * refused, because the stack's next edit would reach the resource.
 */
export function whyNotExclusive(run: StepRun, setting: Setting): readonly Diagnostic[] {
  if (run.kind === 'read') return [];
  const { takeOver } = setting.prepared.options;
  const isStaying = (claim: Owned) => !takeOver.includes(claim.stack) && !run.takenClaims.includes(claim);
  const reaches = (hasPendingWrite(run) || claimsWithoutWrite(run)) && !(run.kind === 'ensure' && isShareable(run));
  const flagFor = ({ stack }: Owned) => `--take-over ${quoteArgument(stack)}`;
  const claims = reaches ? otherClaims(run).filter(isStaying) : [];
  if (claims[0] !== undefined && isExclusive(setting, run)) {
    const mayShare = setting.ports.exclusive === undefined && run.kind === 'ensure';
    const sharing = mayShare ? ' To let stacks share resources, write exclusive: false in infra.yaml.' : '';
    const check =
      run.stack === UNSCOPED
        ? 'This run has no stack. If --stack is missing, plan with it. Otherwise'
        : "Check this stack's values, or";
    const hint = `${check} read the resource with a describe step. To move it to this stack, plan with ${flagFor(claims[0])}.${sharing}`;
    return [diagnostic('NOT_OURS', `It belongs to ${stackWords(claims)}.`, { hint })];
  }
  const contents = run.otherContents.filter(isStaying);
  if (contents[0] === undefined || !isIsolated(setting, run)) return [];
  const detail = sentence`It contains ${resourceList(contents.map(({ urn }) => urn))} of ${stackWords(contents)}.`;
  const hint = `Remove those in their own stack first, or plan with ${flagFor(contents[0])}.`;
  return [diagnostic('NOT_OURS', detail, { hint })];
}
