// Finds the collections of a discovery document. Methods are matched by verb and path, not by name.
import {
  CARRIERS,
  ENCODED_IDS,
  FLAGS,
  PART_TYPES,
  PATH_WORDS,
  SETTER_FIELDS,
  WITHOUT_SETTERS,
} from './corrections.mjs';
import { isOutputOnly, isRequired, namedSchemas, Types } from './fields.mjs';

const PAGING = ['pageSize', 'pageToken', 'maxResults', 'orderBy', 'returnPartialSuccess'];
const NO_RESOURCE = /(^|\/)(operations|locations)\/\*$/;
const OWN_METHOD = /^(set(?!IamPolicy)[A-Z]\w+|enable|disable|pause|resume|undelete|resize|expand\w+|switchTo\w+)$/;
const SERVER_NAMES =
  /(system|server|service|auto)[- ](generated|assigned|defined)|(generated|assigned|created|set) by (the )?(server|system|service|cloud)|generated numeric/i;
const CLIENT_NAMES = /client[- ]assigned|by the client|caller-specified|user-defined|can be specified/i;

function methodsOf(resource) {
  return [...Object.values(resource.methods ?? {}), ...Object.values(resource.resources ?? {}).flatMap(methodsOf)];
}

function queryOf(method) {
  return Object.entries(method.parameters ?? {}).filter(([, parameter]) => parameter.location === 'query');
}

function isMask([name, property]) {
  return /^(update|field)_?mask$/i.test(name) && property.type === 'string';
}

/** Returns undefined when empty, so that the JSON omits the key. */
function objectOf(entries) {
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

/** The table of one document. */
export function packDocument(document) {
  const methods = methodsOf(document).map((method) => ({
    ...method,
    url: (document.servicePath + (method.flatPath ?? method.path)).replace(
      /\{[^}]*\}/g,
      (id) => PATH_WORDS[document.name]?.[id] ?? '*',
    ),
  }));
  const version = new RegExp(`^([\\w/]*/)?${document.version.replace(/^\w+_/, '')}/`);
  const prefixes = methods.flatMap(({ url }) => version.exec(url)?.[0] ?? []);
  const prefix = prefixes.sort((a, b) => a.length - b.length)[0] ?? document.servicePath;
  const routes = new Map(
    methods
      .filter(({ url }) => url.startsWith(prefix))
      .map((method) => ({ ...method, path: method.url.slice(prefix.length) }))
      .map((method) => [`${method.httpMethod} ${method.path}`, method]),
  );
  const api = { service: document.name, routes, types: new Types(namedSchemas(document), FLAGS[document.name]) };
  for (const type of PART_TYPES[document.name] ?? []) api.types.add(type);
  const paths = [...new Set([...routes.values()].map(({ path }) => path))].sort();
  const collections = paths.map((path) => [path, packCollection(api, path)]).filter(([, packed]) => packed !== null);
  return {
    host: new URL(document.rootUrl).host,
    prefix,
    collections: Object.fromEntries(collections),
    policies: Object.fromEntries([...routes.values()].flatMap((method) => packPolicy(api, method))),
    types: api.types.packed,
  };
}

function packPolicy({ routes }, get) {
  const [, path, suffix] = /^(.*)([:/]getIamPolicy|\/iam)$/.exec(get.path) ?? [];
  const set = routes.get(suffix === '/iam' ? `PUT ${get.path}` : `POST ${path}${suffix?.replace('get', 'set')}`);
  if (set === undefined || set === get) return [];
  const version = queryOf(get).find(([name]) => /requestedPolicyVersion/i.test(name));
  return [[path, [get.httpMethod, suffix, version?.[0] ?? ''].join(' ').trim()]];
}

function packCollection(api, path) {
  const { routes, types, service } = api;
  if (path.includes(':') || NO_RESOURCE.test(path) || path.endsWith('/iam') || !/[a-z]/i.test(path)) return null;
  const parent = path.replace(/(\/\*)+$/, '');
  const isSingleton = parent === path;
  const get = routes.get(`GET ${path}`);
  const post = isSingleton ? undefined : (routes.get(`POST ${parent}`) ?? routes.get(`POST ${parent}:create`));
  const list = isSingleton ? undefined : routes.get(`GET ${parent}`);
  const type = get?.response ?? (list && routes.has(`DELETE ${path}`) ? post?.request : undefined);
  if (type === undefined) return null;
  const site = { ...api, path, parent, type, key: `${service} ${parent.split('/').at(-1)}` };
  const onName = ['PUT', 'POST'].map((verb) => routes.get(`${verb} ${path}`));
  const create = post ?? onName.find((method) => /\.(create|insert)$/.test(method?.id));
  const update = ['PATCH', 'PUT']
    .map((verb) => methodOn(site, verb))
    .find((method) => method !== undefined && method !== create && wrapperOf(site, method) !== null);
  if (isSingleton && update === undefined) return null;
  const remove = methodOn(site, 'DELETE');
  const hasSlashes = Object.values((get ?? remove).parameters ?? {}).some(({ pattern }) => /\/\.[*+]\$$/.test(pattern));
  const isWritten = create !== undefined || update !== undefined;
  return {
    type: isWritten ? types.add(type.$ref) : undefined,
    slashes: ENCODED_IDS.includes(site.key) ? 'encoded' : hasSlashes ? 'kept' : undefined,
    get: get && packMethod(site, get, 'GET', path),
    list: list && packList(site, list),
    create: create && packCreate(site, create),
    update: update && packUpdate(site, update),
    delete: remove && packMethod(site, remove, 'DELETE', path, remove.carries),
    own: isWritten ? packOwnMethods(site) : undefined,
  };
}

/** The method on the resource's name, or on its collection with the id in the query (autoscalers, SQL users). */
function methodOn({ routes, path, parent }, verb) {
  if (routes.has(`${verb} ${path}`)) return routes.get(`${verb} ${path}`);
  const method = routes.get(`${verb} ${parent}`);
  const id = method && queryOf(method).find(([name]) => name === 'name' || parent.endsWith(`/${name}s`));
  return id && { ...method, carries: { [`?${id[0]}`]: '{id}', ...(method.request && { name: '{id}' }) } };
}

function packMethod({ types }, method, usualVerb, usualPath, carries) {
  const answer = types.propertiesOf(method.response);
  const isOperation = method.httpMethod !== 'GET' && /Operation$/.test(method.response?.$ref);
  const options = queryOf(method)
    .filter((entry) => !isMask(entry) && !PAGING.includes(entry[0]) && carries?.[`?${entry[0]}`] === undefined)
    .filter(([name]) => name !== 'validateOnly')
    .map(([name, { type, required }]) => [name, types.notation({ type }) + (required ? '~*' : '')]);
  return {
    verb: method.httpMethod === usualVerb ? undefined : method.httpMethod,
    path: method.path === usualPath ? undefined : method.path,
    carries,
    options: objectOf(options),
    operation: isOperation && ('done' in answer || 'status' in answer) ? true : undefined,
  };
}

function packList(site, method) {
  const lists = Object.entries(site.types.propertiesOf(method.response)).filter(([, { items }]) => items?.$ref);
  const [member] = lists.find(([, { items }]) => items.$ref === site.type.$ref) ?? lists[0] ?? [];
  if (member === undefined) return undefined;
  const isUsual = site.parent.split('/').at(-1) === member;
  return { ...packMethod(site, method, 'GET', site.parent), member: isUsual ? undefined : member };
}

/** The request's field that holds the resource; '' where the request is the resource; null where it has none. */
function wrapperOf({ types, type }, { request }) {
  if (request?.$ref === type.$ref) return '';
  return Object.entries(types.propertiesOf(request)).find(([, { $ref }]) => $ref === type.$ref)?.[0] ?? null;
}

function packUpdate(site, method) {
  const wrapper = wrapperOf(site, method) || undefined;
  const inQuery = queryOf(method).find(isMask);
  const inBody = wrapper && Object.entries(site.types.propertiesOf(method.request)).find(isMask);
  const mask = inQuery ? `?${inQuery[0]}` : inBody?.[0];
  // Only the older APIs merge a PATCH. Those that take a resource name in one parameter replace the resource.
  const isWhole = method.httpMethod === 'PUT' || method.parameters?.name?.pattern !== undefined;
  const replaces = (mask === undefined && isWhole) || undefined;
  return { ...packMethod(site, method, 'PATCH', site.path, method.carries), wrapper, mask, replaces };
}

function packCreate(site, method) {
  const wrapper = wrapperOf(site, method);
  const { carries, mayOmitName } = namingOf(site, method, wrapper);
  return {
    ...packMethod(site, method, 'POST', site.parent, carries),
    mayOmitName: mayOmitName || undefined,
    wrapper: wrapper || undefined,
    request: wrapper === '' || method.request === undefined ? undefined : site.types.add(method.request.$ref),
  };
}

/**
 * Says where a create request puts the name, and whether Google may choose it. Without `carries`, Google always does.
 */
function namingOf(site, method, wrapper) {
  const { types, key, path } = site;
  if (method.path === path) return { carries: {} };
  const beside = wrapper === '' ? [] : Object.entries(types.propertiesOf(method.request));
  const candidates = [...queryOf(method).map(([name, parameter]) => [`?${name}`, parameter]), ...beside];
  const ids = candidates.filter(
    ([name, { deprecated }]) =>
      /(Id|_id|^\?id)$/.test(name) &&
      !deprecated &&
      !/^\??(request|project|location|parent|site|reportDefinition|\w+Operation)Id$/.test(name),
  );
  if (key in CARRIERS) return { carries: CARRIERS[key] ?? undefined };
  const id = ids.find(([name]) => isNamedAfter(site, name.replace(/^\?|Id$/g, ''))) ?? ids[0];
  if (id !== undefined) return { carries: { [id[0]]: '{id}' }, mayOmitName: !isRequired(id[1]) };
  const { carries, mayOmitName } = namingInBody(
    site,
    types.propertiesOf(wrapper === null ? method.request : site.type),
  );
  const wrapped = Object.entries(carries ?? {}).map(([field, value]) => [
    wrapper ? `${wrapper}.${field}` : field,
    value,
  ]);
  return { carries: objectOf(wrapped), mayOmitName };
}

function isNamedAfter({ parent }, noun) {
  return new RegExp(`${noun.replace(/y$/, '')}(s|es|ies)$`, 'i').test(parent);
}

function namingInBody(site, fields) {
  const { service, path, types } = site;
  if (service === 'compute') return path.startsWith('locations/') ? {} : { carries: { name: '{id}' } };
  const isWritable = (field) =>
    field !== undefined &&
    (CLIENT_NAMES.test(field.description) || !(isOutputOnly(field) || SERVER_NAMES.test(field.description)));
  const ownField = (suffix) =>
    Object.keys(fields).find(
      (name) => suffix.test(name) && isNamedAfter(site, name.replace(suffix, '')) && isWritable(fields[name]),
    );
  const reference = ownField(/Reference$/);
  if (reference !== undefined)
    return { carries: referenceParts(path, reference, types.propertiesOf(fields[reference])) };
  if (isRequired(fields.id ?? {}) || /user-friendly|user-provided/i.test(fields.id?.description))
    return { carries: { id: '{id}' }, mayOmitName: true };
  if (isWritable(fields.name)) {
    const text = (fields.name.description ?? '').replace(/https?:\S+/g, '');
    const isFull = service !== 'apigee' && /^$|\w\/[{[*<\w]|s\/\/|Identifier\.|resource name/.test(text);
    return { carries: { name: isFull ? '{name}' : '{id}' }, mayOmitName: isFull && service !== 'orgpolicy' };
  }
  const own = ownField(/(Id|Name)$/);
  if (own !== undefined) return { carries: { [own]: '{id}' }, mayOmitName: !isRequired(fields[own]) };
  return service === 'dataproc' && 'id' in fields ? { carries: { id: '{id}' }, mayOmitName: true } : {};
}

/** BigQuery names a resource by an object with one id for each level of its path. */
function referenceParts(path, reference, parts) {
  const words = path.split('/').filter((word) => word !== '*');
  return Object.fromEntries(
    Object.keys(parts).flatMap((part) => {
      const level = words.findIndex((parent) => isNamedAfter({ parent }, part.replace(/Id$/, '')));
      return level < 0 ? [] : [[`${reference}.${part}`, `{${level + 1}}`]];
    }),
  );
}

/** Methods that change one aspect of a resource. `sets` names the field that a Compute setter writes. */
function packOwnMethods(site) {
  const { routes, path, service } = site;
  // A few methods of global Compute collections lack `global/` in their path.
  const owners = [path, path.replace('/global/', '/')];
  const entries = [...routes.values()].flatMap((method) => {
    const [, owner, suffix, name] = /^(.*)([:/](\w+))$/.exec(method.path) ?? [];
    if (method.httpMethod !== 'POST' || !owners.includes(owner) || !OWN_METHOD.test(name)) return [];
    const setter = service === 'compute' && !WITHOUT_SETTERS.includes(site.key) ? setterOf(site, method, name) : {};
    return [[suffix, { ...packMethod(site, method, 'POST', path + suffix), ...setter }]];
  });
  return objectOf(entries);
}

function setterOf({ types, type }, method, name) {
  const fields = types.propertiesOf(type);
  const taken = Object.keys(types.propertiesOf(method.request));
  const field = SETTER_FIELDS[name] ?? name.replace(/^set(.)/, (_, first) => first.toLowerCase());
  if (!(field in fields) || field === 'name') return {};
  if (method.request !== undefined && method.request.$ref === fields[field].$ref) return { sets: field, as: '' };
  if (taken.includes(field)) return { sets: field };
  if (taken.length === 1) return { sets: field, as: taken[0] };
  return queryOf(method).some(([option]) => option === field) ? { sets: field, as: `?${field}` } : {};
}
