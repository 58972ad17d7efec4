// A revocation waits for its *successors*: the steps by which the same member gains access. They may share its request,
// so prune-schedule.ts orders them, and apply/revoke-after-grant.ts checks them just before the write.

import { sentence } from '../../core/command-hints.ts';
import { blockedBy } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import type { Access } from '../../core/steps/member-access.ts';
import { type Phrase, phrase, phraseSentence } from '../../core/steps/reason-phrases.ts';
import { once } from '../../core/values/value.ts';
import type { Planning } from '../context.ts';
import type { RemovalHold } from '../decide/set-decision.ts';
import { neededByWrites } from '../deletion/wait-for-users.ts';
import type { StepGraph } from '../graph/step-graph.ts';
import { withSuccessors } from '../prepare/link-steps.ts';
import { type Gain, isStep, type Mover, type StepRun } from '../step-run.ts';
import { deferredGains, Gains } from './gained-access.ts';
import { accessListOf, revokedBy, revokedByReplacement } from './step-access.ts';
import { stayingAccess, wayToRevoke } from './unsent-revocations.ts';

/** Gives each revocation its successors. Returns the holds of those that have a held, blocked or deferred one. */
export async function awaitGains(context: Planning, graph: StepGraph): Promise<ReadonlyMap<StepRun, RemovalHold>> {
  const { runs } = graph;
  const gains = new Gains(context, runs, await deferredGains(context));
  const early = neededByWrites(graph);
  const addressesOf = once(stepAddresses);
  const stuckAmong = once((some: readonly Gain[]) => some.find(isStuck));
  const holds = new Map<StepRun, RemovalHold>();
  for (const run of runs) {
    const movers = revokedBy(run).flatMap((lost): Mover[] => {
      const all = gains.inPlaceOf(lost, run.stack);
      const others = run.kind === 'ensure' ? all.filter((gain) => gain !== run) : all;
      return others.length === 0 ? [] : [{ lost, gains: others }];
    });
    const successors = movers[0]?.gains;
    if (successors === undefined) continue;
    if (run.kind === 'ensure') awaitInList(context, run, movers, graph);
    if (run.kind !== 'delete' || early.has(run.address)) continue;
    run.item = withSuccessors(run.item, addressesOf(successors));
    const stuck = stuckAmong(successors);
    if (stuck !== undefined)
      holds.set(run, { why: waitsFor(revokedBy(run), stuck), hint: wayToRevoke(context.prepared, run, stuck) });
  }
  for (const run of runs) awaitBeforeReplacement(context, run, gains, graph);
  return holds;
}

/** A grant that is replaced by a narrower one waits for its member's new entries in lists, unless those need it. */
function awaitBeforeReplacement({ prepared }: Planning, run: StepRun, gains: Gains, graph: StepGraph): void {
  const [lost] = revokedByReplacement(run);
  if (lost === undefined) return;
  const later = graph.from([run]);
  const lists = gains
    .inPlaceOf(lost, run.stack)
    .filter((gain) => isStep(gain) && accessListOf(gain.item) !== undefined && !later.has(gain.address));
  if (lists.length === 0) return;
  run.item = withSuccessors(run.item, stepAddresses(lists));
  graph.add([run], [{ sort: 'order', to: stepAddresses(lists) }]);
  const stuck = lists.find(isStuck);
  if (stuck === undefined) return;
  const detail = sentence`It will not be replaced: ${phraseSentence(waitsFor([lost], stuck))}.`;
  run.note(blockedBy('still_needed', detail, { hint: wayToRevoke(prepared, run, stuck), severity: 'warning' }));
}

function stepAddresses(gains: readonly Gain[]): readonly string[] {
  return gains.filter(isStep).map(({ address }) => address);
}

function waitsFor(lost: readonly Access[], gain: Gain): Phrase {
  if (!isStep(gain)) return phrase('awaits_gain', stayingAccess(lost), `stack ${gain.stack}`, 'deferred');
  return phrase('awaits_gain', stayingAccess(lost), gain.address, gain.change === 'blocked' ? 'blocked' : 'held');
}

/** Whether the gain will not happen in this run: it is held, blocked or deferred. One that is unknown offline may. */
function isStuck(gain: Gain): boolean {
  return !isStep(gain) || (!hasPendingWrite(gain) && gain.change !== 'unknown');
}

/**
 * Orders the update of an access list after its members' new grants, unless those need the update, and warns of each
 * entry that must stay. One request is then usually enough: see apply/split-access-update.ts.
 */
function awaitInList({ prepared }: Planning, update: StepRun, movers: readonly Mover[], graph: StepGraph): void {
  if (update.change !== 'update') return;
  update.movers = movers;
  const later = graph.from([update]);
  const addresses = new Set(movers.flatMap(({ gains }) => stepAddresses(gains)));
  graph.add([update], [{ sort: 'order', to: [...addresses].filter((address) => !later.has(address)) }]);
  for (const { lost, gains } of movers) {
    const stuck = gains.find(isStuck);
    if (stuck === undefined) continue;
    const detail = sentence`An entry will stay: ${phraseSentence(waitsFor([lost], stuck))}.`;
    const why = blockedBy('still_needed', detail, { hint: wayToRevoke(prepared, update, stuck) });
    update.note({ ...why, severity: 'warning' });
  }
}
