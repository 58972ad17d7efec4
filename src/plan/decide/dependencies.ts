import { mention, sentence } from '../../core/command-hints.ts';
import { blockedBy, type Diagnostic } from '../../core/diagnostics.ts';
import { CHANGE_TRAITS, hasPendingWrite } from '../../core/documents/plan.ts';
import { reasonSentence } from '../../core/steps/hold-reasons.ts';
import { displayObject, referencesIn } from '../../core/values/value.ts';
import type { PlanContext } from '../context.ts';
import type { DecidedStep, DeclaredStep, StepRun } from '../step-run.ts';

/** Waits until the steps at these addresses are planned, and returns them. An address without a step is left out. */
export async function plannedSteps(context: PlanContext, addresses: readonly string[]): Promise<readonly StepRun[]> {
  const found: StepRun[] = [];
  for (const address of new Set(addresses)) {
    const run = await context.planned(address);
    if (run !== undefined) found.push(run);
  }
  return found;
}

/**
 * The error for a step that a dependency stops, or null. A blocked dependency always stops the step. A held dependency
 * stops it only if the step is not held itself, and needs the resource or the result that the hold withholds: a subnet
 * is blocked if the create of its network is held. A read step that is held only for lack of auth stops only deletes
 * and adoptions.
 */
export function blockingDependency({ item, kind, desired, dependencies }: DeclaredStep): Diagnostic | null {
  // If a dependency lacks auth, an ensure step can stay `unknown`. A delete or an adoption must be decided, or blocked.
  const mayStayUnread = kind !== 'delete' && item.reconcile !== 'adopt';
  for (const other of dependencies) {
    const { address, change, held } = other;
    // `whyAfterFailedExecution` decides once it is known whether this step has work.
    if (kind === 'ensure' && other.failedExecution === address) continue;
    if (change === 'blocked') return behindBlocked(address);
    if (held === null || item.held !== null || change === 'none' || (mayStayUnread && lacksAuth(other))) continue;
    const needsResource = CHANGE_TRAITS[change].makesResource && item.declaration.needs.includes(address);
    if (!needsResource && !referencesIn(desired).some((ref) => ref.address === address)) continue;
    const hint = sentence`Release ${mention(address)}, or hold this step as well.`;
    const detail = sentence`it needs the result of ${mention(address)}, which is held (${reasonSentence(held)}).`;
    return blockedBy('held_dependency', detail, { hint });
  }
  return null;
}

export function behindBlocked(dependency: string): Diagnostic {
  const hint = sentence`See ${mention(dependency)} first.`;
  return blockedBy('dependency', sentence`it depends on ${mention(dependency)}, which is blocked.`, {
    hint,
    blocker: { step: dependency },
  });
}

/** The error for a write that needs a step whose execution has failed, directly or through steps without work. */
export function whyAfterFailedExecution(run: StepRun): readonly Diagnostic[] {
  const address = run.failedExecution;
  if (address === null || !hasPendingWrite(run)) return [];
  return [behindBlocked(address)];
}

/** Whether the step is a read step that the plan could not send, because the plan is offline or the auth is unusable. */
export function lacksAuth(run: DecidedStep | undefined): boolean {
  return run?.held?.reason === 'no_auth';
}

/**
 * The error for a write into a container that this plan stops first, such as a new user in a database instance that the
 * plan shuts down. It looks at the ensure steps that `run` depends on, or at all ensure steps if `run` is a prune.
 * Empty if none of them stops the container, or if `run` sends no write.
 */
export async function whyStopped(context: PlanContext, run: StepRun): Promise<readonly Diagnostic[]> {
  const { catalogue, spec, dependsOn, isPruned } = run.item;
  const stoppedBy = catalogue.updates.stoppedBy(spec.resourceType);
  if (stoppedBy === undefined || !hasPendingWrite(run)) return [];
  // A pruned resource is deleted after all the playbook's steps, so any of them may stop its container. Only ensure
  // steps are awaited: a destroy from the log lists this very step in `order`, and it must not wait for itself.
  const { order, steps } = context.prepared;
  const ensures = (isPruned ? order : dependsOn).filter((address) => steps.get(address)?.spec.kind === 'ensure');
  const writes = (await plannedSteps(context, ensures)).filter(hasPendingWrite);
  return writes
    .flatMap((other) => stoppedBy(displayObject(run.desired), displayObject(other.desired)) ?? [])
    .slice(0, 1);
}
