import { type Diagnostic, isError } from '../diagnostics.ts';
import type { PresentObservation } from './action-spec.ts';
import type { Occupant } from './blocking-contents.ts';
import type { ExclusiveUses } from './exclusive-uses.ts';
import type { Phrase } from './reason-phrases.ts';

/**
 * A write that a step proposes. A move and an undelete are updates. A replacement is a delete, and then a create that
 * `replaces` the deleted resource.
 */
export type Write =
  | { readonly kind: 'create'; readonly replaces: PresentObservation | null }
  | { readonly kind: 'update'; readonly live: PresentObservation }
  | { readonly kind: 'delete'; readonly live: PresentObservation };

/** The obstacles and effects that a provider foresees for one write. */
export interface Assessment {
  /**
   * An error among them blocks the write. The planner drops each obstacle whose resource an earlier step takes out of
   * the way. A delete that meets a new obstacle after the plan is refused, even if that is only a warning.
   */
  readonly obstacles: readonly Diagnostic[];
  /** The write's further effects. They never block it. */
  readonly warnings: readonly Diagnostic[];
  /** For a delete: the contents and users because of which the cloud would refuse it. Unset if none were looked for. */
  readonly occupants?: readonly Occupant[];
  /**
   * The names of the parts, contents and grants that the write ends, even if its step does not declare them, such as a
   * deleted gateway's domains. The digest covers them, so name only those that a pipeline's planner may read.
   */
  readonly lostParts?: readonly string[];
  readonly exclusiveUses?: ExclusiveUses | undefined;
  /** An update that would do harm now, and none later. A plan holds it, and refuses it just before the write. */
  readonly tooEarly?: TooEarly | undefined;
}

export interface TooEarly {
  readonly why: Phrase;
  readonly warning: Diagnostic;
}

export const NO_OBJECTION: Assessment = { obstacles: [], warnings: [] };

export function obstructed(...obstacles: readonly Diagnostic[]): Assessment {
  return { obstacles, warnings: [] };
}

/** Joins the findings of several checks of one write. Only the `first` can have more than findings and lost parts. */
export function joinAssessments(first: Assessment, ...others: readonly Assessment[]): Assessment {
  const all = [first, ...others];
  return {
    ...first,
    obstacles: all.flatMap(({ obstacles }) => obstacles),
    warnings: all.flatMap(({ warnings }) => warnings),
    lostParts: all.flatMap(({ lostParts = [] }) => lostParts),
  };
}

/** The errors as obstacles, and the rest as warnings. */
export function bySeverity(found: readonly Diagnostic[]): Assessment {
  return { obstacles: found.filter(isError), warnings: found.filter((one) => !isError(one)) };
}
