import type { PlanVerb } from '../core/documents/plan.ts';
import type { Planning } from './context.ts';
import { refuseLockouts, revokeAfterGains } from './passes/access.ts';
import { warnOfEarlierEnvironments } from './passes/earlier-environments.ts';
import { warnOfLoopsWithoutKeys } from './passes/loops-without-keys.ts';
import { warnOfManagers } from './passes/managed-claims.ts';
import { warnOfMissedVersions } from './passes/missed-versions.ts';
import { warnOfMissingLog } from './passes/missing-log.ts';
import { warnOfMissingPayloads } from './passes/missing-payloads.ts';
import { refuseMixUps } from './passes/mix-ups.ts';
import {
  awaitDeletedUsers,
  awaitUpdatedUsers,
  deleteCollidingFirst,
  findLeavingResources,
  orderEnvironments,
  removeOwnGrantsLast,
  schedulePrunes,
  warnOfOutages,
} from './passes/order.ts';
import { refuseOverruledStack } from './passes/overruled-stack.ts';
import {
  blockNeededDeletes,
  orderHandovers,
  orderReplacements,
  orderSharedSteps,
  planOwnSteps,
  refuseDoubleRenames,
  refuseDuplicates,
  refuseIdleReplaceFlags,
  requireProviders,
  reviewAuthoritativeSteps,
} from './passes/own-steps.ts';
import { announceReviewedSteps, keepNeededGrants, nameRemainingUsers, splitIntoPhases } from './passes/removals.ts';
import { warnOfScheduledDestructions } from './passes/scheduled-destructions.ts';
import { nameResourcesOfSkipped } from './passes/skipped-steps.ts';
import { warnOfSplitPasswords } from './passes/split-passwords.ts';
import { nameFoundResources } from './passes/unadopted.ts';
import {
  findUndeclaredResources,
  nameLeftoverEntries,
  planEmptiedContainers,
  planPrunes,
  planRevocations,
  refuseKeptHolders,
  suggestRenames,
} from './passes/undeclared.ts';
import { PlanDraft } from './plan-draft.ts';
import { finishPlan, type PlanRun } from './plan-run.ts';

/** A pass does one job on the whole draft, and nothing if the plan has no such work. It may throw DiagnosticError. */
type Pass = (draft: PlanDraft) => void | Promise<void>;

/** The passes of a plan, in order. Where a pass's place matters, the comment above it gives the reason. */
const PASSES: readonly Pass[] = [
  // A mistyped flag costs no read.
  refuseIdleReplaceFlags,
  planOwnSteps,
  requireProviders,
  orderSharedSteps,
  // Some names are known only after the reads. All later passes rely on a resource having one step in each stack.
  refuseDuplicates,
  refuseDoubleRenames,
  reviewAuthoritativeSteps,
  orderHandovers,
  orderReplacements,
  // Those three may block an update. That step's resource then still needs what it uses now.
  blockNeededDeletes,

  // The reads have shown which resource each step means.
  findUndeclaredResources,
  suggestRenames,
  // A revoked grant needs no prune, and does not keep the resources that it names.
  planRevocations,
  planPrunes,
  planEmptiedContainers,

  // The plan has all its steps from here on.
  refuseKeptHolders,
  refuseLockouts,
  findLeavingResources,
  warnOfOutages,
  warnOfScheduledDestructions,
  // A resource that must be deleted first takes its users' deletes with it...
  awaitDeletedUsers,
  deleteCollidingFirst,
  // ...but does not wait for its users' updates, which may need the colliding write.
  awaitUpdatedUsers,
  // A hold passes on along the order, so that must be known.
  keepNeededGrants,
  splitIntoPhases,
  // It must know which removals are revocations.
  orderEnvironments,
  // It must know each revocation that a write needs first, also through an earlier environment.
  revokeAfterGains,
  // It must know each delete that a write waits for, and each grant that waits for an update.
  schedulePrunes,
  // It adds no wait that would form a cycle, so it must know all the others.
  removeOwnGrantsLast,

  // No decision and no order changes any more.
  refuseMixUps,
  refuseOverruledStack,
  nameRemainingUsers,
  warnOfMissingLog,
  nameFoundResources,
  warnOfManagers,
  warnOfLoopsWithoutKeys,
  warnOfMissedVersions,
  warnOfSplitPasswords,
  warnOfMissingPayloads,
  nameResourcesOfSkipped,
  nameLeftoverEntries,
  warnOfEarlierEnvironments,
  announceReviewedSteps,
];

/**
 * Plans every selected step, together with the deletes that `--prune` and authoritative steps add. It only reads:
 * nothing is written to the cloud or the log. The returned plan has no digest if the change of a step that is not held
 * stays `unknown`, as in an offline plan.
 */
export async function runPlan(planning: Planning, verb: PlanVerb): Promise<PlanRun> {
  const draft = new PlanDraft(planning);
  for (const pass of PASSES) await pass(draft);
  return finishPlan(draft, verb);
}
