import { type Diagnostic, detailText } from '../diagnostics.ts';

/**
 * The reasons for which a run leaves something unchecked. A `failure` is something that the run should have read, and
 * could not. A `limit` is the user's choice, or beyond infra. For `either`, the place that makes the gap decides.
 * views/model/gap-words.ts has the texts.
 */
const SORTS = {
  unselected_steps: 'limit',
  unselected_resources: 'limit',
  unlisted_stacks: 'limit',
  other_stacks: 'limit',
  secrets: 'either',
  no_baseline: 'limit',
  unread: 'failure',
  unread_metadata: 'failure',
  unread_variables: 'limit',
  unread_results: 'failure',
  unread_members: 'limit',
  unread_policies: 'failure',
  unread_references: 'failure',
  unread_catalogues: 'either',
  public_access: 'limit',
  unsearched_grants: 'limit',
  unknown_agents: 'limit',
  authoritative_steps: 'limit',
  unread_assets: 'failure',
  unidentified_types: 'limit',
  unchecked_orphans: 'limit',
  not_searched: 'either',
  no_log: 'either',
  unread_log: 'failure',
  skipped_checks: 'either',
  not_imported: 'limit',
  state_of_plan: 'limit',
  added_rules: 'limit',
  project_metadata: 'limit',
  undeclared_values: 'limit',
  assigned_values: 'limit',
  unrecorded_keys: 'limit',
  unrecorded_fields: 'limit',
  unrecorded_code: 'limit',
  unread_versions: 'failure',
  expiring_keys: 'limit',
  foreign_versions: 'failure',
  default_pools: 'limit',
  managed_resources: 'limit',
  empty_states: 'limit',
  unread_states: 'failure',
  unread_plans: 'failure',
  excluded_states: 'limit',
  skipped_states: 'either',
  deploys: 'limit',
  sensitive_values: 'limit',
  known_hidden: 'limit',
  known_dangers: 'limit',
  unread_dangers: 'failure',
  unsure_fields: 'limit',
  newer_members: 'limit',
  unreturned_values: 'limit',
  unconverted_fields: 'limit',
  unconverted_resources: 'limit',
  other_providers: 'limit',
  leaving_instances: 'limit',
  grants: 'limit',
} as const satisfies Record<string, 'failure' | 'limit' | 'either'>;

export type GapReason = keyof typeof SORTS;
export const GAP_REASONS = Object.keys(SORTS) as [GapReason, ...GapReason[]];
type ReasonOf<Sort> = { [Reason in GapReason]: (typeof SORTS)[Reason] extends Sort ? Reason : never }[GapReason];
/** The reason alone tells whether the gap is a failure. */
export type PlainReason = ReasonOf<'failure' | 'limit'>;
export type FailureReason = ReasonOf<'failure' | 'either'>;

/**
 * Something that a run did not check: an entry of `not_checked`. A gap changes neither the digest nor the exit
 * code, except that `drift --strict` counts an unlisted stack.
 */
export interface Gap {
  readonly reason: GapReason;
  readonly count: number;
  /** The run should have read it, or a part of it, and could not. */
  readonly failed: boolean;
  /** For a failure: the sentences that say why, if no diagnostic of the report does. */
  readonly causes?: readonly string[];
  /** The names of the unchecked kinds or scopes, where the count alone would not help the user. */
  readonly names?: readonly string[];
  /** The fields or values themselves, as `group's instanceTemplate`. People get these in place of the count. */
  readonly items?: readonly string[];
  /** Under `secrets`: the steps whose secret the cloud returns, but this run was not given. */
  readonly unset?: readonly string[];
  /** Under `secrets`: for each other stack whose `unset` secret is missing or differs, the command that checks it. */
  readonly commands?: readonly string[];
  /** Under `secrets`: how many of them come from other steps, as a generated password does. */
  readonly linked?: number;
  /** Under `secrets`: the report is a plan, whose reader may expect it to send a new value. */
  readonly isOfPlan?: boolean;
  /** Under `other_providers`: how many of them are in no cloud, as a `random_id` is. */
  readonly cloudless?: number;
  /** Under `other_providers`: some are of a cloud that takes another credential, and this command checks them. */
  readonly otherCloud?: { readonly title: string; readonly command: string };
}

export function plainGap(reason: PlainReason, count: number): Gap {
  return { reason, count, failed: SORTS[reason] === 'failure' };
}

/** Turns counts by reason into gaps, and leaves out the reasons whose count is zero. */
export function gapsOf(counts: Readonly<Partial<Record<PlainReason, number>>>): readonly Gap[] {
  return GAP_REASONS.filter(isPlain).flatMap((reason) => (counts[reason] ? plainGap(reason, counts[reason]) : []));
}

function isPlain(reason: GapReason): reason is PlainReason {
  return SORTS[reason] !== 'either';
}

/** A gap with the names of what it counts. None without names. */
export function namedGap(reason: PlainReason, names: readonly string[]): readonly Gap[] {
  return names.length === 0 ? [] : [{ ...plainGap(reason, names.length), names }];
}

/** The same for a reason that is a failure only at times. */
export function judgedGap(reason: ReasonOf<'either'>, names: readonly string[], failed: boolean): readonly Gap[] {
  return names.length === 0 ? [] : [{ reason, count: names.length, failed, names }];
}

/** A lost log looks like an empty one. */
export const NO_LOG: Gap = { reason: 'no_log', count: 1, failed: true };

export function causesOf(failures: readonly (Diagnostic | null | undefined)[]): readonly string[] {
  return [...new Set(failures.flatMap((why) => (why ? detailText(why) : [])))];
}

export function isIncomplete(gaps: readonly Gap[]): boolean {
  return gaps.some(({ failed }) => failed);
}

/** Names under `managed_resources`. These copies come and go by a schedule, and `drift` watches the schedule. */
export const SCHEDULED_COPIES = { backups: 'automatic backups', snapshots: 'scheduled snapshots' };

/** The gap is the same in each run and needs nothing from the user, so only JSON has it. */
export function isRoutineGap({ reason, names = [], unset = [] }: Gap): boolean {
  if (reason === 'managed_resources') return names.every((name) => Object.values(SCHEDULED_COPIES).includes(name));
  return reason === 'secrets' && names.length + unset.length === 0;
}
