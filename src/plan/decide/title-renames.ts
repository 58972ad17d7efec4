// Some resources are found by their title, such as alert policies. A step with a new title renames its resource in
// place, if that is its own and an update can do all that the step asks for. Otherwise it means a new one. A title
// that somebody else's resource has, or another step's, blocks the step.

import { advice, type Hint, infra } from '../../core/command-hints.ts';
import { blockedBy, diagnostic } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import { isRecordOf } from '../../ownership/identity/step-records.ts';
import { type NewTitle, type RenameObstacle, StepResources, titleOf } from '../../ownership/identity/step-resources.ts';
import { stepNameOf } from '../../ownership/identity/target-selection.ts';
import type { PlanContext } from '../context.ts';
import { declaredByListedStacks } from '../declared/in-other-stacks.ts';
import { declaredElsewhere, stackOf } from '../declared/in-own-stack.ts';
import { stacksOfPlaybooks } from '../declared/in-playbook.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { isConverging } from '../prepare/prepare.ts';
import type { StepRun } from '../step-run.ts';
import { wantsReplacement } from './replacement.ts';
import { revise } from './set-decision.ts';

/** The step planned as a rename, or else `asNew`, the step as it was planned under its new title alone. */
export async function renamingInPlace(
  context: PlanContext,
  asNew: StepRun,
  plan: (item: PreparedStep) => Promise<StepRun>,
): Promise<StepRun> {
  const { prepared, ownership } = context;
  const { item, urn, desired } = asNew;
  if (!isConverging(prepared) || item.reconcile === 'adopt' || urn === null) return asNew;
  const resources = new StepResources(ownership, prepared.declared);
  const edit = resources.newTitleOf(item, desired);
  if (edit === null) return asNew;
  const { former, obstacle } = edit;
  const taken = ownership.entryOf(urn, asNew.stack);
  if (taken !== null) {
    if (!hasFoundOther(asNew, former) || !isOfOtherStep(asNew, taken)) return asNew;
    const isStepRenamed = asNew.change !== 'update' && (await keepsEachResource(context, resources, item, former));
    return isStepRenamed ? asNew : refusingTakenTitle(asNew, edit, taken);
  }
  if (hasFoundOther(asNew, former)) return refusingTakenTitle(asNew, edit, null);
  const notRenamed = (why: Reason) => withWarning(asNew, edit, why);
  if (obstacle !== null) return notRenamed(obstacle);
  // The intent of an interrupted rename finds the resource under either title.
  const isResumed = asNew.settlement !== null && asNew.liveId === former.resourceId;
  if (!isResumed && asNew.observation?.kind !== 'absent') return asNew;
  if (!isResumed && (await isDeclaredByOthers(context, item, former))) return notRenamed('other_step');
  const renaming = await plan({ ...item, formerUrn: former.urn });
  if (renaming.observation?.kind === 'unreadable') return renaming;
  // The old resource is gone, or the user has asked for a new one.
  if (renaming.liveId !== former.resourceId || wantsReplacement(context, renaming)) return asNew;
  return mayNeedNewResource(renaming) ? notRenamed('immutable') : renaming;
}

function mayNeedNewResource({ diagnostics, live }: StepRun): boolean {
  const isInDoubt = diagnostics.some(({ code }) => code === 'FIELD_MAY_BE_FIXED' || code === 'FIELD_UNLISTED');
  return live?.change.fixed.length !== 0 || isInDoubt;
}

type Reason = RenameObstacle | 'immutable';

const REASONS: Readonly<Record<Reason, { readonly why: string; readonly remedy: (run: StepRun) => Hint }>> = {
  kind: { why: "no update can change this kind's title", remedy: () => 'To stay with it, restore the title.' },
  leftover: {
    why: "the step has had several resources, and the log can't tell which is its own now",
    remedy: () => "To rename one, apply once with that one's title, and then change the title.",
  },
  found: {
    why: 'it existed before this stack',
    remedy: ({ address }) =>
      advice`If it is yours to rename, restore the title, run \`${infra('adopt', '--include-found', '--target', address)}\`, and then change the title.`,
  },
  other_stack: {
    why: 'another stack owns it too',
    remedy: () => 'To rename it, restore the title until the other stack has given it up.',
  },
  other_step: {
    why: 'another step declares it',
    remedy: () => 'To rename it, remove that step first.',
  },
  unknown_origin: {
    why: "the log can't tell whether this stack created it",
    remedy: () => 'To rename it, give it the new title in the cloud, and plan again.',
  },
  place: {
    why: 'the step has another parent too',
    remedy: () => 'To rename it, change the title alone.',
  },
  immutable: {
    why: 'the step also changes a field that may be immutable',
    remedy: () => 'To rename it, change the title alone.',
  },
};

/** Warns if the step creates a resource, unless people edit the kind's title in order to get one. */
function withWarning(run: StepRun, { before, now }: NewTitle, reason: Reason): StepRun {
  if (run.change !== 'create' || titleOf(run.item)?.isMadeAnew) return run;
  const { why, remedy } = REASONS[reason];
  const detail = `${JSON.stringify(before)} is not renamed to ${JSON.stringify(now)}, because ${why}. The step creates a new resource.`;
  run.note(diagnostic('NOT_RENAMED', detail, { hint: remedy(run) }));
  return run;
}

/** Whether the new title is that of a resource which is neither the step's own, nor from its interrupted create. */
function hasFoundOther({ live, liveId, settlement }: StepRun, former: Owned): boolean {
  return live !== null && liveId !== former.resourceId && settlement === null;
}

/** Another stack's resource has its own check, and the elements of a loop without keys may shift. */
function isOfOtherStep({ item, stack }: StepRun, taken: Owned): boolean {
  if (taken.stack !== stack || taken.step === null || isRecordOf(item, taken, taken.resourceType)) return false;
  const { isPositional, isCounted, name } = item.step;
  return !((isPositional || isCounted) && stepNameOf(taken) === name);
}

/**
 * Whether the step's `former` resource has passed to another step, and that step's too, and so on. Then the steps have
 * only got each other's names. After an edit of their titles, one resource is left without a step.
 */
async function keepsEachResource(context: PlanContext, resources: StepResources, item: PreparedStep, former: Owned) {
  const alike = [...context.prepared.declared.values()].filter(
    ({ spec }) => spec.kind === 'ensure' && spec.resourceType === former.resourceType,
  );
  const passed = new Set([former]);
  for (const owned of passed) {
    const heir = alike.find((other) => resources.namedBy(other)?.urn === owned.urn);
    if (heir === undefined) return await isDeclaredByOthers(context, item, owned);
    const edit = resources.newTitleOf(heir);
    if (edit !== null) passed.add(edit.former);
  }
  return true;
}

/** The step would overwrite the other resource, and prune its own. One that only reports gets a warning. */
function refusingTakenTitle(run: StepRun, { before, now }: NewTitle, taken: Owned | null): StepRun {
  const holder = taken === null ? 'Another resource' : `The resource of step ${taken.step}`;
  const detail = `${holder} has the title ${JSON.stringify(now)}. The step would manage that one in place of ${JSON.stringify(before)}.`;
  const way =
    taken === null
      ? `write this in the step's input, without parent: name: ${run.liveId}`
      : 'give the step a new name or loop key.';
  const freeing = taken === null ? '' : ', or free this one in an earlier apply';
  const hint = `Choose a title that is free${freeing}. To manage the other resource, ${way}`;
  const why = blockedBy('title_taken', detail, { hint });
  if (run.item.held === null) revise([{ run, change: 'blocked', diagnostics: [why] }]);
  else run.note({ ...why, severity: 'warning' });
  return run;
}

/** Asks the steps that the run does not plan: the skipped ones, and those of other playbooks and stacks. */
async function isDeclaredByOthers(context: PlanContext, { step }: PreparedStep, former: Owned): Promise<boolean> {
  const declarers = stackOf(context).given().declarersOf(former.urn);
  if (declarers.some((other) => other.step.address !== step.address && other.basis !== 'superseded')) return true;
  if ((await declaredElsewhere(context))?.(former) !== undefined) return true;
  const { playbook, options, target, declared } = context.prepared;
  const run = { ...context, target, declared, stacks: stacksOfPlaybooks([playbook], options) };
  return (await declaredByListedStacks(run, [former])).kept.size > 0;
}
