// A refused read looks like a missing resource. This asks the cloud whether the caller lacks the permission. It runs on
// the finished plan, so it changes no decision and no digest.
import { hasPendingWrite, type PlanStep } from '../core/documents/plan.ts';
import type { Planning } from './context.ts';
import { plannedStep } from './missing-apis.ts';
import type { PlanRun } from './plan-run.ts';

function wasRefused({ diagnostics }: PlanStep): boolean {
  return diagnostics.some(({ code }) => code === 'NOT_VISIBLE' || code === 'PERMISSION_DENIED');
}

/** Adds to `shown` a warning for each refused read whose permission the caller lacks. Else it sends no request. */
export async function withRefusedReads(
  { ports }: Planning,
  { plan, steps }: PlanRun,
  shown: readonly PlanStep[],
): Promise<readonly PlanStep[]> {
  const refused = shown.filter(wasRefused).flatMap(({ address }) => steps.get(address) ?? []);
  if (refused.length === 0 || plan.replay !== undefined) return shown;
  const asking = [...Map.groupBy(refused, ({ provider }) => provider)].map(([provider, own]) => {
    const writes = [...steps.values()].filter(
      (run) => hasPendingWrite(run) && run.item.catalogue === own[0]?.item.catalogue,
    );
    return provider?.explainRefusedReads?.(own.map(plannedStep), writes.map(plannedStep)) ?? [];
  });
  const warnings = (await Promise.all(asking)).flat().map((one) => steps.get(one.address ?? '')?.locate(one) ?? one);
  // The steps' events are out already, so each warning gets its own.
  for (const diagnostic of warnings) ports.emit({ type: 'diagnostic', diagnostic });
  const byStep = Map.groupBy(warnings, ({ address }) => address);
  return shown.map((step) => ({ ...step, diagnostics: [...step.diagnostics, ...(byStep.get(step.address) ?? [])] }));
}
