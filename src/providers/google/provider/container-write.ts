import { staleBecause } from '../../../core/changes/changed-since-plan.ts';
import { managedFields } from '../../../core/changes/diff.ts';
import { type Diagnostic, detailText, diagnostic } from '../../../core/diagnostics.ts';
import { pollUntil } from '../../../core/poll-until.ts';
import type { Observation } from '../../../core/steps/action-spec.ts';
import {
  display,
  isJsonObject,
  type Json,
  type JsonObject,
  mapMembers,
  omit,
  textAt,
} from '../../../core/values/value.ts';
import type { WriteOperation, WriteResult } from '../../write-records.ts';
import { kindOf } from '../actions.ts';
import type { Writing } from '../definition/define-resource.ts';
import { creationTimeIn, mayBeOfLostCreate } from '../read-kit/creation-time.ts';
import { LOOKS_MS } from '../read-kit/observations.ts';
import type { ApiFailure, ApiRequest } from '../transport/client.ts';
import type { Sent, Unfinished } from '../transport/operations.ts';
import { isCollision } from '../transport/retry.ts';
import { whyNotToSend } from '../write-kit/rereading.ts';
import { done, failed, noop, notSent, partlyDone, stale, uncertain, unfinished } from '../write-kit/results.ts';
import { backOff, freshReads, looks, repeatabilityOf, resume, SHORT_LOOKS_MS, send } from '../write-kit/send.ts';

/** Attempts at a create whose responses get lost. */
const MAX_CREATES = 6;
/** Attempts at a resource that others keep changing. */
const MAX_COLLISIONS = 6;

/** Writes a folder, a project or a billing link: one resource, its requests one after the other. */
export class SingleWrite {
  readonly #writing: Writing;
  /** After a conflict, this carries the newer observation. */
  #operation: WriteOperation;
  readonly #succeeded: ApiRequest[] = [];
  /** Google's response to the last request that succeeded. */
  #answer: JsonObject | null = null;
  #etag: string | null;
  #collisions = 0;
  /** Set once a create of this write has got no response: the time at which the write began. */
  #lostSince: number | null = null;
  readonly #startedAt = Date.now();

  constructor(operation: WriteOperation, writing: Writing) {
    this.#operation = operation;
    this.#writing = writing;
    this.#etag = operation.observation?.etag ?? null;
  }

  async apply(): Promise<WriteResult> {
    const planned = this.#operation;
    if (planned.change === 'delete' && planned.observation === null) return noop();
    const result = (await this.#resume()) ?? (await this.#sendAll());
    if (result === null) return this.#confirm();
    if (result.kind === 'done' && this.#hasOnlyFound(planned, result.resource)) return noop(result);
    if (this.#succeeded.length === 0 || !('why' in result)) return result;
    const reached = reachedFields(planned, await this.#read());
    const hint = reached === null ? undefined : 'Confirm the same plan again to do the rest.';
    return partlyDone(result, this.#succeeded, reached, hint);
  }

  /**
   * Whether a create has found a resource that is too old or too new to come from its own request without a response.
   */
  #hasOnlyFound(planned: WriteOperation, resource: Json): boolean {
    const isUnanswered = planned.change === 'create' && this.#succeeded.length === 0 && !planned.pendingOperation;
    const createdAt = creationTimeIn(resource);
    return isUnanswered && createdAt !== undefined && !mayBeOfLostCreate(planned, createdAt, this.#lostSince);
  }

  /** Waits for an earlier run's operation. Null if the write still has to be sent. */
  async #resume(): Promise<WriteResult | null> {
    const name = this.#operation.pendingOperation;
    if (!name) return null;
    const sent = await resume(this.#writing, [this.#operation], 'crm', name);
    if (sent.kind === 'pending' || sent.kind === 'refused') return this.#conclude(null, sent);
    const seen = await this.#read(sent.kind === 'ok' ? SHORT_LOOKS_MS : [0]);
    return this.#doneIfShown(seen) ?? this.#goOnFrom(seen);
  }

  /** Sends the kind's requests, an undelete first. Null if Google carried them all out. */
  async #sendAll(): Promise<WriteResult | null> {
    const { declaration, change, observation } = this.#operation;
    const rank = ({ path }: ApiRequest) => Number(!path.endsWith(':undelete'));
    const requests = kindOf(declaration).requests(this.#operation);
    for (const [index, request] of requests.toSorted((a, b) => rank(a) - rank(b)).entries()) {
      // Time has passed during the previous request's operation, and a move has no etag, so check the resource again.
      const whyNot = index === 0 ? null : this.#whyNotToSend(await this.#read());
      if (whyNot !== null) return notSent(this.#operation, whyNot);
      const sent = await this.#send(this.#withEtag(request));
      if (sent.kind === 'lost' && change === 'create') return this.#createAgain(request, sent);
      const mayResend = repeatabilityOf(request) !== 'once';
      if (sent.kind === 'refused' && isCollision(sent.failure) && (change !== 'create' || mayResend))
        return (await this.#afterCollision(sent.failure, mayResend)) ?? this.#sendAll();
      if (sent.kind !== 'ok') return this.#conclude(request, sent);
    }
    return this.#succeeded.length === 0 ? noop(observation) : null;
  }

  /** A PATCH carries the latest etag: from the read, or from the response to the previous request. */
  #withEtag(request: ApiRequest): ApiRequest {
    if (request.method !== 'PATCH' || !isJsonObject(request.body)) return request;
    return this.#etag ? { ...request, body: { ...request.body, etag: this.#etag } } : request;
  }

  async #send(request: ApiRequest): Promise<Sent> {
    // Google itself refuses a second create of a project or folder.
    const isGuarded = this.#operation.change === 'create' && repeatabilityOf(request) === 'once';
    const renew = isGuarded ? undefined : async () => this.#whyNotToSend(await this.#read()) ?? request;
    const sent = await send(this.#writing, [this.#operation], request, { renew });
    if (sent.kind === 'ok') {
      this.#succeeded.push(request);
      this.#answer = sent.body;
      this.#etag = textAt(sent.body ?? {}, 'etag');
    }
    return sent;
  }

  /** Reads again after a conflict. Null if the plan still holds, so that the requests can be built anew. */
  async #afterCollision(failure: ApiFailure, mayResend: boolean): Promise<WriteResult | null> {
    const operation = this.#operation;
    await backOff(this.#writing, this.#collisions);
    const seen = await this.#read();
    if (isAsDesired(operation, seen))
      return this.#succeeded.length === 0
        ? noop(seen.kind === 'present' ? seen : operation.observation)
        : this.#doneIfShown(seen);
    if (seen.kind === 'unreadable') return failed(operation, seen.why);
    const ended = this.#goOnFrom(seen);
    if (ended !== null) return ended;
    this.#collisions += 1;
    const isOver = !mayResend || this.#collisions >= MAX_COLLISIONS || this.#writing.hooks.signal.aborted;
    return isOver ? failed(operation, failure.diagnostic) : null;
  }

  /** Null if the read is within the plan. The next requests then take their etag and other people's labels from it. */
  #goOnFrom(seen: Observation): WriteResult | null {
    const whyNot = this.#whyNotToSend(seen);
    if (whyNot !== null) return notSent(this.#operation, whyNot);
    if (seen.kind === 'present') [this.#operation, this.#etag] = [{ ...this.#operation, observation: seen }, seen.etag];
    return null;
  }

  /** Repeating a request whose work is done does no harm. A delete also needs the etag that the plan read. */
  #whyNotToSend(seen: Observation): Diagnostic | null {
    const { change, observation } = this.#operation;
    if (isAsDesired(this.#operation, seen)) return null;
    const isEdited = change === 'delete' && seen.kind === 'present' && seen.etag !== observation?.etag;
    return whyNotToSend(this.#operation, seen) ?? (isEdited ? staleBecause({ words: 'its etag changed' }) : null);
  }

  /**
   * Reads after a lost create, and resends it if the resource is absent. Project ids and sibling folder names are
   * unique, so this makes no duplicate. Null if Google carried a resent create out.
   */
  async #createAgain(request: ApiRequest, first: Sent): Promise<WriteResult | null> {
    const { timing, hooks } = this.#writing;
    const { poll, timeoutMs } = this.#operation;
    const deadline = timing.now() + Math.min(poll.maxWaitSecs * 1000, timeoutMs ?? Number.POSITIVE_INFINITY);
    this.#operation = { ...this.#operation, repeat: true };
    this.#lostSince = this.#startedAt;
    let sent = first;
    for (let tries = 1; sent.kind === 'lost'; tries += 1) {
      const unknown = uncertain(this.#operation, sent.why);
      const seen = await this.#read(SHORT_LOOKS_MS);
      const isAbsent = !sent.accepted && (seen.kind === 'absent' || seen.kind === 'not_visible');
      if (!isAbsent || tries >= MAX_CREATES) return this.#doneIfShown(seen) ?? unknown;
      await backOff(this.#writing, tries);
      if (hooks.signal.aborted || timing.now() >= deadline) return unknown;
      sent = await this.#send(request);
      // The first attempt may still have taken effect.
      if (sent.kind === 'unsent') return unknown;
    }
    return sent.kind === 'ok' ? null : this.#conclude(request, sent);
  }

  async #conclude(request: ApiRequest | null, sent: Unfinished): Promise<WriteResult> {
    const operation = this.#operation;
    if (sent.kind === 'lost') return this.#doneIfShown(await this.#read(SHORT_LOOKS_MS)) ?? unfinished(operation, sent);
    if (sent.kind !== 'refused') return unfinished(operation, sent);
    const { failure } = sent;
    const explained = await kindOf(operation.declaration).onRefused?.({
      operation,
      request,
      failure,
      reads: () => freshReads(this.#writing),
      looks: (delays) => looks(this.#writing, delays, operation.poll),
    });
    if (explained) return explained;
    const mayBeGone = operation.change === 'delete' && (failure.status === 404 || failure.status === 403);
    if (mayBeGone && isAsDesired(operation, await this.#read())) return noop({ id: operation.observation?.id ?? null });
    if (isCollision(failure) && operation.change !== 'create') return stale(operation, detailText(failure.diagnostic));
    return failed(operation, failure.diagnostic);
  }

  /** Takes the resource from the last response, or reads it if the response has none. */
  async #confirm(): Promise<WriteResult> {
    const operation = this.#operation;
    const answer = this.#answer ?? {};
    const name = textAt(answer, 'name');
    if (name === '') {
      const why = diagnostic('OUTCOME_UNKNOWN', 'The API said that it is done, but a read does not show it yet.');
      return this.#doneIfShown(await this.#read(LOOKS_MS)) ?? uncertain(operation, why);
    }
    const { answerProblem, answerWarnings } = kindOf(operation.declaration);
    const problem = answerProblem?.(operation, answer);
    if (problem) return failed(operation, diagnostic('INVALID_RESPONSE', problem));
    const id = /^(folders|projects)\/\d+$/.test(name) ? name : (operation.observation?.id ?? null);
    // An operation's response adds `@type` to the resource.
    return { kind: 'done', id, resource: omit(answer, ['@type']), warnings: answerWarnings?.(operation, answer) ?? [] };
  }

  /** Reads the resource after each delay, until it is as desired. */
  #read(delays: readonly number[] = [0]): Promise<Observation> {
    const { declaration, desired, observation, poll } = this.#operation;
    const resourceId = observation?.id ?? null;
    const target = {
      declaration,
      desired,
      resourceId,
      pending: new Set<string>(),
      purpose: 'compare',
      plan: null,
      interrupted: null,
    } as const;
    return pollUntil(
      looks(this.#writing, delays, poll),
      async () => await kindOf(declaration).observe(target, freshReads(this.#writing)),
      (seen) => isAsDesired(this.#operation, seen),
    );
  }

  #doneIfShown(seen: Observation): WriteResult | null {
    if (!isAsDesired(this.#operation, seen)) return null;
    if (seen.kind !== 'present') return done({ id: this.#operation.observation?.id ?? null });
    return { kind: 'done', id: seen.id, resource: seen.resource, warnings: seen.warnings };
  }
}

function isAsDesired({ change }: WriteOperation, seen: Observation): boolean {
  const isThere = seen.kind === 'present' && seen.state !== 'DELETE_REQUESTED';
  if (change === 'delete') return seen.kind === 'absent' || (seen.kind === 'present' && !isThere);
  return isThere && seen.change.kind === 'none';
}

/** The fields after the partial write, or null if unknown. A field that someone else changed keeps its old value. */
function reachedFields({ desired, declaration, observation }: WriteOperation, seen: Observation): JsonObject | null {
  if (seen.kind !== 'present' || observation === null || seen.id !== observation.id) return null;
  const then = managedFields(desired, observation.actual, declaration.fields);
  const left = seen.change.diff;
  return mapMembers(desired, (wanted, field) => (field in left ? (then[field] ?? null) : display(wanted)));
}
