// If an update got no response or its operation failed, a value that no read shows may be the old one or the new one. A
// step that goes back to the old one equals its fact, and must still send it.

import { distinctJson } from '../../core/distinct.ts';
import { differingPlaces, type Keys, memberAt, withValue } from '../../core/value-paths.ts';
import { namedMark } from '../../core/values/redaction-marks.ts';
import { displayObject, isJsonObject, type JsonObject, jsonEquals, objectOf } from '../../core/values/value.ts';
import type { Target } from '../read-records.ts';

type Logged = Pick<Target, 'desired' | 'recorded' | 'interrupted'> & Partial<Pick<Target, 'history' | 'purpose'>>;

/** The places at which such an update has sent another value than the fact's. `isUnread`: no read shows that place. */
export function unconfirmedPlaces({ recorded, interrupted, history }: Logged, isUnread: (keys: Keys) => boolean) {
  const fact = interrupted?.fact;
  const mayHaveArrived = fact?.resource_id !== undefined && isJsonObject(recorded);
  const sent = mayHaveArrived ? differingPlaces(recorded, fact.desired) : [];
  const places = [...(history?.memory?.unconfirmed ?? []).map(({ keys }) => keys), ...sent].filter(isUnread);
  return distinctJson(places);
}

/**
 * The last applied values, without those that are unconfirmed and that the step declares. Where the step has another
 * value it sends that anyway, and keeps the digest that it had before the interruption.
 */
export function withoutUnconfirmed({ desired, recorded, purpose }: Logged, places: readonly Keys[]): JsonObject {
  const [applied, declared] = [objectOf(recorded), displayObject(desired)];
  // An adoption accepts whatever is live.
  if (purpose === 'adopt') return applied;
  return places.reduce((values, keys) => {
    const value = memberAt(applied, keys) ?? null;
    if (!jsonEquals(value, memberAt(declared, keys) ?? null)) return values;
    return withValue(values, keys, value !== null && typeof value === 'object' ? null : namedMark('unknown'));
  }, applied);
}
