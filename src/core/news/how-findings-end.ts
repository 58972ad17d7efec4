// Tells how an earlier finding has ended. A finding keeps only marks of its values, since an issue may be public.
import { isAtOrBelow, isEmptyMark, isRelated } from '../changes/baseline.ts';
import { differencesOf } from '../changes/differences.ts';
import type { Verdict } from '../documents/plan.ts';
import type { DriftEntry, DriftReport, TerraformPlace } from '../documents/reports.ts';
import { elementName } from '../value-paths.ts';
import { isJsonObject, type Json, lazily } from '../values/value.ts';
import type { End, Night, TrackedFinding } from './finding-lifecycle.ts';
import { type Finding, findingsOfEntry, shortHash, showsHidden, violationHash } from './findings.ts';

type Ends = Pick<Night, 'endOf' | 'nameOf'>;

const MARK_DIGITS = 8;
const markOf = (value: Json) => shortHash(value).slice(0, MARK_DIGITS);

/** For a name that a report's `sighted` may have. */
export const sightMark = (name: string) => markOf(name);

export const addressMark = ({ state, address }: TerraformPlace) => markOf([state, address]);

/** Undefined for a value that is unknown, or hidden in any part. */
export function valueMark(value: Json | undefined): string | undefined {
  if (value === undefined || showsHidden(value)) return undefined;
  return markOf(isEmptyMark(value) ? null : value);
}

export function marksOfField(
  entry: DriftEntry,
  { path, before, actual }: Finding,
): Pick<TrackedFinding, 'live' | 'expected'> {
  if (path === undefined || entry.live === undefined) return {};
  const value = fieldAt(entry.live, path);
  // A path that leads nowhere would look unchanged for ever.
  const isFound = value !== null || actual === null;
  const isDeclared = differencesOf(entry).some((one) => one.path === path);
  const live = valueMark(value) ?? (isDeclared ? shownMark(entry.actual, path) : undefined);
  return { live: isFound ? live : undefined, expected: valueMark(fieldAt(entry.desired, path) ?? before) };
}

/** For `desired` and `actual`, which have only the declared fields. They show a variable's value, which `live` hides. */
const shownMark = (declared: Json, path: string) => valueMark(fieldAt(declared, path) ?? undefined);

/** The value at a path of a report. A position is no identity, so such a path gives its whole list, unless that has one element. */
function fieldAt(value: Json, path: string): Json {
  if (path === '') return value;
  if (Array.isArray(value)) {
    const element = value.find((one) => path.startsWith(`[${elementName(one)}]`));
    if (element !== undefined) return fieldAt(element, below(path, `[${elementName(element)}]`));
    if (value.length === 1 && path.startsWith('[0].')) return fieldAt(value[0] ?? null, below(path, '[0]'));
    return value.length > 0 && value.every((one) => elementName(one) !== null) && !/^\[\d+\]/.test(path) ? null : value;
  }
  if (!isJsonObject(value)) return null;
  // A map's key may have dots.
  const [key] = Object.keys(value)
    .filter((one) => isAtOrBelow(path, one))
    .sort((a, b) => b.length - a.length);
  return key === undefined ? null : fieldAt(value[key] ?? null, below(path, key));
}

const below = (path: string, start: string) => path.slice(start.length).replace(/^\./, '');

/** By the finding's sort and tonight's verdict. `null`: the report no longer has the resource. */
const END_OF_WHOLE: Readonly<Record<string, Partial<Record<Verdict | 'null', End>>>> = {
  missing: { in_sync: 'undone', modified: 'undone', not_managed: 'kept', null: 'kept' },
  untracked: { in_sync: 'kept', modified: 'kept', not_managed: 'undone', null: 'unwatched' },
  not_managed: { in_sync: 'undone', modified: 'undone', null: 'unknown' },
  modified: { in_sync: 'undone', null: 'unwatched' },
};

export function endsOfDrift({ resources, violations = [], sighted }: DriftReport, isStrict: boolean): Ends {
  const ofSearch = endsOfSearch(sighted);
  const byUrn = lazily(() => new Map(resources.map((entry) => [entry.urn, entry])));
  // A resource that Terraform has made again may have a new id.
  const byAddress = lazily(() => new Map(resources.map((one) => [one.terraform && addressMark(one.terraform), one])));
  const endOf = (finding: TrackedFinding): End => {
    const { sort, subject = '', place, path } = finding;
    if (sort === undefined || sort === 'unowned') return ofSearch.endOf(finding);
    const entry = byUrn().get(subject) ?? (place === undefined ? undefined : byAddress().get(place));
    if (sort === 'violation') {
      const isExcused = violations.some((one) => violationHash(one) === finding.hash);
      return isExcused ? 'kept' : endOfViolation(finding, entry);
    }
    if (entry !== undefined && path !== undefined) return endOfField(finding, path, entry, isStrict);
    if (entry?.ignored != null && entry.drift === sort) return 'kept';
    return END_OF_WHOLE[sort]?.[entry?.drift ?? 'null'] ?? 'superseded';
  };
  const nameOf = (finding: TrackedFinding) => {
    const { sort, subject, path } = finding;
    if (sort === 'unowned') return ofSearch.nameOf(finding);
    return path === undefined ? subject : `${path} of ${subject}`;
  };
  return { endOf, nameOf };
}

/** The first rule that fits decides. */
function endOfField(finding: TrackedFinding, path: string, entry: DriftEntry, isStrict: boolean): End {
  const { drift, ignored, ignored_fields, deployedPaths = [] } = entry;
  if (drift !== 'in_sync' && drift !== 'modified') return ignored === null ? 'superseded' : 'unknown';
  const isAt = (other: string) => isRelated(other, path);
  const stillDiffers = [...differencesOf(entry), ...entry.unmanaged_fields].some((one) => isAt(one.path));
  if (stillDiffers && (ignored !== null || Object.keys(ignored_fields).some(isAt))) return 'kept';
  if (stillDiffers && (entry.deployedBy !== undefined || deployedPaths.some(isAt))) return 'uncounted';
  if (findingsOfEntry({ ...entry, drift: 'modified' }, true).some(({ hash }) => hash === finding.hash))
    return 'uncounted';
  return stillDiffers ? endOfChangedField(finding, path, entry, isStrict) : endOfMatchingField(finding, path, entry);
}

/** The field has a third value. Its new finding stands for the old one only if an undo leads to the same value. */
function endOfChangedField(finding: TrackedFinding, path: string, entry: DriftEntry, isStrict: boolean): End {
  const successors = findingsOfEntry(entry, isStrict).filter(
    (one) => one.path !== undefined && isRelated(one.path, path),
  );
  const records = [shownMark(entry.desired, path), ...successors.map((one) => marksOfField(entry, one).expected)];
  const isRecorded = (mark: string | undefined) => mark !== undefined && records.includes(mark);
  if (hasSameRecord(finding, entry) || isRecorded(finding.expected))
    return successors.length > 0 ? 'superseded' : 'unknown';
  return isRecorded(finding.live) ? 'kept' : 'unknown';
}

function endOfMatchingField(finding: TrackedFinding, path: string, entry: DriftEntry): End {
  const { live, expected } = finding;
  const isRecordSame = hasSameRecord(finding, entry);
  const now = entry.live && (valueMark(fieldAt(entry.live, path)) ?? shownMark(entry.actual, path));
  if (live !== undefined && live === now) return isRecordSame ? 'unknown' : 'kept';
  // A hidden value has no mark, so only the log tells what has happened to it.
  if (live === undefined && entry.written?.paths.some((one) => isRelated(one, path))) return 'undone';
  if (live === undefined && entry.written?.isAdopted) return 'kept';
  // An adoption stores an undeclared member of a list, and leaves the declared list as it is.
  const declared = entry.written?.isAdopted ? undefined : shownMark(entry.desired, path);
  const isBack = expected !== undefined && (expected === now || expected === declared);
  return isBack || isRecordSame ? 'undone' : 'unknown';
}

function hasSameRecord({ run }: TrackedFinding, entry: DriftEntry): boolean {
  return run !== undefined && run === entry.last_execution_id;
}

/** If the resource is as it was, its policy has gone. */
function endOfViolation({ live }: TrackedFinding, entry: DriftEntry | undefined): End {
  const now = valueMark(entry?.live);
  if (live === undefined || now === undefined) return 'unknown';
  return live === now ? 'kept' : 'undone';
}

/** A finding of a search ends when it is deleted. Only a search of its place can tell that. */
export function endsOfSearch(sighted: readonly string[] = []): Ends {
  const names = lazily(() => new Map(sighted.map((name) => [sightMark(name), name])));
  const endOf = ({ sort, subject, place = '' }: TrackedFinding): End => {
    if (subject === undefined) return 'unknown';
    if (names().has(subject)) return 'kept';
    return sort === 'orphan' || names().has(place) ? 'undone' : 'unknown';
  };
  return { endOf, nameOf: ({ subject = '' }) => names().get(subject) };
}
