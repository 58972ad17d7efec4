import { infra, sentence } from '../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList, throwErrors } from '../core/diagnostics.ts';
import { hasChanges, type Plan, type PlanVerb } from '../core/documents/plan.ts';
import { type Gap, gapsOf } from '../core/documents/unchecked-reasons.ts';
import { SENDING_AGAIN } from '../core/secrets/secret-sources.ts';
import { secretsGap, type UncomparedSecret, uncomparedSecretsOf } from '../core/secrets/uncompared-secrets.ts';
import { isUrn, stackPrefix } from '../core/steps/address.ts';
import { uncheckedIn } from '../core/steps/needed-outputs.ts';
import { displayObject } from '../core/values/value.ts';
import type { OpenIntent } from '../eventlog/event-log.ts';
import { isNameOf } from '../ownership/identity/target-selection.ts';
import { blockUnresolved, type Planning, startPlanning } from '../plan/context.ts';
import { prepareWithReads } from '../plan/decide/resolve-identities.ts';
import { uncoveredVariablesNote } from '../plan/decide/secret-notes.ts';
import { unansweredClaims, withUnanswered } from '../plan/declared/claims-without-playbook.ts';
import { stacksOfPlaybooks } from '../plan/declared/in-playbook.ts';
import { areDecisive } from '../plan/declared/leftovers.ts';
import { destroyWithNeeds } from '../plan/deletion/dependent-stacks.ts';
import { orderByFreedNames } from '../plan/deletion/freed-names-and-contents.ts';
import { type EnginePorts, type PlanRequest, type PlanResult, readLog } from '../plan/engine-ports.ts';
import { guardPlan, newPlaces } from '../plan/guard.ts';
import { earlierRequest, runningNotes } from '../plan/intents/messages.ts';
import { checkApis } from '../plan/missing-apis.ts';
import { billingWarnings, unlinkedProjects } from '../plan/missing-billing.ts';
import { withNameChecks } from '../plan/name-checks.ts';
import type { PlanRun } from '../plan/plan-run.ts';
import { runPlan } from '../plan/planner.ts';
import { checkLocally, isConverging, type Prepared } from '../plan/prepare/prepare.ts';
import { unknownTargets } from '../plan/prepare/selection.ts';
import { withRefusedReads } from '../plan/refused-reads.ts';
import { refreshesLog } from '../plan/stack-log-rows.ts';
import type { StepRun } from '../plan/step-run.ts';
import { intendAdopt } from './adopt.ts';
import { intendDestroy } from './destroy.ts';
import { unlistedStacks } from './watching/owned-report-parts.ts';

/** `infra plan`, and `adopt` and `destroy` without `--confirm`. Writes nothing. Throws DiagnosticError. */
export async function planPlaybook(ports: EnginePorts, request: PlanRequest): Promise<PlanResult> {
  const prepared = await prepareWithReads(ports, request);
  const local = await checkLocally(ports, prepared);
  const log = await readLog(ports, request, prepared.target);
  ports.onLogRead?.(prepared.target, log);
  const started = await startPlanning(ports, prepared, log);
  const planning = {
    ...started,
    sessionOf: request.sessionOf ?? started.sessionOf,
    ahead: request.ahead ?? started.ahead,
  };
  refuseUnknownTargets(planning);
  const run = await (request.settings.preflight ? planWithPreflight : planForReview)(planning, request.verb);
  const { digestInput, steps } = run;
  const plan = hasChanges(run.plan) ? await (await import('../plan/prices.ts')).withPrices(planning, run) : run.plan;
  const diagnostics = [
    ...plan.diagnostics,
    ...local,
    ...openElsewhere(log.openIntents, run, planning.prepared),
    ...log.diagnostics,
  ];
  const onlyRefreshes =
    !hasChanges(plan) &&
    (plan.steps.some(({ recordsOutcome }) => recordsOutcome) ||
      run.leftovers.length > 0 ||
      refreshesLog({ ...planning, steps }, log.stackRows));
  const recording = onlyRefreshes && areDecisive(run.leftovers, planning) && { recordsLeftovers: true };
  const work = request.withWork && { work: (await import('../plan/digest/work.ts')).workOf(planning, run) };
  return {
    plan: { ...plan, ...recording, diagnostics },
    digestInput,
    ...(onlyRefreshes && { onlyRefreshes }),
    ...work,
  };
}

/**
 * Plans, and refuses the whole plan as an apply would if a step acts outside its guard, or if a write lacks its
 * API. A place that can't be read gets a warning, because the apply may run under an identity that can read it.
 */
async function planForReview(planning: Planning, verb: PlanVerb, hasPreflight = false): Promise<PlanRun> {
  const planned = await planVerb(planning, verb);
  const isReplayed = planned.plan.replay !== undefined;
  const found = isReplayed ? [] : await guardPlan(planned, newPlaces([...planned.steps.values()]));
  throwErrors(found);
  const hint = 'An apply is refused unless its own identity can verify this.';
  const warnings = found.map((one) => ({ ...one, hint }));
  const apis = await checkApis(planned);
  // The preflight gives the same findings step by step, beside its others.
  const ofApis = hasPreflight ? [] : apis.diagnostics;
  throwErrors(ofApis);
  const ofBilling = billingWarnings(await unlinkedProjects(planning, planned), planned);
  const diagnostics = [...planned.plan.diagnostics, ...warnings, ...ofApis, ...ofBilling];
  const plan = await withNameChecks(planning, {
    ...planned,
    plan: { ...planned.plan, steps: await withRefusedReads(planning, planned, apis.steps), diagnostics },
  });
  emitSummary(planning.ports, plan);
  return { ...planned, plan };
}

/** Plans, and runs the preflight on the plan. The steps' events are held back until it has their results. */
async function planWithPreflight(planning: Planning, verb: PlanVerb): Promise<PlanRun> {
  const { ports, prepared } = planning;
  const emit: EnginePorts['emit'] = (event) => {
    if (event.type !== 'step_planned' && event.type !== 'plan_summary') ports.emit(event);
  };
  const run = await planForReview({ ...planning, ports: { ...ports, emit } }, verb, true);
  const plan = await (await import('../plan/preflight.ts')).withPreflight(run, prepared.options);
  for (const step of plan.steps) if (run.steps.has(step.address)) ports.emit({ type: 'step_planned', step });
  emitSummary(ports, plan);
  return { ...run, plan };
}

/**
 * Tells of the open intents for resources outside this plan. They block nothing here, but somebody should settle them,
 * unless their stack is running.
 */
function openElsewhere(
  open: readonly OpenIntent[],
  { plan, steps }: PlanRun,
  prepared: Prepared,
): readonly Diagnostic[] {
  if (open.length === 0) return [];
  const settled = [...steps.values()].flatMap(({ settlement }) => settlement?.open.intent ?? []);
  const planned = new Set([...plan.steps, ...settled].map(({ urn }) => urn));
  const declared = new Set([...prepared.declared.values()].map(({ declaration }) => declaration.urn));
  const stacks = stacksOfPlaybooks([prepared.playbook], prepared.options);
  // A held prune reads nothing, so it settles nothing.
  const held = [...steps.values()].filter(({ item }) => item.isPruned && item.verdict?.kind === 'kept');
  const unread = new Set(held.flatMap(({ urn, settlement }) => (settlement === null ? urn : [])));
  const interrupted = open
    .filter(({ intent, isRunning }) => !isRunning && (!planned.has(intent.urn) || unread.has(intent.urn)))
    .map((one) => {
      const { intent } = one;
      const why = declared.has(intent.urn) ? 'this run does not select' : 'this playbook does not declare';
      const detail = sentence`${earlierRequest(one, intent.urn)}, which ${why}.`;
      const severity = stacks.has(intent.stack) && !declared.has(intent.urn) ? 'warning' : 'note';
      return diagnostic('OPEN_INTENT', detail, {
        urn: intent.urn,
        severity,
        hint: infra('recover', '--stack', intent.stack),
      });
    });
  return [...interrupted, ...runningNotes(open, (urn) => planned.has(urn))];
}

/**
 * Turns a playbook's steps into those of the command, and plans them. All commands share the planner and the walker.
 */
export async function planVerb(base: Planning, verb: PlanVerb): Promise<PlanRun> {
  const planning = verb === 'destroy' ? await intendAnyDestroy(base) : base;
  const intended = verb === 'adopt' ? intendAdopt(base.prepared) : planning.prepared;
  const prepared = orderByFreedNames(destroyWithNeeds(blockUnresolved(intended, base), base), planning.ownership.model);
  const planned = await runPlan({ ...planning, prepared }, verb).finally(() => base.ahead?.drop());
  refuseUnknownRemovals(base, planned);
  const diagnostics = [
    ...withUnanswered(planned.plan.diagnostics, await unansweredIn(base, planned)),
    ...uncoveredVariablesNote([...planned.steps.values()]),
  ];
  const plan = { ...planned.plan, diagnostics, gaps: gapsOfPlan(base, planned) };
  return { ...planned, plan };
}

/**
 * Tells of the owned resources that no playbook answers for. An adoption, a clean-up and a destroy from the log don't,
 * since they cover only a part.
 */
async function unansweredIn(
  { ports, ownership, prepared }: Planning,
  { steps }: PlanRun,
): Promise<readonly Diagnostic[]> {
  const { verb, playbook, declared, options } = prepared;
  const kinds = new Set([...declared.values()].map(({ spec }) => spec.kind));
  const isCleanUp = kinds.has('delete') && !kinds.has('ensure');
  if (verb === 'adopt' || playbook.isFromLog || isCleanUp) return [];
  const read = [...steps.values()].filter(({ address, liveId }) => declared.has(address) && liveId !== null);
  const resolved = new Map(read.map(({ address, urn, liveId }) => [address, { urn, id: liveId }]));
  return await unansweredClaims(ports, ownership, { playbooks: [playbook], declared, resolved, options });
}

export function emitSummary(ports: EnginePorts, plan: Plan): void {
  const { summary, digest, undeclared, output_changes, deferred, gaps } = plan;
  ports.emit({ type: 'plan_summary', summary, digest, undeclared, output_changes, deferred, gaps, run: plan });
}

function gapsOfPlan({ prepared, logGap, ownership, ports }: Planning, { steps, excluded }: PlanRun): readonly Gap[] {
  const runs = [...steps.values()];
  const { all, stacks = [] } = prepared.options;
  const unlisted = all ? unlistedStacks(ownership.model, stacks, ports.isEphemeral) : [];
  const unselected = prepared.skipped.filter(({ why }) => why.reason === 'unselected').length + excluded.length;
  const staying = runs.filter(({ kind, change }) => kind === 'ensure' && change !== 'replace');
  const unread = runs.filter(isUnread).length + uncheckedIn(prepared.playbook);
  const unreturned = staying.flatMap(({ live }) => live?.unreturned ?? []);
  return [
    ...unlisted,
    ...gapsOf({ unselected_steps: unselected }),
    ...secretsGap(isConverging(prepared) ? runs.flatMap(unsentSecrets) : []).map((gap) => ({ ...gap, isOfPlan: true })),
    ...gapsOf({ unreturned_values: unreturned.length }).map((gap) => ({ ...gap, names: [...new Set(unreturned)] })),
    // An offline plan was asked to read nothing.
    ...gapsOf({ unread }).map((gap) => ({ ...gap, failed: !prepared.options.offline })),
    ...gapsOf({
      unread_variables: runs.filter(({ live }) => live?.warnings.some(({ code }) => code === 'DEPLOYMENT_UNCHECKED'))
        .length,
      unread_log: Number(logGap !== null),
    }),
  ];
}

function isUnread({ change, observation: seen, owned }: StepRun): boolean {
  if (change === 'unknown') return true;
  if (seen?.kind === 'not_visible') return change === 'create' && owned !== undefined;
  // A conflict with the step is what a read has shown.
  return seen?.kind === 'unreadable' && seen.why.code !== 'CONFLICT';
}

/**
 * The step's secrets that an apply neither compares nor sends. An update sends one only with a new revision or source,
 * or as a part of a changed field.
 */
function unsentSecrets({ address, item, kind, change, desired, live }: StepRun): readonly UncomparedSecret[] {
  if (kind !== 'ensure' || live === null || (change !== 'none' && change !== 'update')) return [];
  const secrets = uncomparedSecretsOf({ address, step: item.step, desired: displayObject(desired) }, live);
  if (change === 'none' || secrets.length === 0) return secrets;
  const changed = Object.keys(live.change.diff);
  const isRevised = changed.some((field) => SENDING_AGAIN.includes(field));
  return isRevised ? [] : secrets.filter(({ field, sort }) => sort === 'supplied' && !changed.includes(field));
}

async function intendAnyDestroy(base: Planning): Promise<Planning> {
  const { isFromLog, selectedStacks } = base.prepared.playbook;
  const { stack } = base.prepared.options;
  if (selectedStacks !== undefined) return (await import('./destroy/several-stacks.ts')).intendDestroyOfStacks(base);
  if (!isFromLog || stack === null) return intendDestroy(base);
  return (await import('./destroy/from-log.ts')).intendDestroyFromLog(base, stack);
}

/**
 * Throws DiagnosticError if `--target` or `--exclude` names nothing. A step may have left the playbook, so this needs
 * the log.
 */
export function refuseUnknownTargets(planning: Planning): void {
  const { prepared } = planning;
  const { targets, excludes } = prepared.options;
  const isStepName = (word: string) => !mayBeRemoval(prepared, word);
  const hint = `A removal can't be a target. Target its authoritative step (${shortList(authoritiesOf(prepared))}), and name the removals that should wait in --exclude.`;
  const urns = targets.filter((word) => mayBeRemoval(prepared, word));
  throwErrors([
    ...unknownWords(planning, [...targets, ...excludes].filter(isStepName)),
    ...unknownWords(planning, urns).map((found) => ({ ...found, hint })),
  ]);
}

/**
 * Throws DiagnosticError if a URN in `--exclude` is no grant that the plan would remove: misspelt, it would spare
 * nothing. Only the live policies tell.
 */
function refuseUnknownRemovals(planning: Planning, { steps, excluded }: PlanRun): void {
  const { prepared, ownership } = planning;
  const isUnread = ({ item, change }: StepRun) =>
    item.declaration.authority !== undefined && (change === 'unknown' || change === 'blocked');
  const unmatched = prepared.options.excludes.filter(
    (word) =>
      mayBeRemoval(prepared, word) && !excluded.some((urn) => isNameOf(ownership, { urn }, word, prepared.options)),
  );
  if (unmatched.length === 0 || [...steps.values()].some(isUnread)) return;
  const hint = 'The plan has no such removal either. Plan without this --exclude, and copy the address from there.';
  throwErrors(unknownWords(planning, unmatched).map((found) => ({ ...found, hint })));
}

function authoritiesOf({ declared }: Prepared): readonly string[] {
  return [
    ...new Set(
      [...declared.values()].flatMap(({ step, declaration }) =>
        declaration.authority ? stackPrefix(step.selectedStack) + step.name : [],
      ),
    ),
  ];
}

function mayBeRemoval(prepared: Prepared, word: string): boolean {
  return (
    isConverging(prepared) &&
    (prepared.options.stacks ? isUrn(word) : /^[a-z]+:/.test(word)) &&
    authoritiesOf(prepared).length > 0
  );
}

function unknownWords({ prepared, ownership }: Planning, words: readonly string[]): readonly Diagnostic[] {
  const { owned, tombstones } = ownership.model;
  const isUnlogged = (word: string) =>
    ![...owned.values(), ...tombstones.values()].some((entry) => isNameOf(ownership, entry, word, prepared.options));
  return unknownTargets([...prepared.declared.values()], words.filter(isUnlogged));
}
