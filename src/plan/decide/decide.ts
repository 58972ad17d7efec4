// The only file that sets a step's decision: its change, its hold, its block, and the requests and facts that follow.
// Other files find the reasons and return them as data. `StepRun` has those fields read-only for them.

import { advice, type Hint, hinted, hintOf, infra, joinHints, quoteArgument, SOME_URN } from '../../core/advice.ts';
import type { Diff } from '../../core/changes/change.ts';
import { driftFrom } from '../../core/changes/diff.ts';
import { blockedBy, type Code, type Diagnostic, diagnostic, hasErrors, isError } from '../../core/diagnostics.ts';
import type { ChangeKind } from '../../core/documents/plan.ts';
import { claimsOn } from '../../core/log/fold.ts';
import { type Phrase, phraseText } from '../../core/steps/phrases.ts';
import { type Readiness, readinessWarnings } from '../../core/steps/readiness.ts';
import type { ComparedObservation, ComparedResource } from '../../core/steps/resource.ts';
import { displayObject, isJsonObject, jsonEquals } from '../../core/values/value.ts';
import { coOwnersOf, sharingNote, twoOwnersWarning } from '../../ownership/claims.ts';
import { hasOtherMark } from '../../ownership/identity.ts';
import type { OpenedProvider } from '../../providers/lifecycle-provider.ts';
import type { PlanContext } from '../context.ts';
import { whyDeleteIsHeld, whyTakesLogAlong } from '../deletion/deletion-guards.ts';
import { refusedByLogGap } from '../deletion/log-gap.ts';
import { whyOccupied } from '../deletion/occupants.ts';
import { adviseBoth, warmUpOf } from '../deletion/warm-up.ts';
import { whyTouchesOtherStack } from '../ephemeral.ts';
import { changesToAccept, valuesToAccept } from '../facts/baselines.ts';
import { isInEphemeralStack } from '../facts/creation.ts';
import { newestEntry, otherClaims, ownEntry, owningStacks } from '../facts/log-entries.ts';
import { editedDesired, factsWithoutWrite, isAdopted, recordKind } from '../facts/step-facts.ts';
import type { IntentEvidence } from '../intents/evidence.ts';
import { forSender, noteOpenIntent, unsettledIntent, whyOnlyFound, whyOtherOperation } from '../intents/messages.ts';
import { isMadeAgain, settleIntent } from '../intents/settlement.ts';
import { awaitedOffer, claimsToTake } from '../moved-steps.ts';
import type { VerbOptions } from '../ports.ts';
import type { IntendedVerdict, PreparedStep } from '../prepare/link.ts';
import type { Prepared } from '../prepare/prepare.ts';
import { NO_RESULT } from '../prepare/references.ts';
import { isNamed } from '../prepare/selection.ts';
import type { Deciding, ObservedStep, StepRun } from '../step-run.ts';
import { claimsOnContents, whyNotExclusive } from '../wall.ts';
import { blockingDependency, whyAfterFailedExecution, whyStopped } from './dependencies.ts';
import { orderOldKeys } from './key-users.ts';
import { publishKey, trackSettledKey, whyKeyIsUnsafe } from './keys.ts';
import { stableResults, unreadIdentity } from './late-results.ts';
import { namesakeOfGone, namesakeWarning } from './namesakes.ts';
import { type Reading, type Unusable, wayToRead } from './observe.ts';
import { judgeByOtherPlaybooks } from './other-playbooks.ts';
import { requestsOf } from './requests.ts';
import { secretNotes } from './secret-notes.ts';
import { unmetCondition } from './until.ts';

/** The result of checking a replacement: the planned delete of the old resource, or the errors that forbid it. */
export type Replacement = { readonly deletion: StepRun } | { readonly obstacles: readonly Diagnostic[] };

/** A new decision for a step that is planned already, from a check that needs the plans of all steps. */
export interface Revision {
  readonly run: StepRun;
  readonly change: 'blocked' | 'unknown';
  readonly diagnostics: readonly Diagnostic[];
}

/** Decides a step's change from the result of its read and from the log. Throws DiagnosticError. */
export async function decideStep(context: PlanContext, run: Deciding, reading: Reading): Promise<void> {
  switch (reading.kind) {
    case 'observed':
      await decideFromEvidence(context, run, reading.evidence);
      return run.item.verdict === null ? await guardWrite(context, run) : passBlockOn(run);
    case 'judged':
      await followVerdict(context, run, reading.opened);
      return passBlockOn(run);
    case 'unusable':
      return decideWithoutProvider(run, reading);
    case 'refused':
      return block(run, ...reading.why);
    case 'auth_rejected':
      return decide(run, 'unknown', reading.why);
    case 'awaits_auth':
      return holdForAuth(run);
    case 'awaits_unknown':
      return;
    case 'awaits_identity':
      if (run.item.held === null) return block(run, unreadIdentity(run.item));
      return run.note({ ...unreadIdentity(run.item), severity: 'note' });
    case 'names_nobody':
      run.present = true;
      decide(run, 'none');
      return releaseIdleHold(run);
    case 'answered':
      run.present = true;
      decide(run, 'read');
      return run.publish(reading.resource);
    case 'deferred':
      if (reading.stable !== undefined) run.result = { ...NO_RESULT, stable: reading.stable };
      return decide(run, 'read');
    case 'nothing_to_read':
      run.present = false;
      return decide(run, 'none');
    default:
      reading satisfies never;
  }
}

/** Turns a planned step into a replacement, or blocks the step if its resource can't be replaced. */
export function decideReplacement(run: Deciding, replacement: Replacement, options: VerbOptions): void {
  dropWork(run);
  if ('obstacles' in replacement) block(run, ...replacement.obstacles);
  else {
    decide(run, 'replace', ...replacement.deletion.diagnostics, ...secretNotes(run.item.step));
    run.deletion = replacement.deletion;
    run.held = run.item.held;
  }
  planRequests(run, options);
}

/** Overrules the decisions of planned steps. A step that becomes blocked loses its requests, facts and result. */
export function revise(revisions: readonly Revision[]): void {
  for (const revision of revisions) {
    const run: Deciding = revision.run;
    decide(run, revision.change, ...revision.diagnostics);
    if (revision.change === 'blocked') dropWork(run);
    else run.held = run.item.held;
  }
}

/** Why a planned removal must wait for a later run, and how to end that. */
export interface RemovalHold {
  readonly why: Phrase;
  readonly hint: Hint;
}

/** Holds removals that are planned already, for a reason that only the whole plan shows. */
export function holdRemovals(holds: ReadonlyMap<Deciding, RemovalHold>): void {
  for (const [run, { why, hint }] of holds) {
    const detail = `It stays: ${phraseText(why)}.`;
    const warning = run.item.isPruned
      ? diagnostic('NOT_PRUNED', detail, { hint })
      : blockedBy('still_needed', detail, { hint, severity: 'warning' });
    decide(run, 'delete', warning);
    dropWork(run);
    run.held = { reason: 'retained', why };
  }
}

/** Derives from a decided step the requests that the apply will send, and the facts that it records without a request. */
export function planWork(run: Deciding, options: VerbOptions): void {
  planRequests(run, options);
  run.facts = factsWithoutWrite(run);
  run.record = recordKind(run);
}

export function planRequests(run: Deciding, options: VerbOptions): void {
  run.requests = requestsOf(run, options);
}

/**
 * Clears what the step's earlier decision led to: its requests, its facts, the delete of a replacement, and its result.
 * Other steps can then no longer refer to this step's live values.
 */
function dropWork(run: Deciding): void {
  run.requests = [];
  run.facts = [];
  run.record = null;
  run.deletion = null;
  run.result = NO_RESULT;
}

/** Sets the step's change. The given diagnostics replace all that the step had before. */
function decide(run: Deciding, change: ChangeKind, ...diagnostics: readonly Diagnostic[]): void {
  run.change = change;
  run.diagnostics = diagnostics.map((found) => run.locate(found));
  if (change === 'blocked') run.held = null;
}

function block(run: Deciding, ...why: readonly Diagnostic[]): void {
  decide(run, 'blocked', ...why);
}

function blockIfAny(run: Deciding, why: readonly Diagnostic[]): void {
  if (why.length > 0) block(run, ...why);
}

/**
 * Clears the step's hold if its change is `none`, so that an unchanged step under `reconcile: report` is not shown as
 * held. A `dry_run` step stays held.
 */
function releaseIdleHold(run: Deciding): void {
  if (run.change === 'none' && run.item.step.dryRun !== true) run.held = null;
}

/** Holds a read step that can't be sent for lack of auth. Any other step is left as it is, with the change `unknown`. */
function holdForAuth(run: Deciding): void {
  if (run.kind !== 'read') return;
  decide(run, 'read');
  run.held ??= { reason: 'no_auth' };
}

/**
 * Decides a step that can't reach the cloud, because the plan is offline or the step's auth is unusable. A read step is
 * held. An ensure step stays `unknown`, and gets `why` as a diagnostic. A delete or an adoption is blocked, unless it
 * is held already: then it stays `unknown`.
 */
function decideWithoutProvider(run: Deciding, { why, isStated }: Unusable): void {
  if (run.kind === 'read') holdForAuth(run);
  else if (run.kind === 'ensure' && run.item.reconcile !== 'adopt') {
    run.note({ ...why, severity: why.code === 'UNSAFE_PATH' || isStated === true ? 'error' : 'note' });
  } else if (run.held === null) {
    const detail = `${run.kind === 'delete' ? 'a delete' : 'an adoption'} needs the live resource, which could not be read: ${why.detail}`;
    block(run, blockedBy('unreadable_resource', detail, { hint: wayToRead(why), severity: 'warning' }));
  }
}

/**
 * Decides a delete step that `destroy` or `--prune` has judged already, in `run.item.verdict`. A `blocked` verdict
 * blocks the step, and a resource that is `kept` shows as a `delete` that is held. The change is `none` if the resource
 * is gone, stays for another stack, or is deleted with its container.
 */
async function followVerdict(context: PlanContext, run: Deciding, opened: OpenedProvider): Promise<void> {
  const { verdict } = run.item;
  if (verdict?.kind === 'blocked') return block(run, verdict.why);
  if (verdict?.kind === 'kept' && verdict.why !== undefined) return decide(run, 'delete', verdict.why);
  decide(run, verdict?.kind === 'kept' ? 'delete' : 'none');
  if (verdict?.kind === 'gone') {
    run.present = false;
    const namesake = await namesakeOfGone(context, run);
    if (namesake !== null) run.note(namesake);
  }
  if (verdict?.kind === 'shared')
    run.note(diagnostic('OTHER_STACK', `It is not deleted: it is ${verdict.text}.`, { severity: 'note' }));
  noteOpenIntent(run);
  if (verdict?.kind === 'kept' && opened.kind === 'unusable') run.note({ ...opened.why, severity: 'error' });
}

/**
 * Blocks a step whose change is `none` if a step that it depends on is blocked. `destroy` and `--prune` need this to
 * pass a block along a chain of deletes: if delete A is blocked, and B waits for A but has nothing to do, then C, which
 * waits for B, must be blocked too.
 */
function passBlockOn(run: Deciding): void {
  const blocker = run.change === 'none' ? blockingDependency(run) : null;
  if (blocker !== null) block(run, blocker, ...run.diagnostics);
}

/**
 * Decides the change of an ensure or delete step from the read in `evidence`. If an earlier run left a request for the
 * resource without an outcome, it first works out whether that request took effect, and blocks the step if it can't go
 * on without knowing.
 */
async function decideFromEvidence(context: PlanContext, run: Deciding, evidence: IntentEvidence): Promise<void> {
  const { prepared, openIntents, ownershipAfter } = context;
  const { item } = run;
  const { seen } = evidence;
  const open = openIntents.get(run.urn ?? '');
  if (open !== undefined) run.settlement ??= settleIntent(run, open, evidence);
  if (run.settlement !== null) run.ownership = ownershipAfter(run.settlement);
  const unsettled = unsettledIntent(run);
  if (unsettled !== null) {
    block(run, forSender(run, unsettled));
    return;
  }

  run.takenClaims = claimsToTake(context, run);
  if (item.verdict?.kind === 'unowned') decideUnowned(run, seen, item.verdict);
  else if (run.kind === 'delete' && isMadeAgain(run, seen)) leaveNamesake(run);
  else if (run.kind === 'delete') decideDelete(prepared, run, seen);
  else if (item.reconcile === 'adopt') decideAdopt(prepared, run, seen);
  else decideEnsure(run, seen);

  blockIfAny(run, whyOtherOperation(run));
  blockIfAny(run, whyOnlyFound(run, prepared.options.includeFound));
  noteOpenIntent(run);
  if (run.change === 'delete') await guardDeletion(context, run);
  releaseIdleHold(run);
  await holdUntilOffered(context, run);
  publishLive(run);
  warnOfCondition(run);
  if (run.change === 'update' && context.olderLateValues === undefined)
    run.result = { ...run.result, stable: stableResults(run) };
}

async function holdUntilOffered(context: PlanContext, run: Deciding): Promise<void> {
  const awaited = await awaitedOffer(context, run);
  if (awaited === null) return;
  decide(run, run.change, awaited.warning, ...run.diagnostics.filter(({ code }) => code !== 'OTHER_STACK'));
  run.held = awaited.hold;
}

/** Warns if an unchanged step's `until` is false. Its resource may then get further members while the apply waits. */
function warnOfCondition(run: Deciding): void {
  const { live, item, dependencies } = run;
  if (item.step.until === undefined || run.kind !== 'ensure' || run.change !== 'none' || live === null) return;
  const results = (address: string) => dependencies.find((other) => other.address === address)?.result;
  const unmet = unmetCondition(item.step, live.resource, results);
  if (unmet === null) return;
  run.note(unmet);
  run.publish(live.resource, false);
}

/** Holds the delete of a resource that must stay. While part of the log is unreadable, any other delete is blocked. */
async function guardDeletion(context: PlanContext, run: Deciding): Promise<void> {
  const kept = await whyDeleteIsHeld(context, run);
  if (kept !== null) {
    decide(run, 'delete', kept.warning, ...run.diagnostics);
    run.held ??= kept.held;
  }
  if (run.held === null && context.logGap !== null) block(run, refusedByLogGap(context.logGap));
}

/**
 * Blocks a decided write that would do harm, or that the cloud would refuse. It checks for a write that would lose a
 * key's secret, reach from an ephemeral stack into another stack, delete the event log, delete a resource that still
 * has contents or users, or go into a container that this plan stops. It also sets the result of a step that writes a
 * key.
 */
async function guardWrite(context: PlanContext, run: Deciding): Promise<void> {
  blockIfAny(run, whyAfterFailedExecution(run));
  trackSettledKey(run);
  publishKey(run);
  blockIfAny(run, whyKeyIsUnsafe(context.prepared, run));
  blockIfAny(run, await orderOldKeys(context, run));
  run.otherContents = claimsOnContents(context, run);
  blockIfAny(run, whyTouchesOtherStack(run));
  if (context.ports.isExclusive) blockIfAny(run, whyNotExclusive(run, context.prepared.options.takeOver));
  blockIfAny(run, await whyTakesLogAlong(run, context.ports.log));
  const occupied = await whyOccupied(context, run);
  if (run.held !== null) for (const found of occupied) run.note({ ...found, severity: 'warning' });
  else if (hasErrors(occupied)) block(run, ...occupied);
  blockIfAny(run, await whyStopped(context, run));
  const foreign = await judgeByOtherPlaybooks(context, run);
  if (run.item.held === null && hasErrors(foreign)) block(run, ...foreign);
  else for (const found of foreign) run.note({ ...found, severity: 'warning' });
}

/**
 * Sets the change of an ensure or delete step by comparing the step with the read `seen`. It does not check which stack
 * owns the resource.
 */
export function compareWithLive(run: Deciding, seen: ComparedObservation): void {
  run.present = presence(seen);
  if (seen.kind === 'unreadable') block(run, seen.why);
  else if (run.kind === 'delete') compareForDelete(run, seen);
  else if (seen.kind === 'present') decideUpdate(run, seen);
  else if (seen.uncreatable !== undefined) block(run, seen.uncreatable);
  else if (seen.kind === 'absent') decide(run, 'create', ...(seen.warnings ?? []));
  else
    decide(run, 'create', notVisible(seen.why, 'That is normal before a first apply. The create shows which it is.'));
}

function presence(seen: ComparedObservation): StepRun['present'] {
  if (seen.kind === 'present') return !seen.softDeleted;
  return seen.kind === 'absent' ? false : 'unknown';
}

function decideUpdate(run: Deciding, live: ComparedResource): void {
  const { options } = run.item.declaration;
  // A soft-deleted resource counts as present here, because it still occupies its name.
  run.present = true;
  if (live.softDeleted && options['undelete'] !== true) {
    const why = softDeleted('PENDING_DELETION', live, "Its name can't be used for a new one until then.");
    block(run, why, ...live.warnings);
    return;
  }
  const { kind: change, diff, refusal } = live.change;
  run.diff = diff;
  if (live.softDeleted) decide(run, 'undelete', ...live.warnings);
  else if (change !== 'none' && hasErrors(live.blockers))
    block(run, ...live.blockers.filter(isError), ...live.warnings);
  else if (refusal !== null) block(run, refusal, ...live.warnings);
  else decide(run, live.restart === 'interrupted' ? 'update' : change, ...live.warnings);
  if (run.change === 'blocked' && live.change.fixed.length > 0) offerReplacement(run);
  const { failure } = live;
  if (failure === undefined) return;
  if (failure.isOfExecution) blockByExecution(run, failure);
  else if (run.change === 'none') decideFailedResource(run, failure, live.warnings);
  else if (run.change === 'update' && !failure.isRepairable) run.diagnostics = run.diagnostics.map(withWayOut);
}

/** No update may go out under the same token: it would hide the failure, and run nothing. */
function blockByExecution(run: Deciding, failure: Readiness): void {
  if (run.item.reconcile === 'report' || run.change === 'blocked') return;
  if (run.change === 'none') run.failedExecution = run.address;
  const errors = readinessWarnings(failure).map((warning) => ({ ...warning, severity: 'error' as const }));
  block(run, ...errors, ...run.diagnostics.filter(({ code }) => code !== 'FAILED_STATE'));
}

/**
 * If `found` is a `FAILED_STATE` warning, adds to its hint what to do if the cloud refuses the update. Returns any
 * other diagnostic unchanged. The plan tries the update because that may repair the failed resource, but the cloud may
 * refuse it every time.
 */
function withWayOut(found: Diagnostic): Diagnostic {
  if (found.code !== 'FAILED_STATE') return found;
  const hint = 'If the cloud refuses the update, declare the live values. The plan then says how to replace it.';
  return { ...found, ...hinted(joinHints([hintOf(found) ?? '', hint], ' ')) };
}

/**
 * Decides a step whose resource has all the declared values but is in a failed state. Plans an update if deploying
 * again can repair the resource. Otherwise blocks the step, unless the step only reports.
 */
function decideFailedResource(
  run: Deciding,
  { reason, isRepairable }: Readiness,
  warnings: readonly Diagnostic[],
): void {
  const others = warnings.filter(({ code }) => code !== 'FAILED_STATE');
  if (isRepairable) {
    const hint = "If that fails too, look at the resource's logs.";
    decide(run, 'update', diagnostic('FAILED_STATE', `${reason} The update deploys it again.`, { hint }), ...others);
  } else if (run.item.reconcile !== 'report') {
    const hint = advice`${wayOutOfFailure(run)} To apply the steps that need it meanwhile, give it reconcile: report.`;
    block(run, diagnostic('FAILED_STATE', `${reason} No update repairs that.`, { hint, severity: 'error' }), ...others);
  }
}

/**
 * The hint for a failed resource that no update repairs. It offers `--replace` only if the cloud's deletion protection
 * is off, because a failed resource may refuse the update that would turn the protection off.
 */
function wayOutOfFailure({ ownership, item, live, address, urn }: StepRun): Hint {
  if (live?.insteadOfReplacement !== undefined)
    return `Mend it with the cloud's own tools. ${live.insteadOfReplacement}`;
  const guard = ownership.guardOf(item.spec, live?.resource);
  if (guard === null)
    return `Mend it with the cloud's own tools, or plan with --replace ${quoteArgument(address)} (apply protect: false first if it holds data).`;
  return advice`It can't be replaced while ${guard} is on, and the cloud may refuse to turn that off now. Give the resource another name and apply that. Then have the failed one deleted in the cloud, and give it up: \`${infra('forget', urn ?? SOME_URN)}\`.`;
}

/**
 * Decides `none`, with a warning, for a resource that can't be read because its container is stopped, such as a
 * database in a stopped instance. It does so only if the step is unchanged since its last apply. The steps that depend
 * on it can then go on.
 */
function presumeUnchanged(run: Deciding, seen: ComparedObservation): void {
  if (seen.kind !== 'unreadable' || seen.presumed === undefined) return;
  const isAsApplied = run.owned?.stack === run.stack && jsonEquals(run.recorded, displayObject(run.desired));
  if (!isAsApplied) return;
  const detail = `It was not checked, and is taken to be as last applied. ${seen.why.detail}`;
  decide(run, 'none', { ...seen.why, severity: 'warning', detail, hint: null });
  run.publish(seen.presumed);
}

/**
 * Adds a hint to each of the step's errors about a field that can't be updated. The hint offers `--replace`, or gives
 * the provider's advice if the resource can't be deleted and created again. An error that has its own hint keeps it:
 * there the cloud could make the change, and only infra has no method for it.
 */
function offerReplacement(run: Deciding): void {
  const offer = `Keep the live value, or plan with --replace ${quoteArgument(run.address)} to delete the resource and create it again.`;
  const warmUp = warmUpOf(run);
  const replacing = warmUp === null ? offer : `${offer} ${warmUp.reason} ${adviseBoth(warmUp)}`;
  const instead = run.live?.insteadOfReplacement;
  const hint = instead === undefined ? replacing : `Keep the live value. ${instead}`;
  const isOfFixedField = (found: Diagnostic) => found.code === 'UNSUPPORTED' && isError(found) && found.hint === null;
  run.diagnostics = run.diagnostics.map((found) => (isOfFixedField(found) ? { ...found, hint } : found));
}

function compareForDelete(run: Deciding, seen: ComparedObservation): void {
  if (seen.kind === 'present' && run.present === true) {
    const outside = liveOutsideGuard(run.item, seen);
    const warnings = seen.warnings.filter(({ code }) => code !== 'OUT_OF_SERVICE');
    const found = outside.length > 0 ? outside : [...seen.blockers, ...warnings];
    decide(run, hasErrors(found) ? 'blocked' : 'delete', ...found);
  } else if (seen.kind === 'not_visible' && !run.ownership.model.tombstones.has(run.urn ?? '')) {
    block(run, {
      ...seen.why,
      hint: seen.why.hint ?? "It may be someone else's. infra deletes only what it can read.",
    });
  } else {
    // The other warnings about a missing resource concern its create.
    const warnings = seen.kind === 'absent' ? (seen.warnings ?? []) : [];
    decide(run, 'none', ...warnings.filter(({ code }) => code === 'ROLE_REMAINS'));
  }
}

/**
 * The errors for a live resource that the step's `guard` does not allow. Empty if the step has no guard. It checks the
 * fields of `live`, because a delete step declares only the resource's identity. The guard's organisation is not
 * checked here: apply/guard.ts does that.
 */
function liveOutsideGuard({ step, catalogue, declaration }: PreparedStep, live: ComparedResource): Diagnostic[] {
  if (step.guard === null) return [];
  const guard = { ...step.guard, requireOrg: null, requireOrgDisplayName: null };
  return catalogue
    .checkGuard(guard, declaration, live.change.normalized)
    .map(({ code, detail, hint }) => diagnostic(code, detail, { hint: hint ?? null }));
}

function decideEnsure(run: Deciding, seen: ComparedObservation): void {
  compareWithLive(run, seen);
  presumeUnchanged(run, seen);
  const namesake = namesakeWarning(run);
  if (namesake !== null) run.note(namesake);
  const other = otherClaims(run).find((claim) => !run.takenClaims.includes(claim));
  if (other === undefined) return;
  if (!run.ownership.hasTrait(run.item.spec, 'isProjectWide'))
    run.note(twoOwnersWarning(other.stack, run.item.spec.isGrant === true));
  else if (ownEntry(run) === null) run.note(sharingNote(other.stack));
}

function leaveNamesake(run: Deciding): void {
  const detail = 'an earlier run has deleted it; its name now belongs to a new resource, which is left alone.';
  run.present = false;
  decide(run, 'none', diagnostic('NAMESAKE', detail, { severity: 'warning' }));
}

/** One `forget` ends one stack's claim. */
function forgetByAll({ owned, urn }: Deciding): Hint {
  const claims = claimsOn(owned);
  const flags = claims.length > 1 ? claims.map(({ stack }) => ['--stack', stack]) : [[]];
  const commands = flags.map((words) => advice`${infra('forget', urn ?? SOME_URN, ...words)}`);
  return joinHints(commands, ', then ');
}

function decideDelete({ verb, options }: Prepared, run: Deciding, seen: ComparedObservation): void {
  // Under `exec`, the digest that confirms a delete covers the live id. So whoever confirmed it has seen a resource
  // that was recreated with another id, and only a different UID stops the delete.
  const namesake = verb === 'exec' && !hasOtherMark(run.owned, seen) ? null : namesakeWarning(run);
  if (namesake !== null) {
    const hint = advice`To delete the new resource, give up the old one first: ${forgetByAll(run)}`;
    run.present = verb !== 'destroy' && !run.item.isPruned;
    if (run.present) block(run, { ...namesake, severity: 'error', ...hinted(hint) });
    else decide(run, 'none', namesake);
    return;
  }
  compareWithLive(run, seen);
  const owners = owningStacks(run);
  const entry = run.ownership.entryOf(run.urn ?? '', run.stack);
  const coOwners = entry === null ? [] : coOwnersOf(run.ownership, entry).map(({ stack }) => stack);
  const others = [...(owners.includes(run.stack) ? [] : owners), ...coOwners];
  const other = others.find((stack) => !options.takeOver.includes(stack) && stack !== run.stack);
  if (run.change !== 'delete' || other === undefined) return;
  const takeOver = isInEphemeralStack(run) ? '' : ` --take-over ${quoteArgument(other)} deletes it from here.`;
  // The step may name the resource by its id, and the owner's entry by its name.
  const claim = otherClaims(run).find(({ stack }) => stack === other);
  const forget = infra('forget', claim?.urn ?? run.urn ?? SOME_URN, '--stack', other);
  const hint = advice`Delete it in that stack, or give it up there (${forget}).${takeOver}`;
  const detail = `stack ${JSON.stringify(other)} owns it, so this one does not delete it.`;
  block(run, diagnostic('NOT_OURS', detail, { hint }));
}

/** The error codes that a cloud may return for a read of a resource that has been deleted. */
const DENIED: ReadonlySet<string> = new Set(['PERMISSION_DENIED', 'NOT_FOUND', 'NOT_VISIBLE']);

/**
 * Decides a step of `destroy` whose resource the playbook declares but the stack does not own. The step is blocked with
 * `why` if the resource exists, and has nothing to do if the resource is absent or not visible. A failed read blocks it
 * too, unless the log has the resource as deleted (`wasOurs`) and the error is "denied" or "not found".
 */
function decideUnowned(
  run: Deciding,
  seen: ComparedObservation,
  { why, wasOurs }: IntendedVerdict & { kind: 'unowned' },
): void {
  run.present = presence(seen);
  if (run.present === true) block(run, why);
  else if (seen.kind === 'unreadable' && !(wasOurs && DENIED.has(seen.why.code))) block(run, seen.why);
  else if (seen.kind === 'not_visible' && !wasOurs)
    decide(run, 'none', notVisible(seen.why, 'The log does not show that this stack made it, so it is left alone.'));
  else decide(run, 'none');
}

function decideAdopt(prepared: Prepared, run: Deciding, seen: ComparedObservation): void {
  const { item } = run;
  const other = owningStacks(run).find(
    (stack) => stack !== run.stack && !run.takenClaims.some((claim) => claim.stack === stack),
  );
  run.present = presence(seen);
  if (seen.kind === 'unreadable' || seen.kind === 'not_visible') block(run, seen.why);
  else if (seen.kind === 'absent' || run.present === false) {
    const absent =
      seen.kind === 'absent' ? NOTHING_TO_ADOPT : softDeleted('ADOPT_ABSENT', seen, "It can't be adopted.");
    // When `infra adopt` covers several resources, a missing resource is only a warning, so that the others are still
    // adopted.
    if (prepared.verb === 'adopt' && !isOnlyTarget(prepared, item))
      decide(run, 'none', { ...absent, severity: 'warning' });
    else block(run, absent);
  } else if (other !== undefined) {
    const detail = `stack ${JSON.stringify(other)} owns it. Pass --take-over ${quoteArgument(other)} to take it over.`;
    block(run, diagnostic('NOT_OURS', detail));
  } else if (prepared.options.baseline === true) decideBaseline(run);
  else decideAcceptance(prepared, run, seen);
}

/**
 * Decides `adopt`, to record the resource with its live values. Decides `none` instead if the stack owns the resource
 * with those values already, no undeclared field has changed, and `--take-over` ends no claim. Under `exec` the change
 * is always `adopt`.
 */
function decideAcceptance(prepared: Prepared, run: Deciding, seen: ComparedResource): void {
  run.diff = diffToAdopt(run, seen);
  if (prepared.options.editedFiles !== undefined) run.edited = editedDesired(run);
  const isRecorded = isAdopted(run) && run.takenClaims.length === 0;
  const fields = changesToAccept(run, newestEntry(run));
  if (fields.length > 0) run.acceptance = { of: isRecorded ? 'changes' : 'resource', fields };
  // Under `exec` the change stays `adopt` even if it is recorded already, so that the step's `confirm` digest still
  // matches on a second run.
  const isDone = isRecorded && fields.length === 0 && prepared.verb !== 'exec';
  decide(run, isDone ? 'none' : 'adopt', ...seen.warnings.filter(({ code }) => !OF_UPDATE.includes(code)));
}

/** The warnings about the effects of an update. An adoption sends none. */
const OF_UPDATE: readonly string[] = ['INTERRUPTS', 'RESTARTS'] satisfies Code[];

/**
 * Decides a step under `adopt --baseline`. The baseline is the log's record of the fields that the step does not
 * declare. The change is `adopt` if the stack owns the resource and its baseline is missing or incomplete, and
 * otherwise `none`. No change of a declared field is accepted.
 */
function decideBaseline(run: Deciding): void {
  const ours = ownEntry(run);
  const fields = ours && valuesToAccept(run, ours);
  run.acceptance = fields && { of: 'baseline', fields };
  decide(run, fields === null ? 'none' : 'adopt');
}

/**
 * The declared fields whose live values differ from the step's. If the step has `known_desired`, the live values are
 * compared with that instead.
 */
function diffToAdopt({ item, desired, recorded }: ObservedStep, live: ComparedResource): Diff {
  if (item.step.knownDesired !== null && isJsonObject(recorded))
    return driftFrom(recorded, live, item.declaration.fields);
  return Object.fromEntries(Object.entries(live.change.diff).filter(([field]) => field in desired));
}

function isOnlyTarget({ steps, options: { targets } }: Prepared, item: PreparedStep): boolean {
  const isTarget = (other: PreparedStep) => targets.some((word) => isNamed(other, word));
  return steps.size === 1 || (isTarget(item) && [...steps.values()].filter(isTarget).length === 1);
}

/**
 * Lets other steps refer to the live resource. They see all its fields if the step leaves it unchanged, and only its
 * identifiers, such as `name` and `id`, if the step will change it. Does nothing if the resource does not exist, or if
 * the step is blocked or deletes it.
 */
function publishLive(run: Deciding): void {
  const { live, change } = run;
  const isAsDeclared = change === 'none' || run.failedExecution === run.address;
  if (live === null || (change === 'blocked' && !isAsDeclared) || change === 'delete') return;
  // A resource in progress may get further members, such as its address, while the apply waits for it.
  const isComplete = change !== 'none' || live.readiness?.kind !== 'in_progress';
  if (isAsDeclared || change === 'adopt') run.publish(live.resource, isComplete);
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
  const detail = `It does not exist, or this identity may not see it: the cloud returns the same error for both. ${consequence}`;
  return diagnostic('NOT_VISIBLE', detail, { severity: 'note', retryable });
}

function softDeleted(code: Code, { purgeTime, restoreHint }: ComparedResource, consequence: string): Diagnostic {
  const when = purgeTime === null ? 'within about 30 days' : `on ${purgeTime}`;
  const hint = restoreHint ?? "Set undelete: true in the step's input, under reconcile: enforce, to restore it.";
  return diagnostic(code, `it was deleted and will be purged ${when}. ${consequence}`, { hint });
}
