// The way past each refusal of checks/replacement.ts.

import {
  ANOTHER_NAME,
  editAlong,
  editOfStep,
  editWords,
  FOR_ONE_APPLY,
  inputEdit,
  NEW_LOGICAL_ID,
  NEW_NAME,
  REPLACE,
  replaceOnFields,
  stepEdit,
  TO_KEEP_LIVE,
  unlessPruning,
  wordRemedy,
} from '../../core/advised-edits.ts';
import {
  type Advice,
  advice,
  type Hint,
  joinHints,
  mention,
  type PlainEdit,
  quoteArgument,
  sentence,
} from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, resourceList, shortList } from '../../core/diagnostics.ts';
import { isMade, type Owned } from '../../core/log/fold.ts';
import { outermostUse } from '../../core/steps/address.ts';
import { phraseSentence } from '../../core/steps/reason-phrases.ts';
import { isHidden } from '../../core/values/redaction-marks.ts';
import { objectOf, referencesIn, textAt } from '../../core/values/value.ts';
import { coOwnersOf } from '../../ownership/claims.ts';
import { takesProtectFalse } from '../../ownership/protection/consent.ts';
import { isProtected, takesWord, withoutGuard } from '../../ownership/protection/protection.ts';
import { codeOf, type Reason } from '../../ownership/protection/retention-reason.ts';
import type { PlanContext } from '../context.ts';
import { hasImmutableEdit } from '../decide/immutable-edit.ts';
import { replaceOnEdit } from '../decide/replace-on.ts';
import { isHeldOnceEdited } from '../deletion/edited-queues.ts';
import { wayToKeep } from '../deletion/rename-suggestions.ts';
import { adviseBoth, warmUpOf } from '../deletion/successor-warm-up.ts';
import { protectionOfStep } from '../facts/protection-opt-out.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import type { StepRun } from '../step-run.ts';
import { emptyingHint } from './not-pruned.ts';
import { goesOnlyIfEmpty, wayPast } from './past-protection.ts';
import { editedStep, placeEdit, placeRelease, withPlacedEdits } from './place-edits.ts';

const OLD_ONE_STAYS = 'The old one stays until you delete it.';
export const UNPIN_ID = 'Remove resource_id from the step.';

export const advisesSuccessor = ({ replacement }: Diagnostic) => replacement?.advisesSuccessor === true;

function mustStay({ why }: Reason): Hint {
  return sentence`A replacement would delete the resource, which must stay: ${phraseSentence(why)}.`;
}

/** The error for a resource that stays for `reason`, with the way past it. */
export function refusalFor(context: PlanContext, run: StepRun, owned: Owned, reason: Reason): Diagnostic {
  const { ownership, address, item } = run;
  const detail = mustStay(reason);
  // A reason hides those after it, so its hint names their remedies too.
  const lifting = isProtected(withoutGuard(protectionOfStep(run)))
    ? sentence` ${wordRemedy({ lead: 'In that apply, also ', verb: 'write', edits: placeRelease(context, editedStep(item)), isTemporary: true })}`
    : '';
  const flags = `--replace ${quoteArgument(address)}${isMade(owned) ? '' : ' --include-found'}`;
  const byEdit = hasImmutableEdit(run) && isMade(owned) ? `${replaceInWords(context, item)}, or ` : '';
  const then = ` Then, to replace it${withoutData(run)}, ${byEdit}plan with ${flags}.${emptyingHint(ownership, item)}`;
  const undoing = Object.keys(run.live?.change.diff ?? {}).length === 0 ? '' : 'undo this edit, ';
  const past =
    wayPast(context, reason, { way: 'replacement', owned, item, lead: `To replace it, ${undoing}` })?.hint ?? '';
  const keeping = oldNameHint(run, owned);
  if (reason.obstacle !== undefined) {
    const hint = reason.kind === 'protected' ? (keeping ?? sentence`${past}${then}`) : past;
    return diagnostic(codeOf(reason), detail, { hint });
  }
  if (reason.kind === 'shared') {
    const takeOvers = coOwnersOf(ownership, owned).map(({ stack }) => `--take-over ${quoteArgument(stack)}`);
    const hint = sentence`Apply with ${takeOvers.join(' ')} --target ${quoteArgument(address)} first, with the step's fields as they are live.${lifting}${then}`;
    return diagnostic('NOT_OURS', detail, { hint });
  }
  if (reason.kind === 'found') {
    const hint = `It is older than this stack, so plan with ${flags}.${emptyingHint(ownership, item)}`;
    return diagnostic('NOT_OURS', detail, { hint });
  }
  if (reason.kind === 'needed')
    return diagnostic('NOT_REPLACEABLE', detail, {
      hint: sentence`It is ${phraseSentence(reason.why)}. ${renameHint(context, run)}`,
    });
  const takesConsent = reason.protection && takesWord(reason.protection, 'replacement', 'own protect: false');
  const isByDefault = takesConsent === true && takesProtectFalse(ownership, owned);
  const atOnce = isByDefault ? wayPastDefault(context, run, owned) : null;
  const replacing = atOnce ?? sentence`${past}${then}`;
  if (isByDefault && !ownership.hasTrait(owned, 'takesOthersAlong'))
    return refusalForStore(context, run, { detail, keeping, replacing });
  return diagnostic('PROTECTED', detail, {
    hint: sentence`The resource is protected. ${atOnce ?? keeping ?? replacing}`,
    replacement: { hasCompleteHint: true, advisesSuccessor: atOnce === null && keeping !== null },
  });
}

/**
 * The error for replacing a protected data store. Its hint first advises a new store beside the old one, or `keeping`
 * the old one if the new name may be a typo. The way of `replacing` it follows only if a replacement was asked for, and
 * never beside `keeping`.
 */
function refusalForStore(
  context: PlanContext,
  run: StepRun,
  { detail, keeping, replacing }: { readonly detail: Hint; readonly keeping: Hint | null; readonly replacing: Hint },
): Diagnostic {
  const refusal = diagnostic('PROTECTED', detail, {
    hint: sentence`It holds data, so it is protected. ${keeping ?? renameHint(context, run)} ${OLD_ONE_STAYS}`,
    replacement: { hasCompleteHint: true, advisesSuccessor: true },
  });
  if (run.deletion === null || keeping !== null) return refusal;
  // Each way is followed by its own lines to paste.
  const { hint } = withPlacedEdits(context, run.item, refusal);
  return { ...refusal, hint: sentence`${hint ?? ''} ${replacing}` };
}

/** Advises `replace: true` without lines to paste, for a hint whose lines belong to an earlier apply. */
function replaceInWords(context: PlanContext, item: PreparedStep): string {
  const stacks = placeEdit(context, editedStep(item), REPLACE)[0]?.otherStacks ?? [];
  const reach = stacks.length === 0 ? '' : ` (it reaches ${shortList(stacks)} too)`;
  return `add ${editWords(REPLACE)} to ${placeOfKeys(item)}${FOR_ONE_APPLY}${reach}`;
}

/** The edit that gets a step past its default protection in one plan. Null if the user can't edit the step. */
function wayPastDefault(context: PlanContext, run: StepRun, owned: Owned): Hint | null {
  const { address, item, ownership, deletion } = run;
  if (item.step.module?.isShipped) return null;
  const isAsked = deletion !== null;
  const isImmutable = hasImmutableEdit(run);
  const edit = isImmutable ? REPLACE : replaceOnEdit(run);
  const isByEdit = !isAsked && edit !== null;
  const step = editedStep(item);
  const edits = [...(isByEdit ? placeEdit(context, step, edit) : []), ...placeRelease(context, step, true)];
  const flags = [
    ...(isAsked || isByEdit ? [] : [`--replace ${quoteArgument(address)}`]),
    ...(isMade(owned) || context.prepared.options.includeFound ? [] : ['--include-found']),
  ];
  const planning = flags.length === 0 ? '' : `, and plan with ${flags.join(' ')}`;
  const loses = item.spec.words?.loss ?? 'its data';
  return wordRemedy({
    lead: goesOnlyIfEmpty(ownership, item) ? 'To replace it, empty it, and ' : 'To replace it, ',
    verb: 'add',
    edits,
    sequel: `${FOR_ONE_APPLY}${planning}`,
    loses,
  });
}

/**
 * Advises going back to the old name, or a new logical id, if the step has edited a name that can't change. Null unless
 * the logical id ties the step to its resource.
 */
function oldNameHint({ item, live }: StepRun, { lastDesired }: Owned): Hint | null {
  if (item.catalogue.labels === null || !live?.change.fixed.includes('name')) return null;
  const name = textAt(objectOf(lastDesired), 'name');
  // Lines to paste would be taken for the first remedy.
  const newId = stepEdit({ ...NEW_LOGICAL_ID, isForOneStack: false });
  return advice`To keep it, go back to ${stepEdit(inputEdit('name', name))}. To create an empty one with the new name, give the step ${newId}.`;
}

/**
 * Advises the live values for a new step that differs from an existing data store in immutable fields. It has more
 * likely described the store wrongly than asked for an empty one. Null if no edit fits.
 */
export function wayToMatchStore(context: PlanContext, run: StepRun): Hint | null {
  const { item, live, ownership, urn, stack } = run;
  if (live === null || ownership.entryOf(urn ?? '', stack) !== null || withoutData(run) === '') return null;
  const { fixed, diff } = live.change;
  const edits = fixed.flatMap((field) => {
    const actual = diff[field]?.actual ?? null;
    const isWritable =
      typeof actual !== 'object' && !isHidden(actual) && typeof item.step.input[field] === typeof actual;
    return isWritable ? placeEdit(context, editedStep(item), inputEdit(field, actual)) : [];
  });
  const isComplete = edits.length > 0 && edits.length === fixed.length;
  return isComplete ? wordRemedy({ lead: TO_KEEP_LIVE, verb: 'write', edits }) : null;
}

/** Where a user writes a key for the step. A shipped module is no file of theirs. */
export function placeOfKeys({ step }: PreparedStep): string {
  return step.module?.isShipped ? `${outermostUse(step.address)}, for all the steps of its module` : 'the step';
}

/**
 * The words that advise a new name. Where the logical id ties a step to its resource they advise a new id too, since a
 * name alone would rename the old resource.
 */
export function anotherName({ catalogue }: PreparedStep): Hint {
  return catalogue.labels === null ? ANOTHER_NAME : advice`${stepEdit(NEW_NAME, NEW_LOGICAL_ID)} (a key of the step)`;
}

/** A sentence on what else a new resource needs besides `anotherName`, starting with a blank. Often empty. */
export function besidesName({ live }: StepRun): string {
  return live?.successorNeeds === undefined ? '' : ` ${live.successorNeeds}`;
}

/** A sentence on the old queue after `anotherName`, starting with a blank. Empty for any other resource. */
export function oldQueueStays(context: PlanContext, { ownership, urn, stack }: StepRun): string {
  const owned = ownership.entryOf(urn ?? '', stack);
  return owned !== null && isHeldOnceEdited(context, owned)
    ? ' If you change the name, the old one stays until you list it under unprotect.'
    : '';
}

/** The words for what a new resource would lack, such as ", without its data". Empty if nothing is lost. */
export function withoutData({ ownership, live, desired, item: { spec, catalogue } }: StepRun): string {
  if (live !== null && catalogue.traitsOf(spec.resourceType).passesDataOn?.(live, desired)) return '';
  if (ownership.hasTrait(spec, 'losesData') || ownership.holdsData(spec, live?.resource)) return ', without its data';
  // A subscription is no data store, but its messages go with it.
  const { loses } = catalogue.deletion.dataStateOf(spec.resourceType, objectOf(live?.resource));
  return loses === undefined ? '' : `, without ${loses}`;
}

/** Advises a new resource under another name in place of a replacement, and says how its users can follow. */
function renameHint(context: PlanContext, run: StepRun): Hint {
  const { prepared } = context;
  const warmUp = warmUpOf(run);
  const another = anotherName(run.item);
  if (warmUp !== null) return advice`Give the new resource ${another}. ${warmUp.reason} ${adviseBoth(warmUp)}`;
  // Replacing a secret's version or a database's part would delete it from the old store, which is meant to stay.
  const others = run.ownership.hasTrait(run.item.spec, 'isDatabaseOrSecret') ? [] : [...prepared.declared.values()];
  const tied = others.flatMap((item) => wayToFollow(item, run) ?? []);
  const replacing = joinHints([...Map.groupBy(tied, ({ way }) => way).values()].map(wordFollowers), '');
  const stays = oldQueueStays(context, run);
  const fate =
    stays !== '' || isProtected(protectionOfStep(run))
      ? '; it starts without the data'
      : '; a prune deletes the old one with its data';
  const blocked = others.filter((item) => isBlockedBySuccessor(item, run)).map(({ step }) => step.address);
  const following = blocked.length === 0 ? '' : ` The next plan says how ${shortList(blocked)} can follow.`;
  return advice`To create the new resource first, give it ${another}${replacing}${unlessPruning(', and use --prune')}${withoutData(run) && fate}.${besidesName(run)}${stays}${following}`;
}

/** How a step follows the successor of a resource that it uses. */
interface Follower {
  readonly way: string;
  readonly step: string;
  readonly edit?: Advice;
}

/** The words for the steps that follow a new resource in the same `way`. */
function wordFollowers(followers: readonly Follower[]): Hint {
  const steps = shortList([...new Set(followers.map(({ step }) => step))]);
  const edits = followers.flatMap(({ edit = [] }) => edit);
  return advice`, and ${followers[0]?.way ?? ''} ${steps}${edits.length === 0 ? '' : FOR_ONE_APPLY}${edits}`;
}

/**
 * Whether the step takes a result of `run` in a field that its kind marks as immutable. Only its own plan can tell
 * whether it can be replaced.
 */
function isBlockedBySuccessor({ spec, declaration }: PreparedStep, run: StepRun): boolean {
  return Object.entries(spec.kind === 'ensure' ? declaration.desired : {}).some(
    ([field, value]) =>
      referencesIn(value).some(({ address }) => address === run.address) && spec.fieldMarks?.isFixed?.([field]),
  );
}

/** The advice to replace a step that takes a result of `run` in an immutable field. Null for any other step. */
function wayToFollow(item: PreparedStep, run: StepRun): Follower | null {
  const { step, spec, declaration, catalogue } = item;
  const traits = catalogue.traitsOf(spec.resourceType);
  // `replace: true` does nothing for a grant, and a data store's protection would block it.
  if (spec.kind !== 'ensure' || traits.isGrant || traits.holdsData) return null;
  const fields = Object.entries(declaration.desired).flatMap(([field, value]) =>
    declaration.fields[field] === 'fixed' && referencesIn(value).some(({ address }) => address === run.address)
      ? field
      : [],
  );
  const [field] = fields;
  if (field === undefined || step.replaceOn?.includes(field)) return null;
  const adding = (edit: PlainEdit) => ({
    way: `add ${editWords(edit)} to`,
    step: step.module?.isShipped ? placeOfKeys(item) : step.address,
    edit: editAlong(step.address, edit),
  });
  // `replace: true` ignores a field that a person can change in place.
  if (fields.some((one) => !declaration.changedByHand?.includes(one))) return step.replace ? null : adding(REPLACE);
  return step.module?.isShipped || !spec.inputKeys.includes(field)
    ? { way: `plan with --replace ${quoteArgument(step.address)} for a new`, step: spec.words?.noun ?? 'resource' }
    : adding(replaceOnFields([...(step.replaceOn ?? []), field]));
}

export function refusalForLostStore(context: PlanContext, store: Owned, reason: Reason): Diagnostic {
  const hint = sentence`No step declares ${mention(store.urn)} any more. ${wayToKeep(context, store) ?? 'Declare it again.'}`;
  return diagnostic('PROTECTED', mustStay(reason), { hint, replacement: { hasCompleteHint: true } });
}

/** The hint for a resource that can't be replaced because others use it: give it a new name, and move them over. */
export function wayPastUsers(context: PlanContext, run: StepRun, users: readonly Pick<Owned, 'step' | 'urn'>[]) {
  const names = resourceList([...new Set(users.map(({ step, urn }) => step ?? urn))]);
  if (!run.ownership.hasTrait(run.item.spec, 'isTemplate'))
    return { hint: sentence`It is needed by ${names}. ${renameHint(context, run)}` };
  const follows = ({ step }: Pick<Owned, 'step'>) =>
    referencesIn(context.prepared.declared.get(step ?? '')?.declaration.desired ?? null).some(
      ({ address }) => address === run.address,
    );
  const moving = users.every(follows)
    ? sentence`${names} ${users.length === 1 ? 'moves' : 'move'} to it`
    : sentence`point ${names} at it`;
  const staying = isProtected(protectionOfStep(run)) ? ` ${OLD_ONE_STAYS}` : '';
  const hint = sentence`Templates can't be edited. Give this one ${editOfStep(run.address, 'a new name', NEW_NAME)}, and ${moving}.${staying}`;
  return { hint, replacement: { hasCompleteHint: true } };
}
