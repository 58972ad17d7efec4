import {
  baselineOf,
  changesSince,
  dangerousValues,
  isEmptyMark,
  type Judge,
  omissionsOf,
  type UndeclaredFields,
} from '../../../core/changes/baseline.ts';
import type { Omission } from '../../../core/changes/ignored-by-drift.ts';
import type { StoredFields } from '../../../core/documents/terraform-records.ts';

/** Their usual words speak of steps and baselines, which a state does not have. */
const UNSURE: readonly Omission['reason'][] = [
  'create_only',
  'unrecorded_code',
  'unrecorded_keys',
  'unrecorded_fields',
];

function besideState(one: Omission): Omission {
  // Such a member may change what its element means, so the list was not compared in full.
  if (one.reason === 'unknown_fields' && one.path.includes('[')) return { ...one, reason: 'newer_members' };
  return UNSURE.includes(one.reason) ? { ...one, reason: 'unsure_fields' } : one;
}

/** Compares the undeclared fields with what a state says of them. */
export function changesSinceState(stored: StoredFields, now: UndeclaredFields, judge: Judge) {
  const states = new Map(now.settings.map((setting) => [setting.path, stored.stateOf(setting, now)]));
  const known = [...states].flatMap(([path, state]) =>
    typeof state === 'object' ? [[path, state.mark] as const] : [],
  );
  const baseline = { ...baselineOf(now), ...Object.fromEntries(known), ...stored.marksOf?.(now) };
  const open = now.settings.filter(
    ({ path, mark }) => !isEmptyMark(mark) && typeof states.get(path) === 'string' && states.get(path) !== 'usual',
  );
  const compared = dangerousValues({ ...now, settings: open }, judge).filter(
    ({ path }) => states.get(path) === 'unknown',
  );
  const unsure = open.filter(({ path }) => !compared.some((one) => one.path === path));
  const omitted = [
    ...omissionsOf(baseline, now).map(besideState),
    ...unsure.map(({ path }): Omission => ({ reason: 'unsure_fields', path })),
  ];
  return {
    changes: [...changesSince(baseline, now, judge), ...compared],
    omitted,
  };
}
