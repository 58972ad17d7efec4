import type { Verdict } from '../documents/plan.ts';
import type { OwnershipModel } from '../log/fold.ts';
import type { FieldRule, Observation, PresentObservation } from '../steps/resource.ts';
import {
  display,
  isJsonObject,
  isKnown,
  type Json,
  type JsonObject,
  jsonEquals,
  type ValueObject,
} from '../values/value.ts';
import type { FieldDiff } from './comparison.ts';

/**
 * Compares the desired fields, except `identity` ones. An unknown value always differs. In a `merged` map, only
 * desired and dropped keys count.
 */
export function diffFields(
  desired: ValueObject,
  actual: JsonObject,
  fields: FieldRules,
): Readonly<Record<string, FieldDiff>> {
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

/** `desired`, with `null` for each undeclared field that the update clears. */
export function withCleared(desired: ValueObject, { comparison }: PresentObservation): ValueObject {
  const cleared = comparison?.cleared ?? [];
  return cleared.length === 0 ? desired : { ...desired, ...Object.fromEntries(cleared.map((key) => [key, null])) };
}

export type FieldRules = Readonly<Record<string, FieldRule>>;

/** Marks the keys of merged maps that were last applied and are no longer desired, so that a diff removes them. */
export function withDroppedKeys(fields: FieldRules, lastApplied: Json, desired: ValueObject): FieldRules {
  const dropped = Object.entries(isJsonObject(lastApplied) ? lastApplied : {}).flatMap(([field, before]) => {
    const now = fields[field] === 'merged' ? display(desired[field] ?? {}) : null;
    if (!isJsonObject(before) || !isJsonObject(now)) return [];
    return Object.keys(before).flatMap((key) => (Object.hasOwn(now, key) ? [] : [[`${field}.${key}`, 'dropped']]));
  });
  return dropped.length === 0 ? fields : { ...fields, ...Object.fromEntries(dropped) };
}

export function droppedKeys(fields: FieldRules, map: string): readonly string[] {
  const paths = Object.keys(fields).filter((path) => fields[path] === 'dropped' && path.startsWith(`${map}.`));
  return paths.map((path) => path.slice(map.length + 1));
}

/** A map that is gone from desired counts as empty while it has keys to drop. */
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

/** Narrows a merged map to its desired and dropped keys. Other values stay whole. */
function managedPart(wanted: Json, found: Json, field: string, fields: FieldRules): Json {
  if (fields[field] !== 'merged' || !isJsonObject(wanted) || !isJsonObject(found)) return found;
  return Object.fromEntries(
    [...Object.keys(wanted), ...droppedKeys(fields, field)].flatMap((key) =>
      Object.hasOwn(found, key) ? [[key, found[key] ?? null]] : [],
    ),
  );
}

/** Only these fields enter a digest, so a change to any other field does not make a plan stale. */
export function managedFields(desired: ValueObject, actual: JsonObject, fields: FieldRules): JsonObject {
  return Object.fromEntries(
    managedEntries(desired, fields).map(([field, wanted]) => [
      field,
      managedPart(display(wanted), actual[field] ?? null, field, fields),
    ]),
  );
}

/** The change that a diff asks for; `fixed` names the fields that can't be changed in place. */
export function changeOf(
  diff: Readonly<Record<string, FieldDiff>>,
  fields: FieldRules,
): { readonly change: 'none' | 'update' | 'move'; readonly fixed: readonly string[] } {
  const names = Object.keys(diff);
  const fixed = names.filter((name) => isFixed(fields[name] ?? 'fixed', diff[name]));
  if (names.some((name) => fields[name] === 'movable')) return { change: 'move', fixed };
  return { change: names.length === 0 ? 'none' : 'update', fixed };
}

/** Whether no update can reach the desired value. An unknown `growing` value is assumed to be higher. */
function isFixed(rule: FieldRule, difference: FieldDiff | undefined): boolean {
  if (rule !== 'growing') return rule === 'fixed';
  const { desired, actual } = difference ?? {};
  return typeof desired === 'number' && typeof actual === 'number' && desired < actual;
}

/** How a live resource compares with the log. */
export type Drift =
  | { readonly kind: 'in_sync' }
  /** Owned, and gone. */
  | { readonly kind: 'missing' }
  | { readonly kind: 'modified'; readonly fields: Readonly<Record<string, FieldDiff>> }
  /** Live, and not owned. */
  | { readonly kind: 'untracked' }
  /** Neither live nor owned. */
  | { readonly kind: 'not_managed' };

/**
 * The fields of `desired` that differ in `actual`, which must use the same keys. Without `rules`, maps are compared
 * whole.
 */
export function driftBetween(
  desired: Json,
  actual: JsonObject,
  rules: FieldRules = {},
): Readonly<Record<string, FieldDiff>> {
  return isJsonObject(desired) ? diffFields(desired, actual, rules) : {};
}

/** `actual` is null if the resource does not exist. @public */
export function computeDrift(
  model: OwnershipModel,
  urn: string,
  actual: JsonObject | null,
  rules: FieldRules = {},
): Drift {
  return compareLive(model.owned.get(urn)?.lastDesired, actual, rules);
}

/** `recorded` is undefined if the resource is not owned. */
function compareLive(recorded: Json | undefined, actual: JsonObject | null, rules: FieldRules): Drift {
  if (recorded === undefined) return { kind: actual === null ? 'not_managed' : 'untracked' };
  if (actual === null) return { kind: 'missing' };
  const fields = driftBetween(recorded, actual, rules);
  return Object.keys(fields).length === 0 ? { kind: 'in_sync' } : { kind: 'modified', fields };
}

/** `recorded` is the last desired state, or null if the resource is not owned. */
export function driftVerdict(recorded: Json, seen: Observation, rules: FieldRules): Verdict {
  if (seen.kind === 'unreadable' || seen.kind === 'not_visible') return 'unchecked';
  const live = seen.kind === 'present' && !seen.softDeleted ? seen.actual : null;
  const { kind } = compareLive(recorded ?? undefined, live, rules);
  return kind === 'in_sync' && seen.kind === 'present' && seen.failure !== undefined ? 'modified' : kind;
}
