import { checkConfirmation, refusal } from '../apply/confirmation.ts';
import { ended, startExecution, unfinishedInTime } from '../apply/execution-state.ts';
import { withKnownValues } from '../apply/fill-placeholders.ts';
import { guardApply } from '../apply/guard.ts';
import { Journal, requireWritable } from '../apply/journal.ts';
import { predecessorsInTheWay } from '../apply/predecessor-warnings.ts';
import { changedNeeds, Publishing } from '../apply/publish-outputs.ts';
import { rollBack } from '../apply/rollback.ts';
import { walk } from '../apply/walk-graph.ts';
import { type Diagnostic, hasErrors } from '../core/diagnostics.ts';
import { type AppliedStep, type ApplyReport, type PlanStep, summarizeOutcomes } from '../core/documents/plan.ts';
import { UNSCOPED } from '../core/log/facts.ts';
import { stackName } from '../core/log/fold.ts';
import { policyErrorsOf } from '../core/policies/findings.ts';
import { withoutFreeValues } from '../core/secrets/env-and-header-values.ts';
import { isUrn, stackPrefix } from '../core/steps/address.ts';
import { isAboutReadiness } from '../core/steps/readiness.ts';
import { placeNames } from '../ownership/place-names.ts';
import { type Planning, startPlanning } from '../plan/context.ts';
import { prepareWithReads } from '../plan/decide/resolve-identities.ts';
import { stacksOfPlaybooks } from '../plan/declared/in-playbook.ts';
import { planAsConfirmed } from '../plan/digest/older-plans.ts';
import type { ApplyRequest, ApplyResult, EnginePorts } from '../plan/engine-ports.ts';
import { newPlaces } from '../plan/guard.ts';
import { staysOpen } from '../plan/intents/unanswered-creates.ts';
import { checkApis } from '../plan/missing-apis.ts';
import { missingPayloads } from '../plan/passes/missing-payloads.ts';
import type { PlanRun } from '../plan/plan-run.ts';
import { withPolicyWarnings } from '../plan/policies.ts';
import { showOutputs } from '../plan/prepare/outputs.ts';
import { checkLocally, type Prepared, prunesUndeclared } from '../plan/prepare/prepare.ts';
import type { StepEnd, StepRun } from '../plan/step-run.ts';
import { emitSummary, planVerb, refuseUnknownTargets } from './plan.ts';

export interface CheckedApply extends ApplyRequest {
  /** The caller's reasons to refuse the live plan, before its first write. They go before a stale digest. */
  readonly objections?: ((planning: Planning, planned: PlanRun) => Promise<readonly Diagnostic[]>) | undefined;
}

/**
 * `infra apply`, and `adopt` and `destroy` with `--confirm`: locks, plans again, compares digests, and does what was
 * confirmed. Throws DiagnosticError if it can't start; nothing was sent then.
 */
export async function applyPlaybook(ports: EnginePorts, request: CheckedApply): Promise<ApplyResult> {
  requireWritable(ports, request.verb);
  const prepared = await prepareWithReads(ports, request);
  await checkLocally(ports, prepared);
  const journal = new Journal(ports, { target: prepared.target, settings: request.settings, digest: request.confirm });
  const { takeOver } = prepared.options;
  const publishers = (prepared.playbook.publishers ?? []).map(({ stack }) => stack);
  const stacks = [...stacksToLock(prepared), ...publishers, ...takeOver];
  const result = await journal.locked(stacks, () => applyLocked(ports, request, prepared, journal));
  if (result.kind === 'refused') return result;
  // Releasing a lease adds a row, so the head is read last.
  return { ...result, report: { ...result.report, head: await ports.log.head() } };
}

function stacksToLock(prepared: Prepared): readonly string[] {
  const { steps, playbook, options } = prepared;
  if (prunesUndeclared(prepared) || playbook.selectedStacks !== undefined)
    return [...stacksOfPlaybooks([playbook], options)];
  const stacks = [...steps.values()].flatMap(({ spec, stack, reconcile }) =>
    spec.kind === 'read' && reconcile === null ? [] : [stackName(stack)],
  );
  return stacks.length === 0 ? [UNSCOPED] : stacks;
}

async function applyLocked(ports: EnginePorts, request: CheckedApply, prepared: Prepared, journal: Journal) {
  const { confirm, settings } = request;
  const log = await journal.read();
  const outdated = request.verb === 'destroy' ? [] : changedNeeds(prepared, log.stackRows);
  if (outdated.length > 0) return refusal(outdated);
  const planning = await startPlanning(ports, prepared, log);
  journal.watch(log, planning.ownership, prepared);
  const earlierFacts = await log.factsOf(confirm);
  // An earlier apply of this digest may have pruned the resource that `--target` names.
  if (earlierFacts.length === 0) refuseUnknownTargets(planning);
  const addressIn = (stack: string, address: string) =>
    prepared.options.stacks === undefined || isUrn(address) ? address : stackPrefix(stack) + address;
  const recorded = earlierFacts.flatMap(({ stack, step, playbook }) =>
    step === undefined ? [] : [addressIn(stack, step), addressIn(stack, `${playbook}/${step}`)],
  );
  const creating = log.openIntents.filter(({ intent }) => intent.digest === confirm && intent.operation === 'create');
  const alreadyWritten = new Set([
    ...recorded,
    ...creating.map(({ intent }) => addressIn(intent.stack, intent.address)),
  ]);
  const planned = await planAsConfirmed(request, planning, log, (from) =>
    planVerb({ ...from, alreadyWritten }, request.verb),
  );
  emitSummary(ports, planned.plan);
  const { digestInput, steps } = planned;
  const runs = [...steps.values()];
  const settlements = runs.flatMap(({ settlement }) => settlement ?? []);
  const begun = new Set([
    ...recorded,
    ...log.stackRows.flatMap((row) =>
      row.type === 'stack.outputs' && row.digest === confirm ? `${row.stack}:outputs` : [],
    ),
    ...settlements.flatMap(({ open: { intent } }) =>
      intent.digest === confirm ? [addressIn(intent.stack, intent.address)] : [],
    ),
  ]);
  const stale = checkConfirmation(request, planned, begun);
  const brokenLeases = log.diagnostics.filter(({ code }) => code === 'LEASE_EXPIRED');
  const missing = stale === null ? missingPayloads(runs) : [];
  if (missing.length > 0) return refusal([...missing, ...brokenLeases]);
  await journal.resolveIntents(
    runs.flatMap((run) => (staysOpen(run, ports.clock.now()) ? [] : (run.settlement ?? []))),
  );

  const objections = (await request.objections?.(planning, planned)) ?? [];
  if (objections.length > 0) return refusal([...objections, ...brokenLeases]);
  if (stale !== null) return refusal([...stale.diagnostics, ...brokenLeases], stale.differences);
  const forbidden = policyErrorsOf(runs);
  if (forbidden.length > 0) return refusal([...forbidden, ...brokenLeases]);
  const created = newPlaces(runs);
  const outside = await guardApply(planned, created);
  if (hasErrors(outside)) return refusal([...outside, ...brokenLeases]);
  const apis = await checkApis(planned);
  if (hasErrors(apis.diagnostics) && !settings.preflight) return refusal([...apis.diagnostics, ...brokenLeases]);
  const withApis = { ...planned, plan: { ...planned.plan, steps: apis.steps } };
  const plan = settings.preflight
    ? await (await import('../plan/preflight.ts')).withPreflight(withApis, prepared.options)
    : withApis.plan;
  const refused = plan.steps.flatMap((step) => step.diagnostics.filter(({ code }) => code === 'PREFLIGHT_REFUSED'));
  if (refused.length > 0) return refusal([...refused, ...brokenLeases]);
  if (plan.digest === confirm) await request.keepPlan({ plan, digestInput });

  const shown = new Map(plan.steps.map((step) => [step.address, step]));
  const outcomes = new Map<string, AppliedStep>();
  const results = (address: string) => steps.get(address)?.result;
  const onEnd = (run: StepRun, end: StepEnd) => {
    const { address, urn } = run;
    for (const found of end.diagnostics) ports.emit({ type: 'diagnostic', diagnostic: { ...found, address } });
    const asPlanned = shown.get(address);
    if (asPlanned === undefined) return;
    const step = showApplied(withKnownValues(withPolicyWarnings(asPlanned, run), run, results), end, urn);
    outcomes.set(address, { ...step, asPlanned: { dangers: asPlanned.dangers, diagnostics: asPlanned.diagnostics } });
    ports.emit({ type: 'step_outcome', step });
  };
  const resumed = new Set(runs.filter(({ address }) => begun.has(address)));
  const execution = startExecution({
    ports,
    prepared,
    settings,
    journal,
    log,
    steps,
    shown,
    resumed,
    newPlaces: created,
    onEnd,
  });
  const { ownership } = planning;
  const publishing = new Publishing({ ...planned, prepared, ownership, journal, digest: confirm }, log.stackRows);
  await publishing.begin();
  await walk(execution, runs);
  const incomplete = [...(await rollBack(execution)), ...(await publishing.end())];

  const applied = plan.steps.map((step) => outcomes.get(step.address) ?? showApplied(step, ended('skipped'), null));
  const { outputs, warnings } = showOutputs(prepared, steps);
  const newWarnings = warnings.filter(({ address }) => !plan.diagnostics.some((known) => known.address === address));
  const report: Omit<ApplyReport, 'head'> = {
    ...plan,
    command: plan.command === 'plan' ? 'apply' : plan.command,
    // A partial apply is resumed with the confirmed digest, whatever is left of its plan.
    digest: confirm,
    diagnostics: [
      ...plan.diagnostics,
      ...log.diagnostics,
      ...incomplete,
      ...predecessorsInTheWay(execution, plan.undeclared),
      ...unfinishedInTime(runs),
      ...newWarnings,
    ],
    outputs,
    place_names: { ...plan.place_names, ...placeNames(applied.flatMap(recordedBy)) },
    output_changes: publishing.report(),
    steps: applied,
    summary: summarizeOutcomes(applied),
    execution_id: journal.executionId,
  };
  const { summary, output_changes, deferred, gaps } = report;
  ports.emit({ type: 'summary', summary, execution_id: journal.executionId, output_changes, deferred, gaps });
  return { kind: 'applied', report } as const;
}

function recordedBy({ provider_fact: fact }: AppliedStep) {
  return fact === null ? [] : { resourceId: fact.resource_id ?? null, lastDesired: fact.desired };
}

/** `urn` stands in for a URN that the plan did not know yet. */
function showApplied(shown: PlanStep, end: StepEnd, urn: string | null): AppliedStep {
  const resource = end.resource ?? null;
  const isOnlyForPlan = (one: Diagnostic) => one.code === 'OTHER_RESOURCE' || (end.isReadAnew && isAboutReadiness(one));
  return {
    ...shown,
    urn: shown.urn ?? urn,
    outcome: end.outcome,
    // Other steps may use the variables, arguments and payloads that a read step finds. A report does not print them.
    resource: shown.change === 'read' ? withoutFreeValues(resource) : resource,
    provider_fact: end.fact ?? null,
    operation: end.operation ?? null,
    duration_ms: end.durationMs ?? 0,
    diagnostics: [...shown.diagnostics.filter((one) => !isOnlyForPlan(one)), ...end.diagnostics],
  };
}
