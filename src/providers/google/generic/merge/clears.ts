// What dropped fields and `null` have in common: both give a field the value that a create without it would.
import type { FieldDanger } from '../../../../core/changes/field-dangers.ts';
import { isRelated } from '../../../../core/value-paths.ts';
import { isJsonObject, type Json, type JsonObject, objectOf, omit } from '../../../../core/values/value.ts';
import { fieldDangers } from '../../../kit/dangers.ts';
import {
  comesUnasked,
  defaultAt,
  type FieldInResource,
  hidesZero,
  isDefault,
  isEmpty,
  isZero,
  memberIn,
  rootOf,
} from '../model/defaults.ts';
import { profileOf } from '../model/profile.ts';
import { formOf } from './equivalent-strings.ts';
import { isChanged, type Merged } from './field-node.ts';
import { isAbsent, isGuard, sameScalar } from './scalars.ts';

/** Whether the live value is known to be that of a new resource. */
export function isAtDefault(place: FieldInResource): boolean {
  const { field, live } = place;
  if (live === undefined) return false;
  const usual = defaultAt(place);
  if (usual?.accepts(live) || isInDefaultObject(place)) return true;
  // Another object, such as a retry policy, does something even if it has only defaults.
  if (isJsonObject(live)) return (comesUnasked(place) || isDefault({}, field)) && membersOf(place).every(hasNoChoice);
  const value = usual?.value;
  if (value == null || typeof value === 'object' || typeof live === 'object') return false;
  const numberOf = () => undefined;
  if (sameScalar(String(value), String(live), field, numberOf)) return true;
  const form = formOf({ path: field.path, sent: String(value), answered: String(live), numberOf });
  if (form === 'quantity' || form === 'duration') return true;
  const { live: resource, declared = {} } = rootOf(place);
  return field.rules.compare.same?.[field.path]?.(value, live, objectOf(resource), declared, numberOf) === true;
}

function isInDefaultObject({ outer }: FieldInResource): boolean {
  return outer?.declared === undefined && isJsonObject(outer?.live) && defaultAt(outer)?.accepts(outer.live) === true;
}

function membersOf(place: FieldInResource): FieldInResource[] {
  const keys = new Set([...place.field.keys, ...Object.keys(objectOf(place.live))]);
  return [...keys].map((key) => memberIn(place, key)).filter(({ field }) => !field.isOutputOnly && !isGuard(field));
}

function hasNoChoice(place: FieldInResource): boolean {
  return isAtDefault(place) || (isAbsent(place.live, place.field) && !hasZeroForDefault(place));
}

/** A value that opens access is cleared even if it is the default, in case that default has changed. */
export function needsNoClear(place: FieldInResource): boolean {
  const { live, field } = place;
  // An empty object may turn a feature on.
  if (live === undefined || (isJsonObject(live) && isAbsent(live, field)) || field.isIn('keepFalse')) return false;
  return isAtDefault(place) && !isOpenDefault(place);
}

/** Whether the live value means what the field's absence would, where nothing tells what a create gives. */
export function meansUnset(place: FieldInResource): boolean {
  return place.live !== undefined && defaultAt(place) === undefined && isDefault(place.live, place.field);
}

/** Whether a field that changes in one direction only could still get the value that its absence means. */
export function canReachDefault(place: FieldInResource): boolean {
  const { field, live } = place;
  const usual = defaultAt(place)?.value ?? profileOf(field).absent?.value;
  return (
    usual != null && field.rules.changes.canUpdateTo?.[field.path]?.(usual, live, objectOf(rootOf(place).live)) === true
  );
}

export function isOpenDefault(place: FieldInResource): boolean {
  return (
    dangersOfChange(place, undefined, place.live).some(({ kind }) => kind === 'public-access') && isAtDefault(place)
  );
}

/** The value that a request has for a cleared field. Undefined: it has `null`, or lacks the field. */
export function valueToClear(place: FieldInResource): Json | undefined {
  const { sent: value, value: usual = null } = defaultAt(place) ?? {};
  // A method that keeps what it is not given needs the `false`.
  if (place.live === true && !usual && isKeptIfOmitted(place)) return false;
  if (value === undefined || isJsonObject(value) || isAtDefault(place)) return undefined;
  return isZero(place.live, place.field) && startsExpiry(place, value) ? undefined : value;
}

function isKeptIfOmitted({ outer }: FieldInResource): boolean {
  return outer !== undefined && (profileOf(outer.field).keepsOmitted === true || isKeptIfOmitted(outer));
}

/** Whether the default of a new resource is known to protect more than the live value, as a longer retention does. */
export function protectsLess(place: FieldInResource): boolean {
  const usual = defaultAt(place)?.value;
  if (usual == null || isDangerousToClear(place)) return false;
  return dangersOfChange(place, usual, place.live).some(
    ({ kind }) => kind === 'data-expiry' || kind === 'protection-off',
  );
}

export function isDangerousToClear(place: FieldInResource): boolean {
  return dangersOfChange(place, place.live, defaultAt(place)?.value ?? undefined).length > 0;
}

function startsExpiry(place: FieldInResource, value: Json): boolean {
  return dangersOfChange(place, place.live, value).some(({ kind }) => kind === 'data-expiry');
}

/**
 * Whether the field has `false` or `0` in place of a known default. A response may omit that zero. `wasZero`: a step has
 * applied it, so the response may omit the emptied object around it too.
 */
export function hasZeroForDefault(place: FieldInResource, wasZero = false): boolean {
  const { field, live, outer, keys } = place;
  const isBlank = outer !== undefined && Object.hasOwn(profileOf(outer.field).whenEmpty ?? {}, keys.at(-1) ?? '');
  if (live === undefined ? !hidesZero(field) : !isZero(live, field) && !(isBlank && isAbsent(live, field)))
    return false;
  const { value, comesWithHolder = false } = defaultAt(place) ?? {};
  if (value == null || isEmpty(value)) return false;
  if (live !== undefined) return true;
  if (outer?.live === undefined && !wasZero) return false;
  if (isBlank) return comesWithHolder;
  if (value === true) return comesWithHolder || !isDefault(true, field);
  const { zero, isDefaultOmitted } = profileOf(field);
  const isNumber = typeof value === 'number' || field.type === 'int64';
  return isNumber && (comesWithHolder || (wasZero && zero === 'omitted' && !isDefaultOmitted));
}

/** Whether Google returns a `0` that is not known to be the default. Such a `false` counts as the default. */
export function hasZeroOfOwn(place: FieldInResource): boolean {
  return place.live !== false && isZero(place.live, place.field) && !isAtDefault(place);
}

/** Switches whose `true` lets somebody in, in any kind. */
const OPENS = /(^|\.)(?![^.]*(disable|prevent))[^.]*(public|insecure|external|anonymous|unauthenticated)[^.]*$/i;

/** Whether the field's zero keeps a default away that opens access, or that lets data expire. */
export function guardsByZero(place: FieldInResource): boolean {
  const { field, live } = place;
  const value = defaultAt(place)?.value;
  if (value === undefined) return live === false && OPENS.test(field.path);
  if (!hasZeroForDefault(place, true)) return false;
  const kinds = dangersOfChange(place, live ?? false, value).map(({ kind }) => kind);
  return (value === true && OPENS.test(field.path)) || kinds.includes('public-access') || kinds.includes('data-expiry');
}

/** Whether clearing the object means clearing its members: a new resource has it too, or an update keeps what it omits. */
export function isClearedByMember(place: FieldInResource): boolean {
  const { field, outer } = place;
  if (profileOf(field).isWhole) return false;
  const keepsOmitted = outer !== undefined && (profileOf(field).keepsOmitted === true || isKeptIfOmitted(place));
  return (field.type === 'object' && keepsOmitted) || comesUnasked(place);
}

/** A cleared object also gets those members of its default that it lacks. */
export function withMissingDefaults(place: FieldInResource, merged: Merged): Merged {
  if (!isChanged(merged)) return merged;
  const usual = Object.entries(omit(objectOf(defaultAt(place)?.sent), Object.keys(objectOf(place.live))));
  const missing = Object.fromEntries(usual.filter(([, value]) => !['boolean', 'number'].includes(typeof value)));
  const completed = (side: Json | undefined) => ({ ...objectOf(side), ...missing });
  return { ...merged, next: completed(merged.next), managed: completed(merged.managed) };
}

/**
 * Whether a value that has outlasted its clear can't be one that Google has filled in again: it differs from a known
 * default, is a danger, or has a list's elements or a map's entries.
 */
export function isLeftOver(place: FieldInResource): boolean {
  const { field, live } = place;
  if (dangersOfChange(place, undefined, live).length > 0) return true;
  if (hasNoChoice(place)) return false;
  if (field.isEntry || field.type === 'map' || Array.isArray(live)) return true;
  return isJsonObject(live) ? membersOf(place).some(isLeftOver) : defaultAt(place)?.value !== undefined;
}

/** The dangers of giving this one field of the live resource another value. Undefined stands for none. */
function dangersOfChange(place: FieldInResource, from: Json | undefined, to: Json | undefined): readonly FieldDanger[] {
  const rules = Object.entries(place.field.rules.dangers ?? {}).filter(([path]) => isRelated(path, place.field.path));
  if (rules.length === 0) return [];
  return fieldDangers(Object.fromEntries(rules), resourceWith(place, from), resourceWith(place, to));
}

/** The live resource with this value. Each list around the field has only the element that leads to it. */
function resourceWith({ outer, keys }: FieldInResource, value: Json | undefined): JsonObject {
  if (outer === undefined) return objectOf(value);
  if (outer.field.type === 'list') return resourceWith(outer, value === undefined ? [] : [value]);
  const key = keys.at(-1) ?? '';
  return resourceWith(outer, { ...omit(objectOf(outer.live), [key]), ...(value !== undefined && { [key]: value }) });
}
