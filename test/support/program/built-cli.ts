import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, renameSync, rmdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { isDistFresh } from '../../../scripts/build/fresh-build.ts';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const PREFIX = 'infra-safety-build-';
const BUILD_MS = 180_000;
const DIST = join(ROOT, 'dist');

/** The entry of this test run's own copy of the program, since dist/ may be rebuilt meanwhile. */
export async function builtCli(): Promise<string> {
  // All workers of a run have the same parent.
  const folder = join(tmpdir(), `${PREFIX}${process.ppid}`);
  const entry = join(folder, 'dist/entry.cjs');
  const deadline = Date.now() + BUILD_MS;
  while (!existsSync(entry)) {
    if (Date.now() > deadline) throw new Error(`no build in ${folder}`);
    if (!takeLock(folder)) await pause(50);
    else {
      try {
        if (!existsSync(entry)) build(join(folder, 'dist'));
      } finally {
        rmdirSync(join(folder, 'lock'));
      }
    }
  }
  return entry;
}

/** A filter for a copy of dist/. The cache is large, and other tests may be writing it. */
export function isNoCodeCache(path: string): boolean {
  return !path.endsWith(join('dist', 'cache'));
}

function build(folder: string): void {
  removeOldBuilds();
  // The other files that the package ships. They come first: other workers start as soon as the entry exists.
  for (const name of ['package.json', 'fixtures', 'src', 'action.yml'])
    symlinkSync(join(ROOT, name), join(dirname(folder), name));
  if (isDistFresh(ROOT) && copyDist(folder)) return;
  const result = spawnSync(process.execPath, [join(ROOT, 'scripts/build/build.ts'), '--out', folder], {
    encoding: 'utf8',
  });
  if (result.status !== 0) throw new Error(`the build failed:\n${result.stderr}`);
}

/** False if dist/ was replaced meanwhile. */
function copyDist(folder: string): boolean {
  try {
    cpSync(DIST, `${folder}.copy`, { recursive: true, filter: isNoCodeCache });
    renameSync(`${folder}.copy`, folder);
    return true;
  } catch {
    return false;
  }
}

function takeLock(folder: string): boolean {
  try {
    mkdirSync(folder, { recursive: true });
    mkdirSync(join(folder, 'lock'));
    return true;
  } catch {
    return false;
  }
}

/** Removes the builds of earlier test runs. */
function removeOldBuilds(): void {
  for (const name of readdirSync(tmpdir()).filter((entry) => entry.startsWith(PREFIX))) {
    const pid = Number(name.slice(PREFIX.length));
    if (!isAlive(pid)) rmSync(join(tmpdir(), name), { recursive: true, force: true });
  }
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return !(error instanceof Error && 'code' in error && error.code === 'ESRCH');
  }
}
