import { diagnostic } from '../../../core/diagnostics.ts';
import { pollUntil } from '../../../core/poll-until.ts';
import type { Observation, PresentObservation } from '../../../core/steps/action-spec.ts';
import { displayObject } from '../../../core/values/value.ts';
import { about } from '../../kit/linking.ts';
import { unreturnedWarnings } from '../../kit/unchecked.ts';
import type { Target } from '../../read-records.ts';
import type { WriteOperation, WriteResult } from '../../write-records.ts';
import type { ResourceDefinition, Writing } from '../definition/define-resource.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import type { ApiRequest } from '../transport/client.ts';
import { answeredAtOnce, type OperationReader, type Sent } from '../transport/operations.ts';
import { sendWhenFree } from './busy-retries.ts';
import { operationReader } from './operation-reader.ts';
import { readAgain, whyNotToSend } from './rereading.ts';
import { done, partlyDone, uncertain, unfinished } from './results.ts';
import { freshReads, looks, resume, retryingReads, SHORT_LOOKS_MS } from './send.ts';

/** Where an API keeps its operations: the start of its paths, and for Compute `projects/p/global`. */
interface Operations {
  readonly prefix: string;
  readonly scope?: string;
}

interface Sending {
  /** Reads the resource after a wait. */
  readonly observe: ResourceDefinition['observe'];
  readonly operations?: Operations;
  /** Builds the request anew from a later read, if it carries live values. */
  readonly rebuild?: (now: PresentObservation) => ApiRequest;
}

function readerOf({ prefix, scope = '' }: Operations): OperationReader {
  return operationReader({ collection: { api: { prefix }, base: '' }, name: scope, collectionName: scope });
}

/** The write of a step that takes one request. It is never retried blindly: a read shows whether it took effect. */
export class CheckedWrite {
  readonly #operation: WriteOperation;
  readonly #writing: Writing;

  constructor(operation: WriteOperation, writing: Writing) {
    this.#operation = operation;
    this.#writing = writing;
  }

  /** Reads with an empty cache. */
  reads(): Reads {
    return retryingReads(this.#writing);
  }

  /** Waits for an earlier run's operation instead, if there is one. */
  async send(request: ApiRequest, { observe, operations, rebuild }: Sending): Promise<Sent> {
    const operation = this.#operation;
    const read = operations === undefined ? answeredAtOnce : readerOf(operations);
    const { pendingOperation } = operation;
    if (pendingOperation) return await resume(this.#writing, [operation], request.service, pendingOperation, read);
    const renew = async () => {
      const reads = operation.observation === null ? freshReads(this.#writing) : this.reads();
      const now = await readAgain(operation, observe, reads);
      return whyNotToSend(operation, now) ?? (now.kind === 'present' && rebuild ? rebuild(now) : request);
    };
    return await sendWhenFree(this.#writing, operation, request, { repeatability: 'once', read, renew });
  }

  /** A request that succeeded or got no response is done once a read shows its effect. */
  async conclude(sent: Sent, observe: ResourceDefinition['observe']): Promise<WriteResult> {
    const operation = this.#operation;
    const { declaration, desired, observation, poll } = operation;
    const resourceId = observation?.id ?? null;
    const purpose = operation.change === 'delete' ? 'delete' : 'compare';
    const target: Target = {
      declaration,
      desired,
      resourceId,
      purpose,
      plan: null,
      interrupted: null,
      pending: new Set<string>(),
    };
    if (sent.kind === 'refused' && sent.failure.isOfOperation === true && operation.change === 'create') {
      // The stack owns a resource that a failed operation has left behind.
      const left = await observe(target, freshReads(this.#writing));
      const why = about(declaration, sent.failure.diagnostic);
      if (this.#isAsDesired(left)) return partlyDone({ kind: 'failed', why }, [], displayObject(desired));
    }
    if (sent.kind !== 'ok' && sent.kind !== 'lost') return unfinished(operation, sent);
    const seen = await pollUntil(
      looks(this.#writing, SHORT_LOOKS_MS, poll),
      () => observe(target, freshReads(this.#writing)),
      (read) => this.#isAsDesired(read),
    );
    if (this.#isAsDesired(seen) && seen.kind === 'present') return done(seen, unreturnedWarnings(operation, seen));
    if (this.#isAsDesired(seen)) return done({ id: resourceId });
    const unseen = diagnostic('OUTCOME_UNKNOWN', 'The API said that it is done, but a read does not show it yet.');
    return uncertain(operation, sent.kind === 'lost' ? sent.why : unseen);
  }

  #isAsDesired(seen: Observation): boolean {
    if (this.#operation.change === 'delete') return seen.kind === 'absent';
    return seen.kind === 'present' && seen.change.kind === 'none';
  }
}
