import {
  baselineOf,
  changesSince,
  dangerousValues,
  type FindUndeclared,
  isAtOrBelow,
  type Judge,
  type UndeclaredFields,
  withoutAccepting,
} from '../../core/changes/baseline.ts';
import type { UnmanagedField } from '../../core/changes/change.ts';
import type { Baseline, ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { DecidedStep, ObservedStep } from '../step-run.ts';

// Only an adoption accepts a change of an undeclared field. Every other fact passes the earlier mark on.

/** Stays as it is for a kind that has no undeclared fields. */
export function withFreshBaseline(fact: ProviderFact, undeclared: FindUndeclared | undefined): ProviderFact {
  return undeclared === undefined ? fact : withBaseline(fact, baselineOf(undeclared(fact.desired)));
}

/**
 * `earlier` is the log's newest entry of this very resource. `written` has the resource after the step's write, whose
 * own effects on other fields are no drift.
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
  // Without a baseline drift warns of a dangerous value, and a first baseline would end that warning.
  if (baseline === undefined)
    return dangerousValues(now, judge).length > 0 ? fact : withBaseline(fact, baselineOf(now));
  const pending = changesSince(baseline, seen(earlier.lastDesired), judge).map(({ path }) => path);
  if (written === undefined) return withBaseline(fact, withoutAccepting(pending, baseline, now));
  const write = { before: seen(fact.desired), after: now, fields: Object.keys(run.diff) };
  return withBaseline(fact, baselineAfter(write, baseline, pending, judge));
}

interface Write {
  readonly before: UndeclaredFields;
  readonly after: UndeclaredFields;
  /** The top-level fields that it changes. */
  readonly fields: readonly string[];
}

/** A write can take minutes, in which somebody else may open the resource. `pending` differed already before it. */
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
  return changesSince(baseline, seen(earlier.lastDesired), judgeOf(run));
}

/** The dangerous values that a first baseline would accept. Null if the entry has a baseline, or its kind needs none. */
export function valuesToAccept(run: ObservedStep, { memory }: Owned): readonly UnmanagedField[] | null {
  const seen = run.live?.undeclared;
  if (seen === undefined || memory?.baseline !== undefined) return null;
  return dangerousValues(seen(run.recorded), judgeOf(run));
}

function withBaseline(fact: ProviderFact, baseline: Baseline): ProviderFact {
  return { ...fact, memory: { ...fact.memory, baseline } };
}

function judgeOf({ item }: ObservedStep): Judge {
  return { catalogue: item.catalogue, resourceType: item.spec.resourceType };
}
