// Joins the graph of uses to a plan's steps: which steps remove what a resource uses.

import { displayObject } from '../../core/values/value.ts';
import type { ResourceKey } from '../../ownership/identity/resource-index.ts';
import { type Use, type UseGraph, type User, type UseSort, useGraph } from '../../ownership/uses/use-graph.ts';
import type { Planning } from '../context.ts';
import type { StepRun } from '../step-run.ts';

/** Whether the apply deletes the step's resource: by a request, with its container, or to replace it. */
export function removesResource(run: StepRun): boolean {
  if (run.held !== null) return false;
  const goesAlong = run.change === 'none' && run.item.verdict?.kind === 'within';
  return goesAlong || run.change === 'delete' || run.change === 'replace';
}

export function sendsDelete(run: StepRun): boolean {
  return run.change === 'delete' && run.held === null;
}

/** A step's resource as its fact has it, or else as the step names it. */
export function resourceOfStep({ ownership, item, urn, desired, liveId }: StepRun) {
  const named = { ...item.spec, urn: urn ?? '', resourceId: liveId };
  return ownership.entryOf(urn ?? '') ?? { ...named, lastDesired: displayObject(desired) };
}

export class PlannedRemovals {
  readonly graph: UseGraph;
  readonly #byKey: ReadonlyMap<ResourceKey, StepRun>;

  constructor(context: Planning, removals: readonly StepRun[]) {
    this.graph = useGraph(context);
    this.graph.addCandidates(removals.map((run) => ({ ...resourceOfStep(run), live: run.live?.resource })));
    this.#byKey = new Map(removals.map((run) => [context.ownership.keyOf(run.urn ?? ''), run]));
  }

  of(key: ResourceKey): StepRun | undefined {
    return this.#byKey.get(key);
  }

  /** The removals of what `user` uses in one of these ways. */
  usedBy(user: User, sorts: readonly UseSort[]): readonly StepRun[] {
    return [...new Set(this.graph.usedBy(user, sorts))].flatMap((key) => this.of(key) ?? []);
  }

  /** The removals that these uses lead to. */
  among(uses: readonly Use[]): readonly StepRun[] {
    return [...new Set(uses.flatMap(({ key }) => this.of(key) ?? []))];
  }
}
