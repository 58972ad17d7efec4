import type { PlanContext } from '../context.ts';
import { moveNotes, remarking } from '../declared/moved-between-stacks.ts';
import { adviseOnBlockingUsers } from '../deletion/remaining-users.ts';
import { isDisposableOrNew, withoutCloudGuard } from '../ephemeral.ts';
import { withDroppedLabels } from '../facts/step-facts.ts';
import { doneBeforeEdit, partlyDoneBeforeEdit, settleFormerRename } from '../intents/resolve-intent.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { type Settlement, StepRun } from '../step-run.ts';
import { refusePlaceholder } from './deployed-code.ts';
import { findFormerResource } from './former-resource.ts';
import { planStep } from './plan-step.ts';
import { offerReplacement } from './replace-offers.ts';
import { planReplacement } from './replacement.ts';
import { planRevert, wantsRevert, withoutBaseline } from './revert.ts';
import { renamingInPlace } from './title-renames.ts';
import { dangerousDrift, undeclaredDriftOf } from './undeclared-drift.ts';
import { noteLateWarnings } from './unknown-results.ts';

/**
 * Plans one step of a whole plan. Beyond `planStep`, it plans the step again if the first read disproves an assumption,
 * and decides whether the resource is renamed or replaced, or its undeclared fields are reverted.
 */
export async function planResource(context: PlanContext, item: PreparedStep): Promise<StepRun> {
  const unguarded = withoutCloudGuard(item, context.ownership);
  let run = await planPastInterruption(context, unguarded ?? item);
  if (unguarded !== null && !isDisposableOrNew(run)) run = await planPastInterruption(context, item);
  const moved = await remarking(context, run);
  if (moved !== null) run = await planPastInterruption(context, moved);
  run = await renamingInPlace(context, run, (renaming) => planPastInterruption(context, renaming));
  run = await pastInterruptedRename(context, item, run);
  run = await withUndeclaredDrift(context, run);
  noteLateWarnings(run);
  run.former = findFormerResource(context, run);
  await refusePlaceholder(context, run);
  adviseOnBlockingUsers(context, run);
  await offerReplacement(context, run);
  for (const note of moveNotes(run, context.prepared.options)) run.note(note);
  return run;
}

/** Warns of dangerous changes in the step's undeclared fields. Under `--revert`, plans the step again to undo them. */
async function withUndeclaredDrift(context: PlanContext, plain: StepRun): Promise<StepRun> {
  const [drift, reverts] = [undeclaredDriftOf(context, plain), wantsRevert(context, plain)];
  const run = drift !== null && reverts ? await planRevert(context, plain, drift) : plain;
  for (const warning of drift === null ? [] : dangerousDrift(run, drift, reverts)) run.note(warning);
  for (const warning of reverts ? withoutBaseline(run) : []) run.note(warning);
  return run;
}

/**
 * Plans the step, ordinarily once. If it was edited after an interrupted write that did succeed, even in part, it is
 * planned again with that write's facts. The plan would otherwise miss the fields that the edit removed.
 */
async function planPastInterruption(context: PlanContext, item: PreparedStep): Promise<StepRun> {
  const run = await planOnce(context, item, context.settledBefore?.get(item.step.address) ?? null);
  if (run.kind !== 'ensure' || run.settlement === null) return run;
  const { settlement } = run;
  const done = (await doneBeforeEdit(run, settlement, context.ownership)) ?? partlyDoneBeforeEdit(run, settlement);
  return done ? await planOnce({ ...context, ownership: context.ownershipAfter(done) }, item, done) : run;
}

/** Plans the step again if an interrupted rename has left an intent under a URN that the step no longer has. */
async function pastInterruptedRename(context: PlanContext, declared: PreparedStep, run: StepRun): Promise<StepRun> {
  const settlement = await settleFormerRename(context, run);
  if (settlement === null) return run;
  const item = { ...declared, formerUrn: run.item.formerUrn };
  if (settlement.verdict !== 'done') return await planOnce(context, item, settlement);
  const renamed = { ...item, formerUrn: settlement.open.intent.urn };
  return await planOnce({ ...context, ownership: context.ownershipAfter(settlement) }, renamed, settlement);
}

async function planOnce(context: PlanContext, item: PreparedStep, settlement: Settlement | null): Promise<StepRun> {
  const run = new StepRun(item, context.ownership);
  const dropsLabels = item.reconcile === 'enforce' || item.reconcile === 'report';
  const declaration = dropsLabels ? withDroppedLabels(run) : item.declaration;
  if (declaration !== item.declaration) run.item = { ...item, declaration };
  run.settlement = settlement;
  await planStep(context, run, (read) => planReplacement(context, read));
  return run;
}
