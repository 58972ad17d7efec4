import { Buffer } from 'node:buffer';
import { setMaxListeners } from 'node:events';
import type { Readable } from 'node:stream';
import { type CommandEnd, CommandResult, type CommandRunner, type Program } from '../../providers/command-runner.ts';

export interface ChildProcessOptions {
  /** Milliseconds between SIGTERM and SIGKILL. */
  readonly graceMs?: number;
  /** The limit for stdout and stderr, each. */
  readonly maxBytes?: number;
}

type Execa = typeof import('execa').execa;

const GRACE_MS = 5_000;
const MAX_BYTES = 64 * 1024 * 1024;
/** After the command's exit, a process that it started may hold the pipes open. This much silence ends the wait. */
const QUIET_MS = 1_000;
/**
 * That process may also pass the response on, as in a wrapper script. So an unfinished response gets more such periods.
 */
const MOST_QUIET_PERIODS = 5;

type Options = Program & ChildProcessOptions & { readonly secret: string | undefined };

/** Runs each command as a child process: no shell, no stdin but a secret, a process group of its own with a deadline, bounded output. */
export function childProcesses(program: Program, options: ChildProcessOptions = {}): CommandRunner {
  // Each running command listens, and beyond ten Node would print a warning.
  if (program.signal !== undefined) setMaxListeners(0, program.signal);
  return {
    run: (command, timeoutSeconds, secret) =>
      runCommand({ ...program, ...options, secret }, command, timeoutSeconds * 1000),
  };
}

async function runCommand(options: Options, command: readonly string[], timeoutMs: number): Promise<CommandResult> {
  const { execa } = await import('execa');
  if (options.signal?.aborted === true) return unstarted('prevented');
  const child = start(execa, options, command);
  if (child?.pid === undefined) {
    await child?.catch(() => null);
    return unstarted('not_started');
  }
  void child.catch(() => null);
  // A command that ends without reading breaks the pipe, and its exit code says why.
  child.stdin?.on('error', () => undefined).end(options.secret);
  return watch(child, child.pid, options, timeoutMs);
}

/** Null if the system rejects the arguments. */
function start(execa: Execa, { executable, environment, secret }: Options, command: readonly string[]) {
  try {
    return execa(executable, [...command], {
      shell: false,
      preferLocal: false,
      extendEnv: false,
      env: environment,
      cwd: '/',
      stdin: secret === undefined ? 'ignore' : 'pipe',
      stdout: 'pipe',
      stderr: 'pipe',
      buffer: false,
      reject: false,
      detached: true,
      cleanup: false,
      // Otherwise NODE_DEBUG makes execa print every command and its output.
      verbose: 'none',
    });
  } catch {
    return null;
  }
}

function unstarted(end: 'not_started' | 'prevented'): CommandResult {
  return new CommandResult({ end, exitCode: null, stdout: '', stderr: '', elapsedMs: 0 });
}

type Child = NonNullable<ReturnType<typeof start>>;

/**
 * Waits for a child, and kills it on a timeout, an abort or too much output. execa's `timeout`, `cancelSignal` and
 * `maxBuffer` can't do this. They stop only the child, so the real `yc` behind a wrapper script would go on writing to
 * the cloud. execa also waits until the pipes close, which such a process can put off for ever.
 */
function watch(child: Child, pid: number, options: Options, timeoutMs: number): Promise<CommandResult> {
  const { signal, graceMs = GRACE_MS, maxBytes = MAX_BYTES } = options;
  const started = Date.now();
  const timers: NodeJS.Timeout[] = [];
  let isFinished = false;
  // After a pause of this process, Node runs the due timers before it reads the pipes or learns of the child's exit.
  // An immediate runs after both.
  const later = (ms: number, action: () => void) =>
    timers.push(setTimeout(() => setImmediate(() => isFinished || action()), ms));
  let stoppedBy: CommandEnd | null = null;
  let exit: { readonly code: number | null; readonly at: number } | null = null;

  return new Promise((resolve) => {
    const stdout = collect(child.stdout, maxBytes, () => stop('overflow'));
    const stderr = collect(child.stderr, maxBytes, () => stop('overflow'));
    const onAbort = () => stop('aborted');
    later(timeoutMs, () => stop('timeout'));
    signal?.addEventListener('abort', onAbort, { once: true });
    child.nodeChildProcess.once('exit', (code) => {
      exit = { code, at: Date.now() };
      if (stoppedBy !== null) killGroup(pid, 'SIGKILL');
      drain(0);
    });
    child.nodeChildProcess.once('close', finish);
    // It may have been aborted while the child was being started.
    if (signal?.aborted === true) onAbort();

    function stop(why: CommandEnd): void {
      // A command that has exited can't be late any more, but its output can still be too long.
      if (stoppedBy !== null || (exit !== null && why !== 'overflow')) return;
      stoppedBy = why;
      killGroup(pid, 'SIGTERM');
      later(graceMs, () => {
        killGroup(pid, 'SIGKILL');
        later(QUIET_MS, finish);
      });
    }

    function drain(quietPeriods: number): void {
      const before = stdout.size() + stderr.size();
      later(QUIET_MS, () => {
        const isOverdue = signal?.aborted === true || Date.now() - (exit?.at ?? 0) > timeoutMs;
        if (stoppedBy !== null || isOverdue) finish();
        else if (stdout.size() + stderr.size() > before) drain(0);
        else if (quietPeriods + 1 >= MOST_QUIET_PERIODS || hasAnswered()) finish();
        else drain(quietPeriods + 1);
      });
    }

    function hasAnswered(): boolean {
      return exit?.code === 0 ? isWhole(stdout.text()) : stderr.text().endsWith('\n');
    }

    function finish(): void {
      isFinished = true;
      for (const timer of timers) clearTimeout(timer);
      signal?.removeEventListener('abort', onAbort);
      child.stdout.destroy();
      child.stderr.destroy();
      const exitCode = stoppedBy === null ? (exit?.code ?? null) : null;
      const end = stoppedBy ?? (exitCode === null ? 'signal' : 'exited');
      const elapsedMs = Date.now() - started;
      resolve(new CommandResult({ end, exitCode, stdout: stdout.text(), stderr: stderr.text(), elapsedMs }));
    }
  });
}

function killGroup(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(-pid, signal);
  } catch {
    // The group has already exited.
  }
}

/** False for no output, and for JSON that breaks off. */
function isWhole(output: string): boolean {
  try {
    JSON.parse(output);
    return true;
  } catch {
    return /^\s*[^\s[{]/.test(output);
  }
}

/** Gives the text and the number of bytes received so far. */
function collect(stream: Readable, limit: number, onOverflow: () => void) {
  const chunks: Buffer[] = [];
  let size = 0;
  stream.on('error', () => undefined);
  stream.on('data', (chunk: Buffer) => {
    size += chunk.length;
    if (size <= limit) chunks.push(chunk);
    else onOverflow();
  });
  return { text: () => Buffer.concat(chunks).toString('utf8'), size: () => size };
}
