// The actions of a kind from the API tables: `ensure`, `delete`, `describe` and `list`, with their inputs and results.

import { diagnostic } from '../../../core/diagnostics.ts';
import type { FieldRule } from '../../../core/steps/action-spec.ts';
import type { WrittenInput } from '../../../core/steps/common-keys.ts';
import type { MemberResult, ResultShape } from '../../../core/steps/result-shape.ts';
import type { Step } from '../../../core/steps/step.ts';
import { type JsonObject, mapMembers, objectOf, once, onceWeakly } from '../../../core/values/value.ts';
import { type InputField, uncheckedField } from '../../kit/inputs.ts';
import type { ActionDefinition } from '../definition/define-resource.ts';
import { withPathsAsReferences } from '../definition/folder-paths.ts';
import { type Answer, failedRead, type Reads } from '../read-kit/cached-reads.ts';
import { CONVENTIONS } from '../tables/conventions.ts';
import { completeInput } from './input/complete.ts';
import { parseStep, writtenAs } from './input/parse.ts';
import type { Verb } from './input/short-name.ts';
import { declaredResults, hasFullName, likelyResult } from './input-results.ts';
import { type ApiKind, type Collection, mayOmitName } from './model/collections.ts';
import { Field } from './model/field.ts';
import { keepsResult } from './model/kept-results.ts';
import { namingOf } from './model/name-templates.ts';
import { getRequest, listMember, listRequest } from './model/requests.ts';
import { REVISING, type Resource } from './model/resource.ts';
import { resourceOf } from './model/step-resource.ts';
import { listResources, lookUp } from './read/observe.ts';
import { fieldsAlong, withoutLiveSecrets, withoutNewerTexts } from './secrets/live-secrets.ts';
import { isNewerSecret, literalNewerSecrets } from './secrets/newer-secrets.ts';

interface VerbRule extends Required<Pick<ActionDefinition, 'kind' | 'converge'>> {
  readonly fits: (collection: Collection) => unknown;
}

const VERBS: Readonly<Record<Verb, VerbRule>> = {
  ensure: { kind: 'ensure', converge: 'ensure_resource', fits: ({ type }) => type },
  // `destroy` needs a delete step for everything that can be owned. Its plan says so where Google has no delete.
  delete: { kind: 'delete', converge: 'destroy', fits: (collection) => collection.type ?? collection.delete },
  describe: { kind: 'read', converge: 'single', fits: () => true },
  list: { kind: 'read', converge: 'single', fits: ({ list }) => list },
};

export function actionsOf(api: ApiKind): ActionDefinition[] {
  const { issued } = api.rules.secrets;
  const hasPayload = CONVENTIONS.some(({ service, payloads }) => api.name === `${service}.${payloads?.kind}`);
  const verbs = (Object.keys(VERBS) as Verb[]).filter((verb) => api.collections().some(VERBS[verb].fits));
  const shape = once(resultShape);
  return verbs.map((verb) => ({
    name: `${api.name}.${verb}`,
    kind: VERBS[verb].kind,
    converge: VERBS[verb].converge,
    get result() {
      return verb === 'list' ? 'any' : shape(api);
    },
    input: inputsOf(api, verb),
    declaredResults: verb === 'ensure' ? declaredResults(api) : [],
    likelyResult: verb === 'ensure' || verb === 'describe' ? once((path) => likelyResult(api, path)) : undefined,
    member: verb === 'ensure' || verb === 'describe' ? memberOf(api, verb) : undefined,
    hasFullName: () => api.collections().every(hasFullName),
    generic: marksOf(api),
    keepsResult: (result) => keepsResult(resourceOf(api, result.desired), result),
    ...(verb === 'ensure' && issued !== undefined && { secrets: { issued: `resource.${issued.field}` } }),
    ...(verb === 'describe' && hasPayload && { secrets: { hasPayload } }),
    parse: (step) => {
      const { desired, problems, shortNames = [] } = parseStep(api, verb, withPaths(api, verb, step));
      const isValid = problems.every(({ isFormat }) => isFormat);
      const fields = isValid ? fieldRules(resourceOf(api, desired)) : {};
      const literals = isValid && verb === 'ensure' ? literalNewerSecrets(resourceOf(api, desired), step) : [];
      return { desired, problems: [...problems, ...literals], fields, options: {}, shortNames };
    },
    complete: (step) => completeInput(api, verb, step).completion,
    // A plan first checks the filled value, and then completes it.
    reparse: onceWeakly((desired) => parseStep(api, verb, writtenAs(desired))),
    request: (desired) => {
      const resource = resourceOf(api, desired);
      return resource.name === '' ? listRequest(resource) : getRequest(resource, resource.name);
    },
    read: (desired, reads) => (verb === 'list' ? list : describe)(resourceOf(api, desired), reads),
  }));
}

/**
 * A delete step without a `guard` may repeat a fact that has a folder path as a plain string.
 */
function withPaths(api: ApiKind, verb: Verb, step: Step): WrittenInput {
  if (verb === 'delete' && step.guard?.requireOrg == null) return step;
  const patterns = () => api.collections().flatMap(({ pattern, parentPattern }) => [pattern, parentPattern]);
  const { input, modifiers, commonKeys, lookedUp } = step;
  return {
    commonKeys,
    input: withPathsAsReferences(input, patterns, lookedUp),
    modifiers: modifiers && withPathsAsReferences(modifiers, patterns, lookedUp),
  };
}

/** The schemas of all API versions, because the action alone does not tell which version a step uses. */
function schemasOf(api: ApiKind): Field[] {
  return api.versions.flatMap((version) => api.collections(version)).map((collection) => new Field(collection));
}

const elementOf = (field: Field) => (field.type === 'list' ? field.item : field);

/** A field's flag also applies to everything inside that field. */
function marksOf(api: ApiKind): NonNullable<ActionDefinition['generic']> {
  const fieldsAt = once((path) => schemasOf(api).flatMap((schema) => fieldsAlong(schema, path.split('\n'))));
  const has = (isMarked: (field: Field) => boolean) => {
    const isMarkedAt = once((path) => fieldsAt(path).some(isMarked));
    return (keys: readonly string[]) => isMarkedAt(keys.join('\n'));
  };
  const newerFieldAt = once((path) => {
    const keys = path.split('\n');
    // The inputs that make a name, such as a version's `secret`, are no fields.
    if (['name', 'parent', ...namingOf(api).inputs].includes(path)) return null;
    const fields = schemasOf(api).map((schema) => schema.atKeys(keys));
    return fields.every(({ isNewer }) => isNewer) ? (fields[0] ?? null) : null;
  });
  const [isFixed, isOutputOnly] = [has((field) => field.isFixed), has((field) => field.isOutputOnly)];
  return {
    fieldShapes: () => Object.assign({}, ...api.collections().map((one) => shapesBelow(new Field(one)))),
    labelTest: api.rules.shortForm.labelTest,
    isSecret: has((field) => field.isSecret),
    refusesLiteral: has((field) => field.refusesLiteral),
    isNewerSecret: (keys, value) => {
      const field = newerFieldAt(keys.join('\n'));
      return field !== null && isNewerSecret(value, field);
    },
    // The cloud may change an output-only member of an immutable object.
    isFixed: (keys) => isFixed(keys) && !isOutputOnly(keys),
    keysAt: (keys) => {
      const holders = schemasOf(api).map((schema) => keys.reduce((field, key) => elementOf(field.at(key)), schema));
      return holders.some(({ type }) => type === 'map') ? null : holders.flatMap(({ writableKeys }) => writableKeys);
    },
  };
}

/** A read must show that the resource exists, so its input gives no result. */
function memberOf({ rules: { member } }: ApiKind, verb: Verb): MemberResult | undefined {
  return member && verb !== 'ensure' ? { prefix: member.prefix, path: member.path } : member;
}

/** A type may contain itself, so each level is made when it is read. */
function shapesBelow(owner: Field): Readonly<Record<string, ResultShape>> {
  const shapeOf = (field: Field): ResultShape => {
    if (field.type === 'list') return { items: shapeOf(field.item) };
    if (field.type === 'map' || field.type === 'any') return 'any';
    if (field.keys.length === 0) return 'value';
    return {
      get keys() {
        return shapesBelow(field);
      },
    };
  };
  return Object.fromEntries(owner.keys.map((key) => [key, shapeOf(owner.at(key))]));
}

function resultShape(api: ApiKind): ResultShape {
  const keys = schemasOf(api).flatMap((schema) => schema.keys);
  return keys.length === 0 ? 'any' : { keys: Object.fromEntries(keys.map((key) => [key, 'any'])) };
}

/** The keys that a playbook's `defaults.input` may fill in. */
function inputsOf(api: ApiKind, verb: Verb): InputField[] {
  const collections = api.collections();
  const { defaultable } = namingOf(api);
  const keys = [
    'name',
    ...(collections.some((one) => mayOmitName(one) && one.create?.carries === undefined) ? ['parent'] : []),
    ...defaultable,
    ...(api.rules.naming.context === undefined ? [] : ['project']),
    // A default that is meant for other kinds must not reach a field that Google calls output only.
    ...collections
      .slice(0, 1)
      .map(Field.of)
      .flatMap((schema) => schema.writableKeys.filter((key) => !schema.at(key).isOutputOnly)),
  ];
  return [...new Set(verb === 'list' ? ['parent', ...defaultable] : keys)].map(uncheckedField);
}

function shownResult(live: JsonObject, { schema }: Resource): JsonObject {
  return objectOf(withoutNewerTexts(withoutLiveSecrets(live, schema), schema, () => false));
}

async function describe(resource: Resource, reads: Reads): Promise<Answer<JsonObject>> {
  if (resource.name === '' && resource.isFoundByFact)
    return failedRead(
      diagnostic('UNSUPPORTED', 'Google has no list of this kind.', { hint: 'Give the step a "name".' }),
    );
  const lookup = await lookUp(resource, reads);
  if (lookup.kind === 'failed') return lookup;
  if (lookup.kind !== 'missing') return { kind: 'ok', value: shownResult(lookup.live.body, resource) };
  const detail =
    resource.name === ''
      ? `Nothing in ${resource.collectionName} has the declared ${resource.searchKey.join(', ')}.`
      : `${resource.name} does not exist.`;
  return { kind: 'failed', status: 404, why: diagnostic('NOT_FOUND', detail) };
}

async function list(resource: Resource, reads: Reads): Promise<Answer<JsonObject>> {
  const answer = await listResources(resource, reads);
  if (answer.kind === 'failed') return answer;
  const items = answer.value.map((item) => shownResult(item, resource));
  return { kind: 'ok', value: { [listMember(resource)]: items } };
}

/** No field is marked `fixed` here: the comparison refuses changes of immutable fields, at any depth. */
export function fieldRules({ desired, fields, schema }: Resource): Record<string, FieldRule> {
  const rules = mapMembers(desired, (_, key) => (key in fields || REVISING.includes(key) ? 'mutable' : 'identity'));
  return schema.at('labels').type === 'map' ? { ...rules, labels: 'merged' } : rules;
}
