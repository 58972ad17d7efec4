import { DiagnosticError, diagnostic, failure, messageOf } from '../core/diagnostics.ts';

/** Such as `ENOENT`; null if the error has no code. */
export function systemCode(error: unknown): string | null {
  const code = error instanceof Error && 'code' in error ? error.code : null;
  return typeof code === 'string' ? code : null;
}

/** The error's code, else its message. */
export function reason(error: unknown): string {
  return systemCode(error) ?? messageOf(error);
}

/** Refuses to write: `what` is how the log is named to the user. */
export function refuseWriting(what: string): Promise<never> {
  return Promise.reject(
    failure(
      'LOG_READ_ONLY',
      `${what} can only be read: nothing was locked, written or sent.`,
      'name a file with --eventlog',
    ),
  );
}

/** A log file that can't be read, with the place and cause that `log verify` reports. */
export class UnreadableLog extends DiagnosticError {
  readonly line: number;
  readonly why: string;

  /** `line` is null when the problem concerns the whole file. */
  constructor(path: string, line: number | null, why: string, hint: string) {
    const subject = line === null ? `${path} is not a usable event log` : `Line ${line} of ${path} is broken`;
    super([diagnostic('LOG_INVALID', `${subject}: ${why}.`, { hint })]);
    this.line = line ?? 1;
    this.why = why;
  }
}
