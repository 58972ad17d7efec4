import type { FieldDetails, Leaf, Reset, UnmanagedField } from '../../core/changes/change.ts';
import { dangerNames, otherStacksOf } from '../../core/changes/dangers.ts';
import { OUTCOMES, SUMMARY_KEYS } from '../../core/documents/enums.ts';
import type { AppliedStep, ApplyReport, Plan, PlanStep } from '../../core/documents/plan.ts';
import type { Printed } from '../../core/documents/schemas/parts.ts';
import type { applied, appliedStep, planned, plannedStep } from '../../core/documents/schemas/plans.ts';
import { type Gap, isRoutineGap } from '../../core/documents/unchecked-reasons.ts';
import { topField } from '../../core/value-paths.ts';
import { dangerWording } from '../model/dangers.ts';
import { gapText } from '../model/gap-words.ts';
import { diagnosticDocument, envelope } from './diagnostic.ts';
import { priceKeys, priceSumKeys } from './prices.ts';

/** Key order is part of the output format: add new keys at the end. */
export function stepDocument(step: PlanStep): Printed<typeof plannedStep> {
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
    ...fieldDetails(step.resets ? { ...step, leaves: [...(step.leaves ?? []), ...step.resets.map(resetLeaf)] } : step),
    ...(step.unmanaged_fields && { unmanaged_fields: unmanagedFields(step.unmanaged_fields) }),
    kind: step.kind,
    dangers: dangerNames(step.dangers),
    danger_details: step.dangers.map((danger) => ({
      name: danger.kind,
      path: 'path' in danger ? danger.path : null,
      text: dangerWording(step, danger).text,
    })),
    ...(step.reverted && { reverted: step.reverted }),
    ...priceKeys(step),
  };
}

export function fieldDetails({ dropped = [], leaves = [], spellings = [] }: FieldDetails) {
  return { dropped, leaves: leaves.map(leafDocument), spellings };
}

/** Nobody has asked whether an update could change it. */
function resetLeaf({ path, desired, actual }: Reset): Leaf {
  return { field: topField(path), path, desired, actual, changeable: 'unknown' };
}

function leafDocument({ field, path, desired, actual, changeable }: Leaf) {
  return { field, path, desired, actual, changeable };
}

export function unmanagedFields(fields: readonly UnmanagedField[]) {
  return fields.map(({ path, before, actual, danger, verdict, added_keys }) => ({
    path,
    before,
    actual,
    danger,
    verdict,
    ...(added_keys && { added_keys }),
  }));
}

export function appliedStepDocument(step: AppliedStep): Printed<typeof appliedStep> {
  const { outcome, resource, provider_fact, operation, duration_ms } = step;
  return Object.assign(stepDocument(step), { outcome, resource, provider_fact, operation, duration_ms });
}

export function planSummary({ summary, undeclared }: Pick<Plan, 'summary' | 'undeclared'>) {
  return { ...inOrder(SUMMARY_KEYS, summary), undeclared: undeclared.length };
}

function inOrder<Key extends string>(keys: readonly Key[], counts: Readonly<Record<Key, number>>) {
  return Object.fromEntries(keys.map((key) => [key, counts[key]])) as Record<Key, number>;
}

/** The JSON of plan, and of adopt and destroy without `--confirm`. */
export function planOrApplyDocument(report: Plan | ApplyReport): Printed<typeof planned | typeof applied> {
  return 'execution_id' in report ? applyDocument(report) : planDocument(report);
}

export function planDocument(plan: Plan): Printed<typeof planned> {
  return {
    ...sharedKeys(plan, planSummary(plan), plan.steps.map(stepDocument)),
    undeclared: plan.undeclared,
    outputs: plan.outputs ?? {},
    ...notChecked(plan.gaps),
    ...keptKeys(plan),
    ...outputChangeKeys(plan),
    ...(plan.outputs_read && { outputs_read: plan.outputs_read }),
    ...deferredKeys(plan),
    ...(plan.replay && { replay: { file: plan.replay.file, recorded_at: plan.replay.recorded_at } }),
    ...priceSumKeys(plan.steps),
  };
}

/** The JSON of apply, and of adopt and destroy with `--confirm`: the plan's, each step with its outcome. */
export function applyDocument(report: ApplyReport): Printed<typeof applied> {
  const { execution_id, head, undeclared, outputs = {} } = report;
  const summary = { ...inOrder(OUTCOMES, report.summary), undeclared: undeclared.length };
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

export function deferredKeys({ deferred }: Pick<Plan, 'deferred'>) {
  return deferred === undefined ? {} : { deferred: deferred.map(({ stack, reason }) => ({ stack, reason })) };
}

function keptKeys({ kept }: Pick<Plan, 'kept'>) {
  return kept === undefined
    ? {}
    : { kept: kept.map(({ why, what }) => ({ reason: why, count: what.length, entries: what })) };
}

export function outputChangeKeys({ output_changes }: Pick<Plan, 'output_changes'>) {
  return output_changes === undefined ? {} : { output_changes };
}

export function notChecked(gaps: readonly Gap[] = []) {
  const entryOf = (gap: Gap) => ({
    reason: gap.reason,
    count: gap.count,
    failed: gap.failed,
    text: gapText(gap),
    ...(isRoutineGap(gap) && { routine: true }),
  });
  return { not_checked: gaps.map(entryOf) };
}

function sharedKeys<Summary, Step>(plan: Plan | ApplyReport, summary: Summary, steps: readonly Step[]) {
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
