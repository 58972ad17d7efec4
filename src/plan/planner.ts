import { distinctHints, joinHints } from '../core/advice.ts';
import { type Diagnostic, diagnostic, shortList, throwErrors } from '../core/diagnostics.ts';
import {
  FORMAT_VERSION,
  hasPendingWrite,
  type Plan,
  type PlannedBatch,
  type PlanStep,
  type PlanVerb,
  summarize,
} from '../core/documents/plan.ts';
import { closureOf, groupBy, reversed } from '../core/graph.ts';
import type { Owned } from '../core/log/fold.ts';
import { playbooksIn } from '../core/steps/step.ts';
import { digestOf, referencesIn } from '../core/values/value.ts';
import type { Ownership } from '../ownership/identity.ts';
import type { Authorities } from './authority/authority.ts';
import type { PlanContext, Planning } from './context.ts';
import { decideReplacement, revise } from './decide/decide.ts';
import { noteLateWarnings } from './decide/late-results.ts';
import { dropWarningsForLiveValues } from './decide/live-value-warnings.ts';
import { wayToRead } from './decide/observe.ts';
import { planStep } from './decide/plan-step.ts';
import {
  checkReplaceFlags,
  checkReplacement,
  pruneGrantsAfterReplacements,
  wantsReplacement,
} from './decide/replacement.ts';
import { findCollisions, leavingResources } from './deletion/collisions.ts';
import { resolveCollisions } from './deletion/delete-first.ts';
import { awaitFormerUsers, neededDeletes } from './deletion/former-users.ts';
import { askAboutRenames } from './deletion/renames.ts';
import { findUndeclared, isPruning } from './deletion/undeclared.ts';
import { warnOfIdleSuccessors } from './deletion/warm-up.ts';
import { digestInputOf } from './digest/entries.ts';
import { isDisposableOrNew, withoutCloudGuard } from './ephemeral.ts';
import { withDroppedLabels } from './facts/step-facts.ts';
import { doneBeforeEdit, settledOwnership } from './intents/settlement.ts';
import { judgePlanned } from './policies.ts';
import type { PlanResult } from './ports.ts';
import { duplicateUrns, futureGrantUrn } from './prepare/checks.ts';
import { orderOf, type PreparedStep } from './prepare/link.ts';
import { showOutputs } from './prepare/outputs.ts';
import { isConverging, type Prepared } from './prepare/prepare.ts';
import { showSkipped, showStep } from './show.ts';
import { type Settlement, StepRun } from './step-run.ts';

/** A plan, together with the planned steps and the read sessions that `apply` needs to carry it out. */
export interface PlanRun extends PlanResult, Pick<PlanContext, 'sessionOf'> {
  /** The planned steps by address. Each step comes after its dependencies. */
  readonly steps: ReadonlyMap<string, StepRun>;
  /** The URNs of the grants that an authoritative step would remove, but that `--exclude` leaves out of the plan. */
  readonly excluded: readonly string[];
}

/**
 * Plans every selected step, in parallel where the dependencies allow, together with the deletes that `--prune` and
 * authoritative steps add. It only reads: nothing is written to the cloud or the log. The returned plan has no digest
 * if the change of a step that is not held stays `unknown`, as in an offline plan.
 */
export async function runPlan(planning: Planning, verb: PlanVerb): Promise<PlanRun> {
  const { ports, prepared, ownership, sessionOf } = planning;
  checkReplaceFlags(prepared);
  const started = new Map<string, Promise<StepRun>>();
  const planned = (address: string) => started.get(address);
  const peers = [...prepared.steps.values()].map(({ declaration }) => declaration);
  const context: PlanContext = { ...planning, planned, peers, ownershipAfter: settledOwnership(ownership) };
  const { replay } = ports;
  const show = (run: StepRun): PlanStep => (replay ? { ...showStep(run), plan_digest: null } : showStep(run));
  const shown = new Map<StepRun, PlanStep>();
  const announce = async (run: StepRun) => {
    if (ports.policies !== undefined) for (const found of await judgePlanned(ports.policies, run)) run.note(found);
    const step = show(run);
    shown.set(run, step);
    ports.emit({ type: 'step_planned', step });
  };
  // A delete step of the playbook is reported late, because it may still be blocked once all other steps are planned.
  const isOwnDelete = ({ kind, item }: StepRun) => isConverging(prepared) && kind === 'delete' && !item.isPruned;
  // An authoritative step may be blocked late too, and with it the steps that depend on it.
  const underAuthority = authoritiesWithDependants(prepared);
  const isProvisional = (run: StepRun) => isOwnDelete(run) || underAuthority.has(run.address);
  const planWith = async (within: PlanContext, item: PreparedStep, settlement: Settlement | null) => {
    const run = new StepRun(item, within.ownership);
    const dropsLabels = item.reconcile === 'enforce' || item.reconcile === 'report';
    const declaration = dropsLabels ? withDroppedLabels(run) : item.declaration;
    if (declaration !== item.declaration) run.item = { ...item, declaration };
    run.settlement = settlement;
    await planStep(within, run);
    return run;
  };
  const planAs = async (within: PlanContext, item: PreparedStep) => {
    const run = await planWith(within, item, planning.settledBefore?.get(item.step.address) ?? null);
    const done = run.kind === 'ensure' && run.settlement && (await doneBeforeEdit(run, run.settlement, ownership));
    // The step was edited after an interrupted write that did succeed. Plan it again with that write's facts, or the
    // plan would miss the fields that the edit removed.
    return done ? await planWith({ ...within, ownership: within.ownershipAfter(done) }, item, done) : run;
  };
  const planOne = async (within: PlanContext, item: PreparedStep) => {
    const unguarded = withoutCloudGuard(item, ownership);
    let run = await planAs(within, unguarded ?? item);
    if (unguarded !== null && !isDisposableOrNew(run)) run = await planAs(within, item);
    if (wantsReplacement(within, run)) decideReplacement(run, await checkReplacement(within, run), prepared.options);
    noteLateWarnings(run);
    if (!isProvisional(run)) await announce(run);
    return run;
  };
  const planAll: PlanAll = (within, items) => {
    for (const item of items) started.set(item.step.address, planOne(within, item));
    return Promise.all(started.values());
  };

  const playbooks = playbooksIn(prepared.playbook).map(({ path, name, sha256 }) => ({ path, name, sha256 }));
  const items = prepared.order.flatMap((address) => prepared.steps.get(address) ?? []);
  ports.emit({ type: 'plan_start', playbook: shortList(playbooks.map(({ path }) => path)), steps: items.length });
  const own = await planAll(context, items);
  if (!isConverging(prepared)) await requireProviders(context, own);
  refuseDuplicates(own, ownership);
  refuseDoubleRenames(own);
  const authorities =
    underAuthority.size === 0 ? null : await (await import('./authority/authority.ts')).reviewAuthorities(context, own);
  revise(authorities?.revisions ?? []);
  revise(await neededDeletes(context, own.filter(isOwnDelete), own));
  for (const run of own.filter(isProvisional)) await announce(run);
  const { runs, all, entries, excluded, diagnostics } = await planUndeclared(context, own, authorities, planAll);
  const leaving = leavingResources(runs, all);
  warnOfIdleSuccessors(ownership, runs, leaving);
  // Order the deletes among themselves before resolving collisions, and make them wait for updates only afterwards. A
  // resource that must be deleted first then takes its users' deletes with it, and does not wait for their updates.
  awaitFormerUsers(context, runs, 'delete');
  const reordered = resolveCollisions(context, runs, await findCollisions(context, runs, leaving));
  for (const run of reordered) shown.set(run, show(run));
  awaitFormerUsers(context, runs, 'ensure');
  // A destroy with a playbook needs no scheduling here: it has already ordered its pruned resources among the declared
  // resources.
  if (
    (isConverging(prepared) || prepared.playbook.isFromLog) &&
    (authorities !== null || runs.some(({ item }) => item.isPruned))
  ) {
    pruneGrantsAfterReplacements(runs);
    (await import('./deletion/prune-schedule.ts')).schedulePruning(runs);
  }

  const { target, stacks, playbook, skipped } = prepared;
  const byAddress = new Map(runs.map((run) => [run.address, run]));
  const hasDigest = !runs.some(isUndecided);
  // `plan` stores no plan that lacks a digest, so it can skip this work. The verbs that write need the entries even
  // then, to compare them with the reviewed plan.
  const digestInput = digestInputOf(prepared, hasDigest || verb !== 'plan' ? byAddress : new Map());
  const inOrder =
    reordered.size === 0 ? runs : orderOf(runs.map(({ item }) => item)).flatMap((one) => byAddress.get(one) ?? []);
  const steps = [
    ...inOrder.flatMap((run) => shown.get(run) ?? []),
    ...skipped.map(({ step, why }) => showSkipped(step, why, ports.catalogues)),
  ];
  const { outputs, warnings } = showOutputs(prepared, byAddress);
  const plan: Plan = {
    format_version: FORMAT_VERSION,
    command: verb,
    mode: modeOf(runs),
    target,
    digest: hasDigest ? digestOf(digestInput) : null,
    stack: stacks.length === 1 ? (stacks[0] ?? null) : null,
    stacks,
    playbook: { path: playbook.path, name: playbook.name, sha256: playbook.sha256 },
    playbooks,
    summary: summarize(steps),
    steps,
    undeclared: entries,
    batches: batchesOf(runs),
    outputs,
    ...(authorities && { kept: authorities.kept }),
    ...(replay && { replay, mode: 'offline', target: replay.target, digest: null }),
    diagnostics: [
      ...dropWarningsForLiveValues(prepared.diagnostics, byAddress),
      ...diagnostics,
      ...warnings,
      ...undecidedNote(runs),
      ...rollbackNotes(prepared, runs),
    ],
  };
  return { plan, digestInput, sessionOf, steps: byAddress, excluded };
}

/**
 * Plans further steps, which must be ordered with dependencies first. Returns all the steps planned so far, including
 * earlier calls'.
 */
type PlanAll = (context: PlanContext, items: readonly PreparedStep[]) => Promise<readonly StepRun[]>;

/**
 * The addresses of the authoritative steps, which remove the grants that they don't list, and of all the steps that
 * depend on them. Empty unless the verb is `plan` or `apply`, because no other verb removes undeclared grants.
 */
function authoritiesWithDependants(prepared: Prepared): ReadonlySet<string> {
  const steps = isConverging(prepared) ? [...prepared.steps] : [];
  const authorities = steps.flatMap(([address, { declaration }]) => (declaration.authority ? [address] : []));
  if (authorities.length === 0) return new Set();
  return closureOf(authorities, reversed(new Map(steps.map(([address, { dependsOn }]) => [address, dependsOn]))));
}

/**
 * Finds the owned resources that the playbook no longer declares. Then plans the extra delete steps: the grants that
 * authoritative steps remove and, if pruning is on, the undeclared resources. `own` are the playbook's planned steps,
 * and the returned `runs` are those plus the extra steps. For `adopt` and `destroy` it searches and plans nothing.
 */
async function planUndeclared(
  context: PlanContext,
  own: readonly StepRun[],
  authorities: Authorities | null,
  planAll: PlanAll,
) {
  const { ports, prepared, ownership } = context;
  if (!isConverging(prepared))
    return { runs: own, all: [], entries: context.undeclared ?? [], excluded: [], diagnostics: [] };
  const { playbook, declared, options } = prepared;
  // If a step's name or member comes from a resource that this plan replaces or updates, its read proves nothing. The
  // step may still turn out to mean the resource that it owns now.
  const replaced = new Set(own.flatMap(({ deletion }) => deletion?.address ?? []));
  const updated = new Set(own.flatMap(({ change, address }) => (change === 'update' ? address : [])));
  const awaitsName = ({ urn, item, desired }: StepRun) =>
    urn === null &&
    (item.dependsOn.some((one) => replaced.has(one)) ||
      referencesIn(desired['member'] ?? null).some(({ address }) => updated.has(address)));
  const read = own.filter((run) => run.present !== 'unknown' && !awaitsName(run) && !run.isNamedByLateRead);
  const resolved = new Map(read.map(({ address, urn, live }) => [address, { urn, id: live?.id ?? null }]));
  const undeclared = await findUndeclared(ports, ownership, { playbooks: [playbook], declared, resolved, options });
  askAboutRenames(prepared, own, undeclared.all);
  const pruned = undeclared.selected.filter((owned) => isPruning(prepared, owned));
  const planMore = (steps: readonly PreparedStep[]) => {
    const widened = new Map([...declared, ...steps.map((item) => [item.step.address, item] as const)]);
    return planAll({ ...context, prepared: { ...prepared, declared: widened } }, steps);
  };
  const removals =
    authorities && (await import('./authority/removals.ts')).removalSteps(context, authorities, own, pruned);
  const planned = removals === null ? own : await planMore(removals.steps);
  const revoked = planned.slice(own.length);
  for (const run of revoked) for (const note of removals?.notes.get(run.address) ?? []) run.note(note);
  // The search for undeclared resources and the review of authorities both warn of a playbook that does not load. Keep
  // only one of the warnings.
  const unloaded = undeclared.diagnostics.length > 0 ? undeclared.diagnostics : (authorities?.diagnostics ?? []);
  const { diagnostics: remarks = [], excluded = [] } = removals ?? {};
  const lacksStepIn = (runs: readonly StepRun[]) => {
    const keys = new Set(runs.map(({ address }) => ownership.keyOf(address)));
    return ({ urn }: Owned) => !keys.has(ownership.keyOf(urn));
  };
  const selected = pruned.filter(lacksStepIn(revoked));
  if (selected.length === 0) return { ...undeclared, excluded, diagnostics: [...unloaded, ...remarks], runs: planned };
  const { pruneSteps } = await import('./deletion/prune.ts');
  // A grant that an authoritative step removes must not keep `--prune` from deleting the resources that the grant
  // names.
  const going = revoked.filter(({ held, change }) => held === null && change !== 'blocked');
  const left = { ...undeclared, all: undeclared.all.filter(lacksStepIn(going)), selected };
  const { steps, diagnostics } = await pruneSteps(context, left, [...own, ...going]);
  return { ...undeclared, excluded, diagnostics: [...remarks, ...diagnostics], runs: await planMore(steps) };
}

/**
 * Throws DiagnosticError if two steps manage the same resource. Held steps, such as those with `dry_run`, don't count.
 * `prepare` checks this too, but some names are resolved only by the log or the cloud.
 */
function refuseDuplicates(runs: readonly StepRun[], ownership: Ownership): void {
  const managed = runs.map(({ item, urn, desired }) => ({
    step: item.step,
    held: item.held,
    urn: urn && ownership.canonicalUrn(urn),
    futureUrn: urn === null ? futureGrantUrn(item, desired) : null,
  }));
  throwErrors(duplicateUrns(managed.sort((a, b) => a.step.index - b.step.index)));
}

/**
 * Throws DiagnosticError if two steps would rename or move the same resource. That happens in a loop, where one `was:`
 * applies to every new element.
 */
function refuseDoubleRenames(runs: readonly StepRun[]): void {
  const renames = runs.filter((run) => 'was' in run.item.step.input && run.live?.id != null && hasPendingWrite(run));
  const hint = 'Remove was: and plan again. The plan prints a line that tells the elements of a loop apart.';
  const errors = [...groupBy(renames, ({ liveId }) => liveId)].flatMap(([id, [first, ...others]]) =>
    others.map((run) => {
      const detail = `${first?.address} and ${run.address} would both rename or move ${id}.`;
      return run.locate(diagnostic('DUPLICATE_URN', detail, { hint }));
    }),
  );
  throwErrors(errors);
}

/**
 * Throws DiagnosticError if a step has no usable auth. `adopt` and `destroy` call this, because they can't decide
 * anything without reading the live resources.
 */
async function requireProviders(context: PlanContext, runs: readonly StepRun[]): Promise<void> {
  const missing: Diagnostic[] = [];
  for (const run of runs.filter(({ item }) => item.verdict === null || item.verdict.kind === 'unowned')) {
    const opened = await context.open(run.item);
    if (opened.kind === 'unusable') missing.push(run.locate({ ...opened.why, severity: 'error' }));
  }
  throwErrors(missing);
}

/**
 * A key that is equal for steps whose writes can go into one request, such as grants in one IAM policy: they have the
 * same `batchKey`, auth and endpoint. For a step without a `batchKey`, it is the step's address.
 */
export function batchOf({ item: { declaration, step } }: StepRun): string {
  if (declaration.batchKey === null) return step.address;
  return JSON.stringify([declaration.batchKey, step.auth, step.endpoint]);
}

/**
 * Lists the requests that carry the writes of several steps, such as one IAM policy update for many grants, each with
 * the addresses of its steps.
 */
function batchesOf(runs: readonly StepRun[]): readonly PlannedBatch[] {
  const limitOf = ({ item, write }: StepRun) =>
    item.catalogue.batchLimit?.(item.declaration, write) ?? Number.POSITIVE_INFINITY;
  const batches: PlannedBatch[] = [];
  for (const group of groupBy(runs.filter(hasPendingWrite), (run) => `${limitOf(run)} ${batchOf(run)}`).values()) {
    const [first] = group;
    if (first === undefined) continue;
    const limit = limitOf(first);
    for (let start = 0; start < group.length; start += limit) {
      const addresses = group.slice(start, start + limit).map(({ address }) => address);
      if (addresses.length > 1) batches.push({ request: first.item.declaration.batchKey ?? '', addresses });
    }
  }
  return batches;
}

function modeOf(runs: readonly StepRun[]): Plan['mode'] {
  const live = runs.filter(({ provider }) => provider !== null).length;
  if (live === 0) return 'offline';
  return live === runs.length ? 'live' : 'mixed';
}

/**
 * Whether the step is not held and its change is `unknown`, because its resource could not be read, as in an offline
 * plan. A blocked step does not count. A plan with an undecided step has no digest.
 */
export function isUndecided({ change, held }: StepRun): boolean {
  return change === 'unknown' && held === null;
}

function undecidedNote(runs: readonly StepRun[]): readonly Diagnostic[] {
  const undecided = runs.filter(isUndecided);
  if (undecided.length === 0) return [];
  const found = undecided.flatMap(({ diagnostics }) => diagnostics.slice(0, 1).map(wayToRead));
  const ways = found.length === 0 ? [wayToRead(null)] : distinctHints(found);
  const detail = `${undecided.length} step${undecided.length === 1 ? ' was' : 's were'} planned without reading the cloud, so this plan has no digest and can't be applied.`;
  return [diagnostic('UNDECIDED', detail, { hint: joinHints([...ways, 'Then plan again.'], ' ') })];
}

/**
 * One note for each stack whose new resources a failed apply would delete again, so that the reviewer knows of the
 * rollback beforehand. Only creates through a provider that can roll back (`recovery`) count. Empty under
 * `--no-rollback`.
 */
function rollbackNotes({ options }: Prepared, runs: readonly StepRun[]): readonly Diagnostic[] {
  if (!options.rollback) return [];
  const creates = runs.filter((run) => run.provider?.recovery && run.change === 'create' && run.held === null);
  return [...new Set(creates.map(({ stack }) => stack))].sort().map((stack) => {
    const detail = `If a write of stack ${stack} fails, the resources that the run created in it are deleted again, newest first.`;
    return diagnostic('ROLLBACK_ON_FAILURE', detail, { hint: '--no-rollback keeps them' });
  });
}
