import type { Change, Differing, UnmanagedField } from '../../core/changes/change.ts';
import { dangersOfPastChange } from '../../core/changes/dangers.ts';
import { comparableSides, driftFrom, driftVerdict } from '../../core/changes/diff.ts';
import { differencesOf } from '../../core/changes/differences.ts';
import type { Omission } from '../../core/changes/ignored-by-drift.ts';
import { unwatchedValues } from '../../core/changes/open-edits.ts';
import { unloggableDifferences } from '../../core/changes/unloggable.ts';
import { type Diagnostic, detailText, hasErrors } from '../../core/diagnostics.ts';
import type { DriftEntry } from '../../core/documents/reports.ts';
import type { Violation } from '../../core/policies/findings.ts';
import { withoutOption } from '../../core/secrets/env-and-header-values.ts';
import { isHarmless } from '../../core/secrets/harmless-values.ts';
import type { ReportFilter } from '../../core/secrets/report-filter.ts';
import { type UncomparedSecret, uncomparedSecretsOf } from '../../core/secrets/uncompared-secrets.ts';
import type { Declaration, Observation, PresentObservation } from '../../core/steps/action-spec.ts';
import { isAtOrBelow, memberAt, textsIn } from '../../core/value-paths.ts';
import { holdsHiddenSetting, REDACTED } from '../../core/values/redaction-marks.ts';
import { type Json, listOf, objectOf } from '../../core/values/value.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import type { Resolved } from '../../ownership/identity/step-matcher.ts';
import { originOfValue } from '../../plan/advice/declare-live-value.ts';
import { hasLostData } from '../../plan/dangers/lost-data.ts';
import { droppedFields, unmanagedDangers } from '../../plan/dangers/step-dangers.ts';
import { isToldAsOpen } from '../../plan/edits/warnings.ts';
import { ignoredOf, ignoresOf } from '../../plan/ignore-entries.ts';
import { disabledApiWarning } from '../watching/disabled-apis.ts';
import { NO_UNDECLARED_DRIFT } from './expectation.ts';
import { openEditsOf, warningOf } from './open-edits.ts';
import { pipelineVariables } from './pipeline-variables.ts';
import { violationsOf } from './policy-violations.ts';
import { type Modified, pricedChangeOf, pricesOfDrift } from './prices.ts';
import { faultOf } from './remarks.ts';
import type { CheckRequest } from './request.ts';
import { filterOf, shownRemark } from './resource-filter.ts';
import { type DriftSubject, type DriftSubjects, isOfStack } from './resources-to-check.ts';
import { uncomparedSecrets } from './secrets.ts';
import { shownEntry, shownPath } from './shown-entry.ts';
import type { StaleResult } from './stale-outputs.ts';

/** The result of checking one resource. */
export interface Check {
  /** Null for a declared resource that turns out to be owned under another URN, and is reported under that one. */
  readonly entry: DriftEntry | null;
  /** The live resource, or null. */
  readonly resource: Json;
  /** Its read, for the price. Null if no field differs, which saves memory. */
  readonly modified: Modified | null;
  readonly remarks: readonly Diagnostic[];
  readonly violations: readonly Violation[];
  readonly omissions: readonly (Omission & { readonly urn: string; readonly step?: string | undefined })[];
  readonly lacksBaseline: boolean;
  readonly uncomparedSecrets: readonly UncomparedSecret[];
  /** For a resource that only the playbook has: its step's address, and what the read has found. */
  readonly resolved: readonly [string, Resolved] | null;
}

interface Surroundings {
  readonly ownership: Ownership;
  /** The declarations of all the resources that the run reads. */
  readonly peers: readonly Declaration[];
  /** By URN. */
  readonly stale: Promise<ReadonlyMap<string, readonly StaleResult[]>>;
  /** The checks of the resources that come earlier in the report. */
  earlier(): Promise<readonly Check[]>;
}

/**
 * The most checks at once, since each holds memory while it waits. A lane is a run of neighbours, so all APIs are read
 * side by side although the resources are sorted.
 */
const LANES = 1000;

/** Checks the `selected` resources, and keeps their order. Their reads don't wait for the `staleResults`. */
export async function checkSubjects(
  request: CheckRequest,
  { selected, ownership }: Pick<DriftSubjects, 'selected' | 'ownership'>,
  staleResults: Promise<readonly StaleResult[]> = Promise.resolve([]),
): Promise<readonly Check[]> {
  const stale = staleResults.then((found) => Map.groupBy(found, ({ urn }) => urn));
  const peers = selected.flatMap(({ declaration }) => declaration ?? []);
  const running: Promise<Check>[] = [];
  // A price may depend on any other resource, so an entry that may have one is streamed after the last read.
  const waiting: DriftEntry[] = [];
  const onResult = (entry: DriftEntry) => (pricedChangeOf(entry) ? waiting.push(entry) : request.onResult?.(entry));
  const streaming = { ...request, onResult };
  const laneSize = Math.ceil(selected.length / LANES);
  for (const [at, subject] of selected.entries()) {
    const earlier = () => Promise.all(running.slice(0, at));
    const check = () => checkSubject(streaming, subject, { ownership, peers, stale, earlier });
    const before = at % laneSize === 0 ? undefined : running.at(-1);
    running.push(before?.then(check) ?? check());
  }
  const [checks] = await Promise.all([Promise.all(running), stale]);
  if (waiting.length === 0) return checks;
  const prices = await pricesOfDrift(request, selected, checks);
  const withPrice = (entry: DriftEntry) => ({ ...entry, ...prices.get(entry.urn) });
  for (const entry of waiting) request.onResult?.(withPrice(entry));
  return checks.map((check) => ({ ...check, entry: check.entry && withPrice(check.entry) }));
}

/** Reads one resource, and compares it with its expected values. */
async function checkSubject(request: CheckRequest, subject: DriftSubject, around: Surroundings): Promise<Check> {
  const { urn, step, owned, desired, declaredBy, expected, isEnforced } = subject;
  const { seen, unsure, changes = [] } = expected.withoutNoise(await subject.observe(around.peers));
  const live = seen.kind === 'present' ? seen : null;
  const id = live?.id ?? null;
  const undeclared = undeclaredDrift(request, subject, live);
  const unmanaged = await withoutRepeats([...changes, ...undeclared.changes], around);
  const entries = subject.declaration ? around.ownership.withId(subject.declaration.action, id) : [];
  const isOwnedElsewhere = owned === null && entries.some((one) => isOfStack(request, one));
  const ownedLive = owned === null ? null : live;
  const stale = (await around.stale).get(urn) ?? [];
  const words = subject.declaration?.action.words;
  const isSecretVersion = subject.declaration?.action.secrets?.hasPayload;
  const unloggable = ownedLive && subject.isAdoptable ? await unloggablePaths(request, subject, ownedLive, around) : [];
  const filter = filterOf(request, subject, live);
  const edits = openEditsOf(request, subject, live);
  const isCounted = ({ path }: { readonly path: string }) =>
    ignoredOf(request, urn, 'modified', [path]).ignored === null;
  return {
    violations: isOwnedElsewhere ? [] : await violationsOf(request, subject, seen),
    entry: isOwnedElsewhere
      ? null
      : withAdvice(request, subject, {
          ...compare(withIgnoresOfParts(request, subject, live), subject, seen, {
            unmanaged,
            stale,
            edits: pathsOf(edits),
            filter,
          }),
          source: declaredBy?.source,
          step: declaredBy && { address: declaredBy.address, action: declaredBy.action, words },
          isEnforced,
          unloggablePaths: unloggable.map(filter.path),
          hasLostData: owned !== null && !isSecretVersion && hasLostData(around.ownership, owned, seen),
          irreversible: undeclared.irreversible.map((one) => ({ ...one, paths: one.paths.map(filter.path) })),
        }),
    resource: live?.resource ?? null,
    modified: live === null || (live.change.kind === 'none' && unmanaged.length === 0) ? null : { live, unmanaged },
    remarks: [
      ...(live ? expected.remarksOn(live) : []).map((remark) => ({ ...remark, urn, address: step })),
      ...('why' in seen ? disabledApiWarning(seen.why) : []),
      ...undeclared.warnings,
      ...uncomparedSecrets(urn, desired, seen),
    ]
      .filter((remark) => !isToldAsOpen(remark, edits))
      .map((remark) => shownRemark(remark, filter))
      .concat(edits.filter(isCounted).map((edit) => warningOf(request, subject, edit, filter))),
    omissions: [...undeclared.omitted, ...unsure, ...unreturnedValues(live), ...((await ownedLive?.omitted?.()) ?? [])]
      .filter(({ of }) => around.ownership.withBareId(of).length === 0)
      .map((omission) => ({
        ...omission,
        path: filter.path(shownPath(omission.path, expected.sensitive)),
        why: omission.why && shownRemark(omission.why, filter),
        urn,
        step: subject.declaredBy?.address ?? subject.owned?.step ?? undefined,
      })),
    lacksBaseline: undeclared.lacksBaseline,
    uncomparedSecrets:
      ownedLive === null
        ? []
        : uncomparedSecretsOf({ address: declaredBy?.address ?? step ?? urn, step: declaredBy, desired }, ownedLive),
    resolved: owned === null && step !== null && !('why' in seen) ? [step, { urn, id }] : null,
  };
}

/** Adds what the advice needs for the values that no adoption accepts. */
function withAdvice(request: CheckRequest, subject: DriftSubject, entry: DriftEntry): DriftEntry {
  const { declaredBy: step, stack } = subject;
  if (entry.drift !== 'modified') return entry;
  const origins = step && entry.unloggablePaths?.map((path) => originOfValue(step, stack, path, request.fileReaders));
  // A published report may hide a variable's name.
  const variables = pipelineVariables(request, subject, entry).filter(({ path }) => !holdsHiddenSetting(path));
  return { ...entry, origins: origins ?? [], pipelineVariables: variables };
}

async function unloggablePaths(
  { catalogues }: CheckRequest,
  { declaration, desired, observe }: DriftSubject,
  live: PresentObservation,
  { peers }: Surroundings,
): Promise<readonly string[]> {
  if (declaration === null || live.change.kind === 'none') return [];
  const { provider, resourceType } = declaration.action;
  const driftIn = (seen: PresentObservation) => ({
    diff: driftFrom(desired, seen, declaration.fields),
    leaves: seen.change.leaves,
  });
  // A report shows a variable such as `512Mi`, which the log does not get.
  const texts = differencesOf(driftIn(live)).flatMap(({ actual }) => textsIn(actual));
  const seen = texts.map(withoutOption).some(isHarmless) ? await observe(peers, 'log') : live;
  const traits = catalogues.get(provider)?.traitsOf(resourceType) ?? {};
  return pathsOf(unloggableDifferences(driftIn(seen.kind === 'present' ? seen : live), traits));
}

function unreturnedValues(live: PresentObservation | null): readonly Omission[] {
  return live?.unreturned?.map((path) => ({ reason: 'unreturned_values', path })) ?? [];
}

function withIgnoresOfParts(
  request: CheckRequest,
  { expected }: DriftSubject,
  live: PresentObservation | null,
): CheckRequest {
  const ofParts = (live && expected.ignoresIn?.(live)) ?? [];
  return ofParts.length === 0 ? request : { ...request, ignores: [...request.ignores, ...ofParts] };
}

function undeclaredDrift(
  { catalogues }: CheckRequest,
  { owned, desired, expected }: DriftSubject,
  live: PresentObservation | null,
) {
  const catalogue = owned && catalogues.get(owned.provider);
  if (!owned || !catalogue || !live?.undeclared || live.softDeleted) return NO_UNDECLARED_DRIFT;
  const found = live.undeclared(unwatchedValues({ ...owned, lastDesired: desired }));
  return expected.undeclaredDrift(found, { catalogue, resourceType: owned.resourceType });
}

/**
 * Drops each inherited change, such as a project's SSH key, that an earlier resource reports already, or that has a
 * step of its own.
 */
async function withoutRepeats(changes: readonly UnmanagedField[], { ownership, earlier }: Surroundings) {
  if (changes.every(({ of }) => of === undefined)) return changes;
  const reported = (await earlier()).flatMap(({ entry }) =>
    entry?.ignored === null ? entry.unmanaged_fields.filter(({ path }) => !(path in entry.ignored_fields)) : [],
  );
  const isRepeat = ({ of, danger }: UnmanagedField) =>
    ownership.withBareId(of).length > 0 || reported.some((one) => one.of === of && one.danger === danger);
  return changes.filter((change) => change.of === undefined || !isRepeat(change));
}

interface Compared {
  readonly unmanaged: readonly UnmanagedField[];
  readonly stale: readonly StaleResult[];
  /** The paths of the open edits. */
  readonly edits: readonly string[];
  readonly filter: ReportFilter;
}

function compare(
  request: CheckRequest,
  subject: DriftSubject,
  seen: Observation,
  { unmanaged, stale, edits, filter }: Compared,
): DriftEntry {
  const { urn, stack, desired, owned, expected } = subject;
  const fields = subject.declaration?.fields ?? {};
  const ofDeclared = driftVerdict(owned && desired, seen, fields);
  const counted = unmanaged.filter(({ verdict }) => verdict === 'drift' || request.strict === true);
  const fault = faultOf(seen);
  const reasons = [...(fault === null ? [] : [fault]), ...stale.map(({ why }) => why)];
  const ofChanges = ofDeclared === 'in_sync' && (counted.length > 0 || reasons.length > 0) ? 'modified' : ofDeclared;
  const hasOnlyOpenEdits = ofChanges === 'in_sync' && edits.length > 0;
  const drift = hasOnlyOpenEdits ? 'modified' : ofChanges;
  const live = seen.kind === 'present' ? seen : null;
  const diff = ofDeclared === 'modified' && live !== null ? driftFrom(desired, live, fields) : {};
  const declared = differingPaths(request, urn, { diff, leaves: live?.change.leaves });
  const differing = [...declared, ...(fault === null ? [] : ['state']), ...pathsOf([...counted, ...stale]), ...edits];
  const { ignored, ignored_fields } = ignoredOf(request, urn, drift, differing);
  const excused = ignoredOf(request, urn, 'modified', pathsOf(unmanaged)).ignored_fields;
  const entry: DriftEntry = {
    urn,
    stack,
    drift,
    fields: Object.keys(diff),
    diff,
    desired,
    actual: live?.actual ?? null,
    why: 'why' in seen ? detailText(seen.why) : reasons.join(' ') || null,
    hasStaleResult: stale.length > 0,
    ...(stale.length > 0 && { stalePaths: pathsOf(stale) }),
    ...(edits.length > 0 && { open_edits: edits, hasOnlyOpenEdits }),
    undoObstacle: ofDeclared === 'modified' && live !== null ? obstacleTo(live.change) : undefined,
    ignored,
    ignored_fields: { ...ignored_fields, ...excused },
    unmanaged_fields: unmanaged,
    purge_time: live?.softDeleted?.purgeTime ?? null,
    leaves: ofDeclared === 'modified' ? live?.change.leaves : undefined,
    dropped: live?.change.dropped,
    spellings: live?.change.memory.spellings,
    ...(owned && request.state.marks && { last_execution_id: owned.lastExecutionId }),
    ...(live &&
      request.known && { ...allLiveFields(live, desired, filter), policies: request.policies?.marksOf(stack) }),
  };
  const unexcused = unmanaged.filter(({ path }) => !Object.hasOwn(excused, path));
  const ofDrift = ofDeclared === 'modified' ? dangersOfDrift(request, subject, live) : [];
  // A member that has displaced a declared one is both a declared and an undeclared difference.
  const ofOthers = unmanagedDangers(unexcused).filter(({ text }) => !ofDrift.some((known) => known.text === text));
  const dangers = [...(ignored === null ? [...ofDrift, ...ofOthers] : []), ...droppedFields(entry)];
  const judged =
    live && reasons.length === 0 ? expected.asDeploy({ ...entry, dangers }, live.resource) : { ...entry, dangers };
  const shown = shownEntry(judged, filter, expected.sensitive);
  request.onResult?.(shown);
  return shown;
}

/** Why no plain update can undo the drift. `undo` leads from the live resource to its recorded values. */
function obstacleTo(undo: Change): DriftEntry['undoObstacle'] {
  if (hasErrors(undo.refusals)) return undo.needsOnlyRestart ? 'blocked' : 'immutable';
  return undo.dangers.some(({ kind }) => kind === 'data-loss' || kind === 'data-expiry') ? 'data-loss' : undefined;
}

/** All live fields as a report may show them, and the paths of the defaults. SSH keys appear as their fingerprints. */
function allLiveFields({ actual, undeclared }: PresentObservation, desired: Json, filter: ReportFilter) {
  const { live = {}, settings = [], elements = [], hasDefaultAt } = undeclared?.(desired) ?? {};
  const keys = settings.filter(({ isKeyRing, keyMarks }) => isKeyRing || keyMarks);
  const marks = keys.map(({ path, mark, keyMarks = mark, shownKeys }) => [
    path,
    listOf(keyMarks)
      .map((key) => shownKeys?.get(key) ?? REDACTED)
      .sort(),
  ]);
  // `live` has an item without a value for each metadata switch that is not set. Its path must lead to no item.
  const unset = [...elements].filter(([, at]) => memberAt(live, at) === null).map(([path]) => [path, null]);
  return {
    live: { ...objectOf(filter.value({ ...objectOf(actual), ...live })), ...Object.fromEntries([...unset, ...marks]) },
    defaultPaths: pathsOf(settings.filter((one) => hasDefaultAt?.(one.keys))),
  };
}

/** The fields that differ. Where an ignore names a part of one, each of its differences counts by itself. */
function differingPaths(request: CheckRequest, urn: string, { diff, leaves }: Differing): readonly string[] {
  const named = ignoresOf(request, urn).flatMap(({ field }) => field ?? []);
  return Object.entries(diff).flatMap(([field, sides]) => {
    const isPartNamed = !named.includes(field) && named.some((path) => isAtOrBelow(path, field));
    return isPartNamed ? differencesOf({ diff: { [field]: sides }, leaves }).map(({ path }) => path) : field;
  });
}

function pathsOf(fields: readonly { readonly path: string }[]): readonly string[] {
  return fields.map(({ path }) => path);
}

/** The dangers of the change from the recorded values to the live ones, which is the reverse of the step's change. */
function dangersOfDrift({ catalogues }: CheckRequest, { declaration }: DriftSubject, live: PresentObservation | null) {
  if (declaration === null || live === null) return [];
  const { provider, resourceType } = declaration.action;
  const [now, recorded] = comparableSides(live.change);
  const catalogue = catalogues.get(provider);
  return catalogue ? dangersOfPastChange(catalogue, resourceType, [recorded, now]) : [];
}
