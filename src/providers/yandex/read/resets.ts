// The values that a replacement resets beyond its diff.

import type { Setting } from '../../../core/changes/baseline.ts';
import type { Reset } from '../../../core/changes/change.ts';
import { hideLike } from '../../../core/secrets/secret-keys.ts';
import { displayObject, type JsonObject, jsonEquals, objectOf } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import { kindOf } from '../actions.ts';
import { fieldKey, usualAt } from '../define-kind.ts';
import type { KindDefinition } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';

/** The inputs that only a create sends or that no read has looked up, and the `outgrown` sizes. */
export function furtherResets(live: Live, target: Pick<Target, 'desired' | 'recorded'>, outgrown: JsonObject): Reset[] {
  const { hidden, dependencies } = kindOf(live.kind);
  const desired = displayObject(target.desired);
  const applied = objectOf(hideLike(target.recorded ?? null, [desired]));
  const reset = (path: string, cause: Reset['cause'], actual = applied[path] ?? null): Reset => {
    return { path, actual, desired: desired[path] ?? null, cause };
  };
  const unread = dependencies.filter(({ field }) => field in applied && !(field in desired || field in live.fields));
  return [
    ...hidden.filter((key) => !jsonEquals(applied[key], desired[key])).map((key) => reset(key, 'create_only')),
    ...unread.map(({ field }) => reset(field, 'undeclared')),
    ...Object.keys(outgrown).map((key) => reset(key, 'moved', live.fields[key])),
  ];
}

/**
 * See `UndeclaredFields.sourceOf`. An input that has left its step joins the baseline, so the baseline alone would take
 * it for the cloud's.
 */
export function sourceOfSetting({ fields, peers }: KindDefinition, setting: Setting) {
  const [key, ...inner] = setting.keys;
  const field = fields.find((one) => fieldKey(one) === key);
  if (field === undefined) return null;
  if (field.usual !== undefined) return jsonEquals(usualAt(field, inner), setting.value) ? 'create' : 'person';
  const isReference = field.needs !== undefined || key === peers?.list;
  return isReference || field.mayHoldSecrets || key === 'description' || key === 'preemptible' ? 'person' : null;
}
