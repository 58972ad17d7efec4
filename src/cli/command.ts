import type { Diagnostic } from '../core/diagnostics.ts';
import type { Gap } from '../core/documents/unchecked-reasons.ts';
import type { KnownFindings, Night } from '../core/news/finding-lifecycle.ts';
import type { ExitCode } from '../library/exit-codes.ts';
import type { FlagList, Flags } from '../library/flags.ts';
import type { NightViews } from '../views/model/watching/nightly-issue.ts';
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
  readonly watch?: Watch | undefined;
  /** Runs another command line. */
  runOther(argv: readonly string[], host: Host, watch?: Watch): Promise<ExitCode>;
}

/** Joins a nightly job of `infra ci` to the `drift` or `orphans` that it runs. */
export interface Watch {
  readonly known: KnownFindings;
  /** `--unapplied` is given. */
  readonly findsUnapplied: boolean;
  /** Not called if the command ends without a report. */
  take(report: NightReport): void;
}

export interface NightReport extends NightViews {
  readonly night: Night;
  readonly gaps: readonly Gap[];
}
