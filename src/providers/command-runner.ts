export type CommandEnd =
  | 'exited'
  /** The command never ran, so it has sent nothing. */
  | 'not_started'
  /** The run was interrupted before the command started. */
  | 'prevented'
  /** The command timed out, and was killed with its children. */
  | 'timeout'
  /** The command exceeded the output limit, and was killed. */
  | 'overflow'
  /** The run was interrupted, and the command was killed. */
  | 'aborted'
  /** Another process ended the command with a signal. */
  | 'signal';

export interface CommandParts {
  readonly end: CommandEnd;
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
  readonly elapsedMs: number;
}

const HIDDEN = '[CommandResult: output hidden]';

/** The output may hold secrets, so printing or serialising a result never shows it. */
export class CommandResult {
  readonly end: CommandEnd;
  /** Null if the command did not start, or was killed. */
  readonly exitCode: number | null;
  readonly elapsedMs: number;
  readonly #output: Pick<CommandParts, 'stdout' | 'stderr'>;

  constructor({ end, exitCode, elapsedMs, ...output }: CommandParts) {
    this.end = end;
    this.exitCode = exitCode;
    this.elapsedMs = elapsedMs;
    this.#output = output;
  }

  get stdout(): string {
    return this.#output.stdout;
  }

  get stderr(): string {
    return this.#output.stderr;
  }

  get isSuccess(): boolean {
    return this.end === 'exited' && this.exitCode === 0;
  }

  toString(): string {
    return HIDDEN;
  }

  [Symbol.for('nodejs.util.inspect.custom')](): string {
    return HIDDEN;
  }
}

/** Runs one command to its end; never rejects, whatever the command does. Stdin is closed, or has `secret` alone. */
export interface CommandRunner {
  run(command: readonly string[], timeoutSeconds: number, secret?: string): Promise<CommandResult>;
}

export interface Program {
  /** The program's absolute path, which is resolved once. */
  readonly executable: string;
  /** The whole environment: nothing is inherited. */
  readonly environment: Readonly<Record<string, string>>;
  /** Kills the running command, on the user's second interrupt. */
  readonly signal?: AbortSignal;
}
