// A create that the cloud refuses costs nothing. A replacement has deleted its old resource by then, so it is blocked
// if its new resource can't exist together with that of another step.

import { mention, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { append } from '../../core/graph.ts';
import { displayObject, objectOf } from '../../core/values/value.ts';
import type { Planning } from '../context.ts';
import { withDependants } from '../decide/blocked-dependants.ts';
import type { Revision } from '../decide/set-decision.ts';
import type { StepGraph } from '../graph/step-graph.ts';
import type { StepRun } from '../step-run.ts';
import { type Collision, collisionsOfType, type Leaving, withLive } from './name-collisions.ts';

/**
 * Makes each replacement wait for the steps whose writes make room for it, such as by giving up an address range.
 * Returns the revisions that block the replacements for which no order makes room.
 */
export async function makeRoomForReplacements(context: Planning, graph: StepGraph): Promise<readonly Revision[]> {
  const { runs } = graph;
  const blocks = new Map<StepRun, Diagnostic[]>();
  const refuse = ({ write, old, clash }: Collision, why: string, hint: string) => {
    const detail = sentence`The new resource can't exist together with ${mention(old.urn)}, ${why}. ${clash.reason}`;
    append(blocks, write, diagnostic('CONFLICT', detail, { hint }));
  };
  const ensuring = runs.filter(({ kind }) => kind === 'ensure');
  for (const steps of Map.groupBy(ensuring, ({ item }) => item.spec.resourceType).values()) {
    const replacing = steps.filter((run) => run.deletion !== null && hasPendingWrite(run));
    if (replacing.length === 0) continue;
    const clashesWith = async (states: readonly Leaving[]) =>
      (await collisionsOfType(context, runs, replacing, states)).filter(({ write, old }) => old.urn !== write.urn);
    for (const lasting of await clashesWith(steps.flatMap(stateAfterPlan)))
      refuse(lasting, 'which another step declares', 'Change one of the two steps, so that both can exist.');
    for (const passing of await clashesWith(steps.filter(hasPendingWrite).flatMap(liveState))) {
      const { write, old } = passing;
      const giver = old.deletion?.address ?? '';
      if (blocks.has(write) || write.item.dependsOn.includes(giver)) continue;
      if (graph.addDependencies(write, [giver]).length > 0) continue;
      refuse(passing, `whose step ${giver} waits for this step`, `Use two applies: first let ${giver} make room.`);
    }
  }
  return withDependants(runs, blocks);
}

function stateAfterPlan(run: StepRun): readonly Leaving[] {
  return hasPendingWrite(run) ? [stateOf(run, [displayObject(run.desired)])] : liveState(run);
}

function liveState(run: StepRun): readonly Leaving[] {
  const { live } = run;
  if (live === null) return [];
  const fields = { ...displayObject(run.desired), ...objectOf(live.actual) };
  return [stateOf(run, [fields, withLive(fields, live.resource)])];
}

/** The step's resource with these values, as something that a new resource may clash with until the step's write. */
function stateOf(run: StepRun, spellings: Leaving['spellings']): Leaving {
  return { urn: run.urn ?? run.address, resourceType: run.item.spec.resourceType, spellings, deletion: run };
}
