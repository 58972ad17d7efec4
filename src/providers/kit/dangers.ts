import type { FieldDanger, FieldDangerKind } from '../../core/changes/field-dangers.ts';
import { inlineValue } from '../../core/text/inline-value.ts';
import { parseCidr } from '../../core/values/cidr.ts';
import { isJsonObject, type Json, type JsonObject, jsonEquals, objectOf } from '../../core/values/value.ts';

// The rules from which a kind says which of its values and changes are dangerous.

/** A value at a path. A path through a list has one for each element. */
interface Occurrence {
  readonly value: Json;
  /** The objects around it, outermost first. */
  readonly holders: readonly JsonObject[];
}

export interface DangerRule {
  readonly kind: FieldDangerKind;
  /** It says nothing about a resource that is created or deleted. */
  readonly needsBothSides: boolean;
  /** It compares the field with known words, so a baseline keeps the field's text like an enum's. */
  readonly hasChoices?: boolean;
  /** The field is a list of `{ key, value }`. A baseline keeps whether these items are on. */
  readonly switches?: readonly string[];
  /** A text for each danger that `after` has and `before` has not. */
  find(path: string, before: readonly Occurrence[], after: readonly Occurrence[]): readonly string[];
}

/** By the field's dotted path, without list positions. */
export type DangerRules = Readonly<Record<string, DangerRule | readonly DangerRule[]>>;

/** `before` is empty for a create, and `after` for a delete. A field that only `before` has counts as cleared. */
export function fieldDangers(rules: DangerRules, before: JsonObject, after: JsonObject): readonly FieldDanger[] {
  const hasBothSides = [before, after].every((fields) => Object.keys(fields).length > 0);
  const found = Object.entries(rules).flatMap(([path, own]) => {
    const keys = path.split('.');
    return [own]
      .flat()
      .filter(({ needsBothSides }) => hasBothSides || !needsBothSides)
      .flatMap(({ kind, find }) =>
        find(path, occurrences(before, keys), occurrences(after, keys)).map((text) => ({ kind, path, text })),
      );
  });
  return [...new Map(found.map((danger) => [danger.text, danger])).values()];
}

export function hasChoices(rules: DangerRules | undefined, path: string): boolean {
  return [rules?.[path] ?? []].flat().some((rule) => rule.hasChoices === true);
}

function occurrences(value: Json, keys: readonly string[], holders: readonly JsonObject[] = []): readonly Occurrence[] {
  if (Array.isArray(value)) return value.flatMap((item: Json) => occurrences(item, keys, holders));
  const [key, ...rest] = keys;
  if (key === undefined) return value === null ? [] : [{ value, holders }];
  return isJsonObject(value) ? occurrences(value[key] ?? null, rest, [...holders, value]) : [];
}

/** A value is dangerous while `describe` has a text for it. Only a new text is reported. */
function opening(describe: (path: string, found: Occurrence) => string | null): DangerRule {
  return {
    kind: 'public-access',
    needsBothSides: false,
    find: (path, before, after) => {
      const known = new Set(before.map((found) => describe(path, found)));
      return after.flatMap((found) => describe(path, found) ?? []).filter((text) => !known.has(text));
    },
  };
}

/** These values let everybody in. */
export function opensWith(...values: readonly Json[]): DangerRule {
  const rule = opening((path, { value }) => (values.includes(value) ? `${path} ${inlineValue(value)}` : null));
  return { ...rule, hasChoices: true };
}

/** Where `0.0.0.0/0` is forbidden, people write its two halves. */
export function isInternet(range: Json): boolean {
  return /\/[01]$/.test(String(range)) && parseCidr(String(range)) !== null;
}

interface AddressRule {
  /** The fields beside the range that name ports. A rule that is open already lets more in when they change. */
  readonly ports?: readonly string[];
  /** Asked about each object around the range: it denies, is turned off, or is about outgoing traffic. */
  readonly letsNothingIn?: (holder: JsonObject) => boolean;
}

/** The field has the ranges of addresses that may connect. */
export function opensToInternet({ ports = [], letsNothingIn = () => false }: AddressRule = {}): DangerRule {
  return opening((path, { value, holders }) => {
    if (!isInternet(value) || holders.some(letsNothingIn)) return null;
    const rule = objectOf(holders.at(-1));
    const named = ports.flatMap((key) => (rule[key] == null ? [] : `${key} ${inlineValue(rule[key])}`));
    return [`${path} ${inlineValue(value)}`, ...named].join(', ');
  });
}

/** Any value of the field gives a machine a public address. */
export const externalAddress: DangerRule = opening((_, { value }) => (value ? 'it has an external address' : null));

/** With this value nothing runs. */
export function stopsAt(stopped: Json): DangerRule {
  const isStopped = (side: readonly Occurrence[]) => side.some(({ value }) => value === stopped);
  return {
    kind: 'stopped-workload',
    needsBothSides: true,
    find: (path, before, after) =>
      isStopped(after) && !isStopped(before) ? [`${path} becomes ${stopped}, which stops it`] : [],
  };
}

/** APIs spell large numbers, and some flags, as text. */
const isSet = (value: Json) => ![false, 'false', 0, '0', '0s', ''].some((off) => off === value);

function losing(kind: FieldDangerKind, values: readonly Json[], describe: (path: string) => string): DangerRule {
  const isOn = (value: Json) => (values.length === 0 ? isSet(value) : values.includes(value));
  const isOnIn = (side: readonly Occurrence[]) => side.some(({ value }) => isOn(value));
  return {
    kind,
    needsBothSides: true,
    hasChoices: values.length > 0,
    find: (path, before, after) => (isOnIn(before) && !isOnIn(after) ? [describe(path)] : []),
  };
}

/** The field turns on deletion protection, backups, encryption or logging: with these values, or else with any. */
export function protects(...values: readonly Json[]): DangerRule {
  const [only] = values.length === 1 ? values : [];
  return losing('protection-off', values, (path) => `${path}${only ? ` ${only}` : ''} is turned off`);
}

/** The field's `true` disables a resource that protects, such as a sink for audit logs. */
export const turnsOff: DangerRule = {
  kind: 'protection-off',
  needsBothSides: true,
  find: (path, [before], [after]) => (after?.value === true && before?.value !== true ? [`${path} becomes true`] : []),
};

/** The field keeps the public out: with these values, or else with any. */
export function restricts(...values: readonly Json[]): DangerRule {
  const describe = (path: string) =>
    values.length === 1 ? `${path.replace(/.*\./, '')} is no longer ${values[0]}` : `${path} no longer limits access`;
  return losing('public-access', values, describe);
}

/** Each new element of the list takes something out of a protection. */
export const exempts: DangerRule = {
  kind: 'protection-off',
  needsBothSides: true,
  find: (path, before, after) =>
    after
      .filter(({ value }) => !before.some((known) => jsonEquals(known.value, value)))
      .map(({ value }) => `${path} gains ${inlineValue(value)}`),
};

/** Each element of the list is protected, or protects. */
export const protectsEach: DangerRule = {
  kind: 'protection-off',
  needsBothSides: true,
  find: (path, before, after) =>
    before.some(({ value }) => !after.some((kept) => jsonEquals(kept.value, value)))
      ? [`${path} loses an element`]
      : [],
};

/**
 * The field is part of a rule that refuses traffic. `nameOf` names the rule while it is in force, else gives null.
 * `lossesOf` says in which ways a rule that stays in force refuses less.
 */
export function denies(
  nameOf: (rule: JsonObject) => string | null,
  lossesOf: (had: JsonObject, has: JsonObject) => readonly string[] = () => [],
): DangerRule {
  const inForce = (side: readonly Occurrence[]) =>
    new Map(side.map(({ holders }) => objectOf(holders.at(-1))).map((rule) => [nameOf(rule), rule]));
  return {
    kind: 'protection-off',
    needsBothSides: true,
    hasChoices: true,
    find: (_, before, after) => {
      const kept = inForce(after);
      return [...inForce(before)].flatMap(([name, had]) => {
        if (name === null) return [];
        const has = kept.get(name);
        return has === undefined ? `${name} no longer denies` : lossesOf(had, has).map((loss) => `${name} ${loss}`);
      });
    },
  };
}

/** The cloud deletes data after this age, or at this time. A new limit is dangerous, and so is an earlier one. */
export const expiresAfter: DangerRule = {
  kind: 'data-expiry',
  needsBothSides: true,
  find: (path, [before], [after]) => {
    if (after === undefined || !isSet(after.value)) return [];
    // A baseline has only the fingerprint of a time, so an earlier limit may be unknown.
    const isNoEarlier =
      before !== undefined &&
      isSet(before.value) &&
      (before.value === after.value || amountOf(after.value) >= amountOf(before.value));
    return isNoEarlier ? [] : [`${path} becomes ${inlineValue(after.value)}, which deletes data`];
  },
};

/** The cloud always keeps data or backups for some time, or up to some number. Only a lower limit is dangerous. */
export const keepsFor: DangerRule = {
  kind: 'data-expiry',
  needsBothSides: true,
  find: (path, before, after) =>
    before.some(({ value }) => isSet(value)) ? expiresAfter.find(path, before, after) : [],
};

/** Of a number, a duration in seconds, or a time. */
function amountOf(limit: Json): number {
  const text = String(limit);
  if (/^[\d.]+s?$/.test(text)) return Number.parseFloat(text);
  return /^\d{4}-/.test(text) ? Date.parse(text) : Number.NaN;
}

/** The field has rules. `deletingIn` gives those of a value that delete data, and each new one is dangerous. */
export function deletesData(deletingIn: (value: Json) => readonly Json[]): DangerRule {
  const rulesIn = (side: readonly Occurrence[]) => side.flatMap(({ value }) => deletingIn(value));
  return {
    kind: 'data-expiry',
    needsBothSides: true,
    find: (path, before, after) =>
      rulesIn(after)
        .filter((rule) => !rulesIn(before).some((known) => jsonEquals(known, rule)))
        .map((rule) => `${path} gains ${inlineValue(rule)}, which deletes data`),
  };
}
