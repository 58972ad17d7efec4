// The result of `infra ci drift --unapplied`. Its values and sentences have passed the report filter.
import type { Diff } from '../changes/change.ts';
import type { SourcePosition } from '../diagnostics.ts';
import type { Access } from '../steps/member-access.ts';
import type { Known } from './authors-and-unmanaged.ts';
import type { PlanStep } from './plan.ts';

export interface Unapplied {
  /** The stacks that the run has tried to plan. */
  readonly stacks: readonly string[];
  readonly changes: readonly UnappliedChange[];
  /** The hashes of the further changes that `ignore` covers. */
  readonly ignored: readonly string[];
  readonly unplanned: readonly Unplanned[];
}

/** A step or an output of a stack's plan, which the drift report does not explain. */
export interface UnappliedChange extends Known {
  /** It changes with the declared values, even with hidden ones, and never with the live ones. */
  readonly hash: string;
  readonly stack: string;
  /** The step's address, which for a prune is the URN, or the output's name. */
  readonly address: string;
  /** Null for an output. */
  readonly step: Pick<PlanStep, 'urn' | 'change' | 'record' | 'words'> | null;
  readonly isHeld: boolean;
  /** The grant or membership that its delete ends. */
  readonly revoked?: Access;
  /** By the path of each value. */
  readonly diff: Diff;
  /** Why it is blocked or held. */
  readonly reasons: readonly string[];
  readonly source: SourcePosition | null;
}

/** A plan that has failed, or one of its steps whose change is not known. */
export interface Unplanned {
  /** Null for playbooks that were planned without a stack's name. */
  readonly stack: string | null;
  /** Null for the whole plan. */
  readonly address: string | null;
  /** Null if another finding or failed read has the cause. */
  readonly why: string | null;
  /** Its playbooks don't load, so the drift report lacks the stack too. */
  readonly isUnloaded?: true;
}

export function unplannedName({ stack, address }: Pick<Unplanned, 'stack' | 'address'>): string {
  const ofStack = stack === null ? 'the playbooks' : `stack ${stack}`;
  return address === null ? ofStack : `${address} in ${ofStack}`;
}
