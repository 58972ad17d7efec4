import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { round, run } from './measure.mjs';
import { organisation } from './playbooks.mjs';

const SERVICES = ['iam.googleapis.com', 'drive.googleapis.com'];
/** With two services each, a folder and its projects are 100 steps. */
const PROJECTS_PER_FOLDER = 33;
const REPORT_CPU =
  "process.on('exit', () => require('node:fs').writeFileSync('cpu.json', JSON.stringify(process.cpuUsage())));";

/** How the CPU time of a first, guarded apply grows with its steps. The embedded emulator's time is included. */
export async function apply(bench) {
  const [small, large] = [await cpuOf(bench, 1000), await cpuOf(bench, 3000)];
  return [
    { name: 'CPU of an apply of 1,000 steps', value: round(small), unit: 's' },
    {
      name: 'CPU of an apply of 3,000 steps',
      value: round(large),
      unit: 's',
      against: '1,000 steps',
      ratio: round(large / small),
      atMost: { ratio: 3.2 },
    },
  ];
}

async function cpuOf({ folder, cli }, steps) {
  const cwd = mkdtempSync(join(folder, 'apply-'));
  const folders = Array.from({ length: steps / 100 }, (_, index) => `team-${index}`);
  const playbook = organisation('http://127.0.0.1', folders, PROJECTS_PER_FOLDER, SERVICES);
  writeFileSync(join(cwd, 'org.yaml'), playbook);
  writeFileSync(join(cwd, 'cpu.cjs'), REPORT_CPU);
  const args = [
    'org.yaml',
    '--emulator',
    '--guard-org',
    /organizations\/\d+/.exec(playbook)[0],
    '--format',
    'json',
    '-q',
  ];
  const { digest } = JSON.parse((await run([cli, 'plan', ...args], { cwd })).stdout);
  const applied = await run(['--require', './cpu.cjs', cli, 'apply', ...args, '--confirm', digest], { cwd });
  const { changed, noop } = JSON.parse(applied.stdout).summary;
  if (changed + noop !== steps) throw new Error(`${changed + noop} of ${steps} steps were applied`);
  const { user, system } = JSON.parse(readFileSync(join(cwd, 'cpu.json'), 'utf8'));
  return (user + system) / 1e6;
}
