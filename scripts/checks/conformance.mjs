// Plans an edit of each field in the provider's facts, and an empty value for each field of the API tables. Replays
// recorded traffic of Google's APIs, checks yc's command lines, loads Google's policies, and measures drift's verdicts
// and the warnings of values. See test/whole-product/conformance/README.md.
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { startVitest } from 'vitest/node';

const SUBFOLDERS = ['recorded', 'recorded-more', 'transcripts'];
const PARTS = ['facts', 'empty', 'yc', 'policies', 'verdicts', 'refusals', 'accepted', 'yandex-states', 'prices'];

const { values, positionals } = commandLine();
const [given, ...prefixes] = positionals;
const root = resolve(process.env.INIT_CWD ?? '.', given ?? '.');
// The provider's facts need no recordings.
const recordings = given === undefined ? [] : recordingsIn(root);
if (given !== undefined && recordings.length === 0) refuse(`${given} has no recordings (*.json, *.log).`);
const checksAll = given !== undefined && prefixes.length === 0;
const checksFacts = prefixes.length === 0 || prefixes.includes('facts');
const checksEmpty = prefixes.length === 0 || prefixes.includes('empty');
const ycReference = join(root, 'reference/examples/yc-commands.json');
const policies = join(root, 'policies');
const verdicts = join(root, 'verdicts/run.mjs');
const refusals = join(root, 'refusals/run.mjs');
const yandexStates = join(root, 'yandex-states/run.mjs');
const prices = { measure: join(root, 'prices/run.mjs'), worlds: join(root, 'recorded-real/worlds') };
const google = prefixes.filter((prefix) => !PARTS.includes(prefix));
const chosen = checksAll ? recordings : [...new Set(google.flatMap(startingWith))];
const services = values.service ?? [];
const isChecked = {
  'provider-facts': checksFacts,
  'empty-values': checksEmpty,
  recordings: chosen.length > 0,
  policies: checksOptional('policies', policies),
  'policy-defaults': checksOptional('policies', policies),
  'yc-commands': checksOptional('yc', ycReference),
  verdicts: checksOptional('verdicts', verdicts),
  refusals: checksOptional('refusals', refusals),
  'accepted-values': checksOptional('accepted', join(root, 'twin/recordings')),
  'yandex-states': checksOptional('yandex-states', yandexStates),
  prices: checksOptional('prices', prices.measure),
};

await startVitest('test', [], {
  root: fileURLToPath(new URL('../..', import.meta.url)),
  config: 'test/whole-product/conformance/vitest.config.ts',
  watch: false,
  include: Object.keys(isChecked)
    .filter((name) => isChecked[name])
    .map((name) => `test/whole-product/conformance/${name}.replay.ts`),
  provide: {
    facts: { recordings, services },
    services,
    recordings: chosen,
    policies,
    ycReference,
    verdicts,
    refusals,
    yandexStates,
    prices,
    accepted: { root, recordings },
  },
  reporters: values.report === undefined ? ['dot'] : ['dot', ['json', { outputFile: values.report }]],
});

function commandLine() {
  try {
    const options = { report: { type: 'string' }, service: { type: 'string', multiple: true } };
    return parseArgs({ allowPositionals: true, options });
  } catch (error) {
    return refuse(error.message);
  }
}

/** A run of everything does without a part that the folder lacks. */
function checksOptional(word, path) {
  if (!prefixes.includes(word)) return checksAll && existsSync(path);
  return existsSync(path) || refuse(`There is no ${path}.`);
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
  console.error(
    `${reason}\nUsage: npm run conformance -- [<folder> [${PARTS.join(' | ')} | <start of a kind's name>...]] [--service <name>] [--report <file>]`,
  );
  process.exit(2);
}
