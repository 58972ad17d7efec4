import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { REDACTED } from '../../../core/redaction.ts';
import { sha256Hex } from '../../../core/value.ts';
import type { WriteOperation } from '../../lifecycle-provider.ts';
import type { Writing } from '../definition/define-resource.ts';
import { looksWithin } from '../reads/observing.ts';
import type { ApiFailure, ApiRequest } from '../transport/client.ts';
import type { OperationReader, Sent } from '../transport/operations.ts';
import { BusyWait } from '../writes/busy.ts';
import { isOperationPath, operationReader } from '../writes/operation-reader.ts';
import { resume, send, waitToResend } from '../writes/writing.ts';
import { getRequest, type Live, type Write } from './requests.ts';
import type { Resource } from './resource.ts';

/** Waits while Google's other services don't know yet what this run has made. */
const PROPAGATION_WAITS_MS = [1_000, 2_000, 5_000, 10_000, 20_000, 30_000, 30_000];
const NOT_PROPAGATED = /retry this operation|service account \S+ does not exist/i;

/** The resource to build a request from after a wait, or why the request must not be sent any more. */
type Reread = (before: Live) => Promise<Live | Diagnostic>;

const answeredAtOnce: OperationReader = (_, body) => ({ kind: 'ok', body });

/** Sends the requests of one step and waits for their operations. */
export class Sender {
  /** The requests that Google has carried out. */
  readonly done: ApiRequest[] = [];
  readonly #resource: Resource;
  readonly #operation: WriteOperation;
  readonly #writing: Writing;
  readonly #reread: Reread;

  constructor(resource: Resource, operation: WriteOperation, writing: Writing, reread: Reread) {
    this.#resource = resource;
    this.#operation = operation;
    this.#writing = writing;
    this.#reread = reread;
  }

  /** Repeats a refused request while Google is busy, or while this run's changes propagate. */
  async send(write: Write, first: Live, isCreate = false): Promise<Sent> {
    const delays = [...looksWithin(PROPAGATION_WAITS_MS, this.#operation.poll)];
    const busy = new BusyWait(this.#writing, this.#operation);
    let live = first;
    for (let attempt = 0; ; attempt += 1) {
      const sent = await busy.after(await this.#sendOnce(write, live, isCreate, attempt));
      if (sent === null) {
        const now = await this.#reread(live);
        if ('code' in now) return { kind: 'unsent', why: now };
        live = now;
        continue;
      }
      const delay = delays.shift();
      if (sent.kind !== 'refused' || !this.#isTransient(sent.failure) || delay === undefined) return sent;
      await waitToResend(this.#writing, [this.#operation], delay);
      if (this.#writing.hooks.signal.aborted) return sent;
    }
  }

  async #sendOnce({ method, build }: Write, live: Live, isCreate: boolean, attempt: number): Promise<Sent> {
    const planned = build(live);
    if (JSON.stringify(planned).includes(REDACTED)) {
      const detail = `The step has ${REDACTED} in place of a secret.`;
      return { kind: 'unsent', why: diagnostic('INVALID_VALUE', detail, { hint: 'write "{{ env.NAME }}"' }) };
    }
    const takesId = isCreate && method.options?.['requestId'] !== undefined;
    const repeatability = !takesId && (isCreate || planned.method === 'POST') ? 'once' : 'decided';
    const read = method.operation === true ? operationReader(this.#resource) : answeredAtOnce;
    const request = takesId
      ? { ...planned, query: { requestId: this.#requestId(attempt), ...planned.query } }
      : planned;
    const sent = await send(this.#writing, [this.#operation], request, { repeatability, read });
    if (sent.kind === 'ok') this.done.push(planned);
    return sent;
  }

  /** Waits for the operation that an earlier run left pending. Null: there is none. */
  async resume(): Promise<Sent | null> {
    const path = this.#operation.pendingOperation;
    if (path === null || !isOperationPath(path)) return null;
    const { service } = getRequest(this.#resource, this.#resource.name);
    return await resume(this.#writing, [this.#operation], service, path, operationReader(this.#resource));
  }

  /** The intent's nonce as a UUID. Google repeats a refusal for the same id, so each new attempt gets its own. */
  #requestId(attempt: number): string {
    const { nonce, declaration } = this.#operation;
    const digits =
      attempt === 0 && declaration.batchKey === null ? nonce : sha256Hex(`${nonce} ${declaration.address} ${attempt}`);
    return digits.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5');
  }

  #isTransient({ status, message, diagnostic: { code } }: ApiFailure): boolean {
    const { freshDependencies, change } = this.#operation;
    if (!freshDependencies && this.done.length === 0) return false;
    if (status === 404) return change === 'create';
    // The transport has already waited for permissions.
    const codes = ['BILLING_REQUIRED', ...(this.#resource.rules.passesWhenFresh ?? [])];
    return NOT_PROPAGATED.test(message) || (code !== 'PERMISSION_DENIED' && codes.includes(code));
  }
}
