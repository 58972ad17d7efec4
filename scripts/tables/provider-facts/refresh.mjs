// Writes provider-facts/ from a checkout of magic-modules, and prints what changed. See docs/maintainers/provider-facts.md.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadSource, root } from '../../build/load-source.mjs';
import { commandLine, refuse, refuseLoss } from '../inputs.mjs';
import { readDefinitions } from './definitions.mjs';
import { factsOf, lockScope, mutexForm, secretsOf } from './facts.mjs';
import { collectionsOf } from './matching.mjs';

const USAGE = 'npm run tables:facts -- <checkout of magic-modules> [--out <folder>]';
const COMMIT = 'd57784406a';

const { values, positionals } = commandLine(USAGE, { least: 1, options: ['out'] });
const [checkout] = positionals;
if (!existsSync(join(checkout, 'mmv1/products')))
  refuse(`${checkout} has no mmv1/products. Name a checkout of GoogleCloudPlatform/magic-modules at ${COMMIT}.`);
// An unpacked archive does not tell its commit.
if (existsSync(join(checkout, '.git'))) {
  const head = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: checkout, encoding: 'utf8' });
  if (!head.startsWith(COMMIT)) refuse(`${checkout} is at ${head.trim()}. Check out ${COMMIT}, or change COMMIT.`);
}
const definitions = readDefinitions(checkout);

const { GENERIC_KINDS, Field, groupBy, majorVersion, serviceNames } = await loadSource(`
  export { groupBy } from './src/core/graph.ts';
  export { GENERIC_KINDS } from './src/providers/google/actions.ts';
  export { Field } from './src/providers/google/generic/model/field.ts';
  export { majorVersion } from './src/providers/google/tables/provider-facts.ts';
  export { serviceNames } from './src/providers/google/tables/tables.ts';
`);

const byService = groupBy(definitions, ({ service }) => service);
const tables = new Map(
  serviceNames()
    .filter((service) => byService.has(service))
    .map((service) => [service, tableOf(service, byService.get(service))])
    .filter(([, { collections }]) => Object.keys(collections).length > 0),
);
write(values.out ?? join(root, 'src/providers/google/tables/provider-facts'));
const sources = [...tables.values()].flatMap(({ collections }) =>
  Object.values(collections).flatMap(({ from }) => from),
);
console.log(`${new Set(sources).size} of ${definitions.length} definitions fit a collection.`);

/** The collections that can be written, in every version, stable ones first. */
function writableCollections(service) {
  return GENERIC_KINDS.kindsOf(service).flatMap((kind) => {
    const { api } = GENERIC_KINDS.named(kind);
    return api.versions
      .flatMap((version) => api.collections(version))
      .filter((one) => one.type !== undefined && `${service}.${one.kind}` === kind)
      .map((one) => ({ ...one, schema: new Field(one), major: majorVersion(one.version) }));
  });
}

function tableOf(service, ofService) {
  const all = writableCollections(service);
  const keyOf = ({ major, pattern }) => `${major} ${pattern}`;
  const matches = ofService.flatMap((definition) => {
    const found = collectionsOf(definition, all);
    const kinds = [...new Set(found.map(({ kind }) => kind))];
    if (kinds.length > 1) console.log(`? ${definition.source} fits ${kinds.join(', ')}. Name its kind in KINDS.`);
    const byKey = groupBy(kinds.length > 1 ? [] : found, keyOf);
    return [...byKey].map(([key, versions]) => ({ key, versions, definition }));
  });
  const collections = [...groupBy(matches, ({ key }) => key)].map(([key, found]) => {
    // A definition of another major version counts only where this one has none.
    const own = found.filter(({ definition, versions }) => definition.version === versions[0].major);
    const chosen = own.length > 0 ? own : found;
    const facts = factsOf(
      chosen[0].versions,
      chosen.map(({ definition }) => definition),
    );
    return [key, withoutEmpty({ ...facts, lock: lockOf(chosen, matches) })];
  });
  const secrets = matches.flatMap(({ versions, definition }) => secretsOf(versions, definition));
  return withoutEmpty({ sensitive: [...new Set(secrets)].sort() }, Object.fromEntries(collections.sort(byKey)));
}

function byKey([a], [b]) {
  return a < b ? -1 : 1;
}

/** A shared lock is named after its outermost kind. */
function lockOf(chosen, matches) {
  const { definition, versions } = chosen.find((one) => one.definition.mutex !== undefined) ?? {};
  if (definition === undefined) return undefined;
  const wordOf = ({ kind }) => kind.split('.').at(-1);
  const sharing = matches
    .filter((other) => mutexForm(other.definition) === mutexForm(definition))
    .map((other) => other.versions[0])
    .sort((a, b) => a.kind.split('.').length - b.kind.split('.').length)
    .map(wordOf);
  const [per, word] = [lockScope(definition, versions[0]), wordOf(versions[0])];
  // A resource has one step, so a lock on itself alone orders nothing.
  if (per === word && sharing.every((other) => other === word)) return undefined;
  return { per, ...(sharing[0] !== word && { with: sharing[0] }) };
}

function withoutEmpty(facts, collections) {
  const entries = Object.entries(facts).filter(([, value = []]) => Object.keys(value).length > 0);
  return { ...Object.fromEntries(entries), ...(collections && { collections }) };
}

/** JSON with one line for each fact of a collection. */
function format(value, depth = 0) {
  if (depth === 3 || Array.isArray(value)) return JSON.stringify(value);
  const members = Object.entries(value).map(([key, item]) => `${JSON.stringify(key)}:${format(item, depth + 1)}`);
  return `{\n${members.join(',\n')}\n}`;
}

/** One text for each path of each fact. */
function statementsOf(service, { sensitive = [], collections = {} } = {}) {
  const ofCollections = Object.entries(collections).flatMap(([key, facts]) =>
    Object.entries(facts).flatMap(([fact, value]) =>
      (Array.isArray(value) ? value : [JSON.stringify(value)]).map((item) => `${key} ${fact} ${item}`),
    ),
  );
  return new Set([...sensitive.map((one) => `sensitive ${one}`), ...ofCollections].map((one) => `${service} ${one}`));
}

function write(out) {
  mkdirSync(out, { recursive: true });
  const existing = readdirSync(out).flatMap((file) => /^(\w+)\.json$/.exec(file)?.[1] ?? []);
  refuseLoss(out, existing.length, tables.size);
  for (const service of new Set([...existing, ...tables.keys()])) {
    const file = join(out, `${service}.json`);
    const before = statementsOf(service, existing.includes(service) ? JSON.parse(readFileSync(file, 'utf8')) : {});
    const after = statementsOf(service, tables.get(service));
    for (const line of before) if (!after.has(line)) console.log(`- ${line}`);
    for (const line of after) if (!before.has(line)) console.log(`+ ${line}`);
    if (tables.has(service)) writeFileSync(file, `${format(tables.get(service))}\n`);
    else rmSync(file);
  }
}
