import type { StoredFields } from '../../../core/documents/terraform-records.ts';
import type { Observation } from '../../../core/steps/resource.ts';
import { type Json, objectOf, omit } from '../../../core/values/value.ts';

/** Terraform stores some defaults that the cloud leaves out. Returns the read without those differences. */
export function withoutAbsentDefaults(seen: Observation, desired: Json, stored: StoredFields): Observation {
  if (seen.kind !== 'present') return seen;
  const { change } = seen;
  const leaves = change.leaves.filter((leaf) => leaf.actual !== null || !stored.mayBeLeftOut(leaf.path, leaf.desired));
  if (leaves.length === change.leaves.length) return seen;
  const same = change.leaves.map(({ field }) => field).filter((field) => !leaves.some((leaf) => leaf.field === field));
  const asStored = Object.fromEntries(same.map((field) => [field, objectOf(desired)[field] ?? null]));
  const normalized = { ...change.normalized, ...asStored };
  return { ...seen, change: { ...change, leaves, normalized, diff: omit(change.diff, same) } };
}
