import type { FieldDetails } from '../../core/changes/change.ts';
import { dangerNames, otherStacksOf } from '../../core/changes/dangers.ts';
import type { Gap } from '../../core/documents/gaps.ts';
import {
  type AppliedStep,
  type ApplyReport,
  OUTCOMES,
  type Plan,
  type PlanStep,
  SUMMARY_KEYS,
} from '../../core/documents/plan.ts';
import { gapText } from '../model/all-clear.ts';
import { dangerWording } from '../model/dangers.ts';
import { diagnosticDocument, envelope } from './diagnostic.ts';

/** Key order is part of the output format: add new keys at the end. */
export function stepDocument(step: PlanStep): object {
  return {
    address: step.address,
    step: step.step,
    action: step.action,
    provider: step.provider,
    backend: step.backend,
    urn: step.urn,
    stack: step.stack,
    reconcile: step.reconcile,
    change: step.change,
    present: step.present,
    record: step.record,
    depends_on: step.depends_on,
    input: step.input,
    desired: step.desired,
    actual: step.actual,
    recorded: step.recorded,
    diff: step.diff,
    unknown: step.unknown,
    would_call: step.would_call,
    converge: step.converge,
    plan_digest: step.plan_digest,
    held: step.held,
    drift: step.drift,
    preflight: step.preflight,
    source: { file: step.source.file, line: step.source.line, column: step.source.column },
    diagnostics: step.diagnostics.map(diagnosticDocument),
    resource_id: step.resource_id,
    state: step.state,
    desc: step.desc,
    ...(step.reconcile === 'adopt' ? { import: step.change === 'adopt' && step.recorded === null } : {}),
    ...fieldDetails(step),
    kind: step.kind,
    dangers: dangerNames(step.dangers),
    danger_details: step.dangers.map((danger) => ({
      name: danger.kind,
      path: 'path' in danger ? danger.path : null,
      text: dangerWording(step, danger).text,
    })),
    ...(step.reverted && { reverted: step.reverted }),
  };
}

export function fieldDetails({
  dropped = [],
  leaves: all = [],
  spellings = [],
  unmanaged_fields: unmanaged,
}: FieldDetails): object {
  const leaves = all.map(({ unsetPath: _unsetPath, ...leaf }) => leaf);
  if (unmanaged === undefined) return { dropped, leaves, spellings };
  const unmanaged_fields = unmanaged.map(({ path, before, actual, danger }) => ({ path, before, actual, danger }));
  return { dropped, leaves, spellings, unmanaged_fields };
}

export function appliedStepDocument(step: AppliedStep): object {
  const { outcome, resource, provider_fact, operation, duration_ms } = step;
  return Object.assign(stepDocument(step), { outcome, resource, provider_fact, operation, duration_ms });
}

export function planSummary({ summary, undeclared }: Pick<Plan, 'summary' | 'undeclared'>): object {
  return { ...Object.fromEntries(SUMMARY_KEYS.map((key) => [key, summary[key]])), undeclared: undeclared.length };
}

/** The JSON of plan, and of adopt and destroy without `--confirm`. */
export function planOrApplyDocument(report: Plan | ApplyReport): object {
  return 'execution_id' in report ? applyDocument(report) : planDocument(report);
}

export function planDocument(plan: Plan): object {
  return {
    ...sharedKeys(plan, planSummary(plan), plan.steps.map(stepDocument)),
    undeclared: plan.undeclared,
    outputs: plan.outputs ?? {},
    ...notChecked(plan.gaps),
    ...keptKeys(plan),
    ...outputChangeKeys(plan),
    ...deferredKeys(plan),
    ...(plan.replay && { replay: { file: plan.replay.file, recorded_at: plan.replay.recorded_at } }),
  };
}

/** The JSON of apply, and of adopt and destroy with `--confirm`: the plan's, each step with its outcome. */
export function applyDocument(report: ApplyReport): object {
  const { execution_id, head, undeclared, outputs = {} } = report;
  const counts = Object.fromEntries(OUTCOMES.map((outcome) => [outcome, report.summary[outcome]]));
  const summary = { ...counts, undeclared: undeclared.length };
  return {
    ...sharedKeys(report, summary, report.steps.map(appliedStepDocument)),
    execution_id,
    head,
    undeclared,
    outputs,
    ...notChecked(report.gaps),
    ...keptKeys(report),
    ...outputChangeKeys(report),
    ...deferredKeys(report),
  };
}

export function deferredKeys({ deferred }: Pick<Plan, 'deferred'>): object {
  return deferred === undefined ? {} : { deferred: deferred.map(({ stack, reason }) => ({ stack, reason })) };
}

function keptKeys({ kept }: Pick<Plan, 'kept'>): object {
  return kept === undefined
    ? {}
    : { kept: kept.map(({ why, what }) => ({ reason: why, count: what.length, entries: what })) };
}

export function outputChangeKeys({ output_changes }: Pick<Plan, 'output_changes'>): object {
  return output_changes === undefined ? {} : { output_changes };
}

export function notChecked(gaps: readonly Gap[] = []): object {
  return { not_checked: gaps.map((gap) => ({ reason: gap.reason, count: gap.count, text: gapText(gap) })) };
}

function sharedKeys(plan: Plan | ApplyReport, summary: object, steps: readonly object[]): object {
  const { mode, target, digest, stack, stacks, playbooks } = plan;
  const { path, name, sha256 } = plan.playbook;
  const keys = { mode, target, digest, stack, stacks, playbook: { path, name, sha256 }, playbooks, summary, steps };
  const others = otherStacksOf(plan.steps);
  const batches = plan.batches.map(({ request, addresses }) => ({ request, addresses }));
  return {
    ...envelope(plan.command, keys, plan.diagnostics),
    batches,
    ...(others.length > 0 && { other_stacks: others }),
  };
}
