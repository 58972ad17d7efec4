import type { Judge, UndeclaredFields } from '../../core/changes/baseline.ts';
import type { UnmanagedField } from '../../core/changes/change.ts';
import type { Omission } from '../../core/changes/ignored-by-drift.ts';
import type { Irreversible } from '../../core/changes/reverts.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import type { DriftEntry } from '../../core/documents/reports.ts';
import type { Observation, PresentObservation } from '../../core/steps/action-spec.ts';
import type { Json } from '../../core/values/value.ts';
import type { DriftIgnore } from '../../playbook/config/project.ts';

/** The baseline and redaction of one resource, from a log or from a Terraform state. */
export interface Expectation {
  /** The paths, without list positions, whose values no report may show. */
  readonly sensitive: readonly string[];
  /** Takes the differences that are nobody's change out of a read. `unsure` is what that leaves unchecked. */
  withoutNoise(read: Observation): {
    readonly seen: Observation;
    readonly unsure: readonly Omission[];
    /** The differences that were taken out, and have a verdict of their own. */
    readonly changes?: readonly UnmanagedField[];
  };
  /** The fields that are ignored because infra.yaml names the resources that write them. */
  ignoresIn?(read: PresentObservation): readonly DriftIgnore[];
  /** Compares the undeclared fields with the baseline. */
  undeclaredDrift(now: UndeclaredFields, judge: Judge): UndeclaredDrift;
  /** The entry as it is reported if a pipeline's deploy explains all its changes. Otherwise it stays as it is. */
  asDeploy(entry: DriftEntry, live: Json): DriftEntry;
  /** The warnings of a read that the resource's owner can act on. */
  remarksOn(seen: PresentObservation): readonly Diagnostic[];
}

/** The result of comparing the undeclared fields of a resource with its baseline. */
export interface UndeclaredDrift {
  readonly changes: readonly UnmanagedField[];
  /** The `changes` that `--revert` can't put back. */
  readonly irreversible: readonly Irreversible[];
  readonly lacksBaseline: boolean;
  readonly omitted: readonly Omission[];
  readonly warnings: readonly Diagnostic[];
}

export const NO_UNDECLARED_DRIFT: UndeclaredDrift = {
  changes: [],
  irreversible: [],
  lacksBaseline: false,
  omitted: [],
  warnings: [],
};
