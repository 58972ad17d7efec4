import { diagnostic, shortList } from '../../../core/diagnostics.ts';
import { compareText } from '../../../core/graph.ts';
import { type JsonObject, once, textAt } from '../../../core/values/value.ts';
import { GENERIC_KINDS } from '../actions.ts';
import type { Asset } from '../definition/audit-names.ts';
import {
  type Finder,
  given,
  isApiUnusable,
  type Listed,
  type Listing,
  mapSome,
  NeededReadFailed,
  type Survey,
} from '../definition/listing.ts';
import type { ApiKind, Collection } from '../generic/model/collections.ts';
import { Resource } from '../generic/model/resource.ts';
import { withMembers } from '../generic/read/listed-members.ts';
import { isGone, listResources } from '../generic/read/observe.ts';
import { HIERARCHY, idOf } from '../names.ts';
import { type Answer, type FailedRead, isApiOff } from '../read-kit/cached-reads.ts';
import { enabledServices } from '../services/serviceusage/service.ts';
import { mainName } from '../tables/name-forms.ts';
import { idsIn, kindsOfPath } from '../tables/names.ts';
import { inAllLocations, type PlacedList, withoutAbsence } from './all-locations.ts';
import { builtInOrigin } from './creators.ts';
import { plainAsset } from './neighbouring-resources.ts';
import { isMadeWithoutApi, type RefusedList, refusedList } from './refused-lists.ts';

/** A live resource of a generic kind. */
export interface Found {
  readonly name: string;
  readonly body: JsonObject;
  /** The collection whose list returned the resource. */
  readonly list: Resource;
  /** The live parent; empty for a container. */
  readonly above: JsonObject;
  /** The project, folder or organisation that it belongs to. */
  readonly home: string;
}

export function assetOfFound({ name, body, list, above, home }: Found): Asset {
  return { ...plainAsset(list.collection.service, name, home, body), parent: above };
}

type Parent = Pick<Found, 'name' | 'home'> & Partial<Pick<Found, 'body'>>;

/**
 * A few APIs also work in projects that have not enabled them. So every project is asked, unless the scope has more
 * than this many.
 */
const ASK_ALL_UP_TO = 100;
const LOCATION = /\/(?:locations|regions|zones)\/\*$/;

const SKIPPED_APIS = 'the kinds of an API that is off in a project (--kind lists them there too)';

/** Finds the resources of generic kinds in a scope. A refused list becomes a warning, and its kind is not searched. */
export class GenericFinder implements Finder {
  readonly #survey: Survey;
  readonly #asksAll: boolean;
  readonly #refused: RefusedList[] = [];
  /** The kinds of which a resource may have been missed. */
  readonly #incomplete = new Set<string>();
  #hasSkippedApis = false;

  /** `isSelected` says that the user has named the kinds. */
  constructor(survey: Survey, isSelected: boolean) {
    this.#survey = survey;
    this.#asksAll = isSelected || survey.projectIds.length <= ASK_ALL_UP_TO;
  }

  readonly find = once(async (kind: string): Promise<readonly Found[]> => {
    const api = GENERIC_KINDS.named(kind)?.api;
    const lists = (api === undefined ? [] : listable(api)).map(async (collection) =>
      mapSome(await this.#parentsOf(collection), (parent) => this.#list(collection, parent)),
    );
    const byName = new Map((await Promise.all(lists)).flat(2).map((item) => [item.name, item]));
    const repeatsMain = ({ name, list }: Found) => {
      const main = mainName(list.collection.service, name);
      return main !== name && byName.has(main);
    };
    return [...byName.values()].filter((item) => !repeatsMain(item)).sort((a, b) => compareText(a.name, b.name));
  });

  get notSearched(): readonly string[] {
    return [...[...this.#incomplete].sort(compareText), ...(this.#hasSkippedApis ? [SKIPPED_APIS] : [])];
  }

  get refused(): readonly RefusedList[] {
    return this.#refused;
  }

  accept<T>(answer: Answer<T>, kind: string, place: string): T | null {
    if (answer.kind === 'ok') return answer.value;
    if (answer.status === 404 || (isApiOff(answer) && !isMadeWithoutApi(kind))) return null;
    if (!isRefused(answer)) return given(answer, `The ${kind} of ${place}`);
    this.#refuse(kind, place, answer);
    return null;
  }

  /** Lists a kind that has a listing of its own. If its API is off, only that kind is lost. */
  async run({ name, list }: Listing): Promise<Listed> {
    try {
      return await list(this.#survey, this);
    } catch (error) {
      if (!(error instanceof NeededReadFailed && isApiUnusable(error.read))) throw error;
      for (const place of this.#survey.containers) this.#refuse(name, place, error.read);
      return { resources: [], steps: [] };
    }
  }

  async findFor(dependant: string, kind: string): Promise<readonly Found[]> {
    const found = await this.find(kind);
    if (this.#incomplete.has(kind)) this.#incomplete.add(dependant);
    return found;
  }

  #refuse(kind: string, place: string, read: Pick<FailedRead, 'why' | 'refusal'>): void {
    this.#refused.push(refusedList(kind, place, read, this.#survey));
    this.#incomplete.add(kind);
  }

  async #parentsOf(collection: Collection): Promise<readonly Parent[]> {
    const { parentPattern, rules, list } = collection;
    if (rules.import.listedIn?.includes('customers/*')) return this.#customer(kindOf(collection));
    const own = parentPattern.replace(LOCATION, '').replace(/(^locations|\/locations)?\/global$/, '');
    const byQuery = ['project', 'projectId'].some((key) => list?.options?.[key]) ? ['projects/*'] : ['*/*'];
    const patterns = own === '' ? (rules.import.listedIn ?? byQuery) : [own];
    const parents = patterns.map(async (pattern) => {
      const candidates = await this.#candidates(collection, pattern);
      return candidates.filter(({ name }) => idsIn(name, pattern) !== null);
    });
    return (await Promise.all(parents)).flat();
  }

  async #candidates(inner: Collection, pattern: string): Promise<readonly Parent[]> {
    const { service } = inner;
    if (pattern === 'billingAccounts/*') return this.#billingAccounts(kindOf(inner));
    if (/^(\*|projects|folders|organizations)\/\*$/.test(pattern)) return this.containersFor(service);
    const kind = GENERIC_KINDS.named(`${service}.${kindsOfPath(pattern)[0]}`);
    if (kind !== null && listable(kind.api).length > 0) return this.findFor(kindOf(inner), kind.type);
    // Parents that have no list of their own are all asked at once, as `-`.
    const [, outer, word] = /^(.+)\/(\w+)\/\*$/.exec(pattern) ?? [];
    const above = outer === undefined ? [] : await this.#candidates(inner, outer);
    return above.map(({ name, home }) => ({ name: `${name}/${word}/-`, home }));
  }

  readonly containersFor = once(async (service: string): Promise<readonly Parent[]> => {
    const { containers, reads } = this.#survey;
    const asked = await mapSome(containers, async (name) => {
      const enabled = this.#asksAll || !name.startsWith('projects/') ? null : await enabledServices(idOf(name), reads);
      const isOff = enabled?.kind === 'ok' && !enabled.value.has(`${service}.googleapis.com`);
      this.#hasSkippedApis ||= isOff;
      return isOff ? [] : [{ name, home: name }];
    });
    return asked.flat();
  });

  async #billingAccounts(kind: string): Promise<readonly Parent[]> {
    const home = this.#survey.containers.find((name) => name.startsWith('organizations/'));
    if (home === undefined) return [];
    const request = { service: 'billing', method: 'GET', path: 'billingAccounts', query: { parent: home } } as const;
    const accounts = this.accept(withoutAbsence(await this.#survey.reads.list(request, 'billingAccounts')), kind, home);
    return (accounts ?? []).map((account) => ({ name: textAt(account, 'name'), home }));
  }

  /** The groups of an organisation belong to its Cloud Identity customer. */
  async #customer(kind: string): Promise<readonly Parent[]> {
    const home = this.#survey.containers.find((name) => name.startsWith('organizations/'));
    if (home === undefined) return [];
    const organization = this.accept(await this.#survey.reads.organization(home), kind, home);
    const id = textAt(organization ?? {}, 'directoryCustomerId');
    if (id === '') this.#incomplete.add(kind);
    return id === '' ? [] : [{ name: `customers/${id}`, home }];
  }

  #fullName(container: string): string {
    const project = this.#survey.projects.find(({ projectId }) => container === `projects/${projectId}`);
    return `${HIERARCHY}${project?.['name'] ?? container}`;
  }

  async #list(collection: Collection, { name: parent, home, body: above = {} }: Parent): Promise<readonly Found[]> {
    const list = listIn(collection, collection.rules.import.listedByFullName ? this.#fullName(parent) : parent);
    const { listOptions } = collection.rules.import;
    const asked = listOptions ? new Resource(collection, { ...list.desired, '@options': listOptions }) : list;
    const [kind, { reads }] = [kindOf(collection), this.#survey];
    const lists: readonly PlacedList[] = LOCATION.test(collection.parentPattern)
      ? await inAllLocations(asked, reads)
      : [{ answer: await listResources(asked, reads) }];
    if (await this.isUnused(collection.service, home, lists[0]?.answer)) return [];
    const items = lists.flatMap(({ answer, place = parent }) => {
      if (answer.kind === 'ok' && answer.unreachable?.length)
        this.#refuse(kind, place, {
          why: diagnostic('UNAVAILABLE', `Google could not reach ${shortList(answer.unreachable)}.`),
        });
      return this.accept(collection.parentPattern.includes('*') ? answer : withoutAbsence(answer), kind, place) ?? [];
    });
    const found = items
      .filter((body) => !isGone(body))
      .map((body) => ({ name: list.nameOf(body), body, list, above, home }));
    return collection.members === undefined
      ? withDistinctNames(found)
      : mapSome(found, (one) => this.#withMembers(one));
  }

  /** Whether the caller's project lacks an API that the searched project lacks too. Enabling it would show nothing. */
  async isUnused(service: string, home: string, answer: Answer<unknown> | undefined): Promise<boolean> {
    const [api, { reads }] = [`${service}.googleapis.com`, this.#survey];
    const isLacking = answer?.kind === 'failed' && isApiUnusable(answer) && !isApiOff(answer);
    if (!isLacking || reads.callersProject === null || isMadeWithoutApi(api) || !home.startsWith('projects/'))
      return false;
    const enabled = await enabledServices(idOf(home), reads);
    return enabled.kind === 'ok' && !enabled.value.has(api);
  }

  /** If their list is refused, the resource stays without its members, and a warning says so. */
  async #withMembers(found: Found): Promise<Found> {
    const { collection } = found.list;
    if (builtInOrigin(assetOfFound(found)) !== null) return found;
    const answer = await withMembers(new Resource(collection, { name: found.name }), found, this.#survey.reads);
    return { ...found, ...this.accept(answer, `${kindOf(collection)} members`, found.name) };
  }
}

/** Of several resources with one name, each gets its `qualifiedBy` into its name. */
function withDistinctNames(all: readonly Found[]): readonly Found[] {
  const key = all[0]?.list.rules.naming.qualifiedBy;
  if (key === undefined) return all;
  const byName = Map.groupBy(all, ({ name }) => name);
  const isShared = ({ name, body }: Found) => byName.get(name)?.length !== 1 && textAt(body, key) !== '';
  return all.map((one) => (isShared(one) ? { ...one, name: `${one.name}@${one.body[key]}` } : one));
}

function kindOf({ service, kind }: Collection): string {
  return `${service}.${kind}`;
}

/** Unlike an outage or a damaged response, a refusal would recur, so the listing goes on without that kind. */
export function isRefused({ refusal, why, isErrorPage }: FailedRead): boolean {
  const status = why.code === 'THROTTLED' ? null : refusal?.status;
  return isErrorPage || [400, 403, 404, 405, 412, 501].includes(status ?? 0) || why.code === 'ENDPOINT_NOT_ALLOWED';
}

/** A kind's collections in the newest API version that lists them without a location, else in the newest one. */
export function listable(api: ApiKind): readonly Collection[] {
  const own = api.collections().filter((collection) => kindOf(collection) === api.name);
  const all = own.filter(({ list, type }) => list !== undefined && type !== undefined);
  const version = (all.find(({ pattern }) => !pattern.includes('/locations/')) ?? all[0])?.version;
  return all.filter((collection) => collection.version === version);
}

export function listIn(collection: Collection, parent: string): Resource {
  const { parentPattern, list } = collection;
  const location =
    LOCATION.exec(parentPattern)?.[0].replace('*', '-') ?? /\/locations\/global$/.exec(parentPattern)?.[0] ?? '';
  if (parentPattern.includes('*')) return new Resource(collection, { parent: parent + location });
  const option = ['project', 'projectId', 'parentId'].find((key) => list?.options?.[key]);
  if (option === undefined) return new Resource(collection, { parent });
  return new Resource(collection, { '@options': { [option]: option === 'parentId' ? parent : idOf(parent) } });
}
