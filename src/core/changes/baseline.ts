import { type Baseline, UNRECORDED } from '../log/facts.ts';
import { innermostAround, isAtOrBelow, type Keys, mapLeaves, memberAt, textsIn, withValue } from '../value-paths.ts';
import { holdsHiddenSetting, REDACTED } from '../values/redaction-marks.ts';
import { canonicalJson, type Json, type JsonObject, listOf, omit, sha256Hex } from '../values/value.ts';
import type { UnmanagedField } from './change.ts';
import { type Danger, type DangerCatalogue, type DangerKind, dangersBetween, described, ranked } from './dangers.ts';
import { type ValueChange, verdictOfField } from './drift-verdict.ts';
import type { Omission } from './ignored-by-drift.ts';
import type { FormerValue, Undo } from './reverts.ts';

// Baselines let `drift` notice changes in fields that no step declares. For each such settable field, a fact remembers
// a mark: the value, with its free strings replaced by fingerprints. drift-verdict.ts judges each change.

/** A live field that no step declares. */
export interface Setting {
  /** The field's path, written as in `Leaf.path`: `template.containers[app].resources.cpuIdle`. */
  readonly path: string;
  /** The keys that lead to the field in `UndeclaredFields.live`. */
  readonly keys: Keys;
  /** The field's live value, with its secrets redacted. */
  readonly value: Json;
  /** The value in the form that a baseline stores: a fingerprint for each free text, and `PRESENT` for each secret. */
  readonly mark: Json;
  /**
   * The field is a machine's SSH keys. `value` is their number, and `mark` is their fingerprints, or 0 if there are
   * none. So a baseline that lacks this path has never recorded the keys; it does not say that there were none.
   */
  readonly isKeyRing?: boolean;
  /** For SSH keys whose `mark` is their number: a mark for each key. A baseline may have only the number. */
  readonly keyMarks?: Json;
  /** By the mark of each key: the fingerprint that a report may show. */
  readonly shownKeys?: ReadonlyMap<Json, string>;
  /** For keys that the machine inherits: the cloud id of the project's item, as in `Omission.of`. */
  readonly of?: string;
  /**
   * The field names the cloud's own copy of the declared code, which each deployment renews. A baseline that lacks
   * this path has never recorded it.
   */
  readonly isDeployedCode?: boolean;
  /**
   * For a list: the marks of the live elements that belong to other steps or to the cloud, and that `mark` leaves out.
   * They are removed from the baseline before the comparison, because it may date from before they belonged to others.
   */
  readonly ofOthers?: readonly Json[];
  /** For an entry of a list that guards something: how it weakens that list if it is new, or gone. */
  readonly weakens?: string | null | undefined;
}

export interface FoundFields {
  /** All live fields of the resource, with secrets redacted. */
  readonly live: JsonObject;
  readonly settings: readonly Setting[];
  /**
   * The paths that are not compared with the baseline, because the step declares them or they are never watched. Each
   * path also covers every field below it.
   */
  readonly skipped: ReadonlySet<string>;
  /**
   * The elements of skipped lists whose undeclared fields are compared all the same. Each element's path maps to the
   * keys that lead to it in `live`.
   */
  readonly elements: ReadonlyMap<string, Keys>;
  /** The settable parts of the live resource that are not compared, each with the reason. */
  readonly omitted: readonly Omission[];
  /** The fields that the cloud may move by itself in this resource. A baseline has them, but `drift` leaves them out. */
  readonly moved?: readonly Omission[];
  /** The paths that were not read. They are assumed to be unchanged since the baseline. */
  readonly presumed?: readonly string[];
  /** Whether a step can declare this top-level field. Any other unrecorded one is named only while it has a value. */
  isInput?(field: string): boolean;
  /** The top-level fields in which a switch that is not set may be on. So `false` is no empty value there. */
  readonly onUnlessSet?: readonly string[];
  /** Whether this empty value means something else than no value, as `0` does where the default is 3. */
  differsFromUnset?(keys: Keys, empty: Json): boolean;
  /** Whether the live value at these keys means the same as an empty one. */
  hasDefaultAt?(keys: Keys): boolean;
}

/** A field that differs from its baseline. A string of which only a fingerprint is known stays one. */
export interface ChangedField {
  readonly keys: Keys;
  /** Null if the field had no value. */
  readonly before: Json;
  readonly after: Json;
  /** The live resource with the baseline's values. */
  readonly former: JsonObject;
}

export interface UndeclaredFields extends FoundFields {
  /** For `--revert`. */
  readonly undo: Undo;
  /** The values that have changed in the field, for its verdict. */
  valueChangesOf(field: ChangedField): readonly ValueChange[];
  /**
   * Where a setting's value comes from, if its field tells. `create`: a new resource has it too, or gets one that the
   * cloud picks. `person`: the cloud never sets it.
   */
  sourceOf?(setting: Setting): 'create' | 'person' | null;
}

/** Whether the setting has a value that a resource without it may lack: no default, and nothing that the cloud sets. */
export function mayBeChosen(setting: Setting, now: UndeclaredFields): boolean {
  const { path, keys, mark, of, isDeployedCode } = setting;
  if (mark === null || of !== undefined || isDeployedCode || isMovedByCloud(path, now)) return false;
  const isMeant = mark === false && isInFields(path, now.onUnlessSet ?? []);
  if (isEmptyMark(mark) && !isMeant && !now.differsFromUnset?.(keys, mark)) return false;
  return now.sourceOf?.(setting) !== 'create';
}

/** Finds the live fields that `desired` does not declare. `desired` comes from a step or from a fact. */
export type FindUndeclared = (desired: Json) => UndeclaredFields;

/** The mark of a secret value. A baseline remembers only that the field had a value, and nothing about the value. */
export const PRESENT = '*';
/**
 * The mark of an object that has no value inside, and means something by being there. Among a baseline's unrecorded
 * fields, it stands for all such objects.
 */
export const EMPTY_OBJECT = '{}';
const FINGERPRINT = /^#[\da-f]{8}$/;

export function fingerprint(text: string): string {
  return `#${sha256Hex(text).slice(0, 8)}`;
}

/**
 * The form in which a baseline stores a string: `PRESENT` for a secret, and a fingerprint for a free text. If
 * `isChoice`, the string is one of a few known words, such as an enum value, and is stored as it is.
 */
export function markOfText(text: string, isChoice: boolean): string {
  if (holdsHiddenSetting(text)) return PRESENT;
  return isChoice || text === '' ? text : fingerprint(text);
}

/** Sorts the marks of a list whose order has no meaning, so that a reordering does not count as a change. */
export function asSet(marks: readonly Json[]): Json {
  return marks
    .map((mark) => canonicalJson(mark))
    .sort()
    .map((text): Json => JSON.parse(text));
}

/** A baseline has a setting's `keyMarks` under this prefix and its path. */
export const KEY_MARKS = '@keys.';

export function baselineOf({ settings }: UndeclaredFields): Baseline {
  const marks = Object.fromEntries(settings.flatMap(({ path, mark }) => (mark === null ? [] : [[path, mark]])));
  for (const { path, keyMarks } of settings) if (keyMarks) marks[KEY_MARKS + path] = keyMarks;
  return marks;
}

/** The top-level fields that the baseline has never recorded. */
function unrecordedFields(baseline: Baseline): readonly string[] {
  return listOf(baseline[UNRECORDED])
    .map(String)
    .filter((field) => field !== EMPTY_OBJECT);
}

/** Whether the setting is an empty object of which the baseline has no trace. */
function isNewObject(baseline: Baseline, { path, mark }: Setting): boolean {
  if (mark !== EMPTY_OBJECT) return false;
  return !Object.entries(baseline).some(([inner, value]) => isAtOrBelow(inner, path) && !isEmptyMark(value));
}

function isUnrecordedObject(baseline: Baseline, setting: Setting): boolean {
  return isNewObject(baseline, setting) && listOf(baseline[UNRECORDED]).includes(EMPTY_OBJECT);
}

function isInFields(path: string, fields: readonly string[]): boolean {
  return fields.some((field) => isAtOrBelow(path, field));
}

/**
 * The live values of the undeclared fields that the baseline has never recorded. Nobody can tell whether they are
 * new. An empty input counts too, because somebody may have cleared it.
 */
function unrecordedSettings(baseline: Baseline, now: FoundFields): readonly Setting[] {
  const fields = unrecordedFields(baseline);
  const isUnrecorded = (path: string) => !now.skipped.has(path) && isInFields(path, fields);
  const set = now.settings.filter(
    (one) => (!isEmptyMark(one.mark) && isUnrecorded(one.path)) || isUnrecordedObject(baseline, one),
  );
  const isEmpty = (field: string) => !set.some(({ path }) => isAtOrBelow(path, field));
  const empty = fields.filter((field) => isUnrecorded(field) && isEmpty(field) && now.isInput?.(field) !== false);
  return [...set, ...empty.map((path) => ({ path, keys: [path], value: now.live[path] ?? null, mark: null }))];
}

/** Describes each value that the baseline has never recorded, as if somebody had just set it. */
export function unrecordedValues(baseline: Baseline, now: UndeclaredFields, judge: Judge): readonly UnmanagedField[] {
  return unrecordedSettings(baseline, now).map((setting) =>
    asUnrecorded(changeOf(setting, null, now, { ...judge, counts: countsIfUndeclared })),
  );
}

/** Nobody can tell whether such a value is new. */
function asUnrecorded(change: Described): UnmanagedField {
  return { ...change, verdict: change.danger === null ? 'unsure' : 'drift' };
}

/** A resource type with its provider's catalogue, whose rules say which changes of such a resource are dangerous. */
export interface Judge {
  readonly catalogue: DangerCatalogue;
  readonly resourceType: string;
}

/**
 * The fields that no step declares, and whose live values in `now` differ from the `baseline`, including the fields
 * that were set or cleared since. Each has its verdict: `counts` only selects which dangers a change may be labelled
 * with. A field is left out if both values mean the same, or if the cloud has moved it.
 */
export function changesSince(
  baseline: Baseline,
  now: UndeclaredFields,
  judge: Judge,
  counts = countsIfUndeclared,
): readonly UnmanagedField[] {
  const differing = differingSettings(baseline, now);
  const former = differing
    .filter(({ setting }) => !setting.isKeyRing)
    .reduce((fields, { setting, before }) => withValue(fields, setting.keys, before), now.live);
  return differing.flatMap(({ setting, remembered, before }): UnmanagedField | [] => {
    const { keys, mark, value, isKeyRing, isDeployedCode } = setting;
    if (isKeyRing) return remembered === null ? [] : { ...changeOfKeys(setting, remembered), verdict: 'drift' };
    if (isDeployedCode) return remembered === null ? [] : { ...changeOfCode(setting), verdict: 'drift' };
    const change = changeOf(setting, remembered, now, { ...judge, counts });
    const values = isMovedByCloud(setting.path, now)
      ? [{ isMovedByCloud: true }]
      : now.valueChangesOf({ keys, before, after: restored(mark, value), former });
    const verdict = verdictOfField(values, change.danger !== null);
    return verdict === null ? [] : { ...change, verdict };
  });
}

function isMovedByCloud(path: string, { moved = [] }: FoundFields): boolean {
  return moved.some((field) => isAtOrBelow(path, field.path));
}

/** The recorded fields whose marks differ from the baseline's. */
function differingSettings(baseline: Baseline, now: UndeclaredFields) {
  const live = new Set(now.settings.map(({ path }) => path));
  const gone = Object.keys(baseline).flatMap((path): Setting[] => {
    const isNoField = path === UNRECORDED || path.startsWith(KEY_MARKS);
    const keys = live.has(path) || isNoField ? null : watchedKeys(now, path);
    return keys === null ? [] : [{ path, keys, value: null, mark: null }];
  });
  const unrecorded = unrecordedFields(baseline);
  return [...now.settings.map((one) => asRecordedIn(baseline, one)), ...gone].flatMap((setting) => {
    const remembered = keyMarksIn(baseline, setting) ?? withoutMarks(markAt(baseline, setting.path), setting.ofOthers);
    if (isInFields(setting.path, unrecorded)) return [];
    if (!differsInValue(remembered, setting, now) && !differsInPresence(baseline, setting, now)) return [];
    return { setting, remembered, before: restored(remembered, setting.value) };
  });
}

/** SSH keys are compared one by one if the baseline has them so, and otherwise by their number. */
function asRecordedIn(baseline: Baseline, setting: Setting): Setting {
  return keyMarksIn(baseline, setting) === null
    ? setting
    : { ...setting, mark: setting.keyMarks ?? 0, isKeyRing: true };
}

/** 0 if there were no keys. Null for any other setting, and if the baseline has only their number. */
function keyMarksIn(baseline: Baseline, { path, keyMarks }: Setting): Json {
  if (keyMarks === undefined) return null;
  return markAt(baseline, path) === 0 ? 0 : markAt(baseline, KEY_MARKS + path);
}

/** Empty values, such as null, false, 0 and an empty object, all count as equal. */
function differsInValue(remembered: Json, { path, mark }: Setting, { onUnlessSet = [] }: FoundFields): boolean {
  if (remembered === EMPTY_OBJECT || mark === EMPTY_OBJECT) return false;
  const isSwitched = (remembered === false) !== (mark === false) && isInFields(path, onUnlessSet);
  return isSwitched || !isSame(remembered, mark);
}

/** Whether an empty value with a meaning has come or gone. An object that gains or loses its members has done neither. */
function differsInPresence(baseline: Baseline, setting: Setting, now: FoundFields): boolean {
  const { path, keys, mark } = setting;
  const remembered = markAt(baseline, path);
  if ((remembered === null) === (mark === null)) return false;
  if (mark === EMPTY_OBJECT) return isNewObject(baseline, setting) && !isUnrecordedObject(baseline, setting);
  if (remembered === EMPTY_OBJECT)
    return memberAt(now.live, keys) == null && !now.settings.some((inner) => isAtOrBelow(inner.path, path));
  return isEmptyMark(remembered ?? mark) && now.differsFromUnset?.(keys, remembered ?? mark) === true;
}

/**
 * An entry for a machine's SSH keys, if the machine has any and the `baseline` has never recorded them. Nobody can then
 * tell whether a key is new, so the entry counts all of them as new. Empty in any other case.
 */
export function unrecordedKeys(baseline: Baseline, { settings }: UndeclaredFields): readonly UnmanagedField[] {
  return settings
    .filter(({ isKeyRing, path, value }) => isKeyRing && value !== 0 && markAt(baseline, path) === null)
    .map((setting) => asUnrecorded(changeOfKeys(setting, null)));
}

/** The same for SSH keys of which the `baseline` has only the number. */
export function countedKeys(baseline: Baseline, { settings }: UndeclaredFields): readonly UnmanagedField[] {
  return settings
    .filter((one) => one.keyMarks && keyMarksIn(baseline, one) === null)
    .map((one) => asUnrecorded(changeOfKeys({ ...one, mark: one.keyMarks ?? 0 }, null)));
}

/** The parts of the resource that a comparison with this baseline can't check, such as secret values. */
export function omissionsOf(baseline: Baseline, now: UndeclaredFields): readonly Omission[] {
  const hasHiddenValue = ({ value, mark }: Setting) =>
    holdsHiddenSetting(value) && !textsIn(mark).every((text) => FINGERPRINT.test(text));
  const read = now.settings.filter(({ path }) => !now.presumed?.some((outer) => isAtOrBelow(path, outer)));
  const keys = [...unrecordedKeys(baseline, now), ...countedKeys(baseline, now)];
  const unrecordedCode = read.filter(({ isDeployedCode, path }) => isDeployedCode && markAt(baseline, path) === null);
  return [
    ...now.omitted,
    ...(now.moved ?? []).filter(({ path }) => read.some((one) => isAtOrBelow(one.path, path))),
    ...unrecordedCode.map(({ path }) => ({ reason: 'unrecorded_code', path }) as const),
    ...read.filter(hasHiddenValue).map(({ path }) => ({ reason: 'undeclared_values', path }) as const),
    ...keys.map(({ path, of }) => ({ reason: 'unrecorded_keys', path, of }) as const),
    ...unrecordedSettings(baseline, now).map(({ path }) => ({ reason: 'unrecorded_fields', path }) as const),
  ];
}

/**
 * For a resource without a baseline: the live fields that no step declares, and whose values would be dangerous if
 * somebody had just set them, such as public access. A value that is dangerous only in comparison with an earlier value
 * is left out.
 */
export function dangerousValues(now: UndeclaredFields, judge: Judge): readonly UnmanagedField[] {
  // A value is no less dangerous for being a default, or one that the cloud moves.
  const values = { ...now, moved: [], valueChangesOf: () => [{}] };
  return changesSince({}, values, judge, isStandingDanger).filter(
    ({ danger, isOfPresence }) => danger !== null && !isOfPresence,
  );
}

/** Whether the danger lies in a live value itself, whoever set it and whatever it was before. */
export function isStandingDanger(danger: Danger): boolean {
  const isPlainGrant = danger.kind === 'role-gained' && 'grant' in danger && danger.grant.isOutsideIam;
  return countsIfUndeclared(danger) && !isPlainGrant && !described(danger).isRelative;
}

/**
 * A new baseline from the live fields `now`, except that `paths` keep their marks from the `earlier` baseline. So the
 * changes at those paths are not accepted, and `drift` still reports them.
 */
export function withoutAccepting(paths: readonly string[], earlier: Baseline, now: UndeclaredFields): Baseline {
  const stillUnrecorded = unrecordedFields(earlier).filter((field) => paths.some((path) => isAtOrBelow(path, field)));
  const isWatched = (path: string) => now.settings.some((one) => one.path === path) || watchedKeys(now, path) !== null;
  const unaccepted = paths.flatMap((path) => [path, KEY_MARKS + path]);
  // An empty object stays too, if its first member is not accepted.
  const isOpen = (path: string, mark: Json) =>
    mark === EMPTY_OBJECT ? paths.some((inner) => isAtOrBelow(inner, path)) : unaccepted.includes(path);
  const kept = Object.entries(earlier).filter(([path, mark]) => isOpen(path, mark) && isWatched(path));
  return {
    ...omit(baselineOf(now), unaccepted),
    ...Object.fromEntries(kept),
    ...(stillUnrecorded.length > 0 && { [UNRECORDED]: stillUnrecorded }),
  };
}

/**
 * How to put the `changes` back. The baseline has the whole former values of the `known` fields, and `undone` has the
 * way for each of those. `others` are the paths of further changed fields, which stay.
 */
export function undoOfChanges(
  baseline: Baseline,
  now: UndeclaredFields,
  changes: readonly UnmanagedField[],
  others: readonly string[],
) {
  const fields = changes.map(({ path }) => formerValue(baseline, now, path));
  const unknown = fields.filter(({ remembered }) => remembered !== 'value');
  const known = fields.filter(({ remembered }) => remembered === 'value');
  const staying = [...others, ...unknown.map(({ path }) => path)];
  return { known, unknown, undone: now.undo(known, { staying, remembered: Object.keys(baseline) }) };
}

/** Why a field whose former value is not known can't be put back. */
export function whyUnknown({ remembered }: { readonly remembered: string }): string {
  return remembered === 'name'
    ? 'The baseline has only its name, because the value may be a secret.'
    : 'The baseline has only a fingerprint of its former value.';
}

/**
 * The baseline's value of a changed field. `remembered` says how much of it the baseline has. For a `matched
 * fingerprint`, `value` is made of the live strings that have the baseline's fingerprints.
 */
function formerValue(
  baseline: Baseline,
  now: UndeclaredFields,
  path: string,
): FormerValue & { readonly remembered: 'value' | 'name' | 'fingerprint' | 'matched fingerprint' } {
  const setting = now.settings.find((one) => one.path === path);
  const mark = withoutMarks(markAt(baseline, path), setting?.ofOthers);
  const former = {
    path,
    keys: setting?.keys ?? watchedKeys(now, path) ?? [],
    value: restored(mark, setting?.value ?? null),
  };
  if (textsIn(mark).includes(PRESENT)) return { ...former, remembered: 'name' };
  if (!hasFingerprint(mark)) return { ...former, remembered: 'value' };
  return { ...former, remembered: hasFingerprint(former.value) ? 'fingerprint' : 'matched fingerprint' };
}

function hasFingerprint(mark: Json): boolean {
  return textsIn(mark).some((text) => FINGERPRINT.test(text));
}

function markAt(baseline: Baseline, path: string): Json {
  return Object.hasOwn(baseline, path) ? (baseline[path] ?? null) : null;
}

function withoutMarks(remembered: Json, others: readonly Json[] = []): Json {
  if (others.length === 0 || !Array.isArray(remembered)) return remembered;
  const texts = new Set(others.map((mark) => canonicalJson(mark)));
  const rest = remembered.filter((mark: Json) => !texts.has(canonicalJson(mark)));
  return rest.length === 0 ? null : rest;
}

/**
 * The keys that lead to a baseline's `path` in the live resource, whether or not a value is there now:
 * `containers[app].image` may give `['containers', '0', 'image']`. Null if the path is not compared: the step declares
 * it by now, it is never watched, or it is inside a list element that is gone.
 */
function watchedKeys({ skipped, elements }: UndeclaredFields, path: string): Keys | null {
  const element = innermostAround(path, elements.keys());
  if (skipped.has(path) || [...skipped].some((one) => one.length > element.length && isAtOrBelow(path, one)))
    return null;
  return [...(elements.get(element) ?? []), ...path.slice(element.length).split('.').filter(Boolean)];
}

/**
 * The empty values. They all count as equal, because an API may omit such a value in one response and give it in the
 * next.
 */
const ZEROS: readonly Json[] = [null, false, 0, '0', '0s', ''];

export function isEmptyMark(mark: Json): boolean {
  return ZEROS.includes(mark);
}

function isSame(remembered: Json, mark: Json): boolean {
  if (isEmptyMark(remembered) || isEmptyMark(mark)) return isEmptyMark(remembered) && isEmptyMark(mark);
  // `PRESENT` matches any value, because a copy of a declared secret is redacted only in runs that know the secret.
  return remembered === PRESENT || mark === PRESENT || canonicalJson(remembered) === canonicalJson(mark);
}

const UNDECLARED_DANGERS: readonly DangerKind[] = ['data-loss', 'data-expiry', 'public-access', 'protection-off'];

/**
 * Whether `drift` reports this danger for a field that no step declares. It reports `data-loss`, `data-expiry`,
 * `public-access`, `protection-off` and `role-gained`, and no other kind. A `role-gained` that is a grant to a named
 * member is left out too, because `--grants` reports it.
 */
export function countsIfUndeclared(danger: Danger): boolean {
  const isOfPolicy = 'grant' in danger && !danger.grant.isMembership && !danger.grant.isOutsideIam;
  return UNDECLARED_DANGERS.includes(danger.kind) || (danger.kind === 'role-gained' && !isOfPolicy);
}

type Described = Omit<UnmanagedField, 'verdict'>;

/**
 * Describes the change of one undeclared field. To judge its danger, the live resource is compared with a copy in which
 * this field has its `remembered` value.
 */
function changeOf(
  setting: Setting,
  remembered: Json,
  now: UndeclaredFields,
  judge: Judge & { readonly counts: typeof countsIfUndeclared },
): Described {
  const { path, keys, value } = setting;
  const undone = withValue(now.live, keys, restored(remembered, value));
  const dangers = dangersBetween(judge.catalogue, judge.resourceType, [undone, now.live]);
  const text = remembered === null || setting.mark === null ? setting.weakens : null;
  const ofEntry: readonly Danger[] = text ? [{ kind: 'protection-off', path, text, isRelative: true }] : [];
  const isOfPresence = remembered !== setting.mark && !differsInValue(remembered, setting, now);
  const [gravest] = ranked([...dangers, ...ofEntry].filter(judge.counts));
  return {
    path,
    before: hasFingerprint(remembered) ? null : restored(remembered, null),
    actual: value,
    danger: gravest?.kind ?? null,
    wasSet: remembered !== null,
    ...(isOfPresence && { isOfPresence }),
    why: gravest === undefined ? null : described(gravest).text,
    ...(gravest && 'subject' in gravest && { whyParts: { subject: gravest.subject, gist: gravest.gist } }),
  };
}

function changeOfCode({ path, value }: Setting): Described {
  return { path, before: null, actual: value, danger: 'new-code', wasSet: true, why: 'somebody has deployed it again' };
}

function changeOfKeys({ path, keys, value, mark, of, shownKeys }: Setting, remembered: Json): Described {
  const known = listOf(remembered);
  const added = listOf(mark).filter((key) => !known.includes(key));
  const gained = added.length;
  // A project's keys are at no place of a machine.
  const holder = keys.length > 0 ? 'the machine' : 'each machine of the project';
  return {
    path,
    before: remembered === null ? null : known.length,
    actual: value,
    danger: gained === 0 ? null : 'public-access',
    wasSet: remembered !== null,
    why: gained === 0 ? null : `${holder} has ${gained === 1 ? 'a new SSH key' : `${gained} new SSH keys`}`,
    newKeys: gained,
    ...(gained > 0 && { added_keys: added.map((key) => shownKeys?.get(key) ?? REDACTED).sort() }),
    ...(of !== undefined && { of }),
  };
}

/**
 * Turns a `mark`, the form in which a baseline stores a value, back into a value as far as possible. A fingerprint (a
 * short hash) becomes its string if `live` still has that string, and otherwise stays. `PRESENT`, which stands for a
 * secret, becomes `***redacted***`.
 */
function restored(mark: Json, live: Json): Json {
  if (mark === EMPTY_OBJECT) return {};
  const known = new Map<unknown, string>(textsIn(live).map((text) => [fingerprint(text), text]));
  return mapLeaves(mark, (leaf) => (leaf === PRESENT ? REDACTED : (known.get(leaf) ?? leaf))) as Json;
}
