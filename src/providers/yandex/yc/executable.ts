import { constants, existsSync } from 'node:fs';
import { access, realpath, stat } from 'node:fs/promises';
import { delimiter, dirname, isAbsolute, join, resolve, sep } from 'node:path';
import { type Code, diagnostic } from '../../../core/diagnostics.ts';
import { REDACTED } from '../../../core/values/redaction-marks.ts';
import { lazily } from '../../../core/values/value.ts';
import { CommandResult, type CommandRunner, type Program } from '../../command-runner.ts';
import type { ConcurrencyLimit } from '../../kit/concurrency-limit.ts';
import type { OpenedProvider } from '../../lifecycle-provider.ts';
import { CHILD_KINDS, LISTED_KINDS } from '../actions.ts';
import { parentsOf } from '../children/identity.ts';
import { CLOUD_KIND } from '../cloud-kind.ts';
import { beforeFlags } from './errors.ts';
import { GETTABLE_KINDS, readsOfOther } from './undeclarable-kinds.ts';

export interface ExecutableRequest {
  /** `--yc` or INFRA_YC; null searches PATH. */
  readonly given: string | null;
  readonly path: string | undefined;
  readonly cwd: string;
  /** Folders that others may have filled, such as the playbook's. The current folder always counts. */
  readonly untrusted: readonly string[];
}

export type Unusable = Extract<OpenedProvider, { kind: 'unusable' }>;
export type ResolvedExecutable = { readonly kind: 'found'; readonly path: string } | Unusable;

export function unusable(code: Code, detail: string, hint: string | null = null): Unusable {
  return { kind: 'unusable', why: diagnostic(code, detail, { hint, retryable: false }) };
}

/** Where Yandex's installer puts it. */
const BELOW_HOME = join(sep, 'yandex-cloud', 'bin', 'yc');
const OTHERS_WRITE = 0o002;
const STICKY = 0o1000;

/** Finds the real path of `yc`. An untrusted one is refused, not skipped, because a shell would run it too. */
export async function resolveExecutable(request: ExecutableRequest): Promise<ResolvedExecutable> {
  const { given } = request;
  const found = await firstExecutable(request);
  if (found === null) {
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

async function firstExecutable({ given, path: folders = '', cwd }: ExecutableRequest) {
  // An empty or relative entry means the current folder, where a match is refused later.
  const inPath = folders.split(delimiter).map((folder) => resolve(cwd, folder, 'yc'));
  for (const path of given === null ? inPath : [resolve(cwd, given)]) {
    try {
      await access(path, constants.X_OK);
      if ((await stat(path)).isFile()) return { path, real: await realpath(path) };
    } catch {
      // The file is missing or not executable.
    }
  }
  return null;
}

async function insideUntrusted(request: ExecutableRequest, found: string, real: string): Promise<string | null> {
  for (const folder of [request.cwd, ...request.untrusted]) {
    const own = await realpath(folder).catch(() => folder);
    const repository = repositoryOf(own);
    for (const path of [found, real]) {
      if (isInside(path, own) || isInside(path, folder)) return `it is inside ${folder}`;
      if (repository !== null && isInside(path, repository)) return `it is inside the repository ${repository}`;
    }
  }
  return null;
}

function repositoryOf(folder: string): string | null {
  for (let current = folder; ; current = dirname(current)) {
    if (existsSync(join(current, '.git'))) return current;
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

const USER_VARIABLES = ['HOME', 'USER', 'LOGNAME', 'LANG', 'LC_ALL', 'TZ', 'TMPDIR', 'XDG_CONFIG_HOME'];
const PROXY_VARIABLES = ['HTTP_PROXY', 'HTTPS_PROXY', 'NO_PROXY', 'http_proxy', 'https_proxy', 'no_proxy'];
const CERTIFICATE_VARIABLES = ['SSL_CERT_FILE', 'SSL_CERT_DIR'];

/** Leaves out `YC_IAM_TOKEN` and the like: a stray one would override the profile. */
export function reducedEnvironment(environment: Readonly<Record<string, string | undefined>>): Record<string, string> {
  // Relative entries of PATH would run programs from the current folder.
  const folders = (environment['PATH'] ?? '').split(delimiter).filter(isAbsolute);
  const reduced: Record<string, string> = { YC_CLI_INITIALIZATION_SILENCE: 'true', PATH: folders.join(delimiter) };
  for (const name of [...USER_VARIABLES, ...PROXY_VARIABLES, ...CERTIFICATE_VARIABLES]) {
    const value = environment[name];
    if (value !== undefined) reduced[name] = value;
  }
  return reduced;
}

/** Runs `yc` as the token's account, whatever the profile. If `yc` echoes the token, no reader of its output sees it. */
export function runnerWithToken(
  runnerOf: (program: Program) => CommandRunner,
  program: Program,
  token: string,
): CommandRunner {
  const runner = runnerOf({ ...program, environment: { ...program.environment, YC_IAM_TOKEN: token } });
  const hidden = (text: string) => text.replaceAll(token, REDACTED);
  return {
    async run(...call) {
      const { end, exitCode, elapsedMs, stdout, stderr } = await runner.run(...call);
      return new CommandResult({ end, exitCode, elapsedMs, stdout: hidden(stdout), stderr: hidden(stderr) });
    },
  };
}

/** The commands that the kinds declare as their reads, up to the first flag or operand. */
const declaredReads = lazily(() => {
  const listed = LISTED_KINDS.flatMap(({ command, details, makes }) => [
    ...['list', 'get', 'list-operations'].map((verb) => [...command, verb]),
    ...(details === undefined ? [] : [beforeFlags(details.words(''))]),
    ...(makes === undefined ? [] : [makes.list.split(' ')]),
  ]);
  const children = CHILD_KINDS.flatMap((kind) =>
    parentsOf(kind).map((parent) => beforeFlags(kind.child.list({ ...parent, id: '' }))),
  );
  const others = GETTABLE_KINDS.flatMap(readsOfOther);
  const ofCloud = [...CLOUD_KIND.command, 'list-operations'];
  return [
    ...listed,
    ...children,
    ...others,
    ofCloud,
    ['iam', 'user-account', 'get'],
    ['iam', 'whoami'],
    ['operation', 'get'],
  ];
});

function isRead(command: readonly string[]): boolean {
  if (command.length === 1) return command[0] === '--version';
  return declaredReads().some((words) => words.every((word, index) => command[index] === word));
}

/** A plan asks for the parts of all its resources together, and each read is a process. */
export function fewReadsAtOnce(runner: CommandRunner, limit: ConcurrencyLimit): CommandRunner {
  return {
    async run(...call) {
      if (!isRead(call[0])) return await runner.run(...call);
      await limit.enter();
      try {
        return await runner.run(...call);
      } finally {
        limit.leave();
      }
    },
  };
}

/** Starts only commands that read. A secret's payload is not among them. */
export function readOnlyRunner(runner: CommandRunner): CommandRunner {
  return {
    async run(command, timeoutSeconds) {
      if (isRead(command)) return await runner.run(command, timeoutSeconds);
      return new CommandResult({ end: 'not_started', exitCode: null, stdout: '', stderr: '', elapsedMs: 0 });
    },
  };
}
