// Replays recorded traffic of Google's APIs; see CONTRIBUTING.md.
import { readdirSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { startVitest } from 'vitest/node';

const SUBFOLDERS = ['recorded', 'recorded-more', 'transcripts'];

const { values, positionals } = commandLine();
const [given, ...prefixes] = positionals;
if (given === undefined) refuse('Name the folder of the recordings.');
const recordings = recordingsIn(resolve(process.env.INIT_CWD ?? '.', given));
if (recordings.length === 0) refuse(`${given} has no recordings (*.json, *.log).`);

await startVitest('test', [], {
  root: fileURLToPath(new URL('..', import.meta.url)),
  config: false,
  watch: false,
  include: ['test/conformance/recordings.replay.ts'],
  provide: { recordings: prefixes.length === 0 ? recordings : [...new Set(prefixes.flatMap(startingWith))] },
  testTimeout: 60_000,
  reporters: values.report === undefined ? ['dot'] : ['dot', ['json', { outputFile: values.report }]],
});

function commandLine() {
  try {
    return parseArgs({ allowPositionals: true, options: { report: { type: 'string' } } });
  } catch (error) {
    return refuse(error.message);
  }
}

function recordingsIn(folder) {
  if (!isFolder(folder)) refuse(`${folder} is not a folder.`);
  const subfolders = SUBFOLDERS.map((name) => join(folder, name)).filter(isFolder);
  return (subfolders.length > 0 ? subfolders : [folder])
    .flatMap((place) => readdirSync(place).map((name) => join(place, name)))
    .filter((path) => /\.(json|log)$/.test(path));
}

function startingWith(prefix) {
  const found = recordings.filter((path) => basename(path).startsWith(prefix));
  return found.length > 0 ? found : refuse(`No recording in ${given} starts with ${prefix}.`);
}

function isFolder(path) {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

function refuse(reason) {
  console.error(`${reason}\nUsage: npm run conformance -- <folder> [<start of a kind's name>...] [--report <file>]`);
  process.exit(2);
}
