import { type Diagnostic, onePerCause, throwErrors } from '../core/diagnostics.ts';
import { isPending } from '../core/documents/plan.ts';
import { groupBy } from '../core/graph.ts';
import { isKnown, jsonEquals, type ValueObject } from '../core/values/value.ts';
import type { PlanRun } from '../plan/plan-run.ts';
import type { StepRun } from '../plan/step-run.ts';
import type { ReadSession } from '../providers/lifecycle-provider.ts';
import { dependenciesOf, type Execution, providerOf } from './execution.ts';

// The live check of a playbook's `guard`, which pins a run to an organisation or billing account. A place is a
// container or an account that a step acts on or refers to. The provider lists a step's places, and asks the cloud
// whether each place is inside the pinned organisation.

type NewPlaces = Execution['newPlaces'];

/**
 * Before the first write, asks the cloud whether the containers and accounts that the steps use satisfy the steps'
 * `guard`, such as its pinned organisation. Returns the errors, each of which names the steps that it concerns. It
 * skips blocked steps, ensure steps with nothing to do, and the containers and accounts in `created`, which this plan
 * has yet to create.
 */
export async function guardPlan({ steps, sessionOf }: PlanRun, created: NewPlaces): Promise<readonly Diagnostic[]> {
  const groups = groupBy([...steps.values()].filter(isGuarded), ({ item: { step } }) =>
    JSON.stringify([step.provider, step.auth, step.endpoint, step.settings, step.guard]),
  );
  const refusals = [...groups.values()].map(async (runs) => {
    const [provider, guard] = [runs[0]?.provider, runs[0]?.item.step.guard];
    if (provider == null || guard == null) return [];
    const session = sessionOf(provider);
    const general = await session.checkGuard(guard, []);
    const uses = runs.flatMap((run) => existingPlaces(run, created).map((place) => ({ place, run })));
    // Each place is checked alone, so that its errors go to the right steps. The session caches its reads, so this
    // costs no more requests than checking all places at once.
    const specific = [...groupBy(uses, ({ place }) => place)].map(async ([place, users]) =>
      (await session.checkGuard(guard, [place]))
        .filter(({ detail }) => !general.some((found) => found.detail === detail))
        .flatMap((found) => users.map(({ run }) => run.locate(found))),
    );
    return [general.flatMap((found) => runs.map((run) => run.locate(found))), ...(await Promise.all(specific))].flat();
  });
  return onePerCause((await Promise.all(refusals)).flat());
}

/** Checks one step of `exec` against its guard. Throws DiagnosticError if the guard refuses the step. */
export async function guardStep(run: StepRun, session: ReadSession): Promise<void> {
  const { guard } = run.item.step;
  if (guard === null) return;
  throwErrors(await session.checkGuard(guard, [...new Set(existingPlaces(run, newPlaces([run])))].sort()));
}

/**
 * The containers and accounts that the plan creates, each with the step that creates it. They can't be read yet, so the
 * guard checks their parents instead. Empty if no step has a `guard`.
 */
export function newPlaces(runs: readonly StepRun[]): NewPlaces {
  const places = new Map<string, StepRun>();
  // If any step has a guard, the new places of all steps matter: a guarded step may act in a place that an unguarded
  // step creates.
  if (runs.every(({ item }) => item.step.guard === null)) return places;
  for (const run of runs) {
    const place = run.change === 'create' ? run.item.catalogue.createdPlace?.(run.item.declaration, run.desired) : null;
    if (place != null) places.set(place, run);
  }
  return places;
}

/**
 * Just before a step's request, checks against the step's `guard` the containers and accounts that `guardPlan` could
 * not check, because they did not exist or their ids were unknown. `desired` has the step's values as they are known
 * now. It skips a container or account that a step with the same guard has written in this run. Returns the violations.
 */
export async function guardLatePlaces(execution: Execution, run: StepRun, desired: ValueObject) {
  const { catalogue, declaration, step } = run.item;
  if (step.guard === null) return [];
  const hasSameGuard = (other: StepRun) => jsonEquals(other.item.step.guard, step.guard);
  const written = dependenciesOf(execution, run).filter((other) => other.endedAs('changed'));
  const places = (catalogue.placesOf?.(declaration, desired, null) ?? []).filter((place) => {
    const creator = execution.newPlaces.get(place);
    if (creator !== undefined) return !hasSameGuard(creator);
    if (isKnown(run.desired)) return false;
    const writer = written.find(({ end }) => end?.fact?.resource_id === place);
    return writer === undefined || !hasSameGuard(writer);
  });
  return places.length === 0 ? [] : await execution.freshSession(providerOf(run)).checkGuard(step.guard, places);
}

function existingPlaces({ item, desired, live }: StepRun, created: NewPlaces): readonly string[] {
  const places = item.catalogue.placesOf?.(item.declaration, desired, live?.change.normalized ?? null) ?? [];
  return places.filter((place) => !created.has(place));
}

/**
 * Whether the apply checks the step's `guard` against the cloud before the first write. False for a step without a
 * guard, a blocked step, a step whose change is `unknown`, and the destroy of a resource that the stack does not own.
 * Also false for an ensure step that is not held and has nothing to write or record. True for all others, including
 * read steps, held steps, and deletes of absent resources.
 */
function isGuarded(run: StepRun): boolean {
  const { item, change } = run;
  if (item.step.guard === null || change === 'blocked' || change === 'unknown' || item.verdict?.kind === 'unowned')
    return false;
  return isPending(run) || run.kind !== 'ensure' || run.held !== null;
}
