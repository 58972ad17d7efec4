import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { isJsonObject, type Json, type JsonObject } from '../../../core/value.ts';
import { about } from '../../kit/linking.ts';
import type { WriteOperation, WriteResult } from '../../lifecycle-provider.ts';
import { openReads } from '../cached-reads.ts';
import type { ApiRequest, Writing } from '../define-resource.ts';
import { isPolicyWrite } from '../policy-requests.ts';
import type { Reads } from '../reads.ts';
import type { ApiCall, ApiFailure, ApiResult, Repeatability } from '../transport/client.ts';
import {
  awaitOperation,
  type OperationReader,
  type OperationResult,
  resumeOperation,
} from '../transport/operations.ts';

/** What became of one request and the operation it started. */
export type Sent =
  /** `body` is null if the operation finished without a response. */
  | { readonly kind: 'ok'; readonly body: JsonObject | null }
  | { readonly kind: 'refused'; readonly failure: ApiFailure }
  /**
   * Only a read can tell whether it took effect. `accepted`: the API started an operation, whose outcome is unknown.
   */
  | { readonly kind: 'lost'; readonly accepted: boolean; readonly why: Diagnostic }
  | { readonly kind: 'unsent'; readonly why: Diagnostic }
  | { readonly kind: 'pending'; readonly operation: string; readonly why: Diagnostic };

/** Reads with an empty cache. */
export function freshReads(writing: Writing, operations: readonly WriteOperation[]): Reads {
  const fresh = operations.some((operation) => operation.freshDependencies);
  return openReads(writing.client, { signal: writing.hooks.signal, ...(fresh ? { fresh } : {}) });
}

/** Sends one request for one or more steps, and polls its operation within the steps' limits. */
export async function send(
  writing: Writing,
  operations: readonly WriteOperation[],
  request: ApiRequest,
  overrides: Pick<ApiCall, 'fresh'> & { readonly repeatability?: Repeatability } = {},
  read?: OperationReader,
): Promise<Sent> {
  const answer = await writing.client.call({ ...callOf(writing, operations, request), ...overrides });
  if (answer.kind !== 'ok') return notSent(answer);
  const linked = /^projects\/(.+)\/billingInfo$/.exec(request.path)?.[1];
  if (linked !== undefined && answer.body['billingEnabled'] === true) writing.linkedProjects.add(linked);
  if (request.service === 'billing' || isPolicyWrite(request.path)) return { kind: 'ok', body: answer.body };
  return settled(
    await awaitOperation(writing.client, request.polledAt ?? request.service, answer.body, pollOf(operations), {
      ...hooksOf(writing, operations),
      read,
    }),
  );
}

/** Goes on waiting for an operation of an earlier run. */
export async function resume(
  writing: Writing,
  operations: readonly WriteOperation[],
  service: ApiRequest['service'],
  name: string,
  read?: OperationReader,
): Promise<Sent> {
  return settled(
    await resumeOperation(writing.client, service, name, pollOf(operations), { ...hooksOf(writing, operations), read }),
  );
}

function callOf(
  writing: Writing,
  operations: readonly WriteOperation[],
  { service, method, path, query, body }: ApiRequest,
): ApiCall {
  const fresh = operations.some((operation) => operation.freshDependencies);
  const budgets = operations.flatMap(({ timeoutMs }) => (timeoutMs === null ? [] : [timeoutMs]));
  const ownProject =
    fresh && writing.quotaProject !== null && new RegExp(`^projects/${writing.quotaProject}([/:]|$)`).test(path);
  return {
    service,
    method,
    path,
    repeatability: repeatabilityOf(method, path),
    signal: writing.hooks.signal,
    ...(query === undefined ? {} : { query }),
    ...(body === undefined ? {} : { body }),
    ...(fresh ? { fresh } : {}),
    ...(ownProject ? { omitQuotaProject: true } : {}),
    ...(budgets.length === 0 ? {} : { budgetMs: Math.min(...budgets) }),
  };
}

/** Creates, moves and policy writes are never resent blindly. */
export function repeatabilityOf(method: ApiCall['method'], path: string): Repeatability {
  const isOnce = method === 'POST' && (path === 'folders' || path === 'projects' || path.endsWith(':move'));
  if (isOnce || isPolicyWrite(path)) return 'once';
  return path.includes('/services') ? 'idempotent' : 'decided';
}

function notSent(answer: Exclude<ApiResult, { kind: 'ok' }>): Sent {
  if (answer.kind === 'refused') return answer;
  return answer.kind === 'lost'
    ? { kind: 'lost', accepted: false, why: answer.diagnostic }
    : { kind: 'unsent', why: answer.diagnostic };
}

function settled(result: OperationResult): Sent {
  switch (result.kind) {
    case 'done':
      return { kind: 'ok', body: result.response };
    case 'failed':
      return { kind: 'refused', failure: result.failure };
    case 'pending':
      return { kind: 'pending', operation: result.name, why: result.why };
    case 'unknown':
      return { kind: 'lost', accepted: true, why: result.why };
  }
}

/** The longest polling limits among the steps, each capped by its own timeout. */
function pollOf(operations: readonly WriteOperation[]) {
  const bounds = operations.map(({ poll, timeoutMs }) =>
    timeoutMs === null ? poll : { ...poll, maxWaitSecs: Math.min(poll.maxWaitSecs, timeoutMs / 1000) },
  );
  return {
    maxAttempts: Math.max(...bounds.map((poll) => poll.maxAttempts)),
    intervalMs: Math.min(...bounds.map((poll) => poll.intervalMs)),
    maxWaitSecs: Math.max(...bounds.map((poll) => poll.maxWaitSecs)),
  };
}

function hooksOf(writing: Writing, operations: readonly WriteOperation[]) {
  return {
    signal: writing.hooks.signal,
    timing: writing.timing,
    onOperation: (name: string, attempt: number) => {
      for (const { declaration } of operations) writing.hooks.onOperation(declaration.address, name, attempt);
    },
  };
}

export function failed(operation: WriteOperation, why: Diagnostic): WriteResult {
  return { kind: 'failed', why: about(operation.declaration, why) };
}

export function uncertain(operation: WriteOperation, why: Diagnostic): WriteResult {
  const unknown = why.code === 'OUTCOME_UNKNOWN' ? why : diagnostic('OUTCOME_UNKNOWN', why.detail, { hint: why.hint });
  return { kind: 'uncertain', why: about(operation.declaration, unknown) };
}

export function pending(operation: WriteOperation, name: string, why: Diagnostic): WriteResult {
  return { kind: 'pending', operation: name, why: about(operation.declaration, why) };
}

/** Removes the `@type` that an operation's response adds to a resource. */
export function bare(resource: Json): Json {
  if (!isJsonObject(resource)) return resource;
  const { '@type': _type, ...rest } = resource;
  return rest;
}

/** Waits for this run's changes to propagate: two minutes in all. */
export const PROPAGATION_MS: readonly number[] = [5_000, 10_000, 20_000, 30_000, 30_000, 25_000];

const ANNOUNCED_WAIT_MS = 3_000;

/** Waits before a refused write is sent again. A long wait gets a progress line, so that the run does not seem to hang. */
export function waitToResend(
  { hooks, timing }: Writing,
  refused: readonly WriteOperation[],
  ms: number,
): Promise<void> {
  const [first, ...others] = refused;
  if (first !== undefined && ms >= ANNOUNCED_WAIT_MS) {
    const steps = others.length === 0 ? 'this step' : `this step and ${others.length} more`;
    hooks.onProgress?.(
      first.declaration.address,
      `Google refused ${steps}; a recent change may need time. Trying again in ${Math.round(ms / 1000)} s`,
    );
  }
  return timing.sleep(ms, hooks.signal);
}
