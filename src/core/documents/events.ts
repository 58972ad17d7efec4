import type { Diagnostic } from '../diagnostics.ts';
import type { ProviderFact } from '../log/facts.ts';
import type { Violation } from '../policies/findings.ts';
import type { Words } from '../steps/resource.ts';
import type { DeferredStack } from '../steps/step.ts';
import type { JsonObject } from '../values/value.ts';
import type { Access } from './access.ts';
import type { Gap } from './gaps.ts';
import type { LeftOut, ProviderResource } from './inventory.ts';
import type { AppliedStep, Outcome, OutputChange, PlanStep, PlanSummary, UndeclaredEntry } from './plan.ts';
import type { DriftEntry, OrphanEntry, OwnedEntry, UncoveredGrant } from './reports.ts';
import type { SearchCoverage, UnmanagedEntry } from './watching.ts';

/** An event that the engine emits while a command runs. The views turn events into progress lines or NDJSON. */
export type EngineEvent =
  | { readonly type: 'plan_start'; readonly playbook: string; readonly steps: number }
  | { readonly type: 'step_planned'; readonly step: PlanStep }
  | {
      readonly type: 'plan_summary';
      readonly summary: PlanSummary;
      readonly digest: string | null;
      readonly undeclared: readonly UndeclaredEntry[];
      readonly output_changes?: readonly OutputChange[] | undefined;
      readonly deferred?: readonly DeferredStack[] | undefined;
      readonly gaps?: readonly Gap[] | undefined;
    }
  | { readonly type: 'lock_acquired'; readonly stacks: readonly string[] }
  | {
      readonly type: 'step_start';
      readonly words?: Words | undefined;
      readonly address: string;
      readonly action: string;
      readonly change: string;
      readonly urn: string | null;
    }
  | { readonly type: 'step_progress'; readonly address: string; readonly message: string }
  | { readonly type: 'operation'; readonly address: string; readonly operation: string; readonly attempt: number }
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
  | { readonly type: 'version'; readonly infra: string; readonly format_version: string }
  | { readonly type: 'drift_result'; readonly resource: DriftEntry }
  | { readonly type: 'orphan_result'; readonly orphan: OrphanEntry }
  | { readonly type: 'violation'; readonly violation: Violation }
  | { readonly type: 'grant_result'; readonly grant: UncoveredGrant }
  | { readonly type: 'access_result'; readonly access: Access }
  | { readonly type: 'unmanaged_result'; readonly resource: UnmanagedEntry }
  | { readonly type: 'owned_result'; readonly resource: OwnedEntry }
  | { readonly type: 'inventory_result'; readonly resource: ProviderResource }
  | { readonly type: 'output_result'; readonly outputs: JsonObject }
  /** The result of `import`: `playbook` is the generated playbook as YAML text. */
  | { readonly type: 'import_result'; readonly playbook: string }
  | ({ readonly type: 'summary'; readonly summary: Readonly<Record<string, number>> } & Coverage);

/** The things that a command's summary does not count, because they were not checked, not searched or left out. */
export interface Coverage {
  readonly gaps?: readonly Gap[] | undefined;
  readonly searched?: SearchCoverage | undefined;
  readonly leftOut?: readonly LeftOut[] | undefined;
}

/** One difference between the reviewed plan (`then`) and the current plan (`now`), in one field of one step. */
export interface Difference {
  readonly address: string;
  readonly field: string;
  readonly then: string;
  readonly now: string;
}
