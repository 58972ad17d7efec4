import { withTimeLimit } from '../../apply/time-limit.ts';
import { diagnosticsOf } from '../../core/diagnostics.ts';
import type { PlanVerb } from '../../core/documents/plan.ts';
import type { InspectableLog } from '../../eventlog/history.ts';
import type { RunSettings } from '../../plan/ports.ts';
import type { Tape } from '../../providers/tape.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import type { Interrupts } from '../host/signals.ts';
import { completeHints } from '../output/next-command.ts';
import { type Output, openOutput } from '../output/output.ts';
import { VERSION } from '../version.ts';
import type { Workspace } from '../workspace/workspace.ts';

type LogVerb = 'log show' | 'log verify' | 'log owned' | 'log copy' | 'why' | 'forget';
type CloudVerb = 'drift' | 'orphans' | 'recover' | 'doctor' | 'inventory' | 'import';
export type VerbName = PlanVerb | 'exec' | 'console' | 'graph' | 'output' | LogVerb | CloudVerb;

/** A verb's command line and output, before any playbook or log is opened. */
export interface Call extends Invocation {
  readonly command: VerbName;
  readonly output: Output;
  /** Aborts when --timeout expires. */
  readonly deadline: AbortSignal;
  /** Under `--record` and `--replay`. */
  readonly tape?: Tape;
  /** Under `--replay`, it stands in for every event log. */
  readonly replayedLog?: InspectableLog;
}

/** Makes a command's `run`, which opens the output, runs `body`, and prints any DiagnosticError that it throws. */
export function withOutput(command: VerbName, body: (call: Call) => Promise<ExitCode>): CommandSpec['run'] {
  return async (invocation: Invocation): Promise<ExitCode> => {
    const output = await openOutput(invocation, command);
    const deadline = withTimeLimit(new AbortController().signal, invocation.flags.timeoutMs);
    const code = await body({ ...invocation, host: output.progress.host, command, output, deadline })
      .catch((error: unknown) => output.failure(completeHints(invocation, diagnosticsOf(error))))
      .finally(output.progress.stop);
    // An unwritten `--out` file changes the exit code only of a successful run.
    return code === EXIT.done && output.hasUnwrittenFile ? EXIT.provider : code;
  };
}

const DEFAULT_PARALLELISM = 10;

export function runSettings({ host, flags }: Call, { config }: Workspace, interrupts: Interrupts): RunSettings {
  return {
    parallelism: flags.parallelism ?? config.parallelism ?? DEFAULT_PARALLELISM,
    timeoutMs: flags.timeoutMs,
    failFast: flags.failFast,
    preflight: flags.preflight,
    lockTimeoutMs: flags.lockTimeoutMs ?? 0,
    actor: { user: flags.actor ?? host.user, host: host.hostname },
    version: VERSION,
    stop: interrupts.stop,
    abort: withTimeLimit(interrupts.abort, flags.timeoutMs),
  };
}
