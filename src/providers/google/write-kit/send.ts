import { backoff } from '../../../core/backoff.ts';
import type { Waiting } from '../../../core/poll-until.ts';
import type { PollSpec } from '../../../core/steps/step.ts';
import type { JsonObject } from '../../../core/values/value.ts';
import { whileIdle } from '../../kit/release-slot.ts';
import type { WriteOperation } from '../../write-records.ts';
import type { Writing } from '../definition/define-resource.ts';
import { isPolicyWrite } from '../iam/requests.ts';
import { Reads } from '../read-kit/cached-reads.ts';
import { LOOKS_MS, looksWithin } from '../read-kit/observations.ts';
import type { ApiCall, ApiFailure, ApiRequest, Repeatability } from '../transport/client.ts';
import { awaitOperation, type Polling, resumeOperation, type Sent, type Unfinished } from '../transport/operations.ts';
import type { Timing } from '../transport/timing.ts';
import { retryingReader } from './retry-budget.ts';

/** The steps that share a request. */
export type Batch = readonly WriteOperation[];

/** The delays before the reads that look for the effect of an update or of a lost write. */
export const SHORT_LOOKS_MS = LOOKS_MS.slice(0, 3);

export type SendOptions = Partial<Pick<ApiCall, 'repeatability' | 'renew'>> & Pick<Polling, 'read'>;

/** `sendOnce`, repeated while a recent change explains the refusal. A request that depends on a read needs `renew`. */
export async function send(writing: Writing, batch: Batch, request: ApiRequest, how: SendOptions = {}): Promise<Sent> {
  const sent = await sendOnce(writing, batch, request, how);
  if (sent.kind !== 'refused') return sent;
  if (!(await writing.retryBudget.outlasts(sent.failure, request))) return lastRefusal(writing, sent.failure);
  const renewed = (await how.renew?.()) ?? request;
  return 'code' in renewed ? { kind: 'unsent', why: renewed } : send(writing, batch, renewed, how);
}

/** The result of a refused request that is not sent again: the refusal, unless an interruption cut its retries short. */
export function lastRefusal({ retryBudget }: Writing, failure: ApiFailure): Unfinished {
  const why = retryBudget.interruptionOf(failure);
  return why === null ? { kind: 'refused', failure } : { kind: 'unsent', why };
}

/** Sends one request, and polls its operation within the steps' limits. */
export async function sendOnce(
  writing: Writing,
  batch: Batch,
  request: ApiRequest,
  how: SendOptions = {},
): Promise<Sent> {
  const { client, hooks, quotaProject } = writing;
  const { service, path, polledAt = service } = request;
  const fresh = batch.some((operation) => operation.freshDependencies);
  const budgets = batch.flatMap(({ timeoutMs }) => timeoutMs ?? []);
  const answer = await client.call({
    repeatability: how.repeatability ?? repeatabilityOf(request),
    omitQuotaProject: fresh && quotaProject !== null && new RegExp(`^projects/${quotaProject}([/:]|$)`).test(path),
    budgetMs: budgets.length === 0 ? undefined : Math.min(...budgets),
    signal: hooks.signal,
    renew: how.renew,
    ...request,
  });
  if (answer.kind === 'unsent') return { kind: 'unsent', why: answer.diagnostic };
  for (const { declaration } of batch) hooks.onRequest?.(declaration.address);
  if (answer.kind === 'refused') return answer;
  if (answer.kind === 'lost') return { kind: 'lost', accepted: false, why: answer.diagnostic };
  if (service === 'billing' || isPolicyWrite(path)) return answer;
  return awaitOperation(answer.body, pollingOf(writing, batch, polledAt, how.read));
}

/** Waits for an operation that is only a part of a response. */
export function awaitAnswered(
  writing: Writing,
  batch: Batch,
  service: string,
  operation: JsonObject,
  read: Polling['read'],
) {
  return awaitOperation(operation, pollingOf(writing, batch, service, read));
}

/** Goes on waiting for an operation of an earlier run. */
export function resume(writing: Writing, batch: Batch, service: string, name: string, read?: Polling['read']) {
  return resumeOperation(name, pollingOf(writing, batch, service, read));
}

/** Creates, moves and policy writes are never resent blindly. */
export function repeatabilityOf({ method, path }: ApiRequest): Repeatability {
  const isOnce = method === 'POST' && (path === 'folders' || path === 'projects' || path.endsWith(':move'));
  if (isOnce || isPolicyWrite(path)) return 'once';
  return path.includes('/services') ? 'idempotent' : 'decided';
}

export function longestWaitSecs({ poll, timeoutMs }: WriteOperation): number {
  return Math.min(poll.maxWaitSecs, (timeoutMs ?? Infinity) / 1000);
}

/** Takes the longest polling limits among the steps. */
function pollingOf(writing: Writing, batch: Batch, service: string, read: Polling['read']): Polling {
  const { hooks } = writing;
  // An API that was enabled just now may accept a write, and still refuse a poll.
  const client = retryingReader(writing.client, writing.retryBudget);
  const timing: Timing = {
    now: () => writing.timing.now(),
    random: writing.timing.random,
    sleep: (ms) => sleep(writing, ms),
  };
  const poll = {
    maxAttempts: Math.max(...batch.map((operation) => operation.poll.maxAttempts)),
    intervalMs: Math.min(...batch.map((operation) => operation.poll.intervalMs)),
    maxWaitSecs: Math.max(...batch.map(longestWaitSecs)),
    isPrompt: batch.every((operation) => operation.poll.isPrompt),
  };
  const onOperation = (name: string, attempt: number) => {
    for (const { declaration } of batch) hooks.onOperation(declaration.address, name, attempt);
  };
  return { client, service, poll, timing, signal: hooks.signal, onOperation, read };
}

/** Reads with an empty cache. */
export function freshReads({ client, hooks }: Writing): Reads {
  return new Reads(client, { signal: hooks.signal });
}

/** Reads with an empty cache, which wait while a recent change explains their refusal. */
export function retryingReads({ client, hooks, retryBudget }: Writing): Reads {
  return new Reads(retryingReader(client, retryBudget), { signal: hooks.signal });
}

/** The step holds no slot of `--parallelism` meanwhile. */
export function sleep({ timing, hooks }: Writing, ms: number): Promise<void> {
  return whileIdle(hooks, () => timing.sleep(ms, hooks.signal));
}

/** The waits between the reads after a write. `delays` has one for each read, and the first is 0. */
export function looks(writing: Writing, delays: readonly number[], poll: PollSpec): Waiting {
  return { pauses: looksWithin(delays, poll).slice(1), sleep: (ms) => sleep(writing, ms) };
}

export function backOff(writing: Writing, attempt: number): Promise<void> {
  return sleep(writing, backoff(attempt, writing.timing.random));
}
