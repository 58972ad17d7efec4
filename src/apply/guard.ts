// The guard's checks before a write. They refuse a place that can't be read, of which a plan only warns.

import { type Diagnostic, throwErrors } from '../core/diagnostics.ts';
import { isKnown, jsonEquals, type ValueObject } from '../core/values/value.ts';
import { existingPlaces, guardPlan, type NewPlaces, newPlaces } from '../plan/guard.ts';
import type { PlanRun } from '../plan/plan-run.ts';
import type { StepRun } from '../plan/step-run.ts';
import type { ReadSession } from '../providers/lifecycle-provider.ts';
import { dependenciesOf, type Execution, providerOf } from './execution-state.ts';

/** Checks all steps before the first write. If it returns any error, the apply sends nothing. */
export async function guardApply(planned: PlanRun, created: NewPlaces): Promise<readonly Diagnostic[]> {
  return asErrors(await guardPlan(planned, created));
}

/** Checks one step of `exec` against its guard. Throws DiagnosticError if the guard refuses the step. */
export async function guardStep(run: StepRun, session: ReadSession): Promise<void> {
  const { guard } = run.item.step;
  if (guard === null) return;
  const places = [...new Set(existingPlaces(run, newPlaces([run])))].sort();
  throwErrors(asErrors(await session.checkGuard(guard, places)));
}

/**
 * Just before a step's request, checks the places that `guardApply` could not check, because they did not exist or
 * their ids were unknown. `desired` has the step's values as they are known now. The step relies on another step's
 * check only for a place that the other step has created in this run, under the same guard. Returns the errors.
 */
export async function guardLatePlaces(execution: Execution, run: StepRun, desired: ValueObject) {
  const { catalogue, declaration, step } = run.item;
  if (step.guard === null) return [];
  const hasSameGuard = (other: StepRun) => jsonEquals(other.item.step.guard, step.guard);
  const places = catalogue.guard.placesOf(declaration, desired, null);
  const written = dependenciesOf(execution, run).filter((other) => other.endedAs('changed'));
  // Such a step may have taken a place out of the guard, so no earlier read counts.
  if (written.some((other) => (other.change === 'move' || other.change === 'replace') && !hasSameGuard(other)))
    return asErrors(await providerOf(run).openSession().checkGuard(step.guard, places));
  const unchecked = places.filter((place) => {
    const creator =
      execution.newPlaces.get(place) ??
      written.find(({ change, end }) => change === 'create' && end?.fact?.resource_id === place);
    if (creator === undefined) return !isKnown(run.desired);
    return creator !== run && !(creator.endedAs('changed') && hasSameGuard(creator));
  });
  if (unchecked.length === 0) return [];
  return asErrors(await execution.freshSession(providerOf(run)).checkGuard(step.guard, unchecked));
}

function asErrors(found: readonly Diagnostic[]): readonly Diagnostic[] {
  return found.map((one) => ({ ...one, severity: 'error' }));
}
