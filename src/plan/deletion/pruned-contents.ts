// A delete step is planned before the prunes, so contents that the cloud wants deleted first block it at that time. The
// prunes are then decided as if the container stayed: the delete step waives nothing for them.

import { closureOf, reversed } from '../../core/graph.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Occupant } from '../../core/steps/blocking-contents.ts';
import type { ResourceKey } from '../../ownership/identity/resource-index.ts';
import { blockersOf } from '../decide/blocked-dependants.ts';
import { improveHints } from '../decide/set-decision.ts';
import { withEdges } from '../graph/edges.ts';
import type { StepGraph } from '../graph/step-graph.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import type { StepRun } from '../step-run.ts';
import { keysOfOccupant } from './blocking-contents.ts';
import { contentsOf } from './held-deletes.ts';
import { sendsDelete } from './steps-that-remove.ts';

export function isBlockedByContents({ kind, change, item, diagnostics }: StepRun): boolean {
  const isDeleteStep = kind === 'delete' && !item.isPruned;
  return isDeleteStep && change === 'blocked' && diagnostics.some(({ code }) => code === 'NOT_EMPTY');
}

/**
 * The delete steps to plan again because a prune deletes contents that blocked them, with the delete steps that they
 * block in turn. Each waits for the prunes of its contents.
 */
export function stepsFreedByPrunes(graph: StepGraph): readonly PreparedStep[] {
  const { runs } = graph;
  const prunes = new Map(
    runs.filter(({ item }) => item.isPruned).map((run) => [run.ownership.keyOf(run.address), run]),
  );
  const prunesOf = (keys: readonly ResourceKey[]) => keys.flatMap((key) => prunes.get(key) ?? []);
  const prunesInside = (run: StepRun) => prunesOf(contentsOf(run).map(({ urn }) => run.ownership.keyOf(urn)));
  const losesContents = (run: StepRun) =>
    prunesOf(blockingContents(run).flatMap((one) => keysOfOccupant(run, one))).some(sendsDelete);
  const takesKeptAlong = (run: StepRun) =>
    prunesInside(run).some(({ held, change }) => held !== null || change === 'blocked');

  const dependants = reversed(new Map(runs.map((run) => [run.address, blockersOf(run)])));
  const freed = new Set<StepRun>();
  for (const { address } of runs.filter(isBlockedByContents).filter(losesContents)) {
    const behind = closureOf([address], dependants);
    const group = runs.filter((run) => behind.has(run.address));
    if (group.every(mayBePlannedLate) && !group.some(takesKeptAlong)) for (const run of group) freed.add(run);
  }
  return runs
    .filter((run) => freed.has(run))
    .map((run) => {
      const later = graph.from([run]);
      // The run may need a grant on the container to delete it.
      const first = prunesInside(run).filter((one) => !one.item.spec.isGrant && !later.has(one.address));
      return withEdges(run.item, [{ sort: 'user', to: first.filter(sendsDelete).map(({ address }) => address) }]);
    });
}

/** Whether the step may be planned again, although the passes that compare steps have run: only a plain delete step. */
function mayBePlannedLate({ kind, item }: StepRun): boolean {
  return kind === 'delete' && !item.isPruned && !item.spec.isGrant;
}

function blockingContents({ assessment: { occupants = [] } }: StepRun): readonly Occupant[] {
  return occupants.filter(({ relation }) => relation === 'contents');
}

const PRUNE_THEM =
  "Set prune: true in the playbook's defaults, or plan with --prune. This stack no longer declares these contents, and a prune deletes them first.";

/** Advises a prune if it would delete all the contents that block the step. `unpruned` stay unless it is asked for. */
export function advisePrune(run: StepRun, unpruned: readonly Owned[]): void {
  const { ownership } = run;
  const keys = new Set(unpruned.filter((one) => !ownership.holdsData(one)).map(({ urn }) => ownership.keyOf(urn)));
  const wouldGo = (one: Occupant) => !one.mustSurvive && keysOfOccupant(run, one).some((key) => keys.has(key));
  const contents = blockingContents(run);
  if (contents.length > 0 && contents.every(wouldGo))
    improveHints(run, ({ code }) => (code === 'NOT_EMPTY' ? PRUNE_THEM : null));
}
