// Lists each default of a shipped module, and each example of the manual, that expires within six months.
// It fails if one has expired already.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { loadSource, root } from '../build/load-source.ts';
import { commandLine } from '../tables/inputs.mjs';

const { dayAt, sixMonthsAfter, EXTENDED_SUPPORT, RETIREMENTS, RUNTIME_DAYS } = await loadSource(`
export { dayAt, sixMonthsAfter } from './src/core/expiry.ts';
export { RUNTIME_DAYS } from './src/emulator/google/store/services/catalogues.ts';
export { EXTENDED_SUPPORT } from './src/providers/google/services/sqladmin/version-days.ts';
export { RETIREMENTS } from './src/providers/yandex/inputs/version-days.ts';
`);

/** The end of the long-term support, from Debian's package distro-info-data. */
const IMAGE_DAYS = {
  'debian-11': '2026-08-31',
  'debian-12': '2028-06-30',
  'debian-13': '2030-06-30',
  'ubuntu-2204': '2027-06-01',
  'ubuntu-2404': '2029-05-31',
};

/**
 * `finds` captures a value in a line. With `after`, it counts only if the last action or module that the text has named
 * matches that. `dayOf` is undefined for a value without a known day.
 */
const RULES = [
  { finds: /\bdatabaseVersion: "?(\w+)/g, ...EXTENDED_SUPPORT },
  {
    after: /^infra\/postgres$/,
    finds: /\bversion: "?(\d+)/g,
    dayOf: (major) => EXTENDED_SUPPORT.dayOf(`POSTGRES_${major}`),
    consequence: (major) => EXTENDED_SUPPORT.consequence(`POSTGRES_${major}`),
  },
  {
    after: /^yandex\.postgresql\.cluster|^infra\/yandex-postgres$/,
    finds: /\bversion: "?(\d+)/g,
    ...RETIREMENTS.get('postgresql_cluster'),
  },
  {
    after: /^google\.cloudfunctions\./,
    finds: /\bruntime: "?(\w+)/g,
    dayOf: (runtime) => RUNTIME_DAYS[runtime]?.[0],
    consequence: (runtime) => `Google deprecates ${runtime}`,
  },
  {
    after: /^yandex\.serverless\.function/,
    finds: /\bruntime: "?(\w+)/g,
    dayOf: () => undefined,
    consequence: (runtime) => `Yandex retires ${runtime}`,
  },
  {
    finds: /(?:\bimage_family: "?|\/images\/family\/)([a-z]+-\d+)/g,
    dayOf: (family) => IMAGE_DAYS[family],
    consequence: (family) => `the support of ${family} ends`,
  },
  { finds: /\b(cr\.yandex)\//g, dayOf: () => '2026-12-15', consequence: () => 'Container Registry is closed' },
  {
    finds: /\b(yandex\.logging\.group)\b/g,
    dayOf: () => '2027-06-30',
    consequence: () => 'Cloud Logging closes, on this day at the latest',
  },
];

const SUBJECT = /\b(?:google|yandex)\.\w+\.[\w.]+|\binfra\/[a-z][\w-]+/;
const MODULES = 'src/playbook/modules/shipped';
const EXAMPLES_OF_EXPLAIN = ['google', 'yandex'].map((cloud) => `src/providers/${cloud}/describe/examples.yaml`);

const [today = dayAt(Date.now())] = commandLine('npm run check:expiring -- [<YYYY-MM-DD>]', { most: 1 }).positionals;
const horizon = sixMonthsAfter(today);
const filesIn = (folder, ending) =>
  readdirSync(join(root, folder), { recursive: true })
    .filter((name) => name.endsWith(ending))
    .sort()
    .map((name) => `${folder}/${name}`);
const read = (file) => readFileSync(join(root, file), 'utf8');

const values = [
  ...filesIn(MODULES, '.yaml').flatMap((file) => valuesIn(file, withDefaults(read(file)))),
  ...EXAMPLES_OF_EXPLAIN.flatMap((file) => valuesIn(file, read(file))),
  ...['README.md', ...filesIn('docs', '.md')].flatMap((file) => valuesIn(file, examplesOf(read(file)))),
];
const soon = values.filter(({ day }) => day !== undefined && day <= horizon).sort((a, b) => a.day.localeCompare(b.day));
const undated = values.filter(({ day }) => day === undefined);
const expired = soon.filter(({ day }) => day <= today);
for (const { day, place, words } of soon) console.log(`${day}  ${place}: ${words}`);
for (const { place, words } of undated) console.log(`Not checked: ${place}: no day is known on which ${words}`);
const counts = `${soon.length} expire by ${horizon}, of which ${expired.length} have expired`;
console.log(`Of ${values.length - undated.length} dated values, ${counts}.`);
if (expired.length > 0) process.exitCode = 1;

function valuesIn(file, text) {
  let subject = '';
  return text.split('\n').flatMap((line, at) => {
    subject = SUBJECT.exec(line)?.[0] ?? subject;
    return RULES.filter(({ after }) => after?.test(subject) ?? true).flatMap(({ finds, dayOf, consequence }) =>
      Array.from(line.matchAll(finds), ([, value]) => ({
        place: `${file}:${at + 1}`,
        day: dayOf(value),
        words: consequence(value),
      })),
    );
  });
}

/** Writes each input's default where the module uses that input. */
function withDefaults(module) {
  const { inputs } = parse(module);
  return module.replace(/\{\{ workload\.(\w+) \}\}/g, (template, name) => {
    const value = inputs[name]?.default;
    return typeof value === 'string' || typeof value === 'number' ? value : template;
  });
}

/** Empties the lines of prose. An example stands in a block of code, or as `key: value` in a table. */
function examplesOf(page) {
  let isCode = false;
  const lines = page.split('\n').map((line) => {
    if (/^\s*```/.test(line)) isCode = !isCode;
    return isCode || /^\|.*`\w+: /.test(line) ? line : '';
  });
  return lines.join('\n');
}
