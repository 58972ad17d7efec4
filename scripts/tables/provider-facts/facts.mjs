// Turns the provider's definitions of one collection into its facts.
import { ALSO_IMMUTABLE, DROPPED, PARTS_OF_NAMES, PUBLIC_VALUES } from './corrections.mjs';
import { find, resolve } from './matching.mjs';

const isWithin = (path, outer) => path === outer || path.startsWith(`${outer}.`);
const distinct = (items) => [...new Set(items)].sort();

/** A definition's fields that the collection has, each with its `path` there. `versions` has the stable one first. */
function fieldsIn(versions, { fields }) {
  const holders = new Set(fields.flatMap(({ keys }) => keys.map((_, at) => keys.slice(0, at).join('.'))));
  return fields.flatMap((declared) => {
    const found = find(versions, declared);
    if (found === null || found.keys.join('.') === 'name') return [];
    return { ...declared, ...found, path: found.keys.join('.'), isLeaf: !holders.has(declared.keys.join('.')) };
  });
}

/** The secrets, as `Type.member`. Versions may name a type differently. */
export function secretsOf(versions, definition) {
  const secrets = definition.fields.filter(
    ({ isSensitive, keys }) => isSensitive && !PUBLIC_VALUES.includes(keys.at(-1)),
  );
  return versions.flatMap((version) =>
    secrets.flatMap((secret) => {
      const found = find([version], secret);
      return found === null ? [] : [found.field.names.member, ...found.beyond].join('.');
    }),
  );
}

/** Where several definitions have a field, it is immutable or unanswered only if all of them say so. */
export function factsOf(versions, definitions) {
  const [{ service, kind, schema }] = versions;
  const fields = definitions.flatMap((definition) => fieldsIn(versions, definition));
  const whole = fields.filter(({ beyond }) => beyond.length === 0);
  const writable = whole.filter(({ field }) => !field.isOutputOnly);
  const pathsOf = (some) => distinct(some.map(({ path }) => path));
  const isDropped = (fact, path) => DROPPED[fact][`${service}.${kind}`]?.some((outer) => isWithin(path, outer));
  const kept = (fact, paths) => paths.filter((path) => !isDropped(fact, path));
  const besideName = (paths) => paths.filter((path) => !PARTS_OF_NAMES.includes(path));

  const updatable = pathsOf(writable.filter(({ change, isLeaf }) => change === 'updatable' && isLeaf));
  const isUpdated = (path) => updatable.some((other) => isWithin(other, path) || isWithin(path, other));
  const marked = pathsOf(writable.filter(({ change }) => change === 'immutable')).filter((path) => !isUpdated(path));
  const immutable = [...marked, ...(ALSO_IMMUTABLE[`${service}.${kind}`] ?? [])];
  const read = new Set(pathsOf(writable.filter(({ isUnread }) => !isUnread)));
  // Google leaves out a duration's `nanos` when they are zero, and only then.
  const unread = pathsOf(writable).filter((path) => !read.has(path) && !path.endsWith('.nanos'));
  return {
    from: distinct(definitions.map(({ source }) => source)),
    immutable: outermost(schema, kept('immutable', immutable)),
    updatable: outermost(schema, kept('updatable', updatable)),
    notReturned: withoutInner(kept('notReturned', besideName(unread))),
    input: kept('input', besideName(pathsOf(whole.filter(({ field, isInput }) => field.isOutputOnly && isInput)))),
    methods: methodsOf(versions[0], definitions, writable),
  };
}

/** The paths of the objects around a field, outermost first. */
function outersOf(path) {
  return [...path.matchAll(/\./g)].map(({ index }) => path.slice(0, index));
}

function withoutInner(paths) {
  const all = new Set(paths);
  return paths.filter((path) => !outersOf(path).some((outer) => all.has(outer)));
}

/** Names an object in place of its members, if the paths cover all that can be written of it. */
function outermost(schema, paths) {
  const named = new Set(paths);
  const touched = new Set(paths.flatMap(outersOf));
  const isCovered = (field) => {
    const { shape } = field.names;
    if (named.has(shape) || !touched.has(shape)) return named.has(shape);
    const object = field.type === 'list' ? field.item : field;
    const keys = object.type === 'map' ? ['*'] : object.keys.filter((key) => !object.at(key).isOutputOnly);
    return keys.length > 0 && keys.every((key) => isCovered(object.at(key)));
  };
  const widened = paths.map((path) => {
    const outers = outersOf(path).map((outer) => resolve(schema, outer.split('.'))?.field);
    return outers.find((field) => field !== undefined && isCovered(field))?.names.shape ?? path;
  });
  return withoutInner(distinct(widened));
}

/** A method of the whole resource counts where the API has no usual update. */
function methodsOf({ update, customUpdate, word }, definitions, fields) {
  const usual = (update ?? customUpdate) ? undefined : definitions.find(({ method }) => method)?.method;
  const entries = fields
    .filter(({ keys, change }) => keys.length === 1 && change === 'updatable')
    .flatMap(({ path, method = usual }) => {
      const [verb, suffix] = method?.split(' ') ?? [];
      return suffix === undefined || suffix === `/${word}` ? [] : [[path, { verb, suffix }]];
    });
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** The form of a mutex. Definitions of one service with the same form share their lock. */
export function mutexForm({ mutex }) {
  return mutex?.replace(/\{\{\w+\}\}/g, '*');
}

/** The collection of which each resource has a lock of its own: that of the mutex's last variable. */
export function lockScope({ mutex, links }, { pattern }) {
  const words = pattern.split('/');
  const scopes = [...mutex.matchAll(/\{\{(\w+)\}\}/g)].flatMap(([variable, name]) => {
    if (name === 'parent') return 'parent';
    const names = [...links, mutex].map((text) => text.replaceAll('%', '').split('/'));
    const before = names.flatMap((segments) => segments[segments.indexOf(variable) - 1] ?? []);
    // A link may start with the whole name of an organisation.
    const outermost = links.some((link) => link.startsWith(`${variable}/`)) ? words[0] : [];
    return before.find((word) => words.includes(word)) ?? outermost;
  });
  return scopes.at(-1) ?? 'run';
}
