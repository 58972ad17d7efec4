import type { Diagnostic } from '../diagnostics.ts';

/** The reasons for which a run leaves something unchecked. views/model/all-clear.ts has their words. */
export const GAP_REASONS = [
  'unselected_steps',
  'unselected_resources',
  'secrets',
  'unread',
  'no_log',
  'unread_log',
  'skipped_checks',
] as const;
export type GapReason = (typeof GAP_REASONS)[number];

/** Something that a verdict does not cover. It enters no digest, and changes no exit code. */
export interface Gap {
  readonly reason: GapReason;
  readonly count: number;
}

/** The gaps whose count is not zero. */
export function gapsOf(counts: Readonly<Partial<Record<GapReason, number>>>): readonly Gap[] {
  return GAP_REASONS.flatMap((reason) => (counts[reason] ? [{ reason, count: counts[reason] }] : []));
}

/** `diagnostics` are those of the log's read. */
export function logGaps(diagnostics: readonly Diagnostic[]): readonly Gap[] {
  return gapsOf({ unread_log: Number(diagnostics.some(({ hidesFacts }) => hidesFacts)) });
}
