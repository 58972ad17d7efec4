// How the time of a plan grows with each size. The stand-in has no latency here, because waiting would hide the work.
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { withEmulator } from './emulated.mjs';
import { writeLog } from './fold.mjs';
import { median, round, run } from './measure.mjs';
import { JOBS, SEED } from './sizes.mjs';

const ROUNDS = 3;

/** `planned` is the count in the plan's summary that has all steps. A job with `none` is applied first. */
const MEMBERS = { what: 'existing members of one group', job: JOBS.members, planned: 'none', size: 3000 };
const NEW_CHAIN = { what: 'new stacks in a chain', job: JOBS.chain, planned: 'create', size: 200 };
const CHAIN = { ...NEW_CHAIN, what: 'unchanged stacks in a chain', planned: 'none' };

/** Each size is large enough that starting the program is a small part of the time. */
const SIZES = [
  { what: 'steps, offline', job: JOBS.steps, planned: 'unknown', size: 20_000, flags: ['--offline'] },
  { what: 'unchanged stacks that need one stack', job: JOBS.stacks, planned: 'none', size: 400 },
  NEW_CHAIN,
  CHAIN,
  MEMBERS,
  // Google allows 1,500 in a policy.
  { what: 'existing grants of one policy', job: JOBS.grants, planned: 'none', size: 1400 },
  { what: 'existing records of one zone', job: JOBS.records, planned: 'none', size: 3000 },
  { what: 'existing objects of one bucket', job: JOBS.objects, planned: 'none', size: 3000 },
  { what: 'rows in the log, for ten steps', job: longLog, planned: 'unknown', size: 200_000, flags: ['--offline'] },
];

export function tenfold(bench) {
  return figuresOf(bench, [MEMBERS, NEW_CHAIN, CHAIN], { divisor: 10, against: 'a tenth as many', limit: 12 });
}

/** A missed target is a size whose time grows faster than it does. */
export function doubling(bench) {
  return figuresOf(bench, SIZES, { divisor: 2, against: 'half as many', limit: 2 });
}

async function figuresOf(bench, sizes, { divisor, against, limit }) {
  const figures = [];
  for (const one of bench.isOther ? [] : sizes) {
    const [base, value] = await withPlan(bench, { ...one, size: one.size / divisor }, (small) =>
      withPlan(bench, one, (large) => alternate(small, large)),
    );
    const name = `plan of ${one.size.toLocaleString('en')} ${one.what}`;
    figures.push({ name, value, unit: 'ms', ratio: round(value / base), against, atMost: { ratio: limit } });
  }
  return figures;
}

async function alternate(...plans) {
  const times = plans.map(() => []);
  for (let count = 0; count < ROUNDS; count += 1)
    for (const [index, plan] of plans.entries()) times[index].push((await plan()).ms);
  return times.map((all) => round(median(all), 0));
}

/** Sets the job up in a cloud of its own, and gives `body` the function that plans it. */
function withPlan(bench, { job, size, planned, flags = [] }, body) {
  const cwd = mkdtempSync(join(bench.folder, 'run-'));
  return withEmulator({ folder: cwd }, SEED, 0, async ({ origin, env }) => {
    const selection = [await job(cwd, origin, size)].flat();
    const infra = async (...words) => {
      // No run finds the log's checkpoint of an earlier one.
      const options = { cwd, env: { ...env, XDG_CACHE_HOME: mkdtempSync(join(cwd, '.cache-')) } };
      const { ms, stdout } = await run([bench.cli, ...words, '--format', 'json', '-q'], options);
      return { ms, ...JSON.parse(stdout) };
    };
    if (planned === 'none') await infra('apply', '--confirm', (await infra('plan', ...selection)).digest);
    return body(async () => {
      const plan = await infra('plan', ...selection, ...flags);
      if (plan.summary[planned] !== plan.steps.length || plan.deferred?.length > 0)
        throw new Error(`the plan has ${JSON.stringify(plan.summary)}`);
      return plan;
    });
  });
}

async function longLog(cwd, origin, rows) {
  await writeLog(join(cwd, 'log.jsonl'), rows);
  return [JOBS.steps(cwd, origin, 10), '--eventlog', 'log.jsonl'];
}
