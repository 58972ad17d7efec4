import { setTimeout as pause } from 'node:timers/promises';
import { type DiagnosticError, failure } from '../core/diagnostics.ts';
import { baseUrlProblem } from '../core/urls.ts';
import { isJsonObject, type JsonObject } from '../core/value.ts';
import type { Answered, HttpClient, Unanswered } from '../http/client.ts';

interface ApiSettings {
  readonly name: string;
  readonly base: string;
  readonly token: string;
  readonly headers: Readonly<Record<string, string>>;
  /** What to do if the token is refused. */
  readonly accessHint: string;
}

type Result = Answered<Buffer> | Unanswered;

const PAGE_SIZE = 100;
const MOST_PAGES = 100;
const ATTEMPTS = 4;
const LONGEST_PAUSE_S = 60;
/** For answers that another run would get too. */
const REMEDIES: Readonly<Record<number, string>> = {
  301: 'the repository was renamed or moved: start a new job',
  410: "turn issues on in the repository's settings",
  422: 'the forge refused the request as invalid, or as one of too many: see its limits',
};

/** What the REST APIs of GitHub and GitLab have in common. Its errors never quote an answer, which could echo the token. */
export class ForgeApi {
  readonly #http: HttpClient;
  readonly #settings: ApiSettings;

  constructor(http: HttpClient, settings: ApiSettings) {
    const problem = baseUrlProblem(settings.base);
    if (problem !== null) throw failure('USAGE', `The address of ${settings.name}'s API can't be used: ${problem}.`);
    this.#http = http;
    this.#settings = settings;
  }

  async get(path: string): Promise<JsonObject> {
    const answer = jsonOrNull(await this.#send('GET', path, null));
    if (isJsonObject(answer)) return answer;
    throw this.#failed(`GET ${path}`, 'the answer is not a JSON object');
  }

  async list(path: string, filter: Readonly<Record<string, string>> = {}): Promise<readonly JsonObject[]> {
    const items: JsonObject[] = [];
    for (let page = 1; page <= MOST_PAGES; page++) {
      const query = new URLSearchParams({ ...filter, per_page: String(PAGE_SIZE), page: String(page) });
      const result = await this.#send('GET', `${path}?${query}`, null);
      const answer = jsonOrNull(result);
      if (!Array.isArray(answer)) throw this.#failed(`GET ${path}`, 'the answer is not a JSON list');
      items.push(...answer.filter(isJsonObject));
      // A short page need not be the last: GitLab drops hidden notes after it has cut the page.
      if (answer.length < PAGE_SIZE && !result.headers['x-next-page']) return items;
    }
    throw this.#failed(`GET ${path}`, `the list has more than ${MOST_PAGES} pages`);
  }

  async write(method: 'POST' | 'PUT' | 'PATCH', path: string, body: JsonObject): Promise<void> {
    await this.#send(method, path, JSON.stringify(body));
  }

  async #send(method: string, path: string, body: string | null): Promise<Answered<Buffer>> {
    const { name, base, token, accessHint } = this.#settings;
    const common = { authorization: `Bearer ${token}`, 'content-type': 'application/json', 'user-agent': 'infra' };
    const request = { url: new URL(base + path), method, headers: { ...common, ...this.#settings.headers }, body };
    let result = await this.#http.send(request);
    for (let attempt = 1; attempt < ATTEMPTS && mayRepeat(method, result); attempt++) {
      await pause(1000 * Math.min(retryAfter(result) ?? attempt, LONGEST_PAUSE_S));
      result = await this.#http.send(request);
    }
    const call = `${method} ${request.url.pathname}`;
    if (result.kind !== 'answered') throw this.#failed(call, result.trouble.text, result.trouble.hint);
    if (result.status < 300) return result;
    // Both forges answer 404 for what a token may not see.
    if ([401, 403, 404].includes(result.status) && !isRateLimit(result))
      throw failure('FORGE_REFUSED', `${name} answered ${call} with HTTP ${result.status}.`, accessHint);
    throw this.#failed(call, `HTTP ${result.status}`, REMEDIES[result.status]);
  }

  #failed(call: string, why: string, hint = 'run the job again'): DiagnosticError {
    return failure('FORGE_FAILED', `${call} to ${this.#settings.name} failed: ${why}.`, hint);
  }
}

/** A create that may have arrived is not repeated, because that could make a second comment. */
function mayRepeat(method: string, result: Result): boolean {
  const isHarmless = method !== 'POST' || result.kind === 'unsent';
  if (result.kind !== 'answered') return isHarmless && result.trouble.isPermanent !== true;
  return isRateLimit(result) || (isHarmless && result.status >= 500);
}

function isRateLimit({ status, headers }: Answered<Buffer>): boolean {
  return status === 429 || (status === 403 && ('retry-after' in headers || headers['x-ratelimit-remaining'] === '0'));
}

function retryAfter(result: Result): number | null {
  const seconds = result.kind === 'answered' ? Number(result.headers['retry-after']) : Number.NaN;
  return seconds >= 0 ? seconds : null;
}

function jsonOrNull({ body }: Answered<Buffer>): unknown {
  try {
    return JSON.parse(body.toString());
  } catch {
    return null;
  }
}
