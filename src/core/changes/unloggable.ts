// A read gives a placeholder for a value that may be secret, and for one that it only sums up, such as the ACL `custom`.
// In the log, a placeholder would equal every later value. So the log has one only where the step declares a secret.

import type { Owned } from '../log/fold.ts';
import { pairName } from '../secrets/env-and-header-values.ts';
import { hasHiddenLine } from '../secrets/ssh-key-lists.ts';
import type { ResourceTraits } from '../steps/action-spec.ts';
import { holdsHidden, isHidden } from '../values/redaction-marks.ts';
import {
  display,
  isJsonObject,
  isKnown,
  type Json,
  type JsonObject,
  jsonEquals,
  listOf,
  mapMembers,
  memberOf,
  objectOf,
  type ValueObject,
} from '../values/value.ts';
import type { Differing } from './change.ts';
import { differencesOf, isModifier, type LeafDiff } from './differences.ts';
import { sameElementIn } from './same-element.ts';

type Summaries = Pick<ResourceTraits, 'summaries'>;

const NOT_RECORDED = '(not recorded)';

function hasPlaceholder(value: Json): boolean {
  return holdsHidden(value) || hasHiddenLine(value);
}

function isSummary({ summaries }: Summaries, field: string, value: Json): boolean {
  return summaries?.[field]?.some((word) => word === value) === true;
}

/** The differences whose live value the log can't hold. No adoption accepts them. */
export function unloggableDifferences(change: Differing, traits: Summaries): readonly LeafDiff[] {
  return differencesOf(change).filter(
    ({ path, actual }) => !isModifier(path) && (hasPlaceholder(actual) || isSummary(traits, path, actual)),
  );
}

/** The values that may take the place of a placeholder, the first by preference. */
interface Known {
  readonly logged: Json | undefined;
  readonly declared: Json | undefined;
}

/** The `live` fields with the known value for each placeholder. One that has no known value is left out. */
export function withoutPlaceholders(live: JsonObject, known: Known, traits: Summaries): JsonObject {
  const fields = Object.entries(live).map(([field, value]) => {
    const own = knownAt(known, field);
    return [field, isSummary(traits, field, value) ? (own.logged ?? own.declared) : unhidden(value, own)];
  });
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

function knownAt({ logged, declared }: Known, key: string): Known {
  return { logged: memberOf(logged, key), declared: memberOf(declared, key) };
}

function unhidden(live: Json, known: Known): Json | undefined {
  const { logged, declared } = known;
  if (!hasPlaceholder(live) || jsonEquals(live, declared)) return live;
  if (isHidden(declared)) return declared;
  const whole = logged ?? declared;
  if (isJsonObject(live) && isJsonObject(whole)) {
    const members = withoutPlaceholders(live, known, {});
    // A variable without its `value` would no longer be compared.
    return pairName(live) !== null && 'value' in live && !('value' in members) ? whole : members;
  }
  // A list of strings, such as arguments, is one value.
  if (!Array.isArray(live) || !Array.isArray(whole) || !live.every(isJsonObject)) return whole;
  const elements = listOf(live).map((element, at) =>
    unhidden(element, { logged: sameElementIn(logged, live, at), declared: sameElementIn(declared, live, at) }),
  );
  const isUnpaired = listOf(live).some((element, at) => elements[at] === undefined && pairName(element) === null);
  return isUnpaired ? whole : elements.filter((element) => element !== undefined);
}

/** A stored adoption without `memory.adoption` may have placeholders in place of the values that a read hid. */
export function mayHavePlaceholders({ isAdoption, memory }: Owned): boolean {
  return isAdoption === true && memory?.adoption === undefined;
}

/** The entry's last values, with the playbook's for each placeholder. Only the step's `desired` tells those from secrets. */
export function loggedValues(owned: Owned, desired: ValueObject | undefined, traits: Summaries): Json {
  const { lastDesired, memory } = owned;
  if (!mayHavePlaceholders(owned) || !isJsonObject(lastDesired)) return lastDesired;
  return mapMembers(lastDesired, (value, field) => {
    const [wanted, displaced] = [desired?.[field], objectOf(memory?.before_adoption)[field]];
    const ofStep = wanted === undefined ? undefined : display(wanted);
    const declared = wanted !== undefined && isKnown(wanted) ? ofStep : (displaced ?? ofStep);
    if (isSummary(traits, field, value)) return declared == null || declared === value ? NOT_RECORDED : declared;
    return unhidden(value, { logged: undefined, declared }) ?? value;
  });
}
