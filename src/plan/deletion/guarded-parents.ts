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

/** For each pruned database or table, the parent from whose deletion protection `unprotect` would free it. */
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

/** The resource's parent, if the stack still declares it, and only the cloud's own protection is set on it. */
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

/**
 * Whether the cloud would delete the resource despite its parent's protection. One that inherits that protection must
 * have turned it off for itself.
 */
async function cloudAllowsDelete({ ownership, sessionOf }: Planning, deleted: Deleted): Promise<boolean> {
  if (!ownership.hasTrait(deleted.owned, 'inheritsGuard')) return true;
  return !(await assessDeleteOf(ownership, deleted, sessionOf)).obstacles.some(isError);
}
