import type { Sides } from '../../core/changes/dangers.ts';
import { type DangerWords, type FieldDanger, type FieldDangerKind, ofField } from '../../core/changes/field-dangers.ts';
import { distinctBy } from '../../core/distinct.ts';
import { inlineValue } from '../../core/text/inline-value.ts';
import { lastKey } from '../../core/text/last-part.ts';
import { type FoundValue, isRelated, itemsAt, valueAt } from '../../core/value-paths.ts';
import { parseCidr } from '../../core/values/cidr.ts';
import { holdsHidden } from '../../core/values/redaction-marks.ts';
import { type Json, type JsonObject, jsonEquals, listOf, objectOf, omit } from '../../core/values/value.ts';
import { ALL_PORTS, amountOf, containsPorts, containsRange, type Ports, selectsNoMore } from './access-narrowing.ts';

// The rules from which a kind says which of its values and changes are dangerous.

/** A value at a path. A path through a list has one for each element. */
type Occurrence = Omit<FoundValue, 'keys'>;

/** Use `ofField` for a text that starts with its field, so that a short report can leave the values out. */
export type DangerText = DangerWords | string;

const wordsOf = (found: DangerText): DangerWords => (typeof found === 'string' ? { text: found } : found);

export interface DangerRule {
  readonly kind: FieldDangerKind;
  /** The rule judges only updates, and not a resource that is created or deleted. */
  readonly needsBothSides: boolean;
  /** The rule compares the field with known values, so a baseline keeps the field's value as it does an enum's. */
  readonly hasChoices?: boolean;
  /** The field is a list of `{ key, value }`. A baseline keeps whether these items are on. */
  readonly switches?: readonly string[];
  /** The rule's dangers are relative to an earlier value: without a baseline, drift does not warn of them. */
  readonly isRelative?: true;
  /** The resource's other settings decide too, as a firewall rule's ports and direction do. */
  readonly judgesResource?: boolean;
  /** Describes each danger that `after` has and `before` has not. `sides` has the whole resource. */
  find(path: string, before: readonly Occurrence[], after: readonly Occurrence[], sides: Sides): readonly DangerText[];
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
      .flatMap(({ kind, isRelative, find }) => {
        const valuesIn = (fields: JsonObject) => itemsAt(fields, keys).map(({ value }) => value);
        const isAsBefore = () => jsonEquals(valuesIn(before), valuesIn(after));
        const foundIn = (has: JsonObject) =>
          find(path, itemsAt(before, keys), itemsAt(has, keys), [before, has]).map(wordsOf);
        return foundIn(after).map((words) => {
          const isFoundIn = (has: JsonObject) => foundIn(has).some(({ text }) => text === words.text);
          const causes = hasBothSides ? causesOf([before, after], isFoundIn) : [];
          const hasOthers = causes.some((key) => key !== keys[0] || isAsBefore());
          return { kind, path, ...words, ...(isRelative && { isRelative }), ...(hasOthers && { causes }) };
        });
      });
  });
  return distinctBy(found, ({ text }) => text);
}

/** The changed fields without whose change there is no such danger. If several each suffice, those. */
function causesOf([before, after]: Sides, isFoundIn: (fields: JsonObject) => boolean): readonly string[] {
  const changed = Object.keys({ ...before, ...after }).filter(
    (key) => !jsonEquals(before[key] ?? null, after[key] ?? null),
  );
  if (changed.length <= 1) return changed;
  const taking = (key: string, from: JsonObject, into: JsonObject): JsonObject => {
    const value = from[key];
    return value === undefined ? omit(into, [key]) : { ...into, [key]: value };
  };
  const needed = changed.filter((key) => !isFoundIn(taking(key, before, after)));
  return needed.length > 0 ? needed : changed.filter((key) => isFoundIn(taking(key, after, before)));
}

export function isDescriptive(path: string): boolean {
  return /^(description|displayName|labels|annotations)(\.|$)/.test(path);
}

/** Whether a rule reads the field. */
export function isJudged(rules: DangerRules, path: string): boolean {
  return Object.entries(rules).some(
    ([judged, own]) =>
      isRelated(judged, path) || (!isDescriptive(path) && [own].flat().some(({ judgesResource }) => judgesResource)),
  );
}

export function hasChoices(rules: DangerRules | undefined, path: string): boolean {
  return [rules?.[path] ?? []].flat().some((rule) => rule.hasChoices === true);
}

/**
 * Judges each element of a top-level list by itself, so that one which stays safe hides no other's danger. An element
 * that comes or goes is not updated. A rule that also judges creates still reads the whole list.
 */
export function inEachElement(list: string, key: string, rule: DangerRule): DangerRule {
  if (!rule.needsBothSides) return rule;
  const find: DangerRule['find'] = (path, _, __, sides) => {
    const keys = path.split('.').slice(1);
    const [before = [], after = []] = sides.map((fields) => listOf(fields[list]).map(objectOf));
    return before.flatMap((had) => {
      const has = after.find((element) => String(element[key]) === String(had[key]));
      return has === undefined ? [] : rule.find(path, itemsAt(had, keys), itemsAt(has, keys), [had, has]);
    });
  };
  return { ...rule, find };
}

/**
 * A value is dangerous while `describe` returns a description. Only a new description is reported, and not if
 * `isWithin` finds that the earlier dangerous values already let in as much.
 */
function opening(
  describe: (path: string, found: Occurrence) => DangerText | null,
  isWithin: (found: Occurrence, open: readonly Occurrence[]) => boolean = () => false,
): DangerRule {
  return {
    kind: 'public-access',
    needsBothSides: false,
    find: (path, before, after) => {
      const open = before.filter((found) => describe(path, found) !== null);
      const known = new Set(open.flatMap((found) => describe(path, found) ?? []).map((one) => wordsOf(one).text));
      const wider = after.filter((found) => !isWithin(found, open));
      return wider.flatMap((found) => describe(path, found) ?? []).filter((one) => !known.has(wordsOf(one).text));
    },
  };
}

/** These values let everybody in, each further than the one before. */
export function opensWith(...values: readonly Json[]): DangerRule {
  const rule = opening(
    (path, { value }) =>
      values.includes(value)
        ? { ...ofField(path, inlineValue(value)), inShort: `${path}: ${inlineValue(value)}` }
        : null,
    ({ value }, open) => open.some((known) => values.indexOf(known.value) > values.indexOf(value)),
  );
  return { ...rule, hasChoices: true };
}

/** Whether `opensWith` has made the rule. */
export function opensByValue({ kind, needsBothSides, hasChoices }: DangerRule): boolean {
  return kind === 'public-access' && !needsBothSides && hasChoices === true;
}

/** Where `0.0.0.0/0` is forbidden, people write its two halves. */
export function isInternet(range: Json): boolean {
  return /\/[01]$/.test(String(range)) && parseCidr(String(range)) !== null;
}

interface AddressRule {
  /** The fields beside the range that name ports. A rule that is open already lets more in when they change. */
  readonly ports?: readonly string[];
  /** Reads the ports from the fields in `ports`. */
  readonly portsIn?: (rule: JsonObject) => readonly Ports[];
  /** Called for each object around the range: whether it denies, is turned off, or is about outgoing traffic. */
  readonly letsNothingIn?: (holder: JsonObject) => boolean;
}

/** The field has the ranges of addresses that may connect. */
export function opensToInternet(rule: AddressRule = {}): DangerRule {
  const { ports = [], portsIn = () => [], letsNothingIn = () => false } = rule;
  const ruleOf = ({ holders }: Occurrence) => objectOf(holders.at(-1));
  const describe = (path: string, found: Occurrence) => {
    if (!isInternet(found.value) || found.holders.some(letsNothingIn)) return null;
    const fields = ruleOf(found);
    const named = ports.flatMap((key) => (fields[key] == null ? [] : `${key} ${inlineValue(fields[key])}`));
    const furtherPaths = ports.map((key) => path.replace(/[^.]+$/, key));
    const traffic = trafficText(String(found.value), named.length === 0 ? [] : portsIn(fields));
    const isAsClear = traffic !== undefined && !ports.some((key) => holdsHidden(fields[key] ?? null));
    const words = ofField(path, [inlineValue(found.value), ...named].join(', '));
    return { ...words, furtherPaths, ...(isAsClear && { inShort: `${path} admits ${traffic}` }) };
  };
  const opens = opening(describe, (found, open) => {
    const wider = open.filter(({ value }) => containsRange(value, found.value)).map((one) => portsIn(ruleOf(one)));
    const wanted = portsIn(ruleOf(found));
    return wanted.length === 0 ? wider.some(({ length }) => length === 0) : containsPorts(wider.flat(), wanted);
  });
  return { ...opens, judgesResource: ports.length > 0 || rule.letsNothingIn !== undefined };
}

/** `0.0.0.0/0 on tcp:22`. Undefined without ports, or if one is not known yet. */
export function trafficText(range: string, ports: readonly Ports[]): string | undefined {
  if (ports.length === 0 || ports.some(({ from, to }) => Number.isNaN(from + to))) return undefined;
  const texts = ports.map(({ protocol, from, to }) => {
    if (from <= ALL_PORTS.from && to >= ALL_PORTS.to)
      return protocol === 'all' ? 'every protocol and port' : `all of ${protocol}`;
    return `${protocol}:${from === to ? from : `${from}-${to}`}`;
  });
  return `${range} on ${texts.join(', ')}`;
}

/** Any value of the field lets the public in, as `text` says. */
export function opensIfSet(text: string): DangerRule {
  return opening((_, { value }) => (value ? text : null));
}

export const externalAddress = opensIfSet('it has an external address');

/** With these values nothing runs. */
export function stopsAt(...stopped: readonly Json[]): DangerRule {
  const isStopped = ({ value }: Occurrence) => stopped.includes(value);
  return {
    kind: 'stopped-workload',
    needsBothSides: true,
    find: (path, before, after) => {
      const stop = after.find(isStopped);
      return stop === undefined || before.some(isStopped)
        ? []
        : [ofField(path, `becomes ${stop.value}, which stops it`)];
    },
  };
}

/** APIs encode large numbers, and some flags, as strings. */
const isSet = (value: Json) => ![false, 'false', 0, '0', '0s', ''].some((off) => off === value);

function losing(kind: FieldDangerKind, values: readonly Json[], describe: (path: string) => DangerText): DangerRule {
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
  return losing('protection-off', values, (path) => ofField(path, only ? `${only} is turned off` : 'is turned off'));
}

/** The field's `true` disables a resource that protects, such as a sink for audit logs. */
export const turnsOff: DangerRule = {
  kind: 'protection-off',
  needsBothSides: true,
  find: (path, [before], [after]) =>
    after?.value === true && before?.value !== true ? [ofField(path, 'becomes true')] : [],
};

/** The field keeps the public out: with these values, or else with any. */
export function restricts(...values: readonly Json[]): DangerRule {
  const describe = (path: string) => {
    if (values.length === 1) return ofField(lastKey(path), `is no longer ${values[0]}`);
    const words = ofField(path, 'no longer limits access');
    return { ...words, gist: words.text };
  };
  return losing('public-access', values, describe);
}

/** Each new element of the list takes something out of a protection, unless an old element `covers` it. */
export function exemptsBeyond(
  covers: (known: Json, value: Json) => boolean,
  isInForce: (value: Json) => boolean = () => true,
): DangerRule {
  const valuesIn = (side: readonly Occurrence[]) => side.map(({ value }) => value).filter(isInForce);
  return {
    kind: 'protection-off',
    needsBothSides: true,
    find: (path, before, after) =>
      valuesIn(after)
        .filter((value) => !valuesIn(before).some((known) => jsonEquals(known, value) || covers(known, value)))
        .map((value) => ofField(path, `gains ${inlineValue(value)}`)),
  };
}

export const exempts = exemptsBeyond(() => false);

/** Each element of the list is protected, or protects. */
export const protectsEach: DangerRule = {
  kind: 'protection-off',
  needsBothSides: true,
  find: (path, before, after) => {
    const lost = before.filter(({ value }) => !after.some((kept) => jsonEquals(kept.value, value)));
    return lost.length === 0 ? [] : [ofField(path, `loses ${lost.map(({ value }) => inlineValue(value)).join(', ')}`)];
  },
};

/**
 * The field is part of a rule that denies traffic. `nameOf` names the rule while it is in force, else returns null.
 * `lossesOf` says in which ways a rule that stays in force denies less. A rule may move to another `priority`.
 */
export function denies(
  nameOf: (rule: JsonObject) => string | null,
  lossesOf: (had: JsonObject, has: JsonObject) => readonly string[],
): DangerRule {
  const inForce = (side: readonly Occurrence[]) =>
    new Map(side.map(({ holders }) => objectOf(holders.at(-1))).map((rule) => [nameOf(rule), rule]));
  return {
    kind: 'protection-off',
    needsBothSides: true,
    hasChoices: true,
    judgesResource: true,
    find: (_, before, after) => {
      const kept = inForce(after);
      return [...inForce(before)].flatMap(([name, had]) => {
        if (name === null) return [];
        const isMoved = ([other, rule]: [string | null, JsonObject]) =>
          other !== null && jsonEquals(omit(rule, ['priority']), omit(had, ['priority']));
        const has = kept.get(name) ?? [...kept].find(isMoved)?.[1];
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
    return isNoEarlier ? [] : [ofField(path, `becomes ${inlineValue(after.value)}, which deletes data`)];
  },
};

/**
 * The cloud keeps data or backups for some time, or up to some number. A lower limit is dangerous, and so is a cleared
 * one, unless `withDefault` says what takes its place.
 */
export const keepsFor: DangerRule = {
  kind: 'data-expiry',
  needsBothSides: true,
  find: (path, before, after, sides) => {
    if (!before.some(({ value }) => isSet(value))) return [];
    return after.length === 0
      ? [ofField(path, 'is cleared, which may delete data')]
      : expiresAfter.find(path, before, after, sides);
  },
};

/** The field's limit counts only while another field turns it on, or it is required. So only a lower one is dangerous. */
export const shortens: DangerRule = {
  ...expiresAfter,
  find: (path, before, after, sides) =>
    before.some(({ value }) => isSet(value)) ? expiresAfter.find(path, before, after, sides) : [],
};

/** Like `expiresAfter`, for data that expires after the `usual` time while the field has no value. */
export function expiresByDefault(usual: Json): DangerRule {
  const inForce = (side: readonly Occurrence[]) =>
    side.some(({ value }) => isSet(value)) ? side : [{ value: usual, holders: [] }];
  return {
    ...expiresAfter,
    find: (path, before, after, sides) => expiresAfter.find(path, inForce(before), inForce(after), sides),
  };
}

/** With these values the cloud deletes data by itself. */
export function deletesWith(...values: readonly Json[]): DangerRule {
  const isDeleting = ({ value }: Occurrence) => values.includes(value);
  return {
    kind: 'data-expiry',
    needsBothSides: true,
    hasChoices: true,
    find: (path, before, after) =>
      before.some(isDeleting)
        ? []
        : after
            .filter(isDeleting)
            .map(({ value }) => ofField(path, `becomes ${inlineValue(value)}, which deletes data`)),
  };
}

/** The field keeps data that the cloud would otherwise delete: with these values, or else with any. */
export function keepsWith(...values: readonly Json[]): DangerRule {
  const news = values.length === 0 ? 'is turned off' : `is no longer ${values.join(' or ')}`;
  return losing('data-expiry', values, (path) => ofField(path, `${news}, which deletes data`));
}

/**
 * The cloud gives a cleared field this `value`, so `rule` judges the update as if it wrote that value. With `block`, the
 * field gets it only when that whole block is cleared. The path leads through no list.
 */
export function withDefault(value: Json, rule: DangerRule, block?: string): DangerRule {
  return {
    ...rule,
    find: (path, before, after, sides) => {
      const [had, has] = sides.map((fields) => valueAt(fields, block ?? path) != null);
      return rule.find(path, before, had && !has ? [{ value, holders: [] }] : after, sides);
    },
  };
}

/**
 * An enum's value that the tables lack may have protected, so leaving it is judged like leaving a value that does.
 * `standIns` gives the known values in place of such a one, and none for any other.
 */
export function afterNewerValue(rule: DangerRule, standIns: (value: Json) => readonly Json[]): DangerRule {
  if (!rule.needsBothSides || rule.hasChoices !== true) return rule;
  const find: DangerRule['find'] = (path, before, after, sides) => {
    const found = rule.find(path, before, after, sides);
    if (found.length > 0) return found;
    const mayHaveProtected = ({ value, holders }: Occurrence) =>
      standIns(value).some((known) => rule.find(path, [{ value: known, holders }], after, sides).length > 0);
    return before
      .filter(({ value }) => !after.some((kept) => kept.value === value))
      .filter(mayHaveProtected)
      .map(({ value }) => ofField(path, `is no longer ${inlineValue(value)}, which may have been stricter`));
  };
  return { ...rule, find };
}

/** The field has rules. `deletingIn` gives those that delete data. Each is dangerous if it deletes more, or sooner. */
export function deletesData(deletingIn: (value: Json) => readonly Json[]): DangerRule {
  const rulesIn = (side: readonly Occurrence[]) => side.flatMap(({ value }) => deletingIn(value));
  return {
    kind: 'data-expiry',
    needsBothSides: true,
    find: (path, before, after) =>
      rulesIn(after)
        .filter((rule) => !rulesIn(before).some((known) => selectsNoMore(known, rule)))
        .map((rule) => ofField(path, `gains ${inlineValue(rule)}, which deletes data`)),
  };
}
