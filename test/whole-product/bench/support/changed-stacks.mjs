// What `--changed-from` costs before it plans anything. It is all computation, so the times are CPU times.
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { median, round, run } from './measure.mjs';
import { JOBS } from './sizes.mjs';

const [ROUNDS, STACKS] = [3, 400];
/** Nothing listens there, and no run sends a request. */
const ORIGIN = 'http://127.0.0.1:9';
const NOTE_CPU_TIME = `process.on('exit', () => {
  const { user, system } = process.cpuUsage();
  require('node:fs').writeFileSync(__dirname + '/cpu-ms', String((user + system) / 1000));
});`;

export async function changedStacks(bench) {
  if (bench.isOther) return [];
  const [whole, half] = [repository(bench, STACKS), repository(bench, STACKS / 2)];
  const jobs = [whole.select, whole.load, half.select];
  const times = jobs.map(() => []);
  for (let count = 0; count < ROUNDS; count += 1)
    for (const [index, job] of jobs.entries()) times[index].push(await job());
  const [value, loading, halved] = times.map((all) => round(median(all), 0));
  const figure = { name: `selecting among ${STACKS} stacks`, value, unit: 'ms of CPU' };
  return [
    { ...figure, ratio: round(value / loading), against: 'loading them once, for a graph', atMost: { ratio: 2.5 } },
    { ...figure, ratio: round(value / halved), against: 'half as many', atMost: { ratio: 2 } },
  ];
}

/** Only the README differs from the base, so the job compares every stack and plans none. */
function repository(bench, size) {
  const outside = mkdtempSync(join(bench.folder, 'run-'));
  const [cwd, base] = [mkdtempSync(join(outside, 'job-')), join(outside, 'base')];
  JOBS.stacks(cwd, ORIGIN, size);
  const config = JSON.parse(readFileSync(join(cwd, 'infra.yaml'), 'utf8'));
  writeFileSync(join(cwd, 'infra.yaml'), JSON.stringify({ exclusive: true, ...config }));
  cpSync(cwd, base, { recursive: true });
  writeFileSync(join(cwd, 'README.md'), 'More words.\n');
  writeFileSync(join(outside, 'event.json'), '{}');
  writeFileSync(join(outside, 'cpu.cjs'), NOTE_CPU_TIME);
  const env = {
    GITHUB_ACTIONS: 'true',
    GITHUB_API_URL: ORIGIN,
    GITHUB_REPOSITORY: 'acme/infra',
    GITHUB_TOKEN: 'bench',
    GITHUB_EVENT_PATH: join(outside, 'event.json'),
  };
  const cpuTimeOf = async (words, expected) => {
    const args = ['--require', join(outside, 'cpu.cjs'), bench.cli, ...words];
    const { stdout, stderr } = await run(args, { cwd, env });
    if (!(stdout + stderr).includes(expected)) throw new Error(`${words.join(' ')} did not print "${expected}"`);
    return Number(readFileSync(join(outside, 'cpu-ms'), 'utf8'));
  };
  return {
    select: () => cpuTimeOf(['ci', 'plan', '--all', '--', '--changed-from', base], `${size} unchanged stacks`),
    load: () => cpuTimeOf(['graph', '--all'], `stage-${size - 1}`),
  };
}
