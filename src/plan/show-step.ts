import { driftVerdict } from '../core/changes/diff.ts';
import { type Diagnostic, diagnostic, onePerDetail } from '../core/diagnostics.ts';
import { goesWithContainer, hasPendingWrite, type PlanStep } from '../core/documents/plan.ts';
import { type Owned, recordedProtection } from '../core/log/fold.ts';
import { redact } from '../core/secrets/redaction.ts';
import { namesNobody } from '../core/steps/authoritative-grants.ts';
import type { Catalogues } from '../core/steps/catalogue.ts';
import { reasonText, type Skip, shownHold } from '../core/steps/hold-reasons.ts';
import type { Step } from '../core/steps/step.ts';
import {
  display,
  displayObject,
  isKnown,
  type JsonObject,
  knownAfterApply,
  objectOf,
  referencesIn,
} from '../core/values/value.ts';
import { hasOtherId } from '../ownership/identity/resource-index.ts';
import { isProtected, protectionOf, withoutGuard } from '../ownership/protection/protection.ts';
import { acceptedDriftNote, dangersOfAccepted, unacceptedDriftWarning } from './dangers/accepted-values.ts';
import { dangersOfLostData, deleteLosesData } from './dangers/lost-data.ts';
import { type DangerContext, stepDangers } from './dangers/step-dangers.ts';
import { formerResourceNote, startsEmpty } from './decide/former-resource.ts';
import { wordsOf } from './decide/new-title.ts';
import { shownSecrets } from './decide/secret-notes.ts';
import { ownDigest } from './digest/digest-input.ts';
import type { FileReaders } from './engine-ports.ts';
import { changesToAccept } from './facts/baselines.ts';
import { effectOnFound, foundAdoptedNote } from './facts/found-resources.ts';
import { claimToReplace, newestEntry, ownEntry } from './facts/log-entries.ts';
import { endsOptOut, onlyEndsOptOut, releasesFromLock } from './facts/protection-opt-out.ts';
import { onlyRecordsName, onlyRecordsOrder, ownFact, recordedSafeguard } from './facts/step-facts.ts';
import { hasDisplacedValues, lastPlaybookValues, neverAppliedFields } from './facts/values-before-adoption.ts';
import { emptiedFields, withoutRestoredAccess } from './intents/swaps.ts';
import { dangersOfResets, resetsOf } from './resets.ts';
import { reachedStacks } from './stack-isolation.ts';
import type { PlannedStep } from './step-run.ts';

export function showStep(run: PlannedStep, readers?: FileReaders): PlanStep {
  const { item, desired, urn, live, observation } = run;
  const { step } = item;
  const recorded = run.kind === 'read' ? null : run.recorded;
  const isReport = item.reconcile === 'report' && observation !== null;
  const change = run.kind === 'ensure' ? live?.change : undefined;
  // Don't use a spread in this literal: with so many keys, V8 would then build a slow dictionary object, which slows
  // large plans.
  const shown: { -readonly [Key in keyof PlanStep]: PlanStep[Key] } = {
    address: step.address,
    step: step.name,
    action: step.action,
    provider: step.provider,
    source: step.source,
    desc: step.desc,
    words: wordsOf(run),
    backend: item.catalogue.backend,
    urn,
    stack: step.selectedStack ?? item.stack,
    reconcile: item.reconcile,
    change: run.change,
    present: run.present,
    record: onlyEndsOptOut(run) ? 'protect' : run.record,
    depends_on: item.dependsOn,
    input: shownInput(run),
    desired: run.kind === 'read' ? null : displayObject(desired),
    actual: live?.actual ?? null,
    recorded,
    diff: run.diff,
    leaves: run.acceptance?.of === 'baseline' ? [] : change?.leaves,
    unmanaged_fields: run.acceptance?.fields,
    // A replacement shows no dropped fields, because they disappear with the old resource.
    dropped: run.deletion === null ? change?.dropped : undefined,
    spellings: change?.memory.spellings,
    unknown: Object.keys(desired).filter((field) => !isKnown(desired[field] ?? null)),
    would_call: callsOf(run),
    converge: item.spec.converge,
    plan_digest: ownDigest(run),
    held: run.held && reasonText(run.held),
    hold: run.held && shownHold(run.held),
    drift: isReport ? driftVerdict(recorded, observation, item.declaration.fields) : null,
    preflight: null,
    diagnostics: shownDiagnostics(run, readers),
    resource_id: live?.id ?? null,
    state: live?.state ?? null,
    kind: item.spec.resourceType,
    dangers: [],
    isOwned: onlyRenewsFact(run),
    hasOtherId: hasOtherId(run.owned, live),
    namesNobody: namesNobody(item.declaration),
  };
  if (shown.unknown.length > 0) shown.withUnknowns = run.kind === 'read' ? [desired, step.input] : desired;
  if (step.secrets !== undefined) shown.shownSecrets = shownSecrets(step);
  if (step.file?.packedNames) shown.packedNames = step.file.packedNames;
  if (change?.followed && run.change === 'update') shown.followed = change.followed.map(({ path }) => path);
  if (run.change === 'replace') shown.resets = resetsOf(run);
  if (item.revert !== undefined) shown.reverted = Object.keys(item.revert.fields);
  if (run.change === 'create' && run.former?.resourceType === item.spec.resourceType) shown.formerUrn = run.former.urn;
  if (item.verdict?.kind === 'within' && goesWithContainer(shown)) shown.container = item.verdict.container;
  if (recordsEndOfOptOut(run)) shown.endsOptOut = true;
  if (run.record === 'protect') shown.safeguard = recordedSafeguard(run);
  if (onlyRecordsName(run)) shown.recordsName = true;
  if (onlyRecordsOrder(run)) shown.recordsOrder = true;
  if (recordsOutcome(run)) shown.recordsOutcome = true;
  const found = effectOnFound(run);
  if (found !== undefined) shown.found = found;
  if (shown.record !== null) {
    shown.recordsProtection = shown.endsOptOut || recordsProtection(run);
    shown.isRoutineRecord = !shown.recordsProtection && keepsOwner(run, shown);
  }
  shown.dangers = withoutRestoredAccess(run, stepDangers(shown, dangerContextOf(run)));
  return shown;
}

/** The step's input without its secrets. If its kind finds secrets by their place, the loader has hidden them. */
function shownInput({ item: { step, spec } }: PlannedStep): JsonObject {
  const input = displayObject(step.input);
  return spec.traits?.findsSecretsByPlace ? input : (redact(input) as JsonObject);
}

/** The calls that an apply would make, in order. A replacement's delete comes first. */
function callsOf({ deletion, requests }: PlannedStep): PlanStep['would_call'] {
  return [...(deletion?.requests ?? []), ...requests].flatMap(({ call, repeats = [] }) => [call, ...repeats]);
}

/** Whether the step logs an unchanged resource that its stack owns already. */
function onlyRenewsFact(run: PlannedStep): boolean {
  return run.record === 'own' && run.change === 'none' && run.takenClaims.length === 0 && ownEntry(run) !== null;
}

/** Whether an apply would record the outcome of an interrupted run's request. */
function recordsOutcome({ settlement }: PlannedStep): boolean {
  return settlement !== null && settlement.facts.length > 0 && !settlement.open.isRunning;
}

function recordsEndOfOptOut(run: PlannedStep): boolean {
  const writesFact = run.facts.length > 0 || hasPendingWrite(run);
  return writesFact && endsOptOut(run) && newestEntry(run) !== null;
}

function recordsProtection(run: PlannedStep): boolean {
  const { protect } = ownFact(run.facts) ?? {};
  const recorded = recordedProtection(run.ownership.model, newestEntry(run)?.urn ?? '');
  return run.record === 'protect' || (protect !== undefined && protect !== recorded) || releasesFromLock(run);
}

function keepsOwner(run: PlannedStep, shown: PlanStep): boolean {
  if (shown.record === 'tombstone') return !goesWithContainer(shown);
  const isTaking = run.change === 'adopt' || run.takenClaims.length > 0 || shown.hasOtherId;
  if (isTaking || run.owned?.offeredTo !== undefined) return false;
  return shown.record === 'rename' ? newestEntry(run)?.stack === run.stack : shown.isOwned === true;
}

export function dangerContextOf(run: PlannedStep): DangerContext {
  const { live, observation, dependencies, kind, change } = run;
  const { catalogue, spec } = run.item;
  const traits = kind === 'delete' || change === 'replace' ? catalogue.traitsOf(spec.resourceType) : null;
  const keepsData = change === 'replace' && live !== null && traits?.passesDataOn?.(live, run.desired) === true;
  return {
    catalogue,
    change: live?.change ?? null,
    hasData: traits !== null && !keepsData && deleteLosesData(catalogue, spec.resourceType, objectOf(live?.resource)),
    isTemplate: traits?.isTemplate === true,
    ofDefaults: () =>
      (kind === 'ensure' && catalogue.traitsOf(spec.resourceType).dangersOfDefaults?.(run.desired)) || [],
    ofAccepted: dangersOfAccepted(run),
    ofResets: (resets) => dangersOfResets(run, resets),
    startsEmpty: startsEmpty(run),
    ofLostData: dangersOfLostData(run),
    followsReplacement: dependencies.some((other) => other.change === 'replace'),
    gainsNothing: observation?.kind === 'absent' && observation.gainsNothing === true,
    beforeRename: () => claimToReplace(run)?.lastDesired,
    beforeAdoption: () =>
      hasDisplacedValues(run) ? { values: lastPlaybookValues(run) ?? {}, neverApplied: neverAppliedFields(run) } : null,
    changedUndeclared: () => changesToAccept(run, newestEntry(run)).filter(({ isOfPresence }) => !isOfPresence),
    emptiedByRun: run.settlement === null ? [] : emptiedFields(run),
    isSettingOfParent: catalogue.traitsOf(spec.resourceType).isSettingOfParent === true,
    otherStacks: reachedStacks(run),
    group: groupOf(run),
    isBroadRole: (role) => isBroadRole(run, role),
    liftsProtection: liftsProtection(run),
  };
}

/** For a membership: its group, by address if a step or the log tells that. Undefined for any other step. */
function groupOf({
  item: { catalogue, spec, declaration },
  desired,
  dependencies,
  ownership,
}: PlannedStep): string | undefined {
  const group = catalogue.traitsOf(spec.resourceType).membership?.(desired)?.group;
  if (group === undefined) return undefined;
  const [reference] = referencesIn(
    catalogue.traitsOf(spec.resourceType).membership?.(declaration.desired)?.group ?? null,
  );
  const steps = dependencies.filter(({ address, liveId }) => liveId === group || address === reference?.address);
  const names = [
    ...steps.map((one) => catalogue.traitsOf(one.item.spec.resourceType).groupAsMember?.(one.desired)),
    ...ownership
      .withBareId(String(group))
      .map((one) => catalogue.traitsOf(one.resourceType).groupAsMember?.(objectOf(one.lastDesired))),
  ];
  return names.find((name) => name != null) ?? String(display(group));
}

/** A new role's name may be a result of its step, and so still be unknown. */
function isBroadRole({ desired, dependencies, ownership }: PlannedStep, role: string): boolean {
  const source = referencesIn(desired).find((reference) => knownAfterApply(reference) === role)?.address;
  const isDeclared = dependencies.some(({ item: { catalogue, spec }, address, desired: fields }) => {
    const name = catalogue.traitsOf(spec.resourceType).broadRole?.(displayObject(fields));
    return name != null && (name === role || address === source);
  });
  const isLogged = ({ provider, resourceType, lastDesired }: Owned) =>
    ownership.catalogues.get(provider)?.traitsOf(resourceType).broadRole?.(objectOf(lastDesired)) != null;
  return isDeclared || ownership.withBareId(role).some(isLogged);
}

/** Whether the step records a `protect: false` that ends a protection. The cloud's own has a danger of its own. */
export function liftsProtection(run: PlannedStep): boolean {
  const { item, ownership, live } = run;
  if (item.step.protect !== false || run.kind !== 'ensure' || live === null) return false;
  const entry = run.record !== null || hasPendingWrite(run) ? newestEntry(run) : null;
  return entry !== null && isProtected(withoutGuard(protectionOf(ownership, entry, { live: live.resource })));
}

export function showSkipped(step: Step, why: Skip, catalogues: Catalogues): PlanStep {
  const { address, source } = step;
  return {
    address,
    step: step.name,
    action: step.action,
    provider: step.provider,
    source,
    desc: step.desc,
    backend: catalogues.get(step.provider)?.backend ?? 'rest',
    urn: null,
    stack: step.selectedStack ?? null,
    reconcile: null,
    change: 'skipped',
    present: 'unknown',
    record: null,
    depends_on: [],
    input: {},
    desired: null,
    actual: null,
    recorded: null,
    diff: {},
    unknown: [],
    would_call: [],
    converge: '',
    plan_digest: null,
    held: null,
    hold: why.reason === 'held' ? shownHold(why.hold) : null,
    isRoutineSkip: why.reason === 'unselected' || (step.module !== undefined && why.reason !== 'held'),
    drift: null,
    preflight: null,
    diagnostics: [diagnostic('STEP_SKIPPED', reasonText(why), { address, source })],
    resource_id: null,
    state: null,
    kind: catalogues.get(step.provider)?.findAction(step.action, null)?.resourceType ?? null,
    dangers: [],
  };
}

/** The step's own diagnostics, and its notes. Several requests may have the same note. */
export function shownDiagnostics(run: PlannedStep, readers?: FileReaders): readonly Diagnostic[] {
  const ofRequests = [...(run.deletion?.requests ?? []), ...run.requests].flatMap(({ notes = [] }) => notes);
  const ofAdoption = [...acceptedDriftNote(run), ...unacceptedDriftWarning(run, readers), ...foundAdoptedNote(run)];
  const notes = [...ofRequests, ...formerResourceNote(run), ...ofAdoption];
  if (notes.length === 0) return [...run.diagnostics];
  const { address, source } = run.item.step;
  const located = notes.map((note) => ({ ...note, address, urn: run.urn, source }));
  return [...run.diagnostics, ...onePerDetail(located)];
}
