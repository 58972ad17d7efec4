import { diagnostic } from '../../../core/diagnostics.ts';
import { diffFields, managedFields } from '../../../core/diff.ts';
import type { Observation } from '../../../core/resource.ts';
import { display, type JsonObject } from '../../../core/value.ts';
import type { InPart, WriteOperation, WriteResult } from '../../lifecycle-provider.ts';
import type { ApiRequest } from '../define-resource.ts';

type Ended = Extract<WriteResult, InPart & { kind: 'failed' | 'uncertain' | 'pending' | 'stale' }>;

/** Whether nothing of the step was done, or all of it. */
export function isWhole(
  result: WriteResult,
  before: readonly ApiRequest[],
): result is Extract<WriteResult, { kind: 'done' | 'noop' }> {
  return before.length === 0 || result.kind === 'done' || result.kind === 'noop';
}

/** Adds to a failed step which of its requests succeeded. */
export function inPart(
  result: Ended,
  operation: WriteOperation,
  before: readonly ApiRequest[],
  seen: Observation,
): WriteResult {
  const parts = before.map(({ method, path }) => `${method} ${path}`).join(', ');
  const { address, urn } = result.why;
  const reached = reachedFields(operation, seen);
  const hint =
    reached === null ? 'Plan again: the plan shows what is left.' : 'Confirm the same plan again to do the rest.';
  const detail = `These requests succeeded before the failure: ${parts}.`;
  const partly = diagnostic('PARTLY_DONE', detail, { address, urn, hint });
  const ended = result.kind === 'stale' ? { kind: 'failed' as const, why: result.why } : result;
  return { ...ended, partly, ...(reached === null ? {} : { reached }) };
}

/** The fields after the partial write, or null if unknown. A field that someone else changed keeps its old value. */
function reachedFields({ desired, declaration, observation }: WriteOperation, seen: Observation): JsonObject | null {
  if (seen.kind !== 'present' || observation === null || seen.id !== observation.id) return null;
  const then = managedFields(desired, observation.actual, declaration.fields);
  const left = diffFields(desired, seen.actual, declaration.fields);
  return Object.fromEntries(
    Object.entries(desired).map(([field, wanted]) => [field, field in left ? (then[field] ?? null) : display(wanted)]),
  );
}
