import { advice, sentence } from '../core/command-hints.ts';
import { type Diagnostic, detailText, diagnostic, faultOf, isError, resourceList } from '../core/diagnostics.ts';
import type { UndeclaredEntry } from '../core/documents/plan.ts';
import { closureOf, type Edges, reversed } from '../core/graph.ts';
import type { Owned } from '../core/log/fold.ts';
import { localAddress } from '../core/steps/step.ts';
import type { Ownership } from '../ownership/identity/resource-index.ts';
import { stepNameOf } from '../ownership/identity/target-selection.ts';
import { KEPT_NEEDS, STATED, useGraph } from '../ownership/uses/use-graph.ts';
import { losesData, pruneAlone } from '../plan/deletion/delete-first.ts';
import { prunedTogether } from '../plan/deletion/phases.ts';
import type { StepRun } from '../plan/step-run.ts';
import type { Execution } from './execution-state.ts';

/**
 * Warns of each refused create whose predecessor still exists: the resource that the same step declared before. A prune
 * keeps the old resource until the new resource exists, so if the cloud refuses to have both, every later apply fails
 * too. The warning's hint has the plan that deletes the predecessor first.
 */
export function predecessorsInTheWay(execution: Execution, undeclared: readonly UndeclaredEntry[]): Diagnostic[] {
  const { steps, prepared } = execution;
  const staying = undeclared.filter(({ urn }) => !steps.get(urn)?.endedAs('deleted', 'absent'));
  if (staying.length === 0) return [];
  const pruned = prunedTogether([...steps.values()]);
  return [...steps.values()].filter(isRefusedCreate).flatMap((run) => {
    const old = predecessorsOf(run, staying).map(({ urn }) => urn);
    if (old.length === 0) return [];
    const targets = closureOf(old, pruned.size > 0 ? pruned : usersInLog(execution, run.ownership, staying));
    const remaining = [...targets].filter((urn) => !steps.get(urn)?.endedAs('deleted', 'absent'));
    const detail = sentence`The create of ${run.address} was refused, and ${resourceList(old)} still exists. The cloud may refuse to have both.`;
    const data = remaining.filter((urn) => holdsData(execution, run, urn));
    const cost =
      data.length === 0 ? 'Neither serves in between.' : sentence`That deletes the data in ${resourceList(data)}.`;
    const hint = advice`If so, change the new one, or delete the old one first: run \`${pruneAlone(remaining, prepared.options)}\`, apply that plan, and plan again. ${cost}`;
    return [run.locate(diagnostic('PREDECESSOR_STAYS', detail, { hint }))];
  });
}

/**
 * Maps each undeclared resource's URN to the other undeclared resources that would keep it from deletion: its contents
 * and users. They come from the log, because a plan without `--prune` has no steps for them.
 */
function usersInLog({ log }: Execution, ownership: Ownership, undeclared: readonly UndeclaredEntry[]): Edges {
  const all = undeclared.flatMap(({ urn, stack }) => ownership.entryOf(urn, stack) ?? []);
  const urns = new Map(all.map(({ urn }) => [ownership.keyOf(urn), urn]));
  const graph = useGraph({ ownership, stackRows: log?.stackRows ?? [] });
  graph.addCandidates(all);
  const keptBy = (user: Owned) =>
    graph.usedBy(user, ['inside', ...STATED, ...KEPT_NEEDS]).flatMap((key) => urns.get(key) ?? []);
  return reversed(new Map(all.map((user) => [user.urn, keptBy(user)])));
}

function holdsData({ steps }: Execution, { ownership }: StepRun, urn: string): boolean {
  const [deletion, owned] = [steps.get(urn), ownership.entryOf(urn)];
  return (deletion !== undefined && losesData(deletion)) || (owned !== null && ownership.holdsData(owned));
}

/** Status codes with which the cloud refuses a write. The write may still be logged as uncertain, as a repeat is. */
const REFUSALS = ['ALREADY_EXISTS', 'FAILED_PRECONDITION', 'INVALID_ARGUMENT', 'RESOURCE_EXHAUSTED'];

/**
 * Whether the cloud refused the step's create in a way that a predecessor could explain. That rules out grants, which
 * never exclude each other, and failures from missing permissions or temporary errors.
 */
function isRefusedCreate(run: StepRun): boolean {
  if (run.change !== 'create' || run.item.spec.isGrant || !run.endedAs('failed', 'uncertain')) return false;
  // The create went through, and its resource is only not ready.
  if (run.end?.isReadAnew) return false;
  // The resource exists, and a later request has failed.
  if (run.end?.diagnostics.some(({ code }) => code === 'PARTLY_DONE')) return false;
  const errors = run.end?.diagnostics.filter(isError) ?? [];
  if (run.endedAs('uncertain'))
    return errors.some(({ response }) => REFUSALS.some((code) => response?.answer?.startsWith(code)));
  return errors.some((why) => faultOf(why) === 'provider' && why.retryable !== true);
}

/**
 * The undeclared resources of the step's type that this step declared before. In a loop, these are the resources of the
 * step's own element; another element's counts only if the plan has found that it collides, or the refusal names it.
 */
function predecessorsOf(run: StepRun, undeclared: readonly UndeclaredEntry[]): readonly UndeclaredEntry[] {
  const { item, stack } = run;
  const ofStep = undeclared.filter(
    (one) => one.resource_type === item.spec.resourceType && one.stack === stack && stepNameOf(one) === item.step.name,
  );
  const ofElement = ofStep.filter(({ step }) => step === localAddress(item.step));
  if (ofElement.length > 0) return ofElement;
  const problems = [...run.diagnostics, ...(run.end?.diagnostics ?? [])];
  const words = new Set(problems.flatMap((one) => detailText(one).split(/[\s'",/:]|\.(?= |$)/)));
  const ownName = lastName(run.urn ?? '');
  return ofStep.filter(({ urn }) => words.has(lastName(urn)) && lastName(urn) !== ownName);
}

function lastName(urn: string): string {
  return urn.split(/[/:]/).at(-1) ?? urn;
}
