import {
  baselineOf,
  changesSince,
  dangerousValues,
  type FindUndeclared,
  isAtOrBelow,
  type Judge,
  type UndeclaredFields,
  unrecordedKeys,
  withoutAccepting,
} from '../../core/changes/baseline.ts';
import type { UnmanagedField } from '../../core/changes/change.ts';
import { driftFrom } from '../../core/changes/diff.ts';
import { differencesOf } from '../../core/changes/differences.ts';
import type { Baseline, ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { DecidedStep, ObservedStep } from '../step-run.ts';
import { undeclaredDifferences, withOpenChanges } from './open-changes.ts';

// Puts the baseline into a step's facts. A baseline records the live fields that no step declares, so that `drift` can
// report changes to them. Only an adoption accepts such a change; every other fact keeps the earlier record of the
// changed field, so `drift` still reports it.

/**
 * Gives the fact a new baseline that accepts all the live undeclared fields. Without `undeclared`, as for a kind that
 * has no such fields, the fact is returned unchanged.
 */
export function withFreshBaseline(fact: ProviderFact, undeclared: FindUndeclared | undefined): ProviderFact {
  return undeclared === undefined ? fact : withBaseline(fact, baselineOf(undeclared(fact.desired)));
}

/**
 * Gives the fact a baseline that carries on the baseline of `earlier`, the log's newest entry for the resource, without
 * accepting anybody's change. `written` reads the resource after the step's write; the write's own effects on
 * undeclared fields are accepted, because they are no drift.
 */
export function withCarriedBaseline(
  run: DecidedStep,
  fact: ProviderFact,
  earlier: Owned | null,
  written?: FindUndeclared,
): ProviderFact {
  const seen = run.live?.undeclared;
  if (earlier === null || seen === undefined) return withFreshBaseline(fact, written ?? seen);
  const [judge, baseline] = [judgeOf(run), earlier.memory?.baseline];
  const now = (written ?? seen)(fact.desired);
  // While a resource has no baseline, `drift` warns of its dangerous undeclared values. Record no first baseline then,
  // because that would silence the warning.
  if (baseline === undefined && dangerousValues(now, judge).length > 0) return fact;
  const found = seen(earlier.lastDesired);
  const unrecorded = unrecordedKeys(baseline ?? {}, found).map(({ path }) => path);
  if (baseline === undefined) return withBaseline(fact, withoutAccepting(unrecorded, {}, now));
  const pending = [...changesSince(baseline, found, judge).map(({ path }) => path), ...unrecorded];
  const read = written === undefined ? now : seen(fact.desired);
  const carried =
    written === undefined
      ? withoutAccepting(pending, baseline, now)
      : baselineAfter({ before: read, after: now, fields: Object.keys(run.diff) }, baseline, pending, judge);
  return withOpenChanges(
    run,
    withBaseline(fact, carried),
    earlier,
    undeclaredDifferences(carried, { now, read }, judge),
  );
}

/**
 * Removes from the baseline of an intent's fact the fields that the write will clear because they left the playbook.
 * That baseline comes from a read before the write, which still shows those fields.
 */
export function withoutClearedFields(run: DecidedStep, fact: ProviderFact, earlier: Owned | null): ProviderFact {
  const [live, baseline] = [run.live, fact.memory?.baseline];
  if (live?.undeclared === undefined || earlier === null || baseline === undefined) return fact;
  const neverDeclared = baselineOf(live.undeclared(earlier.lastDesired));
  const changed = differencesOf({ diff: run.diff, leaves: live.change.leaves });
  const isCleared = (path: string) =>
    !Object.hasOwn(neverDeclared, path) && changed.some((difference) => isAtOrBelow(path, difference.path));
  return withBaseline(fact, Object.fromEntries(Object.entries(baseline).filter(([path]) => !isCleared(path))));
}

/**
 * Records in the fact that the resource still has drift. This is for a fact that repeats the values of `earlier`
 * whatever the live values are, so both declared and undeclared fields may differ.
 */
export function withRemainingDrift(run: DecidedStep, fact: ProviderFact, earlier: Owned): ProviderFact {
  const { live, item } = run;
  if (live === null) return fact;
  const [baseline, now] = [fact.memory?.baseline, live.undeclared?.(fact.desired)];
  const declared = Object.keys(driftFrom(fact.desired, live, item.declaration.fields));
  return withOpenChanges(run, fact, earlier, [
    ...declared.map((path) => ({ path, mark: null })),
    ...(baseline && now ? undeclaredDifferences(baseline, { now }, judgeOf(run)) : []),
  ]);
}

interface Write {
  readonly before: UndeclaredFields;
  readonly after: UndeclaredFields;
  /** The top-level fields that the write changes. */
  readonly fields: readonly string[];
}

/**
 * The baseline after a write. It accepts the write's effects on undeclared fields, with two exceptions: the `pending`
 * paths, which had changed before the write, and dangerous changes in fields that the write did not touch. A write can
 * take minutes, and somebody else may make the resource public meanwhile.
 */
export function baselineAfter(write: Write, earlier: Baseline, pending: readonly string[], judge: Judge): Baseline {
  const before = withoutAccepting(pending, earlier, write.before);
  const isEdited = (path: string) => write.fields.some((field) => isAtOrBelow(path, field));
  const meanwhile = changesSince(before, write.after, judge).filter(
    ({ path, danger }) => danger !== null && !isEdited(path),
  );
  return withoutAccepting([...pending, ...meanwhile.map(({ path }) => path)], before, write.after);
}

/** The changes of undeclared fields that an adoption would accept. */
export function changesToAccept(run: ObservedStep, earlier: Owned | null): readonly UnmanagedField[] {
  const [seen, baseline] = [run.live?.undeclared, earlier?.memory?.baseline];
  if (seen === undefined || earlier === null || baseline === undefined) return [];
  const now = seen(earlier.lastDesired);
  const changes = changesSince(baseline, now, judgeOf(run));
  // SSH keys that the baseline never recorded are no reason to adopt. But an adoption would record them, so they are
  // listed with the real changes.
  return changes.length === 0 ? [] : [...changes, ...unrecordedKeys(baseline, now)];
}

/**
 * The undeclared values that `adopt --baseline` would accept and that a reviewer should see. Null if there is nothing
 * to record: the baseline is complete, or the kind has no undeclared fields.
 */
export function valuesToAccept(run: ObservedStep, { memory }: Owned): readonly UnmanagedField[] | null {
  const now = run.live?.undeclared?.(run.recorded);
  if (now === undefined) return null;
  const keys = unrecordedKeys(memory?.baseline ?? {}, now);
  if (memory?.baseline === undefined) return [...dangerousValues(now, judgeOf(run)), ...keys];
  // Completing the baseline also accepts the changes since the earlier baseline, so the reviewer must see those changes
  // too.
  return keys.length === 0 ? null : [...changesSince(memory.baseline, now, judgeOf(run)), ...keys];
}

function withBaseline(fact: ProviderFact, baseline: Baseline): ProviderFact {
  return { ...fact, memory: { ...fact.memory, baseline } };
}

function judgeOf({ item }: ObservedStep): Judge {
  return { catalogue: item.catalogue, resourceType: item.spec.resourceType };
}
