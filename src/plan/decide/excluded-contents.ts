import { displayObject, objectOf, textAt } from '../../core/values/value.ts';
import { isDeletable } from '../facts/found-resources.ts';
import type { Prepared } from '../prepare/prepare.ts';
import { adoptsFound } from '../prepare/selection.ts';
import type { DecidedStep } from '../step-run.ts';

/**
 * Whether `adopt --include-found` leaves the resource because it lies in an excluded one. Otherwise `destroy` would keep
 * an older dataset, and delete its tables. A grant is no content, and `--target` names what is yours.
 */
export function staysWithExcluded(prepared: Prepared, run: DecidedStep): boolean {
  const { targets, excludes } = prepared.options;
  if (!adoptsFound(prepared) || targets.length > 0 || excludes.length === 0) return false;
  return !run.ownership.hasTrait(run.item.spec, 'isGrant') && !isDeletable(run) && isInsideExcluded(run);
}

function isInsideExcluded(run: DecidedStep): boolean {
  return containersOf(run).some((outer) => outer.item.held?.reason === 'excluded' || isInsideExcluded(outer));
}

function containersOf({ item, urn, desired, dependencies, ownership }: DecidedStep): readonly DecidedStep[] {
  const placed = { ...item.spec, urn: urn ?? '', lastDesired: displayObject(desired) };
  const { parentOf } = item.catalogue.deletion;
  if (parentOf !== null) return dependencies.filter(({ liveId }) => liveId === parentOf(placed));
  const names = ownership.containersOf(placed);
  // A result may spell the name otherwise than the step, as with a project's number.
  const isNamed = (outer: DecidedStep) =>
    [outer.urn, outer.liveId, textAt(objectOf(outer.live?.resource), 'name')].some((name) =>
      names.includes(name ?? ''),
    );
  return dependencies.filter((outer) => item.declaration.needs.includes(outer.address) || isNamed(outer));
}
