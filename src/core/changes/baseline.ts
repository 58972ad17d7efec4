import type { Baseline } from '../log/facts.ts';
import { type Keys, mapLeaves, textsIn, withValue } from '../paths.ts';
import { REDACTED } from '../secrets/redaction.ts';
import { canonicalJson, type Json, type JsonObject, listOf, omit, sha256Hex } from '../values/value.ts';
import type { UnmanagedField } from './change.ts';
import { type Danger, type DangerCatalogue, type DangerKind, dangersBetween, described, ranked } from './dangers.ts';
import type { Omission } from './omissions.ts';

// A fact remembers a mark for each settable field that its step does not declare. docs/guides/drift.md has the rules.

/** A live value that no step declares. */
export interface Setting {
  /** As in a leaf: `template.containers[app].resources.cpuIdle`. */
  readonly path: string;
  /** The way to it in `UndeclaredFields.live`. */
  readonly keys: Keys;
  /** Without secrets. */
  readonly value: Json;
  /** The value as a baseline has it: with a fingerprint for each text, and `PRESENT` for each secret. */
  readonly mark: Json;
  /**
   * `value` is the number of a machine's SSH keys, and `mark` their fingerprints, or 0 for none. So a baseline without
   * the path says nothing about them.
   */
  readonly isKeyRing?: boolean;
  /** The marks of the list's live elements that `mark` leaves to others. The baseline may be older than their claim. */
  readonly ofOthers?: readonly Json[];
}

export interface UndeclaredFields {
  /** All live fields, without secrets. */
  readonly live: JsonObject;
  readonly settings: readonly Setting[];
  /** The paths that are declared or never watched, each with all that is inside it. */
  readonly skipped: ReadonlySet<string>;
  /** The elements of skipped lists whose undeclared members are watched all the same, with the way to each. */
  readonly elements: ReadonlyMap<string, Keys>;
  /** The live parts that could be set, and are not watched. */
  readonly omitted: readonly Omission[];
  /** The paths that were not read, and are taken to be as the baseline has them. */
  readonly presumed?: readonly string[];
}

/** Takes the desired value of a step or a fact. */
export type FindUndeclared = (desired: Json) => UndeclaredFields;

/** The mark of a value of which only the name is remembered. */
export const PRESENT = '*';
const FINGERPRINT = /^#[\da-f]{8}$/;

export function fingerprint(text: string): string {
  return `#${sha256Hex(text).slice(0, 8)}`;
}

/** `isChoice`: the text is one of a few known words. */
export function markOfText(text: string, isChoice: boolean): string {
  if (text.includes(REDACTED)) return PRESENT;
  return isChoice || text === '' ? text : fingerprint(text);
}

/** The order of a set is no change. */
export function asSet(marks: readonly Json[]): Json {
  return marks
    .map((mark) => canonicalJson(mark))
    .sort()
    .map((text): Json => JSON.parse(text));
}

export function baselineOf({ settings }: UndeclaredFields): Baseline {
  return Object.fromEntries(settings.flatMap(({ path, mark }) => (mark === null ? [] : [[path, mark]])));
}

/** The kind whose dangers apply. */
export interface Judge {
  readonly catalogue: DangerCatalogue;
  readonly resourceType: string;
}

/** The fields that differ from the baseline. */
export function changesSince(
  baseline: Baseline,
  now: UndeclaredFields,
  judge: Judge,
  counts = countsIfUndeclared,
): readonly UnmanagedField[] {
  const live = new Set(now.settings.map(({ path }) => path));
  const gone = Object.keys(baseline).flatMap((path): Setting[] => {
    const keys = live.has(path) ? null : watchedKeys(now, path);
    return keys === null ? [] : [{ path, keys, value: null, mark: null }];
  });
  return [...now.settings, ...gone].flatMap((setting) => {
    const remembered = withoutMarks(markAt(baseline, setting.path), setting.ofOthers);
    if (isSame(remembered, setting.mark)) return [];
    if (setting.isKeyRing) return remembered === null ? [] : changeOfKeys(setting, remembered);
    return changeOf(setting, remembered, now, { ...judge, counts });
  });
}

/** The SSH keys of which nobody can tell whether they are new, because the baseline has no word of them. */
export function unrecordedKeys(baseline: Baseline, { settings }: UndeclaredFields): readonly UnmanagedField[] {
  return settings
    .filter(({ isKeyRing, path, value }) => isKeyRing && value !== 0 && markAt(baseline, path) === null)
    .map((setting) => changeOfKeys(setting, null));
}

/** All that a comparison with this baseline does not cover. */
export function omissionsOf(baseline: Baseline, now: UndeclaredFields): readonly Omission[] {
  const hasHiddenValue = ({ value, mark }: Setting) =>
    textsIn(value).some((text) => text.includes(REDACTED)) && !textsIn(mark).every((text) => FINGERPRINT.test(text));
  const read = now.settings.filter(({ path }) => !now.presumed?.some((outer) => isAtOrBelow(path, outer)));
  return [
    ...now.omitted,
    ...read.filter(hasHiddenValue).map(({ path }) => ({ reason: 'undeclared_values', path }) as const),
    ...unrecordedKeys(baseline, now).map(({ path }) => ({ reason: 'unrecorded_keys', path }) as const),
  ];
}

/** For a resource without a baseline: the values that would be dangerous if somebody had just set them. */
export function dangerousValues(now: UndeclaredFields, judge: Judge): readonly UnmanagedField[] {
  const counts = (danger: Danger) => countsIfUndeclared(danger) && !described(danger).isRelative;
  return changesSince({}, now, judge, counts).filter(({ danger }) => danger !== null);
}

/** The baseline of `now`, in which these paths keep their earlier marks, so that their changes still show. */
export function withoutAccepting(paths: readonly string[], earlier: Baseline, now: UndeclaredFields): Baseline {
  const live = baselineOf(now);
  const isWatched = (path: string) => Object.hasOwn(live, path) || watchedKeys(now, path) !== null;
  const kept = Object.entries(earlier).filter(([path]) => paths.includes(path) && isWatched(path));
  return { ...omit(live, paths), ...Object.fromEntries(kept) };
}

export function isAtOrBelow(path: string, outer: string): boolean {
  return path === outer || path.startsWith(`${outer}.`) || path.startsWith(`${outer}[`);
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

/** Null if the path is declared by now, or lies in a list element that is gone. */
function watchedKeys({ skipped, elements }: UndeclaredFields, path: string): Keys | null {
  const [element = ''] = [...elements.keys()]
    .filter((one) => isAtOrBelow(path, one))
    .sort((a, b) => b.length - a.length);
  if ([...skipped].some((one) => one.length > element.length && isAtOrBelow(path, one))) return null;
  return [...(elements.get(element) ?? []), ...path.slice(element.length).split('.').filter(Boolean)];
}

/** APIs leave these out of one answer and spell them out in the next. */
const ZEROS: readonly Json[] = [null, false, 0, '0', '0s', ''];

function isSame(remembered: Json, mark: Json): boolean {
  if (ZEROS.includes(remembered) || ZEROS.includes(mark)) return ZEROS.includes(remembered) && ZEROS.includes(mark);
  // A copy of a declared secret is hidden only in a run that knows the secret.
  return remembered === PRESENT || mark === PRESENT || canonicalJson(remembered) === canonicalJson(mark);
}

const UNDECLARED_DANGERS: readonly DangerKind[] = ['data-expiry', 'public-access', 'protection-off'];

/** A stopped workload loses no data, and the grant to a named member is a finding of `--grants`. */
function countsIfUndeclared(danger: Danger): boolean {
  return UNDECLARED_DANGERS.includes(danger.kind) || (danger.kind === 'role-gained' && !('grant' in danger));
}

/** A change is as dangerous as the step from the resource without it to the live one. */
function changeOf(
  setting: Setting,
  remembered: Json,
  { live }: UndeclaredFields,
  judge: Judge & { readonly counts: typeof countsIfUndeclared },
): UnmanagedField {
  const { path, keys, value } = setting;
  const undone = withValue(live, keys, restored(remembered, value));
  const dangers = dangersBetween(judge.catalogue, judge.resourceType, [undone, live]);
  const [gravest] = ranked(dangers.filter(judge.counts));
  const isHashed = textsIn(remembered).some((text) => FINGERPRINT.test(text));
  return {
    path,
    before: isHashed ? null : restored(remembered, null),
    actual: value,
    danger: gravest?.kind ?? null,
    wasSet: remembered !== null,
    why: gravest === undefined ? null : described(gravest).text,
  };
}

function changeOfKeys({ path, value, mark }: Setting, remembered: Json): UnmanagedField {
  const known = listOf(remembered);
  const gained = listOf(mark).filter((key) => !known.includes(key)).length;
  return {
    path,
    before: remembered === null ? null : known.length,
    actual: value,
    danger: gained === 0 ? null : 'public-access',
    wasSet: remembered !== null,
    why: gained === 0 ? null : `the machine has ${gained === 1 ? 'a new SSH key' : `${gained} new SSH keys`}`,
    newKeys: gained,
  };
}

/** The remembered value, with each text that the live value still has in place of its fingerprint. */
function restored(mark: Json, live: Json): Json {
  const known = new Map<unknown, string>(textsIn(live).map((text) => [fingerprint(text), text]));
  return mapLeaves(mark, (leaf) => (leaf === PRESENT ? REDACTED : (known.get(leaf) ?? leaf))) as Json;
}
