// Finds `yc`, and refuses one that somebody else may have planted.
import { realpath, stat } from 'node:fs/promises';
import { dirname, join, resolve, sep } from 'node:path';
import { isInsideUntrusted } from '../../core/file-paths.ts';
import { executablesAmong, placesOnPath } from '../../eventlog/file/executables.ts';
import { repositoryOf } from '../../eventlog/file/git.ts';
import { type ResolvedExecutable, unusable } from '../../providers/yandex/yc/executable.ts';

export interface ExecutableRequest {
  /** `--yc` or INFRA_YC; null searches PATH. */
  readonly given: string | null;
  readonly path: string | undefined;
  readonly cwd: string;
  /** Folders that others may have filled, such as the playbook's. The current folder always counts. */
  readonly untrusted: readonly string[];
}

/** Where Yandex's installer puts it. */
const BELOW_HOME = join(sep, 'yandex-cloud', 'bin', 'yc');
const OTHERS_WRITE = 0o002;
const STICKY = 0o1000;

/** Finds the real path of `yc`. An untrusted one is refused, not skipped, because a shell would run it too. */
export async function resolveExecutable(request: ExecutableRequest): Promise<ResolvedExecutable> {
  const { given, cwd } = request;
  // An empty or relative entry of PATH means the current folder, where a match is refused below.
  const places = given === null ? placesOnPath('yc', request.path) : [given];
  const { value: found } = await executablesAmong(places.map((place) => resolve(cwd, place))).next();
  if (found === undefined) {
    const detail =
      given === null ? 'There is no yc in PATH.' : `There is no executable file at ${JSON.stringify(given)}.`;
    const hint = 'Install the Yandex Cloud CLI, or name it with --yc PATH (INFRA_YC).';
    return { ...unusable('UNAVAILABLE', detail, hint), isStated: given !== null };
  }
  const inside = await insideUntrusted(request, found.path, found.real);
  const why = inside ?? (await writableByOthers(found.real));
  if (why === null) return { kind: 'found', path: found.real };
  const detail = `The yc at ${JSON.stringify(found.path)} is not run: ${why}.`;
  const nameAnother = 'name another one with --yc PATH (INFRA_YC).';
  if (inside === null || !found.real.endsWith(BELOW_HOME))
    return unusable('UNSAFE_PATH', detail, `Install yc elsewhere, or ${nameAnother}`);
  // An entry of a drift report has no hint, so the remedy is in the detail.
  const remedy = 'Start infra in another folder, and keep your playbooks there.';
  return unusable('UNSAFE_PATH', `${remedy} ${detail}`, `If you did not install this yc, ${nameAnother}`);
}

async function insideUntrusted(request: ExecutableRequest, found: string, real: string): Promise<string | null> {
  for (const folder of [request.cwd, ...request.untrusted]) {
    const own = await realpath(folder).catch(() => folder);
    const repository = repositoryOf(own);
    for (const path of [found, real]) {
      if (isInsideUntrusted(path, own) || isInsideUntrusted(path, folder)) return `it is inside ${folder}`;
      if (repository !== null && isInsideUntrusted(path, repository))
        return `it is inside the repository ${repository}`;
    }
  }
  return null;
}

/** Says why any user could have planted or replaced the file, or null. */
async function writableByOthers(real: string): Promise<string | null> {
  if (((await stat(real)).mode & OTHERS_WRITE) !== 0) return 'anyone may write to it';
  for (let folder = dirname(real), isNearest = true; ; folder = dirname(folder), isNearest = false) {
    const { mode } = await stat(folder);
    // In a sticky folder others can add files, but not replace them.
    if ((mode & OTHERS_WRITE) !== 0 && (isNearest || (mode & STICKY) === 0)) return `anyone may write to ${folder}`;
    if (folder === dirname(folder)) return null;
  }
}
