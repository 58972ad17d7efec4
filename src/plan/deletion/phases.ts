// An apply has two phases: first it creates and updates, then it removes. This file says which removals wait for which
// steps, and apply/phase-gate.ts lets them go. The writes of a later environment wait for phase one in the same way.

import { advice, type Hint, mention, sentence } from '../../core/command-hints.ts';
import { blockedBy, type Diagnostic, diagnostic, failure } from '../../core/diagnostics.ts';
import { hasPendingWrite, isPending } from '../../core/documents/plan.ts';
import { append, closureOf, type Edges } from '../../core/graph.ts';
import { stackName } from '../../core/log/fold.ts';
import { phrase } from '../../core/steps/reason-phrases.ts';
import { displayObject, lazily, once } from '../../core/values/value.ts';
import { soleAccessOf } from '../../ownership/identity/resource-index.ts';
import type { User } from '../../ownership/uses/use-graph.ts';
import { onlyDropsMembers } from '../access/step-access.ts';
import type { Planning } from '../context.ts';
import { blockersOf } from '../decide/blocked-dependants.ts';
import type { RemovalHold } from '../decide/set-decision.ts';
import { hasEdge } from '../graph/edges.ts';
import type { StepGraph } from '../graph/step-graph.ts';
import { fullStepName, isByAuthority } from '../prepare/link-steps.ts';
import type { Prepared } from '../prepare/prepare.ts';
import type { StepRun } from '../step-run.ts';
import { planAlone, pruneAlone } from './delete-first.ts';
import { PlannedRemovals, removesResource, resourceOfStep, sendsDelete } from './steps-that-remove.ts';
import { neededByWrites } from './wait-for-users.ts';

/**
 * Makes each removal wait for phase one of its stack. Two sorts don't wait: a delete that a write needs first, and a
 * revocation of access. Returns the holds of the removals whose phase one can't succeed, because a step is blocked.
 */
export function awaitPhaseOne(context: Planning, graph: StepGraph): ReadonlyMap<StepRun, RemovalHold> {
  const { runs } = graph;
  const holds = new Map<StepRun, RemovalHold>();
  const steps = runs.filter(mustSucceed);
  if (steps.length === 0) return holds;
  const { waiting, revocations } = splitDeletes(context, graph);
  // A step without a write may depend on a delete, and so can't come before it.
  const later = graph.from(waiting);
  // The log orders a revocation after the deletes of whatever depended on it, such as the secret version of a key. It
  // keeps that order, but goes even if those are not sent.
  for (const run of revocations) graph.relax(run, later);
  const wayPast = waysPast(context.prepared, runs);
  for (const [stack, removals] of Map.groupBy(waiting, (run) => run.stack)) {
    const own = steps.filter(isOfPhaseOne(context.prepared, stack));
    const blocked = own.find(({ change }) => change === 'blocked');
    const phaseOne = own.map(({ address }) => address).filter((address) => !later.has(address));
    if (blocked === undefined) graph.add(removals, [{ sort: 'phaseOne', to: phaseOne }]);
    else
      for (const run of removals)
        holds.set(run, { why: phrase('successor_blocked', blocked.address), hint: wayPast(run, blocked) });
  }
  return holds;
}

function mustSucceed({ kind, item, held }: StepRun): boolean {
  return kind !== 'delete' && item.held === null && held === null;
}

/**
 * Makes the work of each environment wait for phase one of the environments that `after` puts before it. Revocations
 * don't wait. Returns a warning for each blocked step that stops an environment. Throws DiagnosticError (CYCLE).
 */
export function awaitEarlierEnvironments({ ports }: Planning, graph: StepGraph): readonly Diagnostic[] {
  const { runs } = graph;
  const earlierThan = once((stack: string) => ports.earlierStacks?.(stack) ?? []);
  const ordered = runs.filter((run) => earlierThan(run.stack).length > 0 && isPending(run) && !onlyDropsMembers(run));
  if (ordered.length === 0) return [];
  const early = neededByWrites(graph);
  const work = ordered.filter((run) => !isPromptRevocation(run) || early.has(run.address));
  const removals = runs.filter(({ item }) => hasEdge(item, 'phaseOne'));
  const blocked = new Set<StepRun>();
  for (const [stacks, waiting] of Map.groupBy(work, (run) => earlierThan(run.stack))) {
    const steps = runs.filter((run) => mustSucceed(run) && stacks.includes(run.stack));
    refuseBackwardNeed(steps, waiting.filter(hasPendingWrite), graph);
    // A claim sends no request, so it may go ahead of an earlier environment's write that depends on its resource.
    const needed = graph.upTo(steps.filter(hasPendingWrite));
    const gated = waiting.filter(({ address }) => !needed.has(address));
    // A step without a write may depend on one that waits, and so can't come before it.
    const later = graph.from([...gated, ...removals]);
    const earlierPhase = steps.map(({ address }) => address).filter((address) => !later.has(address));
    if (earlierPhase.length > 0) graph.add(gated, [{ sort: 'earlierEnvironment', to: earlierPhase }]);
    const first = steps.find(({ change }) => change === 'blocked');
    if (first !== undefined) blocked.add(first);
  }
  return [...blocked].map(({ address }) => {
    const detail = sentence`The apply won't start the writes of later environments, because ${mention(address)} is blocked.`;
    return { ...blockedBy('earlier_environment', detail, { hint: wayPastEnvironment(address) }), severity: 'warning' };
  });
}

/** Throws DiagnosticError (CYCLE) if a write of an earlier environment needs one of these later writes first. */
function refuseBackwardNeed(earlier: readonly StepRun[], writes: readonly StepRun[], graph: StepGraph): void {
  const later = graph.from(writes);
  const user = earlier.find((run) => hasPendingWrite(run) && later.has(run.address));
  if (user === undefined) return;
  const needed = graph.upTo([user]);
  const write = writes.find(({ address }) => needed.has(address))?.address;
  const detail = sentence`${mention(user.address)} needs ${mention(String(write))} first, but after in infra.yaml puts that step's environment later.`;
  throw failure('CYCLE', detail, `Apply one --env at a time, or move ${write} to a stack that is in no environment.`);
}

export function wayPastEnvironment(broken: string): string {
  return `Fix ${broken}, and apply again. To go on without it, select only the later environment with --env.`;
}

/** Phase one of a stack has its own steps, and those of the selected stacks that need it. */
function isOfPhaseOne({ playbook: { dependants = [] }, options }: Prepared, stack: string) {
  const stacks = new Set([stack, ...dependants.flatMap((one) => (one.needs.includes(stack) ? one.stack : []))]);
  return ({ item: { step } }: StepRun) => stacks.has(step.selectedStack ?? stackName(step.stack ?? options.stack));
}

/** The deletes of phase two, and the revocations that wait for no phase. A delete that a write needs is in neither. */
function splitDeletes(context: Planning, graph: StepGraph) {
  const { runs } = graph;
  const early = neededByWrites(graph);
  const deletes = runs.filter((run) => sendsDelete(run) && !early.has(run.address));
  const inUse = accessInUse(context, runs, deletes);
  const waits = (run: StepRun) => !isAccess(run) || inUse.has(run);
  return { waiting: deletes.filter(waits), revocations: deletes.filter((run) => !waits(run)) };
}

/** Whether the step's resource is a grant, a membership, an IAM database login or an account's key. */
export function isAccess(run: StepRun): boolean {
  const { isGrant, isKey } = run.item.catalogue.traitsOf(run.item.spec.resourceType);
  return Boolean(isGrant || isKey || soleAccessOf(run.ownership, resourceOfStep(run)));
}

/** Whether the step revokes access without waiting for phase one. */
export function isPromptRevocation(run: StepRun): boolean {
  return run.kind === 'delete' && isAccess(run) && !hasEdge(run.item, 'phaseOne');
}

/**
 * The revocations among `deletes` that a resource may still need: a key with users, the grants of an account that a
 * resource runs as, before or after, and the public grants of a resource that is deleted itself.
 */
function accessInUse(context: Planning, runs: readonly StepRun[], deletes: readonly StepRun[]): ReadonlySet<StepRun> {
  if (!deletes.some(isAccess)) return new Set();
  const { ownership } = context;
  const removals = new PlannedRemovals(context, deletes);
  const ensured = runs.filter(({ kind }) => kind === 'ensure');
  const users = [...ownership.model.owned.values(), ...ensured.map(asDeclaredAndRead)];
  const uses = users.flatMap((user) => removals.graph.usesOf(user));
  const used = new Set(removals.among(uses).map(({ address }) => address));
  // Whoever reads the secret version that stores a key has that key.
  const hasUsers = ({ item, keyUsers }: StepRun) =>
    keyUsers?.awaited.length || item.dependsOn.some((copy) => used.has(copy));
  return new Set([
    ...removals.among(uses.filter(({ sort }) => sort === 'access' || sort === 'revision' || sort === 'mention')),
    ...ensured.filter(isUnready).flatMap((run) => removals.usedBy(resourceOfStep(run), ['former account'])),
    ...deletes.flatMap((run) => removals.usedBy(resourceOfStep(run), ['public grant'])),
    ...deletes.filter((run) => ownership.hasTrait(run.item.spec, 'isKey') && hasUsers(run)),
  ]);
}

function isUnready({ diagnostics }: StepRun): boolean {
  return diagnostics.some(({ code }) => code === 'NOT_READY');
}

function asDeclaredAndRead({ item, urn, address, desired, live }: StepRun): User {
  return { ...item.spec, urn: urn ?? address, lastDesired: displayObject(desired), live: live?.resource };
}

/** Warns on each prune whose successor is held and not ready. A held step delays no removal. */
export function warnOfUnreadySuccessors(runs: readonly StepRun[]): void {
  const passedOver = runs.filter((run) => run.kind === 'ensure' && !mustSucceed(run) && isUnready(run));
  const successors = new Map(passedOver.map((run) => [fullStepName(run.item), run]));
  for (const run of runs.filter((one) => one.item.isPruned && sendsDelete(one))) {
    const successor = successors.get(fullStepName(run.item));
    if (successor?.item.spec.resourceType !== run.item.spec.resourceType) continue;
    const detail = `It is deleted although its successor ${successor.address} is not ready, because that step is held.`;
    run.note(diagnostic('SUCCESSOR_NOT_READY', detail, { hint: 'To keep it, declare it in a step of its own.' }));
  }
}

/** Returns a function that words the hint of a removal which a `broken` step holds, for a person and for a pipeline. */
export function waysPast({ options }: Prepared, runs: readonly StepRun[]): (removal: StepRun, broken: StepRun) => Hint {
  const together = lazily(() => prunedTogether(runs));
  const alone = (run: StepRun) =>
    run.item.isPruned && !isByAuthority(run.item)
      ? pruneAlone([...closureOf([run.address], together())], options)
      : planAlone(run, options);
  return (removal, { address, kind }) => {
    const edit = kind === 'ensure' ? 'give that step reconcile: report, or take it' : 'take that step';
    return advice`Fix ${mention(address)}, and apply again. If it stays broken, plan this removal alone: \`${alone(removal)}\`. In a pipeline, ${edit} out of the playbook.`;
  };
}

/** For each pruned resource, the others that would keep it if they stayed: its users and its contents. */
export function prunedTogether(runs: readonly StepRun[]): Edges {
  const pruned = runs.filter(({ item }) => item.isPruned && !isByAuthority(item));
  const addresses = new Set(pruned.map(({ address }) => address));
  const edges = new Map(pruned.map((run) => [run.address, blockersOf(run).filter((one) => addresses.has(one))]));
  for (const { address, item } of pruned)
    if (item.verdict?.kind === 'within') append(edges, item.verdict.container, address);
  return edges;
}

/** Passes each hold on to the removals that wait for the held one, or that its delete would have taken along. */
export function withHeldDependants(holds: ReadonlyMap<StepRun, RemovalHold>, runs: readonly StepRun[]) {
  const all = new Map(holds);
  const dependants = new Map<string, StepRun[]>();
  for (const run of runs.filter((one) => one.kind === 'delete' && removesResource(one)))
    for (const address of blockersOf(run)) append(dependants, address, run);
  for (const [{ address }, hold] of all) for (const run of dependants.get(address) ?? []) all.getOrInsert(run, hold);
  return all;
}
