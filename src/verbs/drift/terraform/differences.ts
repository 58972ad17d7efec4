// Takes out of a read the differences from a state that are nobody's change.

import type { Judge } from '../../../core/changes/baseline.ts';
import type { Leaf } from '../../../core/changes/change.ts';
import type { Omission } from '../../../core/changes/ignored-by-drift.ts';
import type { StoredFields } from '../../../core/documents/terraform-records.ts';
import type { Observation, PresentObservation } from '../../../core/steps/action-spec.ts';
import { isAtOrBelow } from '../../../core/value-paths.ts';
import { type Json, objectOf, omit } from '../../../core/values/value.ts';
import type { Expectation } from '../expectation.ts';
import type { StateClaim } from './claims.ts';
import { unsureLosses } from './last-list-entries.ts';

/**
 * The read without the differences that are nobody's change: defaults that only Terraform stores, copies of parts that
 * it may have destroyed, and the `governed` paths, which other resources decide. `unsure` is what that leaves
 * unchecked.
 */
export function againstState(
  read: Observation,
  desired: Json,
  claim: StateClaim & { readonly stored: StoredFields },
  governed: readonly string[],
  judge: Judge,
): ReturnType<Expectation['withoutNoise']> {
  if (read.kind !== 'present') return { seen: read, unsure: [] };
  const { stored, lists, written } = claim;
  const { changes, leaves: replaced } = unsureLosses(read, claim, judge);
  const isOwn = ({ path }: { readonly path: string }) => !governed.some((outer) => isAtOrBelow(path, outer));
  // Terraform keeps its own order of such a list. A default that is gone was nobody's intent.
  const isNoiseOfList = ({ path, elements }: Leaf) =>
    (lists.some((list) => list.path === path) && elements?.added.length === 0 && elements.removed.length === 0) ||
    written.some((list) => !list.hasIntent && isAtOrBelow(path, list.path));
  const own = read.change.leaves.filter((leaf) => isOwn(leaf) && !isNoiseOfList(leaf) && !replaced.includes(leaf));
  const leaves = own.filter((leaf) => leaf.actual !== null || !stored.mayBeLeftOut(leaf.path, leaf.desired));
  const unsure = stored.unreturned.map((path): Omission => ({ reason: 'unsure_fields', path }));
  const seen = withOnly(leaves, read, desired);
  const { undeclared } = seen;
  if (governed.length === 0 || undeclared === undefined) return { seen, unsure, changes };
  const ownFields: typeof undeclared = (declared) => {
    const all = undeclared(declared);
    return { ...all, settings: all.settings.filter(isOwn), omitted: all.omitted.filter(isOwn) };
  };
  return { seen: { ...seen, undeclared: ownFields }, unsure, changes };
}

function withOnly(leaves: readonly Leaf[], seen: PresentObservation, desired: Json): PresentObservation {
  const { change } = seen;
  if (leaves.length === change.leaves.length) return seen;
  const same = change.leaves.map(({ field }) => field).filter((field) => !leaves.some((leaf) => leaf.field === field));
  const asStored = Object.fromEntries(same.map((field) => [field, objectOf(desired)[field] ?? null]));
  const normalized = { ...change.normalized, ...asStored };
  return { ...seen, change: { ...change, leaves, normalized, diff: omit(change.diff, same) } };
}
