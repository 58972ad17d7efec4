import { redactedPlaces } from '../secrets/secret-places.ts';
import type { Json } from '../values/value.ts';

/** The reasons for which a run leaves something unchecked. views/model/all-clear.ts has their words. */
export const GAP_REASONS = [
  'unselected_steps',
  'unselected_resources',
  'secrets',
  'no_baseline',
  'unread',
  'unread_metadata',
  'unread_policies',
  'unsearched_grants',
  'unread_assets',
  'not_searched',
  'no_log',
  'unread_log',
  'skipped_checks',
  'not_imported',
  'added_rules',
  'undeclared_values',
  'unrecorded_keys',
  'expiring_keys',
  'foreign_versions',
  'grants',
] as const;
export type GapReason = (typeof GAP_REASONS)[number];

/** Something that a verdict does not cover. It enters no digest, and changes no exit code. */
export interface Gap {
  readonly reason: GapReason;
  readonly count: number;
  /** The kinds or scopes, where people need their names. */
  readonly names?: readonly string[];
}

/** The gaps whose count is not zero. */
export function gapsOf(counts: Readonly<Partial<Record<GapReason, number>>>): readonly Gap[] {
  return GAP_REASONS.flatMap((reason) => (counts[reason] ? [{ reason, count: counts[reason] }] : []));
}

/** The places of the declared secrets that a read did not compare. */
export function uncomparedPlaces(
  desired: Json,
  { comparedSecrets = [] }: { readonly comparedSecrets?: readonly string[] | undefined },
) {
  return redactedPlaces(desired).filter((keys) => !comparedSecrets.includes(keys.join('.')));
}
