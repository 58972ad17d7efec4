import type { PresentObservation } from '../../../../core/steps/action-spec.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { valueAt, withValue } from '../../../../core/value-paths.ts';
import {
  display,
  displayObject,
  isJsonObject,
  type Json,
  type JsonObject,
  listOf,
  objectOf,
  omit,
  scalarText,
} from '../../../../core/values/value.ts';
import { hostOf } from '../../tables/conventions.ts';
import { encodeName, fill, relativeName } from '../../tables/names.ts';
import { type CollectionTable, type Method, mergePatch } from '../../tables/tables.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { isUnspecified } from '../merge/scalars.ts';
import type { Slots } from './calls.ts';
import type { Field } from './field.ts';
import type { Updated } from './kind-rules.ts';
import { type References, referringValues } from './references.ts';
import { CREATE_LABELS, type Resource } from './resource.ts';

/** A resource as it was last read. */
export interface Live {
  readonly name: string;
  readonly body: JsonObject;
  /** For a part: the resource that holds it. */
  readonly holder?: JsonObject;
}

/** One planned write. It is built from the newest read, which supplies the etag and the unmanaged values. */
export interface ApiWrite {
  readonly method: Method;
  readonly build: (live: Live) => ApiRequest;
}

interface Call {
  readonly method: Method;
  /** Verb and path, unless the method has its own. */
  readonly verb: ApiRequest['method'];
  readonly path: string;
  readonly name: string;
  readonly always?: JsonObject | undefined;
  readonly body?: JsonObject | undefined;
  readonly slots?: Slots;
}

export function carriedName(resource: Resource, { carries = {} }: Method, name: string): Slots {
  if (name === '') return [];
  const ids = resource.idsOf(unqualified(resource, name));
  const id = ids.at(-1) ?? '';
  const named: Readonly<Record<string, string>> = { name, id, user: id.replace(/@.*/, '') };
  const part = (_: string, key: string) => named[key] ?? ids.at(Number(key) > 0 ? Number(key) - 1 : Number(key)) ?? '';
  return Object.entries(carries).map(([slot, template]) => [slot, template.replace(/\{(.+?)\}/g, part)]);
}

const USUAL_VERBS = { get: 'GET', list: 'GET', create: 'POST', update: 'PATCH', delete: 'DELETE' } as const;
type Content = Omit<Call, 'method' | 'verb' | 'always'> & { readonly update?: Updated };

export function standardRequest(resource: Resource, which: keyof typeof USUAL_VERBS, content: Content): ApiRequest {
  const method = resource.collection[which] ?? {};
  const { options, complete } = resource.rules.requests;
  const request = requestOf(resource, { method, verb: USUAL_VERBS[which], always: options?.[which], ...content });
  return complete?.[which]?.(request, displayObject(resource.desired), content.update) ?? request;
}

function requestOf(resource: Resource, call: Call): ApiRequest {
  const { collection, rules, fields } = resource;
  const { method, name, slots = [] } = call;
  const offered = Object.entries(method.options ?? {}).map(([key, type]) => {
    const isField = type.endsWith('*') || key === 'parent' || rules.requests.fieldOptions?.includes(key);
    const ownField = isField ? fields[key] : undefined;
    return [`?${key}`, resource.options[key] ?? call.always?.[key] ?? method.always?.[key] ?? ownField] as const;
  });
  const query: Record<string, string> = {};
  let { body } = call;
  const carried = carriedName(resource, method, name).filter(([slot]) => valueAt(body, slot) === undefined);
  for (const [slot, value] of [...offered, ...carried, ...slots]) {
    if (value == null) continue;
    if (slot.startsWith('?')) query[slot.slice(1)] = scalarText(value);
    else body = withValue(body ?? {}, slot.split('.'), value);
  }
  const request = {
    service: hostOf(collection.service, collection.api.host, resource.collectionName),
    method: method.verb ?? call.verb,
    path:
      collection.api.prefix +
      (method.path === undefined ? collection.base + call.path : unusualPath(resource, method.path, name)),
    ...(Object.keys(query).length === 0 ? {} : { query }),
    ...(body === undefined ? {} : { body: objectOf(rules.requests.encode?.(body) ?? body) }),
  };
  return rules.requests.rewrite?.(request, displayObject(resource.desired)) ?? request;
}

function unusualPath(resource: Resource, pattern: string, name: string): string {
  if (pattern === resource.collection.pattern) return pathOf(resource, name);
  return fill(pattern, resource.idsOf(name || `${resource.collectionName}/-`).map(encodeName));
}

function unqualified({ rules, fields }: Resource, name: string): string {
  const value = fields[rules.naming.qualifiedBy ?? ''];
  return typeof value === 'string' && name.endsWith(`@${value}`) ? name.slice(0, -value.length - 1) : name;
}

export function pathOf(resource: Resource, name: string): string {
  const { collection, collectionName } = resource;
  if (collection.slashes !== 'encoded') return encodeName(unqualified(resource, name));
  return `${encodeName(collectionName)}/${encodeURIComponent(name.slice(collectionName.length + 1))}`;
}

/** Reads the resource, or the holder of a part. */
export function getRequest(resource: Resource, name: string): ApiRequest {
  const path = pathOf(resource, resource.rules.naming.part === undefined ? name : resource.parent);
  return standardRequest(resource, 'get', { path, name });
}

export function listRequest(resource: Resource): ApiRequest {
  const path = encodeName(resource.rules.naming.part === undefined ? resource.collectionName : resource.parent);
  return standardRequest(resource, 'list', { path, name: '' });
}

export function listMember({ collection }: Pick<Resource, 'collection'>): string {
  return collection.list?.member ?? lastId(collection.word);
}

/** The members of a declared object that `keep` accepts, at every depth. `*_UNSPECIFIED` declares nothing. */
export function filtered(values: JsonObject, schema: Field, keep: (value: Json, field: Field) => boolean): JsonObject {
  const inner = (value: Json, field: Field): Json => {
    if (Array.isArray(value)) return value.map((item) => inner(item, field.item));
    return isJsonObject(value) && field.type !== 'any' ? filtered(value, field, keep) : value;
  };
  return Object.fromEntries(
    Object.entries(values).flatMap(([key, value]) => {
      const field = schema.at(key);
      return keep(value, field) && !isUnspecified(value, field) ? [[key, inner(value, field)]] : [];
    }),
  );
}

/** The paths of the declared fields that a create does not take, and that an update sets after it. */
export function setAfterCreate({ collection, fields, schema, rules }: Resource): string[] {
  if (rules.create.setUp !== undefined) return Object.keys(fields);
  const { create, api, type = '' } = collection;
  const taken = api.types[create?.wrapper === undefined ? (create?.request ?? type) : type] ?? {};
  // The create accepts some declared fields although they are marked as output only.
  const isTaken = (key: string) =>
    (taken[key] ?? '-') !== '-' || schema.at(key).isBeside || schema.at(key).isOutputOnly || schema.at(key).isNewer;
  const refused = rules.create.setsLater?.(fields).filter((path) => valueAt(fields, path) != null) ?? [];
  return [...Object.keys(fields).filter((key) => !isTaken(key)), ...refused];
}

/** The declared fields at the top that the create request has. */
export function sentInCreate(resource: Resource): JsonObject {
  return omit(resource.fields, setAfterCreate(resource));
}

export function createWrite(resource: Resource): ApiWrite {
  const { collection, rules, schema, name } = resource;
  const setUp = rules.create.setUp && ownWrite(resource, rules.create.setUp, () => ({ body: {} }));
  if (setUp) return setUp;
  const method = collection.create ?? {};
  const later = setAfterCreate(resource);
  const isSent = (value: Json, { type, path }: Field) =>
    value !== null && (value !== '' || type === 'text' || type === 'any') && !later.includes(path);
  const defaults = { ...rules.requests.defaults, ...objectOf(display(resource.desired[CREATE_LABELS] ?? null)) };
  const fields = withoutRefusedLinks(mergePatch(defaults, filtered(resource.fields, schema, isSent)), rules.references);
  if (rules.naming.part !== undefined) return partWrite(resource, 'create', () => fields);
  const where = (isBeside: boolean) =>
    Object.fromEntries(Object.entries(fields).filter(([key]) => schema.at(key).isBeside === isBeside));
  const body = method.wrapper === undefined ? fields : { ...where(true), [method.wrapper]: where(false) };
  const path = encodeName(resource.collectionName);
  return { method, build: () => standardRequest(resource, 'create', { path, name, body }) };
}

function withoutRefusedLinks(fields: JsonObject, references: References): JsonObject {
  let result = fields;
  for (const { path, value, reference } of referringValues(references, fields))
    if (reference.takesNoLink && typeof value === 'string') result = withValue(result, path, relativeName(value));
  return result;
}

/** Null unless the step asks for the kind's call after a create. */
export function followUpWrite(resource: Resource): ApiWrite | null {
  const { followUp } = resource.rules.create;
  const isAsked = followUp !== undefined && String(resource.options[followUp.option]) === 'true';
  return isAsked ? ownWrite(resource, followUp.method, () => ({})) : null;
}

/** The calls that the kind's hook puts around the update of an observed resource. */
export function writesAround(resource: Resource, seen: PresentObservation | null) {
  const { before, after } = (seen && resource.rules.hooks.aroundWrite?.methods(seen)) ?? {};
  const call = (method?: string) => (method === undefined ? null : ownWrite(resource, method, () => ({})));
  return { before: call(before), after: call(after) };
}

/** Tells an object from a later one of the same name. Undefined if the kind's delete takes no such condition. */
export function generationOf({ collection }: Resource, live: JsonObject): Json | undefined {
  return collection.delete?.options?.['ifGenerationMatch'] === undefined ? undefined : live['generation'];
}

/** The delete holds only for the generation of `reviewed`, even if it is built again from a later read. */
export function deleteWrite(resource: Resource, reviewed?: JsonObject): ApiWrite {
  if (resource.rules.naming.part !== undefined) return partWrite(resource, 'delete', ({ body }) => body);
  const method = resource.collection.delete ?? {};
  const build = ({ name, body }: Live) => {
    const slots: Slots = [
      ['?etag', method.options?.['etag'] && body['etag']],
      ['?ifGenerationMatch', resource.options['ifGenerationMatch'] ?? generationOf(resource, reviewed ?? body)],
    ];
    return standardRequest(resource, 'delete', { path: pathOf(resource, name), name, slots });
  };
  return { method, build };
}

/**
 * A call of one of the resource's methods, which may be given by name (`setLabels`). Null if the API has no such
 * method.
 */
export function ownWrite(
  resource: Resource,
  wanted: string | Method,
  content: (live: JsonObject) => Pick<Call, 'body' | 'slots'>,
): ApiWrite | null {
  const [suffix, method] = typeof wanted === 'string' ? (methodNamed(resource.collection, wanted) ?? []) : ['', wanted];
  if (method === undefined) return null;
  return {
    method,
    build: ({ name, body }) =>
      requestOf(resource, { method, verb: 'POST', path: pathOf(resource, name) + suffix, name, ...content(body) }),
  };
}

/** One of the resource's own methods, with the end of its path. */
export function methodNamed({ own = {} }: CollectionTable, name: string): readonly [string, Method] | undefined {
  return Object.entries(own).find(([suffix]) => suffix.slice(1) === name);
}

export function guardsOf(live: JsonObject): JsonObject {
  return Object.fromEntries(
    Object.entries(live).filter(([key, value]) => (key === 'etag' || key === 'fingerprint') && value),
  );
}

/** Changes one element of the holder's list: by the API's method for that, or by a PATCH of the whole list. */
export function partWrite(
  resource: Resource,
  change: 'create' | 'update' | 'delete',
  fieldsOf: (live: Live) => JsonObject,
): ApiWrite {
  const { collection, rules, schema, name } = resource;
  const { list = '', key = '', afterDelete } = rules.naming.part ?? {};
  const { calls } = collection;
  const method = collection.update ?? {};
  const id = name.slice(resource.collectionName.length + 1);
  const path = encodeName(resource.parent);
  const typedId = schema.at(key).type === 'integer' && /^\d+$/.test(id) ? Number(id) : id;
  const build = (live: Live) => {
    const element = { ...fieldsOf(live), [key]: typedId };
    if (calls !== undefined) {
      const { suffix, method: verb = 'POST', query = {}, body } = calls[change](element, id);
      const slots = Object.entries(query).map(([option, value]) => [`?${option}`, value] as const);
      return requestOf(resource, { method, verb, path: path + suffix, name, slots, body });
    }
    const elements = [...listOf(live.holder?.[list])];
    const index = elements.findIndex((other) => String(objectOf(other)[key]) === id);
    elements.splice(index < 0 ? elements.length : index, 1, ...(change === 'delete' ? [] : [element]));
    const slots: Slots = method.mask === undefined ? [] : [[method.mask, list]];
    const others = change === 'delete' ? afterDelete?.(element, live.holder ?? {}) : {};
    const body = { [list]: elements, ...others, ...guardsOf(live.holder ?? {}) };
    return requestOf(resource, { method, verb: 'PATCH', path, name, slots, body });
  };
  const complete = rules.requests.complete?.[change];
  return { method, build: complete ? (live) => complete(build(live), displayObject(resource.desired)) : build };
}
