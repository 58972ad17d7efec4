import { snakeCase } from '../../../core/text/characters.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { type JsonObject, mapMembers, once } from '../../../core/values/value.ts';
import { GENERIC_KINDS } from '../actions.ts';
import {
  type Attribute,
  type Attributes,
  LATE,
  Untranslatable,
  unlessUntranslatable,
  WHY,
} from '../definition/terraform-attributes.ts';
import {
  type ApiKind,
  type Collection,
  collectionPaths,
  kindNames,
  mayOmitName,
} from '../generic/model/collections.ts';
import { idsIn, kindsOfPath, ownerOf, parentNameOf, relativeName, showPattern, singular } from '../tables/names.ts';
import { serviceNames } from '../tables/tables.ts';
import { definitionOf } from './argument-table.ts';
import { IDS_AS_NAMES, SERVICES, TYPES } from './service-rules.ts';

// Finds the kind and the name of a Terraform resource in the API tables.

export interface Located {
  readonly api: ApiKind;
  readonly collection: Collection;
  /** `name`, or `parent` where Google gives the name. */
  readonly input: Readonly<Record<string, string>>;
}

export type Candidate = Omit<Located, 'input'>;

/** Normalises a word, so that `ip_protocol` equals `IPProtocol`. */
export const folded = (word: string) => word.replaceAll('_', '').toLowerCase();

/**
 * The kinds that a type's name matches: `kms_crypto_key` is a service, then the last words of `keyRings.cryptoKeys`.
 */
const namedKinds = once((type: string): readonly ApiKind[] =>
  [TYPES.get(type)?.kind ?? spelledKinds(type)].flat().flatMap((name) => GENERIC_KINDS.named(name)?.api ?? []),
);

/** The kinds whose facts come from the type's definition in the provider. */
export const definedKinds = once((type: string): readonly ApiKind[] => {
  const { service, source } = definitionOf(type);
  const names = serviceNames().includes(service) ? GENERIC_KINDS.kindsOf(service) : [];
  const kinds = names.flatMap((kind) => GENERIC_KINDS.named(kind)?.api ?? []);
  return kinds.filter((api) => api.collections().some(({ facts }) => facts.from?.includes(source)));
});

export function kindsOf(type: string): readonly ApiKind[] {
  const named = namedKinds(type);
  if (named.length > 0 || TYPES.get(type)?.kind !== undefined) return named;
  return definedKinds(type).filter((api) => !api.collections().some((one) => mayBeSettingOf(one, type)));
}

/** Whether the type's name continues after the collection's noun, as `app_engine_service_split_traffic` does. */
function mayBeSettingOf({ word }: Collection, type: string): boolean {
  const noun = folded(singular(word));
  return folded(type).includes(noun) && !singular(folded(type)).endsWith(noun);
}

/** The services that a type starts with, each with the type's other words. */
function servicesOf(type: string): { readonly service: string; readonly rest: string }[] {
  const words = type.split('_');
  const services = serviceNames();
  return words.flatMap((_, length) => {
    const prefix = words.slice(0, length).join('_');
    const service = SERVICES.get(prefix) ?? folded(prefix);
    return services.includes(service) ? { service, rest: words.slice(length).join('_') } : [];
  });
}

function spelledKinds(type: string): string[] {
  return servicesOf(type).flatMap(({ service, rest }) => {
    const noun = folded(rest.replace(/^(global|region|regional|v2)_/, ''));
    return kindNames(service).filter((kind) => {
      const nouns = kind.split('.').slice(1).map(singular);
      return nouns.some((_noun, start) => folded(nouns.slice(start).join('')) === noun);
    });
  });
}

function refuseSecret(type: string): void {
  if (TYPES.get(type)?.holdsSecret)
    throw new Untranslatable(WHY.secret, 'its private key is a secret that Google shows only once');
}

/** Prefers the name in the id, which finds the resource whatever has changed since. Throws Untranslatable. */
export function locateLive(type: string, attributes: Attributes): Located {
  refuseSecret(type);
  const found = byId(type, attributes);
  const needsParent = found?.collection.get === undefined && TYPES.get(type)?.input !== undefined;
  return found === null || needsParent ? locate(type, attributes) : found;
}

/** The attributes that make up the resource's name or parent, such as an object's `bucket`. */
export function locatingKeys(type: string, attributes: Attributes): string[] {
  const fresh = attributes.with(attributes.values);
  const all = fresh.unused;
  return unlessUntranslatable(() => locate(type, fresh)) ? all.filter((key) => !fresh.unused.includes(key)) : [];
}

/** Throws Untranslatable unless the kind and the name are certain. */
export function locate(type: string, attributes: Attributes): Located {
  refuseSecret(type);
  return byRule(type, attributes);
}

/** The place that the id gives, and the one that the other attributes give. Empty if neither is certain. */
export function placesOf(type: string, attributes: Attributes): readonly Located[] {
  const found = byId(type, attributes);
  const hasOwnRule = found === null || TYPES.get(type)?.input !== undefined;
  return [found, hasOwnRule ? unlessUntranslatable(() => byRule(type, attributes)) : null].filter(
    (one) => one !== null,
  );
}

function byRule(type: string, attributes: Attributes): Located {
  const templates = TYPES.get(type)?.input;
  const found = templates === undefined ? byId(type, attributes) : null;
  if (found !== null) return byNaturalKey(found, attributes);
  const [api] = kindsOf(type);
  if (api === undefined) throw new Untranslatable(WHY.noKind, "no kind of Google's APIs matches this type");
  if (templates === undefined) return byAttributes(type, attributes);
  const input = mapMembers(templates, (template) => attributes.fill(template));
  if (input['name']) input['name'] = relativeName(input['name']).replace('/policies/constraints/', '/policies/');
  const collection = api.byName(input['name'] ?? '') ?? api.collections()[0];
  if (collection === undefined) throw new TypeError(`${api.name} has no collection`);
  return { api, collection, input };
}

/** The name of the resource that an IAM resource of this type grants access to. */
export function grantedName(type: string, attributes: Attributes): string {
  const [api] = kindsOf(type);
  if (api === undefined) throw new Untranslatable(WHY.noKind, "no kind of Google's APIs matches this type");
  const own = ownKeys(api.collections()[0]?.pattern ?? '', true).find((key) => attributes.has(key));
  const given = own === undefined ? '' : relativeName(attributes.need(own)).replace(/^v1\//, '');
  attributes.ignore('project', 'location', 'region', 'zone');
  const whole = given.startsWith(LATE) ? given : wholeName(api, given);
  if (whole !== null) return whole;
  try {
    return byAttributes(type, attributes, true).input['name'] ?? '';
  } catch (error) {
    // A project, region or zone that the block takes from the provider may be null in the state. The id has it.
    const isUnset = error instanceof Untranslatable && error.why === WHY.incomplete;
    const ofId = isUnset ? wholeName(api, holderInId(attributes)) : null;
    if (ofId === null) throw error;
    return ofId;
  }
}

/** Null unless the text names a resource of this kind. Cloud KMS and Spanner have the ids alone: project/location/ring. */
function wholeName(api: ApiKind, text: string): string | null {
  if (api.byName(text) !== undefined) return text;
  const ids = text.split('/');
  if (ownerOf(text) !== '') return null;
  const short = api.collections().find(({ pattern }) => ids.length > 1 && pattern.split('*').length === ids.length + 1);
  return short?.pattern.replaceAll('*', () => ids.shift() ?? '') ?? null;
}

/** An `_iam_policy` has the id of its resource. A binding's goes on with the role, and a member's with the member too. */
function holderInId({ values: { id, role } }: Attributes): string {
  if (typeof id !== 'string') return '';
  const [holder = ''] = typeof role === 'string' && role !== '' ? id.split(`/${role}`) : [id];
  return relativeName(holder).replace(/^v1\//, '');
}

export function candidatesOf(type: string, kinds = kindsOf(type)): Candidate[] {
  const version = TYPES.get(type)?.version;
  const all = kinds.flatMap((api) => api.collections(version).map((collection) => ({ api, collection })));
  return all.filter(({ collection }) => collection.type !== undefined);
}

/**
 * The one kind that has such a name: in the link's service, else in the type's. A type that is newer than our tables
 * may be of any service.
 */
function kindsNaming(id: string, type: string): readonly ApiKind[] {
  const name = nameIn(id);
  const host = /\/\/(?:www\.googleapis\.com\/)?(\w+)[./]/.exec(id)?.[1];
  const { service: own } = definitionOf(type);
  const ofType = [...servicesOf(type).map(({ service }) => service), ...serviceNames().filter((one) => one === own)];
  const likely = host === undefined ? [...new Set(ofType)] : [host];
  const kindsIn = (service: string) =>
    collectionPaths(service)
      .filter((path) => /[a-z]/.test(path) && idsIn(name, path) !== null)
      .flatMap((path) => GENERIC_KINDS.named(`${service}.${kindsOfPath(path)[0]}`)?.api ?? []);
  const near = likely.flatMap(kindsIn);
  const found = near.length > 0 || own !== '' || !name.includes('/') ? near : serviceNames().flatMap(kindsIn);
  return new Set(found.map((api) => api.name)).size === 1 ? found : [];
}

function nameIn(id: string): string {
  return IDS_AS_NAMES.reduce((name, idAsName) => idAsName(name), relativeName(id));
}

/** Only a service's own `idAsName` knows which escapes belong to the name. */
function isEncoded(id: string): boolean {
  return id.includes('%') && nameIn(id) === relativeName(id);
}

/** A type such as `compute_network_peering_routes_config` has the id of the resource that it is a setting of. */
function isSettingOf(collection: Collection, name: string, type: string, { values }: Attributes): boolean {
  const isOwnName = lastId(String(values['name'])) === lastId(name);
  return mayBeSettingOf(collection, type) && !isOwnName;
}

function byId(type: string, attributes: Attributes): Located | null {
  const ids = ['id', 'self_link', 'name'].map((key) => attributes.values[key]).filter((id) => typeof id === 'string');
  const fitting = (id: string, kinds: readonly ApiKind[]) =>
    candidatesOf(type, kinds)
      .filter(({ collection }) => !isEncoded(id) && idsIn(nameIn(id), collection.pattern) !== null)
      .map((candidate) => ({ ...candidate, input: { name: nameIn(id) } }));
  const ofAnyKind = (id: string) =>
    fitting(id, kindsNaming(id, type)).filter(
      ({ collection, input }) => !isSettingOf(collection, input.name, type, attributes),
    );
  const [spelled] = ids.flatMap((id) => fitting(id, kindsOf(type)));
  return spelled ?? (TYPES.get(type)?.kind === undefined ? ids.flatMap(ofAnyKind)[0] : null) ?? null;
}

/** Marks the attributes that repeat the name as used. If Google assigns the name, the step has the parent instead. */
function byNaturalKey(found: Located, attributes: Attributes): Located {
  const {
    collection,
    input: { name = '' },
  } = found;
  for (const key of [...slotsOf(collection.pattern).flat(), 'parent']) {
    const part = attributes.values[key];
    if (typeof part === 'string' && name.includes(relativeName(part))) attributes.ignore(key);
  }
  attributes.ignore(...ownKeys(collection.pattern, false));
  if (!isNamedByGoogle(collection) || !attributes.has('display_name')) return found;
  return { ...found, input: { parent: parentNameOf(name) } };
}

/** Whether the attribute only says where the resource is, as its `name` or `parent` does: `pool`, `dataset_id`. */
export function repeatsName(key: string, value: Attribute, input: JsonObject): boolean {
  if (typeof value !== 'string' || value === '') return false;
  if (key === 'project_number' || (key === 'parent' && /^projects\/[^/]+$/.test(value))) return true;
  const name = `/${input['name'] ?? input['parent'] ?? input['resource'] ?? input['secret']}/`.replace(
    /\/projects\/[^/]+/,
    '',
  );
  const noun = folded(key.replace(/_(id|name)$/, '').replace(/.*_/, ''));
  const isPlace = /^(parent|region|zone|name$)|_id$/.test(key) || folded(name).includes(noun.replace(/y$/, ''));
  // The name may have the project's number where the attribute has its id.
  return isPlace && name.includes(`/${relativeName(value).replace(/^projects\/[^/]+\//, '')}/`);
}

function isNamedByGoogle(collection: Collection): boolean {
  return mayOmitName(collection) && collection.list !== undefined && collection.create?.carries === undefined;
}

/** Takes the longest name pattern for which the resource has all attributes. */
function byAttributes(type: string, attributes: Attributes, isGrant = false): Located {
  const all = candidatesOf(type).map((candidate) => ({
    ...candidate,
    ...templateOf(candidate.collection, attributes, isGrant),
  }));
  const fitting = all.filter(({ missing }) => missing.length === 0).sort((a, b) => b.size - a.size);
  const [best] = fitting;
  if (best === undefined || fitting.some(({ api, size }) => size === best.size && api !== best.api)) {
    const [missing = []] = all.map((one) => one.missing).sort((a, b) => a.length - b.length);
    const unset = missing.flat().find((key) => key in attributes.values || (key === 'project' && missing.length === 1));
    const detail = unset ? `${unset} is not set` : "its attributes do not give its name in Google's API";
    throw new Untranslatable(WHY.incomplete, detail);
  }
  return { ...best, input: { [best.key]: relativeName(attributes.fill(best.template)) } };
}

/** The candidate that the attributes fit best. Its `input` has a template over them, or else the pattern of its names. */
export function nameTemplate(candidates: readonly Candidate[], attributes: Attributes): Located | null {
  const [best] = candidates
    .map((candidate) => ({ ...candidate, ...templateOf(candidate.collection, attributes, false) }))
    .sort((a, b) => a.missing.length - b.missing.length || b.size - a.size);
  if (best === undefined) return null;
  const { api, collection, key, missing } = best;
  const pattern = showPattern(key === 'name' ? collection.pattern : collection.parentPattern);
  // An attribute `parent` holds the whole path up to that point.
  const template = best.template.replace(/^.*\{parent\}/, '{parent}');
  return { api, collection, input: { [key]: missing.length === 0 ? template : pattern } };
}

/** The resource's `name` or `parent` as a template over its attributes, and the ids for which it has none. */
function templateOf(collection: Collection, attributes: Attributes, isGrant: boolean) {
  const { pattern, parentPattern } = collection;
  const key = !isGrant && isNamedByGoogle(collection) ? 'parent' : 'name';
  const slots =
    key === 'parent' ? slotsOf(parentPattern) : [...slotsOf(pattern).slice(0, -1), ownKeys(pattern, isGrant)];
  const chosen = slots.map((keys) => keys.find((one) => attributes.has(one)));
  const parent = attributes.values['parent'];
  if (typeof parent === 'string' && idsIn(parent, parentPattern) !== null)
    chosen[slotsOf(parentPattern).length - 1] = 'parent';
  const lastPath = chosen.findLastIndex(
    (one = '') => one === 'parent' || String(attributes.values[one]).includes('projects/'),
  );
  const missing = slots.filter((_, index) => index >= lastPath && chosen[index] === undefined);
  const template = (key === 'name' ? pattern : parentPattern).replaceAll('*', () => `{${chosen.shift() ?? 'id'}}`);
  return { key, template, size: slots.length, missing };
}

/** For each id of a pattern, the attributes that may hold it. */
function slotsOf(pattern: string): string[][] {
  return [...pattern.matchAll(/(\w*)\/?\*/g)].map(([, word = '']) => {
    const noun = word === 'b' ? 'bucket' : snakeCase(singular(word));
    return noun === 'location' ? [noun, 'region', 'zone'] : [noun, `${noun}_id`, `${noun}_name`];
  });
}

function ownKeys(pattern: string, isGrant: boolean): string[] {
  const [noun = ''] = slotsOf(pattern).at(-1) ?? [];
  return isGrant ? [noun, `${noun}_id`, `${noun}_name`, `cloud_${noun}`, 'name'] : ['name', `${noun}_id`];
}
