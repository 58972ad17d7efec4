// A plan compares the playbook with the cloud, and `drift` compares the last apply with it. A difference that both have
// is drift. The plan's others are edits that nobody has applied.
import { differencesOf, type LeafDiff } from '../../core/changes/differences.ts';
import type { PlanStep } from '../../core/documents/plan.ts';
import type { DriftEntry } from '../../core/documents/reports.ts';
import type { ReportFilter } from '../../core/secrets/report-filter.ts';
import { isRelated, withoutPositions } from '../../core/value-paths.ts';
import { jsonEquals, memberOf } from '../../core/values/value.ts';

/** A planned step, beside what `drift` has found of it. */
export interface Compared {
  readonly step: PlanStep;
  readonly stack: string;
  /** Of its resource, and of the one that it had before a rename. Their values have passed a report filter. */
  readonly entries: readonly DriftEntry[];
  /** A step that it depends on will make its resource again. */
  readonly awaitsMissing: boolean;
  readonly filter: ReportFilter;
}

/** The step's differences that `drift` does not explain, with values that are not filtered yet. */
export function unexplainedDifferences({ step, entries, awaitsMissing, filter }: Compared): readonly LeafDiff[] {
  const drifted = entries.flatMap((entry) => differencesOf(entry));
  const driftedPaths = [...drifted, ...entries.flatMap(({ unmanaged_fields }) => unmanaged_fields)].map(({ path }) =>
    withoutPositions(path),
  );
  const isEdited = (field: string) => !jsonEquals(memberOf(step.desired, field), memberOf(step.recorded, field));
  const followsResult = (field: string) =>
    entries.some(({ stalePaths }) => stalePaths?.includes(field)) || (awaitsMissing && step.unknown.includes(field));
  const undoesDrift = (field: string, { path, desired }: LeafDiff) =>
    isEdited(field)
      ? drifted.some((one) => one.path === filter.path(path) && jsonEquals(one.desired, filter.value(desired, path)))
      : driftedPaths.some((one) => isRelated(one, withoutPositions(path)));

  const all = Object.entries(step.diff)
    .flatMap(([field, sides]) =>
      differencesOf({ diff: { [field]: sides }, leaves: step.leaves }).map((one) => ({ field, one })),
    )
    .filter(({ one }) => !step.followed?.includes(one.path));
  // A digest of all inputs changes with each of them. Alone, it stands for an input that no read returns.
  const isDigest = ({ path }: LeafDiff) => path === `labels.${step.words?.digestLabel}`;
  const hasOtherEdit = all.some(({ field, one }) => !isDigest(one) && isEdited(field) && !undoesDrift(field, one));
  return all
    .filter(({ field, one }) => !followsResult(field) && !undoesDrift(field, one) && !(hasOtherEdit && isDigest(one)))
    .map(({ one }) => one);
}
