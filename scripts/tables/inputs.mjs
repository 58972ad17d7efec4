// Checks what a script is given, so that bad input ends it with one error before it has written anything.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

export function refuse(reason) {
  console.error(reason);
  process.exit(3);
}

export function misused(reason, usage) {
  refuse(`${reason}\nUsage: ${usage}`);
}

/** Takes from `least` to `most` arguments, and the `options`, each of which has a value. */
export function commandLine(usage, { least = 0, most = least, options = [] }) {
  const known = Object.fromEntries(options.map((name) => [name, { type: 'string' }]));
  let parsed;
  try {
    parsed = parseArgs({ allowPositionals: true, options: { ...known, help: { type: 'boolean', short: 'h' } } });
  } catch (error) {
    misused(error.message.replace(/ To specify a positional.*/, ''), usage);
  }
  const { values, positionals } = parsed;
  if (values.help) {
    console.log(`Usage: ${usage}`);
    process.exit(0);
  }
  if (positionals.length < least) misused('An argument is missing.', usage);
  if (positionals.length > most) misused(`${positionals[most]} is one argument too many.`, usage);
  if ([...positionals, ...Object.values(values)].includes('')) misused('An argument is empty.', usage);
  return parsed;
}

/** The sorted names in `folder` that fit `pattern`, of which there must be some. `wanted` says what to name instead. */
export function namesIn(folder, pattern, wanted, { recursive = false } = {}) {
  if (!existsSync(folder) || !statSync(folder).isDirectory()) refuse(`${folder} is not a folder. Name ${wanted}.`);
  const names = readdirSync(folder, { recursive }).filter((name) => pattern.test(name));
  if (names.length === 0) refuse(`${folder} has none of the files that are needed. Name ${wanted}.`);
  return names.sort();
}

/** The content of a JSON file, which `fits` must accept. `wanted` says what to name instead. */
export function jsonIn(file, fits, wanted) {
  let json;
  try {
    json = JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    refuse(`${file} can't be read as JSON (${error.code ?? 'bad syntax'}). Name ${wanted}.`);
  }
  if (json === null || !fits(json)) refuse(`${file} has other JSON than is needed. Name ${wanted}.`);
  return json;
}

/** No release of a source takes away half of a table, but an incomplete copy of it does. */
export function refuseLoss(table, before, after) {
  if (after > 0 && after >= before / 2) return;
  refuse(
    `${table} would have ${after} entries instead of ${before}, so nothing was written. Name a complete copy of its source.`,
  );
}

/** `refuseLoss` for a JSON file. `partOf` gives the object that has its entries. */
export function refuseLossIn(url, next, partOf = (table) => table) {
  const sizeOf = (table) => Object.keys(partOf(table) ?? {}).length;
  refuseLoss(fileURLToPath(url), existsSync(url) ? sizeOf(JSON.parse(readFileSync(url, 'utf8'))) : 0, sizeOf(next));
}
