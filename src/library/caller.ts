// The caller's side of a method: what the command line or a program supplies, and the errors that it gets back.

import { type Code, type Diagnostic, DiagnosticError } from '../core/diagnostics.ts';
import type { Approval, PlannedWork } from '../core/documents/approval.ts';
import type { Difference, EngineEvent, StreamEvent } from '../core/documents/events.ts';
import type { Plan } from '../core/documents/plan.ts';
import type { StackSelection } from '../core/documents/stack-selection.ts';
import type { PlannedBy } from '../core/documents/stale-digest.ts';
import type { JobRun, SuccessOf } from '../core/log/job-notes.ts';
import type { KnownFindings } from '../core/news/finding-lifecycle.ts';
import { EXIT, type ExitCode, exitOfDiagnostics, type SignalName } from './exit-codes.ts';
import type { StepNames } from './run/step-names.ts';
import type { System } from './system/system.ts';

/** The selection, review and callbacks that a plan job or an apply job hands to its method. */
export interface JobContext {
  /** Set under `--changed-from`. The job's command then names only the selected stacks. */
  readonly selection?: StackSelection | undefined;
  /** A plan job's. It gets the writes of the plan, for the marks of its comment. */
  readonly onWork?: ((work: PlannedWork) => void) | undefined;
  /** An apply job's. `apply` notes that success in the log. */
  readonly successOf?: SuccessOf | undefined;
  /** The release that the reviewed plan's comment names. */
  readonly plannedBy?: PlannedBy | undefined;
  /** Unset if that comment approves exactly its digest, and under the job's `--confirm`. */
  readonly approval?: Approval | undefined;
}

export interface Caller extends JobContext {
  readonly host: System;
  readonly listener: Listener;
  /** A caller without a prompter is never asked anything. */
  readonly prompter?: Prompter;
  /** The caller is a job of `infra ci`. */
  readonly isJob?: boolean;
  /** The findings that `drift` or `orphans` has reported before. `--known` sets them too. */
  readonly known?: KnownFindings | undefined;
  /** `drift` also plans each stack. Only a nightly job asks for that. */
  readonly findsUnapplied?: boolean | undefined;
  /** `history` tells it of those notes. */
  readonly onSuccess?: (success: JobRun) => void;
  /**
   * With `awaitsSteps`, an interrupted run waits for its running steps, which `waitingFor` lists. Otherwise it just
   * ends. The caller stops listening once it has shown the result, so that a signal can't cut off an apply's report.
   */
  listenForInterrupts(awaitsSteps: boolean, waitingFor?: () => readonly string[]): Interrupts;
}

/** Hears of a method's progress while it runs. */
export interface Listener {
  /** Whether anybody reads whole events. */
  readonly isStreaming: boolean;
  /** Collects the steps of the run's resources, if people will read the result. */
  readonly names?: StepNames;
  /** An event that also shows as progress. */
  emit(event: EngineEvent): void;
  /** An event that only `--format ndjson` and `onEvent` show. */
  stream(event: StreamEvent): void;
  /** A remark for a person who watches the run. With a `code`, a program gets it too, as a diagnostic. */
  note(text: string, code?: Code): void;
  /** For progress: the number of findings that wait for an author has changed by so many. */
  readonly awaitAuthors: (change: number) => void;
  /** A warning that can't wait for the result. */
  warnNow(diagnostic: Diagnostic): void;
}

const ignore = (): void => {};

/** For a call whose events nobody sees. */
export function deafListener(): Listener {
  return { isStreaming: false, emit: ignore, stream: ignore, note: ignore, awaitAuthors: ignore, warnNow: ignore };
}

/** Puts the questions of `apply` to a person. */
export interface Prompter {
  /** Whether a person is there to answer. */
  canAsk(): boolean;
  /** Shows the plan that the next question is about. */
  showPlan(plan: Plan, applyCommand: string): void;
  agrees(question: string, signal: AbortSignal): Promise<boolean>;
}

/** The two stages of an interrupt. */
export interface Interrupts {
  /** Nothing new starts. */
  readonly stop: AbortSignal;
  /** Requests in flight are abandoned. */
  readonly abort: AbortSignal;
  /** The first signal, if any. */
  received(): SignalName | null;
  /** Stops listening. A second call does nothing. */
  dispose(): void;
}

/** A method has no result, for an expected reason. The hints of its diagnostics are ready to print. */
export class MethodFailure extends DiagnosticError {
  /** For a stale digest: how the plan differs from the reviewed plan. Null if the reviewed plan is not stored. */
  readonly differences: readonly Difference[] | null;
  readonly exitCode: ExitCode;

  constructor(
    reasons: readonly Diagnostic[],
    differences: readonly Difference[] | null = null,
    interruptedBy: SignalName | null = null,
  ) {
    super(reasons);
    this.differences = differences;
    this.exitCode = exitOfDiagnostics(reasons, interruptedBy);
  }
}

/** The errors that `validate` has found. They have one exit code, even those for which a plan would be refused. */
export class InvalidPlaybooks extends MethodFailure {
  override readonly exitCode = EXIT.usage;
}

/** A method had its result, and then failed while it closed a log or wrote a recording. `cause` is that failure. */
export class FailureAfterResult extends Error {
  readonly result: unknown;

  constructor(result: unknown, cause: unknown) {
    super('A method failed after it had its result.', { cause });
    this.result = result;
  }
}

export const SILENT_LISTENER: Listener = {
  isStreaming: false,
  emit() {},
  stream() {},
  note() {},
  awaitAuthors() {},
  warnNow() {},
};
