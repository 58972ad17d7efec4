import { diagnostic } from '../../../core/diagnostics.ts';
import { diffFields } from '../../../core/diff.ts';
import type { Observation, PresentObservation } from '../../../core/resource.ts';
import { jsonEquals } from '../../../core/value.ts';
import { about } from '../../kit/linking.ts';
import type { WriteOperation, WriteResult } from '../../lifecycle-provider.ts';
import type { ApiRequest } from '../define-resource.ts';
import { failed, repeatabilityOf, type Sent } from './writing.ts';

/** Attempts at a resource that others keep changing. */
export const MAX_COLLISIONS = 6;

export type Collision = Extract<Sent, { kind: 'refused' }>;

/** Whether Google refused because of a concurrent change. */
export function isCollision(operation: WriteOperation, request: ApiRequest, sent: Sent): sent is Collision {
  if (sent.kind !== 'refused' || sent.failure.status !== 409 || sent.failure.canonical !== 'ABORTED') return false;
  return operation.change !== 'create' || mayResend(request);
}

/** Whether the request may be sent a second time at all. */
export function mayResend({ method, path }: ApiRequest): boolean {
  return repeatabilityOf(method, path) !== 'once';
}

/** Rebases the operation on a new read. It is stale if someone changed a field that the plan covers. */
export function decideAnew(
  operation: WriteOperation,
  seen: Observation,
  { failure }: Collision,
): { readonly anew: WriteOperation } | { readonly end: WriteResult } {
  if (seen.kind === 'unreadable' || (seen.kind === 'not_visible' && operation.observation !== null))
    return { end: failed(operation, seen.why) };
  if (!hasMoved(operation, seen)) return { anew: { ...operation, observation: seen.kind === 'present' ? seen : null } };
  const detail = `The resource was changed by someone else since it was read: ${failure.diagnostic.detail}`;
  const why = diagnostic('STALE', detail, { hint: 'Plan again and review what changed.' });
  return { end: { kind: 'stale', why: about(operation.declaration, why) } };
}

function hasMoved(operation: WriteOperation, seen: Observation): boolean {
  const then = operation.observation;
  if (then === null) return seen.kind === 'present';
  if (seen.kind !== 'present' || then.id !== seen.id || then.state !== seen.state) return true;
  return operation.change === 'delete'
    ? then.etag !== seen.etag || !jsonEquals(then.actual, seen.actual)
    : hasOtherDiff(operation, then, seen);
}

/** The remaining diff must be part of the confirmed one, with the same old values. */
function hasOtherDiff(
  { desired, declaration }: WriteOperation,
  then: PresentObservation,
  now: PresentObservation,
): boolean {
  const before = diffFields(desired, then.actual, declaration.fields);
  const left = diffFields(desired, now.actual, declaration.fields);
  return Object.entries(left).some(([field, { actual }]) => {
    const confirmed = before[field];
    return confirmed === undefined || !jsonEquals(confirmed.actual, actual);
  });
}
