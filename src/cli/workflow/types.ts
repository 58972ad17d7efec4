import type { Diagnostic } from '../../core/diagnostics.ts';
import type { Playbook } from '../../core/step.ts';
import type { EnginePorts, PlanRequest, VerbOptions } from '../../plan/ports.ts';
import type { PlanSource } from '../../playbook/files.ts';
import type { RenderContext } from '../../playbook/render.ts';
import type { Invocation } from '../command.ts';
import type { Host, SignalName } from '../host/host.ts';
import type { Output } from '../output/output.ts';
import type { Place } from '../project/place.ts';
import type { WorkflowFlags } from './flags.ts';

export type VerbName =
  | 'plan'
  | 'apply'
  | 'exec'
  | 'adopt'
  | 'destroy'
  | 'drift'
  | 'orphans'
  | 'forget'
  | 'recover'
  | 'doctor'
  | 'console'
  | 'log show'
  | 'log verify'
  | 'log owned'
  | 'why'
  | 'inventory'
  | 'import';

/** A verb's command line and output, before any playbook or log is opened. */
export interface WorkflowCall {
  readonly host: Host;
  readonly command: VerbName;
  readonly invocation: Invocation;
  readonly flags: WorkflowFlags;
  readonly output: Output;
  /** Aborts when --timeout expires. */
  readonly deadline: AbortSignal;
}

/** A loaded playbook with its configuration and options. */
export interface Project extends Place {
  readonly playbook: Playbook;
  /** The variables of the playbook's templates. */
  readonly scope: RenderContext;
  readonly source: PlanSource;
  readonly options: VerbOptions;
  /** Whether the run may change the cloud. */
  readonly mayWrite: boolean;
  /** Warnings and notes from loading, to be printed with the result. */
  readonly notices: readonly Diagnostic[];
}

/** A playbook verb with its providers and log open. */
export interface Workflow extends WorkflowCall {
  readonly project: Project;
  readonly ports: EnginePorts;
  readonly request: PlanRequest;
  /** The signal that interrupted the run, if one did. */
  interruptedBy(): SignalName | null;
}
