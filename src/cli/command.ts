import type { Diagnostic } from '../core/diagnostics.ts';
import type { ExitCode } from '../library/exit-codes.ts';
import type { FlagList, Flags } from '../library/flags.ts';
import type { Host } from './host/host.ts';

/** Each file in `commands/` exports one of these as `command`. */
export interface CommandSpec {
  readonly operands: readonly (readonly [syntax: string, help: string, choices?: readonly string[]])[];
  readonly flags: FlagList;
  readonly examples: readonly string[];
  /** Throws DiagnosticError for expected problems. */
  run(invocation: Invocation): Promise<ExitCode>;
}

export type Verb = readonly [name: string, summary: string, load: () => Promise<{ readonly command: CommandSpec }>];

/** A parsed command line, and the process that runs it. */
export interface Invocation {
  readonly host: Host;
  readonly operands: readonly string[];
  readonly flags: Flags;
  /** About flags without effect. They are already on stderr. */
  readonly flagWarnings: readonly Diagnostic[];
  /** Runs another command line. */
  runOther(argv: readonly string[], host: Host): Promise<ExitCode>;
}
