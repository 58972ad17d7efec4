import { hasPendingWrite } from '../core/documents/plan.ts';
import { isHeldByCloud } from '../core/steps/occupants.ts';
import { displayObject } from '../core/values/value.ts';
import type { StepEnd, StepRun } from '../plan/step-run.ts';
import { dependenciesOf, type Execution, finish, hasFailed } from './execution.ts';

// When the cloud refuses a delete because the resource is in use, the deletes that wait for it are normally blocked.
// This module has the exceptions.

function traitsOf({ item }: StepRun) {
  return item.catalogue.traitsOf(item.spec.resourceType);
}

/**
 * For a delete of a resource that the cloud also removes with its container, such as a Cloud SQL database: the step of
 * this run that has yet to delete the container. Otherwise undefined.
 */
export function containerToGo({ steps }: Execution, run: StepRun): StepRun | undefined {
  if (run.change !== 'delete' || traitsOf(run).yieldsToContainer !== true) return undefined;
  const placed = { ...run.item.spec, urn: run.urn ?? '', lastDesired: displayObject(run.desired) };
  const [container] = run.ownership.containersOf(placed);
  const isToGo = (other: StepRun) => other.change === 'delete' && hasPendingWrite(other) && other.end === null;
  return [...steps.values()].find((other) => other.liveId === container && isToGo(other));
}

/**
 * If the cloud refused a delete as in use, as for a database with open sessions, postpones the step until its
 * container's delete has ended. Otherwise the refusal would keep the container, which costs money. Returns false if the
 * step was not postponed, so that the refusal is final.
 */
export function leaveToContainer(execution: Execution, run: StepRun, refusal: StepEnd): boolean {
  const isInUse = refusal.outcome === 'failed' && refusal.diagnostics.some(({ code }) => code === 'IN_USE');
  const container = isInUse ? containerToGo(execution, run) : undefined;
  if (container === undefined) return false;
  execution.postponed.set(run, { container, refusal });
  const message = `still in use, so it goes with ${container.address}`;
  execution.ports.emit({ type: 'step_progress', address: run.address, message });
  return true;
}

/**
 * Takes up the postponed deletes once nothing else runs, and returns their steps. If a step's container still exists,
 * the step ends with its earlier refusal. If the container was deleted, the caller must run the step again, and the
 * step's read then records that the resource is gone.
 */
export function resumePostponed(execution: Execution): readonly StepRun[] {
  const all = [...execution.postponed];
  const due = all.filter(([, { container }]) => container.end !== null);
  // If no container's step has ended, two containers wait for each other's postponed contents. Then resume all.
  return (due.length > 0 ? due : all).map(([run, { container, refusal }]) => {
    execution.postponed.delete(run);
    if (container.endedAs('deleted', 'absent')) {
      run.observedAt = Number.NEGATIVE_INFINITY;
      run.settlement = null;
    } else finish(execution, run, refusal);
    return run;
  });
}

/**
 * Whether the delete `run` may go ahead although the delete `earlier`, which it waits for, has not succeeded. It may if
 * the cloud itself holds the earlier resource for hours or days, and only the order of creation ties the two. For
 * example, a reserved range may be deleted while the cloud still holds a subnet.
 */
export function mayOvertake(execution: Execution, run: StepRun, earlier: StepRun): boolean {
  // Only an order that reverses the order of creation may be overtaken. A `depends_on` that the user wrote on a delete
  // step is meant for the delete, and always holds.
  const isMirrored = execution.prepared.verb === 'destroy' || run.item.isPruned === true;
  if (!isMirrored || run.change !== 'delete' || traitsOf(run).hasListedUsers !== true) return false;
  return run.live?.occupants !== undefined && !isOccupiedBy(run, earlier) && waitsForCloud(execution, earlier);
}

/**
 * Whether the resource of `run` must stay because the update or delete of `user` has failed. If that delete failed only
 * because the cloud itself holds `user`, then `user` serves nobody any more, and keeps only the resources that it is
 * inside of or attached to.
 */
export function stillNeeds(user: StepRun, run: StepRun): boolean {
  return hasFailed(user) && (!isHeld(user) || isOccupiedBy(run, user));
}

function isOccupiedBy({ live }: StepRun, { liveId, urn }: StepRun): boolean {
  return live?.occupants?.some((occupant) => occupant.id === liveId || occupant.urn === urn) === true;
}

function isHeld({ end }: StepRun): boolean {
  return end?.diagnostics.some(isHeldByCloud) === true;
}

function waitsForCloud(execution: Execution, run: StepRun): boolean {
  if (run.change !== 'delete') return false;
  if (!run.endedAs('blocked')) return isHeld(run);
  const causes = dependenciesOf(execution, run).filter(hasFailed);
  return causes.length > 0 && causes.every((cause) => waitsForCloud(execution, cause));
}
