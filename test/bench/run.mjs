// npm run bench: measures the built CLI against what the machine can do, and writes results.json beside this file.
// Name suites to run only those: npm run bench -- start-up plans
// Compare with another built checkout, in alternating runs: npm run bench -- --against ../infra-0.1.0
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { apply } from './support/apply.mjs';
import { bindings } from './support/bindings.mjs';
import { fold } from './support/fold.mjs';
import { genericStep } from './support/generic-step.mjs';
import { livePlan } from './support/live-plan.mjs';
import { modules } from './support/modules.mjs';
import { plans } from './support/plans.mjs';
import { sharedLog } from './support/shared-log.mjs';
import { startUp } from './support/start-up.mjs';

const SUITES = {
  'start-up': startUp,
  plans,
  modules,
  'generic-step': genericStep,
  'live-plan': livePlan,
  bindings,
  apply,
  fold,
  'shared-log': sharedLog,
};

const here = fileURLToPath(new URL('.', import.meta.url));
const { values, positionals: wanted } = parseArgs({ options: { against: { type: 'string' } }, allowPositionals: true });
const unknown = wanted.filter((name) => !(name in SUITES));
if (unknown.length > 0) {
  console.error(`no such suite: ${unknown.join(', ')}; there are ${Object.keys(SUITES).join(', ')}`);
  process.exit(3);
}

const folder = mkdtempSync(join(tmpdir(), 'infra-bench-'));
const figures = [];
try {
  for (const [name, suite] of Object.entries(SUITES)) {
    if (wanted.length > 0 && !wanted.includes(name)) continue;
    console.error(`${name} ...`);
    const [own, other] = await Promise.all([
      suite(benchOf(join(here, '../..'))),
      values.against === undefined ? [] : suite(benchOf(resolve(values.against))).catch(reportUnmeasured),
    ]);
    for (const [index, figure] of own.entries()) {
      figures.push({ suite: name, ...figure });
      console.log(lineOf(name, figure));
      if (other[index] !== undefined) console.log(comparisonOf(figure, other[index]));
    }
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
const machine = { node: process.version, cores: cpus().length, arch: process.arch };
writeFileSync(join(here, 'results.json'), `${JSON.stringify({ machine, figures }, null, 2)}\n`);

function benchOf(checkout) {
  return { checkout, cli: join(checkout, 'bin/infra.js'), folder: mkdtempSync(join(folder, 'suite-')) };
}

/** An older checkout may lack the feature that a suite measures. */
function reportUnmeasured(error) {
  console.error(`${values.against} can't run this suite: ${error.message.split('\n')[0]}`);
  return [];
}

function comparisonOf(own, { value, unit, note }) {
  return `  ${(own.value / value).toFixed(2)} x the other checkout's ${value} ${unit}${note === undefined ? '' : `; ${note}`}`;
}

function lineOf(suite, { name, value, unit, against, ratio, target, note }) {
  const compared = ratio === undefined ? '' : `, ${ratio} x ${against}`;
  const aim = target === undefined ? '' : ` (target ${target})`;
  return `${suite}: ${name}: ${value} ${unit}${compared}${aim}${note === undefined ? '' : `; ${note}`}`;
}
