// The keys of a fact for `protect: false`. Only the word on a resource's own step releases it from a locked container,
// and the step may be gone when that matters, so its fact has `own_release`. A step that is applied without the word
// ends it, by `default_protection`.
import { claimsOn, type Owned, withOwnProtection } from '../../core/log/fold.ts';
import { liveFields } from '../../ownership/protection/live-protection.ts';
import { appliedProtect, isLock, type Protection, protectionOf } from '../../ownership/protection/protection.ts';
import { enclosing } from '../../ownership/uses/containment.ts';
import type { DecidedStep, PlannedStep } from '../step-run.ts';
import { isCreate } from './creation-keys.ts';
import { newestEntry, ownEntry } from './log-entries.ts';

/** The protection of the step's live resource, before this plan. */
export function protectionOfStep({
  ownership,
  item,
  urn,
  live,
}: Pick<DecidedStep, 'ownership' | 'item' | 'urn' | 'live'>): Protection {
  return protectionOf(ownership, { ...item.spec, urn: urn ?? '' }, { live: live?.resource, step: item.step });
}

/** The `protect` that the step's stack has applied. Without a claim, it is the one that the stack would inherit. */
export function lastAppliedProtect(run: DecidedStep): boolean | null {
  const { ownership, urn } = run;
  const entry = newestEntry(run);
  if (entry?.stack === run.stack && entry.sharing === undefined) return appliedProtect(ownership, entry.urn);
  const claims = entry === null ? [] : claimsOn(withOwnProtection(entry, ownership.model));
  const own = claims.find(({ stack }) => stack === run.stack);
  return own === undefined ? appliedProtect(ownership, entry?.urn ?? urn ?? '') : (own.protect ?? null);
}

/** Whether the step has lost the `protect: false` that the log has for its live resource. */
export function endsOptOut(run: DecidedStep): boolean {
  return run.kind === 'ensure' && run.item.step.protect === null && !isCreate(run) && lastAppliedProtect(run) === false;
}

/** Whether an apply records nothing but the end of `protect: false`. */
export function onlyEndsOptOut(run: DecidedStep & Pick<PlannedStep, 'facts' | 'record'>): boolean {
  return run.record === null && run.change === 'none' && run.facts.some((fact) => fact.default_protection);
}

/**
 * Whether an unchanged step needs a fact because `protect: false` has moved onto the step itself, or off it. Moving
 * onto it matters only inside a container that can be locked.
 */
export function changesOwnRelease(run: DecidedStep): boolean {
  const { ownership, item } = run;
  if (item.step.protect !== false) return false;
  if (!item.step.hasOwnRelease) return ownEntry(run)?.hasOwnRelease === true;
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
