import { changesSince, fingerprint, type Judge, type UndeclaredFields } from '../../core/changes/baseline.ts';
import type { Baseline, OpenChange, ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import { canonicalJson } from '../../core/values/value.ts';
import type { ObservedStep } from '../step-run.ts';

// `drift --who` searches the audit log from the time of a resource's last fact. A new fact that does not accept or undo
// a change would hide that change's author. So such a fact records the time span in which the change was made.

const MOST_PER_FIELD = 5;

/** A field whose live value differs, or may differ, from the value that a fact records. */
export interface DriftedField {
  readonly path: string;
  /** A fingerprint of the live value, to notice if the field changes again. Null if there is no fingerprint. */
  readonly mark: string | null;
  /** True if the value appeared only after the step's read, that is, during the step's write. */
  readonly isLate?: boolean;
}

/**
 * The fields that no step declares and whose values `now` differ from the `baseline`, plus the fields that could not be
 * read. If `now` is from after the step's write, pass the step's read from before the write as `read`: a difference
 * whose value appeared between the two then gets `isLate`.
 */
export function undeclaredDifferences(
  baseline: Baseline,
  { now, read = now }: { readonly now: UndeclaredFields; readonly read?: UndeclaredFields },
  judge: Judge,
): readonly DriftedField[] {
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
  differences: readonly DriftedField[],
): ProviderFact {
  const changes = differences.flatMap(({ path, mark, isLate }): readonly OpenChange[] => {
    const known = (earlier.memory?.open_changes ?? [])
      .filter((change) => change.path === path)
      .map((change) => ({ ...change, until: change.until ?? lastFactAt }));
    if (mark !== null && known.at(-1)?.mark === mark) return known;
    // The time span ends at the step's read, so that `--who` does not blame the step's own write, which came later.
    return withOldestMerged([...known, { path, mark, after: lastFactAt, until: isLate ? null : observedAt }]);
  });
  if (changes.length > 0) return { ...fact, memory: { ...fact.memory, open_changes: changes } };
  if (fact.memory === undefined) return fact;
  const { open_changes: _closed, ...memory } = fact.memory;
  return { ...fact, memory };
}

/**
 * Takes the time spans in which one field was changed, oldest first. If there are more than `MOST_PER_FIELD`, merges
 * the two oldest into one span, which then also covers infra's own write between them.
 */
function withOldestMerged(changes: readonly OpenChange[]): readonly OpenChange[] {
  const [first, second, ...rest] = changes;
  return first && second && changes.length > MOST_PER_FIELD ? [{ ...second, after: first.after }, ...rest] : changes;
}
