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

/** `log` is the subject of the sentence. */
export async function refuseWriting(log: string): Promise<never> {
  const detail = `${log} can only be read: nothing was locked, written or sent.`;
  throw failure('LOG_READ_ONLY', detail, 'name a file with --eventlog');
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

export function hasOtherRows(log: string): DiagnosticError {
  const detail = `${log} has other rows: it is neither empty nor a beginning of the log to copy.`;
  return failure('LOG_DIVERGED', detail, 'copy to a new place, or read both logs with --read-eventlog');
}
