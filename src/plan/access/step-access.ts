// The access that a step declares, gives and takes away.
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { claimsOn, stackName } from '../../core/log/fold.ts';
import type { PresentObservation } from '../../core/steps/action-spec.ts';
import { type Access, accessBeyond, accessKey } from '../../core/steps/member-access.ts';
import { displayObject, type Json, listOf, objectOf, type ValueObject } from '../../core/values/value.ts';
import { type Ownership, soleAccessOf } from '../../ownership/identity/resource-index.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import { resourceOfStep } from '../deletion/steps-that-remove.ts';
import type { DeclaredStep, StepRun } from '../step-run.ts';

export function accessOf({ catalogue, spec }: LinkedStep, values: ValueObject): readonly Access[] {
  return catalogue.traitsOf(spec.resourceType).accessIn?.(displayObject(values)) ?? [];
}

/** The field in which the step's resource lists its members. */
export function accessListOf({ catalogue, spec }: LinkedStep): string | undefined {
  return catalogue.traitsOf(spec.resourceType).accessList?.field;
}

/** The access that the step's resource would give with these entries in its list. */
export function accessOfEntries({ item, desired }: StepRun, entries: Json | undefined): readonly Access[] {
  return accessOf(item, { ...desired, [accessListOf(item) ?? '']: listOf(entries) });
}

/** The access that the step's stack last applied in its resource's list. */
export function appliedAccess(ownership: Ownership, step: LinkedStep): readonly Access[] {
  return ownership
    .ownedAs(step.declaration.urn ?? '')
    .flatMap(claimsOn)
    .filter(({ stack }) => stack === stackName(step.stack))
    .flatMap(({ lastDesired }) => accessOf(step, objectOf(lastDesired)));
}

/** The `entries` of the step's list that give any of this access. */
export function entriesGiving(run: StepRun, entries: Json | undefined, access: readonly Access[]): readonly Json[] {
  const keys = new Set(access.map(accessKey));
  return listOf(entries).filter((entry) => accessOfEntries(run, [entry]).some((one) => keys.has(accessKey(one))));
}

/** Adds the last applied entries that give the `staying` access. The next fact has them, so a later plan revokes them. */
export function withAppliedEntries(run: StepRun, desired: ValueObject, staying: readonly Access[]): ValueObject {
  const list = accessListOf(run.item) ?? '';
  const kept = entriesGiving(run, objectOf(run.recorded)[list], staying);
  return kept.length === 0 ? desired : { ...desired, [list]: [desired[list] ?? [], kept].flat() };
}

/** The access that an update would take out of the resource's list. */
export function droppedFromList(run: StepRun, seen: PresentObservation): readonly Access[] {
  const list = accessListOf(run.item);
  if (list === undefined || seen.change.diff[list] === undefined) return [];
  const after = run.item.catalogue.uses.liveValues(seen, 'after');
  return accessBeyond(accessOfEntries(run, seen.change.before[list]), accessOfEntries(run, after[list]));
}

/** Whether the step takes over a grant that its resource's list declared until this plan. */
export function comesFromList({ item, desired, dependencies }: DeclaredStep): boolean {
  return dependencies.some((resource) => {
    if (resource.sparedEntries === undefined) return false;
    const [own] = accessOf(item, desired);
    const applied = accessOf(resource.item, objectOf(resource.recorded));
    return accessBeyond(applied, accessOf(resource.item, resource.desired)).some(({ urn }) => urn === own?.urn);
  });
}

export function revokedBy(run: StepRun): readonly Access[] {
  if (!hasPendingWrite(run)) return [];
  if (run.kind === 'delete') return [soleAccessOf(run.ownership, resourceOfStep(run)) ?? []].flat();
  return run.live === null ? [] : droppedFromList(run, run.live);
}

/** The access that ends with the replacement of a grant whose step's name is its identity. */
export function revokedByReplacement(run: StepRun): readonly Access[] {
  if (run.deletion === null || !hasPendingWrite(run) || !run.ownership.hasTrait(run.item.spec, 'isGrant')) return [];
  return accessBeyond(accessOf(run.item, objectOf(run.recorded)), accessOf(run.item, run.desired));
}

/** All the access that the step ends, by a delete, an update or a replacement. */
export function accessEndedBy(run: StepRun): readonly Access[] {
  return [...revokedBy(run), ...revokedByReplacement(run)];
}

/** Whether the step's update does nothing but take members out of its resource's list. */
export function onlyDropsMembers(run: StepRun): boolean {
  if (run.change !== 'update' || revokedBy(run).length === 0) return false;
  const list = accessListOf(run.item);
  return run.live?.change.leaves.every(({ field, desired }) => field === list && desired === null) === true;
}

/** The access that an ensure step declares and that does not exist yet, even if the step is held or blocked. */
export function gainedBy(run: StepRun): readonly Access[] {
  const { item, desired, live, present, owned, change } = run;
  const declared = accessOf(item, desired);
  const list = accessListOf(item);
  if (present === false || change === 'create' || change === 'replace') return declared;
  // Where a step's name is its grant's identity, a blocked step may have read the grant that it declared before.
  if (live === null || change === 'blocked')
    return accessBeyond(declared, owned ? accessOf(item, objectOf(owned.lastDesired)) : []);
  if (list === undefined || live.change.diff[list] === undefined) return [];
  return accessBeyond(declared, accessOfEntries(run, live.change.before[list]));
}
