import { checkConfirmation, refused } from '../apply/confirmation.ts';
import { ended, startExecution } from '../apply/execution.ts';
import { guardPlan } from '../apply/guard.ts';
import { Journal, requireWritable } from '../apply/journal.ts';
import { rollBack } from '../apply/rollback.ts';
import { walk } from '../apply/walk.ts';
import { hasErrors } from '../core/diagnostics.ts';
import { UNSCOPED } from '../core/facts.ts';
import { stackName } from '../core/fold.ts';
import { type AppliedStep, type ApplyReport, type Plan, type PlanStep, summarizeOutcomes } from '../core/plan.ts';
import type { ApplyRequest, ApplyResult, EnginePorts } from '../plan/ports.ts';
import { checkFiles, type Prepared, prepare } from '../plan/prepare.ts';
import type { StepEnd, StepRun } from '../plan/step-run.ts';
import { isPruning, stacksOfPlaybooks } from '../plan/undeclared.ts';
import { planVerb } from './plan.ts';

/**
 * `infra apply`, and `adopt` and `destroy` with `--confirm`: locks, plans again, compares digests, and does what was
 * confirmed. Throws DiagnosticError if it can't start; nothing was sent then.
 */
export async function applyPlaybook(ports: EnginePorts, request: ApplyRequest): Promise<ApplyResult> {
  requireWritable(ports, request.verb);
  const prepared = prepare(ports, request.playbook, request.options, request.verb);
  await checkFiles(ports, prepared);
  const journal = new Journal(ports, { target: prepared.target, settings: request.settings, digest: request.confirm });
  return await journal.locked(stacksToLock(prepared), () => applyLocked(ports, request, prepared, journal));
}

function stacksToLock(prepared: Prepared): readonly string[] {
  const { steps, playbook, options } = prepared;
  if (isPruning(prepared)) return [...stacksOfPlaybooks([playbook], options)];
  const stacks = [...steps.values()].flatMap(({ spec, stack }) => (spec.kind === 'read' ? [] : [stackName(stack)]));
  return stacks.length === 0 ? [UNSCOPED] : stacks;
}

async function applyLocked(
  ports: EnginePorts,
  request: ApplyRequest,
  prepared: Prepared,
  journal: Journal,
): Promise<ApplyResult> {
  const { confirm, settings } = request;
  const log = await ports.log.read(prepared.target);
  const written = await log.factsOf(confirm);
  const planned = await planVerb(ports, prepared, request.verb, { ...log, isResumed: written.length > 0 });
  const { plan, digestInput, steps } = planned;
  const settlements = [...steps.values()].flatMap(({ settlement }) => settlement ?? []);
  await journal.settle(settlements);

  const begun = new Set([
    ...written.flatMap(({ step, playbook }) => (step === undefined ? [] : [step, `${playbook}/${step}`])),
    ...settlements.flatMap(({ open: { intent } }) => (intent.digest === confirm ? [intent.address] : [])),
  ]);
  const refusal = checkConfirmation(request, planned, begun);
  if (refusal !== null) return refusal;
  const outside = await guardPlan(planned);
  if (hasErrors(outside)) return refused(outside);
  if (plan.digest === confirm) await request.keepPlan({ plan, digestInput });

  const execution = startExecution({
    ports,
    prepared,
    settings,
    journal,
    steps,
    onEnd: announcer(ports, plan),
  });
  await walk(execution, [...steps.values()]);
  const incomplete = await rollBack(execution);

  const applied = plan.steps.map((shown) => showApplied(shown, steps.get(shown.address)));
  const report: ApplyReport = {
    ...plan,
    command: plan.command === 'plan' ? 'apply' : plan.command,
    // A partial apply is resumed with the confirmed digest, whatever is left of its plan.
    digest: confirm,
    diagnostics: [...plan.diagnostics, ...log.diagnostics, ...incomplete],
    steps: applied,
    summary: summarizeOutcomes(applied),
    execution_id: journal.executionId,
    head: await ports.log.head(),
  };
  ports.emit({ type: 'summary', summary: report.summary, execution_id: journal.executionId });
  return { kind: 'applied', report };
}

function announcer(ports: EnginePorts, plan: Plan): (run: StepRun, end: StepEnd) => void {
  const byAddress = new Map(plan.steps.map((shown) => [shown.address, shown]));
  return (run, { diagnostics }) => {
    const { address } = run;
    for (const found of diagnostics) ports.emit({ type: 'diagnostic', diagnostic: { ...found, address } });
    const shown = byAddress.get(address);
    if (shown !== undefined) ports.emit({ type: 'step_outcome', step: showApplied(shown, run) });
  };
}

/** A step that the plan skipped has no run. */
function showApplied(shown: PlanStep, run: StepRun | undefined): AppliedStep {
  const end = run?.end ?? ended('skipped');
  return {
    ...shown,
    urn: shown.urn ?? run?.urn ?? null,
    outcome: end.outcome,
    resource: end.resource ?? null,
    provider_fact: end.fact ?? null,
    operation: end.operation ?? null,
    duration_ms: end.durationMs ?? 0,
    diagnostics: [...shown.diagnostics, ...end.diagnostics],
  };
}
