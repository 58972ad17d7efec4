// Reports where this checkout's plans, edges, digests, requests and printed reports differ from another's.
// See compare/README.md.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { root } from '../build/load-source.ts';
import { loadBuild } from './compare/build.mjs';
import { byHandScenarios, terraformScenarios } from './compare/by-hand.mjs';
import { differences } from './compare/differences.mjs';
import { protectionScenarios } from './compare/protection.mjs';
import { fixtureScenarios, recordingScenarios } from './compare/scenarios.mjs';
import { usageFaults } from './compare/stages.mjs';
import { watchingScenarios } from './compare/watching.mjs';

const USAGE =
  'Usage: npm run compare -- [--against <checkout>] [--record <file>] [--recordings <folder>] [--ignore <key,...>] [--all] [<part of a name>...]';
const SHOWN_PER_SCENARIO = 5;

const { values, positionals: filters } = commandLine();
const given = (path) => path && resolve(process.env.INIT_CWD ?? '.', path);
const [against, recordFile] = [given(values.against), given(values.record)];
if (against !== undefined && !existsSync(join(against, 'src'))) refuse(`${against} is no checkout of infra.`);
if (values.recordings !== undefined && !existsSync(given(values.recordings)))
  refuse(`${values.recordings} does not exist.`);

const scenarios = [
  ...fixtureScenarios(),
  ...protectionScenarios(),
  ...byHandScenarios(),
  ...terraformScenarios(),
  ...watchingScenarios(),
  ...recordingScenarios(given(values.recordings) ?? join(root, '../shared')),
].filter(({ name }) => filters.length === 0 || filters.some((part) => name.includes(part)));
if (scenarios.length === 0) refuse(`No scenario's name contains ${filters.join(' or ')}.`);

const theirs = await otherRecords();
const build = await loadBuild(root);
const ignored = values.ignore?.split(',') ?? [];
const addedKeys = new Set();
let differing = 0;
for (const scenario of scenarios) {
  const record = await scenario.run(build);
  const { changed, added } = differences(theirs[scenario.name], record, ignored);
  changed.unshift(...usageFaults(record));
  for (const key of added) addedKeys.add(key);
  if (changed.length === 0) continue;
  differing += 1;
  const shown = values.all ? changed : changed.slice(0, SHOWN_PER_SCENARIO);
  const more = shown.length < changed.length ? [`and ${changed.length - shown.length} more (--all)`] : [];
  console.log([scenario.name, ...shown, ...more].join('\n  '));
}
if (addedKeys.size > 0) console.log(`Added keys: ${[...addedKeys].sort().join(', ')}`);
console.log(`${differing} of ${scenarios.length} scenarios differ.`);
process.exitCode = differing === 0 ? 0 : 1;

/** Runs the other checkout only for the scenarios that its record lacks. */
async function otherRecords() {
  const records = recordFile && existsSync(recordFile) ? JSON.parse(readFileSync(recordFile, 'utf8')) : {};
  const missing = scenarios.filter(({ name }) => !(name in records));
  if (missing.length === 0) return records;
  if (against === undefined) refuse(`${missing[0].name} is in no record. Name the other checkout with --against.`);
  const other = await loadBuild(against);
  for (const scenario of missing) records[scenario.name] = await scenario.run(other);
  if (recordFile === undefined) return records;
  writeFileSync(`${recordFile}.${process.pid}`, JSON.stringify(records));
  renameSync(`${recordFile}.${process.pid}`, recordFile);
  return records;
}

function commandLine() {
  const text = { type: 'string' };
  try {
    const options = { against: text, record: text, recordings: text, ignore: text, all: { type: 'boolean' } };
    return parseArgs({ allowPositionals: true, options });
  } catch (error) {
    return refuse(error.message);
  }
}

function refuse(reason) {
  console.error(`${reason}\n${USAGE}`);
  process.exit(2);
}
