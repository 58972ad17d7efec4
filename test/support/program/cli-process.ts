import { type ChildProcess, spawn } from 'node:child_process';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { closeAfterwards } from '../opened.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { builtCli } from './built-cli.ts';

export const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

export interface Ended {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Running {
  readonly child: ChildProcess;
  readonly ended: Promise<Ended>;
  /** The output so far. */
  readonly output: { readonly stdout: string; readonly stderr: string };
}

export interface SpawnOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string;
}

/** Runs the program to completion, in-process or as a child. */
export type RunsInfra = (argv: readonly string[], options?: SpawnOptions) => Promise<Ended>;

let entry = '';

/** Builds the program once per test run. Await it before starting the program. */
export async function ensureBuilt(): Promise<void> {
  if (entry === '') entry = await builtCli();
}

/** The bundle of the fake `yc` in that build. */
export async function builtFakeYc(): Promise<string> {
  return join(dirname(await builtCli()), 'fake-yc.cjs');
}

/** Inherits only the variables that a program needs to run. */
export function environment(home: string, extra: SpawnOptions['env']): NodeJS.ProcessEnv {
  return {
    PATH: process.env['PATH'],
    HOME: home,
    XDG_CONFIG_HOME: join(home, '.config'),
    TMPDIR: tmpdir(),
    METADATA_SERVER_DETECTION: 'none',
    AWS_EC2_METADATA_DISABLED: 'true',
    ...extra,
  };
}

export function startInfra(argv: readonly string[], options: SpawnOptions = {}): Running {
  if (entry === '') throw new Error('the program is not built: await ensureBuilt first');
  const cwd = options.cwd ?? temporaryFolder();
  const child = spawn(process.execPath, [entry, ...argv], { cwd, env: environment(cwd, options.env), stdio: 'pipe' });
  closeAfterwards({ close: () => void child.kill('SIGKILL') });
  const output = { stdout: '', stderr: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output.stdout += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    output.stderr += text;
  });
  child.stdin.end(options.input ?? '');
  const ended = new Promise<Ended>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (code, signal) => resolve({ code, signal, ...output }));
  });
  return { child, ended, output };
}

/** The variable that loads a script before the program. */
export function preloading(script: URL): Readonly<Record<string, string>> {
  return { NODE_OPTIONS: `--require ${JSON.stringify(fileURLToPath(script))}` };
}

/** Runs the built program as a user would, to its end. */
export async function infra(argv: readonly string[], options: SpawnOptions = {}): Promise<Ended> {
  await ensureBuilt();
  return await startInfra(argv, options).ended;
}

export function linesOf(text: string): readonly string[] {
  return text.split('\n').filter((line) => line !== '');
}

/** Parses the JSON object on stdout; on failure shows the process's other output. */
export function parsed<T>(ended: Ended, schema: { parse(value: unknown): T }): T {
  try {
    return schema.parse(JSON.parse(ended.stdout));
  } catch (error) {
    throw new Error(
      `exit ${ended.code}\n${String(error)}\n--- stdout\n${ended.stdout.slice(0, 2000)}\n--- stderr\n${ended.stderr}`,
    );
  }
}

/** Expects an exit code, and shows the process's output on failure. */
export function expectExit(ended: Ended, code: number): void {
  expect(ended.code, `stdout:\n${ended.stdout.slice(0, 4000)}\nstderr:\n${ended.stderr}`).toBe(code);
}
