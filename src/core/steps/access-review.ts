// The review of a plan's writes that change who has access. Each write may be harmless alone, so a provider judges them
// together.
import type { Diagnostic } from '../diagnostics.ts';
import type { JsonObject, ValueObject } from '../values/value.ts';
import type { Declaration, PresentObservation } from './action-spec.ts';

export interface AccessWrite {
  readonly address: string;
  readonly declaration: Declaration;
  readonly desired: ValueObject;
  /** A replacement counts as a delete: the new resource is another identity. */
  readonly change: 'create' | 'update' | 'delete';
  readonly live: PresentObservation | null;
  /** The step uses the credential of the session that reviews. Findings are only about such steps. */
  readonly isOwn: boolean;
}

export interface AccessQuery {
  readonly writes: readonly AccessWrite[];
  /** The desired values of the grants that the log has of all stacks. */
  granted(): readonly JsonObject[];
}

export interface AccessFinding {
  readonly address: string;
  /** An error blocks the step. */
  readonly why: Diagnostic;
  /** The finding does not hold if the step runs only after these steps have succeeded. */
  readonly unlessAfter?: readonly string[];
}
