// An adoption records live values in the place of the applied ones. Its fact keeps those too, until an apply records the
// step. So a plan can tell an edit from a playbook that has not caught up yet, whichever branch it runs on.

import { sameElementIn } from '../../core/changes/same-element.ts';
import type { FieldMemory, ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import { hideLike } from '../../core/secrets/secret-keys.ts';
import { spellsOutMarks } from '../../core/secrets/ssh-key-lists.ts';
import { holdsHidden } from '../../core/values/redaction-marks.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  keysOfBoth,
  listOf,
  memberOf,
  objectOf,
} from '../../core/values/value.ts';
import type { DecidedStep, ObservedStep } from '../step-run.ts';
import { newestEntry } from './log-entries.ts';

/** A step with `reconcile: adopt` is never applied, so its facts would grow for ever. */
const MOST_SUPERSEDED = 8;

/** The memory of the resource's last fact, if that is an adoption. Otherwise empty. */
export function memoryOfAdoption({ urn, ownership, owned }: ObservedStep): FieldMemory {
  return adoptionMemoryIn(ownership.entryOf(urn ?? '') ?? owned);
}

function adoptionMemoryIn(entry: Owned | null | undefined): FieldMemory {
  return (entry?.isAdoption && entry.memory) || {};
}

/** An adoption remembers only the fields that differ from the recorded ones. It has null for one that was not set. */
function withDisplaced(recorded: Json, displaced: Json | undefined): JsonObject {
  return { ...objectOf(recorded), ...objectOf(displaced) };
}

/** The entry with the playbook's values, or null unless an adoption has put others in their place. */
export function entryBeforeAdoption(entry: Owned | null): Owned | null {
  const { before_adoption: displaced } = adoptionMemoryIn(entry);
  if (entry === null || displaced === undefined) return null;
  return { ...entry, lastDesired: withDisplaced(entry.lastDesired, displaced) };
}

/** The values before the first of the adoptions since the last apply, and then those of each adoption. */
function versionsOf(run: ObservedStep): readonly JsonObject[] {
  const { recorded } = run;
  if (!isJsonObject(recorded)) return [];
  const { before_adoption: displaced, adoption } = memoryOfAdoption(run);
  return [displaced, ...listOf(adoption?.superseded), {}].map((fields) => {
    const isAbsent = (field: string) => memberOf(fields, field) === null && run.declared[field] !== null;
    const values = Object.entries(withDisplaced(recorded, fields)).filter(([field]) => !isAbsent(field));
    return objectOf(hideLike(Object.fromEntries(values), [run.declared]));
  });
}

/**
 * The values from which the step differs only by its edits: the applied ones, with each accepted value that the playbook
 * has taken over. Null if the log has none.
 */
export function lastPlaybookValues(run: ObservedStep): JsonObject | null {
  const versions = versionsOf(run);
  const [applied] = versions;
  if (applied === undefined) return null;
  return versions.every((one) => jsonEquals(one, applied)) ? applied : objectOf(caughtUp(run.declared, versions));
}

/** Value by value: the `declared` one if any of the `versions` has it, and else that of the oldest. */
function caughtUp(declared: Json | undefined, versions: readonly (Json | undefined)[]): Json | undefined {
  if (versions.some((one) => jsonEquals(one, declared))) return declared;
  if (versions.slice(1).some((accepted) => isOwnSpelling(declared, accepted))) return declared;
  const oldest = versions.find((one) => one != null);
  if (Array.isArray(declared) && Array.isArray(oldest)) return caughtUpList(declared, oldest, versions);
  if (!isJsonObject(declared) || !isJsonObject(oldest)) return versions[0];
  const members = keysOfBoth(oldest, declared).map((key) => {
    const inner = versions.map((one) => memberOf(one, key));
    return [key, caughtUp(memberOf(declared, key), inner)];
  });
  return Object.fromEntries(members.filter(([, value]) => value !== undefined));
}

/**
 * Whether the `accepted` value is the declared one as a read gives it: a link for a name, a string for a number, a mark
 * for an SSH key.
 */
function isOwnSpelling(declared: Json | undefined, accepted: Json | undefined): boolean {
  if (typeof accepted !== 'string' || declared === undefined || typeof declared === 'object') return false;
  const text = String(declared);
  return accepted === text || accepted.endsWith(`/${text}`) || spellsOutMarks(text, accepted);
}

function caughtUpList(declared: readonly Json[], oldest: readonly Json[], versions: readonly (Json | undefined)[]) {
  const staying = declared.map((element, at) => {
    const inner = versions.map((one) => sameElementIn(one, declared, at));
    return caughtUp(element, inner);
  });
  const isIn = (list: Json | undefined, at: number) => sameElementIn(list, oldest, at) !== undefined;
  const removed = oldest.filter((_, at) => !isIn(declared, at) && versions.every((one) => isIn(one, at)));
  return [...staying.filter((element) => element !== undefined), ...removed];
}

/** The values that an adoption must remember, because its fact has others in their place. */
interface Displacement {
  /** The applied values. */
  readonly displaced: JsonObject;
  /** The values of each adoption since the last apply. */
  readonly superseded: readonly JsonObject[];
  readonly unapplied: readonly string[];
}

/** Adds to an adoption's fact the applied values that it displaces, and those of the adoptions since the last apply. */
export function withValuesBeforeAdoption(run: DecidedStep, fact: ProviderFact): ProviderFact {
  const adopted = objectOf(fact.desired);
  const { displaced, superseded, unapplied } =
    newestEntry(run) === null ? firstAdoption(run, adopted) : laterAdoption(run, adopted);
  const hasDisplaced = Object.keys(displaced).length > 0;
  if (!hasDisplaced && superseded.length === 0 && !holdsHidden(adopted)) return fact;
  const adoption = { ...(superseded.length > 0 && { superseded }), ...(unapplied.length > 0 && { unapplied }) };
  return { ...fact, memory: { ...fact.memory, ...(hasDisplaced && { before_adoption: displaced }), adoption } };
}

/** The log does not have the resource yet, so no field in which the step differs from it was ever applied. */
function firstAdoption(run: DecidedStep, adopted: JsonObject): Displacement {
  const [applied = run.declared] = versionsOf(run);
  const displaced = differingFields(applied, adopted, Object.keys(run.diff));
  return { displaced, superseded: [], unapplied: Object.keys(displaced) };
}

function laterAdoption(run: DecidedStep, adopted: JsonObject): Displacement {
  const [applied = run.declared, ...accepted] = versionsOf(run);
  // The playbook's own version comes last, so that it is never the one to go.
  const superseded = [...accepted, lastPlaybookValues(run) ?? applied]
    .filter((one, at, all) => ![applied, adopted, ...all.slice(at + 1)].some((other) => jsonEquals(one, other)))
    .slice(-MOST_SUPERSEDED)
    .map((values) => differingFields(values, adopted));
  return { displaced: differingFields(applied, adopted), superseded, unapplied: neverAppliedFields(run) };
}

/** The `values` that differ from the adopted ones, with null for a field that is not set. */
function differingFields(values: JsonObject, adopted: JsonObject, fields = keysOfBoth(values, adopted)): JsonObject {
  const differing = fields.filter((key) => !jsonEquals(values[key], adopted[key]));
  return Object.fromEntries(differing.map((key) => [key, values[key] ?? null]));
}

/** The fields in which the playbook differed from the resource when an adoption took that over. */
export function neverAppliedFields(run: ObservedStep): readonly string[] {
  return listOf(memoryOfAdoption(run).adoption?.unapplied).map(String);
}

/** Whether the log remembers values that an adoption has displaced. */
export function hasDisplacedValues(run: ObservedStep): boolean {
  const { before_adoption: displaced, adoption } = memoryOfAdoption(run);
  return (displaced ?? adoption?.superseded) !== undefined;
}
