// Writes late-fields.json: by kind, the paths that each release began to watch in Google's resources. It gives the code
// of each release a resource that has every field, and notes which of them its baseline records.
//   node scripts/tables/late-fields.mjs
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadSource, root } from '../build/load-source.mjs';
import { commandLine, refuse } from './inputs.mjs';

commandLine('node scripts/tables/late-fields.mjs', {});

const OUT = join(root, 'src/eventlog/fold/late-fields.json');
/** The commit of each release that wrote baselines, oldest first. The working tree is the next one. */
const RELEASES = {
  '0.4.0': 'd4b908f',
  '0.5.0': '7da3683',
  '0.6.0': 'dfbd325',
  '0.7.0': 'd9e362d',
  '0.8.0': '067bf31',
  '0.9.0': 'e6936c5',
};
const EXPORTS = `
  export { GENERIC_KINDS } from './src/providers/google/actions.ts';
  export { undeclaredFields } from './src/providers/google/generic/merge/settings.ts';
  export { kindNames } from './src/providers/google/generic/model/collections.ts';
  export { Field } from './src/providers/google/generic/model/field.ts';
  export { serviceNames } from './src/providers/google/tables/tables.ts';`;
const DEEPEST = 8;
const SCALARS = { boolean: true, integer: 7, number: 7, int64: '7', duration: '7s' };

async function sourceOf(commit) {
  const folder = mkdtempSync(join(tmpdir(), 'infra-release-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  const archive = join(folder, 'source.tar');
  try {
    execFileSync('git', ['archive', '--output', archive, commit, 'src', 'package.json'], { cwd: root, stdio: 'pipe' });
  } catch {
    refuse(`The commit ${commit} is not in this clone. Fetch the whole history.`);
  }
  execFileSync('tar', ['xf', archive], { cwd: folder });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  return await loadSource(EXPORTS, folder);
}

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
  for (const { path, mark } of settings) if (mark !== null) add(path.replace(/\[.*?\]/g, ''), mark);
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

process.setMaxListeners(0);
const current = await loadSource(EXPORTS);
const sources = [];
for (const [version, commit] of Object.entries(RELEASES)) sources.push([version, await sourceOf(commit)]);
sources.push([JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version, current]);

const refined = current.GENERIC_KINDS.refinements.map(({ kind }) => kind);
const table = {};
for (const kind of [...new Set([...current.serviceNames().flatMap(current.kindNames), ...refined])].sort()) {
  const collections = sources.map(([, source]) => collectionsOf(source, kind));
  for (const [key, newest] of collections.at(-1)) {
    const live = sampleOf(new current.Field(newest));
    const watched = sources.map(
      ([, source], at) => collections[at].has(key) && watchedPaths(source, collections[at].get(key), live),
    );
    for (const [at, [version]] of sources.entries()) {
      const [before, after] = [watched[at - 1], watched[at]];
      if (!before || !after) continue;
      const isOutermost = (path) => !path.includes('.') || before.has(parentOf(path));
      const late = [...after].filter((path) => !before.has(path) && isOutermost(path) && watched.at(-1).has(path));
      if (late.length === 0) continue;
      table[kind] ??= {};
      table[kind][version] = [
        ...new Set([...(table[kind][version] ?? []), ...late.map((path) => recordedWith(path, live))]),
      ].sort();
    }
  }
}
const lines = Object.entries(table).map(([kind, byRelease]) => `"${kind}":${JSON.stringify(byRelease)}`);
writeFileSync(OUT, `{\n${lines.join(',\n')}\n}\n`);
