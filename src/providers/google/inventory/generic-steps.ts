import { UNKNOWN_STATUS } from '../../../core/documents/inventory.ts';
import { isHeldBack } from '../../../core/secrets/secret-keys.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { isBelow, mapLeaves, valueAt } from '../../../core/value-paths.ts';
import { REDACTED } from '../../../core/values/redaction-marks.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  mapMembers,
  objectOf,
  omit,
  textAt,
} from '../../../core/values/value.ts';
import { GENERIC_KINDS } from '../actions.ts';
import {
  type Listed,
  type ListedStep,
  labelsOf,
  mapSome,
  type Omission,
  type Survey,
  UNDECLARABLE,
} from '../definition/listing.ts';
import type { GenericDefinition } from '../generic/definition.ts';
import { mayBeNewer } from '../generic/input/newer-names.ts';
import { parseStep, writtenAs } from '../generic/input/parse.ts';
import { mayOmitName } from '../generic/model/collections.ts';
import type { Field } from '../generic/model/field.ts';
import { isBookkeeping, profileOf, TOP_IDS, TOP_TIMES } from '../generic/model/profile.ts';
import { filtered } from '../generic/model/requests.ts';
import { isMadeByRevision, Resource } from '../generic/model/resource.ts';
import { reportedFailure } from '../generic/read/readiness.ts';
import { withoutLiveSecrets } from '../generic/secrets/live-secrets.ts';
import { hasPolicy, policyResource, readPolicy } from '../iam/requests.ts';
import { idOf } from '../names.ts';
import { grantsIn, listedGrants } from '../services/cloudresourcemanager/binding.ts';
import { creatable, withoutReported, withoutRollouts } from './creatable-fields.ts';
import { leftToPipeline } from './deploy-pipelines.ts';
import type { Found, GenericFinder } from './generic-finder.ts';
import { leaveOutNewer, withUnchecked } from './newer-members.ts';
import { leaveOutSecrets, mayBeSecret } from './without-secrets.ts';

/** A name that Google gives, such as `tagKeys/1`. Steps refer to it by its step. */
const NUMBERED = /^(?:\w{2,}\/\d+|groups\/\w+)$/;

export function inventoryRows(found: readonly Found[]): Listed['resources'] {
  return found.map(({ name, body, list }) => ({
    id: name,
    name: titleOf(name, body),
    labels: labelsOf(shownLabels(body, list)),
    status: textAt(body, 'state') || textAt(body, 'status') || UNKNOWN_STATUS,
  }));
}

export function genericSteps(
  kind: GenericDefinition,
  found: readonly Found[],
  isSecretAt = mayBeSecret,
): Listed['steps'] {
  const drafts = found.map((item) => {
    const own = omit(item.body, item.list.rules.import.mirrors?.fields ?? []);
    const settled = withoutRollouts(importedFields(kind.type, own, item.list), item.list.schema);
    const reshaped = item.list.rules.import.reshape?.(settled, item) ?? settled;
    const { fields, places } = leaveOutSecrets(reshaped, isSecretAt);
    const byKey = withoutName(item, fields);
    const found = byKey && new Resource(item.list.collection, byKey);
    const isFoundByUnique = item.list.rules.naming.foundBy === undefined;
    return { item, fields, places, byKey, urn: found && ((isFoundByUnique && found.uniqueUrn) || found.urn) };
  });
  const byUrn = Map.groupBy(drafts, ({ urn }) => urn);
  // Two resources with the same natural key can only be told apart by their names.
  return drafts.map(({ item, fields, places, byKey, urn }) =>
    stepOf(kind, item, byKey !== null && byUrn.get(urn)?.length === 1 ? byKey : { name: item.name, ...fields }, places),
  );
}

const LABELS = ['labels', 'userLabels', 'resourceLabels', 'settings.userLabels'];

/** A notification channel has its webhook among its labels. */
export function shownLabels(body: JsonObject, { schema }: Resource): JsonObject {
  const labels = LABELS.map((path) => valueAt(body, path)).find((one) => one !== undefined) ?? {};
  const hidden = withoutLiveSecrets({ labels }, schema);
  return objectOf(mapLeaves(hidden, (leaf, keys) => (isHeldBack(leaf, hidden, keys) ? REDACTED : leaf)));
}

const TITLES = ['displayName', 'shortName', 'email', 'groupKey.id', 'preferredMemberKey.id'];

function titleOf(name: string, body: JsonObject): string {
  const titles = TITLES.map((path) => valueAt(body, path));
  return String(titles.find((title) => typeof title === 'string' && title !== '') ?? lastId(name));
}

type FieldTest = (field: Field) => boolean;

/**
 * The fields of a live resource that a step can declare. `list` has the options that it was read with. `meansFalse`
 * names further fields whose `false` differs from no value.
 */
export function importedFields(
  type: string,
  body: JsonObject,
  list: Resource,
  meansFalse: FieldTest = () => false,
): JsonObject {
  const { schema, rules, options } = list;
  const { fields } = leaveOutNewer(settableFields(type, body, list), schema);
  const areOptionsInline = Object.keys(options).length === 0 || rules.naming.context !== undefined;
  const known = objectOf(meantPart(withoutReported(fields, list.collection), schema, meansFalse));
  return { ...creatable(known, rules), ...(areOptionsInline ? options : { '@options': options }) };
}

/** Names what `importedFields` leaves out because the API table lacks it. */
export function notesOnNewer(type: string, body: JsonObject, list: Resource): readonly string[] {
  return leaveOutNewer(settableFields(type, body, list), list.schema).notes;
}

function settableFields(type: string, body: JsonObject, { schema, rules }: Resource): JsonObject {
  const parts = GENERIC_KINDS.refinements.flatMap(({ naming: { part } }) => (part?.of === type ? part.list : []));
  const current = mapMembers(body, (value, key) => body[rules.compare.currentIn?.[key] ?? key] ?? value);
  const own = omit(current, ['name', ...TOP_IDS, ...TOP_TIMES, ...parts]);
  return filtered(own, schema, (value, field) => value !== null && isSettable(field) && isReadable(field));
}

function isSettable({ isOutputOnly, isDeclarable, path, rules }: Field): boolean {
  return !isOutputOnly || (isDeclarable && rules.import.keeps?.some((top) => isBelow(path, top)) === true);
}

/** A machine takes `initializeParams` as input only, but a template, which shares the type, keeps them. */
function isReadable({ isWriteOnly, path }: Field): boolean {
  return !isWriteOnly || path === 'properties.disks.initializeParams';
}

function keepsFalse(field: Field): boolean {
  const { alwaysWritten = false, created } = profileOf(field);
  return field.hasPresence || alwaysWritten || created?.value === true;
}

/** Drops default values and bookkeeping. The entries of maps all stay. */
function meantPart(value: Json, field: Field, meansFalse: FieldTest): Json {
  if (Array.isArray(value)) return value.map((item) => meantPart(item, field.item, meansFalse));
  if (!isJsonObject(value)) return value;
  const kept = Object.entries(value).filter(([key, member]) => {
    if (field.type !== 'object') return true;
    if (isBookkeeping(key, member)) return false;
    if (!field.has(key)) return mayBeNewer(key, field.keys);
    const isDefault = member === false || member === '' || jsonEquals(member, []);
    const inner = field.at(key);
    const isMeant = inner.isIn('keepFalse') || (member === false && (keepsFalse(inner) || meansFalse(inner)));
    return !isDefault || isMeant || key in (field.rules.requests.defaults ?? {});
  });
  return Object.fromEntries(kept.map(([key, member]) => [key, meantPart(member, field.at(key), meansFalse)]));
}

/** If Google gives the name, the step has the natural key, so that it could create the resource again. */
export function withoutName(
  { list: { collection, fields: asked }, name }: Pick<Found, 'list' | 'name'>,
  fields: JsonObject,
): JsonObject | null {
  if (
    !mayOmitName(collection) ||
    isMadeByRevision(collection.rules) ||
    (collection.create?.carries !== undefined && collection.rules.naming.foundBy === undefined)
  )
    return null;
  return collection.parentPattern.includes('*')
    ? { parent: new Resource(collection, { name }).parent, ...fields }
    : { ...fields, ...asked };
}

function stepOf(
  { api, type, noun }: GenericDefinition,
  { name, body, home, list }: Found,
  desired: JsonObject,
  secretPlaces: readonly string[],
): ListedStep | Omission {
  const problemsOf = (values: JsonObject) =>
    parseStep(api, 'ensure', writtenAs(withUnchecked(values, list.schema))).problems.filter(
      ({ isDoubt }) => isDoubt !== true,
    );
  const problems = problemsOf(desired);
  const invalidKeys = problems.flatMap(({ path }) => path.slice(0, 1));
  const kept = omit(desired, invalidKeys);
  if (problems.length > 0 && problemsOf(kept).length > 0)
    return { why: UNDECLARABLE, what: `${name}: ${problems[0]?.detail}` };
  const { input, modifiers } = writtenAs(withUnchecked(kept, list.schema));
  const references = Object.entries(input).filter(
    ([field, value]) => field !== 'name' && typeof value === 'string' && NUMBERED.test(value),
  );
  const title = 'name' in kept ? name.replace(/.*\/|@.*/g, '') : titleOf(name, body);
  const failure = reportedFailure(list, body);
  const uri = 'uri' in kept ? '' : textAt(body, 'uri');
  return {
    key: NUMBERED.test(name) ? name : `${type}:${name}`,
    given: { ...(NUMBERED.test(name) && !('name' in kept) && { name }), ...(uri.startsWith('https://') && { uri }) },
    within: Object.fromEntries(references.map(([field, key]) => [field, { key: String(key), by: 'result' }])),
    names: [`${noun} ${title}`, `${noun} ${idOf(home)} ${title}`, `${noun} ${name}`],
    home,
    action: `google.${type}.ensure`,
    input,
    tool: modifiers,
    hasFailed: failure !== null,
    deployed: leftToPipeline(list.rules, body, kept),
    notes: [
      ...(failure === null ? [] : [failure]),
      ...problems.map(({ detail }) => `Left as it is: ${detail}`),
      ...notesOnNewer(type, body, list),
      ...secretPlaces.map((place) => `Left as it is: ${place} is secret. To manage it, take it from env.`),
    ],
  };
}

/** A resource that may have a policy, by its full name. */
export interface PolicyHolder {
  readonly resource: string;
  readonly home: string;
}

export function policyHolder({ name, list, home }: Found): PolicyHolder {
  return { resource: policyResource(`//${list.collection.service}.googleapis.com/${name}`), home };
}

/** The grants on the resources, as steps of the kind `grantKind`. */
export async function grantsOn(
  holders: readonly PolicyHolder[],
  finder: GenericFinder,
  survey: Survey,
  grantKind: string,
): Promise<Listed> {
  const homes = new Map(holders.map(({ resource, home }) => [resource, home]));
  const grants = await mapSome([...homes.keys()].filter(hasPolicy), async (resource) => {
    const policy = await readPolicy(resource, survey.reads);
    return finder.accept(policy, grantKind, resource) === null ? [] : grantsIn(resource, policy);
  });
  return listedGrants(grants.flat(), survey, (resource) => ({
    home: homes.get(resource) ?? null,
    action: `google.${grantKind}.ensure`,
    input: { resource },
  }));
}
