/** The reasons for which a run leaves something unchecked. views/model/verdict-line.ts has the text for each. */
export const GAP_REASONS = [
  'unselected_steps',
  'unselected_resources',
  'unlisted_stacks',
  'other_stacks',
  'secrets',
  'no_baseline',
  'unread',
  'unread_metadata',
  'unread_variables',
  'unread_results',
  'unread_members',
  'unread_policies',
  'unread_references',
  'unread_catalogues',
  'unsearched_grants',
  'unknown_agents',
  'authoritative_steps',
  'unread_assets',
  'unidentified_types',
  'unchecked_orphans',
  'not_searched',
  'no_log',
  'unread_log',
  'skipped_checks',
  'not_imported',
  'added_rules',
  'project_metadata',
  'undeclared_values',
  'assigned_values',
  'unrecorded_keys',
  'unrecorded_fields',
  'unrecorded_code',
  'unread_versions',
  'expiring_keys',
  'foreign_versions',
  'default_pools',
  'managed_resources',
  'empty_states',
  'unread_states',
  'excluded_states',
  'skipped_states',
  'deploys',
  'sensitive_values',
  'known_hidden',
  'known_dangers',
  'unread_dangers',
  'unsure_fields',
  'newer_members',
  'unreturned_values',
  'unconverted_fields',
  'unconverted_resources',
  'other_providers',
  'leaving_instances',
  'grants',
] as const;
export type GapReason = (typeof GAP_REASONS)[number];

/**
 * Something that a run did not check, and lists under "Not checked". A gap changes neither the digest nor the exit
 * code, except that `drift --strict` counts an unlisted stack.
 */
export interface Gap {
  readonly reason: GapReason;
  readonly count: number;
  /** The names of the unchecked kinds or scopes, where the count alone would not help the user. */
  readonly names?: readonly string[];
  /** The fields or values themselves, as `group's instanceTemplate`. People get these in place of the count. */
  readonly items?: readonly string[];
  /** Under `secrets`: the steps whose secret the cloud returns, but this run was not given. */
  readonly unset?: readonly string[];
  /** Under `other_providers`: some are of a cloud that takes another credential, and this command checks them. */
  readonly otherCloud?: { readonly title: string; readonly command: string };
}

/** Turns counts by reason into gaps, and leaves out the reasons whose count is zero. */
export function gapsOf(counts: Readonly<Partial<Record<GapReason, number>>>): readonly Gap[] {
  return GAP_REASONS.flatMap((reason) => (counts[reason] ? [{ reason, count: counts[reason] }] : []));
}

/** A gap with the names of what it counts. None without names. */
export function namedGap(reason: GapReason, names: readonly string[]): readonly Gap[] {
  return names.length === 0 ? [] : [{ reason, count: names.length, names }];
}

/** Names under `managed_resources`. These copies come and go by a schedule, and `drift` watches the schedule. */
export const SCHEDULED_COPIES = { backups: 'automatic backups', snapshots: 'scheduled snapshots' };

/** The gap is the same in each run and needs nothing from the user, so only JSON has it. */
export function isRoutineGap({ reason, names = [], unset = [] }: Gap): boolean {
  if (reason === 'managed_resources') return names.every((name) => Object.values(SCHEDULED_COPIES).includes(name));
  return reason === 'secrets' && names.length + unset.length === 0;
}
