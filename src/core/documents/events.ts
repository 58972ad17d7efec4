import type { Diagnostic } from '../diagnostics.ts';
import type { ProviderFact } from '../log/facts.ts';
import type { Words } from '../steps/action-spec.ts';
import type { DeferredStack } from '../steps/step.ts';
import type { SearchCoverage, UnmanagedEntry } from './authors-and-unmanaged.ts';
import type { LeftOut } from './inventory.ts';
import type { AppliedStep, Outcome, OutputChange, PlanStep, PlanSummary, RunHead } from './plan.ts';
import type { DriftEntry, OrphanEntry, UncoveredGrant } from './reports.ts';
import type { PrintedEvent } from './schemas/events.ts';
import type { Printed } from './schemas/parts.ts';
import type { difference } from './schemas/plans.ts';
import type { Gap } from './unchecked-reasons.ts';

/** An event that the engine emits while a command runs. The views turn events into progress lines or NDJSON. */
export type EngineEvent =
  | PrintedEvent<'plan_start' | 'lock_acquired' | 'step_progress' | 'operation'>
  | { readonly type: 'step_planned'; readonly step: PlanStep }
  | (Omit<PrintedEvent<'plan_summary'>, 'summary' | 'not_checked'> & {
      readonly summary: PlanSummary;
      readonly gaps?: readonly Gap[] | undefined;
      /** For the title that a terminal shows before the first step ends. */
      readonly run?: RunHead;
    })
  | (PrintedEvent<'step_start'> & { readonly words?: Words | undefined })
  | { readonly type: 'step_outcome'; readonly step: AppliedStep }
  | { readonly type: 'fact'; readonly provider_fact: ProviderFact; readonly target?: string }
  | {
      readonly type: 'diagnostic';
      readonly diagnostic: Diagnostic;
      /**
       * Set if the run was refused because its plan differs from the reviewed plan: the differences between the two.
       */
      readonly differences?: readonly Difference[];
    }
  | {
      readonly type: 'summary';
      readonly summary: Readonly<Record<Outcome, number>>;
      readonly execution_id: number;
      readonly output_changes?: readonly OutputChange[] | undefined;
      readonly deferred?: readonly DeferredStack[] | undefined;
      readonly gaps?: readonly Gap[] | undefined;
    };

/**
 * An event of the NDJSON output: the engine's events, the opening `version` line, and the results of commands without a
 * plan.
 */
export type StreamEvent =
  | EngineEvent
  | PrintedEvent<'version' | 'violation' | 'access_result'>
  | PrintedEvent<'owned_result' | 'inventory_result' | 'output_result' | 'import_result'>
  | PrintedEvent<'show_result' | 'history_result'>
  | { readonly type: 'orphan_result'; readonly orphan: OrphanEntry }
  | { readonly type: 'drift_result'; readonly resource: DriftEntry }
  | { readonly type: 'unmanaged_result'; readonly resource: UnmanagedEntry }
  | { readonly type: 'grant_result'; readonly grant: UncoveredGrant }
  | ({ readonly type: 'summary'; readonly summary: Readonly<Record<string, number>> } & Coverage);

/** The things that a command's summary does not count, because they were not checked, not searched or left out. */
export interface Coverage {
  readonly gaps?: readonly Gap[] | undefined;
  readonly searched?: SearchCoverage | undefined;
  readonly leftOut?: readonly LeftOut[] | undefined;
}

/** One difference between the reviewed plan (`then`) and the current plan (`now`), in one field of one step. */
export type Difference = Printed<typeof difference>;
