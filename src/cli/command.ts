import type { Diagnostic } from '../core/diagnostics.ts';
import type { ApplyReport, Plan } from '../core/documents/plan.ts';
import type { Gap } from '../core/documents/unchecked-reasons.ts';
import type { KnownFindings, Night } from '../core/news/finding-lifecycle.ts';
import type { JobContext } from '../library/caller.ts';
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
  runOther(argv: readonly string[], host: Host): Promise<ExitCode>;
}

/** Joins a job of `infra ci` to the command that it runs. */
export interface Watch {
  /** Not called after a bug or a wrong flag. A failure that follows a result replaces it. */
  take(result: CommandResult): void;
  readonly night?: NightWatch | undefined;
  readonly job?: JobContext | undefined;
}

/** The result or the failure that a command has printed. */
export interface CommandResult {
  /** Without those of the report's steps. */
  readonly diagnostics: readonly Diagnostic[];
  /** Null after a failure, and for `drift` and `orphans`. */
  readonly report: Plan | ApplyReport | null;
  readonly markdown: string;
  /** Workflow commands for GitHub's runner. */
  readonly annotations: string;
  /** The Markdown without a plan's digest and command, for a comment whose merge applies it. It leaves `reserved` bytes free. */
  unconfirmed(reserved: number): Promise<string>;
}

/** For `drift` and `orphans`. */
export interface NightWatch {
  readonly known: KnownFindings;
  /** Not called if the command ends without a report. */
  take(report: NightReport): void;
}

export interface NightReport extends NightViews {
  readonly night: Night;
  readonly gaps: readonly Gap[];
  /** `drift` has found no resource to compare. */
  readonly hasNoResource?: boolean;
}
