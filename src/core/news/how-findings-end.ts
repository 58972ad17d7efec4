// Tells how an earlier finding has ended. A finding keeps only marks of its values, since an issue may be public.
import { asSet, isEmptyMark } from '../changes/baseline.ts';
import type { UnmanagedField } from '../changes/change.ts';
import { differencesOf } from '../changes/differences.ts';
import type { Verdict } from '../documents/plan.ts';
import type { DriftEntry, DriftReport, TerraformPlace } from '../documents/reports.ts';
import { forbids, type Violation } from '../policies/findings.ts';
import { elementsOn, isRelated } from '../value-paths.ts';
import { type Json, jsonEquals, lazily, listOf, memberOf, objectOf } from '../values/value.ts';
import type { End, Night, TrackedFinding } from './finding-lifecycle.ts';
import { type Finding, findingsOfEntry, shortHash, showsHidden, violationHash, violationName } from './findings.ts';
import { fieldAt, mayBeRelated, namingMembers } from './follow-path.ts';

type Ends = Pick<Night, 'endOf' | 'nameOf'>;

const MARK_DIGITS = 8;
const markOf = (value: Json) => shortHash(value).slice(0, MARK_DIGITS);

/** For a name that a report's `sighted` may have. */
export const sightMark = (name: string) => markOf(name);

export const addressMark = ({ state, address }: TerraformPlace) => markOf([state, address]);

/** Undefined for a value that is unknown, or hidden in any part. */
function valueMark(value: Json | undefined): string | undefined {
  if (value === undefined || showsHidden(value)) return undefined;
  const isEmpty = isEmptyMark(value) || (Array.isArray(value) && value.length === 0);
  return markOf(isEmpty ? null : value);
}

type Marks = Pick<TrackedFinding, 'live' | 'expected' | 'namedBy'>;

type Compared = Pick<DriftEntry, 'live' | 'desired' | 'actual'> & {
  readonly unmanaged_fields: readonly Undeclared[];
  readonly terraform?: TerraformPlace | undefined;
};
type Undeclared = Pick<UnmanagedField, 'path' | 'before' | 'actual' | 'newKeys'> & {
  readonly wasSet?: boolean;
  readonly added_keys?: readonly string[] | undefined;
};

/** The marks of a finding in a report's JSON. Of the live fields, that has only the declared and the changed ones. */
export function marksOfShownField(entry: Compared, finding: Finding): Marks {
  const undeclared = entry.unmanaged_fields.find(({ path }) => path === finding.path);
  // The JSON only counts SSH keys.
  if (undeclared?.added_keys !== undefined) return {};
  const live = { ...objectOf(entry.actual), ...(undeclared && { [undeclared.path]: undeclared.actual }) };
  return marksOfField({ ...entry, live }, finding);
}

export function marksOfField(entry: Compared, { path, actual }: Finding): Marks {
  const { live, desired } = entry;
  if (path === undefined || live === undefined || showsHidden(path)) return {};
  const undeclared = entry.unmanaged_fields.find((one) => one.path === path);
  // Only the record has an element that is gone.
  const namedBy = namingMembers(actual === null && undeclared === undefined ? desired : live, path);
  const field = fieldOf(entry, { path, namedBy });
  // A path that leads nowhere would look undone for ever.
  if (field.value === undefined || (field.value === null && actual !== null)) return {};
  const recorded = fieldAt(desired, path, namedBy) ?? (undeclared ? formerValue(undeclared) : null);
  const former = (undeclared?.actual != null && field.accounted) || withDeclaredPart(recorded, entry, path);
  const expected = undeclared?.newKeys === undefined ? former : formerKeys(undeclared, field.value);
  return { live: field.live, expected: valueMark(expected), ...(path.includes('[') && { namedBy }) };
}

/** Undefined if the baseline has only a fingerprint. */
function formerValue({ before, wasSet }: Undeclared): Json | undefined {
  return before === null && wasSet ? undefined : before;
}

/** The fingerprints of the earlier SSH keys. Undefined if one of them is gone. */
function formerKeys({ before, added_keys = [] }: Undeclared, keys: Json): Json | undefined {
  const earlier = listOf(keys).filter((key) => !added_keys.includes(String(key)));
  return earlier.length === before ? earlier : undefined;
}

interface FieldFinding extends TrackedFinding {
  readonly path: string;
}

/** A finding's field as it is tonight: its live value, and the marks of that and of the declared one. */
function fieldOf(entry: Compared, finding: Pick<FieldFinding, 'path' | 'namedBy'>) {
  const { path, namedBy = namingMembers(entry.live ?? null, path) } = finding;
  const [live, actual, declared] = [entry.live, entry.actual, entry.desired].map((fields) =>
    fields === undefined ? undefined : fieldAt(fields, path, namedBy),
  );
  // `live` may lack a default, and hides a variable's plain word. `actual` has both, if the field is declared.
  const value = withDeclaredPart(live === null && declared != null ? (actual ?? null) : live, entry, path);
  const isWholeList = Array.isArray(value) && elementsOn(path).length > namedBy.length;
  // A list in `actual` may lack other people's elements, so it tells nothing of them.
  const isPartial = isWholeList && value.length !== listOf(actual).length;
  return {
    value,
    isWholeList,
    accounted: isWholeList && entry.terraform ? accountedElements(value, listOf(declared), entry) : undefined,
    live: valueMark(value) ?? (isPartial ? undefined : entry.live && valueMark(actual ?? undefined)),
    declared: valueMark(declared ?? undefined),
  };
}

/**
 * The elements that are no finding, if the record lacks some of them: resources of their own have those, as with a
 * dataset's access. Such a resource can take a finding over while the record stays as it was.
 */
function accountedElements(list: readonly Json[], declared: readonly Json[], { unmanaged_fields }: Compared) {
  const accounted = list.filter((element) => !unmanaged_fields.some(({ actual }) => jsonEquals(actual, element)));
  return accounted.length > declared.length ? asSet(accounted) : undefined;
}

/** The field `undeclared_LIST` has the rest of a declared list. An element that moves between the two is not gone. */
function withDeclaredPart(rest: Json | undefined, { actual }: Compared, path: string): Json | undefined {
  const [, list] = /^undeclared_(\w+)$/.exec(path) ?? [];
  return list === undefined || rest === undefined ? rest : asSet([...listOf(memberOf(actual, list)), ...listOf(rest)]);
}

export function marksOfViolation(policy: string, { live, policies }: DriftEntry): Marks {
  return { live: valueMark(live), expected: policies?.[policy] };
}

/** By the finding's sort and tonight's verdict. `null`: the report no longer has the resource. */
const END_OF_WHOLE: Readonly<Record<string, Partial<Record<Verdict | 'null', End>>>> = {
  missing: { in_sync: 'undone', modified: 'undone', not_managed: 'kept', null: 'kept' },
  untracked: { in_sync: 'kept', modified: 'kept', not_managed: 'undone', null: 'unwatched' },
  not_managed: { in_sync: 'undone', modified: 'undone', null: 'unknown' },
  modified: { in_sync: 'undone', null: 'unwatched' },
};

export function endsOfDrift({ resources, violations = [], sighted, unjudged }: DriftReport, isStrict: boolean): Ends {
  const ofSearch = endsOfSearch(sighted, unjudged);
  const byUrn = lazily(() => new Map(resources.map((entry) => [entry.urn, entry])));
  // A resource that Terraform has made again may have a new id.
  const byAddress = lazily(() => new Map(resources.map((one) => [one.terraform && addressMark(one.terraform), one])));
  const addresses = lazily(() => resources.map(({ terraform }) => terraform?.address ?? ''));
  const endOf = (finding: TrackedFinding): End => {
    const { sort, subject = '', place, path } = finding;
    if (sort === undefined || sort === 'unowned') return ofSearch.endOf(finding);
    const entry = byUrn().get(subject) ?? (place === undefined ? undefined : byAddress().get(place));
    if (sort === 'violation') return endOfViolation(finding, entry, violations, ofSearch);
    if (sort === 'open_edit') return endOfOpenEdit(finding, entry);
    // An address with a hidden key may be that of any instance.
    if (place !== undefined && !byUrn().has(subject) && showsHidden(entry?.terraform?.address ?? addresses()))
      return 'unknown';
    if (entry !== undefined && path !== undefined) return endOfField({ ...finding, path }, entry, isStrict);
    if (entry?.ignored != null && entry.drift === sort) return 'kept';
    return (
      END_OF_WHOLE[sort]?.[entry?.drift ?? 'null'] ??
      (entry && findingsOfEntry(entry, isStrict).length > 0 ? 'superseded' : 'unknown')
    );
  };
  const nameOf = (finding: TrackedFinding) => {
    const { sort, subject, path } = finding;
    if (sort === 'unowned') return ofSearch.nameOf(finding);
    return path === undefined ? subject : `${path} of ${subject}`;
  };
  return { endOf, nameOf };
}

function endOfOpenEdit({ path = '' }: TrackedFinding, entry: DriftEntry | undefined): End {
  if (entry === undefined) return 'unwatched';
  if (entry.drift !== 'in_sync' && entry.drift !== 'modified') return entry.ignored === null ? 'superseded' : 'unknown';
  // One that is still open is no finding only if it is ignored.
  return entry.open_edits?.includes(path) ? 'kept' : 'closed';
}

/** The first rule that fits decides. */
function endOfField(finding: FieldFinding, entry: DriftEntry, isStrict: boolean): End {
  const { drift, ignored, ignored_fields, deployedPaths = [] } = entry;
  if (drift !== 'in_sync' && drift !== 'modified') return ignored === null ? 'superseded' : 'unknown';
  const isAt = (other: string) => isRelated(other, finding.path);
  const stillDiffers = [...differencesOf(entry), ...entry.unmanaged_fields].some((one) =>
    mayBeRelated(one.path, finding.path),
  );
  if (stillDiffers && (ignored !== null || Object.keys(ignored_fields).some(isAt))) return 'kept';
  if (stillDiffers && !isStrict && (entry.deployedBy !== undefined || deployedPaths.some(isAt))) return 'uncounted';
  const listed = findingsOfEntry({ ...entry, drift: 'modified' }, true);
  if (listed.some(({ hash }) => hash === finding.hash)) return 'uncounted';
  return stillDiffers ? endOfChangedField(finding, entry, isStrict) : endOfMatchingField(finding, entry);
}

/** The field has a third value. Its new finding stands for the old one only if an undo leads to the same value. */
function endOfChangedField(finding: FieldFinding, entry: DriftEntry, isStrict: boolean): End {
  const successors = findingsOfEntry(entry, isStrict).filter(
    (one) => one.path !== undefined && !one.isOpenEdit && mayBeRelated(one.path, finding.path),
  );
  const records = [fieldOf(entry, finding).declared, ...successors.map((one) => marksOfField(entry, one).expected)];
  const isRecorded = (mark: string | undefined) => mark !== undefined && records.includes(mark);
  // Beside a state, nothing can prove the undo of such a successor, so its end will be told.
  const isRecordHidden = entry.terraform !== undefined && records.every((mark) => mark === undefined);
  if (hasSameRecord(finding, entry) || isRecorded(finding.expected) || isRecordHidden)
    return successors.length > 0 ? 'superseded' : 'unknown';
  return isRecorded(finding.live) ? 'kept' : 'unknown';
}

/** The live value agrees with its record again. Either of them may have moved. */
function endOfMatchingField(finding: FieldFinding, entry: DriftEntry): End {
  const { live, expected, path } = finding;
  const isRecordSame = hasSameRecord(finding, entry);
  // All empty values have one mark, so a change from one to another leaves no trace.
  if (live !== undefined && live === expected) return isRecordSame ? 'undone' : 'unknown';
  const now = fieldOf(entry, finding);
  if (live !== undefined && live === now.live) return isRecordSame ? 'unknown' : 'kept';
  const { paths = [], editedPaths = [], isAdopted = false } = entry.written ?? {};
  // An adoption stores an undeclared member of a list, and leaves the declared list as it is.
  const matched = now.accounted === undefined ? now.declared : valueMark(now.accounted);
  // A value that the cloud has not returned shows no difference either.
  const isMatched = expected === matched && !isAdopted && now.value !== null;
  const isBack = expected !== undefined && (expected === now.live || isMatched);
  const isUnsetAgain = expected === valueMark(null) && entry.defaultPaths?.includes(path) === true;
  if (isBack || isUnsetAgain || isRecordSame) return 'undone';
  // A hidden value has no mark. But the log tells whether an apply has written the same record again.
  const isIn = (written: readonly string[]) => written.some((one) => isRelated(one, path));
  if (isIn(paths) && !isIn(editedPaths) && !isAdopted && (expected === undefined || now.live === undefined))
    return 'undone';
  const isStillAdded = expected === valueMark(null) && showsHidden(now.value ?? null) && !now.isWholeList;
  return isStillAdded || (live === undefined && isAdopted && isIn(editedPaths)) ? 'kept' : 'unknown';
}

function hasSameRecord({ run }: TrackedFinding, entry: DriftEntry): boolean {
  return run !== undefined && run === entry.last_execution_id;
}

/** The first rule that fits decides. */
function endOfViolation(
  finding: TrackedFinding,
  entry: DriftEntry | undefined,
  violations: readonly Violation[],
  ofSearch: Ends,
): End {
  const { hash, name, subject = '', place, live, expected } = finding;
  const isExcused = violations.some((one) => violationHash(one) === hash);
  if (isExcused) return 'kept';
  if (violations.some((one) => forbids(one) && violationName(one) === name)) return 'superseded';
  const isOfGrant = place !== undefined;
  if (isOfGrant) return ofSearch.endOf({ ...finding, subject: sightMark(subject) });
  if (entry?.drift === 'missing') return 'undone';
  // Only the same policy can clear a resource. If the resource is as it was, its policy has changed or gone.
  if (live !== undefined && live === valueMark(entry?.live)) return 'kept';
  return Object.values(entry?.policies ?? {}).some((mark) => mark === expected) ? 'undone' : 'unknown';
}

/** A finding of a search ends when it is deleted. Only a search of its place can tell that. */
export function endsOfSearch(sighted: readonly string[] = [], unjudged: readonly string[] = []): Ends {
  const skipped = lazily(() => new Set(unjudged.map(sightMark)));
  const names = lazily(() => new Map(sighted.map((name) => [sightMark(name), name])));
  const endOf = ({ sort, subject, place = '' }: TrackedFinding): End => {
    if (subject === undefined || skipped().has(subject)) return 'unknown';
    if (names().has(subject)) return 'kept';
    return sort === 'orphan' || names().has(place) ? 'undone' : 'unknown';
  };
  return { endOf, nameOf: ({ subject = '' }) => names().get(subject) };
}
