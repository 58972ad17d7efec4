// Writes provider-facts/ from a checkout of magic-modules, and prints what changed. See docs/maintainers/provider-facts.md.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../build/load-source.ts';
import { commandLine, refuseLoss } from '../inputs.mjs';
import { readDefinitions } from './definitions.mjs';
import { factsOf, lockScope, mutexForm, secretsOf } from './facts.mjs';
import { matchesOf, ofOwnVersion } from './matching.mjs';
import { checkedOut, loadTables } from './sources.mjs';

const USAGE = 'npm run tables:facts -- <checkout of magic-modules> [--out <folder>]';

const { values, positionals } = commandLine(USAGE, { least: 1, options: ['out'] });
const definitions = readDefinitions(checkedOut(positionals[0]));
const source = await loadTables();
const { serviceNames } = source;

const byService = Map.groupBy(definitions, ({ service }) => service);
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

function tableOf(service, ofService) {
  const matches = matchesOf(ofService, source.writableCollections(service));
  const collections = [...Map.groupBy(matches, ({ key }) => key)].map(([key, found]) => {
    const chosen = ofOwnVersion(found);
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
