import { setMaxListeners } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { sentence } from '../../../core/command-hints.ts';
import { causeOf, type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { isGoogleHost } from '../../../core/steps/service-short-names.ts';
import type { EndpointSpec } from '../../../core/steps/step.ts';
import { once } from '../../../core/values/value.ts';
import { INTERRUPTED, isTimeUp, type Limits } from '../../../http/client.ts';
import type { HttpProxy } from '../../../http/proxy.ts';
import { ConcurrencyLimit } from '../../kit/concurrency-limit.ts';
import type { TokenSource } from './auth.ts';
import { CallBudget } from './call-budget.ts';
import {
  type ApiCall,
  type ApiFailure,
  type ApiResult,
  apiAt,
  type GoogleClient,
  MOST_AT_ONCE,
  type Renew,
} from './client.ts';
import { callUrl, isCloud } from './endpoints.ts';
import { type JsonAnswer, Transport } from './exchange.ts';
import { type FailureSource, quotaOf } from './failure-details.ts';
import { decodeFailure, type FailureContext, failureOf, reconsidered } from './failures.ts';
import { ProjectNumbers } from './project-numbers.ts';
import { type Quota, quotaProjectOf, withQuotaOnDemand } from './quota-project.ts';
import { projectInDoubt } from './refusal-subject.ts';
import { type Attempt, isFolderQuota, isRateLimit, Retries, retryAfterMs } from './retry.ts';
import { Stall } from './stall-detection.ts';
import { Throttle } from './throttle.ts';
import { SYSTEM_TIMING, type Timing } from './timing.ts';

export interface GoogleClientOptions extends Quota {
  /** Base URL of each service with its version segment; calls of a service that is null are refused. */
  readonly endpoints: EndpointSpec;
  readonly credential: TokenSource;
  /** `infra/<version>`. */
  readonly userAgent: string;
  readonly proxy?: HttpProxy | null;
  readonly timing?: Timing;
  readonly limits?: Partial<Limits>;
  /** Requests in flight to all APIs together. By default only each API has a bound. */
  readonly concurrency?: number;
  /** The run sends no writes, so each API has the lower bound of reads. */
  readonly readOnly?: boolean;
  /** Ends every call that has no signal of its own. */
  readonly signal?: AbortSignal;
  /** Awaited before every attempt of a write. Throws DiagnosticError to keep it from being sent. */
  readonly fence?: (() => Promise<void>) | undefined;
  /**
   * Called before a long wait for a retry, once for the calls that wait together, and at a quota's first refusal.
   * `quota` names the rate limit that caused the wait. It is null after a fault.
   */
  readonly onWait?: (service: string, ms: number, quota: string | null) => void;
}

/** The limits that decide when, and how often, one call is sent. */
interface Pacing {
  readonly throttle: Throttle;
  readonly retries: Retries;
  readonly budget: CallBudget;
}

const MOST_READS_AT_ONCE = 32;
const REPORTED_WAIT_MS = 3000;

/** Authenticates and retries calls, and decodes refusals. Network and API failures are results, never exceptions. */
export function createGoogleClient(options: GoogleClientOptions): GoogleClient {
  const { credential, proxy = null, timing = SYSTEM_TIMING } = options;
  const concurrency = options.concurrency ?? (options.readOnly === true ? MOST_READS_AT_ONCE : MOST_AT_ONCE);
  const transport = new Transport({ connections: concurrency, ...options.limits }, proxy, () => credential.issued());
  const everyService = new ConcurrencyLimit(() => options.concurrency ?? Number.POSITIVE_INFINITY);
  const throttleOf = once((_quota: string) => new Throttle(concurrency, timing));
  const stallOf = once((_quota: string) => new Stall());
  const reportWait = waitReporter(options.onWait, timing);
  const numbers = new ProjectNumbers(send);
  const orRunsSignal = once((dropped: AbortSignal) =>
    options.signal ? AbortSignal.any([options.signal, dropped]) : dropped,
  );
  const sendAttempt = withQuotaOnDemand(options, sendOnce);
  let isInstant = false;
  let openCalls = 0;

  function sourceOf(call: ApiCall): FailureSource {
    return { service: call.service, call, quotaProject: quotaProjectOf(options, call), isPerson: credential.isPerson };
  }

  async function sendOnce(call: ApiCall, url: URL): Promise<{ attempt: Attempt; token: string }> {
    const result = await credential.token();
    if (result.kind === 'failed') return { attempt: { kind: 'withheld', why: result.why }, token: '' };
    const fenced = call.repeatability === 'read' ? undefined : await options.fence?.().catch(causeOf);
    if (fenced) return { attempt: { kind: 'withheld', why: fenced }, token: '' };
    const source = sourceOf(call);
    const exchange = await transport.send(call, url, headersOf(options, call, result.token));
    if (exchange.kind === 'answered') isInstant = exchange.headers['x-emulator-effects'] === 'instant';
    const context = { secrets: credential.issued(), ...source };
    return { attempt: exchange.kind === 'answered' ? readAnswer(exchange, context) : exchange, token: result.token };
  }

  function pacingOf(call: ApiCall): Pacing {
    const api = isFolderQuota(call) ? 'crm folders' : apiAt(call.service);
    const throttle = throttleOf(api);
    const stall = stallOf(`${api} ${call.repeatability === 'read' ? 'reads' : 'writes'}`);
    return {
      throttle,
      retries: new Retries(call, timing.random),
      budget: new CallBudget(call, { throttle, stall, timing }),
    };
  }

  /** Sends one attempt in a slot of the throttle. Null if the call was interrupted while it waited for the slot. */
  async function sendInSlot(call: ApiCall, url: URL, { throttle, retries, budget }: Pacing) {
    if (!(await throttle.enter(call.signal))) return null;
    try {
      await everyService.enter();
      const sentAt = timing.now();
      const { attempt, token } = await sendAttempt(call, url).finally(() => everyService.leave());
      const quota = attempt.kind === 'refused' && isOverQuota(attempt) ? quotaOf(attempt.failure) : null;
      const sent = { attempt, token, sentAt, quota, delayMs: retries.delayAfter(attempt) };
      budget.count(sent);
      const parked = parkedRead(call, sent.delayMs);
      // The throttle must hear of a rate limit before the next request gets the slot.
      return parked === null ? { sent, pauseMs: budget.takePause(sent) } : { sent, parked };
    } finally {
      throttle.leave();
    }
  }

  /** The next attempt, with the pause before its retry. Null if the call was interrupted or dropped. */
  async function nextAttempt(call: ApiCall, url: URL, pacing: Pacing) {
    const turn = await sendInSlot(call, url, pacing);
    if (turn === null) return null;
    if (turn.parked === undefined) return Object.assign({}, turn.sent, { pauseMs: turn.pauseMs });
    return (await isNeeded(turn.parked)) ? { ...turn.sent, pauseMs: pacing.budget.takePause(turn.sent) } : null;
  }

  /** The call with the request that its sender has built anew after a wait, or why it must not be sent. */
  function renewed(first: ApiCall, request: Awaited<ReturnType<Renew>>) {
    if ('code' in request) return request;
    const call: ApiCall = { ...first, ...request };
    const url = callUrl(call, options.endpoints, credential.reach);
    return url instanceof URL ? { call, url } : url;
  }

  async function sendWithRetries(first: ApiCall, firstUrl: URL): Promise<ApiResult> {
    let [call, url] = [first, firstUrl];
    const pacing = pacingOf(first);
    const { retries } = pacing;
    for (;;) {
      const sent = await nextAttempt(call, url, pacing);
      if (sent === null) return retries.result({ kind: 'unsent', trouble: INTERRUPTED });
      const { attempt, token, quota, pauseMs } = sent;
      if (pauseMs === null) return retries.result(attempt);
      const signedOut = await refreshIfRejected(credential, attempt, token);
      if (signedOut !== null) return retries.result(signedOut);
      retries.remember(attempt);
      reportWait(call.service, pauseMs, quota);
      await timing.sleep(pauseMs, call.signal);
      if (pauseMs === 0 || call.renew === undefined || call.signal?.aborted === true) continue;
      const next = renewed(first, await call.renew());
      if ('code' in next) return retries.result({ kind: 'withheld', why: next });
      ({ call, url } = next);
    }
  }

  async function send(call: ApiCall): Promise<ApiResult> {
    const signal = call.signal ?? (call.early === undefined ? options.signal : orRunsSignal(call.early.dropped));
    if (isTimeUp(signal)) {
      const detail = 'The time given by --timeout is over; nothing more was sent.';
      return { kind: 'unsent', diagnostic: diagnostic('TIMEOUT', detail, { retryable: true }) };
    }
    const url = callUrl(call, options.endpoints, credential.reach);
    if (!(url instanceof URL)) return { kind: 'unsent', diagnostic: url };
    // One signal serves a whole run, and every request listens to it.
    if (signal !== undefined) setMaxListeners(0, signal);
    return sendWithRetries({ ...call, signal }, url);
  }

  async function withConcern(call: ApiCall, failure: ApiFailure): Promise<ApiFailure> {
    const source = sourceOf(call);
    const id = projectInDoubt(failure, source);
    return id === null
      ? failure
      : reconsidered(failure, { ...source, projectNumber: await numbers.of(id, call.signal) });
  }

  return {
    call: async (call) => {
      openCalls += 1;
      const result = await send(call).finally(() => openCalls--);
      if (call.repeatability === 'read' && openCalls >= concurrency) await letWaitingCallsLeave();
      if (result.kind === 'ok') numbers.note(call, result.body);
      return result.kind === 'refused' ? { ...result, failure: await withConcern(call, result.failure) } : result;
    },
    isInstant: () => isInstant,
    shareOf: (api) => throttleOf(api).share,
    close: () => transport.close(),
  };
}

/** undici writes to a socket that has just become free two turns of the event loop later. */
const TURNS_TO_LEAVE = 3;

/**
 * Responses come in bursts, and each wakes steps that compare. If those ran first, the calls that wait for the free
 * connections would leave only afterwards, and a plan would never compute while it waits for the cloud.
 */
async function letWaitingCallsLeave(): Promise<void> {
  for (let turn = 0; turn < TURNS_TO_LEAVE; turn += 1) await nextTurn();
}

/**
 * Passes a long wait on to `onWait`, unless a reported wait for the same service and cause ends at about the same time
 * or later. One rate limit may refuse 50 writes, and a person needs only one line about it.
 */
function waitReporter(onWait: GoogleClientOptions['onWait'], timing: Timing) {
  const reportedUntil = new Map<string, number>();
  return (service: string, ms: number, quota: string | null): void => {
    const [key, now] = [`${service} ${quota !== null}`, timing.now()];
    const isFirstLimit = quota !== null && !reportedUntil.has(key);
    const unreportedMs = ms - Math.max(0, (reportedUntil.get(key) ?? now) - now);
    if (unreportedMs < REPORTED_WAIT_MS && !isFirstLimit) return;
    reportedUntil.set(key, now + ms);
    onWait?.(service, ms, quota);
  };
}

/**
 * A read made ahead waits with its retry until it is needed. So it neither uses up its retries early, nor slows its API
 * down. Null for any other call.
 */
function parkedRead({ early }: ApiCall, delayMs: number | null) {
  const wouldPause = delayMs !== null && delayMs > 0;
  return wouldPause && early?.isTaken() === false ? early : null;
}

/** Waits until a parked read is either taken or dropped. */
async function isNeeded({ decided, dropped }: NonNullable<ApiCall['early']>): Promise<boolean> {
  await decided;
  return !dropped.aborted;
}

function isOverQuota(attempt: Attempt): boolean {
  return attempt.kind === 'refused' && isRateLimit(attempt.failure);
}

function headersOf(options: GoogleClientOptions, call: ApiCall, token: string): Record<string, string> {
  const quotaProject = quotaProjectOf(options, call);
  return {
    accept: 'application/json',
    authorization: `Bearer ${token}`,
    'user-agent': options.userAgent,
    // An endpoint stands in for many hosts, and their paths overlap.
    ...(isGoogleHost(call.service) && !isCloud(options.endpoints) ? { 'x-forwarded-host': call.service } : {}),
    ...(call.body === undefined ? {} : { 'content-type': 'application/json; charset=utf-8' }),
    ...(call.media === undefined ? {} : { 'content-type': call.media.type }),
    ...(call.ifMatch === undefined ? {} : { 'if-match': call.ifMatch }),
    ...(quotaProject === null ? {} : { 'x-goog-user-project': quotaProject }),
  };
}

function readAnswer({ status, headers, body }: JsonAnswer, context: FailureContext): Attempt {
  if (status >= 200 && status < 300) {
    if (body !== null || status === 204) return { kind: 'ok', body: body ?? {} };
    const text = `HTTP ${status} whose body is not a JSON object (cut short, empty, or not from the API)`;
    return { kind: 'lost', trouble: { kind: 'garbled', text } };
  }
  if (status >= 300 && status < 400) {
    // Following the redirect would send the credential, and a body, elsewhere.
    const detail = `HTTP ${status}: the address returns a redirect, which is never followed.`;
    const why = diagnostic('INVALID_RESPONSE', detail, { retryable: false });
    return { kind: 'refused', failure: { ...failureOf(status, { message: 'a redirect' }, context), diagnostic: why } };
  }
  const [retryAfter] = [headers['retry-after']].flat();
  const withPause = { ...context, retryAfterMs: retryAfterMs(retryAfter, Date.now) };
  const decoded = decodeFailure(status, body, withPause);
  if (decoded === null && status < 500 && ![401, 408, 429].includes(status)) {
    // An error page from a proxy or a wrong host must not be read as "the resource does not exist".
    const text = `HTTP ${status} whose body is not a Google error: a proxy or another server responded`;
    return { kind: 'lost', trouble: { kind: 'error-page', text } };
  }
  const failure = decoded ?? failureOf(status, { message: 'the response is not a Google error' }, withPause);
  return { kind: 'refused', failure };
}

/** Gets a new token after a 401. If that fails, returns the attempt with the reason added. */
async function refreshIfRejected(credential: TokenSource, attempt: Attempt, token: string): Promise<Attempt | null> {
  if (attempt.kind !== 'refused' || attempt.failure.status !== 401 || isOverQuota(attempt)) return null;
  const refreshed = await credential.refresh(token);
  return refreshed.kind === 'failed' ? notRefreshed(attempt.failure, refreshed.why) : null;
}

function notRefreshed(failure: ApiFailure, why: Diagnostic): Attempt {
  const detail = sentence`${why.detail} ${failure.diagnostic.detail}`;
  return {
    kind: 'refused',
    failure: { ...failure, diagnostic: { ...failure.diagnostic, detail, hint: why.hint } },
  };
}
