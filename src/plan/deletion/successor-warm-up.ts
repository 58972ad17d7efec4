import { type Hint, mention, sentence } from '../../core/command-hints.ts';
import { diagnostic } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { WarmUp } from '../../core/steps/replacement-conflicts.ts';
import { localAddress } from '../../core/steps/step.ts';
import { displayObject, objectOf } from '../../core/values/value.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { stepNameOf } from '../../ownership/identity/target-selection.ts';
import type { StepRun } from '../step-run.ts';
import { type Leaving, successionOf } from './name-collisions.ts';

// Warns of outages when a resource is swapped for a successor that needs time to start serving. For example, a managed
// certificate exists long before it is active.

/**
 * The kind's `WarmUp` rule, if a resource that is created with the step's values needs time before it works, as a
 * managed certificate does. Otherwise null. It does not check whether the step creates anything.
 */
export function warmUpOf(run: StepRun): WarmUp | null {
  const { warmUp } = successionOf(run);
  return warmUp?.startsIdle(displayObject(run.desired)) ? warmUp : null;
}

export function adviseBoth({ useBoth }: WarmUp): string {
  return `To avoid an outage, declare the old and the new resource in a step each, and ${useBoth}. Remove the old one once the new one serves.`;
}

/**
 * Warns on each step that deletes a resource, or stops using it, while the resource's successor does not work yet. Only
 * kinds with a `WarmUp` rule get this warning, such as a VPN tunnel, which exists long before it carries traffic.
 */
export function warnOfIdleSuccessors(ownership: Ownership, runs: readonly StepRun[], leaving: readonly Leaving[]) {
  for (const next of runs.filter(({ kind }) => kind === 'ensure')) {
    const warmUp = idleRuleOf(next);
    if (warmUp === null || warmUp.blocksEarlySwitch) continue;
    const warn = (run: StepRun, what: Hint) => {
      const detail = sentence`${what} before its successor ${next.address} serves. ${warmUp.reason}`;
      run.note(diagnostic('SUCCESSOR_NOT_READY', detail, { hint: adviseBoth(warmUp) }));
    };
    if (next.change === 'replace') warn(next, 'The old resource is deleted');
    const dropped = droppedFor(ownership, runs, next);
    for (const { deletion, urn, ...old } of leaving) {
      if (deletion === null || old.resourceType !== next.item.spec.resourceType) continue;
      const owned = ownership.entryOf(urn);
      const isSuccessor =
        dropped.has(urn) ||
        (owned !== null && isOfSameStep(owned, next, warmUp)) ||
        old.spellings.some((fields) => warmUp.takesOver?.(fields, displayObject(next.desired)));
      if (isSuccessor) warn(deletion, 'It is deleted');
      dropped.delete(urn);
    }
    for (const [urn, user] of dropped) warn(user, sentence`It stops using ${mention(urn)}`);
  }
}

/**
 * Whether the given step is the step that last declared `owned`, in the same stack. Any element of the step's loop
 * counts: `tunnel[dev]` matches a resource of `tunnel[prod]`. But if the kind has `takesOver`, which recognises a successor
 * by its fields, only the very same element counts, since the elements of a loop may be unrelated.
 */
function isOfSameStep(owned: Owned, { stack, item: { step } }: StepRun, { takesOver }: WarmUp): boolean {
  if (owned.stack !== stack) return false;
  return takesOver === undefined ? stepNameOf(owned) === step.name : owned.step === localAddress(step);
}

/**
 * The kind's `WarmUp` rule, if the step's resource will not be working yet when the step has ended: the step creates a
 * resource that needs time, such as a managed certificate, or the live resource reports that it is not ready. Otherwise
 * null.
 */
function idleRuleOf(run: StepRun): WarmUp | null {
  if (run.change === 'create' || run.change === 'replace') return hasPendingWrite(run) ? warmUpOf(run) : null;
  const { warmUp } = successionOf(run);
  return run.live !== null && warmUp?.isIdle(objectOf(run.live.resource)) ? warmUp : null;
}

/**
 * Finds the resources that `next` supersedes: resources of its type that a step which depends on `next` stops using in
 * this plan. Maps the URN of each to that step.
 */
function droppedFor(ownership: Ownership, runs: readonly StepRun[], next: StepRun): Map<string, StepRun> {
  const { catalogue, spec } = next.item;
  const users = runs.filter(
    (run) => run.change === 'update' && hasPendingWrite(run) && run.item.dependsOn.includes(next.address),
  );
  if (users.length === 0) return new Map();
  const others = [...ownership.model.owned.values()].filter(
    ({ resourceType, urn }) => resourceType === spec.resourceType && urn !== next.urn,
  );
  const usedBy = catalogue.uses.usesAmong(others);
  const dropped = users.flatMap((user) => {
    const uses = (lastDesired: StepRun['recorded']) => usedBy({ ...user.item.spec, urn: user.urn ?? '', lastDesired });
    const kept = uses(displayObject(user.desired));
    return uses(user.recorded).flatMap((urn) => (kept.includes(urn) ? [] : [[urn, user] as const]));
  });
  return new Map(dropped);
}
