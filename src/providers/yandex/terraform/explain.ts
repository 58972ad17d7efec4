// Describes Terraform's Yandex types for `infra explain`. It imports sample resources, and sees which inputs each
// argument changes.

import { isAtOrBelow, isBelow } from '../../../core/value-paths.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  mapMembers,
  objectOf,
} from '../../../core/values/value.ts';
import type { InputField } from '../../kit/inputs.ts';
import { type Argument, argumentAt, sampleOf } from '../../kit/terraform/arguments.ts';
import type { Counterpart, Dictionary } from '../../kit/terraform/explain-types.ts';
import { ACTIONS, actionName, kindOf } from '../actions.ts';
import { inputsOf, withArticle } from '../define-kind.ts';
import type { KindDefinition } from '../kind-types.ts';
import { storedIn } from './state.ts';
import { ARGUMENTS, argumentsOf, KINDS, type TerraformType, TYPES, terraformOf } from './types.ts';

/** A state has these for every resource, also where they are no arguments. */
const PLACE = { id: 'sample', folder_id: 'sample' };

const SAMPLE_TEXTS: readonly (readonly [names: RegExp, text: string])[] = [
  [/^(name|bucket|role)$/, 'sample'],
  [/^members?$/, 'serviceAccount:sample'],
  [/address$/, '192.0.2.1'],
  [/^expires_at$/, '2030-01-01T00:00:00Z'],
  [/^sha_256$/, '0'.repeat(64)],
  // With routing rules, no input declares a bucket's website.
  [/^routing_rules$/, ''],
  [/^spec$/, 'openapi: 3.0.0'],
];

function unsupported(action: string, input: string): string | undefined {
  const definition = ACTIONS.get(action)?.definition;
  const [setting] =
    Object.entries(terraformOf(definition?.kind ?? '').unsupported ?? {}).find(([, keys]) => keys.test(input)) ?? [];
  if (definition == null || setting === undefined) return undefined;
  return `infra does not support ${setting} for ${withArticle(definition)}. Remove the key, and make that setting with yc or in the console.`;
}

function formOf(action: string, key: string): string | undefined {
  const field = ACTIONS.get(action)?.definition?.fields.find(({ input }) => input.key === key);
  if (field?.needs !== undefined) return `the name of the step of ${withArticle(field.needs.kind)}`;
  return field?.input.item === undefined
    ? field?.input.expected
    : `a list, and each entry is ${field.input.item.expected}`;
}

export const yandexDictionary: Dictionary = {
  formOf,
  unsupported,
  types: [...ARGUMENTS.keys()],
  listingOf: () => 'yandex',
  counterpartOf,
  insteadOf: (type) => KINDS.map(({ instead }) => instead?.[type]).find((advice) => advice !== undefined),
  typesWith: (argument, action) =>
    [...ARGUMENTS]
      .filter(([type, row]) => row.split(/\W+/).includes(argument) && mayBecome(type, action))
      .map(([type]) => type),
};

function mayBecome(type: string, action: string): boolean {
  const kind = TYPES.get(type)?.kind;
  return kind !== undefined && action.startsWith(actionName(kindOf(kind), 'ensure').replace(/\w+$/, ''));
}

function counterpartOf(type: string): Counterpart | null {
  const found = TYPES.get(type) ?? KINDS.find(({ parts = {} }) => Object.hasOwn(parts, type));
  if (found === undefined) return null;
  const [whole, part] = [ofType(found), found.parts?.[type]];
  if (part === undefined) return whole;
  const keysOf = (path: readonly string[]) => part.keysOf?.(path, whole.keysOf) ?? whole.keysOf(path);
  return { ...whole, arguments: argumentsOf(type), notes: [part.note], keysOf };
}

function ofType({ type, kind, unread = {}, notes = [] }: TerraformType): Counterpart {
  const definition = kindOf(kind);
  const all = argumentsOf(type);
  const keysOf = (path: readonly string[]): readonly string[] => {
    const name = path.join('.');
    const written = Object.entries(unread).flatMap(([one, fields]) => (isAtOrBelow(one, name) ? fields : []));
    const keys = [...changedFields(type, all, path), ...written].flatMap((field) => inputKeys(definition, field));
    if (keys.length > 0) return outermost(keys).map((key) => `input.${key}`);
    const same = path.length === 1 && argumentAt(all, path) !== undefined ? inputKeys(definition, name) : [];
    if (same.length > 0) return same.map((key) => `input.${key}`);
    return name === 'folder_id' ? ['settings.folder_id'] : [];
  };
  return { actions: [actionName(definition, 'ensure')], input: {}, arguments: all, notes, keysOf };
}

/** The inputs that declare a field of a live resource. An id may be given by its step, too. */
function inputKeys(definition: KindDefinition, field: string): readonly string[] {
  const dependency = definition.dependencies.find((one) => one.field === field);
  if (dependency !== undefined) return [dependency.input, ...(dependency.takesId ? [field] : [])];
  const known: string[] = [];
  let inputs: readonly InputField[] = inputsOf(definition);
  for (const key of field.split('.')) {
    const input = inputs.find((one) => one.key === key);
    if (input === undefined) break;
    known.push(key);
    inputs = (input.item ?? input).members ?? [];
  }
  return known.length === 0 ? [] : [known.join('.')];
}

function outermost(keys: readonly string[]): readonly string[] {
  return [...new Set(keys)].filter((key) => !keys.some((other) => isBelow(key, other)));
}

/** The paths of the live fields that the argument decides. */
function changedFields(type: string, all: readonly Argument[], path: readonly string[]): readonly string[] {
  const argument = argumentAt(all, path);
  if (argument === undefined) return [];
  // A block stands for the fields at its own depth, not for all their members.
  const depth = argument.type === 'block' ? path.length : undefined;
  for (const some of variantsOf(all, path)) {
    const sample = sampleOf(some, (name) => sampleText(type, name));
    const [before, after] = [sample, objectOf(changedAt(sample, path))].map((values) => fieldsOf(type, values));
    const changed = before && after ? differences(before, after, '') : [];
    if (changed.length > 0) return changed.map((field) => field.split('.', depth).join('.'));
  }
  return [];
}

/** One argument may hide another: a rule's `port` hides `from_port`, and a trigger has only one source. */
function* variantsOf(all: readonly Argument[], [name, ...rest]: readonly string[]): Generator<readonly Argument[]> {
  yield all;
  yield all.filter((one) => one.type !== 'block' || one.name === name);
  const own = all.find((one) => one.name === name);
  for (const rival of all) {
    const mayHide = rival !== own && (rival.type === 'block') === (own?.type === 'block');
    if (mayHide) yield all.filter((one) => one !== rival);
  }
  if (own === undefined || rest.length === 0) return;
  for (const members of variantsOf(own.members, rest))
    yield all.map((one) => (one === own ? { ...own, members } : one));
}

/**
 * The importer refuses a resource whose strings `yc` would never print. Digits pass for an id, a range and a duration.
 */
function sampleText(type: string, name: string): string {
  if (name === 'name' && type === 'yandex_dns_recordset') return 'sample.';
  return SAMPLE_TEXTS.find(([names]) => names.test(name))?.[1] ?? '1234567890';
}

function fieldsOf(type: string, values: JsonObject): JsonObject | undefined {
  const unmarked = { address: type, module: '', block: type, name: '', index: null, sensitive: null, unknown: null };
  const instance = { ...unmarked, type, isData: false, dependsOn: [], values: { ...PLACE, ...values } };
  return storedIn(instance, []).at(-1)?.live?.fields;
}

/** Changes every text, number and switch at or below the path. */
function changedAt(value: Json, path: readonly string[]): Json {
  const [name, ...rest] = path;
  if (Array.isArray(value)) return value.map((item) => changedAt(item, path));
  if (isJsonObject(value))
    return name === undefined
      ? mapMembers(value, (member) => changedAt(member, []))
      : { ...value, [name]: changedAt(value[name] ?? null, rest) };
  if (typeof value === 'boolean') return !value;
  return typeof value === 'number' ? value * 2 : String(value).replace(/.$/, '2');
}

/** Dotted, without list positions. */
function differences(before: Json, after: Json, path: string): string[] {
  if (jsonEquals(before, after)) return [];
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return before.flatMap((item, index) => differences(item, after[index] ?? null, path));
  if (!isJsonObject(before) || !isJsonObject(after)) return [path];
  return Object.keys({ ...before, ...after }).flatMap((key) =>
    differences(before[key] ?? null, after[key] ?? null, path === '' ? key : `${path}.${key}`),
  );
}
