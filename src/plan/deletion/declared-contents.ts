// A playbook may delete a dataset and still ensure its table. One of the two steps is a slip, and only the delete can't
// be undone. The steps are judged, and not the log, because a table may have data before its step is first applied.

import { blockedBy, type Diagnostic, shortList } from '../../core/diagnostics.ts';
import { displayObject, isKnown, type ValueObject } from '../../core/values/value.ts';
import type { Placed } from '../../ownership/identity/resource-index.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import { contentsAtAnyDepth } from '../../ownership/uses/containment.ts';
import type { PlanContext } from '../context.ts';
import { readAsDeclared } from '../decide/read-without-planning.ts';
import { stackOf } from '../declared/in-own-stack.ts';
import type { StepRun } from '../step-run.ts';
import { isWrittenDelete } from './held-deletes.ts';

/** The error for a delete step that would take along data which an ensure step declares. */
export async function whyTakesDeclaredData(run: StepRun, context: PlanContext): Promise<readonly Diagnostic[]> {
  if (run.held !== null || !isWrittenDelete(context, run)) return [];
  const isInside = insideTest(run);
  const steps: string[] = [];
  for (const item of context.prepared.declared.values())
    if (mayBeDataOf(run, item) && (await resourcesOf(context, item)).some(isInside)) steps.push(item.step.address);
  for (const item of (await stackOf(context).others()).steps)
    if (mayBeDataOf(run, item) && isInside(placed(item))) steps.push(`${item.step.name} in ${item.step.source.file}`);
  if (steps.length === 0) return [];
  const names = shortList([...new Set(steps)]);
  const hint = `Remove this delete step to keep the data. Removing the ensure step (${names}) instead deletes its data.`;
  return [blockedBy('declared_contents', `it would also delete data that is still declared by ${names}.`, { hint })];
}

function mayBeDataOf(
  { ownership, item: { spec: outer, catalogue } }: StepRun,
  { spec, declaration }: LinkedStep,
): boolean {
  if (spec.kind !== 'ensure' || spec.provider !== outer.provider) return false;
  if (spec.service !== outer.service && !ownership.hasTrait(outer, 'takesContents')) return false;
  const { holdsData, losesData, isStoredData } = catalogue.traitsOf(spec.resourceType);
  const state = catalogue.deletion.dataStateOf(spec.resourceType, displayObject(declaration.desired));
  return (holdsData || losesData || isStoredData === true || state.holdsData) && !state.storesNothing;
}

/** Returns a test for whether the step's delete takes a resource along. Neither of them need be owned. */
function insideTest({ ownership, item, urn, liveId, desired }: StepRun): (inner: Placed) => boolean {
  const deleted = { ...item.spec, urn: urn ?? '', resourceId: liveId };
  const going = [deleted, ...contentsAtAnyDepth(ownership, [deleted])];
  const keys = new Set(going.map((one) => ownership.keyOf(one.urn)));
  const { parentOf } = item.catalogue.deletion;
  return (inner) => {
    if (parentOf !== null) return parentOf(inner) === liveId;
    if (!ownership.hasTrait(inner, 'endsWithContainer') || !ownership.mayContain(deleted, inner)) return false;
    const isGoing = (name: string) =>
      name === desired['name'] || keys.has(ownership.keyOf(name)) || going.some((one) => one.resourceId === name);
    return ownership.containersOf(inner).some(isGoing);
  };
}

/** The step's resource with the results of other steps filled in. If they can't be read, its fact counts too. */
async function resourcesOf(context: PlanContext, item: LinkedStep): Promise<readonly Placed[]> {
  if (isKnown(item.declaration.desired)) return [placed(item)];
  const { desired, seen } = await readAsDeclared(context, item.step.address);
  const recorded = seen.kind === 'unreadable' ? context.ownership.ownedAs(item.declaration.urn ?? '') : [];
  return [placed(item, desired), ...recorded];
}

function placed({ spec, declaration }: LinkedStep, desired: ValueObject = declaration.desired): Placed {
  return { ...spec, urn: declaration.urn ?? '', lastDesired: displayObject(desired) };
}
