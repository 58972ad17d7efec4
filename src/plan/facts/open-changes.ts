import { changesSince, fingerprint, type Judge, type UndeclaredFields } from '../../core/changes/baseline.ts';
import type { Baseline, OpenChange, ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import { canonicalJson } from '../../core/values/value.ts';
import type { ObservedStep } from '../step-run.ts';

// `--who` looks at the time after a resource's last fact. So a fact that leaves a change open says when that was made.

const MOST_PER_FIELD = 5;

/** A live value that differs, or may differ, from what a fact records. */
export interface Difference {
  readonly path: string;
  /** Tells this value from a later one. Null if nothing does. */
  readonly mark: string | null;
  /** It was not there yet when the step read the resource. */
  readonly isLate?: boolean;
}

/** `read` is the resource as the step read it, if `now` is from after its write. */
export function undeclaredDifferences(
  baseline: Baseline,
  { now, read = now }: { readonly now: UndeclaredFields; readonly read?: UndeclaredFields },
  judge: Judge,
): readonly Difference[] {
  const markIn = ({ settings }: UndeclaredFields, path: string) =>
    fingerprint(canonicalJson(settings.find((setting) => setting.path === path)?.mark ?? null));
  const changed = changesSince(baseline, now, judge).map(({ path }) => {
    const mark = markIn(now, path);
    return { path, mark, isLate: mark !== markIn(read, path) };
  });
  return [...changed, ...(read.presumed ?? []).map((path) => ({ path, mark: null }))];
}

export function withOpenChanges(
  { lastFactAt, observedAt }: ObservedStep,
  fact: ProviderFact,
  earlier: Owned,
  differences: readonly Difference[],
): ProviderFact {
  const changes = differences.flatMap(({ path, mark, isLate }): readonly OpenChange[] => {
    const known = (earlier.memory?.open_changes ?? [])
      .filter((change) => change.path === path)
      .map((change) => ({ ...change, until: change.until ?? lastFactAt }));
    if (mark !== null && known.at(-1)?.mark === mark) return known;
    // The step's own write comes after its read, and must not count as the change.
    return bounded([...known, { path, mark, after: lastFactAt, until: isLate ? null : observedAt }]);
  });
  if (changes.length > 0) return { ...fact, memory: { ...fact.memory, open_changes: changes } };
  if (fact.memory === undefined) return fact;
  const { open_changes: _closed, ...memory } = fact.memory;
  return { ...fact, memory };
}

/** The two oldest times become one, which then has the write between them too. */
function bounded(changes: readonly OpenChange[]): readonly OpenChange[] {
  const [first, second, ...rest] = changes;
  return first && second && changes.length > MOST_PER_FIELD ? [{ ...second, after: first.after }, ...rest] : changes;
}
