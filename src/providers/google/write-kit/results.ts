import { staleBecause } from '../../../core/changes/changed-since-plan.ts';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import type { JsonObject } from '../../../core/values/value.ts';
import { about } from '../../kit/linking.ts';
import type { WriteOperation, WriteResult } from '../../write-records.ts';
import type { ApiRequest } from '../transport/client.ts';
import type { Unfinished } from '../transport/operations.ts';

export type Results = Map<WriteOperation, WriteResult>;
type Written = Partial<Pick<PresentObservation, 'id' | 'resource' | 'undeclared' | 'creationMark'>>;

export function done(
  { id = null, resource = null, undeclared }: Written = {},
  warnings: readonly Diagnostic[] = [],
): WriteResult {
  return { kind: 'done', id, resource, warnings, undeclared };
}

export function noop(found: Written | null = null): WriteResult {
  const { id = null, resource = null, undeclared, creationMark } = found ?? {};
  return { kind: 'noop', id, resource, undeclared, creationMark };
}

export function failed(operation: WriteOperation, why: Diagnostic): WriteResult {
  return { kind: 'failed', why: about(operation.declaration, why) };
}

export function stale(operation: WriteOperation, words: string): WriteResult {
  return notSent(operation, staleBecause({ words: words.replace(/\.$/, '') }));
}

/** The result of a step whose next request was held back. */
export function notSent(operation: WriteOperation, why: Diagnostic): WriteResult {
  return { kind: why.code === 'STALE' ? 'stale' : 'failed', why: about(operation.declaration, why) };
}

export function uncertain(operation: WriteOperation, why: Diagnostic): WriteResult {
  const unknown = why.code === 'OUTCOME_UNKNOWN' ? why : diagnostic('OUTCOME_UNKNOWN', why.detail, { hint: why.hint });
  return { kind: 'uncertain', why: about(operation.declaration, unknown) };
}

/** The result of a step whose request did not succeed. A lost request is uncertain, never failed. */
export function unfinished(operation: WriteOperation, sent: Unfinished): WriteResult {
  if (sent.kind === 'pending') return { ...sent, why: about(operation.declaration, sent.why) };
  if (sent.kind === 'lost') return uncertain(operation, sent.why);
  return sent.kind === 'refused' ? failed(operation, sent.failure.diagnostic) : notSent(operation, sent.why);
}

/** Adds the requests that succeeded before a step stopped. The log gets a fact with the fields that were `reached`. */
export function partlyDone(
  result: Extract<WriteResult, { why: Diagnostic }>,
  succeeded: readonly ApiRequest[],
  reached: JsonObject | null,
  hint = 'Plan again: the plan shows what is left.',
): Extract<WriteResult, { kind: 'failed' | 'uncertain' | 'pending' }> {
  const requests = succeeded.map(({ method, path }) => `${method} ${path}`).join(', ');
  const kept = 'Google kept the resource with the new values, although its operation failed. The stack manages it.';
  const detail = succeeded.length === 0 ? kept : `These requests succeeded before the failure: ${requests}.`;
  const partly = diagnostic('PARTLY_DONE', detail, {
    address: result.why.address,
    urn: result.why.urn,
    hint,
    cause: succeeded.length > 0 ? 'between_requests' : 'failed_operation',
  });
  const stopped = result.kind === 'stale' ? { kind: 'failed' as const, why: result.why } : result;
  return { ...stopped, partly, ...(reached === null ? {} : { reached }) };
}
