import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { PollSpec } from '../../../core/step.ts';
import { isJsonObject, type JsonObject } from '../../../core/value.ts';
import type { ApiFailure, ApiResult, GoogleClient, GoogleService } from './client.ts';
import { isTimeUp } from './exchange.ts';
import { failureOfOperationError } from './failures.ts';
import { SYSTEM_TIMING, type Timing } from './timing.ts';

export type OperationResult =
  /**
   * The operation's response with its `@type`, or the resource if the API returned it directly. Null if there is
   * neither.
   */
  | { readonly kind: 'done'; readonly response: JsonObject | null }
  | { readonly kind: 'failed'; readonly failure: ApiFailure }
  /** Polling stopped early: it reached its limit, the run was interrupted, or the credential failed. */
  | { readonly kind: 'pending'; readonly name: string; readonly why: Diagnostic }
  /** The operation can't be polled. The caller has to read the resource. */
  | { readonly kind: 'unknown'; readonly name: string | null; readonly why: Diagnostic };

interface OperationHooks {
  readonly signal?: AbortSignal;
  /** Called when the operation starts (attempt 0), and for each poll. */
  onOperation?(name: string, attempt: number): void;
  readonly timing?: Timing;
  readonly read?: OperationReader | undefined;
}

/** Interprets an API's operations. The name of a running one is the path to poll. */
export type OperationReader = (service: GoogleService, body: JsonObject) => OperationState;

const FIRST_POLL_MS = 500;
const GROWTH = 1.5;
const JITTER = 0.2;
const LONGEST_INTERVAL_MS = 10_000;
/** One poll with its repetitions. */
const POLL_BUDGET_MS = 30_000;
/** An earlier run's operation counts as expired after this many 404s in a row. */
const GONE_AFTER = 3;

/**
 * Polls the operation that a write returned, unless it is done already. Server errors, rate limits and 404s are
 * retried until `poll` runs out of attempts or time.
 */
export async function awaitOperation(
  client: GoogleClient,
  service: GoogleService,
  operation: JsonObject,
  poll: PollSpec,
  hooks: OperationHooks = {},
): Promise<OperationResult> {
  const state = (hooks.read ?? readOperation)(service, operation);
  if (state.kind !== 'running') return state;
  hooks.onOperation?.(state.name, 0);
  return pollUntilDone(client, service, state.name, poll, hooks, Number.POSITIVE_INFINITY);
}

/** Resumes polling an earlier run's operation. Google forgets operations after hours; the result is then `unknown`. */
export async function resumeOperation(
  client: GoogleClient,
  service: GoogleService,
  name: string,
  poll: PollSpec,
  hooks: OperationHooks = {},
): Promise<OperationResult> {
  if (hooks.read === undefined && !OPERATION_NAME.test(name)) return { kind: 'unknown', name: null, why: noName() };
  if (isNoop(name)) return { kind: 'done', response: null };
  return pollUntilDone(client, service, name, poll, hooks, GONE_AFTER);
}

const OPERATION_NAME = /^operations\/[A-Za-z0-9][A-Za-z0-9._~-]{0,200}(\/[A-Za-z0-9][A-Za-z0-9._~-]{0,200})*$/;

/** Service Usage's name for "nothing had to change"; it can't be polled. */
function isNoop(name: string): boolean {
  return name.startsWith('operations/noop.');
}

type OperationState =
  | Exclude<OperationResult, { kind: 'pending' }>
  | { readonly kind: 'running'; readonly name: string };

function readOperation(service: GoogleService, body: JsonObject): OperationState {
  const { name, done, error, response } = body;
  if (isJsonObject(error) && Object.keys(error).length > 0) {
    return { kind: 'failed', failure: failureOfOperationError(service, error) };
  }
  const named = typeof name === 'string' && name.startsWith('operations/');
  if (done === true || (named && isNoop(name)))
    return { kind: 'done', response: isJsonObject(response) ? response : null };
  if (named && OPERATION_NAME.test(name)) return { kind: 'running', name };
  if (named || done !== undefined) return { kind: 'unknown', name: null, why: noName() };
  return { kind: 'done', response: Object.keys(body).length === 0 ? null : body };
}

function noName(): Diagnostic {
  return diagnostic('INVALID_RESPONSE', "The operation is not done and has no usable name, so it can't be waited for.");
}

async function pollUntilDone(
  client: GoogleClient,
  service: GoogleService,
  name: string,
  poll: PollSpec,
  hooks: OperationHooks,
  goneAfter: number,
): Promise<OperationResult> {
  const timing = hooks.timing ?? SYSTEM_TIMING;
  const deadline = timing.now() + poll.maxWaitSecs * 1000;
  let notFound = 0;
  for (let attempt = 1; attempt <= poll.maxAttempts; attempt += 1) {
    const left = deadline - timing.now();
    if (left <= 0) break;
    await timing.sleep(Math.min(left, intervalBefore(attempt, poll, timing)), hooks.signal);
    if (hooks.signal?.aborted === true) return interrupted(name, hooks.signal);
    hooks.onOperation?.(name, attempt);
    const answer = await ask(client, service, name, deadline - timing.now(), hooks.signal);
    const state = readAnswer(service, name, answer, hooks.read ?? readOperation);
    if (state.kind !== 'running') return state;
    notFound = answer.kind === 'refused' && answer.failure.status === 404 ? notFound + 1 : 0;
    if (notFound >= goneAfter) return gone(name);
  }
  return pending(
    name,
    `The operation ${name} is still running after ${poll.maxWaitSecs} s or ${poll.maxAttempts} polls; the next run picks it up.`,
  );
}

/** Milliseconds before the n-th poll: quick at first, then up to the interval, with jitter. */
function intervalBefore(attempt: number, poll: PollSpec, timing: Timing): number {
  const longest = Math.min(poll.intervalMs, LONGEST_INTERVAL_MS);
  const base = Math.min(longest, FIRST_POLL_MS * GROWTH ** (attempt - 1));
  return base * (1 - JITTER + 2 * JITTER * timing.random());
}

function ask(
  client: GoogleClient,
  service: GoogleService,
  name: string,
  leftMs: number,
  signal: AbortSignal | undefined,
): Promise<ApiResult> {
  const budgetMs = Math.max(0, Math.min(POLL_BUDGET_MS, leftMs));
  return client.call({
    service,
    method: 'GET',
    path: name,
    repeatability: 'read',
    budgetMs,
    ...(signal === undefined ? {} : { signal }),
  });
}

function readAnswer(
  service: GoogleService,
  name: string,
  answer: ApiResult,
  read: OperationReader,
): OperationState | Extract<OperationResult, { kind: 'pending' }> {
  switch (answer.kind) {
    case 'ok':
      return readPolled(read(service, answer.body), name, answer.body);
    case 'refused':
      if (passes(answer.failure)) return { kind: 'running', name };
      if (answer.failure.status === 401) return locked(name, answer.failure.diagnostic);
      return { kind: 'unknown', name, why: answer.failure.diagnostic };
    case 'lost':
    case 'unsent':
      if (answer.diagnostic.code === 'INTERRUPTED') return interrupted(name);
      if (answer.diagnostic.code === 'AUTHENTICATION') return locked(name, answer.diagnostic);
      return NEVER_SENDABLE.includes(answer.diagnostic.code)
        ? { kind: 'unknown', name, why: answer.diagnostic }
        : { kind: 'running', name };
  }
}

/** Failures to send that no retry can fix. */
const NEVER_SENDABLE: readonly string[] = ['ENDPOINT_NOT_ALLOWED', 'CREDENTIAL_MISDIRECTED', 'INVALID_VALUE'];

/** Keeps polling the original name, even if the answer has another. */
function readPolled(state: OperationState, name: string, body: JsonObject): OperationState {
  const empty = state.kind === 'done' && body['done'] !== true && state.response === null;
  return state.kind === 'running' || empty ? { kind: 'running', name } : state;
}

function passes(failure: ApiFailure): boolean {
  return failure.status >= 500 || [404, 408, 429].includes(failure.status) || failure.diagnostic.code === 'THROTTLED';
}

function interrupted(name: string, signal?: AbortSignal): Extract<OperationResult, { kind: 'pending' }> {
  const why = isTimeUp(signal) ? 'The time given by --timeout was over' : 'Interrupted';
  return pending(name, `${why} while waiting for the operation ${name}; it runs on, and the next run picks it up.`);
}

/** The credential stopped working while the operation ran. */
function locked(name: string, why: Diagnostic): Extract<OperationResult, { kind: 'pending' }> {
  return pending(
    name,
    `The operation ${name} was started and can't be polled: ${why.detail} The next run picks it up.`,
  );
}

function pending(name: string, detail: string): Extract<OperationResult, { kind: 'pending' }> {
  return { kind: 'pending', name, why: diagnostic('OPERATION_PENDING', detail, { operation: name }) };
}

function gone(name: string): OperationResult {
  const detail = `The operation ${name} is not known any more: Google forgets operations after some hours. Read the resource to see the result.`;
  return { kind: 'unknown', name, why: diagnostic('OUTCOME_UNKNOWN', detail, { operation: name }) };
}
