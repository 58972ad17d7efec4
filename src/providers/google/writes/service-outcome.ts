import { diagnostic } from '../../../core/diagnostics.ts';
import { type JsonObject, textAt } from '../../../core/value.ts';
import type { WriteOperation, WriteResult } from '../../lifecycle-provider.ts';
import type { Writing } from '../define-resource.ts';
import { LOOKS_MS, looksWithin } from '../observing.ts';
import type { Answer } from '../reads.ts';
import { failed, freshReads, pending, type Sent, uncertain } from './writing.ts';

export type Results = Map<WriteOperation, WriteResult>;

export function nameOf(operation: WriteOperation): string {
  return textAt(operation.desired, 'service');
}

export function projectOf(operation: WriteOperation): string {
  return textAt(operation.desired, 'project_id');
}

export async function settleUnfinished(
  batch: readonly WriteOperation[],
  sent: Exclude<Sent, { kind: 'ok' | 'refused' }>,
  results: Results,
  writing: Writing,
): Promise<void> {
  if (sent.kind === 'lost') {
    const unknown = (operation: WriteOperation) => uncertain(operation, sent.why);
    return verify(batch, results, writing, { delays: LOOKS_MS.slice(0, 3), unseen: unknown, unreadable: unknown });
  }
  for (const operation of batch) {
    if (sent.kind === 'pending') results.set(operation, pending(operation, sent.operation, sent.why));
    if (sent.kind === 'unsent') results.set(operation, failed(operation, sent.why));
  }
}

/** When to read the list, and the result if it lacks the change or can't be read. Null leaves the step open. */
interface Verification {
  readonly delays: readonly number[];
  readonly unseen: (operation: WriteOperation) => WriteResult | null;
  readonly unreadable: (operation: WriteOperation) => WriteResult | null;
}

const NOT_SHOWN = diagnostic(
  'OUTCOME_UNKNOWN',
  'The operation is done, but the list of enabled services does not show it yet.',
);

/** If the list can't be read, the finished operation is trusted. */
export const AFTER_SUCCESS: Verification = {
  delays: LOOKS_MS,
  unseen: (operation) => uncertain(operation, NOT_SHOWN),
  unreadable: () => ({ kind: 'done', id: null, resource: null, warnings: [] }),
};

/** A change counts as done when the list of enabled services shows it. */
export async function verify(
  batch: readonly WriteOperation[],
  results: Results,
  writing: Writing,
  verification: Verification,
): Promise<void> {
  const open = () => batch.filter((operation) => !results.has(operation));
  let isReadable = true;
  const delays = batch[0] === undefined ? [] : looksWithin(verification.delays, batch[0].poll);
  for (const delay of delays) {
    const [first] = open();
    if (first === undefined || !isReadable) break;
    await writing.timing.sleep(delay, writing.hooks.signal);
    const list = await freshReads(writing, batch).enabledServices(projectOf(first));
    isReadable = list.kind === 'ok';
    settleByList(open(), list, results);
  }
  for (const operation of open()) {
    const result = (isReadable ? verification.unseen : verification.unreadable)(operation);
    if (result !== null) results.set(operation, result);
  }
}

function settleByList(
  batch: readonly WriteOperation[],
  list: Answer<ReadonlyMap<string, JsonObject>>,
  results: Results,
): void {
  if (list.kind === 'failed') return;
  for (const operation of batch) {
    const resource = list.value.get(nameOf(operation)) ?? null;
    if ((operation.change === 'delete') === (resource === null))
      results.set(operation, { kind: 'done', id: null, resource, warnings: [] });
  }
}
