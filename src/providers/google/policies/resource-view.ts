// Presents a step's resource to policies in the form of Google's API, before and after the change.

import {
  type FieldShape,
  type KindFields,
  OUTPUT_ONLY,
  type ResourceView,
  type ShapeSpec,
  type StepResource,
  shapeOf,
  type UntoldLocation,
  withKeptSecrets,
} from '../../../core/policies/catalogue.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import { camelCase } from '../../../core/text/characters.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { valueAt, withValue } from '../../../core/value-paths.ts';
import { unknownTest } from '../../../core/values/placeholders.ts';
import { displayObject, isKnown, type JsonObject, objectOf, once, pick, textAt } from '../../../core/values/value.ts';
import { GENERIC_KINDS, kindOf, RULE_BOOK } from '../actions.ts';
import type { ResourceDefinition } from '../definition/define-resource.ts';
import { withUnreturned, writeOf } from '../generic/merge/before-and-after.ts';
import { mergeBehind } from '../generic/merge/comparison.ts';
import { ApiKind } from '../generic/model/collections.ts';
import { carriedName } from '../generic/model/requests.ts';
import type { Resource } from '../generic/model/resource.ts';
import { findResource } from '../generic/model/step-resource.ts';
import { projectOf, regionOf, relativeName } from '../tables/names.ts';
import { mergePatch } from '../tables/tables.ts';
import { defaultOf, inBothSpellings, isAlias, withUnspecifiedFilled } from './defaults.ts';
import { SERVICE_POLICIES } from './service-policies.ts';

/** `resource` is infra's addition: the name of the resource whose policy it is. */
const ALLOW_POLICY = shapeOf({
  resource: 'text',
  bindings: [
    { role: 'text', members: ['text'], condition: { title: 'text', description: 'text', expression: 'text' } },
  ],
});
const LOCATION_FIELDS = ['location', 'locationId', 'region', 'zone'];

export const apiKindOf = once((kind: string) => GENERIC_KINDS.named(kind)?.api ?? new ApiKind(kind, RULE_BOOK.ofKind));

export function viewOf(step: StepResource, isNew: boolean): ResourceView {
  const { action } = step.declaration;
  const resource = action.generic === undefined ? null : findResource(apiKindOf(action.resourceType), step.desired);
  return resource === null ? writtenView(kindOf(step.declaration), step, isNew) : genericView(resource, step, isNew);
}

function genericView(resource: Resource, { live, declaration }: StepResource, isNew: boolean): ResourceView {
  const { collection, rules, schema, options } = resource;
  const isDelete = declaration.action.kind === 'delete';
  const before = live && asLive(resource, live);
  const fields =
    live === null || isNew || isDelete ? inBothSpellings(asCreated(resource), {}, rules) : asUpdated(resource, live);
  const after = SERVICE_POLICIES.withOptions[`${collection.service}.${collection.kind}`]?.(fields, options) ?? fields;
  const named = locationIn(resource.collectionName);
  const place = () => ({
    project: resource.project,
    location: named || locationOf(resource, isDelete ? (before ?? after) : after),
  });
  return { shape: schema, defaultOf: defaultsOf(resource, named), isAlias, place, before, after };
}

/** Google fills in the place from the name. The profile's defaults read a step's full name and its options. */
function defaultsOf(step: Resource, location: string): KindFields['defaultOf'] {
  const { name, options } = step;
  return (field, absence, hasHolder) => {
    if (field.path === 'location' && location !== '') return () => location;
    const rule = defaultOf(field, absence, hasHolder);
    if (typeof rule === 'function')
      return ({ holder, resource }) => rule({ holder, resource: { ...resource, name, '@options': options } });
    const { path } = field;
    const isScope = (path === 'zone' || path === 'region') && location !== '';
    return isScope ? () => scopeOf(step, path, location) ?? rule : rule;
  };
}

/** The zone or region that the name gives, as the API returns it. */
function scopeOf(
  { collection, collectionName }: Resource,
  field: 'zone' | 'region',
  location: string,
): string | undefined {
  const link = SERVICE_POLICIES.scopeLinks[collection.service];
  if (link !== undefined) return link(field, collectionName, collection.version);
  const form = field === 'zone' ? /\d-[a-z]$/ : /-[a-z]+\d+$/;
  return form.test(location) ? location : undefined;
}

/** By default with the last applied values that Google never returns. A kind with a read of its own has no merge. */
function asLive(resource: Resource, live: PresentObservation, unreturned?: JsonObject): JsonObject {
  const input = 'merge' in live.change ? mergeBehind(live).input : null;
  const read = objectOf(live.resource);
  const fields = withKeptSecrets(
    input === null ? read : withUnreturned(read, unreturned ?? input.applied ?? resource.fields, input),
  );
  return inBothSpellings(fields, fields, resource.rules);
}

function asUpdated(resource: Resource, live: PresentObservation): JsonObject {
  const kept = asLive(resource, live, resource.fields);
  if (live.change.kind === 'none') return kept;
  if (!('merge' in live.change)) return mergePatch(kept, resource.fields);
  const { written, sent } = writeOf(resource, mergeBehind(live), objectOf(live.resource));
  return inBothSpellings({ ...kept, ...withKeptSecrets(written, sent) }, kept, resource.rules);
}

/** The create request shows in which form the API has the name. */
function asCreated(resource: Resource): JsonObject {
  const { collection, rules, name, fields, schema } = resource;
  const { create = {} } = collection;
  const wrapper = create.wrapper === undefined ? '' : `${create.wrapper}.`;
  const { defaults } = rules.requests;
  const named = name !== '' && schema.has('name') ? { name, ...fields } : fields;
  let body = withUnspecifiedFilled(defaults === undefined ? named : mergePatch(defaults, named), schema);
  for (const [slot, value] of carriedName(resource, create, name))
    if (!slot.startsWith('?') && slot.startsWith(wrapper))
      body = withValue(body, slot.slice(wrapper.length).split('.'), value ?? null);
  const key = rules.naming.part?.key;
  return key === undefined ? body : { ...body, [key]: lastId(name) };
}

function locationIn(name: string): string {
  const [, place, global] = /(?:^|\/)(?:(?:locations|regions|zones)\/([^/]+)|(global)(?:\/|$))/.exec(name) ?? [];
  return (place ?? global ?? '').toLowerCase();
}

function locationOf({ collection, schema, desired }: Resource, fields: JsonObject): string | UntoldLocation {
  const places = SERVICE_POLICIES.places[`${collection.service}.${collection.kind}`];
  if (places !== undefined) {
    const locations = places.locationsIn(valueAt(fields, places.field) ?? null);
    if (locations === 'global') return '';
    // A placeholder stands for all of them, until its value is known.
    return locations.find(unknownTest(desired)) ?? commonPlace(locations) ?? { field: places.field };
  }
  const declared = LOCATION_FIELDS.map((key) => fields[key]);
  const implied = LOCATION_FIELDS.map((key) => defaultOf(schema.at(key), 'reset', true));
  const found = [...declared, ...implied].find((value) => typeof value === 'string' && value !== '') ?? '';
  return lastId(String(found)).toLowerCase();
}

/** The one location, or the one region of several zones. */
function commonPlace(locations: readonly string[]): string | undefined {
  const ids = locations.map((location) => lastId(location).toLowerCase());
  const regions = ids.map(regionOf);
  const [common] = [ids, regions].find((all) => new Set(all).size === 1) ?? [];
  return common || undefined;
}

function writtenView(kind: ResourceDefinition, { desired, live }: StepResource, isNew: boolean): ResourceView {
  const shown = displayObject(desired);
  const shape = shapeOfWritten(kind);
  const place = () => {
    const target = relativeName(textAt(shown, 'resource') || textAt(shown, 'name') || textAt(shown, 'secret'));
    const project = kind.order.project?.(shown) || projectOf(target).replace(/^_$/, '');
    return { project, location: locationIn(target) };
  };
  const view = (before: JsonObject | null, after: JsonObject): ResourceView => ({
    shape,
    defaultOf: defaultsOfWritten(kind),
    place,
    before: before && withKeptSecrets(before),
    after: withKeptSecrets(after, shape === ALLOW_POLICY ? after : inCamelCase(shown)),
  });
  if (shape === ALLOW_POLICY) {
    const { resource = null, role = null, member = null, condition = null } = shown;
    const policy = { resource, bindings: [{ role, members: [member], condition }] };
    return view(live && policy, policy);
  }
  const before = live && { ...inCamelCase(live.actual), ...objectOf(live.resource) };
  // A merged map keeps the keys that others have set. Any other field is written whole.
  if (isNew) return view(before, inCamelCase(shown));
  const changed = live === null ? shown : pick(live.change.after, Object.keys(live.change.diff));
  const late = Object.keys(shown).filter((key) => !isKnown(desired[key] ?? null) || key in changed);
  const after = mergePatch({ ...before, ...inCamelCase(changed) }, inCamelCase(pick(shown, late)));
  return view(before, after);
}

/** The members of a hand-written kind's result are output only, unless they are inputs too. */
const defaultsOfWritten = once((kind: ResourceDefinition): KindFields['defaultOf'] => {
  const inputs = Object.keys(kind.fields).map(camelCase);
  const outputs =
    shapeOfWritten(kind) === ALLOW_POLICY ? [] : shapeOfWritten(kind).keys.filter((key) => !inputs.includes(key));
  return ({ path }, absence) => (absence === 'create' && outputs.includes(path) ? OUTPUT_ONLY : undefined);
});

/** The shape of a hand-written kind: its inputs in camel case, and the members of its result. */
export const shapeOfWritten = once((kind: ResourceDefinition): FieldShape => {
  if (kind.grants !== undefined && kind.traits?.isGrant === true) return ALLOW_POLICY;
  const results = typeof kind.result === 'object' && 'keys' in kind.result ? Object.entries(kind.result.keys) : [];
  const typeOf = (key: string, isText: boolean): ShapeSpec => {
    if (key === 'labels') return 'map';
    return isText && /name$|^parent$|Id$|^state$/i.test(key) ? 'text' : 'any';
  };
  return shapeOf(
    Object.fromEntries([
      ...Object.keys(kind.fields)
        .map(camelCase)
        .map((key) => [key, typeOf(key, true)]),
      ...results.map(([key, shape]) => [key, typeOf(key, shape === 'value')]),
    ]),
  );
});

function inCamelCase(fields: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(fields).map(([key, value]) => [camelCase(key), value]));
}
