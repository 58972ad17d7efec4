// Compares a live resource with its step.

import { type FindUndeclared, isEmptyMark, type UndeclaredFields } from '../../../core/changes/baseline.ts';
import type { Change, Diff } from '../../../core/changes/change.ts';
import { droppedKeys } from '../../../core/changes/diff.ts';
import type { EditEvidence } from '../../../core/changes/edit-evidence.ts';
import type { Omission } from '../../../core/changes/ignored-by-drift.ts';
import { type Diagnostic, diagnostic, isError } from '../../../core/diagnostics.ts';
import { withoutOption } from '../../../core/secrets/env-and-header-values.ts';
import type { Rendered } from '../../../core/secrets/secret.ts';
import { hideLike, isHeldBack } from '../../../core/secrets/secret-keys.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import { unfinishedRestart } from '../../../core/steps/readiness.ts';
import { type Keys, mapLeaves, memberAt } from '../../../core/value-paths.ts';
import { isHidden, OTHER_SECRET, REDACTED } from '../../../core/values/redaction-marks.ts';
import {
  display,
  displayObject,
  isUnknown,
  type Json,
  type JsonObject,
  jsonEquals,
  mapAt,
  mapMembers,
  objectOf,
  omit,
  pick,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { changeOfFields, undeclaredAmong } from '../../kit/build-change.ts';
import type { Target } from '../../read-records.ts';
import { kindOf } from '../actions.ts';
import { changesBy, fieldKey, isUsual, usualAt } from '../define-kind.ts';
import { KEEP_OR_REPLACE } from '../inputs/change-modes.ts';
import { isReservedLabel, unsendableLabels } from '../inputs/labels.ts';
import type { Field, KindDefinition, OwnComparison } from '../kind-types.ts';
import { type FunctionVersion, type Live, SPEC_LABEL, type Watched } from '../live-resource.ts';
import { managedLabels, NONCE_LABEL } from '../ownership-labels.ts';
import { undoOf } from '../watching/undo-drift.ts';
import { withoutCredentials } from './credentials.ts';
import { editEvidence, hasNoOwnFlag } from './edit-evidence.ts';
import { furtherResets, sourceOfSetting } from './resets.ts';
import { specDigest, specOf } from './spec.ts';

/** The number of loop positions to try for a digest that was made before the elements had keys. */
const POSITIONS = 100;

type Compared = Pick<Target, 'declaration' | 'desired' | 'recorded' | 'interrupted' | 'history' | 'mayShow'> & {
  /** The plan knew the digest, so `recorded` has the live label only if the hidden inputs are unchanged. */
  readonly isPlanned?: boolean;
  readonly purpose?: Target['purpose'];
};

/** What the parts of one comparison share. */
interface Comparison {
  readonly live: Live;
  readonly target: Compared;
  readonly definition: KindDefinition;
  /** The findings of the kind's own comparison, if it has one. */
  readonly own: OwnComparison | undefined;
  readonly state: HiddenState;
  readonly outgrown: JsonObject;
}

type Findings = OwnComparison['observed'] &
  Pick<
    PresentObservation,
    'actual' | 'change' | 'warnings' | 'restart' | 'undeclared' | 'furtherResets' | 'asRecorded' | 'evidence'
  >;

/** The fields of a live resource and its change, with warnings about what no diff can show. */
export function compare(live: Live, target: Compared): Findings {
  const comparison = comparisonOf(live, target);
  const actual = actualFields(comparison);
  const adopted = asAdopted(target, actual);
  const change = adopted?.change ?? changeOfFields(target, actual, normalized(comparison, actual));
  const restart = restartOf(live, target, Object.keys(change.diff));
  const notes = updateNotesOf(live, target.desired, Object.keys(change.diff), restart === 'needed');
  return {
    actual,
    undeclared: undeclaredOf(live),
    furtherResets: () => furtherResets(live, target, comparison.outgrown),
    evidence: () => evidenceOf(comparison, change.diff),
    change: wholeChange(comparison, change, notes.find(isError)),
    warnings: [
      ...liveWarnings(comparison, restart === 'interrupted'),
      ...notes.filter((note) => !isError(note)),
      ...(restart === 'interrupted' ? [unfinishedRestart()] : []),
    ],
    ...(restart === null ? {} : { restart }),
    ...comparison.own?.observed,
    ...(adopted && { asRecorded: adopted.recorded }),
  };
}

function comparisonOf(live: Live, target: Compared): Comparison {
  const definition = kindOf(live.kind);
  const own = definition.hooks?.compare?.(live, target.desired, objectOf(target.recorded), definition.hidden);
  const [state, outgrown] = [hiddenState(live, target, own), outgrownSizes(live, target.desired)];
  return { live, target, definition, own, state, outgrown };
}

/** The live fields as a report may show them: in the step's spelling, and without secrets. */
function actualFields({ live, target, definition }: Comparison) {
  const { desired, recorded = null } = target;
  const unset = definition.fields.filter((field) => field.onlyIfSet && !(fieldKey(field) in desired)).map(fieldKey);
  const fields = { ...omit(spelledAsDeclared(live, desired), unset), ...narrowed(live, desired) };
  return {
    ...withoutCredentials(fields, [displayObject(desired), recorded]),
    ...concealed(live, target),
    ...codeByVersion(live, target),
    labels: comparedLabels(live, target),
  };
}

/** The `actual` fields, with the declared value wherever a difference must cause no update. */
function normalized({ target, state, outgrown }: Comparison, actual: JsonObject): JsonObject {
  const spec = specOf(target.desired);
  // The live label is left as it is, so that later plans can still warn.
  const keepsLabel = (state === 'changed' || state === 'undeclared') && spec !== '';
  return {
    ...actual,
    ...outgrown,
    labels: { ...objectOf(actual['labels']), ...(keepsLabel && { [SPEC_LABEL]: spec }) },
  };
}

/** Adds to the change of the fields what their diff can't tell: hidden inputs, and why `yc` would refuse the update. */
function wholeChange({ live, target, definition, own, state }: Comparison, change: Change, error?: Diagnostic): Change {
  const hiddenFields = state === 'changed' ? definition.hidden.filter((key) => key in target.desired) : [];
  const refusal = change.refusals[0] ?? refusalOf(definition.fields, change.diff) ?? error;
  const isOfRestart = (key: string) => changesBy(definition, 'restart', [key]);
  return {
    ...(definition.acl?.withReplaced(change, live) ?? change),
    ...(own && { before: { ...own.impliedFields, ...change.before } }),
    fixed: [...hiddenFields, ...change.fixed],
    refusals: refusal === undefined ? [] : [refusal],
    ...(change.fixed.length > 0 && change.fixed.every(isOfRestart) && { needsOnlyRestart: true }),
    since: (applied) => ({ diff: compare(live, { ...target, desired: withLiveDigest(applied, live) }).change.diff }),
  };
}

/** Tells `plan/edits` whether the update carries an edit of the step, and why some edits need no request. */
function evidenceOf({ live, target, definition, own, state, outgrown }: Comparison, diff: Diff): EditEvidence {
  const { desired, history } = target;
  const { fields, hidden, acl } = definition;
  // A machine that was created with the declared keys never got the removed one.
  const isAsCreated = state === 'same' && hidden.some((key) => key in desired);
  const holdsKey = (key: string) =>
    (history?.removals !== undefined && !isAsCreated) || history?.memory?.unsent?.some(({ keys }) => keys[0] === key);
  return {
    ...editEvidence(definition, { ...own?.impliedFields, ...live.fields, labels: live.labels }, live.folderId),
    carries: ({ keys: [key = ''], after }) =>
      fields.some((field) => fieldKey(field) === key && hasNoOwnFlag(field, after)) ? key in diff : undefined,
    roleOf: (edit) => {
      const [key = ''] = edit.keys;
      if (holdsKey(key) && own?.losesKey(edit)) return 'kept key';
      if (acl?.displaces(desired, key) || own?.displaced.includes(key)) return 'displaced';
      return key in outgrown ? 'noted' : undefined;
    },
  };
}

/** The warnings that hold whether or not the step changes anything. */
function liveWarnings({ live, definition, own, state, outgrown }: Comparison, isRestarting: boolean): Diagnostic[] {
  const details: string[] = [];
  if (state === 'assumed')
    details.push(
      `yc does not show the ${definition.input.hiddenNoun} of this ${definition.noun}; it is taken to be as declared.`,
    );
  if (['STOPPED', 'STOPPING'].includes(live.status) && !isRestarting)
    details.push(`Its status is ${live.status}. infra does not start a resource that somebody has stopped.`);
  return [
    ...details.map((detail) => diagnostic('UNSUPPORTED', detail, { severity: 'warning' })),
    ...(state === 'changed' ? [awaitsReplacement(definition, own)] : []),
    ...live.warnings,
    ...Object.keys(outgrown).map((key) =>
      diagnostic('FIELD_MOVED', `Autoscaling has raised ${key} to ${live.fields[key]}, and infra keeps that.`),
    ),
  ];
}

const CODE = 'package_sha256';
const OF_VERSION = 'version ';

/** Code that somebody else has deployed has no digest. From its adoption on, the id of its version stands for it. */
function codeByVersion({ fields, version }: Live, target: Compared): JsonObject {
  if (version === undefined) return {};
  if (fields[CODE] !== '') return hasCopiedDigest(version, target) ? { [CODE]: OF_VERSION + version.id } : {};
  const { desired, recorded, history, purpose } = target;
  const isAccepted = [desired, objectOf(recorded)].some((values) => textAt(values, CODE).startsWith(OF_VERSION));
  // An adoption may have logged an empty `package_sha256`, which `drift` must not find equal to any version's.
  const isLoggedEmpty = desired[CODE] === '' && history?.memory !== undefined;
  return purpose === 'adopt' || isAccepted || isLoggedEmpty ? { [CODE]: OF_VERSION + version.id } : {};
}

/** Other tools copy the last version's description, so the digest there holds only for a version that infra deployed. */
function hasCopiedDigest({ id, createdAt }: FunctionVersion, { desired, recorded, history, interrupted }: Compared) {
  const codes = [desired, objectOf(recorded)].map((values) => textAt(values, CODE));
  if (codes.includes(OF_VERSION + id)) return true;
  if (history === undefined) return false;
  // An interrupted write may have deployed it, unless it is older. `yc` prints whole seconds.
  const isOlderThanWrite = Date.parse(createdAt ?? '') + 1000 <= (interrupted?.loggedAt ?? 0);
  if (interrupted !== null && !isOlderThanWrite) return false;
  return codes.some((code) => code.startsWith(OF_VERSION)) || (history.memory?.deployed?.version ?? id) !== id;
}

/** An adoption leaves the digest of the former inputs on the resource, so another digest is nobody's change. */
function withLiveDigest(applied: JsonObject, { labels }: Live): JsonObject {
  const digest = labels[SPEC_LABEL];
  return digest === undefined
    ? applied
    : { ...applied, labels: { ...objectOf(applied['labels']), [SPEC_LABEL]: digest } };
}

function awaitsReplacement({ noun, input }: KindDefinition, own: OwnComparison | undefined): Diagnostic {
  const detail = `This ${noun} was created with another ${input.hiddenNoun}. The declared one takes effect on a new ${noun} only.`;
  return own?.awaitsReplacement(detail) ?? diagnostic('ACTION_NEEDED', detail, KEEP_OR_REPLACE);
}

/** The declared sizes that the cloud's autoscaling has left behind. Such a size is only the least one. */
function outgrownSizes({ fields, autoscaled = [] }: Live, desired: ValueObject): JsonObject {
  const sizes = autoscaled.map((key) => [key, Number(display(desired[key] ?? null))] as const);
  return Object.fromEntries(sizes.filter(([key, size]) => key in desired && size < Number(fields[key])));
}

function updateNotesOf(
  live: Live,
  desired: ValueObject,
  changed: readonly string[],
  restarts: boolean,
): readonly Diagnostic[] {
  const definition = kindOf(live.kind);
  const changes = (way: Field['change']) => changesBy(definition, way, changed);
  const stopsFor = changed.filter((key) => changesBy(definition, 'restart', [key]));
  const ofLabels = changed.includes('labels') ? unsendableLabels(live.labels, desired) : [];
  return [...ofLabels, ...(definition.update.notes?.({ live, desired, changed, changes, restarts, stopsFor }) ?? [])];
}

/**
 * An adoption writes nothing to the cloud, so `infra-spec` keeps the digest of the former inputs. That is no change
 * while the step, the log and the resource agree on everything else.
 */
function asAdopted(target: Compared, actual: JsonObject) {
  const { declaration, desired } = target;
  const recorded = objectOf(target.recorded);
  const isOutdated = specOf(recorded) !== '' && specOf(desired) !== '' && specOf(recorded) !== specOf(desired);
  if (!isOutdated || target.history === undefined || target.history.memory?.unconfirmed !== undefined) return null;
  const relabelled = { ...desired, labels: { ...mapAt(desired, 'labels'), [SPEC_LABEL]: specOf(recorded) } };
  // A step that declares an empty string, such as a description, may have no such field.
  const blanks = Object.keys(recorded).filter((key) => recorded[key] === '' && !(key in desired));
  if (!jsonEquals(relabelled, omit(recorded, blanks))) return null;
  const change = changeOfFields({ declaration, desired: relabelled }, actual);
  return change.kind === 'none' ? { change, recorded } : null;
}

/** For the baseline: the fields that a step can set, the other settings, other people's labels, and `metadata`. */
export function undeclaredOf(live: Watched, watched?: (desired: JsonObject) => JsonObject): FindUndeclared {
  const { baseline } = kindOf(live.kind).hooks ?? {};
  return (desired) => {
    const usual = (resource: Watched, declared: JsonObject) => undeclaredFields(resource, declared, watched);
    return (baseline ?? usual)(live, objectOf(desired), usual);
  };
}

function undeclaredFields(
  live: Watched,
  desired: JsonObject,
  watched?: (desired: JsonObject) => JsonObject,
): UndeclaredFields {
  const { kind, fields, labels, metadata, watchedSettings = {} } = live;
  const { fields: all, acl } = kindOf(kind);
  // A list of ids shows the same as the field of one id, so only one of them is watched.
  const listed = all.filter(({ input }) => input.key in desired).map(({ isListOf }) => isListOf);
  // A step that declares such an input now has made the read look it up. No baseline has it.
  const assigned = unwatchedParts(live, desired).map(({ path }) => path);
  const settable = all.filter(
    (field) =>
      field.change !== null &&
      !assigned.includes(fieldKey(field)) &&
      field.isListOf === undefined &&
      fieldKey(field) in fields &&
      !listed.includes(fieldKey(field)),
  );
  const values = settable.map((field) => {
    const value = isUsual(field, fields) ? null : (fields[fieldKey(field)] ?? null);
    return [fieldKey(field), mayBeSecret(field, value) ? mapLeaves(value, () => REDACTED) : value];
  });
  const foreign = omit(labels, Object.keys(labels).filter(isReservedLabel));
  const choices = settable.filter(({ input }) => input.isChoice).map(fieldKey);
  const keyed = settable.filter(({ comparesDeclaredKeys }) => comparesDeclaredKeys).map(fieldKey);
  const others = {
    ...live.otherSettings,
    ...watchedSettings,
    labels: foreign,
    ...(metadata && { metadata }),
    ...watched?.(desired),
  };
  const ofAcl = acl?.watched(fields, desired);
  const watchedFields = withoutCredentials({ ...Object.fromEntries(values), ...ofAcl?.values, ...others });
  const fieldAt = (key?: string) => settable.find((field) => fieldKey(field) === key);
  const defaultAt = ([key = '', ...inner]: Keys) => (key in others ? null : usualAt(fieldAt(key), inner));
  const find = undeclaredAmong(
    watchedFields,
    [...choices, ...(ofAcl?.choices ?? [])],
    [...keyed, 'metadata'],
    defaultAt,
  );
  const undo = undoOf(all, watchedFields);
  const found = find({ ...desired, ...ofAcl?.declared });
  return {
    ...found,
    // A baseline from before the step had the list may have the other field.
    skipped: new Set([...found.skipped, ...listed.filter((key) => key !== undefined)]),
    // A baseline without `grants` shows by its `acl` whether somebody has emptied them.
    isInput: (key) => key in watchedFields && !(key in { ...watchedSettings, ...ofAcl?.values }),
    onUnlessSet: settable.filter(({ isOnUnlessSet }) => isOnUnlessSet).map(fieldKey),
    differsFromUnset: (keys) => !isEmptyMark(defaultAt(keys) ?? null),
    sourceOf: (setting) => sourceOfSetting(kindOf(kind), setting),
    undo: acl?.undoingOnce(undo) ?? undo,
    omitted: unwatchedParts(live, desired),
  };
}

/** An empty string stands for a field that is not set. */
function mayBeSecret({ mayHoldSecrets, secret }: Field, value: Json | undefined): boolean {
  return (mayHoldSecrets === true || secret !== undefined) && value !== '';
}

function unwatchedParts({ kind }: Pick<Live, 'kind'>, desired: JsonObject): readonly Omission[] {
  const assigned = kindOf(kind).watching.assignedInputs?.(desired) ?? [];
  return assigned.map((path) => ({ reason: 'assigned_values', path }));
}

/** These fields are not marked `fixed`, so that no plan suggests a replacement where another value will do. */
function refusalOf(fields: readonly Field[], diff: Diff): Diagnostic | null {
  const reasons = fields.flatMap((field) => {
    const sides = diff[fieldKey(field)];
    const why = sides && field.refusal?.(sides.desired, sides.actual);
    return why ? { field, text: `${fieldKey(field)} ${why}.` } : [];
  });
  if (reasons.length === 0) return null;
  const ways = reasons.some(({ field }) => field.isReplacedIfRefused) ? KEEP_OR_REPLACE : {};
  return diagnostic('UNSUPPORTED', reasons.map(({ text }) => text).join(' '), ways);
}

/** The live fields, with the declared form of each value that the cloud has normalised. */
export function spelledAsDeclared({ kind, fields, folderId }: Live, desired: ValueObject): JsonObject {
  const respelled = kindOf(kind).fields.flatMap((field) => {
    const [key, { asDeclared }] = [fieldKey(field), field];
    const live = fields[key];
    if (asDeclared === undefined || live === undefined) return [];
    return [[key, asDeclared(live, display(desired[key] ?? null), folderId)] as const];
  });
  return { ...fields, ...Object.fromEntries(respelled) };
}

/** The live maps of which only the declared keys are compared, cut down to those keys. */
function narrowed({ kind, fields }: Live, desired: ValueObject): JsonObject {
  const keys = kindOf(kind)
    .fields.filter((field) => field.comparesDeclaredKeys && fieldKey(field) in desired)
    .map(fieldKey);
  const declaredPart = (key: string) =>
    Object.fromEntries(Object.entries(objectOf(fields[key])).filter(([name]) => name in mapAt(desired, key)));
  return Object.fromEntries(keys.map((key) => [key, declaredPart(key)]));
}

/** infra's own labels without the nonce, and those that the step declares or has just dropped. */
function comparedLabels({ labels }: Live, { declaration, desired }: Compared): JsonObject {
  // An unknown map may turn out to have any key, and the read before the write must show the same keys as the plan's.
  const wanted = isUnknown(declaration.desired['labels']) ? omit(labels, [NONCE_LABEL]) : mapAt(desired, 'labels');
  const keys = [...Object.keys(wanted), ...droppedKeys(declaration.fields, 'labels')];
  return {
    ...managedLabels(labels),
    ...pick(labels, keys),
  };
}

/** The fields that may hold secrets, with every value hidden that the step neither declares nor has last applied. */
function concealed({ kind, fields }: Live, { desired, recorded, mayShow }: Compared): JsonObject {
  const keys = kindOf(kind)
    .fields.filter((field) => field.mayHoldSecrets && mayBeSecret(field, fields[fieldKey(field)]))
    .map(fieldKey);
  const isDeclared = (leaf: Rendered, path: Keys) =>
    [desired, objectOf(recorded)].some((values) => memberAt(values, path) === leaf);
  const suspects = pick(fields, keys);
  // A fact lacks the value of a variable such as TOKEN_URL, or of a route such as /token, so drift can't compare it.
  const isHarmless = (leaf: Rendered, path: Keys) =>
    memberAt(desired, path) !== undefined &&
    mayShow?.(withoutOption(String(leaf))) === true &&
    !isHeldBack(leaf, suspects, path);
  const shown = (leaf: Rendered, path: Keys) =>
    isDeclared(leaf, path) || isHarmless(leaf, path) ? leaf : OTHER_SECRET;
  return objectOf(
    mapLeaves(hideLike(suspects, [displayObject(desired)]), (leaf, path) =>
      isHidden(memberAt(desired, path)) ? REDACTED : shown(leaf, path),
    ),
  );
}

/** A stopped resource is `UPDATING` while it is changed, and one that is `STARTING` may still fail to start. */
const DURING_RESTART = ['STOPPING', 'STOPPED', 'UPDATING', 'STARTING'];

function restartOf({ kind, status }: Live, { declaration, interrupted }: Compared, changed: readonly string[]) {
  if (interrupted?.wasRestarting && DURING_RESTART.includes(status)) return 'interrupted';
  const needsStop = changesBy(kindOf(kind), 'restart', changed);
  return needsStop && declaration.options['allow_restart'] === true && status === 'RUNNING' ? 'needed' : null;
}

type HiddenState = 'same' | 'changed' | 'assumed' | 'undeclared';

/** Checks the `create only` inputs: hashed with the live fields, they must give the digest in the label. */
function hiddenState(live: Live, target: Compared, own: OwnComparison | undefined): HiddenState {
  const {
    declaration: { options },
    desired,
    recorded,
  } = target;
  const definition = kindOf(live.kind);
  const label = live.labels[SPEC_LABEL];
  if (!definition.hidden.some((key) => key in desired)) {
    // An imported step, and its fact, can't know the digest: they accept any while the fields agree.
    const mayOmit = definition.hidden.length > 0 && ('resource_id' in options || !('dependencies' in options));
    const fields = { ...live.fields, ...narrowed(live, desired) };
    const agrees = (key: string) =>
      key === 'labels' || definition.fieldRules[key] === 'identity' || jsonEquals(desired[key], fields[key]);
    return mayOmit && label !== undefined && Object.keys(desired).every(agrees) ? 'undeclared' : 'same';
  }
  if (label === undefined) return 'assumed';
  if (specOf(desired) === '' || specOf(desired) === label) return 'same';
  const shown = mapMembers(desired, (value, key) => live.fields[key] ?? value);
  const moved = Object.keys(desired).filter((key) => !jsonEquals(desired[key], shown[key]));
  const matches = (spec: ValueObject) =>
    logicalIdHistory(options).some((ids) => {
      const current = { ...spec, ...omit(ids, moved) };
      return [current, ...(own?.formerSpecs(current, ids) ?? [])].some(
        (one) => specDigest(definition, one, {}) === label,
      );
    });
  // An interrupted update or an adoption has changed the fields, but not the label yet.
  const applied = objectOf(recorded);
  const isAsApplied =
    specOf(applied) === label && definition.hidden.every((key) => jsonEquals(applied[key], desired[key]));
  const trustsLog = options['allow_restart'] === true || target.isPlanned || target.history !== undefined;
  if (matches(shown) || (isAsApplied && (trustsLog || own?.trustsLog))) return 'same';
  return matches(omit(shown, definition.hidden)) ? 'assumed' : 'changed';
}

/** The logical ids of the dependencies, followed by their possible former ids as loop positions. */
function logicalIdHistory(options: ValueObject): readonly ValueObject[] {
  const current = mapAt(options, 'dependencies');
  const looped = Object.entries(mapAt(options, 'positional_dependencies'));
  const history = [current];
  for (let position = 0; position < POSITIONS; position += 1) {
    const variants = [current];
    for (const [field, form] of looped)
      variants.push(...variants.map((ids) => ({ ...ids, [field]: String(form).replace('#', String(position)) })));
    history.push(...variants.slice(1));
  }
  return history;
}
