import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { pollUntil } from '../../../../core/poll-until.ts';
import { type Json, listAt, objectOf, omit, textAt } from '../../../../core/values/value.ts';
import { interruptedWait } from '../../../kit/interrupted-wait.ts';
import type { WriteOperation } from '../../../write-records.ts';
import type { Writing } from '../../definition/define-resource.ts';
import { projectUrn, segment } from '../../names.ts';
import { LOOKS_MS } from '../../read-kit/observations.ts';
import type { ApiFailure, ApiRequest } from '../../transport/client.ts';
import { isActivationBusy } from '../../transport/failure-details.ts';
import type { Sent } from '../../transport/operations.ts';
import { done, failed, noop, type Results, uncertain, unfinished } from '../../write-kit/results.ts';
import {
  type Batch,
  freshReads,
  looks,
  resume,
  retryingReads,
  SHORT_LOOKS_MS,
  send,
  sendOnce,
} from '../../write-kit/send.ts';
import { ENABLE_BATCH, enabledServices } from './service.ts';

/** Refusals of the caller, which hit every service of a batch alike. */
const CALLER_REFUSED = new Set(['AUTHENTICATION', 'API_DISABLED', 'QUOTA_PROJECT', 'THROTTLED']);
const NO_BILLING = new Set(['BILLING_REQUIRED', 'BILLING_CLOSED']);

/** A project refuses every name in its first seconds. A name that it refuses for longer is wrong. */
const NEW_PROJECT_MS = { oneName: 15_000, severalNames: 60_000 };

/** An activation now and then ends with this error of Google's own, and passes when it is repeated. */
const ACTIVATION_FAULT = { text: /internal error.*\b160009\b/is, limitMs: 120_000 };

const NOT_SHOWN = 'The operation is done, but the list of enabled APIs does not show it yet.';

/**
 * Changes the services of one project, one request after the other: enables in batches, then disables. It need not read
 * again after a wait: a service has no value that could go stale, and a disable never cascades to dependants.
 */
export class ServiceWrite {
  readonly #project: string;
  readonly #writing: Writing;
  readonly #results: Results = new Map();
  /** Google's last refusal of each service that it did not enable. */
  readonly #refusals = new Map<WriteOperation, ApiFailure>();

  constructor(project: string, writing: Writing) {
    this.#project = project;
    this.#writing = writing;
  }

  async apply(batch: Batch): Promise<Results> {
    for (const [name, waiting] of Map.groupBy(batch, ({ pendingOperation }) => pendingOperation)) {
      if (!name) continue;
      const sent = await resume(this.#writing, waiting, 'serviceusage', name);
      if (sent.kind === 'ok' || sent.kind === 'pending') await this.#conclude(waiting, sent);
      // The earlier run's operation failed or expired. Read once, and send again the changes that don't show.
      else await this.#verify(waiting, [0]);
    }
    await this.#enableAll(this.#open(batch).filter(({ change }) => change !== 'delete'));
    await this.#disableAll(this.#open(batch).filter(({ change }) => change === 'delete'));
    return this.#results;
  }

  /** Enables the services that Google accepts now. Those with a transient refusal wait together, and are sent again. */
  async #enableAll(batch: Batch): Promise<void> {
    let open = batch;
    while (open.length > 0) {
      for (const operation of open) this.#results.delete(operation);
      this.#refusals.clear();
      for (let at = 0; at < open.length; at += ENABLE_BATCH) await this.#enable(open.slice(at, at + ENABLE_BATCH));
      open = await this.#waitForRefused();
    }
  }

  /** The refused services to send again, after a pause. */
  async #waitForRefused(): Promise<Batch> {
    const { retryBudget } = this.#writing;
    const hasFault = [...this.#refusals.values()].some(({ message }) => ACTIVATION_FAULT.text.test(message));
    const all = [...this.#refusals.keys()];
    if (hasFault && (await this.#pause(all, "Google's internal error to pass", ACTIVATION_FAULT.limitMs))) return all;
    // Once the project has accepted a service, it is ready, and only its billing link may lag.
    const isReady = [...this.#results.values()].some(({ kind }) => kind === 'done');
    const refused = [...this.#refusals].filter(([, { diagnostic }]) => !isReady || NO_BILLING.has(diagnostic.code));
    const again = refused.map(([operation]) => operation);
    for (const failure of new Set(refused.map(([, failure]) => failure)))
      if (await retryBudget.outlasts(failure, this.#request('', {}))) return again;
    for (const [operation, failure] of refused) this.#noteInterruption(operation, retryBudget.interruptionOf(failure));
    const areUnknown = refused.length > 0 && again.every((one) => this.#failureCode(one) === 'SERVICE_NOT_FOUND');
    const limitMs = again.length === 1 ? NEW_PROJECT_MS.oneName : NEW_PROJECT_MS.severalNames;
    const mayPass = areUnknown && again.some((operation) => this.#isInNewProject(operation));
    const reason = `the new project ${this.#project} to know its APIs`;
    return mayPass && (await this.#pause(again, reason, limitMs)) ? again : [];
  }

  /** False if the refused services of `batch` are not to be sent again. */
  async #pause(batch: Batch, reason: string, limitMs: number): Promise<boolean> {
    if (await this.#writing.retryBudget.pause(reason, limitMs)) return true;
    for (const [operation, { diagnostic: refusal }] of this.#refusals)
      if (batch.includes(operation)) this.#noteInterruption(operation, interruptedWait(this.#writing.hooks, refusal));
    return false;
  }

  #noteInterruption(operation: WriteOperation, why: Diagnostic | null): void {
    if (why !== null) this.#results.set(operation, failed(operation, why));
  }

  #isInNewProject({ recentChanges, reportsAtOnce }: WriteOperation): boolean {
    const urn = projectUrn(this.#project);
    const changes = reportsAtOnce === true ? [] : (recentChanges?.() ?? []);
    return changes.some((change) => change.urn === urn && change.ageMs <= NEW_PROJECT_MS.severalNames);
  }

  async #enable(batch: Batch): Promise<void> {
    const serviceIds = batch.map(serviceOf);
    // Google refuses a batch of one.
    const request =
      batch.length === 1
        ? this.#request(`/${segment(serviceIds[0] ?? '')}:enable`, {})
        : this.#request(':batchEnable', { serviceIds });
    const sent = await sendOnce(this.#writing, batch, request);
    // The activation in progress may be that of an interrupted run, so the service can still become the stack's.
    if (sent.kind === 'refused' && isActivationBusy(sent.failure) && batch.some(({ repeat }) => repeat))
      return this.#conclude(batch, { kind: 'lost', accepted: true, why: sent.failure.diagnostic });
    if (sent.kind === 'refused') return this.#enableOthers(batch, sent.failure);
    // A batch that is done may still list services that it left out.
    const failures = sent.kind === 'ok' ? listAt(sent.body ?? {}, 'failures').map(objectOf) : [];
    for (const operation of batch) {
      const failure = failures.find(({ serviceId }) => serviceId === serviceOf(operation));
      if (failure === undefined) continue;
      const detail = `${serviceOf(operation)} was not enabled: ${textAt(failure, 'errorMessage')}`;
      this.#results.set(operation, failed(operation, diagnostic('REQUEST_REFUSED', detail)));
    }
    await this.#conclude(this.#open(batch), sent);
  }

  /** Fails the services that Google names and resends the rest. If it names none, bisects the batch. */
  async #enableOthers(batch: Batch, failure: ApiFailure): Promise<void> {
    const named = wordsIn(failure);
    const culprits = batch.filter((operation) => named.has(serviceOf(operation)));
    if (hitsWholeBatch(failure, batch, culprits)) return this.#conclude(batch, { kind: 'refused', failure });
    if (culprits.length > 0 && culprits.length < batch.length) {
      await this.#conclude(culprits, { kind: 'refused', failure });
      return this.#enable(this.#open(batch));
    }
    const half = Math.ceil(batch.length / 2);
    await this.#enable(batch.slice(0, half));
    await this.#enable(batch.slice(half));
  }

  /** Retries services that had dependants, until a round makes no progress. */
  async #disableAll(batch: Batch): Promise<void> {
    for (const operation of batch) await this.#disable(operation);
    const blocked = batch.filter((operation) => this.#failureCode(operation) === 'SERVICE_HAS_DEPENDENTS');
    if (blocked.length < batch.length) await this.#disableAll(blocked);
  }

  async #disable(operation: WriteOperation): Promise<void> {
    if (operation.observation === null) return void this.#results.set(operation, noop());
    this.#results.delete(operation);
    const request = this.#request(`/${segment(serviceOf(operation))}:disable`, {
      disableDependentServices: false,
      checkIfServiceHasUsage: operation.allowUsedServices ? 'SKIP' : 'CHECK',
    });
    const sent = await send(this.#writing, [operation], request);
    const list = sent.kind === 'refused' ? await enabledServices(this.#project, freshReads(this.#writing)) : null;
    if (list?.kind === 'ok' && !list.value.has(serviceOf(operation))) this.#results.set(operation, noop());
    else await this.#conclude([operation], sent);
  }

  async #conclude(batch: Batch, sent: Sent): Promise<void> {
    if (sent.kind === 'ok') {
      // If the list can't be read, the finished operation is trusted.
      const isReadable = await this.#verify(batch, LOOKS_MS);
      const why = diagnostic('OUTCOME_UNKNOWN', NOT_SHOWN);
      for (const one of this.#open(batch)) this.#results.set(one, isReadable ? uncertain(one, why) : done());
    } else {
      if (sent.kind === 'lost') await this.#verify(batch, SHORT_LOOKS_MS);
      if (sent.kind === 'refused') for (const one of batch) this.#refusals.set(one, sent.failure);
      for (const one of this.#open(batch)) this.#results.set(one, unfinished(one, sent));
    }
  }

  /** Reads the enabled services after each delay, and marks the changes that show as done. False if a read fails. */
  async #verify(batch: Batch, delays: readonly number[]): Promise<boolean> {
    const [first] = batch;
    if (first === undefined || this.#open(batch).length === 0) return true;
    const look = async (): Promise<boolean> => {
      const list = await enabledServices(this.#project, retryingReads(this.#writing));
      if (list.kind === 'failed') return false;
      for (const operation of this.#open(batch)) {
        const resource = list.value.get(serviceOf(operation)) ?? null;
        if ((operation.change === 'delete') === (resource === null)) this.#results.set(operation, done({ resource }));
      }
      return true;
    };
    const isEnough = (isReadable: boolean) => !isReadable || this.#open(batch).length === 0;
    return await pollUntil(looks(this.#writing, delays, first.poll), look, isEnough);
  }

  #request(suffix: string, body: Json): ApiRequest {
    const path = `projects/${segment(this.#project)}/services${suffix}`;
    return { service: 'serviceusage', method: 'POST', path, body };
  }

  #open(batch: Batch): Batch {
    return batch.filter((operation) => !this.#results.has(operation));
  }

  #failureCode(operation: WriteOperation): string {
    const result = this.#results.get(operation);
    return result?.kind === 'failed' ? result.why.code : '';
  }
}

function serviceOf({ desired }: WriteOperation): string {
  return textAt(desired, 'service');
}

function hitsWholeBatch({ diagnostic: { code }, metadata }: ApiFailure, batch: Batch, culprits: Batch): boolean {
  if (batch.length === 1 || CALLER_REFUSED.has(code)) return true;
  if (code !== 'PERMISSION_DENIED') return NO_BILLING.has(code) && culprits.length === batch.length;
  if (culprits.length === 0) return true;
  // A caller who may enable nothing is refused at the first service.
  return metadata['permission'] === 'serviceusage.services.enable' && culprits[0] === batch[0];
}

/** The words of a refusal, without its `service`, which only names the API that responded. */
function wordsIn({ message, metadata, violations }: ApiFailure): Set<string> {
  const subjects = violations.map(({ subject }) => subject.replace(/[?&]service=[^&]*/, ''));
  const texts = [message, ...Object.values(omit(metadata, ['service'])), ...subjects];
  return new Set(texts.join(' ').match(/[a-z0-9.-]*[a-z0-9]/g));
}
