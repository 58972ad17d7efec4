import { setMaxListeners } from 'node:events';
import { hinted, hintOf } from '../../../core/advice.ts';
import { causeOf, type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { isGoogleHost } from '../../../core/steps/services.ts';
import type { EndpointSpec } from '../../../core/steps/step.ts';
import { once } from '../../../core/values/value.ts';
import { INTERRUPTED, isTimeUp, type Limits } from '../../../http/client.ts';
import type { HttpProxy } from '../../../http/proxy.ts';
import type { TokenSource } from './auth.ts';
import type { ApiCall, ApiFailure, ApiResult, GoogleClient } from './client.ts';
import { callUrl, isCloud } from './endpoints.ts';
import { type JsonAnswer, Transport } from './exchange.ts';
import { decodeFailure, type FailureContext, failureOf } from './failures.ts';
import { type Attempt, isFolderQuota, isRateLimit, Retries, retryAfterMs } from './retry.ts';
import { SYSTEM_TIMING, type Timing } from './timing.ts';
import { ConcurrencyLimit, TokenBucket } from './token-bucket.ts';

export interface GoogleClientOptions {
  /** Base URL of each service with its version segment; calls of a service that is null are refused. */
  readonly endpoints: EndpointSpec;
  readonly credential: TokenSource;
  /** Sent as x-goog-user-project. */
  readonly quotaProject: string | null;
  /** `infra/<version>`. */
  readonly userAgent: string;
  readonly proxy?: HttpProxy | null;
  readonly timing?: Timing;
  readonly limits?: Partial<Limits>;
  /** Requests under way at once. Default: 32 for each service. */
  readonly concurrency?: number;
  /** Ends every call that has no signal of its own. */
  readonly signal?: AbortSignal;
  /** Awaited before every attempt of a write. Throws DiagnosticError to keep it from being sent. */
  readonly fence?: (() => Promise<void>) | undefined;
  /** Called before a long wait for a retry. `limited`: a rate limit caused it. */
  readonly onWait?: (service: string, ms: number, limited: boolean) => void;
}

/** The throttles of the requests that share a quota. */
interface Lane {
  readonly bucket: TokenBucket;
  readonly room: ConcurrencyLimit;
}

const DEFAULT_CONCURRENCY = 32;
const DEFAULT_BUDGET_MS = 120_000;
const REPORTED_WAIT_MS = 3000;

/** Authenticates and retries calls, and decodes refusals. Network and API failures are results, never exceptions. */
export function createGoogleClient(options: GoogleClientOptions): GoogleClient {
  const { credential, quotaProject, proxy = null, timing = SYSTEM_TIMING, concurrency = DEFAULT_CONCURRENCY } = options;
  const transport = new Transport({ connections: concurrency, ...options.limits }, proxy, () => credential.issued());
  const everyService = new ConcurrencyLimit(options.concurrency ?? Number.POSITIVE_INFINITY, timing);
  const laneOf = once(
    (_quota: string): Lane => ({ bucket: new TokenBucket(timing), room: new ConcurrencyLimit(concurrency, timing) }),
  );

  async function sendOnce(call: ApiCall, url: URL): Promise<{ attempt: Attempt; token: string }> {
    const result = await credential.token();
    if (result.kind === 'failed') return { attempt: { kind: 'withheld', why: result.why }, token: '' };
    const fenced = call.repeatability === 'read' ? undefined : await options.fence?.().catch(causeOf);
    if (fenced) return { attempt: { kind: 'withheld', why: fenced }, token: '' };
    const exchange = await transport.send(call, url, headersOf(options, call, result.token));
    const context = { service: call.service, call, quotaProject, secrets: credential.issued() };
    return { attempt: exchange.kind === 'answered' ? readAnswer(exchange, context) : exchange, token: result.token };
  }

  /** One attempt from inside the lane's room, which it leaves only if it throws. `tookMs` has no wait for a turn. */
  async function sendInTurn(call: ApiCall, url: URL, { bucket, room }: Lane) {
    await bucket.take(call.signal);
    await everyService.enter();
    const started = timing.now();
    const sending = sendOnce(call, url).finally(() => everyService.leave());
    const sent = await sending.catch((error: unknown) => {
      room.leave();
      throw error;
    });
    return { ...sent, tookMs: timing.now() - started };
  }

  async function sendWithRetries(first: ApiCall, firstUrl: URL): Promise<ApiResult> {
    let [call, url] = [first, firstUrl];
    const lane = laneOf(isFolderQuota(call) ? 'crm folders' : call.service);
    const retries = new Retries(call, timing.random);
    // Sending and backing off use the budget up; waiting for a turn doesn't.
    let budgetMs = call.budgetMs ?? DEFAULT_BUDGET_MS;
    while (await lane.room.enter(call.signal)) {
      const { attempt, token, tookMs } = await sendInTurn(call, url, lane);
      budgetMs -= tookMs;
      // No `await` from here to `slowDown`, or the next request would get past the limit.
      leaveLane(lane, attempt);
      const delayMs = retries.delayAfter(attempt);
      if (delayMs === null || delayMs > budgetMs) return retries.result(attempt);
      const isLimited = isOverQuota(attempt);
      if (isLimited) slowDown(lane, delayMs);
      const signedOut = await refreshIfRejected(credential, attempt, token);
      if (signedOut !== null) return retries.result(signedOut);
      retries.remember(attempt);
      if (delayMs >= REPORTED_WAIT_MS) options.onWait?.(call.service, delayMs, isLimited);
      await timing.sleep(delayMs, call.signal);
      budgetMs -= delayMs;
      if (delayMs === 0 || call.renew === undefined || call.signal?.aborted === true) continue;
      const request = await call.renew();
      if ('code' in request) return retries.result({ kind: 'withheld', why: request });
      call = { ...first, ...request };
      const renewedUrl = callUrl(call, options.endpoints, credential.reach);
      if (!(renewedUrl instanceof URL)) return retries.result({ kind: 'withheld', why: renewedUrl });
      url = renewedUrl;
    }
    return retries.result({ kind: 'unsent', trouble: INTERRUPTED });
  }

  return {
    call: async (call) => {
      const signal = call.signal ?? options.signal;
      if (isTimeUp(signal)) {
        const detail = 'The time given by --timeout is over; nothing more was sent.';
        return { kind: 'unsent', diagnostic: diagnostic('TIMEOUT', detail, { retryable: true }) };
      }
      const url = callUrl(call, options.endpoints, credential.reach);
      if (!(url instanceof URL)) return { kind: 'unsent', diagnostic: url };
      // One signal serves a whole run, and every request listens to it.
      if (signal !== undefined) setMaxListeners(0, signal);
      return sendWithRetries({ ...call, signal }, url);
    },
    close: () => transport.close(),
  };
}

function isOverQuota(attempt: Attempt): boolean {
  return attempt.kind === 'refused' && isRateLimit(attempt.failure);
}

/** An answer within the quota speeds the lane up. An attempt without an answer says nothing about the quota. */
function leaveLane({ bucket, room }: Lane, attempt: Attempt): void {
  const isAnswered = attempt.kind === 'ok' || attempt.kind === 'refused';
  if (isAnswered && !isOverQuota(attempt)) {
    bucket.succeeded();
    room.succeeded();
  }
  room.leave();
}

function slowDown({ bucket, room }: Lane, delayMs: number): void {
  bucket.limited(delayMs);
  room.limited();
}

function headersOf(options: GoogleClientOptions, call: ApiCall, token: string): Record<string, string> {
  const { quotaProject, userAgent } = options;
  return {
    accept: 'application/json',
    authorization: `Bearer ${token}`,
    'user-agent': userAgent,
    // An endpoint stands in for many hosts, and their paths overlap.
    ...(isGoogleHost(call.service) && !isCloud(options.endpoints) ? { 'x-forwarded-host': call.service } : {}),
    ...(call.body === undefined ? {} : { 'content-type': 'application/json; charset=utf-8' }),
    ...(call.media === undefined ? {} : { 'content-type': call.media.type }),
    ...(call.ifMatch === undefined ? {} : { 'if-match': call.ifMatch }),
    ...(quotaProject === null || call.omitQuotaProject === true ? {} : { 'x-goog-user-project': quotaProject }),
  };
}

function readAnswer({ status, headers, body }: JsonAnswer, context: FailureContext): Attempt {
  if (status >= 200 && status < 300) {
    if (body !== null || status === 204) return { kind: 'ok', body: body ?? {} };
    const text = `HTTP ${status} whose body is not a JSON object (cut short, empty, or not from the API)`;
    return { kind: 'lost', trouble: { kind: 'garbled', text } };
  }
  if (status >= 300 && status < 400) {
    // Following it would take the credential, and a body, elsewhere.
    const detail = `HTTP ${status}: the address answers with a redirect, which is never followed.`;
    const why = diagnostic('INVALID_RESPONSE', detail, { retryable: false });
    return { kind: 'refused', failure: { ...failureOf(status, { message: 'a redirect' }, context), diagnostic: why } };
  }
  const decoded = decodeFailure(status, body, context);
  if (decoded === null && status < 500 && ![401, 408, 429].includes(status)) {
    // An error page from a proxy or a wrong host must not be read as "the resource does not exist".
    const text = `HTTP ${status} whose body is not a Google error: a proxy or another server answered`;
    return { kind: 'lost', trouble: { kind: 'invalid', text } };
  }
  const failure = decoded ?? failureOf(status, { message: 'the answer is not a Google error' }, context);
  const [retryAfter] = [headers['retry-after']].flat();
  const retryDelayMs = Math.max(failure.retryDelayMs, retryAfterMs(retryAfter, Date.now));
  return { kind: 'refused', failure: { ...failure, retryDelayMs } };
}

/** Gets a new token after a 401. If that fails, returns the attempt with the reason added. */
async function refreshIfRejected(credential: TokenSource, attempt: Attempt, token: string): Promise<Attempt | null> {
  if (attempt.kind !== 'refused' || attempt.failure.status !== 401 || isOverQuota(attempt)) return null;
  const refreshed = await credential.refresh(token);
  return refreshed.kind === 'failed' ? notRefreshed(attempt.failure, refreshed.why) : null;
}

function notRefreshed(failure: ApiFailure, why: Diagnostic): Attempt {
  const detail = `${why.detail} ${failure.diagnostic.detail}`;
  return {
    kind: 'refused',
    failure: { ...failure, diagnostic: { ...failure.diagnostic, detail, ...hinted(hintOf(why)) } },
  };
}
