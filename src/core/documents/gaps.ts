import { memberAt, placeText } from '../paths.ts';
import type { Secret } from '../secrets/secret.ts';
import { redactedPlaces } from '../secrets/secret-places.ts';
import { placedSecrets, SOURCES } from '../secrets/secret-sources.ts';
import type { PresentObservation } from '../steps/resource.ts';
import type { Step } from '../steps/step.ts';
import { holdsHidden } from '../values/hidden.ts';
import { type Json, listAt, objectOf, textAt } from '../values/value.ts';

/** The reasons for which a run leaves something unchecked. views/model/all-clear.ts has the text for each. */
export const GAP_REASONS = [
  'unselected_steps',
  'unselected_resources',
  'unlisted_stacks',
  'secrets',
  'no_baseline',
  'unread',
  'unread_metadata',
  'unread_results',
  'unread_members',
  'unread_policies',
  'unsearched_grants',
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
  'deploys',
  'sensitive_values',
  'unsure_fields',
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
  /** Under `secrets`: the steps whose secret the cloud returns, but this run was not given. */
  readonly unset?: readonly string[];
}

/** Turns counts by reason into gaps, and leaves out the reasons whose count is zero. */
export function gapsOf(counts: Readonly<Partial<Record<GapReason, number>>>): readonly Gap[] {
  return GAP_REASONS.flatMap((reason) => (counts[reason] ? [{ reason, count: counts[reason] }] : []));
}

/** A gap with the names of what it counts. None without names. */
export function namedGap(reason: GapReason, names: readonly string[]): readonly Gap[] {
  return names.length === 0 ? [] : [{ reason, count: names.length, names }];
}

/**
 * For each declared secret that the read did not compare with its live value, the keys that lead to it in `desired`.
 */
export function uncomparedPlaces(
  desired: Json,
  { comparedSecrets = [] }: { readonly comparedSecrets?: readonly string[] | undefined },
) {
  // An adoption records a live value that it may not show as `OTHER_SECRET`, which equals any other hidden value.
  return redactedPlaces(desired, holdsHidden).filter((keys) => !comparedSecrets.includes(keys.join('.')));
}

/**
 * A declared secret that a run did not compare. `linked`: it comes from other steps alone, as a generated password
 * does, and a plan notices when they change. `supplied`: the user gives it, and the cloud does not return it. `unset`:
 * the cloud returns it, but this run lacks the value.
 */
export interface UncomparedSecret {
  readonly address: string;
  /** The top-level field that has it. */
  readonly field: string;
  readonly sort: 'linked' | 'supplied' | 'unset';
}

/** Without the step, as in a drift check from the log alone, the recorded sources tell a linked secret. */
export function uncomparedSecretsOf(
  { address, step, desired }: { readonly address: string; readonly step: Step | undefined; readonly desired: Json },
  live: Pick<PresentObservation, 'comparedSecrets' | 'resource'>,
): readonly UncomparedSecret[] {
  return uncomparedPlaces(desired, live).map((keys) => {
    const [place, field] = [placeText(desired, keys), String(keys[0])];
    const secret = step && placedSecrets(step).find((one) => one.place === place)?.secret;
    const hasSources = listAt(objectOf(desired), SOURCES).some((one) => textAt(objectOf(one), 'name') === place);
    if (secret === undefined ? hasSources : isFromSteps(secret)) return { address, field, sort: 'linked' };
    const isUnset = memberAt(live.resource, keys) !== undefined && !hasSources && secret?.reveal() === undefined;
    return { address, field, sort: isUnset ? 'unset' : 'supplied' };
  });
}

function isFromSteps({ refs, sources }: Secret): boolean {
  return refs.length > 0 && sources.every((source) => source.startsWith('steps.'));
}

/** It counts all the secrets, and names the steps of those that the user gives. */
export function secretsGap(secrets: readonly UncomparedSecret[]): readonly Gap[] {
  const stepsOf = (wanted: UncomparedSecret['sort']) => [
    ...new Set(secrets.filter(({ sort }) => sort === wanted).map(({ address }) => address)),
  ];
  const [names, unset] = [stepsOf('supplied'), stepsOf('unset')];
  return secrets.length === 0 ? [] : [{ reason: 'secrets', count: secrets.length, names, unset }];
}

/** The gap is the same in each run and needs nothing from the user, so only JSON has it. */
export function isRoutineGap({ reason, names = [], unset = [] }: Gap): boolean {
  return reason === 'secrets' && names.length + unset.length === 0;
}
