import { once } from '../../../core/value.ts';
import { GENERIC_KINDS } from '../actions.ts';
import { type ApiKind, type Collection, kindNames, mayOmitName } from '../generic/collections.ts';
import { idsIn, relativeName, singular } from '../generic/names.ts';
import { serviceNames } from '../generic/tables.ts';
import { type Attributes, LATE, mapValues, Untranslatable, WHY } from './attributes.ts';
import { SERVICES, TYPES, UNSUPPORTED } from './types.ts';

// Finds the kind and the name of a Terraform resource in the API tables.

export interface Located {
  readonly api: ApiKind;
  readonly collection: Collection;
  /** `name`, or `parent` where Google gives the name. */
  readonly input: Readonly<Record<string, string>>;
}

/** Makes `ip_protocol` and `IPProtocol` equal. */
export const folded = (word: string) => word.replaceAll('_', '').toLowerCase();
const snakeCase = (word: string) => word.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

/** The kinds that a type spells: `kms_crypto_key` is a service, then the last words of `keyRings.cryptoKeys`. */
export const kindsOf = once((type: string): readonly ApiKind[] =>
  [TYPES.get(type)?.kind ?? spelledKinds(type)].flat().flatMap((name) => GENERIC_KINDS.named(name)?.api ?? []),
);

function spelledKinds(type: string): string[] {
  const words = type.split('_');
  const services = serviceNames();
  return words.flatMap((_, length) => {
    const prefix = words.slice(0, length).join('_');
    const service = SERVICES[prefix] ?? folded(prefix);
    if (!services.includes(service)) return [];
    const rest = words.slice(length).join('_');
    const noun = folded(rest.replace(/^(global|region|regional|v2)_/, ''));
    return kindNames(service).filter((kind) => {
      const nouns = kind.split('.').slice(1).map(singular);
      return nouns.some((_noun, start) => folded(nouns.slice(start).join('')) === noun);
    });
  });
}

/** Throws Untranslatable unless the kind and the name are certain. */
export function locate(type: string, attributes: Attributes): Located {
  for (const [pattern, why] of UNSUPPORTED) if (pattern.test(type)) throw new Untranslatable(WHY.noKind, why);
  const [api] = kindsOf(type);
  if (api === undefined) throw new Untranslatable(WHY.noKind, "no kind of Google's APIs matches this type");
  const templates = TYPES.get(type)?.input;
  if (templates === undefined) return byId(type, attributes) ?? byAttributes(type, attributes);
  const input = mapValues(templates, (template) => attributes.fill(template));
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
  const given = own === undefined ? '' : relativeName(attributes.need(own));
  attributes.ignore('project', 'location', 'region', 'zone');
  if (given.startsWith(LATE) || api.byName(given) !== undefined) return given;
  // Cloud KMS also takes the ids alone: project/location/ring.
  const ids = given.split('/');
  const short = api.collections().find(({ pattern }) => ids.length > 1 && pattern.split('*').length === ids.length + 1);
  if (short !== undefined) return short.pattern.replaceAll('*', () => ids.shift() ?? '');
  return byAttributes(type, attributes, true).input['name'] ?? '';
}

function candidatesOf(type: string): Omit<Located, 'input'>[] {
  const all = kindsOf(type).flatMap((api) => api.collections().map((collection) => ({ api, collection })));
  return all.filter(({ collection }) => collection.type !== undefined);
}

function byId(type: string, attributes: Attributes): Located | null {
  for (const id of ['id', 'self_link', 'name'].map((key) => attributes.values[key])) {
    const name = typeof id === 'string' ? relativeName(id) : '';
    const found = candidatesOf(type).find(({ collection }) => idsIn(name, collection.pattern) !== null);
    if (found === undefined) continue;
    for (const key of slotsOf(found.collection.pattern).flat()) {
      const part = attributes.values[key];
      if (typeof part === 'string' && name.includes(relativeName(part))) attributes.ignore(key);
    }
    attributes.ignore(...ownKeys(found.collection.pattern, false));
    if (!isNamedByGoogle(found.collection) || !attributes.has('display_name')) return { ...found, input: { name } };
    return { ...found, input: { parent: name.split('/').slice(0, -2).join('/') } };
  }
  return null;
}

function isNamedByGoogle(collection: Collection): boolean {
  return mayOmitName(collection) && collection.list !== undefined && collection.create?.carries === undefined;
}

/** Takes the longest name pattern for which the resource has all attributes. */
function byAttributes(type: string, attributes: Attributes, isGrant = false): Located {
  const fitting = candidatesOf(type).flatMap((candidate) => {
    const { pattern, parentPattern } = candidate.collection;
    const key = !isGrant && isNamedByGoogle(candidate.collection) ? 'parent' : 'name';
    const slots =
      key === 'parent' ? slotsOf(parentPattern) : [...slotsOf(pattern).slice(0, -1), ownKeys(pattern, isGrant)];
    const chosen = slots.map((keys) => keys.find((one) => attributes.has(one)));
    const lastPath = chosen.findLastIndex((one = '') => String(attributes.values[one]).includes('projects/'));
    if (chosen.includes(undefined, Math.max(lastPath, 0))) return [];
    const template = (key === 'name' ? pattern : parentPattern).replaceAll('*', () => `{${chosen.shift() ?? 'id'}}`);
    return { ...candidate, key, template, size: slots.length };
  });
  const [best] = fitting.sort((a, b) => b.size - a.size);
  if (best === undefined || fitting.some(({ api, size }) => size === best.size && api !== best.api))
    throw new Untranslatable(WHY.incomplete, "its attributes do not give its name in Google's API");
  return { ...best, input: { [best.key]: relativeName(attributes.fill(best.template)) } };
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
