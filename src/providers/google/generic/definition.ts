import { diagnostic } from '../../../core/diagnostics.ts';
import { textsIn } from '../../../core/paths.ts';
import { SOURCES } from '../../../core/secrets/secret-sources.ts';
import type { ChangeContext, FieldRule } from '../../../core/steps/resource.ts';
import type { DeclaredResult, ResultShape } from '../../../core/steps/result-shape.ts';
import { nearest } from '../../../core/text/nearest.ts';
import {
  isKnown,
  type JsonObject,
  objectOf,
  omit,
  once,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { type DangerRules, protects } from '../../kit/dangers.ts';
import { type InputField, uncheckedField } from '../../kit/inputs.ts';
import type { ActionDefinition } from '../definition/define-resource.ts';
import { projectUrn } from '../names.ts';
import type { Answer, Reads } from '../reads/reads.ts';
import { CONVENTIONS } from '../tables/conventions.ts';
import { projectOf, relativeName, singular } from '../tables/names.ts';
import { serviceNames } from '../tables/tables.ts';
import type { ApiRequest } from '../transport/client.ts';
import { withDataLoss } from './deletion/data-loss.ts';
import { GUARD_IS_ON } from './deletion/data-state.ts';
import { hasDelete } from './deletion/obstacles.ts';
import { explainRefusedDelete, withOccupants } from './deletion/occupants.ts';
import { parseStep, shortInputs, type Verb, writtenAs } from './input/parse.ts';
import { asKey, takingLogicalIds } from './keys/key-kind.ts';
import { mergeBehind } from './merge/comparison.ts';
import { ApiKind, type Collection, isFoundByFact, kindNames, mayOmitName } from './model/collections.ts';
import { Field } from './model/field.ts';
import { type BuiltKind, type Refinement, type Rules, usualPermissions } from './model/refine.ts';
import {
  createWrite,
  deleteWrite,
  getRequest,
  listMember,
  listRequest,
  setAfterCreate,
  type Write,
} from './model/requests.ts';
import { MODIFIER, REVISION, Resource } from './model/resource.ts';
import type { RuleBook } from './model/rule-book.ts';
import { listResources, lookUp, observe } from './read/observe.ts';
import { fieldsAlong, withoutSecrets } from './secrets/live-secrets.ts';
import { editOfFields, editToShow, logicalEdit } from './write/edit.ts';
import { lockOf } from './write/locks.ts';
import { restartWrites } from './write/restart.ts';
import { updateWrites } from './write/update-requests.ts';

export interface GenericDefinition extends BuiltKind {
  readonly api: ApiKind;
}

/** Every kind of the API tables. A kind is built, and its table read, when it is first asked for. */
export class GenericKinds {
  readonly refinements: readonly Refinement[];
  readonly #book: RuleBook;
  readonly #built = new Map<string, GenericDefinition | null>();

  constructor(book: RuleBook) {
    this.refinements = book.refinements;
    this.#book = book;
  }

  /** By its name without `google.` and the verb: `pubsub.topics`. */
  named(name: string): GenericDefinition | null {
    if (!this.#built.has(name)) {
      const api = new ApiKind(name, this.#book.ofKind);
      const built = /^\w+\.\w/.test(name) && api.collections().length > 0 ? define(api, this.#book) : null;
      const ofKey = built && asKey(built, api.rules, (desired) => resourceOf(api, desired));
      const ofUnique = built && api.rules.naming.uniqueBy && takingLogicalIds(built);
      this.#built.set(name, built && { ...built, ...ofKey, ...ofUnique, ...api.rules.extend?.(built) });
    }
    return this.#built.get(name) ?? null;
  }

  kindsOf(service: string): string[] {
    const parts = this.refinements.filter(({ naming }) => naming.part?.of.startsWith(`${service}.`));
    return [...kindNames(service), ...parts.map(({ kind }) => kind)];
  }

  /** The actions of the service that a mistyped action probably means. */
  actionsNear(fullName: string): string[] {
    const kinds = this.kindsOf(nearest(fullName.split('.')[1] ?? '', serviceNames()) ?? '');
    return kinds.flatMap((kind) => this.named(kind)?.actions ?? []).map(({ name }) => `google.${name}`);
  }

  byAction(fullName: string): GenericDefinition | null {
    return this.named(/^google\.(.+)\.\w+$/.exec(fullName)?.[1] ?? '');
  }

  byFact(resourceType: string): GenericDefinition | null {
    return this.named(resourceType);
  }
}

const resources = new WeakMap<ValueObject, Resource>();

/** Like `Resource.find`, but takes the resource that a step's requests were made from. */
export function findResource(api: ApiKind, desired: ValueObject): Resource | null {
  return resources.get(desired) ?? Resource.find(api, desired);
}

/** For a desired value that parsing or `fromForeign` has accepted. */
function resourceOf(api: ApiKind, desired: ValueObject): Resource {
  const resource = findResource(api, desired);
  if (resource === null) throw new TypeError(`the name fits no collection of ${api.name}`);
  resources.set(desired, resource);
  return resource;
}

function define(api: ApiKind, book: RuleBook): GenericDefinition {
  const { rules, service, name: type } = api;
  const of = (desired: ValueObject) => resourceOf(api, desired);
  const word = type.replace(/.*\./, '');
  return {
    api,
    type,
    service,
    noun: rules.noun ?? singular(word.replace(/[A-Z]+/g, ' $&')).toLowerCase(),
    actions: actionsOf(api),
    fields: {},
    fieldsOf: (desired) => fieldRules(of(desired)),
    permissions: rules.permissions ?? usualPermissions(`${service}.${word}`),
    traits: {
      protectedByDefault: rules.deletion.holdsData === true,
      holdsData: rules.deletion.holdsData === true,
      canBeGuarded: rules.deletion.guard !== undefined,
      hasUnlistedUsers: rules.deletion.refused?.unlistedUsers !== undefined,
      hasListedUsers: rules.deletion.refused?.users !== undefined,
      yieldsToContainer: rules.deletion.yieldsToContainer === true,
      takesContents: false,
      uniqueBy: rules.naming.uniqueBy,
      isContainer: true,
      endsWithContainer: rules.deletion.outlivesContainer !== true,
    },
    ...(rules.deletion.retention === undefined ? {} : { retention: rules.deletion.retention }),
    lacksDelete: (desired) => !hasDelete(of(desired)),
    dangers: dangersOf(rules),
    ...(rules.grants === undefined ? {} : { grants: rules.grants }),
    order: {
      stage: 'resource',
      api: `${service}.googleapis.com`,
      project: (desired) => of(desired).project,
      name: (desired) => of(desired).name || `${of(desired).collectionName}/`,
      ...rules.order,
      references: (desired) => [
        ...textsIn(omit(desired, ['name', 'labels'])),
        ...(rules.order?.references?.(desired) ?? []),
      ],
      uses: (desired) => [
        ...book.spelledNames.in(omit(desired, ['name', 'labels']), of(desired).collectionName),
        ...(rules.order?.uses?.(desired) ?? []),
      ],
    },
    // Ids from the log are filled in unchecked, so the name may fit no collection.
    urn: (desired) => findResource(api, desired)?.urn ?? null,
    places: (desired) => placesOf(Resource.find(api, desired)),
    fromForeign: (urn, desired) => {
      const named =
        'name' in desired || Resource.find(api, desired)?.urn === urn
          ? desired
          : { ...desired, name: urn.split(':').slice(3).join(':') };
      return Resource.find(api, named) === null ? null : { urn, desired: named };
    },
    containers: (_, desired) => containersOf(of(desired)),
    removal: (desired) => {
      const { input, modifiers } = writtenAs(omit(desired, [SOURCES]));
      return { action: `google.${type}.delete`, input, tool: modifiers };
    },
    observe: async (target, reads) => {
      const resource = of(target.desired);
      const seen = await observe(resource, target, reads);
      if (!target.forDelete) return seen;
      const innerKinds = book.dataKindsIn(`${service}.${resource.collection.kind}`);
      return withOccupants(resource, await withDataLoss(resource, seen, innerKinds, reads), reads);
    },
    requests: (context) => plannedRequests(of(context.desired), context),
    batchKey: (desired) => lockOf(of(desired)),
    batchLimit: () => 1,
    write: async (operation, writing) => {
      const { applyChange } = await import('./write/write.ts');
      const { freshReads } = await import('../writes/writing.ts');
      const resource = of(operation.desired);
      const result = await applyChange(resource, operation, writing);
      if (operation.change !== 'delete') return result;
      return explainRefusedDelete(resource, operation.observation?.id ?? resource.name, result, freshReads(writing));
    },
  };
}

function dangersOf({ deletion: { guard }, dangers }: Rules): DangerRules {
  return { ...(guard && { [guard]: protects(...GUARD_IS_ON) }), ...dangers };
}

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

function actionsOf(api: ApiKind): ActionDefinition[] {
  const { issued } = api.rules.secrets;
  const hasPayload = CONVENTIONS.some(({ service, payloads }) => api.name === `${service}.${payloads?.kind}`);
  const verbs = (Object.keys(VERBS) as Verb[]).filter((verb) => api.collections().some(VERBS[verb].fits));
  return verbs.map((verb) => ({
    name: `${api.name}.${verb}`,
    kind: VERBS[verb].kind,
    converge: VERBS[verb].converge,
    get result() {
      return verb === 'list' ? 'any' : resultShape(api);
    },
    input: inputsOf(api, verb),
    declaredResults: verb === 'ensure' ? declaredResults(api) : [],
    generic: marksOf(api),
    ...(verb === 'ensure' && issued !== undefined && { secrets: { issued: `resource.${issued.field}` } }),
    ...(verb === 'describe' && hasPayload && { secrets: { hasPayload } }),
    parse: (step) => {
      const { desired, problems } = parseStep(api, verb, step);
      const isValid = problems.every(({ isFormat }) => isFormat);
      const fields = isValid ? fieldRules(resourceOf(api, desired)) : {};
      return { desired, problems, fields, options: {} };
    },
    reparse: (desired) => parseStep(api, verb, writtenAs(desired)),
    request: (desired) => {
      const resource = resourceOf(api, desired);
      return resource.name === '' ? listRequest(resource) : getRequest(resource, resource.name);
    },
    read: (desired, reads) => (verb === 'list' ? list : describe)(resourceOf(api, desired), reads),
  }));
}

/** Of every version, because the action alone does not tell which one a step uses. */
function schemasOf(api: ApiKind): Field[] {
  return api.versions.flatMap((version) => api.collections(version)).map((collection) => new Field(collection));
}

/** A field's mark holds for all that is inside it. */
function marksOf(api: ApiKind): NonNullable<ActionDefinition['generic']> {
  const fieldsAt = once((path) => schemasOf(api).flatMap((schema) => fieldsAlong(schema, path.split('\n'))));
  const has = (isMarked: (field: Field) => boolean) => (keys: readonly string[]) =>
    fieldsAt(keys.join('\n')).some(isMarked);
  return {
    isWriteOnly: has((field) => field.isWriteOnly),
    isSecret: has((field) => field.isSecret),
    refusesLiteral: has((field) => field.refusesLiteral),
    // The cloud may change an output-only member of a fixed object.
    isFixed: (keys) => has((field) => field.isFixed)(keys) && !has((field) => field.isOutputOnly)(keys),
  };
}

function declaredResults(api: ApiKind): DeclaredResult[] {
  const inputs = ['name', ...shortInputs(api.rules).flatMap(({ keys }) => keys)];
  return Object.entries(api.rules.naming.fromName ?? {}).map(([field, derive]) => ({
    path: `resource.${field}`,
    inputs,
    read: (input) => {
      const { name } = parseStep(api, 'describe', { input }).desired;
      return typeof name === 'string' ? derive(name) : undefined;
    },
  }));
}

function resultShape(api: ApiKind): ResultShape {
  const keys = schemasOf(api).flatMap((schema) => schema.keys);
  return keys.length === 0 ? 'any' : { keys: Object.fromEntries(keys.map((key) => [key, 'any'])) };
}

/** The keys that a playbook's `defaults.input` may fill in. */
function inputsOf(api: ApiKind, verb: Verb): InputField[] {
  const collections = api.collections();
  const keys = [
    'name',
    ...(collections.some((one) => mayOmitName(one) && one.create?.carries === undefined) ? ['parent'] : []),
    ...shortInputs(api.rules).flatMap((short) => short.keys),
    ...(api.rules.naming.context === undefined ? [] : ['project']),
    // A default that is meant for other kinds must not reach a field that Google calls output only.
    ...collections
      .slice(0, 1)
      .map(Field.of)
      .flatMap((schema) => schema.writableKeys.filter((key) => !schema.at(key).isOutputOnly)),
  ];
  return [...new Set(verb === 'list' ? ['parent'] : keys)].map(uncheckedField);
}

async function describe(resource: Resource, reads: Reads): Promise<Answer<JsonObject>> {
  if (resource.name === '' && isFoundByFact(resource.collection))
    return {
      kind: 'failed',
      status: null,
      why: diagnostic('UNSUPPORTED', 'Google has no list of this kind.', { hint: 'Give the step a "name".' }),
    };
  const lookup = await lookUp(resource, reads);
  if (lookup.kind === 'failed') return lookup;
  if (lookup.kind !== 'missing')
    return { kind: 'ok', value: objectOf(withoutSecrets(lookup.live.body, resource.schema)) };
  const detail =
    resource.name === ''
      ? `Nothing in ${resource.collectionName} has the declared ${resource.searchKey.join(', ')}.`
      : `${resource.name} does not exist.`;
  return { kind: 'failed', status: 404, why: diagnostic('NOT_FOUND', detail) };
}

async function list(resource: Resource, reads: Reads): Promise<Answer<JsonObject>> {
  const answer = await listResources(resource, reads);
  if (answer.kind === 'failed') return answer;
  const items = answer.value.map((item) => withoutSecrets(item, resource.schema));
  return { kind: 'ok', value: { [listMember(resource)]: items } };
}

/** No field is `fixed` here: the observation reports fixed fields, at any depth, as blockers. */
function fieldRules({ desired, fields, schema }: Resource): Record<string, FieldRule> {
  const rules = Object.keys(desired).map((key) => [
    key,
    key in fields || key === REVISION || key === SOURCES ? 'mutable' : 'identity',
  ]);
  return { ...Object.fromEntries(rules), ...(schema.at('labels').type === 'map' ? { labels: 'merged' } : {}) };
}

function plannedWrites(resource: Resource, { change, observation }: ChangeContext, editOf: typeof editToShow): Write[] {
  if (change === 'delete') return [deleteWrite(resource)];
  if (observation !== null) {
    const { stop, start } = restartWrites(resource, observation);
    const updates = updateWrites(resource, editOf(resource, mergeBehind(observation)));
    return [stop, ...updates, start].filter((write) => write !== null);
  }
  const { fields, isSingleton } = resource;
  const setting = (keys: string[]) => updateWrites(resource, editOfFields(resource, keys));
  if (isSingleton) return setting(Object.keys(fields).filter((key) => fields[key] !== null));
  return [createWrite(resource), ...setting(setAfterCreate(resource).filter((key) => fields[key]))];
}

/** The digest gets each request as it would be for an empty resource: without guards and unmanaged values. */
function plannedRequests(resource: Resource, context: ChangeContext): ApiRequest[] {
  const name = context.observation?.id ?? (resource.name || `${resource.collectionName}/(known after apply: id)`);
  const body = objectOf(context.observation?.resource);
  const shown = plannedWrites(resource, context, editToShow);
  const unencoded = withoutEncoding(resource);
  const isAsShown = context.observation === null && unencoded === resource;
  const logical = isAsShown ? shown : plannedWrites(unencoded, context, logicalEdit);
  return shown.map((write, index) => ({
    ...write.build({ name, body }),
    logical: { ...(logical[index] ?? write).build({ name, body: {} }) },
  }));
}

function withoutEncoding(resource: Resource): Resource {
  const { collection, rules, desired } = resource;
  if (rules.requests.encode === undefined) return resource;
  return new Resource(
    { ...collection, rules: { ...rules, requests: { ...rules.requests, encode: undefined } } },
    desired,
  );
}

/** The resource's container, and the organisations and billing accounts in its top-level fields. */
function placesOf(resource: Resource | null): Record<string, string> {
  if (resource === null) return {};
  const { desired, name, collectionName, owner, collection } = resource;
  const named = Object.keys(resource.fields).map((key) => [key, textAt(desired, key)] as const);
  const pinnable = named.filter(([, value]) => /^(organizations\/\d+|billingAccounts\/[\w-]+)(\/|$)/.test(value));
  if (!['name', 'parent', `${MODIFIER}options`].every((key) => isKnown(desired[key] ?? null)))
    return Object.fromEntries(pinnable);
  const [own, alias] = [name || collectionName, resource.rules.service.projectCollection];
  const path = alias !== undefined && own.startsWith(alias) ? own.replace(alias, 'projects') : own;
  const isPlacedByOwner =
    owner !== '' &&
    (name === '' || resource.rules.naming.context !== undefined) &&
    !collection.parentPattern.includes('*');
  return { ...Object.fromEntries(pinnable), [name === '' ? 'parent' : 'name']: isPlacedByOwner ? owner : path };
}

function containersOf({ parent, owner }: Resource): string[] {
  const segments = (relativeName(owner) || parent).split('/');
  const above = segments.slice(1).map((_, index) => segments.slice(0, index + 2).join('/'));
  const project = projectOf(above[0] ?? '');
  return [...above.reverse(), ...(project === '' ? [] : [projectUrn(project)])];
}
