// Says why an undeclared resource stays, and how to get it deleted.

import { PUT_STEP_BACK, wordSharing } from '../../core/advised-edits.ts';
import { ITS_FILE, listingWords, NO_LISTING } from '../../core/advised-listings.ts';
import { advice, type Hint, hintText, infra, joinHints, PLAYBOOK, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { type Owned, wasTakenOver } from '../../core/log/fold.ts';
import { mentions, type Phrase, phraseSentence } from '../../core/steps/reason-phrases.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { appliedProtect, isProtected, protectionOf, takesWord } from '../../ownership/protection/protection.ts';
import type { Reason } from '../../ownership/protection/retention-reason.ts';
import type { Planning } from '../context.ts';
import { handOverHint } from '../declared/in-other-stacks.ts';
import { endOfLag, endOfRollout, endOfUse } from '../deletion/remaining-users.ts';
import { formerUseOf, wayToKeep } from '../deletion/rename-suggestions.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { isConverging } from '../prepare/prepare.ts';
import { heldByOpenEdit } from './past-open-edit.ts';
import { type AdvisedReason, goesOnlyIfEmpty, lift, wayPast } from './past-protection.ts';
import { furtherStep, placeReturn, stepOfOwned } from './place-edits.ts';

export const NAME_SERVER = 'Delete it with a delete step that has the endpoint of its former step.';

const UNPIN = advice`Send all traffic to the latest revision and drop the tags of earlier ones, apply that, then prune again: \`${infra('plan', PLAYBOOK, '--prune')}\`.`;
export const AFTER_DEFERRAL = advice`Apply this plan, and then the next one, which has that stack: ${infra('plan', PLAYBOOK, '--prune')}`;
const NOT_OURS = 'Not deleted: it existed before this stack.';
const CLEAR_FIELD =
  'If you have only left the field out, declare it with an empty value, such as "" or [], or clear it by hand.';

/**
 * The `NOT_PRUNED` diagnostic, which says why an undeclared resource stays and what the user can do to get it deleted.
 */
export function notPruned(
  context: Planning,
  item: PreparedStep,
  reason: AdvisedReason,
  whyUndeletable?: Phrase,
): Diagnostic {
  const { ownership } = context;
  const { kind, why } = reason;
  const { address, source } = item.step;
  if (reason.openEditOf !== undefined) return heldByOpenEdit(context, item, why, reason.openEditOf);
  const byConsent = wayAfterCreate(reason, item) ?? wayByConsent(reason, context, item);
  const release =
    handOverHint(context, address, whyUndeletable) ?? (byConsent === null ? ownHint(reason, context, item) : undefined);
  const way =
    wayForFormer(reason, context, item) ??
    release ??
    (byConsent && advice`${byConsent}${wayToLeave(reason, context, item)}`) ??
    (mentions(why, 'user_pinned') ? UNPIN : hintToDelete(reason, context, item)) ??
    null;
  const lasting = kind === 'protected' && release === undefined ? whyNotDisposable(ownership, item) : '';
  const naming =
    whyUndeletable?.key === 'no_playbook_named'
      ? advice`List every playbook of the stack: ${listingWords(context.ports.listings?.of(item.stack) ?? NO_LISTING, source.file)}.`
      : null;
  const check = isOfProtection(reason) ? reason.nameToCheck : undefined;
  const parts = [check, hasLostStep(reason, context, item) ? PUT_STEP_BACK : null, way, naming].filter(
    (part) => part != null,
  );
  const hint = parts.length === 0 ? null : joinHints(parts, ' ');
  const detail = kind === 'found' ? NOT_OURS : sentence`It stays: ${phraseSentence(why)}.${lasting}`;
  return diagnostic('NOT_PRUNED', detail, { address, urn: address, source, hint });
}

/** Returns a function that gives a module's hint to the first of its old resources, and points the others to it. */
export function hintsOncePerUse(context: Planning): (owned: Owned, found: Diagnostic) => Diagnostic {
  const firsts = new Map<string, Owned>();
  return (owned, found) => {
    if (found.hint === null || formerUseOf(context, owned) === undefined) return found;
    const key = `${owned.stack} ${hintText(found.hint)}`;
    const first = firsts.get(key);
    if (first === undefined) {
      firsts.set(key, owned);
      return found;
    }
    const hint = `See the hint for the old resource of ${first.step ?? first.urn}.`;
    return { ...found, hint, inReport: { hintAt: first.urn } };
  };
}

/** Whether a protected resource's step has left the playbook, and no other step may be meant for the resource. */
export function hasLostStep(reason: Reason, context: Planning, { step, stack }: PreparedStep): boolean {
  const owned = context.ownership.entryOf(step.address, stack);
  if (owned === null || !isOfProtection(reason) || !isConverging(context.prepared)) return false;
  return isProtected(reason.protection ?? protectionOf(context.ownership, owned)) && wayToKeep(context, owned) === null;
}

/** The hint for a resource that `unprotect` can't free while the plan creates another of its kind. Else null. */
function wayAfterCreate({ awaitsCreate }: AdvisedReason, { step }: PreparedStep): string | null {
  if (awaitsCreate === undefined) return null;
  return awaitsCreate === 'listed'
    ? 'Its entry under unprotect waits only for that create, so the next plan deletes it, with its data. To keep it, remove the entry.'
    : `${wayWithoutBlock(step.address, step.source.file)} That takes a plan which creates no other of its kind.`;
}

/** A sentence for each obstacle that would still stop the delete once `reason` has ended. Each starts with a blank. */
export function furtherGuards({ further = [] }: Reason, { ownership }: Planning, item: PreparedStep): Hint {
  const { held } = item;
  const ofReasons = further.map(({ kind, why, isIndirect }) => {
    if (kind === 'found') return ' It existed before this stack, so also pass --include-found.';
    if (isIndirect) return ' It also stays as long as its account or its container is kept.';
    return sentence` It is also ${phraseSentence(why)}.${kind === 'needed' ? ' End that use first.' : ''}`;
  });
  const isNotEnforced = held?.reason === 'report' || held?.reason === 'adopt';
  return joinHints(
    [...ofReasons, emptyingHint(ownership, item), isNotEnforced ? ' A delete also needs reconcile: enforce.' : ''],
    '',
  );
}

/**
 * Says whether the delete needs an empty resource, or takes its contents along. It starts with a blank, and is empty
 * for a kind whose contents never stop its delete.
 */
export function emptyingHint(ownership: Ownership, item: PreparedStep): string {
  const { spec, declaration } = item;
  const urn = declaration.urn ?? '';
  if (!ownership.hasTrait(spec, 'mustBeEmpty') || ownership.isDisposable(urn)) return '';
  return goesOnlyIfEmpty(ownership, item)
    ? ' The cloud deletes it only if it is empty.'
    : ' Its step has options that also delete all its contents, even those that no step declares.';
}

/** The hint that the reason or its obstacle brings along. Undefined if it has none. */
function ownHint(reason: AdvisedReason, context: Planning, item: PreparedStep): Hint | undefined {
  // Its own `protect: false` would not free it.
  if (reason.kind === 'contained' && reason.further?.every(({ isIndirect }) => isIndirect))
    return advice`It is deleted together with the protected resource that keeps it.${wayToLeave(reason, context, item)}`;
  const { kind, hint = reason.obstacle && hintToUnprotect(reason, context, item) } = reason;
  return hint !== undefined && (kind === 'protected' || kind === 'contained')
    ? advice`${hint}${afterProtection(reason, context, item)}`
    : hint;
}

/** The sentences that follow the advice on ending a protection: further obstacles, and how to keep the resource. */
function afterProtection(reason: Reason, context: Planning, item: PreparedStep): Hint {
  return advice`${furtherGuards(reason, context, item)}${wayToLeave(reason, context, item)}`;
}

/** The sentence that advises `forget`, starting with a blank. Empty if the better remedy is to put the step back. */
function wayToLeave(reason: Reason, context: Planning, item: PreparedStep): Hint {
  const isFound = [reason, ...(reason.further ?? [])].some(({ kind }) => kind === 'found');
  return !isFound && hasLostStep(reason, context, item)
    ? ''
    : advice` To keep it unmanaged: ${infra('forget', item.step.address)}`;
}

const LIST_IT = 'list its URN under unprotect';

/** The way past a protection that consent ends. Null for any other reason. */
export function wayByConsent(reason: Reason, context: Planning, item: PreparedStep): Hint | null {
  const { kind, further = [], withConsent, nameToCheck } = reason;
  if (withConsent === undefined) return null;
  if (withConsent.kind === 'follows')
    return 'It is deleted too, once you add the unprotect block that this plan prints.';
  if (withConsent.kind === 'follows_withheld')
    return 'It is deleted together with the protected resource that keeps it.';
  const guards = furtherGuards(reason, context, item);
  const loss = goesOnlyIfEmpty(context.ownership, item) ? '' : `; you lose ${item.spec.words?.loss ?? 'its data'}`;
  if (withConsent.kind === 'withheld') {
    const other = nameToCheck === undefined ? ' The database or secret that keeps it needs an entry too.' : '';
    return sentence`${wayWithoutBlock(withConsent.offer.urn, withConsent.offer.file)}${other}${guards}`;
  }
  if (withConsent.kind === 'offered')
    return sentence`To delete it, ${LIST_IT} in ${withConsent.offer.file}, as the end of this plan shows${loss}.${guards}`;
  if (kind !== 'protected') return null;
  const { reason: next } = withConsent;
  const isTold = further.some((one) => one.kind === next.kind);
  const { address, source } = item.step;
  const rest = isTold ? '' : sentence`Its protection is not all that keeps it: ${phraseSentence(next.why)}. `;
  const lead = isTold ? 'To delete it' : 'Once that has ended';
  const way = nameToCheck === undefined ? `${lead}, ${LIST_IT}${loss}.` : wayWithoutBlock(address, source.file);
  return sentence`${rest}${way}${guards}`;
}

/**
 * Advises an entry of `unprotect` where the plan prints no block to paste. The URN is plain text, because a report
 * would shorten a mention to kind and name.
 */
function wayWithoutBlock(entry: string, file: string): string {
  return `Its URN is ${entry} and an entry for it under unprotect in ${file} would delete its data.`;
}

function isOfProtection({ kind, why }: Reason): boolean {
  return kind === 'protected' || kind === 'contained' || mentions(why, 'takes_protected_along');
}

/**
 * The hint for a protected resource that a step may still be meant for: first how to keep it, then how to delete it
 * without unprotecting that step. Null if there is no such step.
 */
function wayForFormer(reason: AdvisedReason, context: Planning, item: PreparedStep): Hint | null {
  const { ownership } = context;
  const owned = ownership.entryOf(item.step.address, item.stack);
  if (!isOfProtection(reason) || owned === null) return null;
  const keep = wayToKeep(context, owned);
  if (keep === null) return null;
  const use = formerUseOf(context, owned);
  const remove =
    (reason.awaitsCreate === 'listed' ? wayAfterCreate(reason, item) : null) ??
    wayByConsent(reason, context, item) ??
    (use === undefined ? wayToDeleteFormer(reason, context, item, owned) : wayToMoveData(context, owned, use));
  return advice`${keep} ${remove}`;
}

/** Advises using a shipped module a second time, to reach its old resources. Nobody can declare those one by one. */
function wayToMoveData(context: Planning, owned: Owned, use: string): Hint {
  const copy = furtherStep({ ...stepOfOwned(context, owned), address: use });
  return sentence`To move their data, add the former step again as ${copy.address}, and remove it when you are done.${wordSharing(placeReturn(context, copy))}`;
}

function wayToDeleteFormer(reason: Reason, context: Planning, item: PreparedStep, owned: Owned): Hint {
  const { ownership } = context;
  const protection = protectionOf(ownership, owned);
  const { guard } = protection;
  const id = item.catalogue.labels === null ? '' : ' its former folder and logical_id';
  if (reason.kind !== 'needed' && takesWord(protection, 'prune', 'unprotect') && ownership.holdsData(owned))
    return `To move its data or delete it, declare it in a further step${id && ` with${id}`}, and apply. Once you remove that step, the plan shows how to delete it.`;
  if (reason.kind === 'needed')
    return sentence`${hintToUnprotect(reason, context, item)}${furtherGuards(reason, context, item)}`;
  const step = stepOfOwned(context, owned);
  const { hint } = lift(
    context,
    { way: 'prune', owned, item },
    { owned, guard, release: true },
    step.isFurther ? step : furtherStep(step),
  );
  return sentence`${hint}${id && ` That step needs${id}.`}${furtherGuards(reason, context, item)}`;
}

function hintToDelete(reason: Reason, context: Planning, item: PreparedStep): Hint | undefined {
  const { kind, why } = reason;
  const { step, catalogue, declaration } = item;
  if (why.key === 'several_servers') return NAME_SERVER;
  const pastDefault = wayPastDefault(why, context, item);
  const owned = context.ownership.entryOf(step.address, item.stack);
  // The stack did not make it, so the way that deletes nothing comes first.
  if (pastDefault !== undefined && owned && wasTakenOver(owned) && !hasLostStep(reason, context, item))
    return advice`To keep it unmanaged: \`${infra('forget', step.address)}\`. ${pastDefault}${furtherGuards(reason, context, item)}`;
  if (pastDefault !== undefined) return advice`${pastDefault}${afterProtection(reason, context, item)}`;
  if (mentions(why, 'user_deferred')) return AFTER_DEFERRAL;
  const rollout = endOfRollout(why);
  if (rollout !== null) return `${rollout} Then prune again.`;
  if (mentions(why, 'user_until_update')) return endOfLag(why, infra('plan', PLAYBOOK, '--prune'));
  if (kind === 'needed') return hintToEndNeed(reason, context, item);
  if (why.key === 'lacks_delete') return advice`To keep it unmanaged: ${infra('forget', step.address)}`;
  if (why.key === 'built_in_part' && catalogue.traitsOf(item.spec.resourceType).canDeleteBuiltIn)
    return advice`To delete it, write a delete step. To keep it unmanaged: ${infra('forget', step.address)}`;
  if (why.key === 'built_in_part' || (kind === 'found' && catalogue.deletion.lacksDelete(declaration)))
    return advice`The cloud has no way to delete it. To keep it unmanaged: ${infra('forget', step.address)}`;
  if (kind === 'protected' || kind === 'contained')
    return advice`${hintToUnprotect(reason, context, item)}${afterProtection(reason, context, item)}`;
  if (kind === 'found')
    return advice`To keep it unmanaged: \`${infra('forget', step.address)}\`. Pass --include-found to delete it.${furtherGuards(reason, context, item)}`;
  return kind === 'part' ? 'It is deleted with its container, once no other resource needs that.' : undefined;
}

/** For a resource that is held only because neither a flag nor a key has asked for its prune. */
function wayPastDefault({ key }: Phrase, { ports }: Planning, { stack, step }: PreparedStep): Hint | undefined {
  if (key === 'leftover') return `To delete it, plan with --prune, or list ${step.address} under unprotect.`;
  if (key === 'first_apply') return 'Apply this plan. The next one deletes it, because unprotect lists it.';
  if (key === 'not_enforcing') return 'To delete it, plan with --prune.';
  if (key === 'broken_playbook') return 'To delete it, fix that playbook.';
  if (key !== 'unseen_playbook') return undefined;
  return advice`To delete it, list that playbook too: ${listingWords(ports.listings?.of(stack) ?? NO_LISTING, ITS_FILE)}.`;
}

function hintToEndNeed({ why, user }: Reason, context: Planning, { step }: PreparedStep): Hint {
  const way = user ? endOfUse(context, user) : 'Change or prune the resource that needs it; with --target, name both.';
  const together = user && mentions(why, 'user_not_pruned') ? ' With --target, name both.' : '';
  const clearing = mentions(why, 'user_by_live_value') ? ` ${CLEAR_FIELD}` : '';
  const lasting = user && context.ownership.catalogues.get(user.provider)?.traitsOf(user.resourceType).lastingUses;
  return advice`${way}${together}${clearing}${clearing && lasting ? ` ${lasting}` : ''} To keep this resource unmanaged: ${infra('forget', step.address)}`;
}

function hintToUnprotect(reason: Reason, context: Planning, item: PreparedStep): Hint {
  const { isFromLog, ephemeralStack } = context.prepared.playbook;
  const owned = context.ownership.entryOf(item.step.address, item.stack);
  const relisting = isFromLog &&
    ephemeralStack === undefined && { lead: 'To delete it, list the stack in infra.yaml again, ' };
  return (owned && wayPast(context, reason, { way: 'prune', owned, item, ...relisting })?.hint) ?? '';
}

/**
 * A sentence that says why a resource of an ephemeral stack has its default protection after all, such as "the stack
 * adopted it", since users expect such a stack to delete its data. Empty for any other stack, and if the log has
 * `protect: true` for the resource.
 */
function whyNotDisposable(ownership: Ownership, { stack, step: { address } }: PreparedStep): string {
  const isEphemeral = stack !== null && ownership.model.isEphemeral?.(stack) === true;
  const why = isEphemeral && !appliedProtect(ownership, address) ? ownership.whyLasting(address, stack) : null;
  return why === null ? '' : ` It is not deleted as ephemeral, because ${why}.`;
}
