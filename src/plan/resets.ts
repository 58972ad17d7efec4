// A replacement builds its resource from the step alone. So it changes more than an update would: each value that
// somebody else has set goes too.

import { changesSince, mayBeChosen, type Setting, type UndeclaredFields } from '../core/changes/baseline.ts';
import type { Reset, UnmanagedField } from '../core/changes/change.ts';
import { type Danger, type DangerKind, dangersBetween } from '../core/changes/dangers.ts';
import { differencesOf } from '../core/changes/differences.ts';
import { distinctBy } from '../core/distinct.ts';
import type { Baseline } from '../core/log/facts.ts';
import { baselineAsCreated } from '../core/log/fold.ts';
import { isAtOrBelow, withValue } from '../core/value-paths.ts';
import { displayObject, type Json } from '../core/values/value.ts';
import { judgeOf } from './facts/baselines.ts';
import { newestEntry } from './facts/log-entries.ts';
import type { PlannedStep } from './step-run.ts';

/** The values that a replacement changes beyond its diff. Empty for any other step. */
export function resetsOf(run: PlannedStep): readonly Reset[] {
  const { live } = run;
  if (run.change !== 'replace' || live === null) return [];
  const written = differencesOf({ diff: run.diff, leaves: live.change.leaves });
  // A block that is shown whole lacks its undeclared members, unless it goes.
  const isShown = (reset: Reset) =>
    written.some(
      ({ path, desired }) =>
        path === reset.path || (isAtOrBelow(reset.path, path) && (desired === null || reset.cause !== 'undeclared')),
    );
  const all = [...(live.furtherResets?.() ?? []), ...undeclaredResets(run)];
  return distinctBy(all, ({ path }) => path).filter((reset) => !isShown(reset));
}

const OPENING: readonly DangerKind[] = ['public-access', 'protection-off'];

/** The dangers of losing undeclared settings, such as an ingress that somebody has restricted. */
export function dangersOfResets(run: PlannedStep, resets: readonly Reset[]): readonly Danger[] {
  const now = resets.length === 0 ? undefined : undeclaredIn(run, displayObject(run.desired));
  if (now === undefined) return [];
  const after = now.settings.reduce((fields, { path, keys, isKeyRing }) => {
    const reset = resets.find((one) => one.path === path);
    return reset === undefined || isKeyRing ? fields : withValue(fields, keys, reset.desired);
  }, now.live);
  const { catalogue, resourceType } = judgeOf(run);
  return dangersBetween(catalogue, resourceType, [now.live, after]).filter(({ kind }) => OPENING.includes(kind));
}

/** The resource's undeclared fields. Where an ordinary read only presumes some, they come from the delete's read. */
function undeclaredIn({ live, deletion }: PlannedStep, desired: Json): UndeclaredFields | undefined {
  const found = live?.undeclared?.(desired);
  return (found?.presumed && deletion?.live?.undeclared?.(desired)) ?? found;
}

/**
 * The undeclared values that people have set, which a replacement loses. For a resource that `infra` created, the
 * baseline tells those from the cloud's own. For any other only the provider's tables do, so a value that they don't
 * know is shown.
 */
function undeclaredResets(run: PlannedStep): readonly Reset[] {
  const [now, entry] = [undeclaredIn(run, displayObject(run.desired)), newestEntry(run)];
  if (now === undefined || entry === null) return [];
  const created = baselineAsCreated(entry);
  const changesIn = (fields: UndeclaredFields | undefined, baseline: Baseline | null | undefined) =>
    fields && baseline ? changesSince(baseline, fields, judgeOf(run)).filter(({ of }) => of === undefined) : [];
  const byOthers = changesIn(undeclaredIn(run, entry.lastDesired), created ?? entry.memory?.baseline);
  const isOutside = (path: string) => byOthers.some((one) => one.path === path);
  const dropped = run.live?.change.dropped ?? [];
  const wasDeclared = (path: string) => dropped.some((one) => isAtOrBelow(path, one.path));

  const changed = changesIn(now, created).filter(({ path }) => isOutside(path) && !wasDeclared(path));
  const isCloudsOwn = (setting: Setting) =>
    created?.[setting.path] !== undefined && !wasDeclared(setting.path) && now.sourceOf?.(setting) !== 'person';
  const others = now.settings.filter(
    (one) => mayBeChosen(one, now) && !isCloudsOwn(one) && !changed.some(({ path }) => path === one.path),
  );
  return [
    ...changed.map(undone),
    ...others.map(({ path, value, shownKeys }): Reset => {
      const actual = shownKeys?.size ? [...shownKeys.values()] : value;
      return { path, actual, desired: null, cause: 'undeclared', isOutside: isOutside(path) };
    }),
  ];
}

/** The reset of a changed field to its value after the create. Of a machine's SSH keys, the added ones go. */
function undone({ path, actual, before, added_keys }: UnmanagedField): Reset {
  const sides = added_keys ? { actual: added_keys, desired: null } : { actual, desired: before };
  // The log has only a fingerprint of a string.
  const isUnknown = sides.actual === null && sides.desired === null;
  return { path, ...sides, ...(isUnknown && { desired: AS_CREATED }), cause: 'undeclared', isOutside: true };
}

const AS_CREATED = '(set by the cloud)';
