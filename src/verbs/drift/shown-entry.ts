// The one door for what a drift entry shows. It is passed after the real values have been compared and judged.
// Each member has a row that says what it is, so a new member does not compile without one.

import type { ValueOrigin } from '../../core/advised-edits.ts';
import type { DroppedField, ElementChanges, FieldDiff, Leaf, UnmanagedField } from '../../core/changes/change.ts';
import type { DescribedDanger } from '../../core/changes/dangers.ts';
import { differencesOf } from '../../core/changes/differences.ts';
import { ofField } from '../../core/changes/field-dangers.ts';
import type { Irreversible } from '../../core/changes/reverts.ts';
import { distinctBy } from '../../core/distinct.ts';
import type { Author } from '../../core/documents/authors-and-unmanaged.ts';
import type {
  DriftEntry,
  InTerraform,
  PipelineVariable,
  TerraformPlace,
  TerraformRemedies,
  Written,
} from '../../core/documents/reports.ts';
import type { Spelling } from '../../core/log/facts.ts';
import { type ReportFilter, UNFILTERED } from '../../core/secrets/report-filter.ts';
import { isAtOrBelow, isRelated, withoutPositions } from '../../core/value-paths.ts';
import { REDACTED } from '../../core/values/redaction-marks.ts';
import { isJsonObject, type Json, jsonEquals, mapMembers, objectOf } from '../../core/values/value.ts';
import { withoutCopies } from '../watching/state-secrets.ts';

/** The three reasons to hide something. */
interface Hiding {
  /** Hides free text. */
  readonly filter: ReportFilter;
  /** The paths, without list positions, that a state marks. A live value there is mostly the stored one. */
  readonly sensitive: readonly string[];
  /** Hides the copies of the states' secrets. */
  readonly copies?: (text: string) => string;
}

const NOTHING: Hiding = { filter: UNFILTERED, sensitive: [] };

export function shownEntry(entry: DriftEntry, filter: ReportFilter, sensitive: readonly string[]): DriftEntry {
  if (filter === UNFILTERED && sensitive.length === 0) return entry;
  // The filter must have met all values before it can find them in a path or a sentence.
  const withValues = ENTRY(withLeavesOfHidden(entry, filter), {
    ...NOTHING,
    filter: { ...UNFILTERED, value: filter.value },
  });
  return ENTRY(withValues, { filter: { ...filter, value: UNFILTERED.value }, sensitive });
}

/**
 * Hides the copies of secrets in the whole entry. Call it last: it may change the URN and the address, by which entries
 * are looked up.
 */
export function entryWithoutCopies(entry: DriftEntry, copies: (text: string) => string): DriftEntry {
  return ENTRY(entry, { ...NOTHING, copies });
}

/** Adds leaves for each differing field with hidden values. Those look alike, so only leaves tell which differ. */
function withLeavesOfHidden(entry: DriftEntry, filter: ReportFilter): DriftEntry {
  const { diff, leaves = [] } = entry;
  const further = Object.entries(diff)
    .filter(([field]) => !leaves.some((leaf) => leaf.field === field))
    .filter(([field, sides]) => Object.values(sides).some((side) => !jsonEquals(side, filter.value(side, field))))
    .flatMap(([field, sides]) =>
      differencesOf({ diff: { [field]: sides } }).map((one): Leaf => ({ ...one, field, changeable: 'unknown' })),
    );
  return { ...entry, leaves: [...leaves, ...further] };
}

/** The path, cut off at a sensitive field, whose elements and entries must not be named. */
export function shownPath(path: string, sensitive: readonly string[]): string {
  return sensitive.find((one) => isAtOrBelow(withoutPositions(path), one)) ?? path;
}

export function hideSensitive(value: Json, sensitive: readonly string[], path = ''): Json {
  if (sensitive.length === 0) return value;
  if (sensitive.some((one) => isAtOrBelow(path, one))) return REDACTED;
  if (Array.isArray(value)) return value.map((item) => hideSensitive(item, sensitive, path));
  if (!isJsonObject(value)) return value;
  return mapMembers(value, (item, key) => hideSensitive(item, sensitive, path ? `${path}.${key}` : key));
}

const isSensitive = (at: string, { sensitive }: Hiding) =>
  sensitive.some((one) => isRelated(withoutPositions(at), one));

// The sorts of member.

/** A number, a switch, or one of infra's own words, which a secret may equal by chance. */
const plain = <Word extends string | number | boolean | null>(word: Word) => word;
/** Names a resource, a field or a person. */
const name = (text: string, { copies }: Hiding) => copies?.(text) ?? text;
const path = (text: string, hiding: Hiding) => name(shownPath(hiding.filter.path(text), hiding.sensitive), hiding);
/** May quote a value. */
const sentence = (text: string, hiding: Hiding) => name(hiding.filter.sentence(text), hiding);

function valueAt(at: string, found: Json, { filter, sensitive, copies }: Hiding): Json {
  const shown = hideSensitive(filter.value(found, at), sensitive, withoutPositions(at));
  return copies === undefined ? shown : withoutCopies(shown, copies);
}
/** All fields of the resource. */
const fields = (found: Json, hiding: Hiding) => valueAt('', found, hiding);
/** The value at its holder's `path`. */
const value = (found: Json, hiding: Hiding, holder: { readonly path: string }) =>
  isSensitive(holder.path, hiding) ? REDACTED : valueAt(holder.path, found, hiding);

// The forms of member.

type Show<Member> = (member: Member, hiding: Hiding) => Member;
type Table<Holder> = {
  readonly [Key in keyof Required<Holder>]: (
    member: Exclude<Holder[Key], undefined>,
    hiding: Hiding,
    holder: Holder,
  ) => Holder[Key] | undefined;
};

/** Keeps the order of the members, and leaves out any that has no row. */
function record<Holder extends object>(table: Table<Holder>): Show<Holder> {
  return (holder, hiding) => {
    const shown: { -readonly [Key in keyof Holder]?: Holder[Key] | undefined } = {};
    for (const key of Object.keys(holder) as (keyof Holder)[]) {
      const member = holder[key] as Exclude<Holder[typeof key], undefined>;
      if (Object.hasOwn(table, key)) shown[key] = member === undefined ? undefined : table[key](member, hiding, holder);
    }
    return shown as Holder;
  };
}

function list<Item>(show: Show<Item>): Show<readonly Item[]> {
  return (items, hiding) => items.map((item) => show(item, hiding));
}

function orNull<Member>(show: Show<Member>): Show<Member | null> {
  return (member, hiding) => (member === null ? null : show(member, hiding));
}

function textsBy(key: Show<string>): Show<Readonly<Record<string, string>>> {
  return (texts, hiding) =>
    Object.fromEntries(Object.entries(texts).map(([one, text]) => [key(one, hiding), name(text, hiding)]));
}

/** A detail that a resource with sensitive values does without. */
function detail<Member>(show: Show<Member>) {
  return (member: Member, hiding: Hiding) => (hiding.sensitive.length > 0 ? undefined : show(member, hiding));
}

// The tables.

const element: Show<string> = (one, hiding) => path(`[${one}]`, hiding).slice(1, -1);
const ELEMENTS = record<ElementChanges>({ removed: list(element), added: list(element), isReordered: plain });

const LEAF = record<Leaf>({
  field: name,
  path,
  desired: value,
  actual: value,
  changeable: plain,
  unsetPath: detail(path),
  appliedPath: (at, hiding, leaf) => (isSensitive(leaf.path, hiding) ? undefined : path(at, hiding)),
  elements: (changes, hiding, leaf) => (isSensitive(leaf.path, hiding) ? undefined : ELEMENTS(changes, hiding)),
});

/** All differences inside a sensitive field have its path, and count once. */
const leaves: Show<readonly Leaf[]> = (all, hiding) => {
  const shown = list(LEAF)(all, hiding);
  return hiding.sensitive.length === 0 ? shown : distinctBy(shown, ({ path }) => path);
};

const diff: Show<DriftEntry['diff']> = (all, hiding) =>
  Object.fromEntries(
    Object.entries(all).map(([field, sides]) => {
      const side: Show<Json> = (found) => valueAt(field, found, hiding);
      return [name(field, hiding), record<FieldDiff>({ desired: side, actual: side })(sides, hiding)];
    }),
  );

/** The words of a danger may quote any field of its resource. */
const UNSHOWN = 'no details, because the resource has sensitive values';
const WORDS = { subject: sentence, gist: sentence, inShort: sentence, furtherPaths: list(name), causes: list(name) };

const UNMANAGED = record<UnmanagedField>({
  path,
  before: value,
  actual: value,
  danger: plain,
  verdict: plain,
  wasSet: (wasSet, hiding, field) => wasSet || isSensitive(field.path, hiding),
  isOfPresence: plain,
  mayBeInCopy: plain,
  why: orNull((why, hiding) => (hiding.sensitive.length > 0 ? UNSHOWN : sentence(why, hiding))),
  whyParts: detail(record<NonNullable<UnmanagedField['whyParts']>>(WORDS)),
  newKeys: plain,
  added_keys: list(name),
  of: name,
});

/** SSH keys are only counted, so their mark hides nothing. */
const unmanaged: Show<UnmanagedField> = (field, hiding) =>
  UNMANAGED(field, field.newKeys === undefined ? hiding : { ...hiding, sensitive: [] });

const DANGER = record<DescribedDanger>({
  ...WORDS,
  text: sentence,
  kind: plain,
  path: orNull(path),
  isRelative: plain,
  isInDiff: plain,
  isOnlyInJson: plain,
  stacks: list(name),
});

const danger: Show<DescribedDanger> = (found, hiding) => {
  const shown = DANGER(found, hiding);
  if (hiding.sensitive.length === 0) return shown;
  const words = shown.path ? ofField(`${shown.path}:`, UNSHOWN) : { subject: undefined, text: UNSHOWN };
  return { ...shown, ...words, gist: undefined, inShort: undefined };
};

const spelled = (text: string, hiding: Hiding, holder: Spelling) => String(value(text, hiding, holder));

/** A state's path is the user's own word. */
const PLACE: Table<TerraformPlace> = { state: plain, address: name };
const places = list(record<TerraformPlace>(PLACE));

/** For a member that has nothing of the cloud's or a state's. */
const own = <Member>(member: Member) => member;

const ENTRY = record<DriftEntry>({
  urn: name,
  stack: name,
  drift: plain,
  fields: list(name),
  diff,
  desired: fields,
  actual: fields,
  // It has passed the filter, and has got the fingerprints of its SSH keys since.
  live: (found, hiding) => objectOf(fields(found, { ...hiding, filter: UNFILTERED })),
  leaves,
  unmanaged_fields: list(unmanaged),
  dropped: detail(list(record<DroppedField>({ path, actual: value }))),
  spellings: detail(list(record<Spelling>({ path, sent: spelled, answered: spelled }))),
  why: orNull(sentence),
  dangers: list(danger),
  irreversible: list(record<Irreversible>({ paths: list(path), why: sentence })),
  ignored: orNull(name),
  ignored_fields: textsBy(path),
  deployedBy: name,
  deployedPaths: (all, hiding) => all.filter((at) => !isSensitive(at, hiding)).map((at) => path(at, hiding)),
  defaultPaths: list(path),
  knownPaths: list(path),
  endedPaths: list(path),
  followed: list(path),
  reverted: list(path),
  written: record<Written>({ paths: list(path), editedPaths: list(path), isRemade: plain, isAdopted: plain }),
  terraform: record<InTerraform>({ ...PLACE, also_in: places, locked: plain }),
  remedies: record<TerraformRemedies>({
    parts: places,
    hasStranger: plain,
    shrunkLists: list(path),
    ignores: list(record<TerraformRemedies['ignores'][number]>({ urn: name, field: path })),
  }),
  changed_by: orNull(list(record<Author>({ who: name, via: orNull(name), time: name, method: name, tool: plain }))),
  policies: textsBy(name),
  purge_time: orNull(name),
  last_execution_id: plain,
  known: plain,
  isEnforced: plain,
  hasStaleResult: plain,
  unloggablePaths: list(path),
  origins: list(record<ValueOrigin>({ path, fromEnv: own, sharedWith: own })),
  pipelineVariables: list(record<PipelineVariable>({ name, path, key: plain, step: own, sharedWith: own })),
  stalePaths: list(path),
  open_edits: list(path),
  hasOnlyOpenEdits: plain,
  hasLostData: plain,
  undoObstacle: plain,
  isUncompared: plain,
  omittedChanges: plain,
  isBilledByUse: plain,
  price: own,
  source: own,
  step: own,
});
