import { type DiagnosticError, failure } from '../core/diagnostics.ts';
import { baseUrlProblem } from '../core/text/urls.ts';
import { isJsonObject, type JsonObject, mapAt, objectOf, orNull } from '../core/values/value.ts';
import type { Answered, HttpClient, Unanswered } from '../http/client.ts';
import type { Clock } from './forge.ts';
import { rateLimitPause, reasonOf } from './refusals.ts';

interface ApiSettings {
  readonly name: string;
  readonly base: string;
  /** The address of the GraphQL API, if the job knows it. */
  readonly graphql: string | undefined;
  readonly token: string;
  readonly headers: Readonly<Record<string, string>>;
  /** The remedy if the token is refused. */
  readonly accessHint: string;
}

interface Call {
  readonly method: string;
  readonly url: string;
  readonly body?: JsonObject;
  /** A create that may have arrived is not repeated, because that could make a second comment. */
  readonly isCreate?: boolean;
}

type Filter = Readonly<Record<string, string>>;
type Result = Answered<Buffer> | Unanswered;

const PAGE_SIZE = 100;
const MOST_PAGES = 100;
const ATTEMPTS = 4;
/** For all pauses of one request. A runner is paid by the minute, and the job can be run again. */
const RETRY_BUDGET_S = 120;

/** The client for GitHub's and GitLab's REST APIs. Its errors never quote a response, which could echo the token. */
export class ForgeApi {
  readonly #http: HttpClient;
  readonly #clock: Clock;
  readonly #settings: ApiSettings;

  constructor(http: HttpClient, clock: Clock, settings: ApiSettings) {
    const problem = baseUrlProblem(settings.base) ?? (settings.graphql ? baseUrlProblem(settings.graphql) : null);
    if (problem !== null) throw failure('USAGE', `The address of ${settings.name}'s API can't be used: ${problem}.`);
    this.#http = http;
    this.#clock = clock;
    this.#settings = settings;
  }

  async get(path: string): Promise<JsonObject> {
    const answer = jsonOrNull(await this.#send({ method: 'GET', url: this.#settings.base + path }));
    if (isJsonObject(answer)) return answer;
    throw this.#failed(`GET ${path}`, 'the response is not a JSON object');
  }

  /** Null if it does not exist. */
  async find(path: string): Promise<JsonObject | null> {
    const answer = await this.#optional({ method: 'GET', url: this.#settings.base + path });
    return answer === null ? null : objectOf(answer);
  }

  async list(path: string, filter: Filter = {}): Promise<readonly JsonObject[]> {
    const items: JsonObject[] = [];
    for (let page = 1; page <= MOST_PAGES; page++) {
      const result = await this.#send(this.#pageCall(path, filter, page));
      const answer = jsonOrNull(result);
      if (!Array.isArray(answer)) throw this.#failed(`GET ${path}`, 'the response is not a JSON list');
      items.push(...answer.filter(isJsonObject));
      // A short page need not be the last: GitLab drops hidden notes after it has cut the page.
      if (answer.length < PAGE_SIZE && !result.headers['x-next-page']) return items;
    }
    throw this.#failed(`GET ${path}`, `the list has more than ${MOST_PAGES} pages`);
  }

  /** A list whose pages are objects, with the items under `key` and a `total_count`. */
  async listUnder(key: string, path: string): Promise<readonly JsonObject[]> {
    const items: JsonObject[] = [];
    for (let page = 1; page <= MOST_PAGES; page++) {
      const { [key]: listed, total_count: total } = objectOf(
        jsonOrNull(await this.#send(this.#pageCall(path, {}, page))),
      );
      const added = Array.isArray(listed) ? listed.filter(isJsonObject) : [];
      items.push(...added);
      if (typeof total === 'number' && items.length >= total) return items;
      if (added.length === 0) break;
    }
    throw this.#failed(`GET ${path}`, 'the response is not a whole list');
  }

  /** A list's first page, as further evidence: it is empty if the forge does not offer the list. */
  async glance(path: string, filter: Filter = {}): Promise<readonly JsonObject[]> {
    const answer = await this.#optional(this.#pageCall(path, filter, 1));
    return Array.isArray(answer) ? answer.filter(isJsonObject) : [];
  }

  /** The `data` of a GraphQL query. It is empty if the forge does not offer GraphQL, or does not know the query. */
  async query(query: string, variables: JsonObject): Promise<JsonObject> {
    const url = this.#settings.graphql;
    if (!url) return {};
    const answer = await this.#optional({ method: 'POST', url, body: { query, variables } });
    return objectOf(mapAt(objectOf(answer), 'data'));
  }

  async write(method: 'POST' | 'PUT' | 'PATCH', path: string, body: JsonObject): Promise<void> {
    await this.#send({ method, url: this.#settings.base + path, body, isCreate: method === 'POST' });
  }

  async delete(path: string): Promise<void> {
    await this.#optional({ method: 'DELETE', url: this.#settings.base + path });
  }

  #pageCall(path: string, filter: Filter, page: number): Call {
    const query = new URLSearchParams({ ...filter, per_page: String(PAGE_SIZE), page: String(page) });
    return { method: 'GET', url: `${this.#settings.base}${path}?${query}` };
  }

  async #send(call: Call): Promise<Answered<Buffer>> {
    return this.#accepted(call, await this.#exchange(call));
  }

  async #optional(call: Call): Promise<unknown> {
    const result = await this.#exchange(call);
    return result.kind === 'answered' && result.status === 404 ? null : jsonOrNull(this.#accepted(call, result));
  }

  async #exchange(call: Call): Promise<Result> {
    const { name, token } = this.#settings;
    const common = { authorization: `Bearer ${token}`, 'content-type': 'application/json', 'user-agent': 'infra' };
    const headers = { ...common, ...this.#settings.headers };
    const body = call.body === undefined ? null : JSON.stringify(call.body);
    let waited = 0;
    for (let attempt = 1; ; attempt++) {
      const result = await this.#http.send({ url: new URL(call.url), method: call.method, headers, body });
      const limit = result.kind === 'answered' ? rateLimitPause(result, this.#clock.now()) : null;
      // A forge may ban a client that comes back early, or as fast as before.
      const seconds = limit === null ? pauseAfterTrouble(call, result, attempt) : Math.max(limit, 2 * waited);
      if (seconds === null || attempt === ATTEMPTS || waited + seconds > RETRY_BUDGET_S) return result;
      await this.#clock.wait(
        seconds,
        limit === null ? `${name} gave no usable response` : `${name}'s rate limit is reached`,
      );
      waited += seconds;
    }
  }

  #accepted({ method, url }: Call, result: Result): Answered<Buffer> {
    const { name, accessHint } = this.#settings;
    const call = `${method} ${new URL(url).pathname}`;
    if (result.kind !== 'answered') throw this.#failed(call, result.trouble.text, result.trouble.hint);
    if (result.status < 300) return result;
    const answered = `${name} returned HTTP ${result.status} for ${call}`;
    const pause = rateLimitPause(result, this.#clock.now());
    if (pause !== null) {
      const hint = `run the job again in ${Math.max(1, Math.ceil(pause / 60))} min or later`;
      throw failure('FORGE_FAILED', `${answered}: its rate limit is reached.`, hint);
    }
    const reason = reasonOf(result);
    if (reason !== undefined) throw failure(reason.code, `${answered}: ${reason.why}.`, reason.hint);
    // Both forges return 404 for what a token may not see.
    if ([401, 403, 404].includes(result.status)) throw failure('FORGE_REFUSED', `${answered}.`, accessHint);
    throw this.#failed(call, `HTTP ${result.status}`);
  }

  #failed(call: string, why: string, hint = 'run the job again'): DiagnosticError {
    return failure('FORGE_FAILED', `${call} to ${this.#settings.name} failed: ${why}.`, hint);
  }
}

/** In seconds. Null if the request must not be repeated, or would get the same response. */
function pauseAfterTrouble({ isCreate }: Call, result: Result, attempt: number): number | null {
  if (isCreate && result.kind !== 'unsent') return null;
  if (result.kind !== 'answered') return result.trouble.isPermanent ? null : attempt;
  if (result.status < 500) return null;
  const named = Number(result.headers['retry-after']);
  return named >= 0 ? named : attempt;
}

function jsonOrNull({ body }: Answered<Buffer>): unknown {
  return orNull(() => JSON.parse(body.toString()));
}
