// Only `protect: false` on a resource's own step releases it from a locked container: see ownership/protection.ts. The
// step may be gone when that matters, so its fact has `own_release`.
import type { Owned } from '../../core/log/fold.ts';
import { enclosing } from '../../ownership/containment.ts';
import { liveFields } from '../../ownership/live-protection.ts';
import { isLock, type Protection, protectionOf } from '../../ownership/protection.ts';
import type { DecidedStep } from '../step-run.ts';
import { isCreate } from './creation-keys.ts';
import { ownEntry } from './log-entries.ts';

/** The protection of the step's live resource, before this plan. */
export function protectionOfStep({
  ownership,
  item,
  urn,
  live,
}: Pick<DecidedStep, 'ownership' | 'item' | 'urn' | 'live'>): Protection {
  return protectionOf(ownership, { ...item.spec, urn: urn ?? '' }, { live: live?.resource, step: item.step });
}

/** Whether the step's fact has `own_release`. A step without `protect` leaves it as last applied. */
export function hasOwnRelease(run: DecidedStep): boolean {
  const { step } = run.item;
  if (step.protect !== null) return step.hasOwnRelease === true;
  return !isCreate(run) && ownEntry(run)?.hasOwnRelease === true;
}

/** Whether an unchanged step needs a fact for its `own_release`. A new one is worth that only where a lock can exist. */
export function changesOwnRelease(run: DecidedStep): boolean {
  const { ownership, item } = run;
  if (item.step.protect !== false) return false;
  if (!hasOwnRelease(run)) return ownEntry(run)?.hasOwnRelease === true;
  return newlyReleasedFrom(run).some(
    (outer) => ownership.hasTrait(outer, 'canBeGuarded') || ownership.hasTrait(outer, 'hasFirmProtection'),
  );
}

/** Whether the step's new `own_release` frees its resource from a lock that is on, so that the plan must show it. */
export function releasesFromLock(run: DecidedStep): boolean {
  const { ownership, dependencies } = run;
  return newlyReleasedFrom(run).some((outer) => {
    const live = dependencies.find(
      ({ item, liveId }) => liveId === outer.resourceId && ownership.areOneKind(item.spec, outer),
    )?.live;
    return isLock(protectionOf(ownership, outer, { live: live ? liveFields(live) : undefined }));
  });
}

function newlyReleasedFrom(run: DecidedStep): readonly Owned[] {
  const ours = run.item.step.hasOwnRelease ? ownEntry(run) : null;
  return ours === null || ours.hasOwnRelease ? [] : enclosing(run.ownership, ours);
}
