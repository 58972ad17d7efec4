// The live check of a playbook's `guard`, which pins a run to an organisation or billing account. A place is a
// container or an account that a step acts on or refers to. The provider lists a step's places, and asks the cloud
// whether each place is inside the pinned organisation. apply/guard.ts checks the places that the plan can't know.

import { type Diagnostic, detailText, isError, onePerCause, withLead } from '../core/diagnostics.ts';
import { isPending } from '../core/documents/plan.ts';
import type { GuardSpec } from '../core/steps/step.ts';
import { jsonEquals } from '../core/values/value.ts';
import type { ReadSession } from '../providers/lifecycle-provider.ts';
import type { PlanRun } from './plan-run.ts';
import type { StepRun } from './step-run.ts';

export type NewPlaces = ReadonlyMap<string, StepRun>;

/**
 * Asks the cloud whether the places that the steps use satisfy the steps' `guard`. Returns an error for a place outside
 * the guard, and a warning for one that could not be read. Each names the steps that it concerns. It skips the places
 * in `created`, which this plan has yet to create.
 */
export async function guardPlan({ steps, sessionOf }: PlanRun, created: NewPlaces): Promise<readonly Diagnostic[]> {
  const groups = Map.groupBy([...steps.values()].filter(isGuarded), ({ item: { step } }) =>
    JSON.stringify([step.provider, step.auth, step.endpoint, step.settings, step.guard]),
  );
  const moves = [...steps.values()].filter((run) => run.change === 'move' && run.held === null);
  const refusals = [...groups.values()].map(async (runs) => {
    const [provider, guard] = [runs[0]?.provider, runs[0]?.item.step.guard];
    if (provider == null || guard == null) return [];
    const session = sessionOf(provider);
    const general = await session.checkGuard(guard, []);
    const uses = runs.flatMap((run) => existingPlaces(run, created).map((place) => ({ place, run })));
    // Each place is checked alone, so that its errors go to the right steps. The session caches its reads, so this
    // costs no more requests than checking all places at once.
    const unguarded = moves.filter(({ item }) => !jsonEquals(item.step.guard, guard));
    const check = { session, guard, created, moves: unguarded };
    const specific = [...Map.groupBy(uses, ({ place }) => place)].map(async ([place, users]) =>
      [...(await session.checkGuard(guard, [place])), ...(await movesOutOfGuard(check, place))]
        .filter((one) => !general.map(detailText).includes(detailText(one)))
        .flatMap((found) => users.map(({ run }) => ofStep(run, found))),
    );
    return [general.flatMap((found) => runs.map((run) => ofStep(run, found))), ...(await Promise.all(specific))].flat();
  });
  return onePerCause((await Promise.all(refusals)).flat());
}

/** A removed step's guard is no longer in the playbook, so its refusal says how to lift it. */
function ofStep(run: StepRun, found: Diagnostic): Diagnostic {
  if (!run.item.isPruned || run.owned?.guard === undefined || !isError(found)) return run.locate(found);
  const hint = 'Its step had a guard. To lift that, put the step back without the guard, apply, and remove it again.';
  return run.locate({ ...found, hint });
}

interface MoveCheck {
  readonly session: ReadSession;
  readonly guard: GuardSpec;
  readonly created: NewPlaces;
  /** The plan's moves by steps that don't have this guard. */
  readonly moves: readonly StepRun[];
}

/** The errors for each move that would take `place` out of the guard, by itself or with a container. */
async function movesOutOfGuard({ session, guard, created, moves }: MoveCheck, place: string) {
  if (moves.length === 0) return [];
  const ancestry = await session.ancestryOf(place, guard);
  const checks = moves
    .filter(({ liveId }) => ancestry.includes(liveId ?? ''))
    .map(async (move) =>
      (await session.checkGuard(guard, existingPlaces(move, created, guard))).map((found) =>
        withLead(`The step ${move.address} moves ${String(move.liveId)}, and with it this step's resource.`, found),
      ),
    );
  return (await Promise.all(checks)).flat();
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
    const place =
      run.change === 'create' ? run.item.catalogue.guard.createdPlace(run.item.declaration, run.desired) : null;
    if (place != null) places.set(place, run);
  }
  return places;
}

/**
 * The places of the step, and of the resource that it replaces, that exist already. If a step under another guard
 * creates a place, the places of that step stand for it.
 */
export function existingPlaces(run: StepRun, created: NewPlaces, guard = run.item.step.guard): readonly string[] {
  const { item, desired, live, deletion } = run;
  const places = item.catalogue.guard.placesOf(item.declaration, desired, live?.change.normalized ?? null);
  const existing = places.flatMap((place) => {
    const creator = created.get(place);
    if (creator === undefined) return place;
    return creator === run || jsonEquals(creator.item.step.guard, guard) ? [] : existingPlaces(creator, created, guard);
  });
  return deletion === null ? existing : [...existing, ...existingPlaces(deletion, created, guard)];
}

/**
 * Whether the plan and the apply check the step's `guard` against the cloud. False for a step without a
 * guard, a blocked step, a step whose change is `unknown`, and the destroy of a resource that the stack does not own.
 * Also false for an ensure step that is not held and has nothing to write or record. True for all others, including
 * read steps, held steps, and deletes of absent resources.
 */
function isGuarded(run: StepRun): boolean {
  const { item, change } = run;
  const { verdict } = item;
  const isUnowned = verdict?.kind === 'unowned' || (verdict?.kind === 'shared' && verdict.claims.length === 0);
  if (item.step.guard === null || change === 'blocked' || change === 'unknown' || isUnowned) return false;
  return isPending(run) || run.kind !== 'ensure' || run.held !== null;
}
