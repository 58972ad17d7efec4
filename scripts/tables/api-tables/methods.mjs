// Packs single methods, and finds those that write one field or one element of a list.
import { LEAVES_NO_SETTING, MACHINE_METHODS, SETTER_FIELDS, WITHOUT_SETTERS } from './corrections.mjs';
import { isOutputOnly } from './fields.mjs';

const PAGING = ['pageSize', 'pageToken', 'maxResults', 'orderBy', 'returnPartialSuccess'];
const USUAL_MASK = /^(update|field)_?mask$/i;
const OWN_METHOD = /^(set(?!IamPolicy)[A-Z]\w+|enable|disable|pause|resume|undelete|resize|expand\w+|switchTo\w+)$/;
/** Other verbs take a field too, without setting it: `:split`, `:revoke`, `:mergeVersionAliases`. */
const SETTER = /^((set|update)[A-Z]\w+|upgrade|reimage|resize|move)$/;
const PLUMBING = /^(name|requestId|validateOnly|etag|labelFingerprint|projectId|zone|clusterId|nodePoolId)$/;

export function queryOf(method) {
  return Object.entries(method.parameters ?? {}).filter(([, parameter]) => parameter.location === 'query');
}

export function isMask([name, property]) {
  const hasLongerName = /^update/.test(name) && property.format === 'google-fieldmask';
  return hasLongerName || (USUAL_MASK.test(name) && property.type === 'string');
}

/** Returns undefined when empty, so that the JSON omits the key. */
export function objectOf(entries) {
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

export function packMethod({ types }, method, usualVerb, usualPath, carries) {
  const answer = types.propertiesOf(method.response);
  const isOperation = method.httpMethod !== 'GET' && /Operation$/.test(method.response?.$ref);
  const options = queryOf(method)
    .filter(([name]) => !USUAL_MASK.test(name) && !PAGING.includes(name) && carries?.[`?${name}`] === undefined)
    .filter(([name]) => name !== 'validateOnly')
    .map(([name, { type, required }]) => [name, types.notation({ type }) + (required ? '~*' : '')]);
  return {
    verb: method.httpMethod === usualVerb ? undefined : method.httpMethod,
    path: method.path === usualPath ? undefined : method.path,
    carries,
    options: objectOf(options),
    operation: isOperation && ('done' in answer || 'status' in answer) ? true : undefined,
    validates: validationSlot(types, method),
  };
}

const CHANGES_NOTHING = /\b(not|no|without|only)\b|n't|dry-run|\bvalidates that\b/i;
/** Some methods create a tenant project all the same, or heed the parameter for certain resources alone. */
const MAY_CHANGE = /tenant project|only supported/i;

/** The slot of `validateOnly`, if the method's own description promises that it then changes nothing. */
function validationSlot(types, method) {
  const inQuery = queryOf(method).find(([name]) => name === 'validateOnly')?.[1];
  // A field of the resource itself may mean something else.
  const inBody = /Request$/.test(method.request?.$ref) ? types.propertiesOf(method.request).validateOnly : undefined;
  const { type, deprecated, description = '' } = inQuery ?? inBody ?? {};
  const isSafe =
    type === 'boolean' && !deprecated && CHANGES_NOTHING.test(description) && !MAY_CHANGE.test(description);
  if (!isSafe || method.httpMethod === 'GET') return undefined;
  return inQuery === undefined ? 'validateOnly' : '?validateOnly';
}

/**
 * `own` has the methods that change one aspect of a resource, and `lists` says which of them write a list. `members`
 * has the lists that no get returns. `others` names each further method that may change lasting state.
 */
export function packOwnMethods(site) {
  const all = methodsOnResource(site);
  const methods = all.filter(({ httpMethod }) => ['POST', 'PATCH'].includes(httpMethod));
  const members = all.flatMap((method) => membersListedBy(site, method, all) ?? []);
  const lists = [
    ...methods.flatMap((method) => listWrittenBy(site, method, methods)),
    ...members.flatMap(({ field, written }) => (written === undefined ? [] : [[field, written]])),
  ];
  const listMethods = lists.flatMap(([, { add, patch, remove }]) => [add, patch, remove]);
  const own = methods.flatMap((method) => {
    const { name, suffix, httpMethod } = method;
    const setter = setterOf(site, method);
    const isUsual = httpMethod === 'POST' && OWN_METHOD.test(name);
    const isForMachines = site.key === 'compute instances' && MACHINE_METHODS.includes(name);
    if (!(setter || isUsual || isForMachines || listMethods.includes(name))) return [];
    const mask = queryOf(method).find(isMask);
    const packed = packMethod(site, method, 'POST', site.path + suffix);
    return [[suffix, { ...packed, ...setter, mask: mask && `?${mask[0]}` }]];
  });
  return {
    own: objectOf(own),
    lists: objectOf(lists),
    members: objectOf(members.map(({ field, read }) => [field, read])),
    others: otherMethods(site, own),
  };
}

/** The custom methods on the resource or on its collection. A verb that nobody has judged counts as a lasting change. */
export function otherMethods({ routes, path, parent }, own) {
  const owners = [path, path.replace('/global/', '/'), parent];
  const names = [...routes.values()].flatMap((method) => {
    const [, owner, name] = /^(.*)[:/](\w+)$/.exec(method.path) ?? [];
    // A collection or a singleton below the resource is a kind of its own.
    const isKind = ['', '/*'].some((id) => routes.has(`GET ${method.path}${id}`));
    return method.httpMethod !== 'GET' && owners.includes(owner) && !isKind ? name : [];
  });
  const isOwn = (name) => own.some(([suffix]) => suffix.slice(1) === name);
  const others = [...new Set(names)].filter((name) => !isOwn(name) && !LEAVES_NO_SETTING.test(name));
  return others.sort().join(' ') || undefined;
}

function methodsOnResource({ routes, path }) {
  // A few methods of global Compute collections lack `global/` in their path.
  const owners = [path, path.replace('/global/', '/')];
  return [...routes.values()].flatMap((method) => {
    const [, owner, suffix, name] = /^(.*)([:/](\w+))$/.exec(method.path) ?? [];
    return owners.includes(owner) ? [{ ...method, suffix, name }] : [];
  });
}

function lowerFirst(word) {
  return word.replace(/^./, (first) => first.toLowerCase());
}

/** The field that a method `sets`, and its slot `as` where that is not the field's name. */
function setterOf(site, method) {
  if (!SETTER.test(method.name) || WITHOUT_SETTERS.includes(site.key)) return undefined;
  if (site.service === 'compute') return computeSetterOf(site, method);
  const taken = Object.keys(site.types.propertiesOf(method.request)).filter((key) => !PLUMBING.test(key));
  const field = site.types.propertiesOf(site.type)[taken[0]];
  return taken.length === 1 && field !== undefined && !isOutputOnly(field) ? { sets: taken[0] } : undefined;
}

/** Compute names a setter after its field, and has four ways to take the value. */
function computeSetterOf({ types, type }, method) {
  const fields = types.propertiesOf(type);
  const taken = Object.keys(types.propertiesOf(method.request));
  const field = SETTER_FIELDS[method.name] ?? lowerFirst(method.name.replace(/^(set|update)/, ''));
  if (!(field in fields) || field === 'name') return undefined;
  if (method.request !== undefined && method.request.$ref === fields[field].$ref) return { sets: field, as: '' };
  if (taken.includes(field)) return { sets: field };
  if (taken.length === 1) return { sets: field, as: taken[0] };
  return queryOf(method).some(([option]) => option === field) ? { sets: field, as: `?${field}` } : undefined;
}

/** The list that `add` and its sister methods write instead of the update, as an entry of `lists`. */
function listWrittenBy({ types, type, service }, add, methods) {
  const noun = /^add([A-Z]\w+)$/.exec(add.name)?.[1];
  if (noun === undefined) return [];
  const [patch, remove] = ['patch', 'remove'].map((verb) => methods.find(({ name }) => name === verb + noun));
  const list = lowerFirst(noun).replace(/s?$/, 's');
  const field = types.propertiesOf(type)[list];
  // Outside Compute, `add` and `remove` alone are a convenience beside a PATCH that writes the list.
  const replacesUpdate = remove !== undefined && (patch !== undefined || service === 'compute');
  if (!replacesUpdate || field?.items === undefined || isOutputOnly(field)) return [];
  const names = { add: add.name, patch: patch?.name, remove: remove.name };
  const batch = types.propertiesOf(add.request)[list];
  if (batch !== undefined) return [[list, { ...names, member: Object.keys(types.propertiesOf(batch.items))[0] }]];
  const key = queryOf(remove).find(([name]) => name in types.propertiesOf(field.items))?.[0];
  return key === undefined ? [] : [[list, { ...names, key }]];
}

/**
 * The members that `list` reads and its sister methods write. They become a field of the resource if adding and
 * removing both take a list of them.
 */
function membersListedBy(site, list, methods) {
  const { types, type, path } = site;
  const noun = /^list([A-Z]\w+s)$/.exec(list.name)?.[1];
  if (noun === undefined || lowerFirst(noun) in types.propertiesOf(type)) return undefined;
  const field = lowerFirst(noun);
  const nouns = [noun, noun.replace(/ies$/, 'y').replace(/s$/, '')].join('|');
  const sister = (verbs) => methods.find(({ name }) => new RegExp(`^(${verbs})(${nouns})$`).test(name));
  const [add, remove] = [sister('add|attach'), sister('remove|detach|delete')];
  if (remove === undefined || (add ?? sister('update|patch')) === undefined) return undefined;
  const [added, removed] = [add, remove].map((method) => types.propertiesOf(method?.request)[field]?.items);
  const listed = types.propertiesOf(list.response).items?.items;
  if (added?.$ref === undefined || added.$ref !== removed?.$ref || listed === undefined) return { field, read: {} };
  const keys = Object.keys(types.propertiesOf(added));
  const member = keys.length === 1 ? keys[0] : undefined;
  const item = member ?? Object.entries(types.propertiesOf(listed)).find(([, { $ref }]) => $ref === added.$ref)?.[0];
  const method = { verb: list.httpMethod, path: path + list.suffix };
  const notation = member === undefined ? `[#${types.add(added.$ref)}` : '[s';
  return { field, read: { list: { method, item, notation } }, written: { add: add.name, remove: remove.name, member } };
}
