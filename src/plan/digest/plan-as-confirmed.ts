import type { LogState } from '../../eventlog/event-log.ts';
import { type Planning, startPlanning } from '../context.ts';
import type { PlanRun } from '../plan-run.ts';

/**
 * Makes today's plan. A job of the same merge may have offered a claim since the review, so a plan without those offers
 * is returned if only that is confirmed. The next plan takes the claim.
 */
export async function planAsConfirmed(
  isConfirmed: (from: Planning, run: PlanRun) => Promise<boolean>,
  planning: Planning,
  log: LogState,
  plan: (from: Planning) => Promise<PlanRun>,
): Promise<PlanRun> {
  const today = await plan(planning);
  const beforeOffers = withoutTakenOffers(log, today);
  if (beforeOffers === null || (await isConfirmed(planning, today))) return today;
  const ports = { ...planning.ports, emit: () => undefined };
  const before = await startPlanning(ports, planning.prepared, beforeOffers);
  const asReviewed = await plan(before);
  return (await isConfirmed(before, asReviewed)) ? asReviewed : today;
}

/** The log without the offers that today's plan would take. Null if there are none. */
function withoutTakenOffers(log: LogState, today: PlanRun): LogState | null {
  const taken = [...today.steps.values()].flatMap(({ takenClaims }) => takenClaims);
  const offered = new Set(taken.flatMap(({ urn, offeredTo }) => (offeredTo === undefined ? [] : urn)));
  if (offered.size === 0) return null;
  const owned = new Map(log.model.owned);
  for (const [urn, entry] of owned) if (offered.has(urn)) owned.set(urn, { ...entry, offeredTo: undefined });
  return { ...log, model: { ...log.model, owned } };
}
