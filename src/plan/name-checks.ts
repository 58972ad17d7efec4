// Warns of the names in a plan's writes that lead nowhere. It runs on the finished plan and only for a review, so it
// changes no decision and no digest, and an apply sends no request for it.

import type { Diagnostic } from '../core/diagnostics.ts';
import { namedGap } from '../core/documents/gaps.ts';
import { hasPendingWrite, type Plan } from '../core/documents/plan.ts';
import { groupBy } from '../core/graph.ts';
import type { NamingStep, UndeclaredReference } from '../core/steps/name-checks.ts';
import { once } from '../core/values/value.ts';
import type { Planning } from './context.ts';
import { existingPlaces } from './guard.ts';
import type { PlanRun } from './plan-run.ts';
import { isConverging } from './prepare/prepare.ts';
import type { StepRun } from './step-run.ts';

/** Returns the finished plan with its warnings, and with the references that could not be checked. */
export async function withNameChecks(planning: Planning, planned: PlanRun): Promise<Plan> {
  const { plan } = planned;
  if (!isConverging(planning.prepared)) return plan;
  const { warnings, unread } = await checkNames(planning, planned);
  // The steps' events are out already, so each warning gets its own.
  for (const diagnostic of warnings) planning.ports.emit({ type: 'diagnostic', diagnostic });
  const byStep = groupBy(warnings, ({ address }) => address);
  const steps = plan.steps.map((step) => {
    const own = byStep.get(step.address);
    return own === undefined ? step : { ...step, diagnostics: [...step.diagnostics, ...own] };
  });
  return { ...plan, steps, gaps: [...(plan.gaps ?? []), ...namedGap('unread_references', [...new Set(unread)])] };
}

async function checkNames(planning: Planning, planned: PlanRun) {
  const { steps } = planned;
  const writing = [...steps.values()].filter((run) => writeOf(run) !== null);
  const checks = [...new Set(writing.map(({ item }) => item.catalogue))].map((catalogue) => {
    const items = [...planning.prepared.declared.values()].filter((item) => item.catalogue === catalogue);
    const named = items.map(({ step, spec, declaration }): NamingStep => {
      const run = steps.get(step.address);
      const lacksHolder = run?.diagnostics.some(({ code }) => code === 'NOT_FOUND') === true;
      return {
        step,
        spec,
        desired: (run ?? declaration).desired,
        live: run?.live ?? null,
        write: writeOf(run),
        lacksHolder,
      };
    });
    return catalogue.checkNames(named);
  });
  const findings = (await Promise.all(checks)).flat();
  const undeclared = findings.flatMap((one) => one.undeclared);
  const verdicts =
    undeclared.length === 0 ? [] : await Promise.all(undeclared.map(judgeOf(planning, planned, writing)));
  const missing = verdicts.filter((verdict) => verdict !== null && verdict !== 'unknown');
  const warnings = [...findings.flatMap((one) => one.warnings), ...missing];
  return {
    warnings: warnings.map((one) => steps.get(one.address ?? '')?.locate(one) ?? one),
    unread: undeclared.filter((_, at) => verdicts[at] === 'unknown').map(({ name }) => name),
  };
}

function writeOf(run: StepRun | undefined): NamingStep['write'] {
  if (run?.kind !== 'ensure') return null;
  if (run.provider === null) return 'create';
  if (!hasPendingWrite(run)) return null;
  return run.write === 'create' ? 'create' : 'update';
}

/** Returns a function that gives an undeclared reference its warning, if it deserves one. A failed read is `unknown`. */
function judgeOf({ ownership, prepared }: Planning, { steps, sessionOf }: PlanRun, writing: readonly StepRun[]) {
  const creates = writing.filter(({ change }) => change === 'create');
  const created = new Set(
    creates.map(({ item, desired }) => item.catalogue.guard.createdPlace(item.declaration, desired)),
  );
  const guardOf = ({ item }: StepRun) => JSON.stringify(item.step.guard);
  const placesUnder = once(
    (guard) =>
      new Set(writing.filter((run) => guardOf(run) === guard).flatMap((run) => existingPlaces(run, new Map()))),
  );

  async function isMissing(run: StepRun, reference: UndeclaredReference): Promise<boolean | 'unknown'> {
    const [{ guard }, { place }] = [run.item.step, reference];
    // The emulator lacks all that was made outside infra.
    if (run.provider === null || (prepared.options.emulator && !reference.isNear())) return false;
    // A new place has only what the cloud puts there itself, and can't be read yet.
    if (created.has(place)) return reference.isNear();
    const session = sessionOf(run.provider);
    // The guard has checked the places of the writes. To check another, it would have to read outside of them.
    const isCleared =
      guard === null ||
      (placesUnder(guardOf(run)).has(place) && (await session.checkGuard(guard, [place])).length === 0);
    return isCleared && ((await session.isMissing?.(reference)) ?? false);
  }

  return async (reference: UndeclaredReference): Promise<Diagnostic | 'unknown' | null> => {
    const run = steps.get(reference.address);
    const isOwned =
      ownership.entryOf(reference.urn) !== null ||
      ownership.withId(reference.name).some(({ resourceType }) => resourceType === reference.resourceType);
    if (run === undefined || isOwned) return null;
    if (run.provider === null && reference.isStepName) return reference.warning('unread');
    const answer = await isMissing(run, reference);
    if (answer === 'unknown') return answer;
    return answer ? reference.warning('missing') : null;
  };
}
