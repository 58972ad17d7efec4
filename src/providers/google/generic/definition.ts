import { withoutSources } from '../../../core/secrets/secret-sources.ts';
import { nearest } from '../../../core/text/did-you-mean.ts';
import { lastId, lastKey } from '../../../core/text/last-part.ts';
import { textsIn } from '../../../core/value-paths.ts';
import {
  displayObject,
  isKnown,
  type Json,
  lazily,
  omit,
  onceWeakly,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { allowsFor, runsAs, runsAsOrDefault } from '../../kit/access-widening.ts';
import {
  afterNewerValue,
  type DangerRule,
  type DangerRules,
  expiresAfter,
  keepsFor,
  protects,
  withDefault,
} from '../../kit/dangers.ts';
import { DEFAULT_ACCOUNT } from '../definition/field-facts.ts';
import { projectUrn } from '../names.ts';
import { nameForms } from '../tables/name-forms.ts';
import { projectOf, relativeName, singular } from '../tables/names.ts';
import { serviceNames } from '../tables/tables.ts';
import { explainRefusedDelete } from './deletion/blocking-contents.ts';
import { isBuiltInPart } from './deletion/built-in-parts.ts';
import { GUARD_IS_ON } from './deletion/data-state.ts';
import { mayBeNewer } from './input/newer-names.ts';
import { writtenAs } from './input/parse.ts';
import { asKey, takingLogicalIds } from './keys/key-kind.ts';
import { actionsOf, fieldRules } from './kind-actions.ts';
import { dangersOfDefaults } from './merge/values-for-dangers.ts';
import { ApiKind, kindNames } from './model/collections.ts';
import { Field } from './model/field.ts';
import { type BuiltKind, type Refinement, usualPermissions } from './model/kind-rules.ts';
import { hasDefaultAccount, resetOf } from './model/profile.ts';
import { meaningOfId } from './model/reference-forms.ts';
import { referringValues } from './model/references.ts';
import { MODIFIER, Resource } from './model/resource.ts';
import type { RuleBook } from './model/rule-book.ts';
import { findResource, resourceOf } from './model/step-resource.ts';
import { findingTitle } from './model/titles.ts';
import { assessCreate, assessDelete, assessUpdate } from './read/assess-write.ts';
import { awaitedUploads } from './read/copied-sources.ts';
import { find, observe } from './read/observe.ts';
import { hasDelete } from './write/in-place-changes.ts';
import { lockOf } from './write/locks.ts';
import { plannedRequests } from './write/planned-requests.ts';

export interface GenericDefinition extends BuiltKind {
  readonly api: ApiKind;
}

/** `find` belongs to the `observe` beside it, so another `observe` does not inherit it. */
function extended(kind: GenericDefinition, more: Partial<BuiltKind> | null | undefined): GenericDefinition {
  const whole = { ...kind, ...more };
  const isInherited = whole.observe !== kind.observe && whole.find === kind.find;
  return isInherited ? { ...whole, find: undefined } : whole;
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

  /** Finds a kind by its name without `google.` and the action: `pubsub.topics`. */
  named(name: string): GenericDefinition | null {
    if (!this.#built.has(name)) {
      const api = new ApiKind(name, this.#book.ofKind);
      const built = /^\w+\.\w/.test(name) && api.collections().length > 0 ? define(api, this.#book) : null;
      const ofKey = built && asKey(built, api.rules, (desired) => resourceOf(api, desired));
      const ofUnique = built && api.rules.naming.uniqueBy && takingLogicalIds(built);
      const whole = built && extended(extended(built, ofKey), ofUnique);
      this.#built.set(name, whole && extended(whole, api.rules.extend?.(whole)));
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

function define(api: ApiKind, book: RuleBook): GenericDefinition {
  const { rules, service, name: type } = api;
  const of = (desired: ValueObject) => resourceOf(api, desired);
  const word = lastKey(type);
  const title = findingTitle(api);
  return {
    api,
    type,
    service,
    noun: rules.noun ?? singular(word.replace(/[A-Z]+/g, ' $&')).toLowerCase(),
    ...(rules.words === undefined ? {} : { words: rules.words }),
    actions: actionsOf(api),
    fields: {},
    fieldsOf: (desired) => fieldRules(of(desired)),
    permissions: rules.permissions ?? usualPermissions(`${service}.${word}`),
    coversMethods: rules.coversMethods,
    traits: {
      protectedByDefault: rules.deletion.holdsData === true,
      holdsData: rules.deletion.holdsData === true,
      mayBeUsedUnseen: rules.deletion.holdsData === true,
      isDatabaseOrSecret: rules.deletion.holdsData === true && rules.deletion.storesFiles !== true,
      isDatabaseOrTable: word === 'databases' || word === 'tables',
      canBeGuarded: rules.deletion.guard !== undefined,
      takesOthersAlong: rules.deletion.takesAlong !== undefined,
      hasUnlistedUsers: rules.deletion.refused?.unlistedUsers !== undefined,
      hasListedUsers: rules.deletion.refused?.users !== undefined,
      mustBeEmpty: rules.deletion.refused?.contents !== undefined,
      insteadOfDelete: (live, urn) => rules.deletion.refusal?.(live, urn)?.hint,
      hasRevisions: rules.order?.revisions !== undefined,
      isKey: rules.secrets.issued !== undefined,
      mayBeBuiltInPart: rules.naming.builtInWhere !== undefined,
      isContainer: true,
      ...(rules.naming.uniqueBy && { uniqueUrn: (desired) => findResource(api, desired)?.uniqueUrn ?? null }),
      ...(title && { title }),
      ...(rules.deploys && { deploys: rules.deploys }),
      isNamedByCloud: (desired) => findResource(api, desired)?.name === '',
      dangersOfDefaults: (desired) => {
        const resource = rules.dangers && findResource(api, desired);
        return resource ? dangersOfDefaults(resource) : [];
      },
      ...rules.traits,
    },
    ...(rules.deletion.retention === undefined ? {} : { retention: rules.deletion.retention }),
    lacksDelete: (desired) => !hasDelete(of(desired)),
    isBuiltInPart: (desired, container) => isBuiltInPart(of(desired), container),
    dangers: dangersOf(api),
    ...(rules.grants === undefined ? {} : { grants: rules.grants }),
    ...(rules.accessEffect === undefined ? {} : { accessEffect: rules.accessEffect }),
    order: {
      stage: 'resource',
      api: `${service}.googleapis.com`,
      project: (desired) => of(desired).project,
      name: (desired) => of(desired).name || `${of(desired).collectionName}/`,
      ...rules.order,
      aliases: (desired) => [
        ...nameForms(service, of(desired).name).slice(1),
        ...(rules.order?.aliases?.(desired) ?? []),
      ],
      // A run may link a step several times.
      references: onceWeakly((desired) => textsIn(omit(desired, ['name', 'labels']))),
      uses: onceWeakly((desired) => [
        ...book.spelledNames.in(omit(desired, ['name', 'labels']), of(desired).collectionName),
        ...referringValues(rules.references, desired).flatMap(
          (one) => meaningOfId(one, of(desired).collectionName) ?? [],
        ),
        ...awaitedUploads(of(desired)),
        ...(rules.order?.uses?.(desired) ?? []),
      ]),
    },
    // Ids from the log are filled in unchecked, so the name may fit no collection.
    urn: onceWeakly((desired) => findResource(api, desired)?.urn ?? null),
    places: (desired) => placesOf(Resource.find(api, desired)),
    fromForeign: (urn, desired) => {
      const named =
        'name' in desired || isOfKey(Resource.find(api, desired), urn)
          ? desired
          : { ...desired, name: urn.split(':').slice(3).join(':') };
      return findResource(api, named) === null ? null : { urn, desired: named };
    },
    containers: (_, desired) => containersOf(of(desired)),
    removal: (desired) => {
      const { input, modifiers } = writtenAs(withoutSources(desired));
      return { action: `google.${type}.delete`, input, tool: modifiers };
    },
    find: (target, reads) => find(of(target.desired), target, reads),
    observe: (target, reads) => observe(of(target.desired), target, reads),
    assess: async (write, target, reads) => {
      const resource = of(target.desired);
      if (write.kind === 'create') return assessCreate(resource, write.replaces);
      if (write.kind === 'update') return assessUpdate(resource, write.live, target, reads);
      return assessDelete(
        { resource, declaration: target.declaration },
        write.live,
        book.dataKindsIn(`${service}.${resource.collection.kind}`),
        reads,
      );
    },
    requests: (context) => plannedRequests(of(context.desired), context),
    additions: rules.requests.additions,
    batchKey: (desired) => lockOf(of(desired)),
    lockedParts: (desired, live) => rules.lock?.parts?.(displayObject(desired), live) ?? null,
    batchLimit: () => 1,
    write: async (operation, writing) => {
      const { applyChange } = await import('./write/write.ts');
      const { freshReads } = await import('../write-kit/send.ts');
      const resource = of(operation.desired);
      const result = await applyChange(resource, operation, writing);
      if (operation.change !== 'delete') return result;
      return explainRefusedDelete(
        { resource, declaration: operation.declaration },
        operation.observation?.id ?? resource.name,
        result,
        freshReads(writing),
      );
    },
  };
}

/**
 * Whether the URN ends in the key that finds the resource, and not in an id. `adopt` records a changed key, such as a
 * new title, under the URN of the old one.
 */
function isOfKey(resource: Resource | null, urn: string): boolean {
  if (resource === null || resource.urn === urn) return resource !== null;
  const { collection, collectionName, key } = resource;
  const isInCollection = urn.startsWith(`google:${collection.service}:${collection.kind}:${collectionName}/`);
  return isInCollection && key.length > 0 && collection.create?.carries === undefined && !/\/\d+$/.test(urn);
}

const RUNS_AS_OR_DEFAULT = runsAsOrDefault((account) => DEFAULT_ACCOUNT.test(lastId(String(account))));

/** The values of the enum at `path`, if `value` is newer than they are. Otherwise none. */
function olderValues(api: ApiKind, path: string, value: Json): readonly string[] {
  const [collection] = api.collections();
  if (collection === undefined || typeof value !== 'string' || value.endsWith('_UNSPECIFIED')) return [];
  const field = path.split('.').reduce((holder, key) => holder.at(key).innermost, Field.of(collection));
  return field.type === 'enum' && mayBeNewer(value, field.values) ? field.values : [];
}

/** In the first version that has the field. */
function resetAt(api: ApiKind, path: string): ReturnType<typeof resetOf> {
  const fields = api
    .collections()
    .map((one) => path.split('.').reduce((holder, key) => holder.innermost.at(key), Field.of(one)));
  const field = fields.find(({ isNewer }) => !isNewer);
  return field && resetOf(field);
}

function dangersOf(api: ApiKind): DangerRules {
  const { rules } = api;
  const { guard } = rules.deletion;
  // A cleared limit or account is judged as the default that takes its place.
  const withReset = (rule: DangerRule, path: string) => {
    if (rule === runsAs && hasDefaultAccount({ rules, path })) return RUNS_AS_OR_DEFAULT;
    if (![keepsFor, expiresAfter, allowsFor].includes(rule)) return rule;
    // Only a plan that judges the field needs its default.
    const completed = lazily(() => {
      const reset = resetAt(api, path);
      return reset === undefined ? rule : withDefault(reset.value, rule, reset.block);
    });
    return { ...rule, find: (...found) => completed().find(...found) } satisfies DangerRule;
  };
  const complete = (rule: DangerRule, path: string) =>
    afterNewerValue(withReset(rule, path), (value) => olderValues(api, path, value));
  const own = Object.entries(rules.dangers ?? {}).map(
    ([path, listed]) => [path, [listed].flat().map((rule) => complete(rule, path))] as const,
  );
  return { ...(guard && { [guard]: protects(...GUARD_IS_ON) }), ...Object.fromEntries(own) };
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
  const hasOwner = owner !== '' && !collection.parentPattern.includes('*');
  const isPlacedByOwner = hasOwner && (name === '' || resource.rules.naming.context !== undefined);
  return {
    ...Object.fromEntries(pinnable),
    ...(hasOwner && !isPlacedByOwner && { parent: owner }),
    [name === '' ? 'parent' : 'name']: isPlacedByOwner ? owner : path,
  };
}

/** The log may have a container under either form of its name, so both are listed. */
function containersOf({ parent, owner, collection, extendedProject }: Resource): string[] {
  const segments = (relativeName(owner) || parent).split('/');
  const above = segments.slice(1).map((_, index) => segments.slice(0, index + 2).join('/'));
  const project = projectOf(above[0] ?? '') || extendedProject;
  const names = above.reverse().flatMap((name) => nameForms(collection.service, name));
  return [...names, ...(project === '' ? [] : [projectUrn(project)])];
}
