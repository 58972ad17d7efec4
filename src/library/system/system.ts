import { homedir, hostname, userInfo } from 'node:os';
import { isAbsolute, join } from 'node:path';
import type { Readable } from 'node:stream';
import { debuglog } from 'node:util';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { JobTokens } from '../../core/job-sign-in.ts';
import { orNull } from '../../core/values/value.ts';
import type { CommandRunner, Program } from '../../providers/command-runner.ts';
import { childProcesses } from './child-process.ts';

/** The process, as a command sees it. It has no way to print, to exit or to take a signal. Tests pass their own. */
export interface System {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Only `infra ci` sets them, for the command that it runs. */
  readonly jobTokens?: JobTokens | undefined;
  readonly home: string;
  readonly user: string;
  /** Null where the system has none. */
  readonly uid: number | null;
  readonly hostname: string;
  openStdin(): Readable;
  runnerOf(program: Program): CommandRunner;
  now(): number;
  /** The clock and the jitter of a cloud's client. By default the system's. */
  readonly timing?: { now(): number; sleep(ms: number, signal?: AbortSignal): Promise<void>; random(): number };
}

export function processSystem(): System {
  return {
    cwd: currentFolder(),
    env: process.env,
    home: homedir(),
    user: userName(),
    uid: process.getuid?.() ?? null,
    hostname: hostname(),
    openStdin: () => process.stdin,
    runnerOf: (program) => childProcesses(program),
    now: () => Date.now(),
  };
}

/** `process.cwd()` throws if the folder was deleted. Each file is then reported as missing. */
function currentFolder(): string {
  return orNull(() => process.cwd()) ?? '/nonexistent';
}

function userName(): string {
  // A container's numeric user has no entry in the user database.
  return orNull(() => userInfo())?.username ?? process.env['USER'] ?? `uid-${process.getuid?.() ?? 'unknown'}`;
}

/** The XDG specification says to ignore a relative XDG_CACHE_HOME. */
export function cacheFolder({ env, home }: Pick<System, 'env' | 'home'>): string {
  const base = env['XDG_CACHE_HOME'];
  return join(base !== undefined && isAbsolute(base) ? base : join(home, '.cache'), 'infra');
}

/** Azure Pipelines, TeamCity and older versions of Jenkins don't set `CI`. */
const CI_VARIABLES = ['CI', 'GITHUB_ACTIONS', 'GITLAB_CI', 'TF_BUILD', 'TEAMCITY_VERSION', 'JENKINS_URL'];

export function isInCi(env: System['env']): boolean {
  return CI_VARIABLES.some((name) => !/^(|0|false)$/i.test(env[name] ?? ''));
}

/** NODE_DEBUG sections that print headers, bodies or a child's environment. */
const LEAKING_SECTIONS = ['child_process', 'http', 'http2', 'https', 'net', 'stream', 'tls'];

/** Node has read NODE_DEBUG at its start, so a value that would print secrets is an error. */
export function debugLeak(env: System['env']): Diagnostic | null {
  if (env['NODE_DEBUG'] === undefined) return null;
  const leaking = LEAKING_SECTIONS.filter((section) => debuglog(section).enabled);
  if (leaking.length === 0) return null;
  const detail = `NODE_DEBUG makes Node print requests, their tokens and environments to stderr (${leaking.join(', ')}); nothing was run.`;
  return diagnostic('USAGE', detail, { hint: 'Unset NODE_DEBUG; -v says what infra does.' });
}
