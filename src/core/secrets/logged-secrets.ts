// Finds the secrets that a log has in clear, without a playbook: by the values of secret variables, and by later rows.

import type { ProviderFact } from '../log/facts.ts';
import type { Owned, OwnershipModel } from '../log/fold.ts';
import type { StackRow } from '../log/stack-rows.ts';
import { eachLeaf, type Keys, mapLeaves, memberAt, placeText } from '../value-paths.ts';
import { holdsHidden, isHidden, REDACTED } from '../values/redaction-marks.ts';
import { type Json, objectOf } from '../values/value.ts';
import { hideAt, mayCarrySecret, namedValueAt, namedValuesIn } from './env-and-header-values.ts';
import type { Rendered } from './secret.ts';
import { hideCopies, hideLike, isSecretLeaf, redactedPlaces } from './secret-keys.ts';

/** A shorter value is too often an ordinary word. */
const SHORTEST_SECRET = 6;
const BASE64 = /^[\w+/-]+={0,2}$/;

type PlaceTest = (root: Json, keys: Keys) => boolean;

/** Returns a function that hides each string with one of the secrets in it, also in base64, as a body has it. */
export function hidingTexts(secrets: readonly string[], mayHide: PlaceTest = () => true): (value: Json) => Json {
  if (secrets.length === 0) return (value) => value;
  return (value) => {
    const copies = redactedPlaces(hideCopies(mapLeaves(value, withDecodedText) as Json, secrets, SHORTEST_SECRET));
    const places = copies.filter((keys) => !isHidden(memberAt(value, keys)) && mayHide(value, keys));
    return hideAt(
      value,
      places.map((keys) => ({ keys })),
    );
  };
}

function withDecodedText(leaf: Rendered): Rendered {
  return typeof leaf === 'string' && BASE64.test(leaf) ? `${leaf} ${Buffer.from(leaf, 'base64')}` : leaf;
}

/** The inputs with free text that becomes arguments of `yc`. No step can have a secret there. */
const YC_ARGUMENTS = ['environment', 'command', 'args', 'payload', 'description', 'snapshot_description', 'variables'];

export function hideSecretArguments(desired: Json): Json {
  if (!YC_ARGUMENTS.some((key) => key in objectOf(desired))) return desired;
  return mapLeaves(desired, (leaf, keys) =>
    YC_ARGUMENTS.includes(keys[0] ?? '') && typeof leaf === 'string' && isSecretLeaf(leaf, desired, keys)
      ? REDACTED
      : leaf,
  ) as Json;
}

/** Names and locations stay, because reads and deletes need them. Neither has white space. */
const isFreeText: PlaceTest = (root, keys) =>
  mayCarrySecret(root, keys) || YC_ARGUMENTS.includes(keys[0] ?? '') || /\s/.test(String(memberAt(root, keys)));

/** The model without these values of secret variables. */
export function withoutVariables(model: OwnershipModel, secrets: readonly string[]): OwnershipModel {
  const hide = hidingTexts(secrets, isFreeText);
  const claim = (owned: Owned): Owned => {
    const lastDesired = hide(owned.lastDesired);
    return lastDesired === owned.lastDesired
      ? owned
      : { ...owned, lastDesired, loggedDesired: () => owned.lastDesired };
  };
  const owned = [...model.owned].map(([urn, entry]) => [urn, mapClaims(entry, claim)] as const);
  const tombstones = [...model.tombstones].map(
    ([urn, fact]) => [urn, { ...fact, desired: hide(fact.desired) }] as const,
  );
  return { ...model, owned: new Map(owned), tombstones: new Map(tombstones) };
}

/** Changes the entry, and the other stacks' claims in it. */
export function mapClaims(owned: Owned, change: (claim: Owned) => Owned): Owned {
  const { sharing } = owned;
  return sharing ? { ...change(owned), sharing: { ...sharing, rivals: sharing.rivals.map(change) } } : change(owned);
}

/** The places at which `older` has a value in clear, and `newer` a secret. An argument that has only moved is none. */
export function placesInClear(older: Json, newer: Json): readonly Keys[] {
  const secrets = new Set(redactedPlaces(newer).map((keys) => placeText(newer, keys)));
  return redactedPlaces(hideLike(older, [newer])).filter((keys) => {
    const value = memberAt(older, keys);
    return value !== '' && !holdsHidden(value) && secrets.has(placeText(older, keys));
  });
}

/** The places at which a claim's newest row has a value in clear that is secret by itself, or in the step's values. */
export function secretsInClear({ lastDesired, loggedDesired, inClear = [] }: Owned, declared: Json): readonly string[] {
  const logged = loggedDesired?.() ?? lastDesired;
  return [...inClear, ...placesInClear(logged, declared).map((keys) => placeText(logged, keys))];
}

/**
 * The places of the variables that a claim's newest row has in clear, and that a run has hidden because the step now
 * takes a variable of that name from a secret store.
 */
export function movedIntoStore({ lastDesired, loggedDesired }: Owned, declared: Json): readonly string[] {
  if (loggedDesired === undefined) return [];
  const [logged, mentioned] = [loggedDesired(), new Set<Rendered>()];
  eachLeaf(declared, (leaf) => mentioned.add(leaf));
  const withValue = new Set(namedValuesIn(declared).map(({ name }) => name));
  return placesInClear(logged, lastDesired).flatMap((keys) => {
    const name = namedValueAt(logged, keys)?.name ?? String(keys.at(-1));
    return mentioned.has(name) && !withValue.has(name) ? placeText(logged, keys) : [];
  });
}

/** The texts of some facts and stack rows, newest first, that a later one of the same resource or stack hides. */
export function textsHiddenLater(facts: readonly ProviderFact[], stackRows: readonly StackRow[]): readonly string[] {
  const texts: string[] = [];
  const later = new Map<string, Json>();
  const add = (key: string, values: Json) => {
    const places = placesInClear(values, later.get(key) ?? null).map((keys) => ({ keys }));
    for (const { keys } of places) eachLeaf(memberAt(values, keys) ?? null, (leaf) => texts.push(String(leaf)));
    const hidden = hideAt(values, places);
    if (holdsHidden(hidden)) later.set(key, hidden);
  };
  for (const { urn, desired } of facts) add(urn, desired);
  for (const row of stackRows.filter((one) => one.type === 'stack.outputs'))
    add(row.stack, { ...row.outputs, ...Object.fromEntries(row.secrets.map((name) => [name, REDACTED])) });
  return texts;
}
