import { withTimeLimit } from '../../apply/time-limit.ts';
import { diagnosticsOf } from '../../core/diagnostics.ts';
import type { PlanVerb } from '../../core/documents/plan.ts';
import type { InspectableLog } from '../../eventlog/history.ts';
import type { RunSettings } from '../../plan/ports.ts';
import type { Tape } from '../../providers/tape.ts';
import type { ExitCode, SignalName } from '../exit-codes.ts';
import type { FlagList, Flags } from '../flags.ts';
import { completeHints } from '../hints/next-command.ts';
import { withTerraformHints } from '../hints/terraform-hints.ts';
import type { System } from '../system/system.ts';
import { VERSION } from '../version.ts';
import { ProviderCatalogues } from '../wiring/catalogues.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { Reporter } from './reporter.ts';

type LogVerb = 'log show' | 'log verify' | 'log owned' | 'log copy' | 'why' | 'forget';
type CloudVerb = 'drift' | 'orphans' | 'recover' | 'doctor' | 'inventory' | 'import';
export type VerbName = PlanVerb | 'exec' | 'console' | 'graph' | 'output' | LogVerb | CloudVerb;

/** The two stages of an interrupt. */
export interface Interrupts {
  /** Nothing new starts. */
  readonly stop: AbortSignal;
  /** Requests in flight are abandoned. */
  readonly abort: AbortSignal;
  /** The first signal, if any. */
  received(): SignalName | null;
  dispose(): void;
}

/** The parts of a call that the command line, or a program, supplies. */
export interface CallRequest {
  readonly command: VerbName;
  readonly host: System;
  readonly operands: readonly string[];
  /** The texts of playbooks that were given as objects, by the operands that stand for them. */
  readonly playbookTexts?: ReadonlyMap<string, string>;
  /** The option `name` of `output`. On the command line it is an operand. */
  readonly outputName?: string | undefined;
  readonly flags: Flags;
  readonly output: Reporter;
  /** With `awaitsSteps`, an interrupted run waits for its running steps, which `waitingFor` lists. Otherwise it just ends. */
  listenForInterrupts(awaitsSteps: boolean, waitingFor?: () => readonly string[]): Interrupts;
  /** Whether a person is there to answer. */
  canAsk(): boolean;
  agrees(question: string, signal: AbortSignal): Promise<boolean>;
}

/** One run of a verb, before any playbook or log is opened. It shares nothing with other calls. */
export interface Call extends CallRequest {
  readonly catalogues: ProviderCatalogues;
  /** Aborts when --timeout expires. */
  readonly deadline: AbortSignal;
  /** The operands are the playbooks of its stack in infra.yaml; nobody typed them. */
  readonly hasStackPlaybooks?: boolean;
  /** Under `--record` and `--replay`. */
  readonly tape?: Tape;
  /** Under `--replay`, it stands in for every event log. */
  readonly replayedLog?: InspectableLog;
}

/** A verb that programs and the command line share. Each file in `methods/` exports one as `method`. */
export interface Method {
  /** They become the method's options. The command adds those that choose a format. */
  readonly flags: FlagList;
  /** Hands its result to `call.output`. Throws DiagnosticError for expected problems. */
  run(call: Call): Promise<ExitCode>;
}

/** Runs `body`, and reports any DiagnosticError that it throws. */
export function runCall<Given extends CallRequest>(
  request: Given,
  body: (call: Given & Call) => Promise<ExitCode>,
): Promise<ExitCode> {
  const deadline = withTimeLimit(new AbortController().signal, request.flags.timeoutMs);
  return body({ ...request, deadline, catalogues: new ProviderCatalogues() }).catch(async (error: unknown) =>
    request.output.failure(completeHints(request, await withTerraformHints(diagnosticsOf(error)))),
  );
}

export function runSettings({ host, flags }: Call, { config }: Workspace, interrupts: Interrupts): RunSettings {
  return {
    parallelism: flags.parallelism ?? config.parallelism,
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
