// The cloud's own protection of a Cloud SQL instance also keeps its databases. Turning it off to drop one of them would
// unprotect them all. So in a prune, an entry of `unprotect` frees one database or table while its parent stays.

import { isError } from '../../core/diagnostics.ts';
import { claimsOn, type Owned } from '../../core/log/fold.ts';
import { assessDeleteOf, type Deleted, type LiveResources } from '../../ownership/protection/live-protection.ts';
import { isExplicit, protectionOf, withoutGuard } from '../../ownership/protection/protection.ts';
import { enclosing } from '../../ownership/uses/containment.ts';
import type { Planning } from '../context.ts';
import { stackOf } from '../declared/in-own-stack.ts';
import { mayBeOf } from '../declared/in-playbook.ts';

/** For each of the `pruned` resources, the parent from whose guard an entry would free it. */
export async function guardedParentsOf(
  context: Planning,
  pruned: readonly Deleted[],
  live: LiveResources,
): Promise<ReadonlyMap<Owned, Owned>> {
  const parents = new Map<Owned, Owned>();
  for (const one of pruned.filter(({ owned }) => context.ownership.hasTrait(owned, 'isDatabaseOrTable'))) {
    const parent = await declaredParentWithGuard(context, one.owned, live);
    if (parent !== undefined && (await cloudAllowsDelete(context, one))) parents.set(one.owned, parent);
  }
  return parents;
}

/** Undefined unless the stack still declares the parent, and the guard is all the protection that somebody gave it. */
async function declaredParentWithGuard(context: Planning, inner: Owned, live: LiveResources) {
  const { ownership } = context;
  const parent = enclosing(ownership, inner)
    .flatMap(claimsOn)
    .find(({ stack }) => stack === inner.stack);
  if (parent === undefined) return undefined;
  const protection = protectionOf(ownership, parent, { live: live.get(ownership.keyOf(parent.urn)) });
  if (protection.guard === null || isExplicit(withoutGuard(protection))) return undefined;
  const stack = stackOf(context);
  const steps = [...stack.given().declarersOf(parent.urn), ...(await stack.ensurers())(parent.urn)].filter(
    ({ item, basis, playbook }) =>
      item?.spec.kind === 'ensure' && basis !== 'superseded' && mayBeOf(playbook, inner.stack),
  );
  return steps.length > 0 && steps.every(({ step }) => step.protect !== true) ? parent : undefined;
}

/** A resource that inherits its parent's guard in the cloud may have turned it off for itself. */
async function cloudAllowsDelete({ ownership, sessionOf }: Planning, deleted: Deleted): Promise<boolean> {
  if (!ownership.hasTrait(deleted.owned, 'inheritsGuard')) return true;
  return !(await assessDeleteOf(ownership, deleted, sessionOf)).obstacles.some(isError);
}
