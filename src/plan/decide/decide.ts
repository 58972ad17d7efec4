import { advice, type Hint, hinted, hintOf, infra, joinHints, quoteArgument, SOME_URN } from '../../core/advice.ts';
import type { Diff } from '../../core/changes/change.ts';
import { driftFrom } from '../../core/changes/diff.ts';
import { type Code, type Diagnostic, diagnostic, hasErrors, isError } from '../../core/diagnostics.ts';
import type { ComparedObservation, ComparedResource } from '../../core/steps/resource.ts';
import { displayObject, isJsonObject, jsonEquals } from '../../core/values/value.ts';
import { rivalsOf, twoOwnersWarning } from '../../ownership/claims.ts';
import { hasOtherMark } from '../../ownership/identity.ts';
import type { PlanContext } from '../context.ts';
import { guardDeletion } from '../deletion/deletion-guards.ts';
import { adviseBoth, warmUpOf } from '../deletion/warm-up.ts';
import { changesToAccept, valuesToAccept } from '../facts/baselines.ts';
import { editedDesired, isAdopted, newestEntry, otherClaims, ownEntry, owningStacks } from '../facts/step-facts.ts';
import type { IntendedVerdict, PreparedStep } from '../prepare/link.ts';
import { isNamed, type Prepared } from '../prepare/prepare.ts';
import type { ObservedStep, StepRun } from '../step-run.ts';
import { stableResults } from './late-results.ts';
import { namesakeWarning } from './namesakes.ts';
import {
  blockOnOtherOperation,
  type IntentEvidence,
  isMadeAgain,
  noteOpenIntent,
  settleIntent,
  unsettledIntent,
} from './open-intents.ts';

type Failure = NonNullable<ComparedResource['failure']>;

/** Decides a step's change from the live resource and the log. */
export function decideStep(context: PlanContext, run: StepRun, evidence: IntentEvidence): void {
  const { prepared, openIntents, ownershipAfter, logGap } = context;
  const { item } = run;
  const { seen } = evidence;
  run.observation = seen;
  const open = openIntents.get(run.urn ?? '');
  if (open !== undefined) run.settlement ??= settleIntent(run, open, evidence);
  if (run.settlement !== null) run.ownership = ownershipAfter(run.settlement);
  const unsettled = unsettledIntent(run);
  if (unsettled !== null) {
    run.block(unsettled);
    return;
  }

  const { takeOver } = prepared.options;
  if (takeOver !== null && run.kind === 'ensure')
    run.takenClaims = otherClaims(run).filter(({ stack }) => stack === takeOver);
  if (item.verdict?.kind === 'unowned') decideUnowned(run, seen, item.verdict);
  else if (run.kind === 'delete' && isMadeAgain(run, seen)) leaveSuccessor(run);
  else if (run.kind === 'delete') decideDelete(prepared, run, seen);
  else if (item.reconcile === 'adopt') decideAdopt(prepared, run, seen);
  else decideEnsure(run, seen);

  blockOnOtherOperation(run);
  noteOpenIntent(run);
  if (run.change === 'delete') guardDeletion(run, logGap);
  // A report with nothing to report is not held. A dry run always is.
  if (run.change === 'none' && item.step.dryRun !== true) run.held = null;
  publishLive(run);
  if (run.change === 'update' && context.olderLateValues === undefined)
    run.result = { ...run.result, stable: stableResults(run) };
}

/** Compares an ensure or delete step with the live resource, whoever owns it. */
export function compareWithLive(run: StepRun, seen: ComparedObservation): void {
  run.present = presence(seen);
  if (seen.kind === 'unreadable') run.block(seen.why);
  else if (run.kind === 'delete') compareForDelete(run, seen);
  else if (seen.kind === 'present') decideUpdate(run, seen);
  else if (seen.uncreatable !== undefined) run.block(seen.uncreatable);
  else if (seen.kind === 'absent') run.decide('create', ...(seen.warnings ?? []));
  else run.decide('create', notVisible(seen.why, 'That is normal before a first apply. The create shows which it is.'));
}

function presence(seen: ComparedObservation): StepRun['present'] {
  if (seen.kind === 'present') return !seen.softDeleted;
  return seen.kind === 'absent' ? false : 'unknown';
}

function decideUpdate(run: StepRun, live: ComparedResource): void {
  const { options } = run.item.declaration;
  // A soft-deleted resource still holds its name.
  run.present = true;
  if (live.softDeleted && options['undelete'] !== true) {
    const why = softDeleted('PENDING_DELETION', live, "Its name can't be used for a new one until then.");
    run.block(why, ...live.warnings);
    return;
  }
  const { kind: change, diff, refusal } = live.change;
  run.diff = diff;
  if (live.softDeleted) run.decide('undelete', ...live.warnings);
  else if (change !== 'none' && hasErrors(live.blockers)) run.block(...live.blockers.filter(isError), ...live.warnings);
  else if (refusal !== null) run.block(refusal, ...live.warnings);
  else run.decide(live.restart === 'interrupted' ? 'update' : change, ...live.warnings);
  if (run.change === 'blocked' && live.change.fixed.length > 0) offerReplacement(run);
  if (run.change === 'none' && live.failure !== undefined) decideFailed(run, live.failure, live.warnings);
  else if (run.change === 'update' && live.failure?.isRepairable === false)
    run.diagnostics = run.diagnostics.map(withWayOut);
}

/** An update may repair a failed resource, so it is tried. But the cloud may refuse it every time. */
function withWayOut(found: Diagnostic): Diagnostic {
  if (found.code !== 'FAILED_STATE') return found;
  const hint = 'If the cloud refuses the update, declare the live values. The plan then says how to replace it.';
  return { ...found, ...hinted(joinHints([hintOf(found) ?? '', hint], ' ')) };
}

/** A resource whose fields are as declared, and that does not work. */
function decideFailed(run: StepRun, { reason, isRepairable }: Failure, warnings: readonly Diagnostic[]): void {
  const others = warnings.filter(({ code }) => code !== 'FAILED_STATE');
  if (isRepairable) {
    const hint = "If that fails too, look at the resource's logs.";
    run.decide('update', diagnostic('FAILED_STATE', `${reason} The update deploys it again.`, { hint }), ...others);
  } else if (run.item.reconcile !== 'report') {
    const hint = advice`${wayOutOfFailure(run)} To apply the steps that need it meanwhile, give it reconcile: report.`;
    run.block(diagnostic('FAILED_STATE', `${reason} No update repairs that.`, { hint, severity: 'error' }), ...others);
  }
}

/** A failed resource may take no update, so nothing can turn its deletion protection off. */
function wayOutOfFailure({ ownership, item, live, address, urn }: StepRun): Hint {
  if (live?.insteadOfReplacement !== undefined)
    return `Mend it with the cloud's own tools. ${live.insteadOfReplacement}`;
  const guard = ownership.guardOf(item.spec, live?.resource);
  if (guard === null)
    return `Mend it with the cloud's own tools, or plan with --replace ${quoteArgument(address)} (apply protect: false first if it holds data).`;
  return advice`It can't be replaced while ${guard} is on, and the cloud may refuse to turn that off now. Give the resource another name and apply that. Then have the failed one deleted in the cloud, and give it up: \`${infra('forget', urn ?? SOME_URN)}\`.`;
}

/** The resource of a stopped container can't be read. If the playbook asks nothing new of it, other steps go on. */
function presumeUnchanged(run: StepRun, seen: ComparedObservation): void {
  if (seen.kind !== 'unreadable' || seen.presumed === undefined) return;
  const isAsApplied = run.owned?.stack === run.stack && jsonEquals(run.recorded, displayObject(run.desired));
  if (!isAsApplied) return;
  const detail = `It was not checked, and is taken to be as last applied. ${seen.why.detail}`;
  run.decide('none', { ...seen.why, severity: 'warning', detail, hint: null });
  run.publish(seen.presumed);
}

/** A change that infra merely has no method for comes with a hint of its own, which stays. */
function offerReplacement(run: StepRun): void {
  const offer = `Keep the live value, or plan with --replace ${quoteArgument(run.address)} to delete the resource and create it again.`;
  const warmUp = warmUpOf(run);
  const replacing = warmUp === null ? offer : `${offer} ${warmUp.reason} ${adviseBoth(warmUp)}`;
  const instead = run.live?.insteadOfReplacement;
  const hint = instead === undefined ? replacing : `Keep the live value. ${instead}`;
  const isOfFixedField = (found: Diagnostic) => found.code === 'UNSUPPORTED' && isError(found) && found.hint === null;
  run.diagnostics = run.diagnostics.map((found) => (isOfFixedField(found) ? { ...found, hint } : found));
}

function compareForDelete(run: StepRun, seen: ComparedObservation): void {
  if (seen.kind === 'present' && run.present === true) {
    const outside = liveOutsideGuard(run.item, seen);
    const found = outside.length > 0 ? outside : [...seen.blockers, ...seen.warnings];
    run.decide(hasErrors(found) ? 'blocked' : 'delete', ...found);
  } else if (seen.kind === 'not_visible' && !run.ownership.model.tombstones.has(run.urn ?? '')) {
    run.block({ ...seen.why, hint: seen.why.hint ?? "It may be someone else's. infra deletes only what it can read." });
  } else run.decide('none');
}

/** A delete step names only the identity, so the guard checks the live fields. apply/guard.ts checks the ancestry. */
function liveOutsideGuard({ step, catalogue, declaration }: PreparedStep, live: ComparedResource): Diagnostic[] {
  if (step.guard === null) return [];
  const guard = { ...step.guard, requireOrg: null, requireOrgDisplayName: null };
  return catalogue
    .checkGuard(guard, declaration, live.change.normalized)
    .map(({ code, detail, hint }) => diagnostic(code, detail, { hint: hint ?? null }));
}

function decideEnsure(run: StepRun, seen: ComparedObservation): void {
  compareWithLive(run, seen);
  presumeUnchanged(run, seen);
  const namesake = namesakeWarning(run);
  if (namesake !== null) run.note(namesake);
  const other = otherClaims(run).find((claim) => !run.takenClaims.includes(claim));
  if (other !== undefined) run.note(twoOwnersWarning(other.stack, run.item.spec.isGrant === true));
}

function leaveSuccessor(run: StepRun): void {
  const detail = 'an earlier run has deleted it; its name now belongs to a new resource, which is left alone.';
  run.present = false;
  run.decide('none', diagnostic('NAMESAKE', detail, { severity: 'warning' }));
}

function decideDelete({ verb, options }: Prepared, run: StepRun, seen: ComparedObservation): void {
  // Under exec, the step's own digest names the live id, so whoever confirms it has seen a namesake with another id.
  const namesake = verb === 'exec' && !hasOtherMark(run.owned, seen) ? null : namesakeWarning(run);
  if (namesake !== null) {
    const hint = advice`To delete the new resource, give up the old one first: ${infra('forget', run.urn ?? SOME_URN)}`;
    run.present = verb !== 'destroy' && !run.item.isPruned;
    if (run.present) run.block({ ...namesake, severity: 'error', ...hinted(hint) });
    else run.decide('none', namesake);
    return;
  }
  compareWithLive(run, seen);
  const owners = owningStacks(run);
  const entry = run.ownership.entryOf(run.urn ?? '', run.stack);
  const rivals = entry === null ? [] : rivalsOf(run.ownership, entry).map(({ stack }) => stack);
  const others = [...(owners.includes(run.stack) ? [] : owners), ...rivals];
  const other = others.find((stack) => stack !== options.takeOver && stack !== run.stack);
  if (run.change !== 'delete' || other === undefined) return;
  const hint = advice`Delete it in that stack, or give it up there (${infra('forget')}). --take-over ${quoteArgument(other)} deletes it from here.`;
  const detail = `stack ${JSON.stringify(other)} owns it, so this one does not delete it.`;
  run.block(diagnostic('NOT_OURS', detail, { hint }));
}

/** Clouds answer a read of a deleted resource with one of these. */
const DENIED: ReadonlySet<string> = new Set(['PERMISSION_DENIED', 'NOT_FOUND', 'NOT_VISIBLE']);

/** `destroy` meets a declared resource that the stack does not own: fine if it is absent, blocked if it exists. */
function decideUnowned(
  run: StepRun,
  seen: ComparedObservation,
  { why, wasOurs }: IntendedVerdict & { kind: 'unowned' },
): void {
  run.present = presence(seen);
  if (run.present === true) run.block(why);
  else if (seen.kind === 'unreadable' && !(wasOurs && DENIED.has(seen.why.code))) run.block(seen.why);
  else if (seen.kind === 'not_visible' && !wasOurs)
    run.decide('none', notVisible(seen.why, 'The log does not show that this stack made it, so it is left alone.'));
  else run.decide('none');
}

function decideAdopt(prepared: Prepared, run: StepRun, seen: ComparedObservation): void {
  const { item } = run;
  const other = owningStacks(run).find((stack) => stack !== run.stack && stack !== prepared.options.takeOver);
  run.present = presence(seen);
  if (seen.kind === 'unreadable' || seen.kind === 'not_visible') run.block(seen.why);
  else if (seen.kind === 'absent' || run.present === false) {
    const absent =
      seen.kind === 'absent' ? NOTHING_TO_ADOPT : softDeleted('ADOPT_ABSENT', seen, "It can't be adopted.");
    // When `infra adopt` offers many resources, an absent one does not stop the others.
    if (prepared.verb === 'adopt' && !isOnlyTarget(prepared, item))
      run.decide('none', { ...absent, severity: 'warning' });
    else run.block(absent);
  } else if (other !== undefined) {
    const detail = `stack ${JSON.stringify(other)} owns it. Pass --take-over ${quoteArgument(other)} to take it over.`;
    run.block(diagnostic('NOT_OURS', detail));
  } else if (prepared.options.baseline === true) decideBaseline(run);
  else decideAcceptance(prepared, run, seen);
}

/** Adopts the live values, unless the log has them already. */
function decideAcceptance(prepared: Prepared, run: StepRun, seen: ComparedResource): void {
  run.diff = diffToAdopt(run, seen);
  if (prepared.options.editedFiles !== undefined) run.edited = editedDesired(run);
  const isRecorded = isAdopted(run) && run.takenClaims.length === 0;
  const fields = changesToAccept(run, newestEntry(run));
  if (fields.length > 0) run.acceptance = { of: isRecorded ? 'changes' : 'resource', fields };
  // An exec step keeps its change, so that its `confirm` still matches when it runs again.
  const isDone = isRecorded && fields.length === 0 && prepared.verb !== 'exec';
  run.decide(isDone ? 'none' : 'adopt', ...seen.warnings);
}

/** `adopt --baseline` touches only the stack's own resources that have none, and accepts no declared field. */
function decideBaseline(run: StepRun): void {
  const ours = ownEntry(run);
  const fields = ours && valuesToAccept(run, ours);
  run.acceptance = fields && { of: 'baseline', fields };
  run.decide(fields === null ? 'none' : 'adopt');
}

/** The declared fields in which the live resource differs. `known_desired` stands in for the declaration. */
function diffToAdopt({ item, desired, recorded }: ObservedStep, live: ComparedResource): Diff {
  if (item.step.knownDesired !== null && isJsonObject(recorded))
    return driftFrom(recorded, live, item.declaration.fields);
  return Object.fromEntries(Object.entries(live.change.diff).filter(([field]) => field in desired));
}

function isOnlyTarget({ steps, options: { targets } }: Prepared, item: PreparedStep): boolean {
  const isTarget = (other: PreparedStep) => targets.some((word) => isNamed(other, word));
  return steps.size === 1 || (isTarget(item) && [...steps.values()].filter(isTarget).length === 1);
}

/** Other steps see all of a resource that stays as it is, and only the identifiers of one that will change. */
function publishLive(run: StepRun): void {
  const { live, change } = run;
  if (live === null || change === 'blocked' || change === 'delete') return;
  if (change === 'none' || change === 'adopt') run.publish(live.resource);
  else {
    const { identifiers = ['name', 'id'] } = run.item.catalogue;
    const fields = Object.entries(isJsonObject(live.resource) ? live.resource : {});
    run.publish(Object.fromEntries(fields.filter(([key]) => identifiers.includes(key))), false);
  }
}

const NOTHING_TO_ADOPT = diagnostic(
  'ADOPT_ABSENT',
  'it does not exist, so there is nothing to adopt. Create it with reconcile: enforce, or correct the step.',
);

function notVisible({ retryable }: Diagnostic, consequence: string): Diagnostic {
  const detail = `It does not exist, or this identity may not see it: the cloud answers both alike. ${consequence}`;
  return diagnostic('NOT_VISIBLE', detail, { severity: 'note', retryable });
}

function softDeleted(code: Code, { purgeTime }: ComparedResource, consequence: string): Diagnostic {
  const when = purgeTime === null ? 'within about 30 days' : `on ${purgeTime}`;
  const hint = "Set undelete: true in the step's input, under reconcile: enforce, to restore it.";
  return diagnostic(code, `it was deleted and will be purged ${when}. ${consequence}`, { hint });
}
