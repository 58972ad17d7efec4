import { constants } from 'node:fs';
import { access, realpath, stat } from 'node:fs/promises';
import { delimiter, dirname, isAbsolute, join, resolve, sep } from 'node:path';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { CommandResult, type CommandRunner } from '../../command-runner.ts';

export interface ExecutableRequest {
  /** `--yc` or INFRA_YC; null searches PATH. */
  readonly given: string | null;
  readonly path: string | undefined;
  readonly cwd: string;
  /** Folders that others may have filled, such as the playbook's. The current folder always counts. */
  readonly untrusted: readonly string[];
}

export type ResolvedExecutable =
  | { readonly kind: 'found'; readonly path: string }
  | { readonly kind: 'unusable'; readonly why: Diagnostic; readonly isStated?: boolean };

const NAME = 'yc';
const OTHERS_WRITE = 0o002;
const STICKY = 0o1000;

/** Finds the real path of `yc`. An untrusted one is refused, not skipped, because a shell would run it too. */
export async function resolveExecutable(request: ExecutableRequest): Promise<ResolvedExecutable> {
  const found = request.given === null ? await searchPath(request) : await givenPath(request, request.given);
  if (found === null) return missing(request);
  const real = await realpath(found).catch(() => null);
  if (real === null) return missing(request);
  const why = (await insideUntrusted(request, found, real)) ?? (await writableByOthers(real));
  return why === null ? { kind: 'found', path: real } : unsafeExecutable(found, why);
}

async function givenPath({ cwd }: ExecutableRequest, given: string): Promise<string | null> {
  const path = resolve(cwd, given);
  return (await isExecutable(path)) ? path : null;
}

async function searchPath({ path, cwd }: ExecutableRequest): Promise<string | null> {
  for (const folder of (path ?? '').split(delimiter)) {
    // An empty or relative entry means the current folder, where a match is refused later.
    const candidate = isAbsolute(folder) ? join(folder, NAME) : resolve(cwd, folder, NAME);
    if (await isExecutable(candidate)) return candidate;
  }
  return null;
}

async function isExecutable(path: string): Promise<boolean> {
  const info = await stat(path).catch(() => null);
  if (info?.isFile() !== true) return false;
  return await access(path, constants.X_OK).then(
    () => true,
    () => false,
  );
}

async function insideUntrusted(request: ExecutableRequest, found: string, real: string): Promise<string | null> {
  const folders = [request.cwd, ...request.untrusted];
  for (const folder of folders) {
    const own = await realpath(folder).catch(() => folder);
    const repository = await repositoryOf(own);
    for (const path of [found, real]) {
      if (isInside(path, own) || isInside(path, folder)) return `it is inside ${folder}`;
      if (repository !== null && isInside(path, repository)) return `it is inside the repository ${repository}`;
    }
  }
  return null;
}

async function repositoryOf(folder: string): Promise<string | null> {
  for (let current = folder; ; current = dirname(current)) {
    if ((await stat(join(current, '.git')).catch(() => null)) !== null) return current;
    if (current === dirname(current)) return null;
  }
}

/** The root folder never counts: it would contain every path. */
function isInside(path: string, folder: string): boolean {
  if (folder === dirname(folder)) return false;
  return path === folder || path.startsWith(`${folder}${sep}`);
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

function unsafeExecutable(found: string, why: string): ResolvedExecutable {
  const detail = `The yc at ${JSON.stringify(found)} is not run: ${why}.`;
  const hint = 'Install yc elsewhere, or name another one with --yc PATH (INFRA_YC).';
  return { kind: 'unusable', why: diagnostic('UNSAFE_PATH', detail, { hint, retryable: false }) };
}

function missing({ given }: ExecutableRequest): ResolvedExecutable {
  const detail =
    given === null ? 'There is no yc in PATH.' : `There is no executable file at ${JSON.stringify(given)}.`;
  const hint = 'Install the Yandex Cloud CLI, or name it with --yc PATH (INFRA_YC).';
  return {
    kind: 'unusable',
    why: diagnostic('UNAVAILABLE', detail, { hint, retryable: false }),
    isStated: given !== null,
  };
}

/** Home, locale, proxies and certificates. No tokens or keys. */
const PASSED = [
  'HOME',
  'USER',
  'LOGNAME',
  'LANG',
  'LC_ALL',
  'TZ',
  'TMPDIR',
  'XDG_CONFIG_HOME',
  'HTTP_PROXY',
  'HTTPS_PROXY',
  'NO_PROXY',
  'http_proxy',
  'https_proxy',
  'no_proxy',
  'SSL_CERT_FILE',
  'SSL_CERT_DIR',
];

type Environment = Readonly<Record<string, string | undefined>>;

/** Leaves out `YC_IAM_TOKEN` and the like: the profile alone decides who acts. */
export function reducedEnvironment(environment: Environment): Record<string, string> {
  const reduced: Record<string, string> = { YC_CLI_INITIALIZATION_SILENCE: 'true', PATH: absolutePath(environment) };
  for (const name of PASSED) {
    const value = environment[name];
    if (value !== undefined) reduced[name] = value;
  }
  return reduced;
}

/** Relative entries of PATH would run programs from the current folder. */
function absolutePath({ PATH }: Environment): string {
  return (PATH ?? '')
    .split(delimiter)
    .filter((folder) => isAbsolute(folder))
    .join(delimiter);
}

const READING_VERBS: ReadonlySet<string> = new Set(['list', 'get']);

/** Starts only commands that read. */
export function readOnlyRunner(runner: CommandRunner): CommandRunner {
  return {
    run: async (command, timeoutSeconds) =>
      isRead(command)
        ? await runner.run(command, timeoutSeconds)
        : new CommandResult({ end: 'not_started', exitCode: null, stdout: '', stderr: '', elapsedMs: 0 }),
  };
}

function isRead(command: readonly string[]): boolean {
  return command.length === 1 ? command[0] === '--version' : READING_VERBS.has(command[2] ?? '');
}
