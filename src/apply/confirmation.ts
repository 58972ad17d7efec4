import { type Diagnostic, diagnostic, faultOf, isError, onePerCause } from '../core/diagnostics.ts';
import type { Difference } from '../core/documents/events.ts';
import { CHANGE_TRAITS, CHANGES, type DigestEntry, type DigestInput } from '../core/documents/plan.ts';
import { closureOf, groupBy, reversed } from '../core/graph.ts';
import { hashForDigest, isSensitiveKey } from '../core/secrets/redaction.ts';
import {
  canonicalJson,
  digestOf,
  display,
  isJsonObject,
  isKnown,
  isUnknown,
  type Json,
  type JsonObject,
  jsonEquals,
  knownAfterApply,
  listAt,
  listOf,
  objectOf,
  omit,
  referencesIn,
  type Value,
} from '../core/values/value.ts';
import { isUndecided, type PlanRun } from '../plan/planner.ts';
import type { ApplyRequest, Refusal, VerbOptions } from '../plan/ports.ts';
import { followPath } from '../plan/prepare/references.ts';
import { asDigested, digestEntry } from '../plan/show.ts';
import type { StepRun } from '../plan/step-run.ts';
import { withValuesHidden } from './older-plans.ts';

/**
 * Returns null if the confirmed digest covers the new plan. It does if it is the new plan's digest, or if the reviewed
 * plan was applied in part and the two differ only by that progress. `begun`: the steps logged under the digest.
 */
export function checkConfirmation(request: ApplyRequest, now: PlanRun, begun: ReadonlySet<string>): Refusal | null {
  const { confirm, reviewed, options } = request;
  if (now.plan.digest === confirm) return null;
  const runs = [...now.steps.values()];
  const undecided = runs.filter(isUndecided).map(whyUndecided);
  if (undecided.length > 0) return refusal(onePerCause(undecided));

  const stored = reviewed !== null && digestOf(reviewed.digestInput) === confirm ? reviewed.digestInput : null;
  const then = stored && withValuesHidden(stored, now);
  if (then !== null && digestOf(then) === now.plan.digest) return null;
  const differences = then === null ? [] : unexplainedDifferences(then.steps, now, begun, options);
  const frame = ({ verb, target, stacks }: DigestInput) => [verb, target, stacks];
  if (then !== null && begun.size > 0 && differences.length === 0 && jsonEquals(frame(then), frame(now.digestInput)))
    return null;

  const unread = runs.flatMap(failedReads);
  if (unread.length > 0) return refusal(onePerCause(unread));
  const detail = `the confirmed digest ${confirm.slice(0, 12)}... does not match: the plan's digest is now ${now.plan.digest}. The playbook, the cloud or the log changed since the review, or it was another plan. Nothing was sent.`;
  const lacksPrune = now.plan.undeclared.length > 0 && !runs.some(({ item }) => item.isPruned);
  const lacksReplace =
    !options.replaces?.length && differences.some(({ field, then }) => field === 'change' && then === 'replace');
  const lacking = [...(lacksPrune ? ['--prune'] : []), ...(lacksReplace ? ['--replace'] : [])];
  const reminders = lacking.map((flag) => ` If you planned with ${flag}, apply needs it too.`).join('');
  const hint = `Plan again, review what differs, and confirm the new digest.${reminders}`;
  return refusal([diagnostic('DIGEST_STALE', detail, { hint }), ...logMismatch(differences)], differences);
}

export function refusal(diagnostics: readonly Diagnostic[], differences: readonly Difference[] = []): Refusal {
  return { kind: 'refused', diagnostics, differences };
}

function whyUndecided(run: StepRun): Diagnostic {
  const why = run.diagnostics[0] ?? run.locate(diagnostic('AUTH_REQUIRED', 'the step has no usable auth.'));
  return { ...why, severity: 'error' };
}

/** A failed read explains a differing digest. A conflict does not: that resource was read, and it has changed. */
function failedReads({ change, present, diagnostics }: StepRun): readonly Diagnostic[] {
  if (change !== 'blocked' || present !== 'unknown') return [];
  const errors = diagnostics.filter((found) => isError(found) && found.code !== 'CONFLICT');
  return errors.filter((found) => ['provider', 'auth', 'uncertain'].includes(faultOf(found)));
}

/** Steps that differ only in `record` point to the log, not to the cloud or the playbook. */
function logMismatch(differences: readonly Difference[]): readonly Diagnostic[] {
  const addresses = [...groupBy(differences, ({ address }) => address)]
    .filter(([, found]) => found.every(({ field }) => field === 'record'))
    .map(([address]) => address);
  if (addresses.length === 0) return [];
  const detail = `the event log differs from the reviewed one for ${addresses.join(', ')}: this is another log, or it has new rows.`;
  return [diagnostic('RECORD_MISMATCH', detail, { hint: 'Give the --eventlog of the review, or plan again.' })];
}

function unexplainedDifferences(
  reviewed: readonly DigestEntry[],
  plan: PlanRun,
  begun: ReadonlySet<string>,
  options: VerbOptions,
): readonly Difference[] {
  const byAddress = (entries: readonly DigestEntry[]) =>
    new Map(entries.map((entry) => [entry.address, entry as JsonObject]));
  const [before, after] = [byAddress(reviewed), byAddress(plan.digestInput.steps)];
  for (const address of begun) {
    const [then, now, run] = [before.get(address), after.get(address), plan.steps.get(address)];
    if (then?.['change'] === 'replace' && now && run && isPastDelete(run))
      before.set(address, restOfReplacement(then, now));
  }
  const formerNeeds = (address: string) => listAt(before.get(address) ?? {}, 'depends_on').map(String);
  const edges = new Map([...plan.steps].map(([key, { item }]) => [key, [...item.dependsOn, ...formerNeeds(key)]]));
  const affected = closureOf(begun, reversed(edges));
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((address) => {
    const [then, now] = [before.get(address), after.get(address)];
    if (then === undefined) return [{ address, field: 'step', then: '(none)', now: 'planned' }];
    // A pruned resource, whose address is its URN, has no step once it is deleted.
    if (now === undefined && then['urn'] === address && begun.has(address)) return [];
    if (now === undefined) return [{ address, field: 'step', then: 'planned', now: '(none)' }];
    if (isSameButForDependencies(then, now, affected) || (affected.has(address) && isFinished(then, now))) return [];
    const late = lateValues(plan, address);
    const filled = { ...objectOf(fillIn(then, late)), ...(then['urn'] === null ? { urn: now['urn'] ?? null } : {}) };
    if (jsonEquals(filled, now) || (begun.has(address) && isHalfDone(filled, now))) return [];
    if (begun.has(address) && isRepairOf(filled, now, plan.steps.get(address))) return [];
    if (affected.has(address) && jsonEquals(filled, fillIn(asReviewed(plan, address, then, options), late))) return [];
    return fieldDifferences(address, flatten(then), flatten(now));
  });
}

/** The old resource is gone, or the cloud is deleting it. */
function isPastDelete({ change, deletion }: StepRun): boolean {
  return change === 'create' || deletion?.settlement?.verdict === 'pending';
}

const OF_OLD_RESOURCE = ['change', 'id', 'present', 'state', 'actual', 'replaces'];

/** Only the create is left to compare with the review. */
function restOfReplacement(then: JsonObject, now: JsonObject): JsonObject {
  const progress = Object.entries(now).filter(([key]) => OF_OLD_RESOURCE.includes(key));
  return { ...omit(then, OF_OLD_RESOURCE), ...Object.fromEntries(progress) };
}

/** A step's entry with the references that the reviewed entry had, and without the fields derived from their values. */
function asReviewed(plan: PlanRun, address: string, then: JsonObject, options: VerbOptions): Json {
  const run = plan.steps.get(address);
  if (run === undefined) return null;
  const reviewed = canonicalJson(then);
  const digested = asDigested(run, plan.steps, options, (ref) => reviewed.includes(knownAfterApply(ref)));
  return digestEntry(digested, options) as JsonObject;
}

/** A step stops depending on an obstacle once that is deleted or renamed. */
function isSameButForDependencies(then: JsonObject, now: JsonObject, affected: ReadonlySet<Value>): boolean {
  const unaffected = (entry: JsonObject) => listAt(entry, 'depends_on').filter((address) => !affected.has(address));
  return jsonEquals({ ...then, depends_on: unaffected(then) }, { ...now, depends_on: unaffected(now) });
}

/** Nothing is left to do, except perhaps the fact that was reviewed. */
function isFinished(then: JsonObject, now: JsonObject): boolean {
  const isSameRecord = then['change'] === 'none' && then['record'] === now['record'] && then['urn'] === now['urn'];
  return now['change'] === 'none' && (now['record'] === null || isSameRecord);
}

const GRADUAL: ReadonlySet<unknown> = new Set(CHANGES.filter((change) => CHANGE_TRAITS[change].isGradual));

/** Only reviewed requests are left, and each live field has either its reviewed or its desired value. */
function isHalfDone(then: JsonObject, now: JsonObject): boolean {
  if (!GRADUAL.has(then['change']) || !GRADUAL.has(now['change']) || !isJsonObject(now['actual'])) return false;
  const isExpected = ([field, value]: [string, Json]) =>
    isBetween(value, objectOf(then['actual'])[field], objectOf(then['desired'])[field]);
  const progress = ['change', 'record', 'actual', 'requests', ...(then['change'] === 'undelete' ? ['state'] : [])];
  return (
    Object.entries(now['actual']).every(isExpected) &&
    listAt(now, 'requests').every((request) => listAt(then, 'requests').some((known) => jsonEquals(known, request))) &&
    jsonEquals(omit(then, progress), omit(now, progress))
  );
}

/** The reviewed write has left a failed resource with the reviewed values, and the update only deploys it again. */
function isRepairOf(then: JsonObject, now: JsonObject, run: StepRun | undefined): boolean {
  if (run?.change !== 'update' || run.live?.failure === undefined || Object.keys(run.diff).length > 0) return false;
  const progress = ['change', 'record', 'id', 'present', 'state', 'actual', 'requests', 'replaces'];
  return jsonEquals(omit(then, progress), omit(now, progress));
}

/** One field may take several requests: a pool's `config` member by member, a policy's `rules` one by one. */
function isBetween(live: Json | undefined, reviewed: Json | undefined, desired: Json | undefined): boolean {
  if (jsonEquals(live ?? null, reviewed ?? null) || jsonEquals(live ?? null, desired ?? null)) return true;
  if (isJsonObject(live)) {
    const [before, after] = [objectOf(reviewed), objectOf(desired)];
    return Object.keys({ ...before, ...live }).every((key) => isBetween(live[key], before[key], after[key]));
  }
  if (!Array.isArray(live)) return false;
  const has = (list: Json | undefined, element: Json) => listOf(list).some((other) => jsonEquals(other, element));
  const hasForeignElement = live.some((element) => !has(reviewed, element) && !has(desired, element));
  const hasLostElement = listOf(reviewed).some((element) => has(desired, element) && !has(live, element));
  return !hasForeignElement && !hasLostElement;
}

/** Each "(known after apply: ...)" text of a step with the value that it has by now, longest text first. */
type LateValues = readonly (readonly [placeholder: string, value: Json])[];

function lateValues({ steps }: PlanRun, address: string): LateValues {
  const run = steps.get(address);
  if (run === undefined) return [];
  const declared = run.item.declaration.desired;
  const references = referencesIn([declared, run.item.step.digestedFields ?? null]).flatMap((ref) => {
    const value = followPath(steps.get(ref.address)?.result.data ?? null, ref.path);
    return value === undefined ? [] : [[knownAfterApply(ref), value] as const];
  });
  return [...resolvedFields(declared, run.desired), ...references].sort(([a], [b]) => b.length - a.length);
}

function resolvedFields(declared: Value, now: Value | undefined): LateValues {
  if (now === undefined) return [];
  if (isUnknown(declared)) return isKnown(now) ? [[String(display(declared)), now]] : [];
  if (Array.isArray(declared) && Array.isArray(now))
    return declared.flatMap((item: Value, index) => resolvedFields(item, now[index]));
  if (!isJsonObject(declared) || !isJsonObject(now)) return [];
  return Object.entries(declared).flatMap(([key, item]) => [
    ...resolvedFields(item, now[key]),
    ...resolvedHash(key, item, now[key]),
  ]);
}

/** A digest has a hash for a field such as `secretKeyRef`, so the hash is the placeholder. */
function resolvedHash(key: string, declared: Value, now: Value = null): LateValues {
  return isSensitiveKey(key) && !isKnown(declared)
    ? [[hashForDigest(display(declared)), hashForDigest(display(now))]]
    : [];
}

function fillIn(value: Json, late: LateValues): Json {
  if (Array.isArray(value)) return value.map((item: Json) => fillIn(item, late));
  if (isJsonObject(value))
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, fillIn(item, late)]));
  if (typeof value !== 'string') return value;
  let text = value;
  for (const [placeholder, known] of late) {
    if (text === placeholder) return known;
    if (typeof known === 'string') text = text.replaceAll(placeholder, () => known);
  }
  return text;
}

/** Requests follow from the other fields, and the etag is named only if nothing else differs. */
function fieldDifferences(address: string, then: JsonObject, now: JsonObject): readonly Difference[] {
  const fields = Object.keys({ ...then, ...now }).filter(
    (field) => field !== 'requests' && field !== 'etag' && !jsonEquals(then[field], now[field]),
  );
  const named = fields.length > 0 ? fields : ['etag'];
  return named.map((field) => ({ address, field, then: shortText(then[field]), now: shortText(now[field]) }));
}

const NESTED: ReadonlySet<string> = new Set(['actual', 'desired', 'fields', 'guard', 'flags', 'replaces']);

/** People want to read `actual.parent`, not all of `actual`. */
function flatten(entry: JsonObject): JsonObject {
  return Object.fromEntries(
    Object.entries(entry).flatMap(([key, value]) =>
      NESTED.has(key) && isJsonObject(value)
        ? Object.entries(value).map(([field, inner]) => [`${key}.${field}`, inner])
        : [[key, value]],
    ),
  );
}

const LONGEST_TEXT = 160;

function shortText(value: Json | undefined): string {
  if (value == null) return '(none)';
  const text = typeof value === 'string' ? value : canonicalJson(value);
  return text.length > LONGEST_TEXT ? `${text.slice(0, LONGEST_TEXT)}...` : text;
}
