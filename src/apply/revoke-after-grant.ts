// Access is revoked only once its successors exist, or in the request that creates them.
import { blockedBy, type Diagnostic } from '../core/diagnostics.ts';
import type { Access } from '../core/steps/member-access.ts';
import { accessEndedBy } from '../plan/access/step-access.ts';
import { stayingAccess, wayToRevoke } from '../plan/access/unsent-revocations.ts';
import { type Gain, isStep, type StepEnd, type StepRun } from '../plan/step-run.ts';
import { type Execution, ended, finish } from './execution-state.ts';

/** Blocks each revocation whose successor, such as the member's new role, neither exists nor is in the batch. */
export function keepUnreplaced(execution: Execution, batch: readonly StepRun[]): void {
  const together = new Set(batch.map(({ address }) => address));
  for (const run of batch) {
    const why = whyUnreplaced(execution, run, together);
    if (why !== null) finish(execution, run, ended('blocked', why));
  }
}

/** If a revocation has failed together with its successor, adds a warning that names the access which stays. */
export function withStayingAccess(
  execution: Execution,
  run: StepRun,
  end: StepEnd,
  succeeded: ReadonlySet<string>,
): StepEnd {
  const why = end.outcome === 'failed' ? whyUnreplaced(execution, run, succeeded) : null;
  return why === null ? end : { ...end, diagnostics: [...end.diagnostics, { ...why, severity: 'warning' }] };
}

/** Names the access that stays, and a command that revokes it. Null if each successor exists or is `coming`. */
function whyUnreplaced(execution: Execution, run: StepRun, coming: ReadonlySet<string>): Diagnostic | null {
  const { steps, existingSuccessors } = execution;
  const { successors } = run.item.declaration;
  if (successors === undefined) return null;
  const exists = (address: string) => steps.get(address)?.endedAs('changed', 'noop');
  let known = existingSuccessors.get(successors) ?? 0;
  while (known < successors.length && exists(successors[known] ?? '')) known += 1;
  existingSuccessors.set(successors, known);
  const missing = steps.get(successors.slice(known).find((address) => !coming.has(address) && !exists(address)) ?? '');
  return missing === undefined ? null : staysWithout(execution, run, missing, accessEndedBy(run));
}

/** The entries that an access list must not lose yet, each with the new grant that its member still lacks. */
export function waitingMovers({ movers }: StepRun) {
  return movers.flatMap(({ lost, gains }) => {
    const missing = gains.find((gain) => !isGiven(gain));
    return missing === undefined ? [] : { lost, missing };
  });
}

function isGiven(gain: Gain): boolean {
  return isStep(gain) && (gain.awaitsLastPart || gain.endedAs('changed', 'noop'));
}

/** The error for access that is not revoked, because its successor `missing` does not exist yet. */
export function staysWithout({ prepared }: Execution, run: StepRun, missing: Gain, lost: readonly Access[]) {
  const fate = isStep(missing)
    ? `${missing.address} was not ${missing.change === 'update' ? 'updated' : 'created'}`
    : `is in stack ${missing.stack}, which is deferred`;
  const detail = `${stayingAccess(lost)} stays, because its successor ${fate}.`;
  return run.locate(blockedBy('still_needed', detail, { hint: wayToRevoke(prepared, run, missing) }));
}
