import { type Code, type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { isJsonObject, type Json, type JsonObject, listOf, objectOf, textAt } from '../../../core/values/value.ts';
import { nameSegments, segment } from '../names.ts';
import type { ApiCall, ApiFailure, GoogleClient } from '../transport/client.ts';

export type ReadRequest = Pick<ApiCall, 'service' | 'method' | 'path' | 'query' | 'body' | 'hasFallback'>;

export type FailedRead = {
  readonly kind: 'failed';
  /** The status of a refusal about the resource. Null for any other failure, which can't mean "absent" or "empty". */
  readonly status: number | null;
  /** Google's refusal, whomever it concerns. */
  readonly refusal?: ApiFailure;
  readonly why: Diagnostic;
  /** A proxy, or a server that lacks the API, refused the read. That says nothing about the resource. */
  readonly isErrorPage?: true;
};

export const failedRead = (why: Diagnostic): FailedRead => ({ kind: 'failed', status: null, why });
export type Answer<T> = { readonly kind: 'ok'; readonly value: T } | FailedRead;
/** `unreachable` has the locations that a list of several left out, because Google could not reach them. */
export type ListAnswer = Answer<readonly JsonObject[]> & { readonly unreachable?: readonly string[] };

/**
 * The members of a response that infra relies on. A member with a pattern must be a matching string; the others may be
 * missing, as Google omits zeros.
 */
type Shape = Readonly<Record<string, RegExp | 'string' | 'boolean' | 'number' | 'list' | 'labels'>>;

export const NOT_EMPTY = /./s;
const ORGANIZATION: Shape = { name: /^organizations\/\d+$/, displayName: 'string' };
export const FOLDER: Shape = { name: /^folders\/\d+$/, parent: 'string', displayName: 'string', state: 'string' };
const PROJECT: Shape = { ...FOLDER, name: /^projects\/\d+$/, projectId: NOT_EMPTY, labels: 'labels' };
const ACCOUNT: Shape = { name: NOT_EMPTY, open: 'boolean', parent: 'string', masterBillingAccount: 'string' };
export const BILLING_INFO: Shape = { projectId: 'string', billingAccountName: 'string', billingEnabled: 'boolean' };

/** Each API has one of these names for the locations that are missing from a list. */
const UNREACHABLE = ['unreachable', 'unreachables', 'unreachableLocations', 'failedLocations', 'missingZones'];

interface ReadOptions {
  readonly signal?: AbortSignal | undefined;
  /** Lets `isBeingDeleted` send a request of its own. */
  readonly looksAtProjects?: boolean;
  readonly caller?: string | undefined;
  readonly callersProject?: string | null;
  /** Gets the name of each folder and project that a response has, by its id. */
  readonly seenPlaces?: Map<string, string>;
  /** Gets the numbers of the projects that responses have shown: under `projects/ID`, or for a bucket under `b/NAME`. */
  readonly projectNumbers?: Map<string, string>;
}

/**
 * The reads of one phase. Each request is sent once, however many steps ask for it. Only the containers, which all
 * kinds need, have methods here; a kind builds its own reads from `get`, `list` and `cached`.
 */
export class Reads {
  readonly #client: GoogleClient;
  readonly #options: ReadOptions;
  readonly #cache = new Map<string, unknown>();
  /** The folders and projects that lists have shown, by name. A project is also there under `projects/<id>`. */
  readonly #listed = new Map<string, JsonObject>();
  /** Ends when all the lists of folders and projects so far are in `#listed`. */
  #listing: Promise<unknown> = Promise.resolve();

  constructor(client: GoogleClient, options: ReadOptions = {}) {
    this.#client = client;
    this.#options = options;
  }

  /** The address of the service account that reads, if it is known. */
  get caller(): string | undefined {
    return this.#options.caller;
  }

  /** The quota project, or else the calling service account's. Null if the credential does not tell. */
  get callersProject(): string | null {
    return this.#options.callersProject ?? null;
  }

  get projectNumbers(): ReadonlyMap<string, string> {
    return this.#options.projectNumbers ?? new Map();
  }

  /** Runs `read` once for a key. Start the key with a word that no other caller uses. */
  cached<T>(key: string, read: () => T): T {
    return this.#cache.getOrInsertComputed(key, () => read()) as T;
  }

  isCached(key: string): boolean {
    return this.#cache.has(key);
  }

  /** The cache ignores `shape`, here and in `list`: all callers of one request must pass the same. */
  get(request: ReadRequest, shape: Shape = {}): Promise<Answer<JsonObject>> {
    return this.cached(JSON.stringify(request), async () => {
      const answer = await this.#send(request);
      const wrong = answer.kind === 'ok' ? invalidMember(answer.value, shape) : undefined;
      if (wrong === undefined) return answer;
      return badAnswer('INVALID_RESPONSE', `The response to ${request.path} is malformed: it has no valid "${wrong}".`);
    });
  }

  /** The items under `member` of all pages. `items.*.routers` joins the groups of an aggregated list. */
  list(request: ReadRequest, member: string, shape: Shape = {}): Promise<ListAnswer> {
    return this.cached(JSON.stringify([request, member]), async (): Promise<ListAnswer> => {
      const items: JsonObject[] = [];
      const unreachable = new Set<string>();
      for await (const page of this.pages(request, member, shape)) {
        if (page.kind === 'failed') return page;
        items.push(...page.value);
        for (const location of page.unreachable ?? []) unreachable.add(location);
      }
      return { kind: 'ok', value: items, ...(unreachable.size > 0 && { unreachable: [...unreachable] }) };
    });
  }

  /** Not cached. A page may be empty and still have a token. A failure is the last item. */
  async *pages(request: ReadRequest, member: string, shape: Shape): AsyncGenerator<ListAnswer> {
    const malformed = (how: string) => badAnswer('INVALID_RESPONSE', `The list of ${member} ${how}.`);
    const tokens = new Set<string>();
    for (let pageToken = ''; !tokens.has(pageToken);) {
      tokens.add(pageToken);
      const query = pageToken === '' ? { ...request.query } : { ...request.query, pageToken };
      const answer = await this.#send({ ...request, query });
      if (answer.kind === 'failed') return yield answer;
      const items = itemsAt(answer.value, member);
      if (!Array.isArray(items) || !items.every((item) => hasShape(item, shape)))
        return yield malformed('has malformed entries');
      const unreachable = UNREACHABLE.flatMap((key) => listOf(answer.value[key]).map(String));
      yield { kind: 'ok', value: items, ...(unreachable.length > 0 && { unreachable }) };
      pageToken = textAt(answer.value, 'nextPageToken');
      if (pageToken === '') return;
    }
    yield malformed('came with one page token twice');
  }

  organization(name: string): Promise<Answer<JsonObject>> {
    return this.get({ service: 'crm', method: 'GET', path: nameSegments(name) }, ORGANIZATION);
  }

  folder(name: string): Promise<Answer<JsonObject>> {
    return this.get({ service: 'crm', method: 'GET', path: nameSegments(name) }, FOLDER);
  }

  async project(id: string): Promise<Answer<JsonObject>> {
    const answer = await this.get({ service: 'crm', method: 'GET', path: `projects/${segment(id)}` }, PROJECT);
    if (answer.kind === 'failed' || /^\d+$/.test(id) || answer.value['projectId'] === id) return answer;
    return badAnswer('SCOPE_MISMATCH', `The project ${id} was asked for, and ${answer.value['projectId']} came back.`);
  }

  billingAccount(name: string): Promise<Answer<JsonObject>> {
    return this.get({ service: 'billing', method: 'GET', path: nameSegments(name) }, ACCOUNT);
  }

  billingInfo(project: string): Promise<Answer<JsonObject>> {
    const path = `projects/${segment(project)}/billingInfo`;
    return this.get({ service: 'billing', method: 'GET', path }, BILLING_INFO);
  }

  /** Direct children that are not deleted. */
  foldersIn(parent: string): Promise<ListAnswer> {
    return this.cached(`folders ${parent}`, () => this.#children(parent, folderList(parent), FOLDER));
  }

  /** Direct children, with those pending deletion. */
  projectsIn(parent: string): Promise<ListAnswer> {
    return this.cached(`projects ${parent}`, () => {
      const query = { parent, pageSize: '500', showDeleted: 'true' };
      return this.#children(parent, { service: 'crm', method: 'GET', path: 'projects', query }, PROJECT);
    });
  }

  /**
   * A folder or project as its parent's list has shown it, and else as its own read does. Google keeps those two lists
   * strongly consistent.
   */
  async container(name: string): Promise<Answer<JsonObject>> {
    await this.#listing;
    const listed = this.#listed.get(name);
    if (listed?.['parent']) return { kind: 'ok', value: listed };
    return name.startsWith('folders/') ? this.folder(name) : this.project(name.slice('projects/'.length));
  }

  /** Whether a project is known to be pending deletion. Google still lists its contents for a while. */
  isBeingDeleted(projectId: string): Promise<boolean> {
    return this.cached(`deleted ${projectId}`, async () => {
      await this.#listing;
      let project = this.#listed.get(`projects/${projectId}`);
      if (this.#options.looksAtProjects) project ??= valueOr(await this.project(projectId), {});
      return project?.['state'] === 'DELETE_REQUESTED';
    });
  }

  #children(parent: string, request: ReadRequest, shape: Shape): Promise<ListAnswer> {
    const children = this.#listChildren(parent, request, shape);
    const noted = children.then((answer) => {
      for (const child of valueOr(answer, [])) {
        this.#listed.set(textAt(child, 'name'), child);
        if ('projectId' in child) this.#listed.set(`projects/${child['projectId']}`, child);
      }
    });
    this.#listing = Promise.allSettled([this.#listing, noted]);
    return children;
  }

  async #listChildren(parent: string, request: ReadRequest, shape: Shape): Promise<ListAnswer> {
    const answer = await this.list(request, request.path, shape);
    const stranger = valueOr(answer, []).find((item) => (item['parent'] || parent) !== parent);
    if (stranger === undefined) return answer;
    const detail = `${stranger['name']} was listed below ${parent}, but its parent is "${stranger['parent']}".`;
    return badAnswer('SCOPE_MISMATCH', detail);
  }

  #notePlaces(body: JsonObject): void {
    for (const place of [body, body['folders'], body['projects']].flat().map(objectOf)) {
      const [id, name] = [textAt(place, 'name'), textAt(place, 'projectId') || textAt(place, 'displayName')];
      if (name !== '' && /^(?:folders|projects)\/\d+$/.test(id)) this.#options.seenPlaces?.set(id, name);
    }
  }

  /** Many APIs answer with the project's number where the request has its id. */
  #noteProjectNumbers({ path }: ReadRequest, body: JsonObject): void {
    const { projectNumbers } = this.#options;
    if (projectNumbers === undefined) return;
    const asked = /(?<=^|\/)(?:projects|b)\/[^/:]+/.exec(path)?.[0];
    for (const one of [body, body['projects'], body['services']].flat().map(objectOf)) {
      const number = /^projects\/(\d+)(?:\/|$)/.exec(textAt(one, 'name'))?.[1] ?? one['projectNumber'];
      const name = one['projectId'] ? `projects/${one['projectId']}` : asked;
      if (number && name) projectNumbers.set(name, String(number));
    }
  }

  async #send(request: ReadRequest): Promise<Answer<JsonObject>> {
    const result = await this.#client.call({ repeatability: 'read', signal: this.#options.signal, ...request });
    if (result.kind === 'ok' && request.service === 'crm') this.#notePlaces(result.body);
    if (result.kind === 'ok') this.#noteProjectNumbers(request, result.body);
    if (result.kind === 'ok') return { kind: 'ok', value: result.body };
    if (result.kind === 'lost' && result.isErrorPage)
      return { kind: 'failed', status: null, why: result.diagnostic, isErrorPage: true };
    if (result.kind !== 'refused') return failedRead(result.diagnostic);
    const { failure: refusal } = result;
    const status = refusal.concerns === 'resource' ? refusal.status : null;
    return { kind: 'failed', status, refusal, why: refusal.diagnostic };
  }
}

export function folderList(parent: string) {
  return { service: 'crm', method: 'GET', path: 'folders', query: { parent, pageSize: '300' } } as const;
}

export function isProject(resource: JsonObject, idOrNumber: string): boolean {
  return [textAt(resource, 'projectId'), textAt(resource, 'name').slice('projects/'.length)].includes(idOrNumber);
}

function itemsAt(page: JsonObject, path: string): Json {
  const [outer = '', inner] = path.split('.*.');
  if (inner === undefined) return page[outer] ?? [];
  return Object.values(objectOf(page[outer])).flatMap((group) => objectOf(group)[inner] ?? []);
}

function hasShape(resource: Json, shape: Shape): boolean {
  return isJsonObject(resource) && invalidMember(resource, shape) === undefined;
}

function invalidMember(resource: JsonObject, shape: Shape): string | undefined {
  return Object.keys(shape).find((key) => !hasType(resource[key], shape[key]));
}

function hasType(value: Json | undefined, type: Shape[string] | undefined): boolean {
  if (type instanceof RegExp) return typeof value === 'string' && type.test(value);
  if (value === undefined) return true;
  if (type === 'labels') return isJsonObject(value) && Object.values(value).every((text) => typeof text === 'string');
  return type === 'list' ? Array.isArray(value) : typeof value === type;
}

function badAnswer(code: Code, detail: string): FailedRead {
  return failedRead(diagnostic(code, detail, { retryable: false }));
}

/** Whether the API is off in the resource's own project, which therefore has none of its resources. */
export function isApiOff({ status, why }: FailedRead): boolean {
  return status !== null && why.code === 'API_DISABLED';
}

export function mapAnswer<T, U>(answer: Answer<T>, convert: (value: T) => U): Answer<U> {
  return answer.kind === 'ok' ? { kind: 'ok', value: convert(answer.value) } : answer;
}

export function valueOr<T>(answer: Answer<T>, fallback: NoInfer<T>): T {
  return answer.kind === 'ok' ? answer.value : fallback;
}
