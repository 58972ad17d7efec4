import { departureFrom, staleBecause } from '../../../core/changes/as-planned.ts';
import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { ComparedObservation } from '../../../core/steps/resource.ts';
import { withChange } from '../../kit/change.ts';
import type { WriteOperation } from '../../lifecycle-provider.ts';
import type { ResourceDefinition } from '../definition/define-resource.ts';
import type { Reads } from '../reads/reads.ts';

/** Reads a step's resource as its plan did. The plan's read stands in for the log, which knows the hidden values. */
export async function readAgain(
  operation: WriteOperation,
  observe: ResourceDefinition['observe'],
  reads: Reads,
): Promise<ComparedObservation> {
  const { declaration, desired, change, observation, deletedId } = operation;
  const known = { resourceId: observation?.id ?? null, recorded: observation?.actual, deletedId };
  const target = { declaration, desired, ...known, forDelete: change === 'delete', pending: new Set<string>() };
  return withChange(await observe(target, reads), operation);
}

/**
 * Why the step's request must not be sent after this read, or null. The container of a create may not be readable yet.
 */
export function whyNotToSend(operation: WriteOperation, now: ComparedObservation): Diagnostic | null {
  if ('why' in now) return operation.observation === null ? null : { ...now.why, severity: 'error' };
  const departure = departureFrom(operation, now.kind === 'present' ? now : null);
  return departure && staleBecause(departure);
}
