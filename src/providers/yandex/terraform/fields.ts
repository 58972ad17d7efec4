// Splits a state's copy of a resource as a step and its fact would: the values that are set are declared, and the
// empty and default ones are the baseline.

import { baselineOf, KEY_MARKS, type Setting } from '../../../core/changes/baseline.ts';
import type { StoredFields, Stored as StoredValue } from '../../../core/documents/terraform-records.ts';
import { mayBeCredential } from '../../../core/secrets/secret-forms.ts';
import { isHeldBack } from '../../../core/secrets/secret-keys.ts';
import { eachLeaf, fieldKeysIn, isAtOrBelow, type Keys, memberAt } from '../../../core/value-paths.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  listOf,
  mapMembers,
  objectOf,
  omit,
  textAt,
} from '../../../core/values/value.ts';
import { memberOrNull } from '../../kit/terraform/json.ts';
import { allMarkedIn } from '../../kit/terraform/sensitive.ts';
import { kindOf } from '../actions.ts';
import { fieldKey, isUsual } from '../define-kind.ts';
import type { Field } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { attributeAt, hasValue, lacks } from './attributes.ts';
import type { Stored } from './state.ts';
import { terraformOf, unknownAttributes } from './types.ts';
import { machineSettings, watchedFieldsOf } from './watched-fields.ts';

/** A shorter text may be part of another one by chance. */
const SHORTEST_COPY = 8;

/** The other resources of the states, as far as they bear on this one. */
export interface Surroundings {
  /** The fields that other resources decide, such as a bucket's ACL. */
  readonly governed: readonly string[];
  /** Those of them that no resource opens to the public, so that a dangerous value is drift. */
  readonly closed: readonly string[];
  /** The fields of the boot disk that a machine's own block has made. */
  readonly bootDisk: JsonObject | undefined;
  /** Whether a state has reserved this IP address. Any other changes with each start of its machine. */
  isReserved(address: string): boolean;
}

export interface ComparedValues {
  readonly desired: JsonObject;
  readonly stored: StoredFields;
  /** The values that look like secrets, and that the state does not mark. */
  readonly secrets: readonly string[];
  /** The attributes that have a value, and are not compared. */
  readonly unconverted: readonly string[];
}

export function comparedValuesOf(resource: Stored, copy: Live, around: Surroundings): ComparedValues {
  const { kind, values, fromState, instance } = resource;
  const { code, usual, ...attributes } = terraformOf(kind);
  const codeId = code && attributeAt(values, code.attribute);
  const fields = { ...copy.fields, ...attributes.fields?.(values) };
  const ip = textAt(objectOf(memberOrNull(values, 'network_interface', '0')), 'nat_ip_address');
  const unsure = [
    ...(attributes.unsure?.(values, fields) ?? []),
    ...Object.entries(attributes.unconverted ?? {}).map(([path, own]) => hasValue(values, own, usual) && path),
    ...fromState,
    ...around.governed,
    !around.isReserved(ip) && 'public_address',
  ].filter((path) => path !== false);
  // A bucket's ACL is compared in one form: a custom one by its grants.
  const repeated = kindOf(kind).acl?.repeatedForm(copy.fields, unsure) ?? [];
  const desired = {
    ...withoutPaths(declaredAmong({ ...copy, fields }), unsure.concat(repeated)),
    ...(code && codeId ? { [code.field]: codeId } : {}),
  };
  const { isMachine } = kindOf(kind);
  const further = { folder_id: copy.folderId, ...(isMachine && machineSettings(around.bootDisk, ip)) };
  const metadata = isMachine && mapMembers(objectOf(values['metadata']), (value) => String(value));
  const watched = watchedFieldsOf({ ...copy, fields }, further, metadata)(desired);
  const marks = baselineOf(watched);
  const known = { resource, fields, marks, unsure, closed: around.closed };
  const stateOf = (setting: Setting) => storedValueOf(setting, known);
  const remembered = watched.settings.filter((one) => {
    const state = stateOf(one);
    return typeof state === 'object' && state.mark === one.mark && one.keys[0] !== 'boot_disk';
  });
  const { sensitive, secrets } = secretsAmong(desired, resource);
  const stored: StoredFields = {
    sensitive,
    unreturned: fromState,
    stateOf,
    marksOf: ({ presumed = [] }) => {
      const paths = remembered
        .map(({ path }) => path)
        .filter((path) => !presumed.some((one) => isAtOrBelow(path, one)));
      return Object.fromEntries(Object.entries(marks).filter(([path]) => paths.includes(path.replace(KEY_MARKS, ''))));
    },
    mayBeLeftOut: () => false,
    // No pipeline leaves a mark on a revision or a version.
    deployerOf: () => null,
  };
  const carried = Object.values(attributes.converted ?? {});
  const unconverted = [
    ...resource.undeclared.filter((path) => !carried.includes(path)),
    ...unknownAttributes(instance.type, instance.values),
  ];
  return { desired, stored, secrets, unconverted };
}

interface Known extends Pick<Surroundings, 'closed'> {
  readonly resource: Stored;
  /** The state's copy of the live fields, and the marks of the undeclared ones. */
  readonly fields: JsonObject;
  readonly marks: JsonObject;
  /** The paths that the state's attributes can't be compared with. */
  readonly unsure: readonly string[];
}

/** The state's word on an undeclared live setting. The first rule that fits decides. */
function storedValueOf({ path, keys, value }: Setting, known: Known): StoredValue {
  const { resource, marks, unsure, closed } = known;
  const [field = '', member = ''] = keys;
  const ofCopy = { mark: marks[path] ?? null };
  // A balancer's health checks are compared in its target groups.
  if (field === 'health_checks') return 'usual';
  // An ACL that can't be compared is reported once, as `acl`.
  if (field === 'grants' && unsure.includes('acl')) return 'usual';
  if (field === 'folder_id') return resource.instance.values['folder_id'] ? ofCopy : 'usual';
  if (field === 'boot_disk' && marks[path] === undefined) return 'usual';
  if (unsure.some((outer) => isAtOrBelow(path, outer))) return closed.includes(path) ? 'unknown' : 'unsure';
  if (!hasAttributeFor(field, member, known)) return 'unknown';
  const { unset, unconverted } = terraformOf(resource.kind);
  const sameAsUnset = unset?.[field];
  if (sameAsUnset !== undefined)
    return sameAsUnset.includes(String(value)) ? 'usual' : { mark: sameAsUnset[0] ?? null };
  // An unconverted attribute that has a value is among the unsure ones, so this one is empty.
  return unconverted?.[field] === undefined ? ofCopy : { mark: null };
}

/** An older provider's state lacks the newer attributes. */
function hasAttributeFor(field: string, member: string, { resource, fields }: Known): boolean {
  const { converted, unconverted } = terraformOf(resource.kind);
  const attribute = converted?.[field] ?? unconverted?.[field];
  if (attribute === undefined) return field in fields;
  return !lacks(resource.values, attribute.endsWith('.') ? attribute + member : attribute);
}

/** As an import declares them, but without its checks: the cloud has accepted these values. */
function declaredAmong({ kind, fields, labels, watchedSettings = {} }: Live): JsonObject {
  const definition = kindOf(kind);
  const defaulted = Object.keys(definition.input.defaults?.({}) ?? {});
  const lists = definition.fields.filter(({ isListOf, input }) => isListOf && listOf(fields[input.key]).length > 1);
  const isDeclared = (field: Field) => {
    const [key, value] = [fieldKey(field), fields[fieldKey(field)]];
    // Known findings have these in the form of watched settings.
    if (key in watchedSettings) return false;
    if (field.isListOf !== undefined) return lists.includes(field);
    if (value === undefined || isUsual(field, fields) || lists.some(({ isListOf }) => isListOf === key)) return false;
    // `blank` only says that a disk has neither an image nor a snapshot.
    return key !== 'blank' && (defaulted.includes(key) || !isUnset(value) || (field.isOnUnlessSet && value === false));
  };
  const declared = definition.fields.filter(isDeclared).map((field) => [fieldKey(field), fields[fieldKey(field)]]);
  return { ...Object.fromEntries(declared), ...(!isUnset(labels) && { labels }) };
}

function isUnset(value: Json): boolean {
  return typeof value === 'object' ? Object.keys(value ?? {}).length === 0 : !value;
}

/** A path is a field, or a key of a map. */
function withoutPaths(fields: JsonObject, paths: readonly string[]): JsonObject {
  const keysIn = (field: string) =>
    paths.flatMap((path) => (path.startsWith(`${field}.`) ? path.slice(field.length + 1) : []));
  return mapMembers(omit(fields, paths), (value, field) => (isJsonObject(value) ? omit(value, keysIn(field)) : value));
}

/** The fields that have a value which the state marks, or free text which looks like a secret. */
function secretsAmong(desired: JsonObject, { kind, instance }: Stored) {
  const free = kindOf(kind)
    .fields.filter(({ mayHoldSecrets }) => mayHoldSecrets)
    .map(fieldKey);
  // A variable's short value, such as `true` or `128`, equals other settings by chance.
  const marked = allMarkedIn(instance.values, instance.sensitive)
    .map(({ name, text }) => ({
      text,
      variable: free.some((field) => memberAt(desired, [field, name]) === text) ? name : null,
    }))
    .filter(({ text, variable }) => text !== '' || variable !== null);
  const isMarked = (text: string, keys: Keys) =>
    marked.some((one) =>
      one.text.length >= SHORTEST_COPY
        ? text.includes(one.text)
        : one.text === text && (one.variable === null || one.variable === keys[1]),
    );
  // A policy or a specification is one marked string in the state, and a tree here.
  const trees = Object.keys(desired).filter((field) => memberOrNull(instance.sensitive, field) === true);
  // A message, such as a trigger's payload, has no names that would tell its secrets.
  const messages = free.filter((field) => textAt(desired, field) !== '');
  const sensitive = [...trees, ...messages];
  const secrets: string[] = [];
  eachLeaf(desired, (leaf, keys) => {
    const text = String(leaf);
    const looksSecret = (free.includes(String(keys[0])) && isHeldBack(leaf, desired, keys)) || mayBeCredential(text);
    if (looksSecret && text.length >= SHORTEST_COPY) secrets.push(text);
    const members = fieldKeysIn(desired, keys);
    if (looksSecret || isMarked(text, keys)) sensitive.push(members.join('.'));
  });
  return { sensitive: [...new Set(sensitive)], secrets };
}
