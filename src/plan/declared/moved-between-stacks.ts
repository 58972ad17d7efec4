// A step that moves to another stack takes its resource's claim along. One plan that prunes both stacks moves the claim
// at once. Otherwise the old stack's prune offers the claim, and the new stack's next plan takes it.

import { unlessPruning } from '../../core/advised-edits.ts';
import { advice, infra, mention, quoteArgument, sentence } from '../../core/command-hints.ts';
import { blockedBy, type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Hold } from '../../core/steps/hold-reasons.ts';
import { phrase } from '../../core/steps/reason-phrases.ts';
import { playbooksIn } from '../../core/steps/step.ts';
import { textAt } from '../../core/values/value.ts';
import { stackWords } from '../../ownership/claims.ts';
import { isTargeted } from '../../ownership/identity/target-selection.ts';
import type { Planning } from '../context.ts';
import type { VerbOptions } from '../engine-ports.ts';
import { isInEphemeralStack } from '../facts/creation-keys.ts';
import { hasOwnClaim, otherClaims } from '../facts/log-entries.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { isConverging, prunesUndeclared } from '../prepare/prepare.ts';
import { isExclusive, isShareable } from '../stack-isolation.ts';
import type { DecidedStep, StepRun } from '../step-run.ts';
import { declaredByListedStacks, hasLeftListedStack, listedDeleteStep } from './in-other-stacks.ts';
import { stackOf } from './in-own-stack.ts';
import { stacksOfPlaybooks } from './in-playbook.ts';
import { isPruning, recordedBy } from './undeclared-resources.ts';

/** The other stacks' claims that the step ends: by `--take-over`, or because the step has moved here. */
export function claimsToTake(context: Planning, run: DecidedStep): readonly Owned[] {
  const others = run.kind === 'ensure' ? otherClaims(run) : [];
  const { takeOver } = context.prepared.options;
  return others.filter((claim) => takeOver.includes(claim.stack) || isHandedOver(context, run, claim));
}

/** The stacks from which the step has moved. */
export function formerStacks({ takenClaims }: DecidedStep, { takeOver }: VerbOptions): readonly string[] {
  return [...new Set(takenClaims.flatMap(({ stack }) => (takeOver.includes(stack) ? [] : stack)))];
}

function isHandedOver(context: Planning, run: DecidedStep, claim: Owned): boolean {
  if (!mayMoveTo(run)) return false;
  if (claim.offeredTo === run.stack) return true;
  return isConverging(context.prepared) && isPruning(context.prepared, claim) && hasLeftSelectedStack(context, claim);
}

/**
 * Whether a claim may move to the step's stack. Not to an ephemeral one, nor to one that has a claim already: that
 * shares the resource, and the other stack's prune gives its own claim up.
 */
function mayMoveTo(run: DecidedStep): boolean {
  return !isInEphemeralStack(run) && !hasOwnClaim(run);
}

/**
 * Whether the claim's stack is in this run, and no longer declares the resource. False if the run has not loaded the
 * claim's playbook, which may still declare it.
 */
function hasLeftSelectedStack(context: Planning, claim: Owned): boolean {
  const { playbook } = context.prepared;
  if (playbook.selectedStacks?.has(claim.stack) !== true) return false;
  if (claim.playbook !== null && !playbooksIn(playbook).some(({ name }) => name === claim.playbook)) return false;
  const declarers = stackOf(context).given().declarersOf(claim.urn);
  return declarers.every(({ step }) => step.selectedStack !== claim.stack);
}

/** Whether another stack's claim is from the step's own past, because the step has moved here. */
export async function hasMovedHere(context: Planning, run: StepRun, claim: Owned): Promise<boolean> {
  if (run.kind !== 'ensure' || !mayMoveTo(run)) return false;
  return claim.offeredTo === run.stack || (await hasLeftItsStack(context, claim));
}

async function hasLeftItsStack(context: Planning, claim: Owned): Promise<boolean> {
  return hasLeftSelectedStack(context, claim) || (await hasLeftListedStack(context, claim));
}

/**
 * For a step that has moved here, and is blocked because its resource has the old stack's labels: the same step, with
 * the permission to label the resource anew. Otherwise null.
 */
export async function remarking(context: Planning, run: StepRun): Promise<PreparedStep | null> {
  const { item, observation: seen, ownership } = run;
  if (run.kind !== 'ensure' || run.change !== 'blocked' || item.catalogue.labels === null) return null;
  if (seen?.kind !== 'unreadable' || !mayMoveTo(run)) return null;
  const claim =
    ownership.entryOf(seen.takenBy ?? '') ??
    ownership.withId(item.spec, textAt(item.declaration.options, 'resource_id'))[0];
  if (claim?.resourceId == null || claim.stack === run.stack) return null;
  if (claim.offeredTo !== run.stack && !(await hasLeftItsStack(context, claim))) return null;
  return { ...item, declaration: { ...item.declaration, movedId: claim.resourceId } };
}

/**
 * Holds a step that has moved here before its old stack has offered the claim, if the two stacks can't share the
 * resource meanwhile. Null for any other step.
 */
export async function awaitedOffer(context: Planning, run: DecidedStep): Promise<AwaitedOffer | null> {
  if (run.kind !== 'ensure' || run.change === 'blocked' || run.item.held !== null) return null;
  const claims = otherClaims(run).filter((claim) => !run.takenClaims.includes(claim));
  const [first] = claims;
  if (first === undefined || !mayMoveTo(run)) return null;
  const mayShare = isExclusive(context, run) ? isShareable(run) : run.item.declaration.movedId === undefined;
  if (mayShare) return null;
  for (const claim of claims) if (!(await hasLeftItsStack(context, claim))) return null;
  const both = infra('plan', '--stacks', `${first.stack},${run.stack}`, '--prune');
  const detail = `It still belongs to ${stackWords(claims)}, which no longer declares it.`;
  const deleteStep = await listedDeleteStep(context, first);
  const lead =
    deleteStep === undefined
      ? 'Apply'
      : `First remove the delete step ${deleteStep} from stack ${first.stack}, or its apply may delete the resource and its data. Then apply`;
  const hint = advice`${lead} ${quoteArgument(first.stack)}${unlessPruning(' with --prune')}, which offers it to this stack, and plan again. Or move it in one plan: ${both}`;
  return {
    hold: { reason: 'retained', why: phrase('awaits_offer', first.stack) },
    warning: diagnostic('STEP_MOVED', detail, { hint, severity: 'warning', formerStack: first.stack }),
  };
}

interface AwaitedOffer {
  readonly hold: Hold;
  readonly warning: Diagnostic;
}

/** The errors for a create inside a resource whose move is held, and which so still has the old stack's labels. */
export function whyBeforeMove({ held, item, dependencies }: StepRun): readonly Diagnostic[] {
  if (held !== null) return [];
  return dependencies.flatMap((other) => {
    const { address } = other;
    const isUnmoved = other.held !== null && other.item.declaration.movedId !== undefined;
    if (!isUnmoved || !item.catalogue.labels?.markedNeedsOf?.(item.declaration).includes(address)) return [];
    const detail = sentence`it needs ${mention(address)}, which still has the labels of ${stackWords(otherClaims(other))}.`;
    return blockedBy('held_dependency', detail, { hint: sentence`See ${mention(address)} first.` });
  });
}

/**
 * The claims of a playbook that has left the run's stack for another one. No prune deletes the claims of a playbook that
 * is gone, but it offers these.
 */
export async function movedWithPlaybook(context: Planning): Promise<readonly Owned[]> {
  const { ports, ownership, prepared } = context;
  const { playbook, options, target } = prepared;
  if (ports.listedStacks === undefined || !prunesUndeclared(prepared) || isTargeted(options)) return [];
  const [stacks, isGiven] = [stacksOfPlaybooks([playbook], options), recordedBy([playbook], options)];
  const ofOthers = [...ownership.model.owned.values()].filter((claim) => stacks.has(claim.stack) && !isGiven(claim));
  if (ofOthers.length === 0) return [];
  const listed = new Set((await ports.otherPlaybooks?.list())?.map(({ name }) => name));
  const left = ofOthers.filter((claim) => !listed.has(claim.playbook) && isPruning(prepared, claim));
  const { undeclared, errors } = await stackOf(context).partition(left);
  const { kept } = await declaredByListedStacks({ ...context, target, stacks }, errors.length > 0 ? [] : undeclared);
  return undeclared.filter(({ urn }) => kept.has(urn));
}

export function moveNotes(run: DecidedStep, options: VerbOptions): readonly Diagnostic[] {
  const stacks =
    run.held === null && run.item.held === null && run.change !== 'blocked' ? formerStacks(run, options) : [];
  return stacks.map((stack) =>
    diagnostic('STEP_MOVED', `Its ownership moves here from stack ${JSON.stringify(stack)}, with its protection.`, {
      severity: 'note',
    }),
  );
}
