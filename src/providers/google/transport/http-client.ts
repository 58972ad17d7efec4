import { setMaxListeners } from 'node:events';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { baseUrlOf, isGoogleHost } from '../../../core/services.ts';
import type { EndpointSpec } from '../../../core/step.ts';
import { conclude, readExchange } from './answer.ts';
import type { TokenSource } from './auth.ts';
import type { ApiCall, ApiResult, GoogleClient } from './client.ts';
import { baseUrlProblem, callUrl, isCloud } from './endpoints.ts';
import { DEFAULT_LIMITS, INTERRUPTED, isTimeUp, type Limits, Transport } from './exchange.ts';
import type { HttpProxy } from './proxy.ts';
import { type Attempts, decide, isFolderQuota, NO_ATTEMPTS, refusalKind, type Try } from './retry.ts';
import { SYSTEM_TIMING, type Timing } from './timing.ts';
import { ConcurrencyLimit, TokenBucket } from './token-bucket.ts';
import { scrubber } from './vendor-text.ts';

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
  /** Requests of one service under way at once; default 32. */
  readonly concurrency?: number;
  /** Ends every call that has no signal of its own. */
  readonly signal?: AbortSignal;
  /** Called before a long wait for a retry. `limited`: a rate limit caused it. */
  readonly onWait?: (service: string, ms: number, limited: boolean) => void;
}

const DEFAULT_CONCURRENCY = 32;
const DEFAULT_BUDGET_MS = 120_000;

/** Requests that share a quota wait for one another. */
interface Lane {
  readonly bucket: TokenBucket;
  readonly room: ConcurrencyLimit;
}

interface ClientState {
  readonly options: GoogleClientOptions;
  readonly timing: Timing;
  readonly transport: Transport;
  lane(call: ApiCall): Lane;
}

/** Authenticates and retries calls, and decodes refusals. Network and API failures are results, never exceptions. */
export function createGoogleClient(options: GoogleClientOptions): GoogleClient {
  const timing = options.timing ?? SYSTEM_TIMING;
  const concurrency = options.concurrency ?? DEFAULT_CONCURRENCY;
  const transport = new Transport(
    { ...DEFAULT_LIMITS, connections: concurrency, ...options.limits },
    options.proxy ?? null,
  );
  const lanes = new Map<string, Lane>();
  const lane = (call: ApiCall): Lane => {
    const key = isFolderQuota(call) ? 'crm folders' : call.service;
    const known = lanes.get(key) ?? {
      bucket: new TokenBucket(timing),
      room: new ConcurrencyLimit(concurrency, timing),
    };
    lanes.set(key, known);
    return known;
  };
  const client: ClientState = { options, timing, transport, lane };
  return {
    call: async (given) => {
      const signal = given.signal ?? options.signal;
      const call = signal === undefined ? given : { ...given, signal };
      return isTimeUp(signal) ? nothingSent() : withoutInterrupt(await perform(client, call), signal);
    },
    close: () => transport.close(),
  };
}

function nothingSent(): ApiResult {
  const detail = 'The time given by --timeout is over; nothing more was sent.';
  return { kind: 'unsent', diagnostic: diagnostic('TIMEOUT', detail, { retryable: true }) };
}

/** Reports an abort by --timeout as a timeout, not as an interrupt. */
function withoutInterrupt(result: ApiResult, signal: AbortSignal | undefined): ApiResult {
  if (
    result.kind === 'ok' ||
    result.kind === 'refused' ||
    result.diagnostic.code !== 'INTERRUPTED' ||
    !isTimeUp(signal)
  )
    return result;
  const detail = 'The time given by --timeout was over before the answer came.';
  return { kind: result.kind, diagnostic: diagnostic('TIMEOUT', detail, { retryable: true }) };
}

const REPORTED_WAIT_MS = 3000;

interface Progress {
  attempts: Attempts;
  /** Milliseconds spent sending and backing off; waiting for a turn doesn't count. */
  spentMs: number;
  /** An earlier attempt that may have taken effect. */
  uncertain: Try | null;
  /** The token of the last try. */
  token: string;
}

async function perform(client: ClientState, call: ApiCall): Promise<ApiResult> {
  const target = targetOf(client.options, call);
  if (!(target instanceof URL)) return { kind: 'unsent', diagnostic: target };
  // One signal serves a whole run, and every request listens to it.
  if (call.signal !== undefined) setMaxListeners(0, call.signal);
  const progress: Progress = { attempts: NO_ATTEMPTS, spentMs: 0, uncertain: null, token: '' };
  for (;;) {
    const outcome = await tryOnce(client, call, target, progress);
    const decision = decide(call, progress.attempts, outcome, client.timing.random);
    if (decision.kind === 'final') return conclude(call, outcome, progress.uncertain);
    const budget = call.budgetMs ?? DEFAULT_BUDGET_MS;
    if (progress.spentMs + decision.delayMs > budget) return conclude(call, outcome, progress.uncertain);
    if (decision.refresh) {
      const token = await client.options.credential.refresh(progress.token);
      if (token.kind === 'failed') return conclude(call, withoutToken(outcome, token.why), progress.uncertain);
    }
    if (leavesOpen(call, outcome)) progress.uncertain = outcome;
    if (decision.limited) slowDown(client.lane(call), decision.delayMs);
    if (decision.delayMs >= REPORTED_WAIT_MS) client.options.onWait?.(call.service, decision.delayMs, decision.limited);
    await client.timing.sleep(decision.delayMs, call.signal);
    if (call.signal?.aborted === true)
      return conclude(call, { kind: 'unsent', trouble: INTERRUPTED }, progress.uncertain);
    progress.spentMs += decision.delayMs;
    progress.attempts = decision.next;
  }
}

/** Adds to a 401 why the token could not be refreshed. */
function withoutToken(outcome: Try, why: Diagnostic): Try {
  if (outcome.kind !== 'refused') return outcome;
  const { failure } = outcome;
  const detail = `${why.detail} ${failure.diagnostic.detail}`;
  return { ...outcome, failure: { ...failure, diagnostic: { ...failure.diagnostic, detail, hint: why.hint } } };
}

function leavesOpen(call: ApiCall, outcome: Try): boolean {
  if (call.repeatability === 'read') return false;
  return outcome.kind === 'lost' || (outcome.kind === 'refused' && outcome.failure.status >= 500);
}

function slowDown(lane: Lane, delayMs: number): void {
  lane.bucket.limited(delayMs);
  lane.room.limited();
}

/** The URL of the call, or the reason to refuse it. */
function targetOf(options: GoogleClientOptions, call: ApiCall): URL | Diagnostic {
  const base = baseUrlOf(options.endpoints, call.service);
  if (base === null) {
    return diagnostic(
      'ENDPOINT_NOT_ALLOWED',
      `The step's endpoint names no address for ${call.service}: calls to that service are refused, they never go to the real cloud instead.`,
    );
  }
  const problem = baseUrlProblem(base);
  if (problem !== null)
    return diagnostic('ENDPOINT_NOT_ALLOWED', `The address of ${call.service} can't be used: ${problem}.`);
  if (options.credential.reach === 'cloud' && !isCloud(options.endpoints)) {
    return diagnostic(
      'CREDENTIAL_MISDIRECTED',
      "A real credential goes to Google's API hosts only; another address is called with a bearer token given in the playbook.",
    );
  }
  return (
    callUrl(base, call) ??
    diagnostic(
      'INVALID_VALUE',
      "A part of the resource's name would lead the request to another address; nothing was sent.",
    )
  );
}

async function tryOnce(client: ClientState, call: ApiCall, url: URL, progress: Progress): Promise<Try> {
  const { room, bucket } = client.lane(call);
  if (!(await room.enter(call.signal))) return { kind: 'unsent', trouble: INTERRUPTED };
  try {
    await bucket.take(call.signal);
    const started = client.timing.now();
    const outcome = await sendOnce(client, call, url, progress);
    progress.spentMs += client.timing.now() - started;
    if (isAnswerWithinQuota(outcome)) {
      bucket.succeeded();
      room.succeeded();
    }
    return outcome;
  } finally {
    room.leave();
  }
}

function isAnswerWithinQuota(outcome: Try): boolean {
  return outcome.kind === 'ok' || (outcome.kind === 'refused' && refusalKind(outcome.failure) !== 'rate_limit');
}

async function sendOnce(client: ClientState, call: ApiCall, url: URL, progress: Progress): Promise<Try> {
  const { credential, quotaProject } = client.options;
  const result = await credential.token();
  if (result.kind === 'failed') return { kind: 'unusable', diagnostic: result.why };
  progress.token = result.token;
  const body = call.body === undefined ? null : JSON.stringify(call.body);
  const headers = headersOf(client.options, call, result.token);
  const exchange = await client.transport.send({ url, method: call.method, headers, body, signal: call.signal });
  const scrub = scrubber(() => credential.issued());
  return readExchange(exchange, { service: call.service, call, quotaProject, scrub }, credential.issued());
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
    ...(quotaProject === null || call.omitQuotaProject === true ? {} : { 'x-goog-user-project': quotaProject }),
  };
}
