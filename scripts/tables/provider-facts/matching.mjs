// Finds the collections of the API tables that a definition of the provider is about.
import { folded } from '../terraform/provider-source.mjs';

/** The share of a definition's top-level fields that a collection must have: in its own version, and in another. */
const ENOUGH = { own: 0.3, other: 0.7 };

/** The field at the provider's keys. `beyond` has the keys that go on inside a field whose members the table lacks. */
export function resolve(field, keys, found = []) {
  if (keys.length === 0) return { field, keys: found, beyond: [] };
  if (field.type === 'list') return resolve(field.item, keys, found);
  if (field.type === 'any') return { field, keys: found, beyond: keys };
  const [wanted, ...rest] = keys;
  if (field.type === 'map') return /^(\*|value)$/.test(wanted) ? resolve(field.at('*'), rest, [...found, '*']) : null;
  const key = field.keys.find((one) => folded(one) === folded(wanted));
  return key === undefined ? null : resolve(field.at(key), rest, [...found, key]);
}

/** The same for a definition's field, in the first of the versions that has it. */
export function find(versions, { keys, otherKeys = [] }) {
  for (const tried of [keys, ...otherKeys])
    for (const { schema } of versions) {
      const found = resolve(schema, tried);
      if (found !== null) return found;
    }
  return null;
}

/** Each definition with each collection that it fits: its `key` in a table, and its `versions`, stable ones first. */
export function matchesOf(definitions, collections) {
  return definitions.flatMap((definition) => {
    const found = collectionsOf(definition, collections);
    const kinds = [...new Set(found.map(({ kind }) => kind))];
    if (kinds.length > 1) console.log(`? ${definition.source} fits ${kinds.join(', ')}. Name its kind in KINDS.`);
    const keys = kinds.length > 1 ? [] : [...new Set(found.map(keyOf))];
    return keys.map((key) => ({ key, versions: found.filter((one) => keyOf(one) === key), definition }));
  });
}

const keyOf = ({ major, pattern }) => `${major} ${pattern}`;

/** Of one collection's matches. A definition of another major version counts only where this one has none. */
export function ofOwnVersion(matches) {
  const own = matches.filter(({ definition, versions }) => definition.version === versions[0].major);
  return own.length > 0 ? own : matches;
}

/** `collections` are those of the definition's service, each with its `schema` and its `major` version. */
function collectionsOf(definition, collections) {
  const tops = [...new Set(definition.fields.map(({ keys }) => keys[0]))];
  const shareIn = ({ schema }) => tops.filter((key) => resolve(schema, [key]) !== null).length / tops.length;
  const isEnough = (one) => shareIn(one) >= (one.major === definition.version ? ENOUGH.own : ENOUGH.other);
  const [kind, only = ''] = definition.kind?.split(' ') ?? [];
  const tests =
    kind === undefined
      ? definition.links.flatMap((link) => [fits(link, ONE_ID), fits(link, ANY_NAME)])
      : [(one) => `${one.service}.${one.kind}` === kind && one.pattern.includes(only)];
  const isNamed = (one) => kind !== undefined && one.major === definition.version;
  const found = tests.map((test) => collections.filter((one) => test(one) && (isNamed(one) || isEnough(one))));
  return found.find(({ length }) => length > 0) ?? [];
}

const ONE_ID = '[^/]+';
/** A variable may also stand for a whole name, such as `{{parent}}`. Such a name ends in an id. */
const ANY_NAME = String.raw`(?:[^/]+|.+/(?:\*|global))`;

function fits(link, variable) {
  const segments = link.split('/');
  // A link that is one variable says nothing.
  if (segments.every((segment) => segment.includes('{{'))) return () => false;
  const forms = segments.map((segment, at) => {
    // The second of two fixed words may be an id, as in `locations/global`.
    if (!segment.includes('{{')) return /^\w+$/.test(segments[at - 1] ?? '') ? String.raw`(?:${segment}|\*)` : segment;
    if (at === segments.length - 1) return String.raw`\*(?:/\*)?`;
    return at === 0 && variable === ONE_ID ? String.raw`\*` : variable;
  });
  const form = new RegExp(`^${forms.join('/')}$`, 'i');
  const owner = /^(projects|folders|organizations|billingAccounts)\//.exec(link)?.[1] ?? '*';
  return ({ pattern, base }) => [pattern, base + pattern, pattern.replace(/^\*/, owner)].some((one) => form.test(one));
}
