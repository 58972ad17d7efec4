// Gives seeded inputs to the readers of test/whole-product/fuzz: npm run fuzz -- [--inputs N] [--from SEED] [--minutes M] [reader...]
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadSource, root } from '../build/load-source.ts';
import { commandLine, misused } from '../tables/inputs.mjs';

/** Each reader's share of the inputs. A log is read five times, so it gets fewer. */
const SHARES = { yaml: 4, json: 3, templates: 2, logs: 1 };
const ENTRY = `
export { tryYaml as yaml } from './test/whole-product/fuzz/yaml.ts';
export { tryJson as json } from './test/whole-product/fuzz/json.ts';
export { tryTemplate as templates } from './test/whole-product/fuzz/templates.ts';
export { tryLog as logs } from './test/whole-product/fuzz/logs.ts';
export { OpenFile } from './src/eventlog/open-file.ts';
`;
const MOST_FAILURES = 10;
const USAGE = `npm run fuzz -- [--inputs N] [--from SEED] [--minutes M] [${Object.keys(SHARES).join(' | ')}]...`;
const DEFAULTS = { inputs: 1_000_000, from: 0, minutes: 60 };

const { values, positionals } = commandLine(USAGE, { most: Infinity, options: Object.keys(DEFAULTS) });
const [inputs, from, minutes] = [wholeNumber('inputs', 1), wholeNumber('from', 0), wholeNumber('minutes', 1)];
const names = positionals.length > 0 ? positionals : Object.keys(SHARES);
for (const name of names) if (!Object.hasOwn(SHARES, name)) misused(`There is no reader "${name}".`, USAGE);

process.chdir(root);
const { OpenFile, ...readers } = await loadSource(ENTRY);
const folder = mkdtempSync(join(tmpdir(), 'infra-fuzz-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
const scratch = new OpenFile(join(folder, 'log.jsonl'), 'a+');
const deadline = performance.now() + minutes * 60_000;
const tallies = names.map((name) => ({ name, tried: 0, failed: 0 }));
const total = (key) => tallies.reduce((sum, tally) => sum + tally[key], 0);
const isOver = () => total('tried') >= inputs || total('failed') >= MOST_FAILURES || performance.now() > deadline;

// The readers take turns, so a run that ends early has tried them all.
while (!isOver())
  for (const tally of tallies)
    for (let turn = 0; turn < SHARES[tally.name] && !isOver(); turn += 1) await tryNext(tally);
scratch.close();
for (const { name, tried, failed } of tallies) console.log(`${name}: ${tried} inputs, ${failed} failed`);
const seconds = [process.uptime(), process.cpuUsage().user / 1e6].map(Math.round);
console.log(`${total('tried')} of ${inputs} inputs in ${seconds[0]} s, with ${seconds[1]} s of processor time`);
if (total('failed') > 0 || total('tried') < inputs) process.exitCode = 1;

function wholeNumber(option, least) {
  const text = values[option] ?? String(DEFAULTS[option]);
  const number = text.trim() === '' ? Number.NaN : Number(text);
  if (!Number.isSafeInteger(number) || number < least)
    misused(`--${option} takes a whole number from ${least} up, not "${text}".`, USAGE);
  return number;
}

async function tryNext(tally) {
  const seed = from + tally.tried;
  tally.tried += 1;
  try {
    await readers[tally.name](seed, scratch);
  } catch (error) {
    tally.failed += 1;
    console.log(`npm run fuzz -- ${tally.name} --inputs 1 --from ${seed}\n${error.message}\n`);
  }
}
