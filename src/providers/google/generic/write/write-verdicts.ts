import type { Change, Leaf } from '../../../../core/changes/change.ts';
import { type Departure, type OwnEffects, staleBecause } from '../../../../core/changes/changed-since-plan.ts';
import { sentence } from '../../../../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList } from '../../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../../core/steps/action-spec.ts';
import type { Readiness } from '../../../../core/steps/readiness.ts';
import { inlineValue } from '../../../../core/text/inline-value.ts';
import { isRelated } from '../../../../core/value-paths.ts';
import type { WriteOperation, WriteResult } from '../../../write-records.ts';
import type { ApiFailure } from '../../transport/client.ts';
import type { Unfinished } from '../../transport/operations.ts';
import { failed, unfinished } from '../../write-kit/results.ts';
import { mergeBehind } from '../merge/comparison.ts';
import type { Resource } from '../model/resource.ts';
import { secretsToResend } from '../secrets/unread-places.ts';

// Judges the reads before and after a write, and builds the diagnostics of its failures.

/** The result of a write whose request did not succeed. `updated` has the top-level fields that it was to change. */
export function stoppedWrite(
  operation: WriteOperation,
  sent: Unfinished,
  updated: readonly string[],
  change: Change | undefined,
): WriteResult {
  if (sent.kind !== 'refused') return unfinished(operation, sent);
  const { status, diagnostic: why } = sent.failure;
  if (status !== 400 || updated.length === 0 || why.hint !== null) return failed(operation, why);
  return failed(operation, { ...why, ...refusalHint(updated, change) });
}

/** Guesses why Google refused an update of these top-level fields. */
function refusalHint(updated: readonly string[], change: Change | undefined) {
  const { leaves = [], dropped = [] } = change ?? {};
  const kept = dropped.map(({ path }) => path).filter((path) => !leaves.some((leaf) => leaf.path === path));
  if (kept.length > 0)
    return {
      hint: `The update kept ${shortList(kept)}, which left the playbook. If Google objects to that, declare it as null.`,
    };
  if (leaves.every(({ changeable }) => changeable === 'yes')) return {};
  const hint = `If Google can't change ${updated.join(', ')} in place, keep the live value or list the field under create_only.`;
  return { hint, replacement: { lead: 'Or' } };
}

/** The top-level fields that are not as declared. */
export function differing({ change }: PresentObservation): string[] {
  return [...new Set(change.leaves.map(({ field }) => field))];
}

export function isPending(seen: PresentObservation): boolean {
  return differing(seen).length > 0 || sendsAgain(seen);
}

/** Whether the update sends values whose arrival no read can confirm. */
export function sendsAgain(seen: PresentObservation): boolean {
  const { isRevised, unwritten, redeployed, restarted, newOptions } = mergeBehind(seen);
  return isRevised || [unwritten, redeployed, restarted, newOptions].some(({ length }) => length > 0);
}

/** Whether the update sends a secret that no read returns. */
export function sendsUnreadSecret(resource: Resource, seen: PresentObservation): boolean {
  const { isRevised, mergeHistory } = mergeBehind(seen);
  return isRevised && secretsToResend(resource, mergeHistory.secrets?.compared).length > 0;
}

/**
 * The effects of an update's first requests: Google may have normalised a planned value, or they removed it to add it
 * again.
 */
export function effectsOfRequests(planned: PresentObservation, written: readonly string[]): OwnEffects {
  const wasPlanned = (path: string) => planned.change.leaves.some((leaf) => isRelated(leaf.path, path));
  return { hasMoved: ({ field, path }) => written.includes(field) && wasPlanned(path) };
}

export function isConflict({ status, diagnostic: { code } }: ApiFailure): boolean {
  return status === 409 || status === 412 || (status === 400 && code === 'CONFLICT');
}

export const UNCONFIRMED = diagnostic(
  'OUTCOME_UNKNOWN',
  'Google accepted the request, but a read does not confirm it.',
);

export function changedMeanwhile(departure: Departure): Diagnostic {
  const { fields } = departure;
  if (fields.length === 0) return staleBecause(departure);
  const detail = `${fields.join(', ')} changed during the update. The plan did not show that difference, so infra left it.`;
  return diagnostic('VALUE_NOT_KEPT', detail, { hint: 'Plan again to see the live value.' });
}

/** Names the values that differ within the top-level `fields`. */
export function notKept(seen: PresentObservation, fields: readonly string[] = differing(seen)): Diagnostic {
  const values = fields.flatMap((field) => {
    const leaves = seen.change.leaves.filter((leaf) => leaf.field === field);
    return leaves.length > 0 ? leaves.map(withValues) : field;
  });
  const detail = `Google accepted the request, but returns another value for ${shortList(values)}.`;
  const hint =
    'Plan again to see the live value. Declare it as Google returns it, or list the field under create_only.';
  return diagnostic('VALUE_NOT_KEPT', detail, { hint });
}

const LONGEST_VALUES = 120;

function withValues({ path, desired, actual }: Leaf): string {
  const [sent, returned] = [desired, actual].map((value) => (value === null ? 'none' : inlineValue(value)));
  const values = `${returned} in place of ${sent}`;
  return values.length > LONGEST_VALUES || sent === returned ? path : `${path} (${values})`;
}

export function stillFailed({ reason, isOfExecution, hint: own }: Readiness): Diagnostic {
  const hint = (isOfExecution && own) || "Look at the resource's logs, mend the cause, and plan again.";
  return diagnostic('FAILED_STATE', reason, { hint, severity: 'error' });
}

export function mayBeLeft({ detail }: Diagnostic): Diagnostic {
  const unread = 'The create failed, and no read shows whether it has left the resource behind.';
  return diagnostic('OUTCOME_UNKNOWN', sentence`${unread} ${detail}`, {
    hint: 'Plan again when the resource can be read.',
  });
}

export function mayHaveSecret({ detail }: Diagnostic): Diagnostic {
  const unread = 'The update failed, and no read shows whether it has set the secret.';
  return diagnostic('OUTCOME_UNKNOWN', sentence`${unread} ${detail}`, {
    hint: 'Mend the cause, or revert the edit. Either way, the next apply sends the declared secret.',
  });
}
