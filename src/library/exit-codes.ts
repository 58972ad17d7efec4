// The exit codes, and the one that an error gives: `InfraError.exitCode`. The command line works out those of results.
import type { Fault } from '../core/codes/entry.ts';
import { type Diagnostic, faultOf, isError } from '../core/diagnostics.ts';

export type SignalName = 'SIGINT' | 'SIGTERM';

/** Scripts depend on these numbers. Each fault of a diagnostic code is a key. */
export const EXIT = {
  done: 0,
  bug: 1,
  pending: 2,
  usage: 3,
  auth: 4,
  refused: 5,
  provider: 6,
  uncertain: 7,
  declined: 8,
  sigint: 130,
  sigterm: 143,
} as const;
export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

type ExitName = keyof typeof EXIT;

export function exitName(code: ExitCode): ExitName {
  return (Object.keys(EXIT) as ExitName[]).find((name) => EXIT[name] === code) ?? 'bug';
}

/** The first of these that applies is the exit code. */
const PRECEDENCE: readonly ExitCode[] = [1, 7, 130, 143, 5, 4, 6, 3, 8, 2, 0];

export function strongest(codes: Iterable<ExitCode>): ExitCode {
  const all = new Set(codes);
  return PRECEDENCE.find((code) => all.has(code)) ?? EXIT.done;
}

export function interruptedBy(signal: SignalName | null): ExitCode {
  if (signal === null) return EXIT.done;
  return signal === 'SIGINT' ? EXIT.sigint : EXIT.sigterm;
}

/** Only errors count. INTERRUPTED gives the signal's exit code. */
export function exitOfDiagnostics(diagnostics: readonly Diagnostic[], signal: SignalName | null = null): ExitCode {
  return strongest([
    interruptedBy(signal),
    ...diagnostics.filter(isError).map((item) => exitOfCode(item.code, faultOf(item), signal)),
  ]);
}

export function exitOfCode(code: string, fault: Fault, signal: SignalName | null): ExitCode {
  return code === 'INTERRUPTED' && signal !== null ? interruptedBy(signal) : EXIT[fault];
}
