import { Buffer } from 'node:buffer';
import { setMaxListeners } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { FakeYcHost } from '../../src/emulator/yc/host.ts';
import { runFakeYc } from '../../src/emulator/yc/run.ts';
import { childProcesses } from '../../src/library/system/child-process.ts';
import {
  type CommandEnd,
  CommandResult,
  type CommandRunner,
  type Program,
} from '../../src/providers/command-runner.ts';

export interface YcInsideOptions extends Pick<Program, 'environment' | 'signal'> {
  readonly stateFile: string;
}

/**
 * Runs the fake `yc` in-process, because spawning a process per command would dominate the tests' time.
 * test/providers/yandex/yc/child-process.full.test.ts shows that both ways give the same results.
 */
export function createYcInside(options: YcInsideOptions): CommandRunner {
  // Each running command listens, as in `childProcesses`.
  if (options.signal !== undefined) setMaxListeners(0, options.signal);
  return {
    run: (command, timeoutSeconds, secret) =>
      options.signal?.aborted === true
        ? Promise.resolve(UNTRIED)
        : new InsideCommand(options, command, secret).end(timeoutSeconds * 1000),
  };
}

/** Runs an installed fake `yc` in-process, and any other program as a child. */
export function runnerInside(program: Program): CommandRunner {
  const [, stateFile] = /INFRA_FAKE_YC_STATE \|\| (".*")/.exec(scriptOf(program.executable)) ?? [];
  if (stateFile === undefined) return childProcesses(program);
  return createYcInside({ ...program, stateFile: JSON.parse(stateFile) });
}

function scriptOf(executable: string): string {
  try {
    return readFileSync(executable, 'utf8');
  } catch {
    return '';
  }
}

const UNTRIED = new CommandResult({ end: 'prevented', exitCode: null, stdout: '', stderr: '', elapsedMs: 0 });

/** Fake process ids, so that the log can distinguish concurrent commands. */
let pid = 2 ** 22;

class InsideCommand {
  readonly #options: YcInsideOptions;
  readonly #command: readonly string[];
  readonly #secret: string | undefined;
  readonly #started = Date.now();
  readonly #output = { stdout: '', stderr: '' };
  readonly #timers: NodeJS.Timeout[] = [];
  #finish: (result: CommandResult) => void = () => undefined;

  constructor(options: YcInsideOptions, command: readonly string[], secret: string | undefined) {
    this.#secret = secret;
    this.#options = options;
    this.#command = command;
  }

  end(timeoutMs: number): Promise<CommandResult> {
    return new Promise((resolve, reject) => {
      this.#finish = resolve;
      this.#later(timeoutMs, () => this.#ended('timeout'));
      this.#options.signal?.addEventListener('abort', this.#onAbort, { once: true });
      runFakeYc(this.#host(), this.#options.stateFile).then((code) => this.#ended('exited', code), reject);
    });
  }

  #host(): FakeYcHost {
    pid += 1;
    return {
      argv: this.#command,
      env: this.#options.environment,
      cwd: '/',
      pid,
      platform: 'linux/amd64',
      stdin: this.#secret === undefined ? 'null' : 'pipe',
      readStdin: () => this.#secret ?? '',
      readFile: (path) => readFileSync(resolve('/', path), 'utf8'),
      writeFile: (path, text) => writeFileSync(resolve('/', path), text, { mode: 0o600 }),
      write: async (stream, text) => {
        this.#output[stream] += text;
      },
      // A real process still waiting at the deadline would be killed.
      wait: (ms) => new Promise((done) => this.#later(ms, done)),
      hang: () => new Promise<never>(() => undefined),
      die: () => {
        this.#ended('signal');
        return new Promise<never>(() => undefined);
      },
    };
  }

  readonly #onAbort = () => this.#ended('aborted');

  #later(ms: number, run: () => void): void {
    this.#timers.push(setTimeout(run, ms));
  }

  #ended(end: CommandEnd, exitCode: number | null = null): void {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#options.signal?.removeEventListener('abort', this.#onAbort);
    const stdout = asRead(this.#output.stdout);
    const stderr = asRead(this.#output.stderr);
    this.#finish(new CommandResult({ end, exitCode, stdout, stderr, elapsedMs: Date.now() - this.#started }));
  }
}

/** Round-trips text through bytes, as a pipe would. */
function asRead(text: string): string {
  return Buffer.from(text).toString('utf8');
}
