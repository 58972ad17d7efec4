// A domain, a queue or a disk has one holder at a time. A step that wants one runs after the step that gives it up. If
// this plan does not free it first, the step is blocked.

import { editOfStep, PUT_STEP_BACK } from '../../core/advised-edits.ts';
import { advice, type Hint, mention, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { append, closureOf } from '../../core/graph.ts';
import { reasonSentence } from '../../core/steps/hold-reasons.ts';
import { isProtected, protectionOf, takesWord, withoutGuard } from '../../ownership/protection/protection.ts';
import { lift } from '../advice/past-protection.ts';
import type { PlanContext } from '../context.ts';
import { isPruning } from '../declared/undeclared-resources.ts';
import { losesData, pruneAlone } from '../deletion/delete-first.ts';
import { lineToKeep, wayToKeep } from '../deletion/rename-suggestions.ts';
import { listedInUnprotect } from '../deletion/unprotect-entries.ts';
import { graphOf } from '../graph/edges.ts';
import type { StepGraph } from '../graph/step-graph.ts';
import type { StepRun } from '../step-run.ts';
import { withDependants } from './blocked-dependants.ts';
import type { Revision } from './set-decision.ts';

interface Handover {
  readonly taker: StepRun;
  readonly what: string;
  readonly holder: { readonly id: string; readonly text: string };
  /** The holder's step, if the plan has one. */
  readonly giver: StepRun | undefined;
}

type HandoverRefusal = readonly [why: Hint, hint: Hint];

/**
 * Orders each step that wants an exclusive resource after the update that frees it. Returns the blocks for the steps
 * whose wish this plan can't meet, which the caller passes to `revise`.
 */
export function planHandovers(context: PlanContext, graph: StepGraph): readonly Revision[] {
  const { runs } = graph;
  const takers = runs.filter(({ wanted }) => wanted.length > 0);
  const handovers = takers.flatMap((taker) =>
    taker.wanted.flatMap(({ what, holder }) => {
      const steps = runs.filter(({ liveId }) => liveId === holder?.id);
      return holder === null ? [] : { taker, what, holder, giver: steps.find(hasPendingWrite) ?? steps[0] };
    }),
  );
  const edges = graphOf(runs.map(({ item }) => item));
  for (const { taker, giver } of handovers)
    if (giver !== undefined && hasPendingWrite(taker)) edges.get(taker.address)?.push(giver.address);

  const blocks = new Map<StepRun, Diagnostic[]>();
  const refuse = (taker: StepRun, detail: Hint, hint: Hint) => {
    if (hasPendingWrite(taker)) append(blocks, taker, diagnostic('CONFLICT', detail, { hint }));
    else taker.note(diagnostic('CONFLICT', detail, { hint, severity: 'warning' }));
  };
  for (const handover of handovers) {
    const { taker, holder, giver } = handover;
    const refusal =
      giver === undefined
        ? whyNotPruned(context, handover)
        : (whyKept(giver, handover) ?? whyLate(giver, taker, edges));
    if (refusal !== null) refuse(taker, sentence`${holder.text}, and ${refusal[0]}.`, refusal[1]);
    // A delete is put first together with its users' deletes, by deletion/delete-first.ts.
    else if (giver?.kind === 'ensure' && hasPendingWrite(taker)) graph.addDependencies(taker, [giver.address]);
  }
  for (const { taker, first, what } of rivalsAmong(takers.filter(hasPendingWrite)))
    refuse(taker, `${first.address} and ${taker.address} both use ${what}, and only one can.`, 'Change one of them.');
  return withDependants(runs, blocks);
}

/**
 * Blocks the steps that count on a delete which the plan does not make after all. `runs` has the prunes too. Empty once
 * every handover is possible.
 */
export function unfreedTakers({ ownership }: PlanContext, runs: readonly StepRun[]): readonly Revision[] {
  const blocks = new Map<StepRun, Diagnostic[]>();
  for (const taker of runs.filter(hasPendingWrite))
    for (const { holder } of taker.wanted) {
      if (holder === null) continue;
      const urns = ownership.withBareId(holder.id).map(({ urn }) => urn);
      const steps = runs.filter(({ liveId, address }) => liveId === holder.id || urns.includes(address));
      if (steps.some(hasPendingWrite)) continue;
      const [why, hint] = whyNotDeleted(steps[0]);
      append(blocks, taker, diagnostic('CONFLICT', sentence`${holder.text}, and ${why}.`, { hint }));
    }
  return withDependants(runs, blocks);
}

function whyNotDeleted(step: StepRun | undefined): HandoverRefusal {
  if (step === undefined)
    return ['this plan does not prune it', 'Prune it first, or select it too, with the playbook that declared it.'];
  const { address, held, item } = step;
  const kept = item.verdict?.kind === 'kept' ? item.verdict.why : undefined;
  const hint = kept?.hint ?? sentence`See what the plan says of ${mention(address)}.`;
  return [held === null ? 'this plan does not delete it' : sentence`is not pruned: ${reasonSentence(held)}`, hint];
}

/** Why the plan can't delete a holder that has no step. Null if `--prune` may, which `unfreedTakers` checks later. */
function whyNotPruned(context: PlanContext, { taker, holder }: Handover): HandoverRefusal | null {
  const { prepared, ownership } = context;
  const declared = new Set([...prepared.declared.values()].map(({ declaration }) => declaration.urn));
  const owned = ownership.withBareId(holder.id).find(({ stack, urn }) => stack === taker.stack && !declared.has(urn));
  const noStep = 'this plan has no step for it';
  if (owned === undefined) return [noStep, 'Apply the step that releases it first, or in the same plan.'];
  const protection = protectionOf(ownership, owned);
  if (isProtected(withoutGuard(protection))) {
    const first = advice`delete it first: ${pruneAlone([owned.urn], prepared.options)}`;
    const byEntry = listedInUnprotect(context)(owned)
      ? advice`To lose it with its data, ${first}`
      : advice`To lose it with its data, list its URN under unprotect, and ${first}`;
    const way = takesWord(protection, 'prune', 'unprotect')
      ? byEntry
      : lift(context, { way: 'prune', owned, item: taker.item }, { owned, guard: protection.guard, release: true })
          .hint;
    return ['is protected', sentence`${wayToKeep(context, owned) ?? PUT_STEP_BACK} ${way}`];
  }
  if (ownership.hasTrait(owned, 'losesData')) {
    const line = taker.change === 'create' ? lineToKeep(taker.item, owned, taker.desired) : null;
    const save =
      line === null
        ? 'Save'
        : advice`To rename it in place, add ${editOfStep(taker.address, line)} to this step. Otherwise save`;
    return [LOSES_DATA, advice`${save} the data, and delete it first: ${pruneAlone([owned.urn], prepared.options)}`];
  }
  if (isPruning(prepared, owned)) return null;
  const plan = (prepared.options.prune ?? prepared.playbook.prune) ? 'plan the whole stack' : 'plan with --prune';
  return [noStep, `If no playbook declares it any more, ${plan}, which deletes it first.`];
}

const LOSES_DATA = 'is not deleted first, because it holds data';

/** Why the holder's step does not give up what the taker wants. Null if its write does. */
function whyKept(giver: StepRun, { what, taker }: Handover): HandoverRefusal | null {
  const { address, change, held, assessment } = giver;
  if (held !== null || change === 'blocked')
    return [`its step ${address} is ${held === null ? 'blocked' : 'held'}`, `Let ${address} release it first.`];
  if (change === 'delete' && losesData(giver) && !taker.item.dependsOn.includes(address))
    return [LOSES_DATA, `Save the data, and add ${address} to this step's depends_on.`];
  const { declared = [], released = [] } = assessment.exclusiveUses ?? {};
  const frees = change === 'update' ? released.includes(what) : !declared.includes(what);
  return hasPendingWrite(giver) && frees
    ? null
    : [`its step ${address} keeps it`, `Have ${address} declare what it uses, without this one.`];
}

/** Refuses a handover whose giver waits for its taker. `edges` has all handovers, so both steps of a swap fail. */
function whyLate(giver: StepRun, taker: StepRun, edges: ReturnType<typeof graphOf>): HandoverRefusal | null {
  if (!closureOf([giver.address], edges).has(taker.address)) return null;
  const hint = `Use two applies: first let ${giver.address} give it up, then add it here.`;
  return [`its step ${giver.address} waits for this step`, hint];
}

/**
 * The steps that want the same thing as an earlier step. Linking misses that if one names it by a step, and the other
 * by its id.
 */
function rivalsAmong(takers: readonly StepRun[]) {
  const wishes = takers.flatMap((taker) => taker.wanted.map(({ what }) => ({ taker, what })));
  return [...Map.groupBy(wishes, ({ what }) => what).values()].flatMap(([first, ...others]) =>
    others.flatMap((one) =>
      first === undefined || first.taker.urn === one.taker.urn ? [] : { ...one, first: first.taker },
    ),
  );
}
