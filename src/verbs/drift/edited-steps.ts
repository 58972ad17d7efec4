// Whether a step was edited since its last apply. A fact has the values that the plan completed, with results, files
// and ids filled in. So the step is completed in the same way before the two are compared.

import { type Owned, recordedProtection, stackName } from '../../core/log/fold.ts';
import {
  display,
  isKnown,
  isMap,
  isUnknown,
  type Json,
  jsonEquals,
  listOf,
  mapMembers,
  memberOf,
  objectOf,
  omit,
  type Value,
  type ValueObject,
} from '../../core/values/value.ts';
import {
  type CloudAccess,
  declaredTarget,
  openReader,
  resolveTarget,
  type Sessions,
} from '../../ownership/cloud-readers.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import type { PreparedStep } from '../../plan/prepare/link-steps.ts';

interface Comparing {
  readonly access: CloudAccess;
  readonly ownership: Ownership;
  readonly sessions: Sessions;
}

/** Whether the step differs from its last apply. `unknown` if a file or a lookup that would tell could not be read. */
export async function isEdited(
  { access, ownership, sessions }: Comparing,
  item: PreparedStep,
  owned: Owned | null,
): Promise<boolean | 'unknown'> {
  const { spec, step, declaration, catalogue } = item;
  const { model } = ownership;
  // A delete step counts as edited until the log records its resource as gone.
  if (spec.kind === 'delete') return owned !== null || !model.tombstones.has(declaration.urn ?? '');
  if (spec.kind === 'read' || owned === null) return false;
  if (typeof step.protect === 'boolean' && step.protect !== recordedProtection(model, owned.urn)) return true;

  const applied = objectOf(owned.lastDesired);
  const unread = unreadFields(item);
  // An ownership label may be a hash of all inputs. That differs without an edit if a file was not read, or after `adopt`.
  const ignoredLabels = unread.length > 0 || owned.origin === 'adopted' ? (catalogue.labels?.marks ?? {}) : {};
  const compared = (values: ValueObject) =>
    mapMembers(omit(values, unread), (value, field) => {
      const isIgnored = Object.hasOwn(ignoredLabels, field) ? ignoredLabels[field] : undefined;
      return isIgnored && isMap(value) ? omit(value, Object.keys(value).filter(isIgnored)) : value;
    });
  // A fact keeps the empty map of a field that is reset at each apply.
  const settable = Object.keys(applied).filter(
    (field) => declaration.fields[field] === 'mutable' && !jsonEquals(applied[field], {}),
  );
  const differs = (values: ValueObject) =>
    !hasMembers(compared(values), display(compared(applied))) || settable.some((field) => !(field in values));

  const desired = isKnown(declaration.desired)
    ? declaration.desired
    : catalogue.lateValues.complete(declaration, withAppliedMembers(declaration.desired, applied));
  if (differs(desired)) {
    // The log has ids where the step may have display names, so those are looked up before it counts as an edit.
    const opened = await openReader(access, stackName(item.stack), declaration, step);
    const resolved = await resolveTarget(opened, { ...declaredTarget(declaration), desired }, sessions);
    if (resolved.kind === 'unreadable') return 'unknown';
    if (differs(resolved.target.desired)) return true;
  }
  return unread.length > 0 ? 'unknown' : false;
}

/** The fields that have only a placeholder, because the step's file was not read. */
function unreadFields({ spec: { fileInputs = [], fileField }, step }: PreparedStep): readonly string[] {
  const isUnread = step.file === undefined && fileInputs.some((key) => step.input[key] != null);
  return isUnread && fileField !== undefined ? [fileField] : [];
}

/** Gives each result the value that was applied in its place: a result that has changed is no edit. */
function withAppliedResults(declared: Value, applied: Json): Value {
  if (isKnown(declared)) return declared;
  if (isUnknown(declared)) return applied;
  if (isMap(declared)) return withAppliedMembers(declared, applied);
  const items: readonly Value[] = declared;
  const free = listOf(applied).filter((other) => !items.some((item) => isKnown(item) && mayEqual(item, other)));
  const filled = items.map((item) => {
    const index = isKnown(item) ? -1 : free.findIndex((other) => mayEqual(item, other));
    return index === -1 ? item : withAppliedResults(item, free.splice(index, 1)[0] ?? null);
  });
  // The list may have been sorted by its results.
  const placeOf = (item: Value) => listOf(applied).findIndex((other) => mayEqual(item, other));
  return filled.toSorted((one, other) => placeOf(one) - placeOf(other));
}

/**
 * `withAppliedResults` for each member. One that the fact lacks is dropped if it is a template, which may have left its
 * key out.
 */
function withAppliedMembers(declared: ValueObject, applied: Json): ValueObject {
  const members = Object.entries(declared).flatMap(([key, value]) => {
    const former = memberOf(applied, key);
    if (former !== undefined) return [[key, withAppliedResults(value, former)]];
    return isUnknown(value) && value.template !== null ? [] : [[key, value]];
  });
  return Object.fromEntries(members);
}

function hasMembers(declared: object, applied: Json): boolean {
  return Object.entries(declared).every(([key, value]) => mayEqual(value, memberOf(applied, key) ?? null));
}

/** Whether the declared value may be the applied one. Another step's result may be any value, anywhere in its list. */
function mayEqual(declared: Value, applied: Json): boolean {
  if (isUnknown(declared)) return applied !== null || declared.template !== null;
  if (isKnown(declared)) return jsonEquals(display(declared), applied);
  if (!Array.isArray(declared)) return hasMembers(declared, applied);
  if (!Array.isArray(applied) || applied.length !== declared.length) return false;
  return declared.every((item) => applied.some((other) => mayEqual(item, other)));
}
