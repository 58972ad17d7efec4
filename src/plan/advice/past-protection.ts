// The way past each reason for which a resource is kept.
//
// Say the step of a Cloud SQL instance is removed while its deletion protection is on. The prune keeps the instance:
//
//   { sort: 'guard', guard: 'settings.deletionProtectionEnabled', isManaged: true, needsRelease: true }
//
// No word ends that obstacle in the same plan, so `lift` advises an earlier apply. `missingEdits` finds two edits, one
// for the guard and one for the data. The step is gone, so `declareAgain` brings it back:
//
//   The cloud's deletion protection is on. To delete it, declare it again with settings.deletionProtectionEnabled off
//   and protect: false, apply that, then remove the step; you lose its data.
//
// A destroy still has the step, so `editPresentStep` asks for the same edits there.

import {
  type AdvisedEdit,
  editWords,
  inputEdit,
  PROTECT,
  type Remedy,
  TO_DELETE,
  wordRemedy,
} from '../../core/advised-edits.ts';
import { type Hint, mention, sentence } from '../../core/command-hints.ts';
import type { Owned } from '../../core/log/fold.ts';
import { outermostUse } from '../../core/steps/address.ts';
import { displayObject, type Json, objectOf } from '../../core/values/value.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import type { Way } from '../../ownership/protection/deletion-waivers.ts';
import {
  appliedProtect,
  isExplicit,
  isLock,
  levelOf,
  type Protection,
  protectionOf,
  withoutGuard,
} from '../../ownership/protection/protection.ts';
import type { PlainObstacle, ProtectionObstacle, Reason } from '../../ownership/protection/retention-reason.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import {
  type Advising,
  type EditedStep,
  editedStep,
  isEditable,
  placeEdit,
  placeRelease,
  placeReturn,
  stepOfOwned,
} from './place-edits.ts';

/** A reason for which the planner knows a better hint than that of its obstacle. */
export type AdvisedReason = Reason & {
  readonly hint?: Hint;
  /** An entry of `unprotect` would free it, if the plan did not create another of its kind. */
  readonly awaitsCreate?: 'listed' | 'unlisted';
};

const PLAIN_WAYS: Readonly<Record<PlainObstacle, string>> = {
  'auto-delete': "Delete both in one run, or remove that resource's step. To keep it, first turn its auto-delete off.",
  'mutual use': 'They use each other. Declare them again, apply one of them without that use, and then prune.',
  'other playbook': 'Remove its step from that playbook first.',
  'contents in other playbook': 'Destroy that playbook first, or remove the step from it.',
};

const NOT_INHERITED = 'One from defaults or a step with use does not count.';
const GUARD_IS_ON = "The cloud's deletion protection is on.";

/** A resource that a way of deleting keeps. `item` is the step that would delete or replace it. */
interface Kept {
  readonly way: Way;
  readonly owned: Owned;
  readonly item?: PreparedStep;
  /** Comes before the edits. Default: "To delete it, ". */
  readonly lead?: string;
}

/** The way past a reason. `remedy` is the hint's first, for a report's closing lines. */
interface WayPast {
  readonly hint: Hint;
  readonly remedy?: Remedy;
}

/** The protections of one resource that must end. `own`: an inherited `protect: false` won't do. */
interface Lifting {
  readonly owned: Owned;
  readonly guard?: string | null;
  readonly release: boolean | 'own';
  /** It has data, and is deleted with the kept resource. */
  readonly goesAlong?: boolean;
}

/** The apply that ends those protections. */
interface EarlierApply {
  readonly lifting: Lifting;
  readonly step: EditedStep;
  readonly edits: readonly AdvisedEdit[];
}

/** How the user can get a kept resource deleted. Undefined unless a protection or another obstacle keeps it. */
export function wayPast(context: Advising, reason: Reason, kept: Kept): WayPast | undefined {
  const { obstacle, kind, shield, protection } = reason;
  if (typeof obstacle === 'string') return { hint: PLAIN_WAYS[obstacle] };
  if (obstacle !== undefined) return wayPastProtection(context, obstacle, kept);
  if (shield !== undefined) return wayPastContainer(context, kept, shield.container, shield.protection);
  if (kind !== 'protected' && kind !== 'contained') return undefined;
  if (kept.way !== 'delete step') return lift(context, kept, { owned: kept.owned, release: true });
  return protection?.written
    ? after(`This step has ${editWords(PROTECT)}.`, releaseDeleteStep(context, kept, false))
    : after(
        `The log has ${editWords(PROTECT)} for the resource.`,
        lift(context, kept, { owned: kept.owned, release: true }),
      );
}

function wayPastProtection(context: Advising, obstacle: ProtectionObstacle, kept: Kept): WayPast {
  const { owned } = kept;
  switch (obstacle.sort) {
    case 'guard': {
      const { guard, isManaged, needsRelease } = obstacle;
      if (!isManaged) return { hint: `${GUARD_IS_ON} Turn ${guard} off with the cloud's own tools first.` };
      return after(GUARD_IS_ON, lift(context, kept, { owned, guard, release: needsRelease }));
    }
    case 'attached': {
      const { other, staysDeclared } = obstacle;
      const keeping =
        context.ownership.catalogueOf(owned.urn)?.traitsOf(owned.resourceType).howToKeepAttached ??
        'detach its resource';
      const lead = 'To delete both, ';
      const way = lift(context, { ...kept, lead }, { owned: other, release: true, goesAlong: true });
      return { ...way, hint: sentence`${way.hint}${staysDeclared ? ' Then remove that step.' : ''} Or ${keeping}.` };
    }
    case 'content': {
      const way = lift(context, { ...kept, lead: 'To delete both, ' }, liftingOf(obstacle.other, obstacle.protection));
      const verb = context.ownership.hasTrait(obstacle.other, 'isGrant') ? 'Its delete would revoke' : 'It contains';
      return after(sentence`${verb} ${mention(obstacle.other.urn)}, which is protected.`, way);
    }
    case 'lock':
      return wayPastContainer(context, kept, obstacle.other, obstacle.protection);
    case 'key':
      return after(
        'A key and its versions are protected by default, because the data that they encrypted is lost with them.',
        releaseDeleteStep(context, kept, true),
      );
  }
}

/** Puts the sentence that gives the cause before the hint. */
function after(cause: Hint, way: WayPast): WayPast {
  return { ...way, hint: sentence`${cause} ${way.hint}` };
}

/** The settings that must be turned off to end the protection: the cloud's own, `protect`, or both. */
function liftingOf(owned: Owned, protection: Protection): Lifting {
  const { guard } = protection;
  return { owned, guard, release: guard === null || isExplicit(withoutGuard(protection)) };
}

/**
 * How to delete a resource that its container protects. It advises releasing the resource alone where that works,
 * because releasing the container frees all the contents.
 */
function wayPastContainer(context: Advising, kept: Kept, container: Owned, protection: Protection): WayPast {
  const { ownership } = context;
  const { owned, way } = kept;
  const isLocked = isLock(protection);
  const cause =
    protection.guard === null
      ? "Its key's protection covers it."
      : "The cloud's deletion protection of its container covers it.";
  const isInherited = protection.guard !== null && ownership.hasTrait(owned, 'inheritsGuard');
  const step = way === 'delete step' && kept.item ? editedStep(kept.item) : stepOf(context, kept, owned);
  if (isLocked && (isInherited || way === 'destroy' || !isEditable(step))) {
    const forAll = lift(context, { ...kept, lead: 'To release all the contents, ' }, liftingOf(container, protection));
    const needsEntry = way === 'prune' && levelOf(protectionOf(ownership, owned)) === 'data';
    const rest = needsEntry ? ' An entry under unprotect then deletes it, with its data.' : '';
    return { ...forAll, hint: sentence`${cause} ${forAll.hint}${rest}` };
  }
  const one = { lead: 'To delete it alone, ', ...kept };
  const alone =
    way === 'delete step'
      ? releaseDeleteStep(context, one, true)
      : lift(context, one, { owned, release: isLocked ? 'own' : true });
  return isLocked ? after(cause, alone) : alone;
}

/** Advises `protect: false` on a delete step, where it counts in the same plan. */
function releaseDeleteStep(context: Advising, { item, owned, lead = TO_DELETE }: Kept, isOwn: boolean): WayPast {
  const edits = placeRelease(context, item ? editedStep(item) : stepOfOwned(context, owned), isOwn);
  const remedy: Remedy = { lead, verb: 'write', edits, loses: lossOf(context, owned, item) };
  return { remedy, hint: sentence`${wordRemedy(remedy)}${isOwn ? ` ${NOT_INHERITED}` : ''}` };
}

/** The step on which the user must edit the protection of `owned`: the kept resource, or one that keeps it. */
function stepOf(context: Advising, { way, item, owned: own }: Kept, owned: Owned): EditedStep {
  if (owned === own && way === 'clean-up') return { ...stepOfOwned(context, owned), state: 'dropped' };
  if (owned !== own || way === 'prune' || item === undefined) return stepOfOwned(context, owned, own.stack);
  if (way !== 'delete step') return editedStep(item);
  const [logged = owned] = context.ownership.entriesFor(owned.resourceType, owned.urn, owned.resourceId, null);
  const step = stepOfOwned(context, logged, own.stack);
  return step.rendered?.address === item.step.address ? { ...step, state: 'dropped', rendered: undefined } : step;
}

/** Advises an earlier apply that ends the protection: by editing the step, or by declaring it again if it is gone. */
export function lift(
  context: Advising,
  kept: Kept,
  lifting: Lifting,
  step = stepOf(context, kept, lifting.owned),
): WayPast {
  const apply = { lifting, step, edits: missingEdits(context, kept, lifting, step) };
  const remedy: Remedy = {
    ...(isGone(step) ? declareAgain(context, kept, apply) : editPresentStep(kept, apply)),
    loses: lifting.goesAlong ? 'their data' : lossOf(context, kept.owned, kept.item),
  };
  const notes = `${inheritanceNote(apply)}${inputOfUnreadModule(context, step, lifting)}`;
  return { remedy, hint: sentence`${wordRemedy(remedy)}${notes}` };
}

/** The edits that end the protection, without those that the step has already. */
function missingEdits(context: Advising, kept: Kept, lifting: Lifting, step: EditedStep): readonly AdvisedEdit[] {
  const { owned, guard = null } = lifting;
  // An apply without `protect: false` would end the applied one.
  const release = lifting.release || (owned === kept.owned && appliedProtect(context.ownership, owned.urn) === false);
  const isReleased = release === 'own' ? step.rendered?.hasOwnRelease : step.rendered?.protect === false;
  return [
    ...(guard === null ? [] : guardOff(context, step, owned, guard)),
    ...(release && !isReleased ? placeRelease(context, step, release === 'own') : []),
  ];
}

const isGone = ({ state }: EditedStep) => state === 'removed' || state === 'dropped';

function returnsInOwnStep({ lifting, step, edits }: EarlierApply): boolean {
  return isGone(step) && lifting.release === 'own' && edits.every(({ reach }) => reach === undefined);
}

/** Says that an inherited `protect: false` does not count, where that matters. Starts with a blank. */
function inheritanceNote(apply: EarlierApply): string {
  const lacksOwnRelease = apply.lifting.release === 'own' && !apply.step.rendered?.hasOwnRelease;
  return lacksOwnRelease && !returnsInOwnStep(apply) ? ` ${NOT_INHERITED}` : '';
}

function editPresentStep(kept: Kept, { lifting, step, edits }: EarlierApply): Remedy {
  const { way, lead = TO_DELETE } = kept;
  const stack = inOtherStack(kept, step);
  const sequel =
    edits.length === 0
      ? `apply the step ${step.address}${stack} first, which has the edit already`
      : `, and apply that${stack} first`;
  const unguardsSurvivor = way === 'prune' && lifting.owned !== kept.owned && Boolean(lifting.guard);
  return {
    lead,
    verb: 'write',
    edits,
    sequel,
    isTemporary: way === 'replacement' || unguardsSurvivor,
  };
}

/** The remedy for a resource whose step is gone: declare it again for one apply, with the edits. */
function declareAgain(context: Advising, kept: Kept, apply: EarlierApply): Remedy {
  const { way, lead = TO_DELETE } = kept;
  const { lifting, step, edits } = apply;
  const isItself = lifting.owned === kept.owned;
  const removal = step.state === 'dropped' ? 'take it out again' : 'remove the step';
  const [place, ending] =
    isItself && way === 'delete step' ? [' in place of this step', 'put this step back'] : ['', removal];
  return {
    lead: sentence`${lead}declare ${isItself ? 'it' : mention(lifting.owned.urn)} ${step.isFurther ? 'in a new step' : 'again'}${place} `,
    verb: 'with',
    sequel: `${returnsInOwnStep(apply) ? ' in its own step' : ''}, apply that${inOtherStack(kept, step)}, then ${ending}`,
    edits: [...edits, ...placeReturn(context, step)],
  };
}

/** The words " in stack <name>" for a step of another stack, or one that this run has not read. Else empty. */
function inOtherStack({ owned }: Kept, { stack, state }: EditedStep): string {
  return stack === owned.stack && state !== 'unread' ? '' : ` in stack ${stack}`;
}

/** The edit that turns the cloud's deletion protection off. Empty if the step has it already. */
function guardOff(context: Advising, step: EditedStep, owned: Owned, guard: string): readonly AdvisedEdit[] {
  const valueIn = (fields: Json) => guard.split('.').reduce<Json>((value, key) => objectOf(value)[key] ?? null, fields);
  const declared = step.rendered && valueIn(displayObject(step.rendered.input));
  const on = declared ?? valueIn(owned.lastDesired);
  const off = typeof on === 'string' ? on.replace('ENABLED', 'DISABLED') : false;
  return declared === off
    ? []
    : placeEdit(context, step, { ...inputEdit(guard, off), turnsOff: true, liftsProtection: true });
}

/**
 * A sentence on the input by which a shipped module ends the protection, if the run has not read the module: the log
 * has only its steps. Starts with a blank.
 */
function inputOfUnreadModule(
  { ownership }: Advising,
  { address, chain }: EditedStep,
  { owned, guard }: Lifting,
): string {
  const use = outermostUse(address);
  if (use === null || chain.length > 1) return '';
  const isDisk = appliedProtect(ownership, owned.urn) && address.endsWith('/disk');
  if (!guard && !isDisk) return '';
  const edit = { under: ['with'], key: guard ? 'deletion_protection' : 'protect_disk', value: false };
  return ` A shipped module takes that as an input: write ${editWords(edit)} in the step ${use}.`;
}

/** The words for what the resource's delete loses, such as "its data". Undefined if it loses none. */
function lossOf({ ownership }: Advising, owned: Owned, item?: PreparedStep): string | undefined {
  if (ownership.hasTrait(owned, 'hasFirmProtection')) return 'the data that it encrypted';
  if (ownership.hasTrait(owned, 'takesContents')) return 'its contents and their data';
  if (item !== undefined && goesOnlyIfEmpty(ownership, item)) return undefined;
  const hasData = ownership.holdsData(owned) || ownership.hasTrait(owned, 'losesData');
  return item?.spec.words?.loss ?? (hasData ? 'its data' : undefined);
}

export function goesOnlyIfEmpty(ownership: Ownership, { spec, declaration, catalogue }: PreparedStep): boolean {
  const urn = declaration.urn ?? '';
  if (!ownership.hasTrait(spec, 'mustBeEmpty') || ownership.isDisposable(urn)) return false;
  const states = [displayObject(declaration.desired), objectOf(ownership.entryOf(urn)?.lastDesired)];
  return !states.some((fields) => catalogue.deletion.dataStateOf(spec.resourceType, fields).deletesContents);
}
