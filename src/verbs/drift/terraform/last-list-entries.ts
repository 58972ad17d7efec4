// After Terraform has destroyed the last part of a list, the parent's copy has the entry until the next refresh. That
// looks like an inline entry which somebody has removed. Where nothing tells the two apart, the loss is unsure.
import { countsIfUndeclared, type Judge } from '../../../core/changes/baseline.ts';
import type { Leaf, UnmanagedField } from '../../../core/changes/change.ts';
import { dangersBetween } from '../../../core/changes/dangers.ts';
import type { ParentList } from '../../../core/documents/terraform-records.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import { valueAt, withoutPositions, withValue } from '../../../core/value-paths.ts';
import { type Json, type JsonObject, listOf, objectOf } from '../../../core/values/value.ts';
import type { StateClaim } from './claims.ts';
import { nameOf } from './shared-lists.ts';

/** The unsure `changes`, and the `leaves` of the read that they replace. */
export function unsureLosses({ change, resource }: PresentObservation, claim: StateClaim, judge: Judge) {
  const losses = claim.lists
    .filter((list) => !claim.written.some(({ path }) => path === list.path))
    .flatMap((list) => {
      const leaves = change.leaves.filter((leaf) => isLossIn(list, leaf));
      const changes = leaves.length === 0 ? [] : formerParts(list, claim, objectOf(resource), judge);
      return changes.length === 0 ? [] : { leaves, changes };
    });
  return { leaves: losses.flatMap(({ leaves }) => leaves), changes: losses.flatMap(({ changes }) => changes) };
}

/** Whether the list has only lost elements. The leaf describes the way back, so its `removed` ones were added. */
function isLossIn(list: ParentList, { path, actual, elements }: Leaf): boolean {
  return withoutPositions(path) === list.path && (actual === null || elements?.removed.length === 0);
}

/** The lost entries of the copy. None unless parts may have written them all, and their loss is no danger. */
function formerParts(list: ParentList, claim: StateClaim, live: JsonObject, judge: Judge): readonly UnmanagedField[] {
  const keyOf = (element: Json) => list.keyOf(element, nameOf(claim));
  const [copy, now] = [listOf(valueAt(claim.owned.lastDesired, list.path)), listOf(valueAt(live, list.path))];
  const liveKeys = new Set(now.map(keyOf));
  const lost = copy.filter((element) => !liveKeys.has(keyOf(element)));
  const needsPart = (element: Json) => !list.isOwn?.(element) && !list.isDefault?.(element, copy);
  // If parts wrote the list, an entry that remains would still have its part.
  const isInline = list.isInline ?? copy.some((element) => needsPart(element) && !lost.includes(element));
  const before = withValue(live, list.path.split('.'), [...now, ...lost]);
  const isDangerous = dangersBetween(judge.catalogue, judge.resourceType, [before, live]).some(countsIfUndeclared);
  if (isInline || isDangerous || !lost.every(needsPart)) return [];
  return lost.map((element) => ({
    path: `${list.path}[${keyOf(element)}]`,
    before: element,
    actual: null,
    wasSet: true,
    danger: null,
    why: null,
    verdict: 'unsure',
    mayBeInCopy: true,
  }));
}
