import { once } from '../../../../core/values/value.ts';
import { patternWithUpdates } from '../../tables/name-forms.ts';
import { idsIn, kindsOfPath, mayFit } from '../../tables/names.ts';
import { type ProviderFacts, providerFactsOf } from '../../tables/provider-facts.ts';
import { type ApiTable, type CollectionTable, isStable, tableOf, versionsOf } from '../../tables/tables.ts';
import { elementCalls, type PartCalls } from './calls.ts';
import type { Rules } from './kind-rules.ts';

/** One collection in one version of an API. */
export interface Collection extends CollectionTable {
  readonly service: string;
  readonly version: string;
  /** `keyRings.cryptoKeys`. */
  readonly kind: string;
  readonly api: ApiTable;
  /** The refinement's rules, plus the lock and the never-returned fields that Terraform's provider knows of. */
  readonly rules: Rules;
  readonly facts: ProviderFacts;
  /** The pattern of its resources' names. */
  readonly pattern: string;
  /** The start of the URL path that is not part of a resource's name: Pub/Sub Lite's `admin/`. */
  readonly base: string;
  /** The pattern of `parent`; '' for a top-level collection. */
  readonly parentPattern: string;
  /** The path segments between `parent` and a resource's id. */
  readonly word: string;
  /** For a part that methods of its holder write. */
  readonly calls?: PartCalls;
}

/** The collections behind one action: global, regional and zonal, in each version of the API. */
export class ApiKind {
  /** `cloudkms.keyRings.cryptoKeys`. */
  readonly name: string;
  readonly service: string;
  readonly rules: Rules;
  readonly #rulesOf: (kind: string) => Rules;
  readonly #byVersion = once((version) => this.#find(version));

  constructor(name: string, rulesOf: (kind: string) => Rules) {
    this.name = name;
    this.service = name.split('.', 1)[0] ?? '';
    this.rules = rulesOf(name);
    this.#rulesOf = rulesOf;
  }

  /** Another kind, by its name. */
  readonly other = once((name) => new ApiKind(name, this.#rulesOf));

  get versions(): readonly string[] {
    return versionsOf(this.service).filter((version) => this.collections(version).length > 0);
  }

  /** Newest first. Without a version: those of the stable versions, or of the betas if no stable one has the kind. */
  collections(version = ''): readonly Collection[] {
    return this.#byVersion(version);
  }

  /** `mayWait` is false if the name is known to have no unknown part. */
  byName(name: string, version = '', mayWait = true): Collection | undefined {
    const all = this.collections(version);
    return (
      all.find(({ pattern, slashes }) => idsIn(name, pattern, slashes !== undefined) !== null) ??
      all.find(({ pattern }) => mayWait && mayFit(name, pattern))
    );
  }

  byParent(parent: string, version = '', mayWait = true): Collection | undefined {
    const all = this.collections(version).filter((one) => one.list !== undefined || isFoundByFact(one));
    return (
      all.find(({ parentPattern }) => idsIn(parent, parentPattern) !== null) ??
      // Compute's `global` belongs to the path, and people leave it out.
      all.find(({ parentPattern }) => idsIn(parent, parentPattern.replace(/(^locations)?\/global$/, '')) !== null) ??
      all.find(({ parentPattern }) => mayWait && mayFit(parent, parentPattern))
    );
  }

  #find(version: string): readonly Collection[] {
    const { service, rules } = this;
    const versions = versionsOf(service);
    if (version === '') {
      const stable = versions.filter(isStable).flatMap((one) => this.collections(one));
      return stable.length > 0 ? stable : versions.flatMap((one) => this.collections(one));
    }
    if (!versions.includes(version)) return [];
    const api = tableOf(service, version);
    const { part } = rules.naming;
    const wanted = (part?.of ?? this.name).slice(service.length + 1);
    const found = Object.entries(api.collections).flatMap(([path, table]): Collection[] => {
      const kinds = kindsOfPath(path);
      if (!kinds.includes(wanted)) return [];
      const kind = part === undefined ? (kinds[0] ?? wanted) : this.name.slice(service.length + 1);
      const shared = { service, version, kind, api, rules: this.#rulesOf(`${service}.${kind}`) };
      if (part === undefined) return [withFacts({ ...table, ...shared, ...patternsOf(path) })];
      const update = table.update ?? {};
      // A part has no methods of its own: every write is an update of the resource that holds it.
      const create = { ...update, carries: {} };
      const methods = { get: {}, list: { member: part.list }, create, update, delete: update };
      const calls = part.calls ?? elementCalls(table.lists?.[part.list]);
      const patterns = patternsOf(`${path}/${part.list}/*`);
      return [withFacts({ type: part.type, ...methods, ...shared, ...patterns, ...(calls && { calls }) })];
    });
    const isCatchAll = ({ pattern }: Collection) => Number(pattern.startsWith('*'));
    return found.map((one) => withAllUpdates(one, found)).sort((a, b) => isCatchAll(a) - isCatchAll(b));
  }
}

/** Gives an older path the update methods that it lacks. They are sent to the main path. */
function withAllUpdates(collection: Collection, all: readonly Collection[]): Collection {
  const path = patternWithUpdates(collection.service, collection.pattern);
  const main = path === collection.pattern ? undefined : all.find(({ pattern }) => pattern === path);
  if (main === undefined) return collection;
  const present = Object.keys(collection.own ?? {}).map((suffix) => suffix.slice(1));
  const borrowed = Object.entries(main.own ?? {})
    .filter(([suffix]) => !present.includes(suffix.slice(1)))
    .map(([suffix, method]) => [suffix, { ...method, path: path + suffix }]);
  return {
    ...(main.customUpdate && { customUpdate: { ...main.customUpdate, path } }),
    ...collection,
    own: { ...collection.own, ...Object.fromEntries(borrowed) },
    facts: main.facts,
    rules: main.rules,
  };
}

/** Adds the facts of Terraform's provider. The API table's methods and the refinement's lock come first. */
function withFacts(collection: Omit<Collection, 'facts'>): Collection {
  const { service, version, pattern, rules, own } = collection;
  const facts = providerFactsOf(service, version, pattern);
  const { lock, methods = {} } = facts;
  const notReturned = [...(rules.compare.notReturned ?? []), ...(facts.notReturned ?? [])];
  const further = Object.values(methods).map(({ suffix, verb }) => [suffix, { verb }]);
  return {
    ...collection,
    ...(rules.deletion.method && { delete: rules.deletion.method }),
    facts,
    own: { ...Object.fromEntries(further), ...own },
    rules: { ...(lock && { lock }), ...rules, compare: { ...rules.compare, notReturned } },
  };
}

function patternsOf(path: string): Pick<Collection, 'base' | 'pattern' | 'parentPattern' | 'word'> {
  const base = /^\w+\/(?=projects\/)/.exec(path)?.[0] ?? '';
  const pattern = path.slice(base.length);
  const [, parentPattern = '', word = ''] =
    /^(?:(.*(?:\*|global))\/)?([^*]+)$/.exec(pattern.replace(/(\/\*)+$/, '')) ?? [];
  return { base, pattern, parentPattern, word };
}

/**
 * Whether Google names these resources and can't list them. Only the create's response has the name, so the log must
 * keep it.
 */
export function isFoundByFact({ create, get, list, api, type = '' }: Collection): boolean {
  const isNamedByGoogle = create !== undefined && create.carries === undefined;
  const answersName = ['name', 'id'].some((key) => key in (api.types[type] ?? {}));
  return isNamedByGoogle && answersName && get !== undefined && list === undefined;
}

/** Whether a resource's `name` is its bare id, and not its full name. */
export function hasIdAsName({ create }: Collection): boolean {
  return Object.entries(create?.carries ?? {}).some(([slot, sent]) => /(^|\.)name$/.test(slot) && sent === '{id}');
}

/** Whether a step may leave the name to Google, and find the resource by a list or by its fact. */
export function mayOmitName(collection: Collection): boolean {
  const { create, list, rules } = collection;
  if (create === undefined || list === undefined) return isFoundByFact(collection);
  return create.carries === undefined || create.mayOmitName === true || rules.naming.foundBy !== undefined;
}

/** The paths of a service's collections, in any version. */
export function collectionPaths(service: string): string[] {
  return versionsOf(service).flatMap((version) => Object.keys(tableOf(service, version).collections));
}

/** The kinds of a service, in any version: `pubsub.topics`. */
export function kindNames(service: string): string[] {
  return [...new Set(collectionPaths(service).map((path) => `${service}.${kindsOfPath(path)[0]}`))].sort();
}

/** The query parameters of all methods, with their notations. */
export const optionsOf = once(({ get, list, create, update, delete: remove, own = {}, rules }: Collection) => {
  const methods = [get, list, create, update, remove, ...Object.values(own)];
  const ofRules = rules.create.followUp === undefined ? [] : [[rules.create.followUp.option, 'b'] as const];
  return new Map([...methods.flatMap((method) => Object.entries(method?.options ?? {})), ...ofRules]);
});
