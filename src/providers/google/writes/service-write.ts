import { diagnostic } from '../../../core/diagnostics.ts';
import { isJsonObject, type JsonObject, textAt } from '../../../core/value.ts';
import type { WriteOperation, WriteResult } from '../../lifecycle-provider.ts';
import { type ApiRequest, segment, type Writing } from '../define-resource.ts';
import { ENABLE_BATCH } from '../kinds/service.ts';
import type { Reads } from '../reads.ts';
import type { ApiFailure } from '../transport/client.ts';
import { AFTER_SUCCESS, nameOf, projectOf, type Results, settleUnfinished, verify } from './service-outcome.ts';
import { failed, freshReads, PROPAGATION_MS, pending, resume, send, waitToResend } from './writing.ts';

/** Refusals of the caller, which hit every service of a batch alike. */
const CALLER_REFUSED = new Set(['AUTHENTICATION', 'API_DISABLED', 'QUOTA_PROJECT', 'THROTTLED']);
/** Refusals that a new project or grant causes for a while. */
const NOT_READY = new Set(['PERMISSION_DENIED', 'SERVICE_NOT_FOUND', 'API_DISABLED', 'QUOTA_PROJECT']);
const NO_BILLING = new Set(['BILLING_REQUIRED', 'BILLING_CLOSED']);

/** All changes to the services of one project, one request after the other: enables in batches, then disables. */
export async function writeServices(operations: readonly WriteOperation[], writing: Writing): Promise<Results> {
  const results: Results = new Map();
  await resumeAll(operations, results, writing);
  const left = (change: 'delete' | 'other') =>
    operations.filter(
      (operation) => !results.has(operation) && (operation.change === 'delete') === (change === 'delete'),
    );
  await enableAll(left('other'), results, writing);
  await disableAll(left('delete'), results, writing);
  return results;
}

/** Polls the operations that an earlier run left pending. Several steps may share one. */
async function resumeAll(operations: readonly WriteOperation[], results: Results, writing: Writing): Promise<void> {
  const names = new Set(
    operations.flatMap(({ pendingOperation }) =>
      pendingOperation === null || pendingOperation === '' ? [] : [pendingOperation],
    ),
  );
  for (const name of names) {
    const waiting = operations.filter((operation) => operation.pendingOperation === name);
    const sent = await resume(writing, waiting, 'serviceusage', name);
    if (sent.kind === 'pending')
      for (const operation of waiting) results.set(operation, pending(operation, name, sent.why));
    else if (sent.kind === 'ok') await verify(waiting, results, writing, AFTER_SUCCESS);
    else await verify(waiting, results, writing, { delays: [0], unseen: () => null, unreadable: () => null });
  }
}

/** Enables what Google accepts now. Services whose refusal may pass then wait together, and are sent again. */
async function enableAll(operations: readonly WriteOperation[], results: Results, writing: Writing): Promise<void> {
  const { timing, hooks } = writing;
  const started = timing.now();
  let open = operations;
  for (let round = 0; open.length > 0; round += 1) {
    for (const operation of open) results.delete(operation);
    for (let at = 0; at < open.length; at += ENABLE_BATCH)
      await enable(open.slice(at, at + ENABLE_BATCH), results, writing);
    const delay = PROPAGATION_MS[round];
    if (delay === undefined) return;
    const reads = freshReads(writing, []);
    const waits = await Promise.all(open.map((operation) => waitsFor(operation, results, writing, reads)));
    const elapsed = timing.now() + delay - started;
    open = open.filter(({ timeoutMs }, index) => round < (waits[index] ?? 0) && elapsed <= (timeoutMs ?? elapsed));
    if (open.length > 0) await waitToResend(writing, open, delay);
    if (hooks.signal.aborted) return;
  }
}

/** How many of the PROPAGATION_MS waits a refused service is worth. */
async function waitsFor(operation: WriteOperation, results: Results, writing: Writing, reads: Reads): Promise<number> {
  const result = results.get(operation);
  if (result?.kind !== 'failed') return 0;
  const { code } = result.why;
  if (NO_BILLING.has(code)) return (await wasJustLinked(operation, writing, reads)) ? PROPAGATION_MS.length : 0;
  if (!operation.freshDependencies || !NOT_READY.has(code)) return 0;
  // Another service was accepted, so the project is ready and this name is most likely wrong.
  if ([...results.values()].some(({ kind }) => kind === 'done')) return 1;
  return code === 'SERVICE_NOT_FOUND' && results.size === 1 ? 2 : 4;
}

async function wasJustLinked(operation: WriteOperation, writing: Writing, reads: Reads): Promise<boolean> {
  if (writing.linkedProjects.has(projectOf(operation))) return true;
  // The link may have been written with another credential, or under the project's number.
  const link = operation.freshDependencies ? await reads.billingInfo(projectOf(operation)) : null;
  return link?.kind === 'ok' && link.value['billingEnabled'] === true;
}

async function enable(batch: readonly WriteOperation[], results: Results, writing: Writing): Promise<void> {
  if (batch.length === 0) return;
  const sent = await send(writing, batch, enableRequest(batch), { fresh: false });
  switch (sent.kind) {
    case 'ok':
      return enabled(batch, sent.body, results, writing);
    case 'refused':
      return enableRefused(batch, sent.failure, results, writing);
    default:
      return settleUnfinished(batch, sent, results, writing);
  }
}

/** Google refuses a batch of one. */
function enableRequest(batch: readonly WriteOperation[]): ApiRequest {
  const [first] = batch;
  const parent = `projects/${segment(first === undefined ? '' : projectOf(first))}/services`;
  if (batch.length === 1 && first !== undefined)
    return { service: 'serviceusage', method: 'POST', path: `${parent}/${segment(nameOf(first))}:enable`, body: {} };
  return {
    service: 'serviceusage',
    method: 'POST',
    path: `${parent}:batchEnable`,
    body: { serviceIds: batch.map(nameOf) },
  };
}

async function enabled(
  batch: readonly WriteOperation[],
  body: JsonObject | null,
  results: Results,
  writing: Writing,
): Promise<void> {
  for (const operation of batch) {
    const message = failureIn(body, nameOf(operation));
    if (message !== null)
      results.set(
        operation,
        failed(operation, diagnostic('REQUEST_REFUSED', `${nameOf(operation)} was not enabled: ${message}`)),
      );
  }
  await verify(
    batch.filter((operation) => !results.has(operation)),
    results,
    writing,
    AFTER_SUCCESS,
  );
}

/** A batch that is done may still list services that it left out. */
function failureIn(body: JsonObject | null, name: string): string | null {
  const failures = body?.['failures'];
  if (!Array.isArray(failures)) return null;
  const entry: unknown = failures.find((item: unknown) => isJsonObject(item) && textAt(item, 'serviceId') === name);
  return isJsonObject(entry) ? textAt(entry, 'errorMessage') : null;
}

/** Fails the services that Google names and resends the rest. If it names none, bisects the batch. */
async function enableRefused(
  batch: readonly WriteOperation[],
  failure: ApiFailure,
  results: Results,
  writing: Writing,
): Promise<void> {
  const named = servicesBlamed(failure);
  const culprits = batch.filter((operation) => named.has(nameOf(operation)));
  if (hitsWholeBatch(failure, batch, culprits)) {
    for (const operation of batch) results.set(operation, failed(operation, failure.diagnostic));
  } else if (culprits.length > 0 && culprits.length < batch.length) {
    for (const operation of culprits) results.set(operation, failed(operation, failure.diagnostic));
    await enable(
      batch.filter((operation) => !culprits.includes(operation)),
      results,
      writing,
    );
  } else {
    const half = Math.ceil(batch.length / 2);
    await enable(batch.slice(0, half), results, writing);
    await enable(batch.slice(half), results, writing);
  }
}

function hitsWholeBatch(
  { diagnostic: { code }, metadata }: ApiFailure,
  batch: readonly WriteOperation[],
  culprits: readonly WriteOperation[],
): boolean {
  if (batch.length === 1 || CALLER_REFUSED.has(code)) return true;
  if (code !== 'PERMISSION_DENIED') return NO_BILLING.has(code) && culprits.length === batch.length;
  // A caller who may enable nothing is refused at the first service.
  return (
    culprits.length === 0 || (metadata['permission'] === 'serviceusage.services.enable' && culprits[0] === batch[0])
  );
}

/** The words of a refusal, without its `service`: that is the API that answered. */
function servicesBlamed({
  message,
  metadata: { service: _answering, ...metadata },
  violations,
}: ApiFailure): Set<string> {
  const subjects = violations.map(({ subject }) => subject.replace(/[?&]service=[^&]*/, ''));
  return new Set([message, ...Object.values(metadata), ...subjects].join(' ').match(/[a-z0-9.-]*[a-z0-9]/g));
}

/** Retries services that had dependants, until a round makes no progress. */
async function disableAll(operations: readonly WriteOperation[], results: Results, writing: Writing): Promise<void> {
  let round = operations;
  for (let before = -1; round.length > 0 && round.length !== before; ) {
    before = round.length;
    for (const operation of round) await disable(operation, results, writing);
    round = operations.filter((operation) => isBlockedByDependents(results.get(operation)));
  }
}

function isBlockedByDependents(result: WriteResult | undefined): boolean {
  return result?.kind === 'failed' && result.why.code === 'SERVICE_HAS_DEPENDENTS';
}

async function disable(operation: WriteOperation, results: Results, writing: Writing): Promise<void> {
  if (operation.observation === null) return void results.set(operation, { kind: 'noop', id: null, resource: null });
  const path = `projects/${segment(projectOf(operation))}/services/${segment(nameOf(operation))}:disable`;
  const sent = await send(writing, [operation], {
    service: 'serviceusage',
    method: 'POST',
    path,
    body: { disableDependentServices: false, checkIfServiceHasUsage: operation.allowUsedServices ? 'SKIP' : 'CHECK' },
  });
  results.delete(operation);
  if (sent.kind === 'ok') return verify([operation], results, writing, AFTER_SUCCESS);
  if (sent.kind !== 'refused') return settleUnfinished([operation], sent, results, writing);
  const list = await freshReads(writing, []).enabledServices(projectOf(operation));
  const isOff = list.kind === 'ok' && !list.value.has(nameOf(operation));
  results.set(
    operation,
    isOff ? { kind: 'noop', id: null, resource: null } : failed(operation, sent.failure.diagnostic),
  );
}
