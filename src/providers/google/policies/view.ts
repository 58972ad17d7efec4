// Presents a step's resource to policies in the form of Google's API, before and after the change.

import { withValue } from '../../../core/paths.ts';
import {
  type FieldDefaults,
  type FieldShape,
  type ResourceView,
  type ShapeSpec,
  type StepResource,
  shapeOf,
} from '../../../core/policies/catalogue.ts';
import { displayObject, isKnown, type JsonObject, objectOf, omit, once, textAt } from '../../../core/values/value.ts';
import { GENERIC_KINDS, kindOf, RULE_BOOK } from '../actions.ts';
import type { ResourceDefinition } from '../definition/define-resource.ts';
import { mergeBehind } from '../generic/merge/comparison.ts';
import { ofKind } from '../generic/merge/field-node.ts';
import { merge } from '../generic/merge/merge.ts';
import { ApiKind, type Collection } from '../generic/model/collections.ts';
import { carriedName } from '../generic/model/requests.ts';
import type { Resource } from '../generic/model/resource.ts';
import { findResource } from '../generic/model/step-resource.ts';
import { lastId, projectOf, relativeName } from '../tables/names.ts';
import { mergePatch } from '../tables/tables.ts';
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
  const isDelete = declaration.action.kind === 'delete';
  const fields = live === null || isNew || isDelete ? asCreated(resource) : asUpdated(resource, live);
  const { withOptions, defaultsIn } = policiesOf(resource.collection);
  const after = withOptions?.(fields, resource.options) ?? fields;
  const before = live && objectOf(live.resource);
  const named = locationIn(resource.collectionName);
  const defaults = defaultsIn(named);
  const place = () => ({
    project: resource.project,
    location: named || locationOf(isDelete ? (before ?? after) : after, defaults),
  });
  return { shape: resource.schema, defaults, place, before, after };
}

const policiesOf = once(({ service, kind }: Collection) => {
  const usual = SERVICE_POLICIES.defaults[`${service}.${kind}`] ?? {};
  return {
    withOptions: SERVICE_POLICIES.withOptions[`${service}.${kind}`],
    // Google fills in a `location` from the name.
    defaultsIn: once((location): FieldDefaults => (location === '' ? usual : { location, ...usual })),
  };
});

/** The create request shows in which form the API has the name. */
function asCreated(resource: Resource): JsonObject {
  const { collection, rules, name, fields, schema } = resource;
  const { create = {} } = collection;
  const wrapper = create.wrapper === undefined ? '' : `${create.wrapper}.`;
  const { defaults } = rules.requests;
  const named = name !== '' && schema.has('name') ? { name, ...fields } : fields;
  let body = defaults === undefined ? named : mergePatch(defaults, named);
  for (const [slot, value] of carriedName(resource, create, name))
    if (!slot.startsWith('?') && slot.startsWith(wrapper))
      body = withValue(body, slot.slice(wrapper.length).split('.'), value ?? null);
  const key = rules.naming.part?.key;
  return key === undefined ? body : { ...body, [key]: lastId(name) };
}

/** Merges again, because values may have become known since the read. Undeclared live values stay, at any depth. */
function asUpdated(resource: Resource, live: NonNullable<StepResource['live']>): JsonObject {
  const before = objectOf(live.resource);
  if (!('merge' in live.change)) return mergePatch(before, resource.fields);
  const input = { ...mergeBehind(live).input, declared: resource.fields };
  const { next, findings } = merge(input);
  const merged = objectOf(input.conceal(next ?? {}, resource.schema));
  const changed = ofKind(findings, 'changed').map(({ node }) => node.keys[0] ?? '');
  const unknown = Object.keys(resource.fields).filter((key) => !isKnown(resource.desired[key] ?? null));
  const written = [
    ...changed.map((key) => [key, merged[key] ?? null]),
    ...unknown.map((key) => [key, withUnknowns(key)]),
  ];
  return { ...merged, ...before, ...Object.fromEntries(written) };

  /** The merge may take a placeholder for the live value. */
  function withUnknowns(key: string) {
    return mergePatch(merged, { [key]: resource.fields[key] ?? null })[key] ?? null;
  }
}

function locationIn(name: string): string {
  const [, place, global] = /(?:^|\/)(?:(?:locations|regions|zones)\/([^/]+)|(global)(?:\/|$))/.exec(name) ?? [];
  return (place ?? global ?? '').toLowerCase();
}

function locationOf(fields: JsonObject, defaults: FieldDefaults): string {
  const candidates = LOCATION_FIELDS.map((key) => fields[key] ?? defaults[key]);
  const found = candidates.find((value) => typeof value === 'string' && value !== '') ?? '';
  return lastId(String(found)).toLowerCase();
}

function writtenView(kind: ResourceDefinition, { desired, live }: StepResource, isNew: boolean): ResourceView {
  const shown = displayObject(desired);
  const shape = shapeOfWritten(kind);
  const place = () => {
    const target = relativeName(textAt(shown, 'resource') || textAt(shown, 'name') || textAt(shown, 'secret'));
    const project = kind.order.project?.(shown) || projectOf(target).replace(/^_$/, '');
    return { project, location: locationIn(target) };
  };
  const view = (before: JsonObject | null, after: JsonObject) => ({ shape, defaults: {}, place, before, after });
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

function pick(fields: JsonObject, keys: readonly string[]): JsonObject {
  return omit(
    fields,
    Object.keys(fields).filter((key) => !keys.includes(key)),
  );
}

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

function camelCase(key: string): string {
  return key.replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase());
}

function inCamelCase(fields: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(fields).map(([key, value]) => [camelCase(key), value]));
}
