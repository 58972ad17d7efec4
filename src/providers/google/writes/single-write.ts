import { diagnostic } from '../../../core/diagnostics.ts';
import { diffFields } from '../../../core/diff.ts';
import type { Observation } from '../../../core/resource.ts';
import { isJsonObject, type Json, type JsonObject, textAt } from '../../../core/value.ts';
import { about } from '../../kit/linking.ts';
import type { WriteOperation, WriteResult } from '../../lifecycle-provider.ts';
import { kindOf } from '../actions.ts';
import type { ApiRequest, Writing } from '../define-resource.ts';
import { LOOKS_MS, looksWithin } from '../observing.ts';
import type { ApiFailure } from '../transport/client.ts';
import { backoff } from '../transport/retry.ts';
import { type Collision, decideAnew, isCollision, MAX_COLLISIONS, mayResend } from './collision.ts';
import { inPart, isWhole } from './in-part.ts';
import {
  bare,
  failed,
  freshReads,
  PROPAGATION_MS,
  pending,
  resume,
  type Sent,
  send,
  uncertain,
  waitToResend,
} from './writing.ts';

/** How many reads check whether an unanswered write took effect. */
const LOST_LOOKS = 3;
/** How often one create is sent at most. */
const MAX_CREATES = 6;

/** Folders, projects and billing links: one resource, its requests one after the other. */
export async function writeSingle(operation: WriteOperation, writing: Writing): Promise<WriteResult> {
  if (operation.change === 'delete' && operation.observation === null)
    return { kind: 'noop', id: null, resource: null };
  const resumed = await resumePending(operation, writing);
  if (resumed !== null) return resumed;
  return sendAll(operation, writing);
}

/** How far the requests of one step have got. */
interface Progress {
  operation: WriteOperation;
  queue: readonly ApiRequest[];
  /** The requests that succeeded. */
  readonly before: ApiRequest[];
  body: JsonObject | null;
  collisions: number;
}

/** Sends a change's requests in order. After a conflict, re-reads the resource and recomputes them. */
async function sendAll(operation: WriteOperation, writing: Writing): Promise<WriteResult> {
  const progress: Progress = { operation, queue: inSendingOrder(operation), before: [], body: null, collisions: 0 };
  for (;;) {
    const [request, ...rest] = progress.queue;
    if (request === undefined)
      return progress.before.length === 0
        ? unneeded(progress.operation)
        : done(progress.operation, progress.body, writing);
    const sent = await sendPatiently(progress.operation, withEtag(progress, request), writing);
    if (sent.kind === 'ok') {
      progress.before.push(request);
      progress.body = sent.body;
      progress.queue = rest;
      continue;
    }
    if (sent.kind === 'lost' && operation.change === 'create')
      return createAgain({ operation, request, writing, sent, until: boundOf(operation, writing) });
    const end = isCollision(progress.operation, request, sent)
      ? await lookAfterCollision(progress, request, sent, writing)
      : await conclude(progress.operation, request, sent, writing);
    if (end !== null)
      return isWhole(end, progress.before)
        ? end
        : inPart(end, operation, progress.before, await look(operation, writing, 1));
  }
}

/** Returns null after queueing new requests, else the step's result. */
async function lookAfterCollision(
  progress: Progress,
  request: ApiRequest,
  sent: Collision,
  writing: Writing,
): Promise<WriteResult | null> {
  await writing.timing.sleep(backoff(progress.collisions, writing.timing.random), writing.hooks.signal);
  const { operation } = progress;
  const seen = await look(operation, writing, 1);
  if (isAsDesired(operation, seen))
    return progress.before.length === 0 ? alreadySo(operation, seen) : doneAsRead(operation, seen);
  const decided = decideAnew(operation, seen, sent);
  if ('end' in decided) return decided.end;
  progress.collisions += 1;
  const goesOn = mayResend(request) && progress.collisions < MAX_COLLISIONS && !writing.hooks.signal.aborted;
  if (!goesOn) return failed(operation, sent.failure.diagnostic);
  progress.operation = decided.anew;
  progress.queue = inSendingOrder(decided.anew);
  return null;
}

function alreadySo(operation: WriteOperation, seen: Observation): WriteResult {
  return unneeded({ ...operation, observation: seen.kind === 'present' ? seen : operation.observation });
}

function unneeded({ observation }: WriteOperation): WriteResult {
  return { kind: 'noop', id: observation?.id ?? null, resource: observation?.resource ?? null };
}

/** A create whose answer was lost. */
interface LostCreate {
  readonly operation: WriteOperation;
  readonly request: ApiRequest;
  readonly writing: Writing;
  readonly sent: Extract<Sent, { kind: 'lost' }>;
  /** When to give up, by the clock of the run. */
  readonly until: number;
}

function boundOf({ poll, timeoutMs }: WriteOperation, { timing }: Writing): number {
  return timing.now() + Math.min(poll.maxWaitSecs * 1000, timeoutMs ?? Number.POSITIVE_INFINITY);
}

/**
 * Reads after a lost create, and resends it if the resource is absent. Project ids and sibling folder names are
 * unique, so this makes no duplicate.
 */
async function createAgain({ operation, request, writing, sent, until }: LostCreate): Promise<WriteResult> {
  const repeat = { ...operation, repeat: true };
  let lost = sent;
  for (let tries = 1; ; tries += 1) {
    const seen = await look(operation, writing, LOST_LOOKS);
    if (isAsDesired(operation, seen)) return doneAsRead(operation, seen);
    const isGone = !lost.accepted && (seen.kind === 'absent' || seen.kind === 'not_visible');
    if (!isGone || tries >= MAX_CREATES) return uncertain(operation, lost.why);
    await writing.timing.sleep(backoff(tries, writing.timing.random), writing.hooks.signal);
    if (writing.hooks.signal.aborted || writing.timing.now() >= until) return uncertain(operation, lost.why);
    const next = await sendPatiently(repeat, request, writing);
    if (next.kind === 'ok') return done(repeat, next.body, writing);
    // The first attempt may still have taken effect.
    if (next.kind === 'unsent') return uncertain(operation, lost.why);
    if (next.kind !== 'lost') return conclude(repeat, request, next, writing);
    lost = next;
  }
}

/** An undelete goes first. */
function inSendingOrder(operation: WriteOperation): readonly ApiRequest[] {
  const requests = kindOf(operation.declaration).requests(operation);
  const first = requests.filter((request) => request.path.endsWith(':undelete'));
  return [...first, ...requests.filter((request) => !first.includes(request))];
}

/** A PATCH carries the latest etag: from the read, or from the step's previous request. */
function withEtag({ operation, before, body }: Progress, request: ApiRequest): ApiRequest {
  const etag = before.length === 0 ? (operation.observation?.etag ?? null) : textAt(body ?? {}, 'etag') || null;
  return request.method === 'PATCH' && etag !== null && isJsonObject(request.body)
    ? { ...request, body: { ...request.body, etag } }
    : request;
}

/** Retries refusals that this run's own changes cause while they propagate. */
async function sendPatiently(operation: WriteOperation, request: ApiRequest, writing: Writing): Promise<Sent> {
  const passing = operation.freshDependencies ? (kindOf(operation.declaration).passesWhenFresh ?? []) : [];
  for (const delay of PROPAGATION_MS) {
    const sent = await send(writing, [operation], request);
    const passes = sent.kind === 'refused' && passing.some((code) => code === sent.failure.diagnostic.code);
    if (!passes || writing.hooks.signal.aborted) return sent;
    await waitToResend(writing, [operation], delay);
  }
  return send(writing, [operation], request);
}

/** Null if the write still has to be sent. */
async function resumePending(operation: WriteOperation, writing: Writing): Promise<WriteResult | null> {
  const name = operation.pendingOperation;
  if (name === null || name === '') return null;
  const sent = await resume(writing, [operation], 'crm', name);
  if (sent.kind === 'pending') return pending(operation, name, sent.why);
  if (sent.kind === 'refused') return handleRefusedWrite(operation, null, sent.failure, writing);
  const seen = await look(operation, writing, sent.kind === 'ok' ? LOST_LOOKS : 1);
  return isAsDesired(operation, seen) ? doneAsRead(operation, seen) : null;
}

async function conclude(
  operation: WriteOperation,
  request: ApiRequest,
  sent: Exclude<Sent, { kind: 'ok' }>,
  writing: Writing,
): Promise<WriteResult> {
  switch (sent.kind) {
    case 'unsent':
      return failed(operation, sent.why);
    case 'pending':
      return pending(operation, sent.operation, sent.why);
    case 'refused':
      return handleRefusedWrite(operation, request, sent.failure, writing);
    case 'lost': {
      const seen = await look(operation, writing, LOST_LOOKS);
      return isAsDesired(operation, seen) ? doneAsRead(operation, seen) : uncertain(operation, sent.why);
    }
  }
}

async function handleRefusedWrite(
  operation: WriteOperation,
  request: ApiRequest | null,
  failure: ApiFailure,
  writing: Writing,
): Promise<WriteResult> {
  const explained = await kindOf(operation.declaration).onRefused?.({
    operation,
    request,
    failure,
    reads: () => freshReads(writing, []),
    sleep: (ms) => writing.timing.sleep(ms, writing.hooks.signal),
  });
  if (explained !== undefined && explained !== null) return explained;
  const isGone = operation.change === 'delete' && (failure.status === 404 || failure.status === 403);
  if (isGone && isAsDesired(operation, await look(operation, writing, 1)))
    return { kind: 'noop', id: operation.observation?.id ?? null, resource: null };
  if (failure.canonical === 'ABORTED' && failure.status === 409 && operation.change !== 'create') {
    const why = diagnostic(
      'STALE',
      `The resource was changed by someone else since it was read: ${failure.diagnostic.detail}`,
      { hint: 'Plan again.' },
    );
    return { kind: 'stale', why: about(operation.declaration, why) };
  }
  return failed(operation, failure.diagnostic);
}

/** Reads the resource up to `looks` times, until it is as desired. */
async function look(operation: WriteOperation, writing: Writing, looks: number): Promise<Observation> {
  const { declaration, desired, observation } = operation;
  let seen: Observation = { kind: 'absent' };
  for (const delay of looksWithin(LOOKS_MS.slice(0, looks), operation.poll)) {
    await writing.timing.sleep(delay, writing.hooks.signal);
    const target = {
      declaration,
      desired,
      resourceId: observation?.id ?? null,
      pending: new Set<string>(),
      forDelete: false,
    };
    seen = await kindOf(operation.declaration).observe(target, freshReads(writing, []));
    if (isAsDesired(operation, seen)) break;
  }
  return seen;
}

function isAsDesired({ change, desired, declaration }: WriteOperation, seen: Observation): boolean {
  const isThere = seen.kind === 'present' && seen.state !== 'DELETE_REQUESTED';
  if (change === 'delete') return seen.kind === 'absent' || (seen.kind === 'present' && !isThere);
  return isThere && Object.keys(diffFields(desired, seen.actual, declaration.fields)).length === 0;
}

function doneAsRead(operation: WriteOperation, seen: Observation): WriteResult {
  const resource: Json = seen.kind === 'present' ? seen.resource : null;
  const id = seen.kind === 'present' ? seen.id : (operation.observation?.id ?? null);
  return { kind: 'done', id, resource, warnings: seen.kind === 'present' ? seen.warnings : [] };
}

/** Takes the resource from the answer, or reads it if the answer has none. */
async function done(operation: WriteOperation, body: JsonObject | null, writing: Writing): Promise<WriteResult> {
  const { answerProblem, answerWarnings } = kindOf(operation.declaration);
  if (body !== null && textAt(body, 'name') !== '') {
    const problem = answerProblem?.(operation, body) ?? null;
    if (problem !== null) return failed(operation, diagnostic('INVALID_RESPONSE', problem));
    const id = /^(folders|projects)\/\d+$/.test(textAt(body, 'name'))
      ? textAt(body, 'name')
      : (operation.observation?.id ?? null);
    return { kind: 'done', id, resource: bare(body), warnings: answerWarnings?.(operation, body) ?? [] };
  }
  const seen = await look(operation, writing, LOOKS_MS.length);
  const why = diagnostic('OUTCOME_UNKNOWN', 'The API said that it is done, but a read does not show it yet.');
  return isAsDesired(operation, seen) ? doneAsRead(operation, seen) : uncertain(operation, why);
}
