// The form of a row of table.ts.

import type { Diagnostic } from '../../core/diagnostics.ts';
import type { Write } from '../../core/steps/write-assessment.ts';
import type { PlanContext } from '../context.ts';
import type { Results } from '../prepare/references.ts';
import type { StepRun } from '../step-run.ts';

/**
 * What a check can judge. Beside its write, each ensure step makes or renews a `claim` on its resource. A `replace` is
 * the pair of a replacement's delete and create, each of which is also judged by itself.
 */
export type CheckSubject = Write['kind'] | 'claim' | 'replace';

/** The context of a check just before a write. */
export interface WriteContext extends Pick<PlanContext, 'ports' | 'prepared'> {
  readonly results: Results;
  /** Asks the cloud about those of the step's places that no earlier check of the guard has covered. */
  checkLatePlaces(run: StepRun): Promise<readonly Diagnostic[]>;
}

/** A check's context at each moment. `exec` applies too, so its writes also pass the checks of `beforeWrite`. */
export interface Contexts {
  readonly plan: PlanContext;
  readonly exec: PlanContext;
  readonly beforeWrite: WriteContext;
}

export type Moment = keyof Contexts;

/**
 * When a check runs before a write:
 * - `values`: once the step's values are known, before anything is read.
 * - `read`: on a new read, if the apply makes one. An error there means that the plan is stale.
 * - `request`: last, with the values and the read that the request is made from.
 */
export type Stage = 'values' | 'read' | 'request';

/** An error among the `findings` blocks the step. Otherwise its write waits for the success of the steps in `awaits`. */
export interface Judgement {
  readonly findings: readonly Diagnostic[];
  readonly awaits?: readonly string[];
}

type Verdict = Judgement | Judgement['findings'];

interface Check<Waived extends Moment = Moment> {
  readonly on: readonly CheckSubject[];
  /** The moments at which the check does not run, each with the reason. */
  readonly waived?: Readonly<Record<Waived, string>>;
  /** Default: `values`. */
  readonly stage?: Stage;
  readonly judge: (run: StepRun, context: Contexts[Exclude<Moment, NoInfer<Waived>>]) => Verdict | Promise<Verdict>;
}

/** A row, whatever it waives. */
export interface AnyCheck extends Pick<Check, 'on' | 'stage'> {
  readonly waived?: Readonly<Partial<Record<Moment, string>>>;
  judge(run: StepRun, context: Contexts[Moment]): Verdict | Promise<Verdict>;
}

/** Makes a row. It compiles only if `judge` can work with the context of each moment that is not waived. */
export function check<Waived extends Moment = never>(row: Check<Waived>): AnyCheck {
  return row as AnyCheck;
}

export function asWarnings(found: readonly Diagnostic[]): readonly Diagnostic[] {
  return found.map((one) => ({ ...one, severity: 'warning' }));
}
