import type { Diagnostic } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { closureOf, groupBy } from '../../core/graph.ts';
import { type Occupant, occupiedBy } from '../../core/steps/occupants.ts';
import { displayObject } from '../../core/values/value.ts';
import type { ResourceKey } from '../../ownership/identity.ts';
import { StepResources } from '../../ownership/step-resources.ts';
import type { PlanContext } from '../context.ts';
import { awaiting, graphOf, type PreparedStep } from '../prepare/link.ts';
import type { Prepared } from '../prepare/prepare.ts';
import type { StepRun } from '../step-run.ts';

/**
 * Says why the cloud would refuse a planned delete: the resource still has contents or users, its occupants. An occupant
 * that this plan deletes or detaches does not count; instead the delete is made to wait for that occupant's step.
 */
export async function whyOccupied(context: PlanContext, run: StepRun): Promise<readonly Diagnostic[]> {
  const occupants = run.live?.occupants ?? [];
  // Nobody should be told to empty a protected resource.
  if (run.change !== 'delete' || occupants.length === 0 || run.held?.reason === 'protected') return [];
  // A replacement's delete waits for no other step.
  const canWait = run.item.declaration.replacedBy === undefined;
  const staying: Occupant[] = [];
  for (const occupant of occupants)
    if (!canWait || !(await awaitRemoval(context, run, occupant))) staying.push(occupant);
  return occupiedBy(staying);
}

/** Makes the delete wait for the steps that take the occupant out of its way. False if there is none. */
async function awaitRemoval(context: PlanContext, run: StepRun, occupant: Occupant): Promise<boolean> {
  const { byKey, edges } = stepIndex(context);
  const dependencies = run.dependencies.filter(({ liveId }) => liveId !== null && liveId === occupant.id);
  const steps = keysOf(run, occupant).flatMap((key) => byKey.get(key) ?? []);
  let isRemoved = false;
  for (const address of new Set([
    ...dependencies.map((one) => one.address),
    ...steps.map(({ step }) => step.address),
  ])) {
    const earlier = edges.get(run.address) ?? [];
    if (!earlier.includes(address) && closureOf([address], edges).has(run.address)) continue;
    // The edge comes first, so that two steps never wait for each other's plan.
    edges.set(run.address, [...earlier, address]);
    const other = await context.planned(address);
    if (other === undefined || !givesWay(other, run, occupant)) continue;
    if (!run.item.dependsOn.includes(address)) run.item = awaiting(run.item, address);
    isRemoved = true;
  }
  return isRemoved;
}

/** A user may give way through the step of one of its parts, as a router does through its NAT. */
function keysOf({ ownership }: StepRun, { id, urn, relation }: Occupant): readonly ResourceKey[] {
  const parts = id !== null && relation === 'user' ? ownership.deletedWith(id) : [];
  const urns = [...ownership.withId(id), ...parts].map((owned) => owned.urn);
  return [...urns, ...(urn === null ? [] : [urn])].map((one) => ownership.keyOf(one));
}

function givesWay(other: StepRun, run: StepRun, { relation }: Occupant): boolean {
  if (!hasPendingWrite(other)) return false;
  if (other.kind === 'delete') return true;
  const placed = ({ item, urn, desired }: StepRun) => ({
    ...item.spec,
    urn: urn ?? '',
    lastDesired: displayObject(desired),
  });
  const usedBy = run.item.catalogue.usesAmong?.([{ ...placed(run), resourceId: run.liveId }]);
  return relation === 'user' && other.change !== 'create' && (usedBy?.(placed(other)).length ?? 0) === 0;
}

interface StepIndex {
  readonly byKey: ReadonlyMap<ResourceKey, readonly PreparedStep[]>;
  /** The steps whose plans each step waits for. */
  readonly edges: Map<string, string[]>;
}

/** Built once per plan, and only if something is in the way of a delete. */
const INDEXES = new WeakMap<Prepared, StepIndex>();

function stepIndex({ prepared, ownership }: PlanContext): StepIndex {
  const known = INDEXES.get(prepared);
  if (known !== undefined) return known;
  const items = [...prepared.steps.values(), ...[...prepared.declared.values()].filter(({ isPruned }) => isPruned)];
  const resources = new StepResources(ownership, prepared.declared);
  const writing = items.filter(({ spec }) => spec.kind !== 'read');
  const index = {
    byKey: groupBy(writing, (item) => ownership.keyOf(resources.urnOf(item) ?? '')),
    edges: graphOf(items),
  };
  INDEXES.set(prepared, index);
  return index;
}
