// Finds the values that have changed in an undeclared field, and says what the verdict needs to know of each.
import { type ChangedField, isEmptyMark } from '../../../../core/changes/baseline.ts';
import type { ValueChange } from '../../../../core/changes/drift-verdict.ts';
import { isAtOrBelow, isRelated, memberAt } from '../../../../core/value-paths.ts';
import { isHidden } from '../../../../core/values/redaction-marks.ts';
import {
  canonicalJson,
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  keysOfBoth,
  listOf,
  objectOf,
} from '../../../../core/values/value.ts';
import { hasChoices } from '../../../kit/dangers.ts';
import { hasDefault, isDefault, mayHaveBecomeZero } from '../model/defaults.ts';
import type { Field } from '../model/field.ts';
import { alongKeys, type NamedPaths } from '../model/named-paths.ts';
import { profileOf } from '../model/profile.ts';
import type { MergeInput } from './field-node.ts';

/** A field's former and live value. Null stands for none. */
interface Pair {
  readonly field: Field;
  readonly before: Json;
  readonly after: Json;
  /** The object or list around the field. The resource itself has none. */
  readonly outer?: Pair;
}

interface Watch {
  readonly createOnly: readonly string[];
  readonly named: NamedPaths;
  /** A stored baseline may have a member of a list's elements that a new one leaves out. */
  isWatched(field: Field): boolean;
}

export function valueChangesOf(
  { keys, before, after, former }: ChangedField,
  { schema, live }: MergeInput,
  { createOnly, named, isWatched }: Watch,
): readonly ValueChange[] {
  const inResource = keys.reduce<Pair>(inside, { field: schema, before: former, after: live });
  // A hidden value, such as a header, may be a default too.
  const whole = { ...inResource, before, after: isHidden(after) ? inResource.after || after : after };
  const { code = [], routing = [], beside = [] } = schema.rules.deploys ?? {};
  // A pipeline that has one container's image does not deploy another's.
  const leftHere = alongKeys(named, schema, live, keys).map(({ field }) => field);
  const left = [...createOnly.filter((one) => !named.some(({ written }) => written === one)), ...leftHere];
  const leavesCode = code.some((path) => left.some((one) => isRelated(one, path)));
  const deployed = leavesCode ? [...code, ...routing, ...beside] : [];
  return changedIn(whole, isWatched).map((pair) => ({
    isDefault: isDefaultChange(pair),
    onlyDescribes: onlyDescribes(pair, objectOf(live)),
    isOfDeploy: deployed.some((path) => isAtOrBelow(pair.field.path, path)),
    addsColumn: pair.before === null && isColumns(pair.field),
    isFirstEnumOrNumber: pair.before === null && isEnumOrNumber(pair.field) && !isInNewEntry(pair),
    // A value that equals a default which does not hold here tells nothing.
    hasKnownDefault: hasDefault(pair.field) && !isDefault(pair.after, pair.field),
  }));
}

function inside(outer: Pair, key: string): Pair {
  const [before = null, after = null] = [memberAt(outer.before, [key]), memberAt(outer.after, [key])];
  return { field: outer.field.atKeys([key]), before, after, outer };
}

/** The innermost pairs that differ. An element that has come or gone is one pair. */
function changedIn(pair: Pair, isWatched: Watch['isWatched']): readonly Pair[] {
  const { field, before, after, outer } = pair;
  if (jsonEquals(before, after)) return [];
  if (Array.isArray(before) && Array.isArray(after) && after.every(isJsonObject))
    return pairedElements(pair).flatMap((one) => changedIn(one, isWatched));
  const isAddedOrGone = before === null || after === null;
  // Only a run that knows a secret hides its copies.
  if (!isAddedOrGone && [before, after].some(isHidden)) return [];
  const keys = keysOfBoth(objectOf(before), objectOf(after));
  const areObjects = [before, after].every((side) => side === null || isJsonObject(side));
  if (!areObjects || keys.length === 0 || (isAddedOrGone && (outer?.field.type === 'list' || field.hasPresence)))
    return [pair];
  return keys
    .filter((key) => field.has(key) && isWatched(field.at(key)))
    .flatMap((key) => changedIn(inside(pair, key), isWatched));
}

/** Pairs each former element with the live one that is most like it, or by position where the order has a meaning. */
function pairedElements(outer: Pair): readonly Pair[] {
  const [former, live] = [listOf(outer.before), listOf(outer.after)];
  const pair = (before: Json = null, after: Json = null): Pair => ({ field: outer.field.item, before, after, outer });
  if (outer.field.isOrdered && !isColumns(outer.field))
    return Array.from({ length: Math.max(former.length, live.length) }, (_, at) => pair(former[at], live[at]));
  const rest = withoutEach(live, former);
  const pairs = withoutEach(former, live).map((element) => {
    const scores = rest.map((other) => likeness(objectOf(element), objectOf(other)));
    return pair(element, rest.splice(scores.indexOf(Math.max(...scores)), 1)[0]);
  });
  return [...pairs, ...rest.map((element) => pair(null, element))];
}

/** Each of the `others` takes away one equal element. */
function withoutEach(elements: readonly Json[], others: readonly Json[]): Json[] {
  const texts = others.map((other) => canonicalJson(other));
  return elements.filter((element) => {
    const at = texts.indexOf(canonicalJson(element));
    if (at >= 0) texts.splice(at, 1);
    return at < 0;
  });
}

function likeness(one: JsonObject, other: JsonObject): number {
  const same = Object.keys(one).filter((key) => jsonEquals(one[key], other[key]));
  return same.includes('name') ? Number.POSITIVE_INFINITY : same.length;
}

function isDefaultChange(pair: Pair): boolean {
  const { field, before, after, outer } = pair;
  if ((before !== null && after !== null) || outer?.field.type === 'list') return false;
  const [has, lacks] = before === null ? (['after', 'before'] as const) : (['before', 'after'] as const);
  if (isEmptyMark(pair[has]) && !hasDefault(field)) return !field.isIn('keepFalse') && !field.isEntry;
  const along = outwards(pair);
  const resource = objectOf(along.at(-1)?.[has]);
  const hasItsDefault = (one: Pair) => isDefault(one[has], one.field, { holder: objectOf(one.outer?.[has]), resource });
  // A whole object may be a default, such as a container's probe.
  if (along.slice(1, -1).some((one) => isBlank(one[lacks]) && hasItsDefault(one))) return true;
  if (after === null && !isEmptyMark(before) && mayHaveBecomeZero(before, field)) return false;
  const lacksHolder = along.length > 2 && isBlank(outer?.[lacks] ?? null);
  return hasItsDefault(pair) && !(lacksHolder && profileOf(field).needsHolder);
}

function outwards(pair: Pair): readonly Pair[] {
  return pair.outer === undefined ? [pair] : [pair, ...outwards(pair.outer)];
}

function isBlank(value: Json): boolean {
  return value === null || (isJsonObject(value) && Object.values(value).every(isBlank));
}

const DESCRIPTION = /(^|\.)(description|displayName|friendlyName)$|[a-z](Description|DisplayName)$|^title$/;
/** The objects whose labels go to the resources that this one makes, such as revisions, machines or backups. */
const TEMPLATES = String.raw`\w*(?:[tT]emplate|[pP]roperties|TargetDefaults)|metadata|automatedBackupPolicy|allocationPolicy`;
/** Elsewhere, `labels` may select something, as those of a monitored resource or of Kubernetes nodes do. */
const LABEL = new RegExp(
  String.raw`^(?:(?:.*\.)?(?:user|resource)Labels|(?:(?:.*\.)?(?:${TEMPLATES})\.)?(?:labels|annotations))\.(.+)$`,
);
/** Google acts on the labels and annotations with these keys. */
const ACTING_KEY = /^goog-|(googleapis\.com|^autoscaling\.knative\.dev)\//;

function onlyDescribes({ field, outer }: Pair, resource: JsonObject): boolean {
  const [, key] = LABEL.exec(field.path) ?? [];
  if (key === undefined) return field.type === 'text' && !field.isEntry && DESCRIPTION.test(field.path);
  // A metric's `labels` are a list of objects.
  if (outer?.field.type === 'object') return field.path.endsWith('.description');
  const hasMeaning = field.path.startsWith('labels.') && field.rules.shortForm.labelTest?.(resource)(key);
  return !hasMeaning && !ACTING_KEY.test(key);
}

function isColumns({ rules, path }: Field): boolean {
  return rules.lists.columns?.includes(path) === true;
}

const ENUMS_AND_NUMBERS: readonly Field['type'][] = ['enum', 'integer', 'int64', 'number', 'duration'];

function isEnumOrNumber({ type, rules, path }: Field): boolean {
  return ENUMS_AND_NUMBERS.includes(type) || (type === 'text' && hasChoices(rules.dangers, path));
}

/** The cloud adds no entry to a user's map. */
function isInNewEntry(pair: Pair): boolean {
  return outwards(pair).some(({ field, before }) => field.isEntry && isBlank(before));
}
