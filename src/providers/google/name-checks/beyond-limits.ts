// Holds the values that a write sends anew against the limits in their fields' profiles.

import type { InputProblem } from '../../../core/steps/action-spec.ts';
import type { NamingStep } from '../../../core/steps/name-checks.ts';
import { didYouMean } from '../../../core/text/did-you-mean.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { type Keys, scalarTextsIn } from '../../../core/value-paths.ts';
import { holdsHidden } from '../../../core/values/redaction-marks.ts';
import {
  displayObject,
  isKnown,
  isMap,
  isUnknown,
  objectOf,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import { GENERIC_KINDS } from '../actions.ts';
import { idFormOf } from '../generic/input/parse.ts';
import type { Field } from '../generic/model/field.ts';
import { profileOf, rivalsOf } from '../generic/model/profile.ts';
import { CREATE_LABELS, MODIFIER, type Resource } from '../generic/model/resource.ts';
import { findResource } from '../generic/model/step-resource.ts';
import { labelSlip, SHARED_FORMS, type Slip } from '../generic/model/value-forms.ts';
import { boundsText, type Limits } from '../tables/limits.ts';
import { type FieldValue, writesAnew } from './new-values.ts';

interface Excess extends Slip {
  readonly path: Keys;
  /** Another field that shares the fault. */
  readonly rival?: Keys;
}

export function beyondLimits(step: NamingStep): InputProblem[] {
  const { spec, desired } = step;
  const api = spec.generic === undefined ? undefined : GENERIC_KINDS.named(spec.resourceType)?.api;
  const resource = api && findResource(api, desired);
  if (resource == null) return [];
  const isOwnName = (key: string) => key === 'name' && resource.name !== '';
  const fields = Object.fromEntries(
    Object.entries(desired).filter(([key]) => !key.startsWith(MODIFIER) && !isOwnName(key)),
  );
  const ofFields = inObject(fields, resource.schema, [], [desired]);
  const all = step.write === 'create' ? [...ofCreate(resource), ...ofFields] : addedByUpdate(ofFields, step, resource);
  return all.map(({ path, detail, hint }) => ({ code: 'DOUBTFUL_VALUE', path, detail, hint }));
}

/** An edit inside a long list, or inside one of two alternatives, adds no fault if the live resource has it too. */
function addedByUpdate(all: readonly Excess[], step: NamingStep, { schema }: Resource): Excess[] {
  const written = all.filter(
    ({ path, rival }) => writesAnew(step, path) || (rival !== undefined && writesAnew(step, rival)),
  );
  if (written.length === 0) return [];
  const live = objectOf(step.live?.resource);
  // Google returns an object's members in an order of its own.
  const faultOf = ({ path, rival, detail }: Excess) => (rival ? [quoted(path), quoted(rival)].sort().join() : detail);
  const accepted = new Set(inObject(live, schema, [], [live]).map(faultOf));
  return written.filter((one) => !accepted.has(faultOf(one)));
}

/** Only a create sends the id, and the labels that can't be changed. An id with a form of its service has been checked. */
function ofCreate({ collection, schema, desired }: Resource): Excess[] {
  const { name, [CREATE_LABELS]: labels } = desired;
  const ofLabels = Object.entries(objectOf(labels)).flatMap(([path, map]) => inLabels(objectOf(map), path.split('.')));
  if (typeof name !== 'string' || idFormOf(collection) !== undefined) return ofLabels;
  const id = collection.pattern.endsWith('/*/*') ? (name.split('/').at(-2) ?? '') : lastId(name);
  return [...ofLabels, ...inScalar({ path: ['name'], value: id, around: [] }, profileOf(schema.at('name')).limits)];
}

function inObject(object: ValueObject, field: Field, path: Keys, around: readonly ValueObject[]): Excess[] {
  const inMembers = Object.entries(object).flatMap(([key, value]) =>
    inValue({ path: [...path, key], value, around }, field.at(key), profileOf(field.at(key)).limits),
  );
  return field.type === 'object' ? [...rivalMembers(object, field, path, around), ...inMembers] : inMembers;
}

function inValue(one: FieldValue, field: Field, limits: Limits): Excess[] {
  const { path, value, around } = one;
  if (field.type === 'any' || field.isSecret) return [];
  if (Array.isArray(value)) {
    const inItems = value.flatMap((item, at) =>
      inValue({ path: [...path, `${at}`], value: item, around }, field.item, limits),
    );
    return [...listSize(value, path, limits), ...inItems];
  }
  if (!isMap(value)) return inScalar(one, limits);
  return limits.form === 'labels' ? inLabels(value, path) : inObject(value, field, path, [...around, value]);
}

const quoted = (path: Keys) => `"${path.join('.')}"`;

/** An element that waits for an expression may be left out in the end. */
const isSure = (value: Value) => value !== null && !(isUnknown(value) && value.template !== null);

function listSize(list: readonly Value[], path: Keys, { minItems, maxItems }: Limits): Excess[] {
  const isLong = list.filter(isSure).length > (maxItems ?? Number.POSITIVE_INFINITY);
  if (!isLong && (list.length === 0 || list.length >= (minItems ?? 0))) return [];
  const detail = `${quoted(path)} is a list of ${list.length}, and Google takes ${boundsText(minItems, maxItems)}.`;
  return [{ path, detail, hint: `${isLong ? 'shorten' : 'extend'} the list` }];
}

function inLabels(labels: ValueObject, path: Keys): Excess[] {
  return Object.entries(labels).flatMap(([key, value]) => {
    const text = typeof value === 'object' || holdsHidden(value) ? '' : String(value);
    const slip = value === null ? null : labelSlip(key, text);
    if (slip === null) return [];
    const isKeyWrong = labelSlip(key, '') !== null;
    const detail = `${quoted([...path, key])} is ${isKeyWrong ? 'set' : JSON.stringify(text)}. ${slip.detail}`;
    return { path: [...path, key], detail, hint: slip.hint };
  });
}

function inScalar({ path, value, around }: FieldValue, limits: Limits): Excess[] {
  if (typeof value === 'object' || value === '' || holdsHidden(value)) return [];
  const text = String(value);
  const { maxLength = Number.POSITIVE_INFINITY } = limits;
  if (text.length > maxLength && [...text].length > maxLength) {
    const detail = `${quoted(path)} has ${[...text].length} characters, and Google takes at most ${maxLength}.`;
    return [{ path, detail, hint: 'shorten it' }];
  }
  const slip = outOfRange(text, limits) ?? misshapen(text, limits, around);
  return slip === null
    ? []
    : [{ ...slip, path, detail: `${quoted(path)} is ${JSON.stringify(value)}. ${slip.detail}` }];
}

function outOfRange(text: string, { min, max }: Limits): Slip | null {
  const number = Number.parseFloat(text);
  const isOutside = (min !== undefined && number < min) || (max !== undefined && number > max);
  if (!isOutside || number === 0) return null;
  return {
    detail: `Google takes ${boundsText(min, max, text.endsWith('s') ? 's' : '')}.`,
    hint: 'write a value in that range',
  };
}

function misshapen(text: string, { values, pattern, form }: Limits, around: readonly ValueObject[]): Slip | null {
  if (values !== undefined && !values.some((one) => one.toLowerCase() === text.toLowerCase()))
    return {
      detail: `Google takes one of ${values.join(', ')}.`,
      hint: didYouMean(text, values) ?? 'write one of them',
    };
  if (pattern !== undefined && !new RegExp(pattern).test(text))
    return { detail: `It must match ${pattern}.`, hint: 'write a value of that form' };
  return form === undefined || form === 'labels' ? null : SHARED_FORMS[form](text, around);
}

/** One warning for each pair. The provider may state a conflict on only one of its members. */
function rivalMembers(object: ValueObject, field: Field, path: Keys, around: readonly ValueObject[]): Excess[] {
  const keys = Object.keys(object);
  const isSet = (key: string) => countsAsSet(object[key] ?? null, field.at(key), around);
  return keys.flatMap((key, at) => {
    const isToldHere = (other: string) => keys.indexOf(other) < at || !rivalsOf(field, other).includes(key);
    const rival = rivalsOf(field, key).find((other) => isSet(other) && isToldHere(other));
    if (rival === undefined || !isSet(key)) return [];
    const detail = `Google takes only one of ${quoted([...path, rival])} and ${quoted([...path, key])}.`;
    return { path: [...path, key], rival: [...path, rival], detail, hint: 'remove one of them' };
  });
}

/**
 * Whether a field counts as set, where two fields exclude each other. Null, false, '' and zero never count. In a `oneof`
 * anything else does, even `{}`. Elsewhere the default does not count, nor an object with only false or empty values.
 */
function countsAsSet(value: Value, field: Field, around: readonly ValueObject[]): boolean {
  if (!isKnown(value)) return isSure(value);
  if (!value || value === '0') return false;
  if (field.isAlternative) return true;
  if (typeof value === 'object' && scalarTextsIn(value).every((text) => text === 'false' || text === '')) return false;
  const [resource = {}, holder = resource] = [around[0], around.at(-1)].map((one) => displayObject(one ?? {}));
  return profileOf(field).absent?.accepts(value, { holder, resource }) !== true;
}
