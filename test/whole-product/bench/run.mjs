// npm run bench: measures the built CLI against what the machine can do, and writes results.json beside this file.
// Name suites to run only those: npm run bench -- start-up plans
// A suite returns figures with their targets: see support/report.mjs.
// Compare with another built checkout or a commit, in alternating runs: npm run bench -- --against ../infra-before
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { apply } from './support/apply.mjs';
import { archive } from './support/archive.mjs';
import { authoritative } from './support/authoritative.mjs';
import { baselines } from './support/baselines.mjs';
import { bindings } from './support/bindings.mjs';
import { changedStacks } from './support/changed-stacks.mjs';
import { coldJob } from './support/cold-job.mjs';
import { dailyTen, dailyThousand } from './support/daily.mjs';
import { dataFile } from './support/data-file.mjs';
import { fileset } from './support/fileset.mjs';
import { fold, history } from './support/fold.mjs';
import { genericStep } from './support/generic-step.mjs';
import { doubling, tenfold } from './support/growth.mjs';
import { livePlan } from './support/live-plan.mjs';
import { manyResources } from './support/many-resources.mjs';
import { modules } from './support/modules.mjs';
import { largePlan, mediumPlan, plans, readOnlyPlan, smallPlan, validate } from './support/plans.mjs';
import { policies } from './support/policies.mjs';
import { realStacks } from './support/real-stacks.mjs';
import { references } from './support/references.mjs';
import { rename } from './support/rename.mjs';
import { judge, linesOf, summaryOf } from './support/report.mjs';
import { sharedLog } from './support/shared-log.mjs';
import { shortForm } from './support/short-form.mjs';
import { slowApply } from './support/slow-apply.mjs';
import { startUp } from './support/start-up.mjs';
import { manyStates } from './support/states.mjs';
import { team } from './support/team.mjs';
import {
  createThreeHundred,
  rateLimited,
  readThreeHundred,
  twentyStacks,
  twentyStates,
} from './support/ten-projects.mjs';
import { terraform, terraformFolders, terraformService } from './support/terraform.mjs';
import { uses } from './support/uses.mjs';
import { watching } from './support/watching.mjs';
import { yandex } from './support/yandex.mjs';

/** The suites of `npm run bench -- main`. Together they take about ten minutes with `--against`. */
const MAIN_SUITES = {
  'real-stacks': realStacks,
  'live-plan': livePlan,
  'large-plan': largePlan,
  'read-300': readThreeHundred,
  tenfold,
  'twenty-stacks': twentyStacks,
  'create-300': createThreeHundred,
  'rate-limit': rateLimited,
  'small-plan': smallPlan,
};

const SUITES = {
  ...MAIN_SUITES,
  'read-only': readOnlyPlan,
  'medium-plan': mediumPlan,
  'daily-10': dailyTen,
  'daily-1000': dailyThousand,
  team,
  'cold-job': coldJob,
  doubling,
  'changed-stacks': changedStacks,
  terraform,
  'terraform-folders': terraformFolders,
  'terraform-service': terraformService,
  'twenty-states': twentyStates,
  'many-states': manyStates,
  'start-up': startUp,
  'data-file': dataFile,
  'many-resources': manyResources,
  fileset,
  archive,
  rename,
  uses,
  'slow-apply': slowApply,
  watching,
  yandex,
  baselines,
  modules,
  policies,
  'shared-log': sharedLog,
  plans,
  'short-form': shortForm,
  references,
  'generic-step': genericStep,
  bindings,
  authoritative,
  apply,
  fold,
  history,
  validate,
};

const here = fileURLToPath(new URL('.', import.meta.url));
const root = join(here, '../../..');
const { values, positionals } = parseArgs({ options: { against: { type: 'string' } }, allowPositionals: true });
const wanted = positionals.flatMap((name) => (name === 'main' ? Object.keys(MAIN_SUITES) : name));
const unknown = wanted.filter((name) => !(name in SUITES));
if (unknown.length > 0) {
  console.error(`no such suite: ${unknown.join(', ')}; there are main, ${Object.keys(SUITES).join(', ')}`);
  process.exit(3);
}

const folder = mkdtempSync(join(tmpdir(), 'infra-bench-'));
const figures = [];
try {
  const against = values.against === undefined ? null : checkoutOf(values.against);
  for (const [name, suite] of Object.entries(SUITES)) {
    if (wanted.length > 0 && !wanted.includes(name)) continue;
    console.error(`${name} ...`);
    const [own, other] = await Promise.all([
      suite(benchOf(root, against ?? root)),
      against === null ? [] : suite({ ...benchOf(against, against), isOther: true }).catch(reportUnmeasured),
    ]);
    for (const [index, figure] of own.entries()) {
      const judged = judge({ suite: name, ...figure }, other[index]);
      figures.push(judged);
      console.log(linesOf(judged).join('\n'));
    }
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
console.log(summaryOf(figures));
const machine = { node: process.version, cores: cpus().length, arch: process.arch };
writeFileSync(join(here, 'results.json'), `${JSON.stringify({ machine, figures }, null, 2)}\n`);

/**
 * A suite returns no figures for the other checkout if it has no use for them. Both take the example playbooks of
 * `baseline`, because an older release can't read a newer form.
 */
function benchOf(checkout, baseline) {
  const cli = join(checkout, 'bin/infra.js');
  return { checkout, isOther: false, cli, baseline, folder: mkdtempSync(join(folder, 'suite-')) };
}

/** A folder as it is, or a commit, which `npm ci` builds. */
function checkoutOf(name) {
  if (existsSync(name)) return resolve(name);
  const [checkout, archive] = [mkdtempSync(join(folder, 'checkout-')), join(folder, 'checkout.tar')];
  console.error(`building ${name} ...`);
  execFileSync('git', ['archive', '--output', archive, name], { cwd: root });
  execFileSync('tar', ['-xf', archive, '-C', checkout]);
  execFileSync('npm', ['ci'], { cwd: checkout });
  return checkout;
}

/** An older checkout may lack the feature that a suite measures. */
function reportUnmeasured(error) {
  console.error(`${values.against} can't run this suite: ${error.message.split('\n')[0]}`);
  return [];
}
