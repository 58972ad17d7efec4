import type { Verdict } from '../documents/plan.ts';
import type { FieldRule, Observation, PresentObservation } from '../steps/action-spec.ts';
import { failureOf } from '../steps/readiness.ts';
import { isBelow } from '../value-paths.ts';
import {
  display,
  isJsonObject,
  isKnown,
  type Json,
  type JsonObject,
  jsonEquals,
  objectOf,
  type ValueObject,
} from '../values/value.ts';
import type { Change, Diff, FieldDiff } from './change.ts';
import type { Sides } from './dangers.ts';

/**
 * The top-level fields of `desired` whose values differ in `actual`, each with both values. A field that only `actual`
 * has is ignored, and an unknown desired value always differs. `fields` has each field's rule: an `identity` field is
 * not compared, and of a `merged` map, such as labels, only the desired keys and the keys marked `dropped` are.
 */
export function diffFields(desired: ValueObject, actual: JsonObject, fields: FieldRules): Diff {
  const diff: Record<string, FieldDiff> = {};
  for (const [field, wanted] of managedEntries(desired, fields)) {
    const rule = fields[field] ?? 'fixed';
    if (rule === 'identity') continue;
    const found = managedPart(display(wanted), actual[field] ?? null, field, fields);
    if (!isKnown(wanted) || !sameValue(display(wanted), found, rule))
      diff[field] = { desired: display(wanted), actual: found };
  }
  return diff;
}

/** Returns `desired` with each field that the step no longer declares and that the update clears: `null`, or the value that it sends. */
export function withCleared(desired: ValueObject, { diff, clears }: Change): ValueObject {
  if (clears !== undefined) return { ...desired, ...clears };
  const cleared = Object.keys(diff).filter((field) => !(field in desired) && diff[field]?.desired === null);
  return cleared.length === 0 ? desired : { ...desired, ...Object.fromEntries(cleared.map((key) => [key, null])) };
}

/**
 * The `live` fields with the diff applied. Keys of maps that the diff does not mention stay; a list is replaced whole.
 */
export function withDiff(live: JsonObject, diff: Diff): JsonObject {
  const changed = Object.entries(diff).map(([field, sides]) => [field, updated(live[field], sides)] as const);
  return changed.length === 0 ? live : { ...live, ...Object.fromEntries(changed) };
}

function updated(live: Json | undefined, { actual, desired }: FieldDiff): Json {
  if (!isJsonObject(live) || !(isJsonObject(desired) || desired === null)) return desired;
  const [managed, wanted] = [objectOf(actual), desired ?? {}];
  const members = Object.entries(wanted).map(([key, value]) => [
    key,
    updated(live[key], { actual: managed[key] ?? null, desired: value }),
  ]);
  // A block that the step has dropped keeps the members that others have set.
  const left = Object.entries(live).flatMap(([key, value]) => {
    if (!Object.hasOwn(managed, key)) return [[key, value] as const];
    const rest = updated(value, { actual: managed[key] ?? null, desired: null });
    return rest === null ? [] : [[key, rest] as const];
  });
  const others = Object.fromEntries(left);
  return desired === null && Object.keys(others).length === 0 ? null : { ...others, ...Object.fromEntries(members) };
}

/**
 * The whole resource before and after the change. An unchanged value has one spelling on both sides, so a mere
 * normalisation, such as `EU` for `eu`, is not judged as a dangerous change.
 */
export function comparableSides({ before, normalized, diff, sides }: Change): Sides {
  if (sides !== undefined) return sides(diff);
  const respelled = objectOf(updated(before, { actual: {}, desired: normalized }));
  return [respelled, withDiff(respelled, diff)];
}

export type FieldRules = Readonly<Record<string, FieldRule>>;

/**
 * Returns the rules `fields`, with the rule `dropped` added for each key of a `merged` map that is in `lastApplied` and
 * not in `desired`. If the label `team` left the playbook, that adds `'labels.team': 'dropped'`, and an update then
 * removes the label.
 */
export function withDroppedKeys(fields: FieldRules, lastApplied: Json, desired: ValueObject): FieldRules {
  const dropped = Object.entries(isJsonObject(lastApplied) ? lastApplied : {}).flatMap(([field, before]) => {
    const now = fields[field] === 'merged' ? display(desired[field] ?? {}) : null;
    if (!isJsonObject(before) || !isJsonObject(now)) return [];
    return Object.keys(before).flatMap((key) => (Object.hasOwn(now, key) ? [] : [[`${field}.${key}`, 'dropped']]));
  });
  return dropped.length === 0 ? fields : { ...fields, ...Object.fromEntries(dropped) };
}

export function droppedKeys(fields: FieldRules, map: string): readonly string[] {
  const paths = Object.keys(fields).filter((path) => fields[path] === 'dropped' && isBelow(path, map));
  return paths.map((path) => path.slice(map.length + 1));
}

/**
 * The entries of `desired`. If a whole map, such as `labels`, left the playbook and `fields` marks some of its keys as
 * `dropped`, that map is added as an empty map, so that a diff removes those keys.
 */
function managedEntries(desired: ValueObject, fields: FieldRules): readonly (readonly [string, ValueObject[string]])[] {
  const emptied = Object.keys(fields).filter(
    (field) => desired[field] === undefined && droppedKeys(fields, field).length > 0,
  );
  return [...Object.entries(desired), ...emptied.map((field) => [field, {}] as const)];
}

function sameValue(wanted: Json, found: Json, rule: FieldRule): boolean {
  if (rule === 'merged' && isJsonObject(wanted)) return jsonEquals(wanted, isJsonObject(found) ? found : {});
  return jsonEquals(wanted, found);
}

/**
 * The part of the live value `found` that the step manages. If `field` is a `merged` map, such as labels, that is the
 * keys which `wanted` has or `fields` marks as `dropped`. For any other field it is all of `found`.
 */
function managedPart(wanted: Json, found: Json, field: string, fields: FieldRules): Json {
  if (fields[field] !== 'merged' || !isJsonObject(wanted) || !isJsonObject(found)) return found;
  return Object.fromEntries(
    [...Object.keys(wanted), ...droppedKeys(fields, field)].flatMap((key) =>
      Object.hasOwn(found, key) ? [[key, found[key] ?? null]] : [],
    ),
  );
}

/**
 * The values in `actual` of the top-level fields that `desired` declares, with null for a missing value. Of a `merged`
 * map, such as labels, only the declared keys and the keys to remove are included. A plan's digest covers only these
 * live values, so a change to any other field does not change the digest.
 */
export function managedFields(desired: ValueObject, actual: JsonObject, fields: FieldRules): JsonObject {
  return Object.fromEntries(
    managedEntries(desired, fields).map(([field, wanted]) => [
      field,
      managedPart(display(wanted), actual[field] ?? null, field, fields),
    ]),
  );
}

/** How a live resource compares with the log. */
export type Drift =
  | { readonly kind: 'in_sync' }
  /** The log owns the resource, and it does not exist. */
  | { readonly kind: 'missing' }
  | { readonly kind: 'modified'; readonly fields: Diff }
  /** The resource exists, and the log does not own it. */
  | { readonly kind: 'untracked' }
  /** The resource does not exist, and the log does not own it. */
  | { readonly kind: 'not_managed' };

/**
 * The top-level fields of `desired` whose values differ in `actual`, which must use the same keys. A field that only
 * `actual` has is ignored. Inside a map, an extra live key is a difference, unless `rules` marks the map as `merged`.
 */
export function driftBetween(desired: Json, actual: JsonObject, rules: FieldRules = {}): Diff {
  return isJsonObject(desired) ? diffFields(desired, actual, rules) : {};
}

/** The `recorded` fields that the live resource no longer satisfies, each with its recorded and its live value. */
export function driftFrom(recorded: Json, { actual, change }: PresentObservation, rules: FieldRules): Diff {
  const live = managedFields(objectOf(recorded), actual, rules);
  const differing = Object.entries(driftBetween(recorded, change.normalized, rules));
  return Object.fromEntries(differing.map(([field, { desired }]) => [field, { desired, actual: live[field] ?? null }]));
}

/** `recorded` has the last applied values, or is undefined if the resource is not owned. `actual` is null if it is absent. */
export function computeDrift(recorded: Json | undefined, actual: JsonObject | null, rules: FieldRules = {}): Drift {
  if (recorded === undefined) return { kind: actual === null ? 'not_managed' : 'untracked' };
  if (actual === null) return { kind: 'missing' };
  const fields = driftBetween(recorded, actual, rules);
  return Object.keys(fields).length === 0 ? { kind: 'in_sync' } : { kind: 'modified', fields };
}

/**
 * The drift verdict for the read `seen`. `recorded` has the last applied values, or is null if the resource is not
 * owned. A read that failed or was denied gives `unchecked`, and a soft-deleted resource counts as absent. An owned
 * resource that the cloud reports as failed is `modified` even if all its fields match.
 */
export function driftVerdict(recorded: Json, seen: Observation, rules: FieldRules): Verdict {
  if (seen.kind === 'unreadable' || seen.kind === 'not_visible') return 'unchecked';
  const live = seen.kind === 'present' && !seen.softDeleted ? seen.change.normalized : null;
  const { kind } = computeDrift(recorded ?? undefined, live, rules);
  return kind === 'in_sync' && seen.kind === 'present' && failureOf(seen) !== undefined ? 'modified' : kind;
}
