import { hasPendingWrite } from '../../core/documents/plan.ts';
import { addUnlessCycle } from '../../core/graph.ts';
import { type Occupant, occupiedBy } from '../../core/steps/blocking-contents.ts';
import { displayObject, onceWeakly } from '../../core/values/value.ts';
import type { Kind, ResourceKey } from '../../ownership/identity/resource-index.ts';
import { StepResources } from '../../ownership/identity/step-resources.ts';
import { asWarnings, type Judgement } from '../checks/check-type.ts';
import type { PlanContext } from '../context.ts';
import { graphOf } from '../graph/edges.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import type { Prepared } from '../prepare/prepare.ts';
import type { StepRun } from '../step-run.ts';

/**
 * Refuses a delete that the cloud would refuse because the resource still has contents or users, its occupants. An
 * occupant that this plan deletes or detaches does not count; instead the delete awaits that occupant's step.
 */
export async function judgeOccupants(run: StepRun, context: PlanContext): Promise<Judgement> {
  const { occupants = [] } = run.assessment;
  // A protected resource gets no such error, because its hint would tell the user to empty the resource.
  if (run.held?.reason === 'protected') return { findings: [] };
  // The delete of a replacement can't wait for other steps, so every occupant counts against it.
  const canWait = run.item.declaration.replacedBy === undefined;
  const [staying, awaits]: [Occupant[], string[]] = [[], []];
  for (const occupant of occupants) {
    const removers = canWait ? await removersOf(context, run, occupant) : [];
    if (removers.length === 0) staying.push(occupant);
    awaits.push(...removers.filter((address) => !run.item.dependsOn.includes(address)));
  }
  const found = occupiedBy(staying);
  return { findings: run.held === null ? found : asWarnings(found), awaits };
}

/**
 * The addresses of the steps that delete `occupant`, a resource inside or using the resource of the delete step `run`,
 * or that make it stop using that resource. A step that is held, or that itself waits for `run`, does not count.
 */
async function removersOf(context: PlanContext, run: StepRun, occupant: Occupant): Promise<readonly string[]> {
  const { byKey, edges } = stepIndex(context.prepared, context);
  const dependencies = run.dependencies.filter((other) => hasIdOfOccupant(other, run, occupant));
  const steps = keysOfOccupant(run, occupant).flatMap((key) => byKey.get(key) ?? []);
  const removers: string[] = [];
  for (const address of new Set([
    ...dependencies.map((one) => one.address),
    ...steps.map(({ step }) => step.address),
  ])) {
    // Record the edge before awaiting the other step's plan. That step's cycle check then sees it, so two steps never
    // wait for each other.
    if (!edges.get(run.address)?.includes(address) && !addUnlessCycle(edges, run.address, address)) continue;
    const other = await context.planned(address);
    if (other !== undefined && removesOccupant(other, run, occupant)) removers.push(address);
  }
  return removers;
}

/**
 * The keys of the resources whose steps may take an occupant out of a delete's way: the occupant itself and, if it uses
 * the resource rather than lying inside it, its owned parts. For example, a router stops using an address when the
 * router's NAT is deleted.
 */
export function keysOfOccupant(run: StepRun, occupant: Occupant): readonly ResourceKey[] {
  const { ownership } = run;
  const { id, urn, relation } = occupant;
  const kind = kindOfOccupant(run, occupant);
  const parts = id !== null && relation === 'user' ? ownership.deletedWith(kind, id) : [];
  const urns = [...ownership.withId(kind, id), ...parts].map((owned) => owned.urn);
  return [...urns, ...(urn === null ? [] : [urn])].map((one) => ownership.keyOf(one));
}

/** Whether the read of `other` found the resource that is in the way of the delete step `run`. */
export function hasIdOfOccupant({ item, liveId }: StepRun, run: StepRun, occupant: Occupant): boolean {
  return (
    liveId !== null && liveId === occupant.id && run.ownership.areOneKind(item.spec, kindOfOccupant(run, occupant))
  );
}

function kindOfOccupant({ item: { spec } }: StepRun, { resourceType = spec.resourceType }: Occupant): Kind {
  return { provider: spec.provider, resourceType };
}

/** Whether the write of `other` deletes the occupant, or ends its use of the resource that `run` deletes. */
function removesOccupant(other: StepRun, run: StepRun, { relation }: Occupant): boolean {
  if (!hasPendingWrite(other)) return false;
  if (other.kind === 'delete') return true;
  const placed = ({ item, urn, desired }: StepRun) => ({
    ...item.spec,
    urn: urn ?? '',
    lastDesired: displayObject(desired),
  });
  const usedBy = run.item.catalogue.uses.usesAmong([{ ...placed(run), resourceId: run.liveId }]);
  return relation === 'user' && other.change !== 'create' && usedBy(placed(other)).length === 0;
}

interface StepIndex {
  readonly byKey: ReadonlyMap<ResourceKey, readonly PreparedStep[]>;
  /** For each step address, the addresses of the steps that must be planned before it. */
  readonly edges: Map<string, string[]>;
}

/** A cache of one index for each plan. It is filled only if a delete meets an occupant. */
const stepIndex = onceWeakly((prepared: Prepared, { ownership }: PlanContext): StepIndex => {
  const items = [...prepared.steps.values(), ...[...prepared.declared.values()].filter(({ isPruned }) => isPruned)];
  const resources = new StepResources(ownership, prepared.declared);
  const writing = items.filter(({ spec }) => spec.kind !== 'read');
  return {
    byKey: Map.groupBy(writing, (item) => ownership.keyOf(resources.urnOf(item) ?? '')),
    edges: graphOf(items),
  };
});
