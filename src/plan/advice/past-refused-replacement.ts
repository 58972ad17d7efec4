// The way past each refusal of checks/replacement.ts.

import { editWords, REPLACE } from '../../core/advised-edits.ts';
import { type Hint, joinHints, mention, quoteArgument, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, resourceList, shortList } from '../../core/diagnostics.ts';
import { isMade, type Owned } from '../../core/log/fold.ts';
import { outermostUse } from '../../core/steps/address.ts';
import { phraseSentence } from '../../core/steps/reason-phrases.ts';
import { objectOf, referencesIn, textAt } from '../../core/values/value.ts';
import { coOwnersOf } from '../../ownership/claims.ts';
import { takesProtectFalse } from '../../ownership/consent.ts';
import { isProtected, takesWord, withoutGuard } from '../../ownership/protection.ts';
import { codeOf, type Reason } from '../../ownership/retention-reason.ts';
import type { PlanContext } from '../context.ts';
import { hasImmutableEdit } from '../decide/immutable-edit.ts';
import { REPLACE_ON_LASTS, replaceOnLine } from '../decide/replace-on.ts';
import { wayToKeep } from '../deletion/rename-suggestions.ts';
import { adviseBoth, warmUpOf } from '../deletion/successor-warm-up.ts';
import { protectionOfStep } from '../facts/protection-opt-out.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import type { StepRun } from '../step-run.ts';
import { emptyingHint } from './not-pruned.ts';
import { wayPastObstacle } from './past-protection.ts';

function destroyWouldKeep({ why }: Reason): Hint {
  return sentence`A replacement deletes the resource, but destroy would keep it: ${phraseSentence(why)}.`;
}

/** The error for a resource that stays for `reason`, with the way past it. */
export function refusalFor(context: PlanContext, run: StepRun, owned: Owned, reason: Reason): Diagnostic {
  const { ownership, address, item } = run;
  const detail = destroyWouldKeep(reason);
  // A reason hides those after it, so its hint names their remedies too.
  const lifting = isProtected(withoutGuard(protectionOfStep(run)))
    ? ` In that apply, also give ${quoteArgument(address)} protect: false.`
    : '';
  const flags = `--replace ${quoteArgument(address)}${isMade(owned) ? '' : ' --include-found'}`;
  const isEdited = hasImmutableEdit(run);
  const ways = isEdited && isMade(owned) ? `replace: true in ${placeOfKeys(item)}, or ${flags},` : flags;
  const then = ` Only then can ${ways} delete it and create it again.${emptyingHint(ownership, item)}`;
  const past = wayPastObstacle(context, reason, 'replacement');
  if (past !== undefined) {
    const waiting = isEdited ? ' Leave this edit out of that apply.' : '';
    const hint = joinHints([past, reason.kind === 'protected' ? waiting + then : ''], '');
    return diagnostic(codeOf(reason), detail, { hint });
  }
  if (reason.kind === 'shared') {
    const takeOvers = coOwnersOf(ownership, owned).map(({ stack }) => `--take-over ${quoteArgument(stack)}`);
    const hint = `Apply with ${takeOvers.join(' ')} --target ${quoteArgument(address)} first, with the step's fields as they are live.${lifting}${then}`;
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
  const way = takesConsent && takesProtectFalse(ownership, owned) ? wayPastDefault(context, run, owned) : null;
  if (way !== null) return diagnostic('PROTECTED', detail, { hint: way, hasCompleteHint: true });
  const undoing = Object.keys(run.live?.change.diff ?? {}).length === 0 ? '' : 'undo this edit and ';
  const hint = `${address} is protected. To replace it, ${undoing}apply protect: false first.${then}`;
  const container = ' Its container needs no change, and stays protected.';
  return diagnostic('PROTECTED', detail, {
    hint: reason.kind === 'contained' ? hint + container : hint,
    hasCompleteHint: true,
  });
}

/**
 * The edit that gets a step past its default protection in one plan. Only a machine is offered `protect: false`: any
 * other resource's data is worth a successor beside it. Null for a machine whose step the user can't edit.
 */
function wayPastDefault(context: PlanContext, run: StepRun, owned: Owned): Hint | null {
  const { address, item, ownership, deletion } = run;
  if (!ownership.hasTrait(owned, 'takesOthersAlong'))
    return sentence`${address} holds data, so it is protected. ${oldNameHint(run, owned) ?? renameHint(context, run)} The old one stays until you delete it.`;
  if (item.step.module?.isShipped) return null;
  const isAsked = deletion !== null;
  const isImmutable = hasImmutableEdit(run);
  const edit = isImmutable ? editWords(REPLACE) : replaceOnLine(run);
  const isByEdit = !isAsked && edit !== null;
  const use = outermostUse(address);
  const keys = `${isByEdit ? `${edit} and ` : ''}protect: false to the step`;
  const inUse = use === null ? '' : `, and protect: false to ${use}, which uses its module`;
  const flags = [
    ...(isAsked || isByEdit ? [] : [`--replace ${quoteArgument(address)}`]),
    ...(isMade(owned) || context.prepared.options.includeFound ? [] : ['--include-found']),
  ];
  const planning = flags.length === 0 ? '' : `, and plan with ${flags.join(' ')}`;
  const lasting = isByEdit && !isImmutable ? ` ${REPLACE_ON_LASTS}` : '';
  return `${address} is protected. To replace it, add ${keys}${inUse}${planning}. You lose ${item.spec.words?.loss ?? 'its data'}.${lasting}`;
}

/** Where the logical id ties a step to its resource, an edited name that can't change may be a typo. */
function oldNameHint({ item, live }: StepRun, { lastDesired }: Owned): Hint | null {
  if (item.catalogue.labels === null || !live?.change.fixed.includes('name')) return null;
  const name = textAt(objectOf(lastDesired), 'name');
  return `To keep it, go back to name: ${name}. To create an empty one with the new name, give the step another logical_id.`;
}

/** Where a user writes a key for the step. A shipped module is no file of theirs. */
export function placeOfKeys({ step }: PreparedStep): string {
  return step.module?.isShipped ? `${outermostUse(step.address)}, for all the steps of its module` : 'the step';
}

/** Where the logical id ties a step to its resource, another name alone would rename the old resource. */
export function anotherName({ catalogue }: PreparedStep): string {
  return catalogue.labels === null ? 'another name' : 'another name and logical_id';
}

function renameHint({ prepared }: PlanContext, run: StepRun): string {
  const warmUp = warmUpOf(run);
  const another = anotherName(run.item);
  if (warmUp !== null) return `Give the new resource ${another}. ${warmUp.reason} ${adviseBoth(warmUp)}`;
  // Replacing a secret's version or a database's part would delete it from the old store, which is meant to stay.
  const others = run.ownership.hasTrait(run.item.spec, 'isDatabaseOrSecret') ? [] : [...prepared.declared.values()];
  const tied = others.filter((item) => isTiedTo(item, run)).map(({ step }) => step.address);
  const replacing = tied.length === 0 ? '' : `, and add replace: true to ${shortList(tied)}`;
  const pruning = prepared.playbook.prune ? '' : ', and use --prune';
  return `To create the new resource first, give it ${another}${replacing}${pruning}.`;
}

/** Whether the step takes a result of `run` in an immutable field, so that only a replacement follows a successor. */
function isTiedTo({ step, spec, declaration, catalogue }: PreparedStep, run: StepRun): boolean {
  const traits = catalogue.traitsOf(spec.resourceType);
  // `replace: true` does nothing for a grant, and a data store's protection would block it.
  if (spec.kind !== 'ensure' || step.replace === true || traits.isGrant || traits.holdsData) return false;
  return Object.entries(declaration.desired).some(
    ([field, value]) =>
      declaration.fields[field] === 'fixed' && referencesIn(value).some(({ address }) => address === run.address),
  );
}

export function refusalForLostStore(context: PlanContext, store: Owned, reason: Reason): Diagnostic {
  const hint = sentence`No step declares ${mention(store.urn)} any more. ${wayToKeep(context, store) ?? 'Declare it again.'}`;
  return diagnostic('PROTECTED', destroyWouldKeep(reason), { hint, hasCompleteHint: true });
}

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
  const hint = sentence`Templates can't be edited. Give this one a new name, and ${moving}.`;
  return { hint, hasCompleteHint: true };
}
