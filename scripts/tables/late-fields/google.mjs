// Gives the code of each release a resource of Google's that has every field, and notes which ones its baseline records.

const DEFAULTS = './src/providers/google/generic/model/defaults.ts';

/** `has` tells whether the release has a file. */
export const googleExports = (has) => `
  ${has(DEFAULTS) ? `export * as defaults from '${DEFAULTS}';` : ''}
  export { GENERIC_KINDS } from './src/providers/google/actions.ts';
  export { undeclaredFields } from './src/providers/google/generic/merge/settings.ts';
  export { kindNames } from './src/providers/google/generic/model/collections.ts';
  export { Field } from './src/providers/google/generic/model/field.ts';
  export { serviceNames } from './src/providers/google/tables/tables.ts';`;
const EMPTY_OBJECT = '{}';
const DEEPEST = 8;
const SCALARS = { boolean: true, integer: 7, number: 7, int64: '7', duration: '7s' };

/** A value with every settable member, and `*` as each map's key. A type is not repeated inside itself. */
function sampleOf(field, outer = []) {
  if (field.type === 'list') return [sampleOf(field.item, outer)];
  if (field.type === 'map') return { '*': sampleOf(field.at('*'), outer) };
  if (field.type !== 'object') return SCALARS[field.type] ?? 'sample';
  if (outer.includes(field.typeName) || outer.length === DEEPEST) return {};
  return Object.fromEntries(
    field.writableKeys.map((key) => [key, sampleOf(field.at(key), [...outer, field.typeName])]),
  );
}

/** The names of the objects that the release records while they are empty. A type is searched once. */
function emptyObjectsIn(source, field, seen = new Set()) {
  const object = field.innermost;
  const own = source.defaults.isMeantWhenEmpty(object) ? [object.names.member] : [];
  if (object.type !== 'object' || seen.has(object.typeName)) return own;
  seen.add(object.typeName);
  return [...own, ...object.writableKeys.flatMap((key) => emptyObjectsIn(source, object.at(key), seen))];
}

/** The recorded paths without list positions, each with the paths around it. */
function watchedPaths({ Field, undeclaredFields }, collection, live) {
  const input = {
    ...{ schema: new Field(collection), live, declared: {}, ofParts: [] },
    ...{ conceal: (value) => value, hasOwnStep: () => false, rememberedEntries: () => [], numberOf: () => undefined },
  };
  const { settings } =
    undeclaredFields.length === 2 ? undeclaredFields(input, {}) : undeclaredFields(input, live, {}, []);
  const paths = new Set();
  const add = (path, mark) => {
    for (let outer = path; outer !== '' && !paths.has(outer); outer = parentOf(outer)) paths.add(outer);
    if (Array.isArray(mark)) for (const item of mark) add(path, item);
    else if (typeof mark === 'object') for (const key in mark) add(`${path}.${key}`, mark[key]);
  };
  for (const { path, mark } of settings)
    if (mark !== null && mark !== EMPTY_OBJECT) add(path.replace(/\[.*?\]/g, ''), mark);
  return paths;
}

const parentOf = (path) => path.slice(0, Math.max(path.lastIndexOf('.'), 0));

/** A baseline may have a list as one value, so a new member of its elements leaves the whole list unrecorded. */
function recordedWith(path, sample) {
  const [key, ...rest] = path.split('.');
  const value = sample[key];
  if (rest.length === 0 || Array.isArray(value) || '*' in value) return key;
  return `${key}.${recordedWith(rest.join('.'), value)}`;
}

/** By version and type. Global, regional and zonal collections share them. */
function collectionsOf({ GENERIC_KINDS }, kind) {
  const api = GENERIC_KINDS.byAction(`google.${kind}.ensure`)?.api;
  const all = api?.versions.flatMap((version) => api.collections(version)) ?? [];
  return new Map(all.filter(({ type }) => type).map((one) => [`${one.version} ${one.type}`, one]));
}

function watchedBy(source, collection, live) {
  const objects = source.defaults?.isMeantWhenEmpty ? emptyObjectsIn(source, new source.Field(collection)) : [];
  return { paths: watchedPaths(source, collection, live), objects };
}

function gained([before, after], newest, live) {
  const isOutermost = (path) => !path.includes('.') || before.paths.has(parentOf(path));
  const paths = [...after.paths].filter(
    (path) => !before.paths.has(path) && isOutermost(path) && newest.paths.has(path),
  );
  const gainsObject = after.objects.some((name) => !before.objects.includes(name));
  return [...paths.map((path) => recordedWith(path, live)), ...(gainsObject ? [EMPTY_OBJECT] : [])];
}

/** Yields `[position of the release, kind, fields]`. */
export function* lateInGoogle(sources) {
  const current = sources.at(-1);
  const refined = current.GENERIC_KINDS.refinements.map(({ kind }) => kind);
  for (const kind of new Set([...current.serviceNames().flatMap(current.kindNames), ...refined])) {
    const collections = sources.map((source) => collectionsOf(source, kind));
    for (const [key, newest] of collections.at(-1)) {
      const live = sampleOf(new current.Field(newest));
      const watched = sources.map(
        (source, at) => collections[at].has(key) && watchedBy(source, collections[at].get(key), live),
      );
      for (const [at, after] of watched.entries())
        if (watched[at - 1] && after) yield [at, kind, gained([watched[at - 1], after], watched.at(-1), live)];
    }
  }
}
