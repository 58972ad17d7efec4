import { CHANGE_TRAITS } from '../../core/documents/plan.ts';
import { lastId } from '../../core/text/last-part.ts';
import { displayObject, isKnown, textAt, type ValueObject } from '../../core/values/value.ts';
import { resolveReferences, type StepResult } from '../prepare/references.ts';
import type { DecidedStep } from '../step-run.ts';

/** Whether the step's resource is a built-in part of a resource that one of its dependencies creates. */
export function comesWithContainer(run: DecidedStep): boolean {
  const { catalogue, spec } = run.item;
  if (run.kind !== 'ensure' || catalogue.traitsOf(spec.resourceType).mayBeBuiltInPart !== true) return false;
  return isPartOfNew(run, run.dependencies);
}

/**
 * Whether the resource of a planned create arrives with its new container: as a built-in part, or as a singleton. An
 * unwritten part's container may be an earlier run's.
 */
export function comesWithNewContainer(run: DecidedStep): boolean {
  if (run.change !== 'create') return false;
  const containers = run.dependencies.filter(({ address }) => run.item.declaration.needs.includes(address));
  return run.isUnwrittenPart || comesWithContainer(run) || isPartOfNew(run, containers);
}

/** Whether one of `others` creates a resource that has the step's as a built-in part or as a singleton. */
function isPartOfNew(run: DecidedStep, others: DecidedStep['dependencies']): boolean {
  const { catalogue, step } = run.item;
  const placed = ({ item, urn }: DecidedStep, desired: ValueObject) => ({
    ...item.spec,
    urn: urn ?? '',
    lastDesired: displayObject(desired),
  });
  return others.some((other) => {
    if (other.item.step.provider !== step.provider || !CHANGE_TRAITS[other.change].makesResource) return false;
    // The container's create has met somebody else's resource.
    if (other.end?.fact?.origin === 'found') return false;
    const results = (address: string) => (address === other.address ? expectedResult(other) : undefined);
    const desired = resolveReferences(step, run.desired, results) as ValueObject;
    return catalogue.deletion.isBuiltInPart(placed(run, desired), placed(other, other.desired));
  });
}

/** A guess at the result of a container's create, from its declared values. A built-in part may be named by it. */
function expectedResult({ desired }: DecidedStep): StepResult {
  const known = displayObject(Object.fromEntries(Object.entries(desired).filter(([, value]) => isKnown(value))));
  const name = lastId(textAt(displayObject(desired), 'name'));
  return { data: { resource: { ...known, name } }, complete: false };
}
