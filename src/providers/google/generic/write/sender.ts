import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { redactedPlaces } from '../../../../core/secrets/secret-keys.ts';
import { holdsHidden, REDACTED } from '../../../../core/values/redaction-marks.ts';
import { sha256Hex } from '../../../../core/values/value.ts';
import { interruptedWait } from '../../../kit/interrupted-wait.ts';
import type { WriteOperation } from '../../../write-records.ts';
import type { Writing } from '../../definition/define-resource.ts';
import type { ApiFailure, ApiRequest, Renew } from '../../transport/client.ts';
import { answeredAtOnce, type Sent } from '../../transport/operations.ts';
import { isCollision } from '../../transport/retry.ts';
import { BusyWait, MAX_COLLISIONS } from '../../write-kit/busy-retries.ts';
import { isOperationPath, operationReader } from '../../write-kit/operation-reader.ts';
import { backOff, lastRefusal, resume, sendOnce } from '../../write-kit/send.ts';
import { type ApiWrite, getRequest, type Live } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';

/** The reads that the sender needs before it repeats a request. */
interface Rereads {
  /** The resource to build the request from after a wait, or why the request must not be sent any more. */
  afterWait(before: Live): Promise<Live | Diagnostic>;
  /** Whether a create's failed operation has left the resource behind. */
  isLeftBehind(): Promise<boolean>;
}

const takesId = ({ method }: ApiWrite) => method.options?.['requestId'] !== undefined;

/** Sends the requests of one step and waits for their operations. */
export class Sender {
  /** The requests that Google has carried out. */
  readonly done: ApiRequest[] = [];
  /** An operation has failed. Google may have stored its values all the same. */
  hasFailedOperation = false;
  readonly #resource: Resource;
  readonly #operation: WriteOperation;
  readonly #writing: Writing;
  readonly #rereads: Rereads;
  #refusals = 0;

  constructor(resource: Resource, operation: WriteOperation, writing: Writing, rereads: Rereads) {
    this.#resource = resource;
    this.#operation = operation;
    this.#writing = writing;
    this.#rereads = rereads;
  }

  /** Sends a request, and retries a refusal or a failed operation while the cause may be transient. */
  async send(write: ApiWrite, first: Live, isCreate = false): Promise<Sent> {
    const busy = new BusyWait(this.#writing, this.#operation);
    let live = first;
    const renew = async () => {
      const now = await this.#rereads.afterWait(live);
      if ('code' in now) return now;
      live = now;
      return this.#build(write, live, isCreate);
    };
    for (let attempt = 0; ; attempt += 1) {
      const answer = await this.#sendOnce(write, live, isCreate, renew);
      if (answer.kind !== 'refused') return answer;
      this.#refusals += 1;
      if (this.#noteFailure(answer.failure) && isCreate && (await this.#rereads.isLeftBehind())) return answer;
      const afterBusy = await busy.after(answer);
      const ended =
        afterBusy === answer ? await this.#wait(answer.failure, write.build(live), isCreate, attempt) : afterBusy;
      if (ended !== null) return ended;
      const renewed = await renew();
      if ('code' in renewed) return { kind: 'unsent', why: renewed };
    }
  }

  /** Null, after a pause, if the request is worth sending again. Otherwise its result. */
  async #wait(failure: ApiFailure, request: ApiRequest, isCreate: boolean, attempt: number): Promise<Sent | null> {
    const writing = this.#writing;
    // A conflict on a create can't mean a stale etag, and the transport does not retry failed operations.
    const isCrowded =
      (isCreate && isCollision(failure)) || (failure.isOfOperation && failure.diagnostic.code === 'THROTTLED');
    if (!isCrowded)
      return (await writing.retryBudget.outlasts(failure, request)) ? null : lastRefusal(writing, failure);
    if (attempt + 1 >= MAX_COLLISIONS) return { kind: 'refused', failure };
    await backOff(writing, attempt + 1);
    const why = interruptedWait(writing.hooks, failure.diagnostic);
    return why && { kind: 'unsent', why };
  }

  /** Whether an operation failed that may have changed the resource. */
  #noteFailure({ isOfOperation, status, canonical, message }: ApiFailure): boolean {
    const isDuplicate = canonical === 'ALREADY_EXISTS' || (status === 409 && /already[ _]?exists/i.test(message));
    const mayHaveChanged = isOfOperation === true && !isDuplicate;
    this.hasFailedOperation ||= mayHaveChanged;
    return mayHaveChanged;
  }

  async #sendOnce(write: ApiWrite, live: Live, isCreate: boolean, renew: Renew): Promise<Sent> {
    const request = this.#build(write, live, isCreate);
    if (holdsHidden(request) && !isMarkMeant(this.#operation, live)) {
      const detail = `The step has ${REDACTED} in place of a secret.`;
      return { kind: 'unsent', why: diagnostic('INVALID_VALUE', detail, { hint: 'write "{{ env.NAME }}"' }) };
    }
    const hasId = isCreate && takesId(write);
    const repeatability = !hasId && (isCreate || request.method === 'POST') ? 'once' : 'decided';
    const read = write.method.operation === true ? operationReader(this.#resource) : answeredAtOnce;
    const sent = await sendOnce(this.#writing, [this.#operation], request, { repeatability, read, renew });
    if (sent.kind === 'ok') this.done.push(request);
    return sent;
  }

  /** Waits for the operation that an earlier run left pending. Null: there is none. */
  async resume(): Promise<Sent | null> {
    const path = this.#operation.pendingOperation;
    if (path === null || !isOperationPath(path)) return null;
    const { service } = getRequest(this.#resource, this.#resource.name);
    const sent = await resume(this.#writing, [this.#operation], service, path, operationReader(this.#resource));
    if (sent.kind === 'refused') this.#noteFailure(sent.failure);
    return sent;
  }

  #build(write: ApiWrite, live: Live, isCreate: boolean): ApiRequest {
    const request = write.build(live);
    if (!isCreate || !takesId(write)) return request;
    return { ...request, query: { requestId: this.#requestId(), ...request.query } };
  }

  /**
   * A version 4 UUID. Google ignores a request whose id it knows, so each step of each run has its own. The id stays
   * after a lost response, and changes after a refusal, which Google would only repeat.
   */
  #requestId(): string {
    const { nonce, declaration } = this.#operation;
    const digits = sha256Hex(`${nonce} ${declaration.address} ${declaration.urn} ${this.#refusals}`);
    return digits.replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5');
  }
}

/** Whether the mark's text is an ordinary value of the step or the live resource, and stands for no missing secret. */
function isMarkMeant({ desired, declaration: { secrets = new Map() } }: WriteOperation, live: Live): boolean {
  const isFilled = redactedPlaces(desired).every((keys) => secrets.has(keys.join('.')));
  return isFilled && (holdsHidden(live.body) || [...secrets.values()].some(({ isLookAlike }) => isLookAlike));
}
