import { type Diagnostic, diagnostic, shortList, throwErrors } from '../core/diagnostics.ts';
import { compareText, groupBy } from '../core/graph.ts';
import {
  type DigestEntry,
  FORMAT_VERSION,
  hasPendingWrite,
  type Plan,
  type PlannedBatch,
  type PlanStep,
  type PlanVerb,
  summarize,
} from '../core/plan.ts';
import type { WriteChange } from '../core/resource.ts';
import { playbooksIn } from '../core/step.ts';
import { digestOf } from '../core/value.ts';
import { withDroppedLabels } from '../ownership/facts.ts';
import { Ownership } from '../ownership/identity.ts';
import { readSessions } from '../ownership/readers.ts';
import type { OpenedProvider } from '../providers/lifecycle-provider.ts';
import { duplicateUrns, futureGrantUrn } from './checks.ts';
import { planStep, wayToRead } from './observe.ts';
import { settledOwnership } from './open-intents.ts';
import type { EnginePorts, PlanResult } from './ports.ts';
import { type Prepared, type PreparedStep, unknownTargets } from './prepare.ts';
import { asDigested, digestEntry, showSkipped, showStep } from './show.ts';
import { type LogView, type PlanContext, StepRun } from './step-run.ts';
import { askAboutRenames, findUndeclared, isInLog, playbookOf } from './undeclared.ts';

/** A plan, with what applying it needs. */
export interface PlanRun extends PlanResult, Pick<PlanContext, 'sessionOf'> {
  /** By address, dependencies first. */
  readonly steps: ReadonlyMap<string, StepRun>;
}

/** Plans every step, as parallel as the dependencies allow, and makes the plan and its digest. Writes nothing. */
export async function runPlan(ports: EnginePorts, prepared: Prepared, verb: PlanVerb, log: LogView): Promise<PlanRun> {
  const ownership = new Ownership(ports.catalogues, log.model);
  if (!log.isResumed) refuseUnknownTargets(prepared, ownership);
  const started = new Map<string, Promise<StepRun>>();
  const context: PlanContext = {
    ports,
    prepared,
    ownership,
    openIntents: new Map(log.openIntents.map((open) => [open.intent.urn, open])),
    ownershipAfter: settledOwnership(ownership),
    open: providerOpener(ports, prepared),
    sessionOf: readSessions(),
    planned: (address) => started.get(address),
  };
  const shown = new Map<StepRun, PlanStep>();
  const planOne = async (within: PlanContext, item: PreparedStep) => {
    const converges = item.reconcile === 'enforce' || item.reconcile === 'report';
    const run = new StepRun(converges ? withDroppedLabels(ownership, item) : item, ownership);
    run.settlement = log.settledBefore?.get(run.address) ?? null;
    await planStep(within, run);
    const step = showStep(run);
    shown.set(run, step);
    ports.emit({ type: 'step_planned', step });
    return run;
  };
  const planAll: PlanAll = (within, items) => {
    for (const item of items) started.set(item.step.address, planOne(within, item));
    return Promise.all(started.values());
  };

  const playbooks = playbooksIn(prepared.playbook).map(({ path, name, sha256 }) => ({ path, name, sha256 }));
  ports.emit({
    type: 'plan_start',
    playbook: shortList(playbooks.map(({ path }) => path)),
    steps: prepared.order.length,
  });
  const own = await planAll(
    context,
    prepared.order.flatMap((address) => prepared.steps.get(address) ?? []),
  );
  const isConverging = verb === 'plan' || verb === 'apply';
  if (!isConverging) await requireProviders(context, own);
  refuseDuplicates(own, ownership);
  refuseDoubleRenames(own);
  const { runs, ...undeclared } = isConverging
    ? await planUndeclared(context, own, planAll)
    : { runs: own, entries: [], diagnostics: [] };

  const { target, stacks, playbook, skipped } = prepared;
  const digestInput = { verb: isConverging ? 'apply' : verb, target, stacks, steps: digestEntries(prepared, runs) };
  const steps = [
    ...runs.flatMap((run) => shown.get(run) ?? []),
    ...skipped.map(({ step, reason }) => showSkipped(step, reason, ports.catalogues)),
  ];
  const plan: Plan = {
    format_version: FORMAT_VERSION,
    command: verb,
    mode: modeOf(runs),
    target,
    digest: runs.some(isUndecided) ? null : digestOf(digestInput),
    stack: stacks.length === 1 ? (stacks[0] ?? null) : null,
    stacks,
    playbook: { path: playbook.path, name: playbook.name, sha256: playbook.sha256 },
    playbooks,
    summary: summarize(steps),
    steps,
    undeclared: undeclared.entries,
    batches: batchesOf(runs),
    diagnostics: [
      ...prepared.diagnostics,
      ...undeclared.diagnostics,
      ...undecidedNote(runs),
      ...rollbackNotes(prepared, runs),
    ],
  };
  ports.emit({ type: 'plan_summary', summary: plan.summary, digest: plan.digest, undeclared: plan.undeclared });
  const { sessionOf } = context;
  return { plan, digestInput, sessionOf, steps: new Map(runs.map((run) => [run.address, run])) };
}

/** Plans more steps, given dependencies first. Returns all that are planned so far. */
type PlanAll = (context: PlanContext, items: readonly PreparedStep[]) => Promise<readonly StepRun[]>;

/** Lists what the playbook no longer declares, and under `--prune` plans its deletion. */
async function planUndeclared(context: PlanContext, own: readonly StepRun[], planAll: PlanAll) {
  const { ports, prepared, ownership } = context;
  const { playbook, declared, options } = prepared;
  const read = own.filter(({ present }) => present !== 'unknown');
  const resolved = new Map(read.map(({ address, urn, live }) => [address, { urn, id: live?.id ?? null }]));
  const undeclared = await findUndeclared(ports, ownership, { playbooks: [playbook], declared, resolved, options });
  askAboutRenames(prepared, own, undeclared.all);
  const selected = undeclared.selected.filter((owned) => options.prune ?? playbookOf(prepared, owned).prune);
  if (selected.length === 0) return { ...undeclared, runs: own };
  const { pruneSteps, schedulePruning } = await import('./prune.ts');
  const { steps, diagnostics } = await pruneSteps(context, { ...undeclared, selected }, own);
  const widened = new Map([...declared, ...steps.map((item) => [item.step.address, item] as const)]);
  const runs = await planAll({ ...context, prepared: { ...prepared, declared: widened } }, steps);
  const scheduled = new Map(schedulePruning(runs).map((item) => [item.step.address, item]));
  for (const run of runs) run.item = scheduled.get(run.address) ?? run.item;
  return { ...undeclared, diagnostics, runs };
}

/** Opens one provider for each combination of auth, endpoint and settings. */
export function providerOpener(ports: EnginePorts, { options }: Prepared): PlanContext['open'] {
  const opened = new Map<string, Promise<OpenedProvider>>();
  return ({ step: { provider, auth, endpoint, settings } }) => {
    if (options.offline)
      return Promise.resolve({ kind: 'unusable', why: diagnostic('UNDECIDED', 'planned offline: nothing was read.') });
    const key = JSON.stringify([provider, auth, endpoint, settings]);
    const found = opened.get(key) ?? ports.pool.open({ provider, auth, endpoint, settings });
    opened.set(key, found);
    return found;
  };
}

/** A target may name a step that has left the playbook, so this check needs the log. */
function refuseUnknownTargets({ declared, options }: Prepared, ownership: Ownership): void {
  const words = [...options.targets, ...options.excludes].filter((word) => !isInLog(ownership, word));
  throwErrors(unknownTargets([...declared.values()], words));
}

/** Names that only the log or the cloud could resolve may turn out to mean one resource. */
function refuseDuplicates(runs: readonly StepRun[], ownership: Ownership): void {
  const managed = runs.map(({ item, urn, desired }) => ({
    step: item.step,
    held: item.held,
    urn: urn && ownership.canonicalUrn(urn),
    futureUrn: urn === null ? futureGrantUrn(item, desired) : null,
  }));
  throwErrors(duplicateUrns(managed.sort((a, b) => a.step.index - b.step.index)));
}

/** A `was:` in a loop holds for every element, so several new elements may claim one resource. */
function refuseDoubleRenames(runs: readonly StepRun[]): void {
  const renames = runs.filter((run) => 'was' in run.item.step.input && run.live?.id != null && hasPendingWrite(run));
  const hint = 'Remove was: and plan again. The plan prints a line that tells the elements of a loop apart.';
  throwErrors(
    [...groupBy(renames, ({ live }) => live?.id)].flatMap(([id, [first, ...others]]) =>
      others.map((run) =>
        run.locate(
          diagnostic('DUPLICATE_URN', `${first?.address} and ${run.address} would both rename or move ${id}.`, {
            hint,
          }),
        ),
      ),
    ),
  );
}

/** `adopt` and `destroy` decide on live resources, so they can't plan without auth. */
async function requireProviders(context: PlanContext, runs: readonly StepRun[]): Promise<void> {
  const missing: Diagnostic[] = [];
  for (const run of runs.filter(({ item }) => item.verdict === null || item.verdict.kind === 'unowned')) {
    const opened = await context.open(run.item);
    if (opened.kind === 'unusable') missing.push(run.locate({ ...opened.why, severity: 'error' }));
  }
  throwErrors(missing);
}

function digestEntries({ options, skipped }: Prepared, runs: readonly StepRun[]): readonly DigestEntry[] {
  const steps = new Map(runs.map((run) => [run.address, run]));
  const unplanned = skipped.map(({ step: { address }, reason }) => ({ address, why: `skipped: ${reason}` }));
  return [
    ...runs.map((run) => digestEntry(asDigested(run, steps, options), options)),
    ...unplanned.sort((a, b) => compareText(a.address, b.address)),
  ];
}

/** Equal for writes that can share a request: same batch key, credential and endpoint. */
export function batchOf({ item: { declaration, step } }: StepRun): string {
  return declaration.batchKey === null
    ? step.address
    : JSON.stringify([declaration.batchKey, step.auth, step.endpoint]);
}

/** The requests that serve more than one step. */
function batchesOf(runs: readonly StepRun[]): readonly PlannedBatch[] {
  const limitOf = ({ item, change }: StepRun) =>
    item.catalogue.batchLimit?.(item.declaration, change as WriteChange) ?? Number.POSITIVE_INFINITY;
  return [...groupBy(runs.filter(hasPendingWrite), (run) => `${limitOf(run)} ${batchOf(run)}`).values()]
    .flatMap((group) => [...groupBy(group.entries(), ([index, run]) => Math.floor(index / limitOf(run))).values()])
    .filter(({ length }) => length > 1)
    .map((batch) => ({
      request: batch[0]?.[1].item.declaration.batchKey ?? '',
      addresses: batch.map(([, run]) => run.address),
    }));
}

function modeOf(runs: readonly StepRun[]): Plan['mode'] {
  const live = runs.filter(({ provider }) => provider !== null).length;
  return live === 0 ? 'offline' : live === runs.length ? 'live' : 'mixed';
}

/** The step would write, but could not be read. A plan with such a step has no digest. */
export function isUndecided({ change, held }: StepRun): boolean {
  return change === 'unknown' && held === null;
}

function undecidedNote(runs: readonly StepRun[]): readonly Diagnostic[] {
  const undecided = runs.filter(isUndecided);
  if (undecided.length === 0) return [];
  const ways = [...new Set(undecided.flatMap(({ diagnostics }) => diagnostics.slice(0, 1).map(wayToRead)))];
  const detail = `${undecided.length} step${undecided.length === 1 ? ' was' : 's were'} planned without reading the cloud, so this plan has no digest and can't be applied.`;
  return [diagnostic('UNDECIDED', detail, { hint: `${ways.join(' ') || wayToRead(null)} Then plan again.` })];
}

/** The reviewer should know what a failure would delete. */
function rollbackNotes({ options }: Prepared, runs: readonly StepRun[]): readonly Diagnostic[] {
  if (!options.rollback) return [];
  const creates = runs.filter(
    ({ provider, change, held }) => provider?.recovery !== undefined && change === 'create' && held === null,
  );
  return [...new Set(creates.map(({ stack }) => stack))].sort().map((stack) => {
    const detail = `If a step of stack ${stack} fails, the resources that the run created in it are deleted again, newest first.`;
    return diagnostic('ROLLBACK_ON_FAILURE', detail, { hint: '--no-rollback keeps them' });
  });
}
