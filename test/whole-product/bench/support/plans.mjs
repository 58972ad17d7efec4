import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { compare, median, peakOfAll, round, run } from './measure.mjs';
import { looped, writtenOut } from './playbooks.mjs';
import { NO_SLOWER } from './report.mjs';

const SIZES = [100, 1000, 10_000];
/** Short runs vary the most, and are cheap to repeat. */
const ROUNDS = { 10: 101, 100: 51, 1000: 9, 10000: 5 };
/** Root may write anywhere, so it runs the read-only installation as this user. */
const NOBODY = 65_534;

/** The time of a short command, which is mostly that of loading the program. */
export async function smallPlan({ folder, cli }) {
  return [await planOfTen('offline plan of ten steps', cli, { cwd: folder })];
}

/** The same from a new installation that the user can't write to. */
export async function readOnlyPlan({ checkout }) {
  // Not below the suite's folder, which another user can't enter.
  const root = mkdtempSync(join(tmpdir(), 'infra-bench-'));
  const [installed, home, cwd] = ['infra', 'home', 'project'].map((name) => join(root, name));
  try {
    for (const folder of [installed, home, cwd]) mkdirSync(folder, { mode: 0o755 });
    const filter = (path) => path !== join(checkout, 'dist/cache');
    for (const name of ['bin', 'dist'])
      cpSync(join(checkout, name), join(installed, name), { recursive: true, filter });
    execFileSync('chmod', ['-R', 'a-w', installed]);
    const uid = process.getuid() === 0 ? NOBODY : undefined;
    if (uid !== undefined) execFileSync('chown', ['-R', String(uid), root]);
    const env = { HOME: home, XDG_CACHE_HOME: '', XDG_CONFIG_HOME: '', CI: '' };
    const name = 'offline plan of ten steps, from a read-only installation';
    return [await planOfTen(name, join(installed, 'bin/infra.js'), { cwd, env, uid })];
  } finally {
    execFileSync('chmod', ['-R', 'u+w', root]);
    rmSync(root, { recursive: true });
  }
}

async function planOfTen(name, cli, options) {
  writeFileSync(join(options.cwd, 'ten.yaml'), writtenOut(10));
  const times = [];
  while (times.length < ROUNDS[10])
    times.push((await run([cli, 'plan', 'ten.yaml', '--offline', '--no-save'], options)).ms);
  return { name, value: round(median(times), 1), unit: 'ms', atMost: NO_SLOWER };
}

export async function validate({ folder, cli }) {
  writeFileSync(join(folder, 'ten.yaml'), writtenOut(10));
  const figure = await compare([cli, 'validate', 'ten.yaml'], ['-e', '0'], ROUNDS[10], { cwd: folder });
  return [{ name: 'validate of ten steps', unit: 'ms', against: 'node -e 0', atMost: { ratio: 3 }, ...figure }];
}

export async function mediumPlan(bench) {
  return [{ ...(await planOf(bench, 'written out', writtenOut, 1000)), atMost: NO_SLOWER }];
}

export async function largePlan(bench) {
  return [{ ...(await planOf(bench, 'written out', writtenOut, 10_000)), atMost: { ...NO_SLOWER, memory: 300 } }];
}

/** How the time of an offline plan grows with its steps. */
export async function plans(bench) {
  const figures = [];
  for (const [kind, make] of Object.entries({ 'written out': writtenOut, looped })) {
    let before = null;
    for (const size of SIZES) {
      const figure = await planOf(bench, kind, make, size);
      const note =
        before && `${round(figure.value / before.value / (size / before.size))} x linear from ${before.size}`;
      before = { value: figure.value, size };
      figures.push({ ...figure, note, atMost: NO_SLOWER });
    }
  }
  return figures;
}

async function planOf({ folder, cli }, kind, make, size) {
  const file = join(folder, `${kind.replace(' ', '-')}-${size}.yaml`);
  writeFileSync(file, make(size));
  const runs = [];
  for (let index = 0; index < ROUNDS[size]; index += 1)
    runs.push(await run([cli, 'plan', file, '--offline', '--no-save', '--format', 'json', '-q'], { cwd: folder }));
  const value = round(median(runs.map(({ ms }) => ms)), 0);
  return { name: `offline plan, ${kind}, ${size} steps`, value, unit: 'ms', memory: peakOfAll(runs) };
}
